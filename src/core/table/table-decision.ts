// Builds the decisions of the table solvers. A reason cites no rule codes, because students read it without the specification.
import { formatNodeList } from '../../base/format.ts';
import type { NodeId } from '../../base/units.ts';
import type { TableDecision } from './table-solver.ts';

type DecisionBuilder = (reason: string, quorum?: readonly NodeId[]) => TableDecision;

export const yes: DecisionBuilder = (reason, quorum = []) => ({ verdict: 'yes', reason, quorum });

export const no: DecisionBuilder = (reason, quorum = []) => ({ verdict: 'no', reason, quorum });

export const undecided: DecisionBuilder = (reason, quorum = []) => ({ verdict: 'undecided', reason, quorum });

export const dependsOnHistory: DecisionBuilder = (reason, quorum) => ({ ...undecided(reason, quorum), dependsOnHistory: true });

export const dependsOnVariant: DecisionBuilder = (reason, quorum) => ({ ...undecided(reason, quorum), dependsOnVariant: true });

/** True if the question has a definite answer that the solver did not find. */
export const isUnsolved = (decision: TableDecision): boolean =>
  decision.verdict === 'undecided' && decision.dependsOnHistory !== true && decision.dependsOnVariant !== true;

/** Formats nodes as the subject of a verb: `n1 has`, `n1 and n2 have`. */
export const formatNodesWithVerb = (nodes: readonly NodeId[], singular: string, plural: string): string =>
  `${formatNodeList(nodes)} ${nodes.length === 1 ? singular : plural}`;
