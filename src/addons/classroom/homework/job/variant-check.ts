// Finds out, for the assignment editor, how the students' variants can differ. Node IDs break ties between ballots and between simultaneous
// events, so renaming the nodes can make an assignment unsolvable. An arrangement of the nodes is therefore used only if the teacher's own
// solution, with the nodes renamed, reaches every goal in it.
import type { ScenarioCondition } from '../../../../core/scenario/condition.ts';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { readChallengeStartState, type ChallengeStart } from '../../../../runtime/traces/grade.ts';
import { tryBlindStrategies, beginAttempt, type StartState } from '../model/blind-strategies.ts';
import { readAssignmentTrace, replayToStart, parseGoals } from './assignment-jobs.ts';
import type { GradableAssignment } from './load-assignment.ts';
import { arrangeStart, classifyGoalCommands, listNodeOrders, type GoalCommands } from './variants.ts';
import { makeRandomStream, randomBelow, sameJson, spellNode } from '../../../../base/index.ts';
import { initialMembers, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { nodeStateReaderOf } from '../../../../core/sim/protocol/reader.ts';
import { hasRegions } from '../../../../core/sim/cluster/regions.ts';
import type { AnyEventRecord, AnyWorld } from '../../../../core/sim/types.ts';
import { findSolution } from './find-solution.ts';
import { spellBallot, spellEntry } from '../../../../consensus/index.ts';
import {
  hasRenamableDisks,
  MAX_RENAMED_EVENTS,
  renameStartNodes,
  repeatActions,
  shiftActions,
  type RecordedAction,
} from './rename-start.ts';
import { invertOrder, renameNodesInText, type NodeOrder, listRotationsAndMirrors, parseNodeOrders } from '../model/renaming.ts';

export interface VariantCheck extends GoalCommands {
  /** The value of the assignment's `variants` option. */
  readonly variants: string;
  /** The number of arrangements of the nodes among the variants. */
  readonly arrangements: number;
  /** True if the arrangements could not be chosen or checked, only because none of the teacher's runs reaches the goals. */
  readonly needsSolution: boolean;
  /** The number of kept arrangements in which the teacher's solution misses a goal. */
  readonly unsolved: number;
  /** The number of kept arrangements in which a blind strategy reaches a goal that it misses in the teacher's arrangement. */
  readonly easier: number;
}

/**
 * `choose` finds arrangements for a new assignment, and `replace` those for an assignment that needs other variants than `replaced`. The
 * others leave the `variants` option as it is, and `recheck` tries the changed task in each of its arrangements.
 */
export type VariantPlan = { readonly kind: 'choose' | 'keep' | 'recheck' } | { readonly kind: 'replace'; readonly replaced: string };

interface VariantCheckRequest {
  /** The trace of the assignment, with variants turned on. */
  readonly assignment: string;
  /** The traces of the teacher's run and previews, in which any branch may solve the assignment. */
  readonly runs: readonly string[];
  readonly plan: VariantPlan;
}

const MAX_ARRANGEMENTS = 10;
const RANDOM_CANDIDATES = 30;
/** The `variants` option names each node by one digit. */
const MAX_ARRANGED_NODES = 9;
/** The number of events that run after the last action, because a renamed run can reach a goal later than the original run. */
const TRAILING_EVENTS = 500;
/** Node IDs decide ties within the first events after an action, so short plays suffice to compare the arrangements. */
const BLIND_EVENTS_PER_PLAY = 200;

/**
 * Finds out how the students' variants can differ. Node IDs break ties between ballots and between simultaneous events, so renaming the nodes
 * can make an assignment unsolvable. An arrangement is therefore used only if the teacher's solution, renamed, reaches every goal in it.
 */
export const checkVariants = (request: VariantCheckRequest, context: JobContext): Promise<VariantCheck> => context.drive(check(request));

function* check({ plan, runs, ...request }: VariantCheckRequest): Generator<void, VariantCheck> {
  const assignment = readAssignmentTrace(request.assignment);
  const { variants = 'on' } = assignment;
  const start = readChallengeStartState(assignment.scenario);
  const unchanged: VariantCheck = {
    ...classifyGoalCommands(assignment, start),
    variants,
    arrangements: listNodeOrders(assignment, start).length,
    needsSolution: false,
    unsolved: 0,
    easier: 0,
  };
  if (plan.kind === 'keep') return unchanged;
  if (plan.kind === 'recheck')
    return { ...unchanged, ...(unchanged.arrangements > 1 && (yield* recheckArrangements(assignment, start, runs))) };
  const chosen = { ...unchanged, ...(yield* chooseArrangements(assignment, start, runs)) };
  const isRepeated = plan.kind === 'replace' && plan.replaced === chosen.variants;
  return isRepeated ? { ...chosen, variants: respellVariants(chosen.variants, start.header.config.nodes) } : chosen;
}

/** The text of the option is hashed into each variant, so another spelling of the same arrangements gives each student a new variant. */
function respellVariants(variants: string, nodes: number): string {
  if (nodes > MAX_ARRANGED_NODES) throw new UserFacingError(`New variants need a cluster of at most ${MAX_ARRANGED_NODES} nodes.`);
  return `nodes:${parseNodeOrders(variants, nodes)
    .toReversed()
    .map((order) => order.join(''))
    .join(',')}`;
}

function* chooseArrangements(
  assignment: GradableAssignment,
  start: ChallengeStart,
  runs: readonly string[],
): Generator<void, Partial<VariantCheck>> {
  const { config } = start.header;
  if (!hasRenamableDisks(start) || start.startEvent > MAX_RENAMED_EVENTS || config.nodes > MAX_ARRANGED_NODES) return {};
  const base = yield* makeArrangement(assignment, start, initialMembers(config.nodes));
  if (![config, base.state.world.config].every(treatsNodesAlike)) return {};
  const candidates = yield* listEquivalentArrangements(assignment, start, base);
  if (candidates.length === 0) return {};
  const solution = yield* findSolution(runs, { ...base, assignment, start });
  if (solution === null) return { needsSolution: true };
  const orders = (yield* selectArrangements(base, candidates, solution, assignment)).map(({ order }) => order.join(''));
  return orders.length === 1 ? {} : { variants: `nodes:${orders.join(',')}`, arrangements: orders.length };
}

function* recheckArrangements(
  assignment: GradableAssignment,
  start: ChallengeStart,
  runs: readonly string[],
): Generator<void, Partial<VariantCheck>> {
  const base = yield* makeArrangement(assignment, start, initialMembers(start.header.config.nodes));
  const solution = yield* findSolution(runs, { ...base, assignment, start });
  const blindInBase = yield* listBlindGoals(base, assignment);
  const counts = { unsolved: 0, easier: 0 };
  for (const order of listNodeOrders(assignment, start)) {
    const arrangement = yield* makeArrangement(assignment, arrangeStart(assignment, start, order), order);
    if (solution !== null && !isSolvedWith(arrangement, order, solution, assignment)) counts.unsolved++;
    if ((yield* listBlindGoals(arrangement, assignment)).some((goal) => !blindInBase.includes(goal))) counts.easier++;
  }
  return { ...counts, needsSolution: solution === null };
}

const treatsNodesAlike = (config: WorldConfig): boolean => config.preferredLeader === 0 && config.witnesses === 0 && !hasRegions(config);

interface Arrangement {
  readonly order: NodeOrder;
  readonly state: StartState;
  readonly goals: readonly ScenarioCondition[];
}

/** `start` already has the renamed nodes. */
function* makeArrangement({ goals }: GradableAssignment, start: ChallengeStart, order: NodeOrder): Generator<void, Arrangement> {
  return { order, state: yield* replayToStart(start), goals: parseGoals(goals.map((goal) => renameNodesInText(order, goal))) };
}

/** Lists orders other than the identity, without repeats. */
function listCandidateOrders(count: number): readonly NodeOrder[] {
  const stream = makeRandomStream(1, 'node orders');
  const shuffle = (): NodeOrder => {
    const remaining = [...initialMembers(count)];
    return Array.from({ length: count }, () => remaining.splice(randomBelow(stream, remaining.length), 1)[0]!);
  };
  const orders = [...listRotationsAndMirrors(count), ...Array.from({ length: RANDOM_CANDIDATES }, shuffle)];
  return [...new Map(orders.map((order) => [order.join(''), order])).values()].slice(1);
}

/** Lists the arrangements that start in the same state as `base` apart from the node names, so that the renamed question is true. */
function* listEquivalentArrangements(
  assignment: GradableAssignment,
  start: ChallengeStart,
  base: Arrangement,
): Generator<void, readonly Arrangement[]> {
  const baseLines = describeState(base.state.world);
  const ballots = listBallots(baseLines);
  const found: Arrangement[] = [];
  for (const order of listCandidateOrders(base.order.length)) {
    const rename = (text: string): string => renameNodesInText(order, text);
    const lines = baseLines.map(rename).sort();
    // The owner breaks a tie between ballots of the same round, and the higher ballot must stay the higher.
    if (!sameJson(listBallots(lines), ballots.map(rename))) continue;
    const renamed = renameStartNodes(start, order);
    const arrangement = yield* makeArrangement(assignment, renamed, order);
    // Grading without the teacher's file recovers the base assignment from a variant.
    if (sameJson(describeState(arrangement.state.world), lines) && sameJson(renameStartNodes(renamed, invertOrder(order)), start))
      found.push(arrangement);
    yield;
  }
  return found;
}

/** Returns a sorted list with one line for each node and each message in flight. */
function describeState(world: AnyWorld): readonly string[] {
  const reader = nodeStateReaderOf(world);
  const nodes = world.nodes.map(({ id, status, node, disk }) => {
    const votes = Array.from({ length: disk.rows.length }, (_, i) => reader.voteIn(disk.rows.get(i)!.record)).flatMap((vote) =>
      vote === null ? [] : `${vote.slot} ${spellBallot(vote.ballot)} ${spellEntry(vote.entry)}`,
    );
    const election = `${node.role} ${spellBallot(reader.promised(node))} ${spellNode(reader.votedFor?.(node) ?? 0)}`;
    return `${spellNode(id)} ${status} ${election} ${node.commitIndex} ${disk.durable} ${votes.join(' ')}`;
  });
  return [
    ...nodes,
    ...world.flights().map(({ from, to, message, fate }) => `${spellNode(from)} ${spellNode(to)} ${message.type} ${fate}`),
  ].sort();
}

/** Returns the ballots in the lines, sorted so that ballots of the same round are in ascending order. */
const listBallots = (lines: readonly string[]): readonly string[] => [...new Set(lines.join(' ').match(/\b\d+\.n\d\b/g))].sort();

/** Keeps an arrangement if the solution carries over, differs from that of every kept arrangement, and no blind strategy does better. */
function* selectArrangements(
  base: Arrangement,
  candidates: readonly Arrangement[],
  solution: readonly RecordedAction[],
  assignment: GradableAssignment,
): Generator<void, readonly Arrangement[]> {
  const isSolved = (arrangement: Arrangement, order: NodeOrder): boolean => isSolvedWith(arrangement, order, solution, assignment);
  const blindInBase = yield* listBlindGoals(base, assignment);
  const kept = [base];
  for (const candidate of candidates) {
    if (kept.length === MAX_ARRANGEMENTS) break;
    yield;
    if (!isSolved(candidate, candidate.order)) continue;
    if (kept.some((other) => isSolved(candidate, other.order) || isSolved(other, candidate.order))) continue;
    if ((yield* listBlindGoals(candidate, assignment)).every((goal) => blindInBase.includes(goal))) kept.push(candidate);
  }
  return kept;
}

/** Whether the solution, with its nodes renamed by `order`, reaches every goal of the arrangement. */
function isSolvedWith(
  { state, goals }: Arrangement,
  order: NodeOrder,
  solution: readonly RecordedAction[],
  { by }: GradableAssignment,
): boolean {
  const attempt = beginAttempt(state, goals, by);
  attempt.follow(repeatActions(attempt.world, shiftActions(solution, attempt.world.now), order));
  attempt.follow(playOn(attempt.world));
  return attempt.listReached().every(Boolean);
}

/** Returns the indexes of the goals that a blind strategy reaches. */
function* listBlindGoals({ state, goals }: Arrangement, assignment: GradableAssignment): Generator<void, readonly number[]> {
  const { reachedBy } = yield* tryBlindStrategies(state, goals, assignment, BLIND_EVENTS_PER_PLAY);
  return reachedBy.flatMap((strategy, i) => (strategy === null ? [] : i));
}

function* playOn(world: AnyWorld): Generator<AnyEventRecord> {
  for (let i = 0; i < TRAILING_EVENTS && world.nextAt() !== null; i++) yield world.step()!;
}
