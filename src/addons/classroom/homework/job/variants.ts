// Derives a student's variant of an assignment. Grading repeats this computation, so its results must never change.
//
// - The student ID enters the run's digests, which does not affect any event.
// - Command values from 1 to 99 are permuted. The protocols treat values as opaque and all short values have the same size, so every
//   solution of the base assignment carries over.
// - The nodes may be renamed. Node IDs break ties, so each arrangement must have been solved: by a test for a built-in assignment, and by
//   `checkVariants` for a teacher's assignment.
import { ANNOTATION_LIMITS, makeRunAnnotations } from '../../../../core/history/run-annotations.ts';
import { printAssignment } from '../../../../core/scenario/assignment.ts';
import { listClientKeys } from '../../../../core/sim/cluster/clients.ts';
import { initialMembers } from '../../../../core/sim/config/config.ts';
import { writeTrace, type TraceFile } from '../../../../core/trace/trace-file.ts';
import { digestAfterReplay, truncatedRunDigests } from '../../../../core/trace/truncate-run.ts';
import { spellOperation, BARE_VALUE_KEY } from '../../../../consensus/index.ts';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import { readChallengeStartState, type ChallengeStart } from '../../../../runtime/traces/grade.ts';
import { BUILT_IN_ASSIGNMENTS } from '../model/assignments.ts';
import { findAssignmentInTrace, readGradingAssignment, nullIfRejected, type GradableAssignment } from './load-assignment.ts';
import { hasRenamableDisks, listStartOperations, renameStartNodes, renameStartOperations } from './rename-start.ts';
import {
  renameNodesInText,
  type NodeOrder,
  renameProse,
  RENAMABLE_COMMAND_PATTERN,
  type VariantRenaming,
  parseNodeOrders,
  selectRenaming,
  renameGoal,
} from '../model/renaming.ts';
import { startKeyOf } from '../model/start-key.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { withoutStory } from '../../../../core/sim/story-id.ts';

/** Returns the built-in assignment that the `variants` option names, or null if the option names none. */
function findBuiltInSource({ variants = '' }: GradableAssignment): GradableAssignment | null {
  if (!variants.startsWith('built-in:')) return null;
  const source = BUILT_IN_ASSIGNMENTS.find(({ id, isWarmUp }) => !isWarmUp && variants === `built-in:${id}`);
  if (source === undefined) throw new UserFacingError(`Found “variants ${variants}”; expected the ID of a built-in assignment.`);
  return readGradingAssignment(source.id, source.text, () => '');
}

/** Returns the arrangements of the nodes from which the student ID selects. */
export function listNodeOrders(assignment: GradableAssignment, { header: { config } }: ChallengeStart): readonly NodeOrder[] {
  const orders = parseNodeOrders(assignment.variants ?? '', config.nodes);
  if (findBuiltInSource(assignment) !== null) return orders;
  const members = initialMembers(config.nodes).join('');
  const invalid = orders.find((order) => order.toSorted((a, b) => a - b).join('') !== members);
  if (invalid === undefined) return orders;
  throw new UserFacingError(`Found the node order ${invalid.join('')} in “variants”; expected each of the digits ${members} once.`);
}

/** Returns the keys that simulated clients write. Their values are the same in every variant, and a goal may refer to them. */
function listSimulatedKeys({ header: { config }, journal }: ChallengeStart): readonly string[] {
  const highest = (field: 'clients' | 'keys'): number =>
    journal.reduce(
      (max, { input }) => (input.kind === 'set' && input.field === field ? Math.max(max, Number(input.value)) : max),
      config[field],
    );
  return highest('clients') === 0 ? [] : listClientKeys(highest('keys'));
}

const listGoalCommands = ({ goals }: GradableAssignment): readonly string[] =>
  [...new Set(goals.flatMap((goal) => goal.split(/\s+/)))].filter((word) => RENAMABLE_COMMAND_PATTERN.test(word));
const keyOf = (command: string): string => command.split('=')[0]!;

function listRenamedKeys(assignment: GradableAssignment, start: ChallengeStart): ReadonlySet<string> {
  // The texts of Paxos for one value name a value `v=5` as just `5`.
  if (!hasRenamableDisks(start) || !modeOf(start.header.config).hasClients) return new Set();
  const keys = new Set([...listStartOperations(start).map(({ key }) => key), ...listGoalCommands(assignment).map(keyOf)]);
  for (const key of listSimulatedKeys(start)) keys.delete(key);
  // A text can name a table's value `v=5` as just `5`, which cannot be recognized as a value.
  if (start.header.disks !== undefined) keys.delete(BARE_VALUE_KEY);
  return keys;
}

export interface GoalCommands {
  /** The commands in the goals whose value differs between variants, and that the student has to send. */
  readonly varyingCommands: readonly string[];
  /** The keys that simulated clients write, whose values cannot differ. */
  readonly simulatedKeys: readonly string[];
}

export function classifyGoalCommands(assignment: GradableAssignment, start: ChallengeStart): GoalCommands {
  const keys = listRenamedKeys(assignment, start);
  const alreadySent = new Set(listStartOperations(start).map(spellOperation));
  return {
    varyingCommands: listGoalCommands(assignment).filter((command) => keys.has(keyOf(command)) && !alreadySent.has(command)),
    simulatedKeys: listSimulatedKeys(start),
  };
}

