// Finds the teacher's solution of an assignment in their run or in a preview, which may be a variant.
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import type { Run } from '../../../../core/history/run.ts';
import { listAllowedWords } from '../../../../core/scenario/allowed-actions.ts';
import type { ScenarioCondition } from '../../../../core/scenario/condition.ts';
import type { InputJournalEntry } from '../../../../core/sim/types.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { checkChallengeStartState, readChallengeStartState, type ChallengeStart } from '../../../../runtime/traces/grade.ts';
import { readTraceOrThrow } from '../../../../runtime/traces/open-source.ts';
import { beginAttempt, type StartState } from '../model/blind-strategies.ts';
import { startKeyOf } from '../model/start-key.ts';
import { replayToStart } from './assignment-jobs.ts';
import { findAssignmentInTrace, type GradableAssignment } from './load-assignment.ts';
import { MAX_RENAMED_EVENTS, recordActions, repeatActions, shiftActions, type RecordedAction } from './rename-start.ts';
import { makeRenaming, renameValues, toBaseAssignment } from './variants.ts';
import { isInputAllowed } from '../../../../core/sim/input-kinds.ts';

const MAX_SEARCHED_BRANCHES = 20;

/** The base assignment, with its start and its goals ready to run. */
interface Task {
  readonly assignment: GradableAssignment;
  readonly start: ChallengeStart;
  readonly state: StartState;
  readonly goals: readonly ScenarioCondition[];
}

/** The inputs after the start of the base assignment, and the number of events at the end. */
type Continuation = Pick<FlattenedRun, 'journal' | 'events'>;

/** Returns the actions of a branch that reaches every goal with allowed actions, timed from the start, or null if no run has one. */
export function* findSolution(runs: readonly string[], task: Task): Generator<void, readonly RecordedAction[] | null> {
  const { assignment, start, state, goals } = task;
  const allowed = listAllowedWords(assignment.allowed, state.world.config.switches.length > 0);
  for (const text of runs) {
    const file = readTraceOrThrow({ name: 'The run', text });
    const variant = file.run.header.student === undefined ? null : findAssignmentInTrace(file);
    if (variant !== null && startKeyOf(readChallengeStartState(toBaseAssignment(variant).scenario)) !== startKeyOf(start)) continue;
    for (const course of listCourses(file.run)) {
      const continuation = variant === null ? findContinuation(course, start) : yield* repeatInBase(course, variant, state);
      if (continuation === null) continue;
      const { journal, events } = continuation;
      const attempt = beginAttempt(state, goals, assignment.by);
      attempt.follow(replayJournal(attempt.world, journal, events));
      const isAllowed = journal.every(({ event, input }) => event >= attempt.world.events || isInputAllowed(allowed, input));
      if (isAllowed && attempt.listReached().every(Boolean))
        return shiftActions(recordActions(state.world.clone(), journal, attempt.world.events), -state.world.now);
      yield;
    }
  }
  return null;
}

/** Lists the current branch, and then the newest ones. */
const listCourses = (run: Run): readonly FlattenedRun[] =>
  [...new Set([run.current, ...run.branches.map(({ id }) => id).reverse()])]
    .slice(0, MAX_SEARCHED_BRANCHES)
    .map((branch) => toFlattenedRun(run, branch));

function findContinuation(course: FlattenedRun, start: ChallengeStart): Continuation | null {
  if (checkChallengeStartState(course, start) !== null) return null;
  return { journal: course.journal.slice(start.journal.length), events: Math.min(course.events, start.startEvent + MAX_RENAMED_EVENTS) };
}

/** Repeats the actions of a variant's branch with the nodes and values of the base assignment. */
function* repeatInBase(course: FlattenedRun, variant: GradableAssignment, base: StartState): Generator<void, Continuation | null> {
  const start = readChallengeStartState(variant.scenario);
  const continuation = findContinuation(course, start);
  if (continuation === null) return null;
  const inverse = makeRenaming(variant, start, course.header.student!, -1);
  const { world: variantWorld } = yield* replayToStart(start);
  const shiftMicros = base.world.now - variantWorld.now;
  // Values do not affect the events, so the variant can replay the inputs with those of the base assignment.
  const inputs = renameValues({ ...start, journal: continuation.journal }, inverse).journal;
  const actions = shiftActions(recordActions(variantWorld, inputs, continuation.events), shiftMicros);
  const world = base.world.clone();
  const journal: InputJournalEntry[] = [];
  for (const { number, at, happening } of repeatActions(world, actions, inverse.order))
    if (happening.kind === 'input') journal.push({ event: number, at, input: happening.input });
  while (world.nextAt() !== null && world.nextAt()! <= actions.at(-1)!.at) world.step();
  return { journal, events: world.events };
}
