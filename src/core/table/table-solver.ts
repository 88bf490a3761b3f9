// The interface through which a protocol decides claims about a table of logs, and the builders of its decisions. A reason cites no rule
// codes, because students read it without the specification.
import { formatNodeList, type NodeId, type Slot } from '../../base/index.ts';
import { withSlotShiftLine, type LogTable } from './log-table.ts';
import { ProtocolRegistry, type HasProtocolName } from '../sim/protocol/protocol-registry.ts';

export interface TableElection {
  readonly leader: NodeId;
  /** A Phase 1 quorum that includes the leader. */
  readonly quorum: readonly NodeId[];
}

export type TableClaim =
  /** Some run of the protocol reaches the table. */
  | { readonly kind: 'possible' }
  /** The node's entry in the slot is chosen (committed) in every run that reaches the table. */
  | { readonly kind: 'chosen'; readonly node: NodeId; readonly slot: Slot }
  /** The node can win the next election. Paxos only: `round` fixes the node's ballot. */
  | { readonly kind: 'elected'; readonly node: NodeId; readonly round?: number }
  /** The next leader can propose (keep) this node's entry in the slot. With a null node: it finds the slot free. */
  | { readonly kind: 'proposed'; readonly node: NodeId | null; readonly slot: Slot }
  /** The next leader, which fills gaps with no-ops, can propose a no-op in the slot. `election` fixes the leader and its promises. */
  | { readonly kind: 'noOp'; readonly slot: Slot; readonly election?: TableElection }
  /** A different entry can still be chosen (committed) in the slot. */
  | { readonly kind: 'lost'; readonly node: NodeId; readonly slot: Slot };

export interface TableDecision {
  readonly verdict: 'yes' | 'no' | 'undecided';
  /** A few sentences that name the table's nodes, ballots and values, and state the rule in words. */
  readonly reason: string;
  /** The nodes on which the verdict rests, such as the voters of an election. */
  readonly quorum: readonly NodeId[];
  /** Set if the verdict is "undecided" because the solver has found two histories of the whole table with different answers. */
  readonly dependsOnHistory?: true;
  /** Set if the verdict is "undecided" because common variants of the protocol give different answers. */
  readonly dependsOnVariant?: true;
}

type TableQuestion = Exclude<TableClaim['kind'], 'noOp'>;

/** A claim about a table, with its verdict. One finding covers consecutive slots that have the same pattern of entries and verdicts. */
export interface TableFinding extends TableDecision {
  /** For a range of slots, the claim and the reason are about the first slot. */
  readonly claim: TableClaim;
  /** The last slot of the range. Absent if the claim is not about a slot. */
  readonly lastSlot?: Slot;
  /** The node or the entries, such as `n3` or `index 4–5 (term 4)`. */
  readonly subject: string;
  /** The verdict in the words of the question, such as `Not committed` or `Must propose`. */
  readonly outcome: string;
  /** A scenario that shows the finding, or null if none does. If it is absent, the solver's `demonstrate` writes one for a “yes”. */
  readonly scenario?: string | null;
}

export interface TableAnswer {
  readonly question: TableQuestion;
  readonly title: string;
  /** The answer without its reasons. */
  readonly summary: string;
  readonly findings: readonly TableFinding[];
}

export interface TableSolver {
  /**
   * Every claim except `possible` assumes that the table is possible. A quick decision is "undecided" wherever the solver would otherwise
   * search for two histories. The exam of a seed depends on these verdicts, so a change needs a new edition.
   */
  decide(table: LogTable, claim: TableClaim, isQuick?: boolean): TableDecision;
  /** Returns a scenario that shows the claim happening and ends with `expect` lines that check it, or null if the verdict is not "yes". */
  demonstrate(table: LogTable, claim: TableClaim): string | null;
  /** Fills in the unknown promises, ballot owners, terms and votes. Returns null if a run cannot start from the table; `possible` has the reason. */
  complete(table: LogTable): LogTable | null;
}

type DecisionBuilder = (reason: string, quorum?: readonly NodeId[]) => TableDecision;

export const yes: DecisionBuilder = (reason, quorum = []) => ({ verdict: 'yes', reason, quorum });

export const no: DecisionBuilder = (reason, quorum = []) => ({ verdict: 'no', reason, quorum });

export const undecided: DecisionBuilder = (reason, quorum = []) => ({ verdict: 'undecided', reason, quorum });

export const dependsOnHistory: DecisionBuilder = (reason, quorum) => ({ ...undecided(reason, quorum), dependsOnHistory: true });

export const dependsOnVariant: DecisionBuilder = (reason, quorum) => ({ ...undecided(reason, quorum), dependsOnVariant: true });

/** True if the verdict is "undecided" only because the solver gave up. */
export const isUnsolved = (decision: TableDecision): boolean =>
  decision.verdict === 'undecided' && decision.dependsOnHistory !== true && decision.dependsOnVariant !== true;

/** Formats nodes as the subject of a verb: `n1 has`, `n1 and n2 have`. */
export const formatNodesWithVerb = (nodes: readonly NodeId[], singular: string, plural: string): string =>
  `${formatNodeList(nodes)} ${nodes.length === 1 ? singular : plural}`;

export const TABLE_SOLVERS = new ProtocolRegistry<TableSolver>('table solver');

export const tableSolverOf = ({ protocol }: HasProtocolName): TableSolver => TABLE_SOLVERS.get(protocol);

/** Returns the solver's scenario for the claim. Its comments number the slots as its run does. */
export function demonstrateClaim(table: LogTable, claim: TableClaim): string | null {
  const { countsFromZero, ...fromOne } = table;
  const scenario = tableSolverOf(table).demonstrate(countsFromZero ? fromOne : table, claim);
  return scenario === null ? null : withSlotShiftLine(table, scenario);
}