/** `start` and `assignment` may belong to the base assignment or to a variant, because a renaming keeps the keys and the settings. */
export function makeRenaming(assignment: GradableAssignment, start: ChallengeStart, student: string, direction: 1 | -1): VariantRenaming {
  const orders = listNodeOrders(assignment, start);
  const keys = listRenamedKeys(assignment, start);
  return selectRenaming({ variants: assignment.variants, orders, isRenamedKey: (key) => keys.has(key) }, student, direction);
}

function renameTexts(assignment: GradableAssignment, renaming: VariantRenaming): GradableAssignment {
  const { title, question, goals, hints } = assignment;
  return {
    ...assignment,
    title: renameProse(renaming, title),
    question: renameProse(renaming, question),
    goals: goals.map((goal) => renameGoal(renaming, goal)),
    ...(hints !== undefined && { hints: hints.map((hint) => renameProse(renaming, hint)) }),
  };
}

export const renameValues = (start: ChallengeStart, { command }: VariantRenaming): ChallengeStart =>
  renameStartOperations(start, (operation) =>
    'value' in operation
      ? { ...operation, value: command(`${operation.key}=${operation.value}`).slice(operation.key.length + 1) }
      : operation,
  );

/** Returns the assignment with a trace that ends at `start` and contains the assignment, so that the page can open it. */
function withStart(
  assignment: GradableAssignment,
  { header, journal, startEvent }: ChallengeStart,
  digest: number | null,
): GradableAssignment {
  const { title, question } = assignment;
  const { bookmarkTitle, bookmarkText } = ANNOTATION_LIMITS;
  // A variant's values can be longer. The goals and options come last in the text and must stay complete, so shorten the question.
  const excess = Math.max(0, printAssignment(assignment).length - bookmarkText);
  const text = printAssignment({ ...assignment, question: question.slice(0, Math.max(0, question.length - excess)) });
  const run = {
    ...makeRunAnnotations(title, assignment.notation),
    bookmarks: [{ branch: 1, event: startEvent, title: title.slice(0, bookmarkTitle), text: text.slice(0, bookmarkText) }],
    header: { ...withoutStory(header), scripted: journal.length },
    branches: [{ id: 1, name: 'First run', parent: null, forkEvent: 0, tip: startEvent }],
    journal: new Map([[1, journal]]),
    current: 1,
  };
  return { ...assignment, scenario: writeTrace(run, digest === null ? new Map() : truncatedRunDigests(digest, startEvent)) };
}

/** Returns the variant for a normalized student ID. */
export function createVariant(base: GradableAssignment, student: string): GradableAssignment {
  const baseStart = readChallengeStartState(base.scenario);
  const renaming = makeRenaming(base, baseStart, student, 1);
  const { journal, startEvent, ...renamed } = renameValues(arrangeStart(base, baseStart, renaming.order), renaming);
  const header = { ...renamed.header, student };
  return withStart(renameTexts(base, renaming), { header, journal, startEvent }, digestAfterReplay(header, journal, startEvent));
}

/**
 * Returns the goals of a base assignment for the student who `received` a variant of it. A correction can add a goal on a key whose values
 * that variant did not rename, so the student's own goals decide which keys are renamed.
 */
export function renameGoalsAsReceived(base: GradableAssignment, received: GradableAssignment, start: ChallengeStart): readonly string[] {
  const renaming = makeRenaming({ ...base, goals: received.goals }, start, start.header.student!, 1);
  return base.goals.map((goal) => renameGoal(renaming, goal));
}

/** Returns the start of a base assignment in one of the arrangements of its `variants` option. */
export function arrangeStart(base: GradableAssignment, start: ChallengeStart, order: NodeOrder): ChallengeStart {
  const source = findBuiltInSource(base);
  if (source === null) return renameStartNodes(start, order);
  if (startKeyOf(start) !== startKeyOf(readChallengeStartState(source.scenario)))
    throw new UserFacingError(
      `The start differs from that of “${source.title}”; expected “variants on” instead of “variants ${base.variants}”.`,
    );
  return readChallengeStartState(renameNodesInText(order, source.scenario));
}

/** Returns the assignment from which a variant was derived. Returns any other assignment unchanged. */
export function toBaseAssignment(assignment: GradableAssignment): GradableAssignment {
  if (assignment.variants === undefined) return assignment;
  const start = readChallengeStartState(assignment.scenario);
  const { student, ...header } = start.header;
  if (student === undefined) return assignment;
  const inverse = makeRenaming(assignment, start, student, -1);
  const source = findBuiltInSource(assignment);
  const baseStart =
    source === null
      ? renameStartNodes(renameValues({ ...start, header }, inverse), inverse.order)
      : readChallengeStartState(source.scenario);
  return withStart(renameTexts(assignment, inverse), baseStart, null);
}

/** Returns the trace that the teacher handed out, given a variant of it. */
export function toBaseTrace(variant: GradableAssignment): string {
  const base = toBaseAssignment(variant);
  const start = readChallengeStartState(base.scenario);
  return withStart(base, start, digestAfterReplay(start.header, start.journal, start.startEvent)).scenario;
}

/** Returns the base assignment of a run, or null if the run contains no readable assignment. */
export function findBaseAssignment(file: TraceFile): GradableAssignment | null {
  const found = findAssignmentInTrace(file);
  return found && nullIfRejected(() => toBaseAssignment(found));
}
