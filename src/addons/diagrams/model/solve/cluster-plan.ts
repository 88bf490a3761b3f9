// Maps the actors, ballots and values of an example to those of a run, and chooses the notation that shows them as the text does.
import {
  formatWordList,
  MAX_NODE_NAME_LENGTH,
  nodeNamesToField,
  parseNotation,
  formatBallotIn,
  phrase,
  type NodeId,
  type Notation,
} from '../../../../base/index.ts';
import { placeholderValueOf, type Ballot } from '../../../../consensus/index.ts';
import type { Actor, ActorIndex, BallotIndex } from '../sequence.ts';
import { isMessageStep, isRequest, isReusedBallot, unusedName, type Example } from './example.ts';
import { nameActors, nameBallot } from './wording.ts';

/** Where an actor's attempts run if its own node cannot make them: on one more node, or on one for each ballot. */
export type Separation = 'one-node' | 'node-per-ballot';

interface PlannedNode extends Actor {
  readonly actor: ActorIndex;
  readonly isSeparated: boolean;
  readonly ballots: readonly BallotIndex[];
}

export interface ClusterPlan {
  /** Element 0 is n1. */
  readonly nodes: readonly PlannedNode[];
  /** The ballots that have a request. */
  readonly ballots: ReadonlyMap<BallotIndex, Ballot>;
  readonly wantedValues: ReadonlyMap<BallotIndex, string>;
  readonly notation: Notation;
  /** One sentence for each difference from the text. */
  readonly notes: readonly string[];
}

/** Leaves room below the highest round that a scenario accepts. */
const MAX_KEPT_ROUND = 100_000;
const ROLE_PREFIXES = { acceptor: 'A', proposer: 'P', learner: 'L' };
const ROLE_ORDER = Object.keys(ROLE_PREFIXES);

export const nodeOfActor = ({ nodes }: ClusterPlan, actor: ActorIndex): NodeId =>
  nodes.findIndex((node) => node.actor === actor && !node.isSeparated) + 1;

function listUsedBallots({ steps }: Example): BallotIndex[] {
  const requests = steps.filter(isMessageStep).filter(({ envelope }) => isRequest(envelope));
  return [...new Set(requests.map(({ envelope }) => envelope.ballot))].sort((a, b) => a - b);
}

export function planCluster(example: Example, separations: ReadonlyMap<ActorIndex, Separation>): ClusterPlan {
  const used = listUsedBallots(example);
  const { names, ...plan } = planNodes(example, separations, used);
  const notes = [...plan.notes];
  const wantedValues = chooseWantedValues(example, used, (ballot) => names[plan.ballots.get(ballot)!.node - 1]!, notes);
  return { ...plan, wantedValues, notes };
}

/** The part of a plan that also applies to Multi-Paxos. */
type NodePlan = Omit<ClusterPlan, 'wantedValues'> & { readonly names: readonly string[] };

export function planNodes(example: Example, separations: ReadonlyMap<ActorIndex, Separation>, used: readonly BallotIndex[]): NodePlan {
  const nodes = listNodes(example, used, separations);
  const notes: string[] = [];
  const names = nameNodes(example, nodes, notes);
  const ballots = numberBallots(example, used, nodes);
  const field = nodeNamesToField(names);
  const style = example.ballots.some(({ label }) => /^\d+\.\d+$/.test(label)) ? '2.5' : '2.n5';
  const notation = labelBallots(example, ballots, { names: field.ok ? field.value : 'n1', ballots: style, values: 'plain' }, notes);
  return { nodes, names, ballots, notation, notes };
}

function listNodes(example: Example, used: readonly BallotIndex[], separations: ReadonlyMap<ActorIndex, Separation>): PlannedNode[] {
  const nodes = example.actors.flatMap(({ name, role, isInferred }, actor): PlannedNode[] => {
    const ballots = used.filter((ballot) => example.ballots[ballot]!.proposer === actor);
    const separation = separations.get(actor);
    const own = { name, role, actor, isSeparated: false, ballots };
    if (isInferred && ballots.length === 0) return [];
    if (separation === undefined) return [own];
    const groups = separation === 'one-node' ? [ballots] : ballots.map((ballot) => [ballot]);
    const crashes = example.steps.some((step) => step.kind === 'crash' && step.actor === actor);
    const kept = role === 'proposer' && !crashes ? groups.shift()! : [];
    return [
      { ...own, ballots: kept },
      ...groups.map((group): PlannedNode => ({ ...own, role: 'proposer', isSeparated: true, ballots: group })),
    ];
  });
  return nodes.sort((a, b) => ROLE_ORDER.indexOf(a.role) - ROLE_ORDER.indexOf(b.role));
}

