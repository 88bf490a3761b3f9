// Grades a trace against a challenge: the trace must start from the challenge's scenario and reach its goals. Digests are verified during
// replay to detect edited traces.
import { sameJson } from '../../base/json.ts';
import { isTrace } from '../engines/engine-of.ts';
import type { Challenge, Grade, Part, Source, Work } from '../engines/engine.ts';
import { parseCondition } from '../../core/scenario/condition.ts';
import { withoutEngine } from '../../core/scenario/engine-line.ts';
import { GoalWatch, type WatchedGoal } from '../../core/scenario/goal-watch.ts';
import { openScenario, type OpenedScenario } from '../../core/scenario/open-scenario.ts';
import { WORLDS } from '../../core/scenario/worlds.ts';
import type { Course } from '../../core/trace/exports/executed.ts';
import { otherEngine } from '../../core/trace/other-engine.ts';
import { isRefused, Refused } from '../host/refused.ts';
import { differs, executing, openSource, type Opened } from './opened.ts';

interface Goals {
  readonly from: Start;
  readonly goals: readonly WatchedGoal[];
  readonly by: number | null;
}

export type Grader = (source: Source) => Work<Grade>;

type Start = Pick<OpenedScenario, 'header' | 'journal' | 'startEvent'>;

/** Creates a grader for the current engine. Throws if it cannot read the challenge. */
export function grader({ scenario, world, goals, by }: Challenge): Grader {
  const from = startOf(WORLDS.find((w) => w.id === world)?.text ?? scenario);
  // Do not limit node IDs: a goal may name a node that is added later.
  const read = goals.map((text) => ({ text, condition: must(parseCondition(text)) }));
  return (source) => grade({ from, goals: read, by }, source);
}

/** Returns the state in which students start: the end of the given scenario or trace. */
export function startOf(text: string): Start {
  if (!isTrace(text)) return must(openScenario(withoutEngine(text)));
  const { course } = openSource({ name: 'The assignment', text });
  return { header: course.header, journal: course.journal, startEvent: course.events };
}

export function must<T>(read: { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: string }): T {
  if (!read.ok) throw new Refused(`The challenge cannot be read: ${read.error}`);
  return read.value;
}

function* grade(challenge: Goals, source: Source): Work<Grade> {
  const none = challenge.goals.map((g) => ({ goal: g.text, event: null, at: null }));
  let author = '';
  try {
    const opened = openSource(source);
    const { course, file } = opened;
    author = file?.run.author ?? '';
    const misfit = startsElsewhere(course, challenge.from);
    if (misfit !== null) throw new Refused(misfit);
    const goals = yield* reach(challenge, opened);
    const acts = course.journal.filter((e) => e.event >= challenge.from.startEvent).length;
    return { author, verdict: goals.every((g) => g.event !== null) ? 'passed' : 'failed', acts, goals, why: describeGoals(goals) };
  } catch (error) {
    if (!isRefused(error)) throw error;
    return { author, verdict: 'refused', acts: 0, goals: none, why: error.message };
  }
}

export function describeGoals(goals: Grade['goals']): string {
  const missed = goals.filter((g) => g.event === null).map((g) => g.goal);
  return missed.length === 0 ? 'Every goal is reached.' : `Not reached: ${missed.join('; ')}.`;
}

// Returns why the run's configuration or initial inputs differ from the challenge's, or null if they match.
export function startsElsewhere({ header, journal, events }: Course, from: Start): string | null {
  if (!sameJson([header.config, header.disks], [from.header.config, from.header.disks]))
    return 'It starts from another configuration than the challenge’s scenario.';
  const before = journal.filter((e) => e.event < from.startEvent);
  if (events < from.startEvent || !sameJson(before, from.journal))
    return `Its first ${from.startEvent} events are not those of the challenge’s scenario.`;
  return null;
}

function* reach({ goals, from, by }: Goals, { course, digests, file }: Opened): Generator<Part, Grade['goals']> {
  const watch = new GoalWatch(goals, from.startEvent, by);
  for (const { record, world, violation } of executing(course)) {
    yield { text: '', done: world.events, total: course.events };
    if (differs(digests, world)) throw new Refused(sayDifferent(world.events, file === null ? '' : otherEngine(file)));
    watch.see(record, world, violation);
    if (watch.over) break;
  }
  return watch.state;
}

// A mismatch caused by a different engine is not evidence of tampering.
const sayDifferent = (event: number, other: string): string =>
  other === ''
    ? `Its digest after event ${event} differs: what it says is not what happens.`
    : `It cannot be judged: it runs another way from event ${event} at the latest.${other}`;