function nameNodes(example: Example, nodes: readonly PlannedNode[], notes: string[]): string[] {
  const typed = nodes.map(({ name }) => name);
  if (nodeNamesToField(typed).ok) return typed;
  const names: string[] = [];
  const renamings: string[] = [];
  for (const { name, role, actor, isSeparated, ballots } of nodes) {
    const plain = name.replace(/[^\p{L}\d]/gu, '');
    const candidates = isSeparated
      ? [...(example.actors[actor]!.role === 'acceptor' ? [plain.replace(/^\D*/, 'P')] : []), `${plain}b`]
      : [name, plain, plain.toUpperCase()];
    const isUsable = (candidate: string): boolean =>
      nodeNamesToField([...names, candidate]).ok && (candidate === name || !typed.includes(candidate));
    const chosen = candidates.find(isUsable) ?? unusedName(ROLE_PREFIXES[role], [...typed, ...names]);
    names.push(chosen);
    if (isSeparated) {
      const attempts = formatWordList(ballots.map((ballot) => nameBallot(example, ballot)));
      notes.push(
        `The separate proposer ${chosen} runs ${attempts}, because Synod’s ${nameActors(example, actor)} cannot send and receive these messages in this order.`,
      );
    } else if (chosen !== name) renamings.push(`${name} is ${chosen}`);
  }
  if (renamings.length > 0)
    notes.push(
      `In the run, ${formatWordList(renamings)}. A name has up to ${MAX_NODE_NAME_LENGTH} letters and digits, and no other meaning in Synod.`,
    );
  return names;
}

/** Keeps the written rounds where the engine orders them as the text does. The engine has no round 0. */
function numberBallots(example: Example, used: readonly BallotIndex[], nodes: readonly PlannedNode[]): Map<BallotIndex, Ballot> {
  const ballots = new Map<BallotIndex, Ballot>();
  let previous: Ballot = { round: 1, node: 0 };
  for (const ballot of used) {
    const node = nodes.findIndex((planned) => planned.ballots.includes(ballot)) + 1;
    const needsNextRound = node <= previous.node && !isReusedBallot(example, ballot);
    previous = {
      round: Math.max(Math.min(example.ballots[ballot]!.round, MAX_KEPT_ROUND), previous.round + Number(needsNextRound)),
      node,
    };
    ballots.set(ballot, previous);
  }
  return ballots;
}

function labelBallots(example: Example, ballots: ClusterPlan['ballots'], unlabeled: Notation, notes: string[]): Notation {
  const labels: string[] = [];
  const renamed: BallotIndex[] = [];
  for (const [ballot, { round, node }] of ballots) {
    const label = example.ballots[ballot]!.label.replaceAll(' ', '');
    if (formatBallotIn(unlabeled, round, node) === label || isReusedBallot(example, ballot)) continue;
    const item = `${round}.${node}:${label}`;
    if (parseNotation(`labels=${[...labels, item].join(',')}`).ok) labels.push(item);
    else renamed.push(ballot);
  }
  const notation = labels.length === 0 ? unlabeled : { ...unlabeled, labels: labels.join(',') };
  const renamings = renamed.map((ballot) => {
    const { round, node } = ballots.get(ballot)!;
    return `${example.ballots[ballot]!.label} is ${formatBallotIn(notation, round, node)}`;
  });
  if (renamings.length > 0) notes.push(`In the run, ${phrase('ballot')} ${formatWordList(renamings)}.`);
  return notation;
}

/** A proposer keeps its wanted value across attempts, unless the text says otherwise. */
function chooseWantedValues(
  example: Example,
  used: readonly BallotIndex[],
  proposerNameOf: (ballot: BallotIndex) => string,
  notes: string[],
): Map<BallotIndex, string> {
  const values = new Map<BallotIndex, string>();
  const latest = new Map<ActorIndex, string>();
  for (const ballot of used) {
    const { proposer, wanted } = example.ballots[ballot]!;
    const known =
      wanted ?? latest.get(proposer) ?? example.ballots.find((other) => other.proposer === proposer && other.wanted !== null)?.wanted;
    const value = known ?? placeholderValueOf(proposerNameOf(ballot));
    if (value !== known)
      notes.push(`The text does not say what ${nameActors(example, proposer)} wants, so the captions say “its own value”.`);
    values.set(ballot, value);
    latest.set(proposer, value);
  }
  return values;
}
