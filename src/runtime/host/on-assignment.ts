// Handlers that export the run up to the displayed event as an assignment and check a student's goals. Goal checking replays the branch on
// a cached copy, so each request executes only new events.
import { Moment } from '../../core/history/moment.ts';
import { parseCondition } from '../../core/scenario/condition.ts';
import { GoalWatch } from '../../core/scenario/goal-watch.ts';
import type { JournalEntry } from '../../core/sim/inputs.ts';
import { cutRun, digestsOfCut } from '../../core/trace/cut.ts';
import { writeTrace } from '../../core/trace/trace-file.ts';
import { fileName } from './file-name.ts';
import { looking, must } from './handler-context.ts';
import type { HandlerContext, Handler } from './host.ts';
import type { LiveRun } from './live-run.ts';
import type { Request } from './protocol.ts';

type Asked = Extract<Request, { type: 'goals' }>;

/** Cached progress of replaying a branch to check an assignment's goals. */
export interface GoalsSoFar {
  readonly run: LiveRun;
  readonly branch: number;
  readonly asked: string;
  /** The branch's journal at the time of the last replay. */
  readonly journal: readonly JournalEntry[];
  readonly moment: Moment;
  readonly watch: GoalWatch;
}

export const assignment: Handler<'assignment'> = (context, { title, text }) =>
  looking(context, ({ timeline }) => {
    const { shown, current } = timeline;
    const run = cutRun(timeline.run(), current.id, shown.event, { title, text });
    return {
      name: `${fileName(title)}.synod.json`,
      text: writeTrace(run, digestsOfCut(shown.world.digest(), shown.event)),
      event: shown.event,
    };
  });

export const goals: Handler<'goals'> = async (context, asked) => {
  const { from, journal, tip } = await looking(context, (run) => {
    const { current, tipEvent } = run.timeline;
    const all = [...current.journal];
    return { from: takeUp(context, run, current.id, all, tipEvent, asked), journal: all, tip: tipEvent };
  });
  const { moment, watch } = from;
  const slice = context.queue.slice();
  while (moment.event < tip && !watch.over) {
    const record = moment.step(journal);
    if (record === null) break;
    watch.see(record, moment.world, moment.violation);
    if (slice.over()) await slice.pause();
  }
  if (context.run === from.run) context.goals = { ...from, journal };
  return { branch: from.branch, goals: watch.state };
};

// Reuses the cached progress if it matches this branch and these goals. The cache is cleared while in use so that no other request shares
// it.
function takeUp(
  context: HandlerContext,
  run: LiveRun,
  branch: number,
  journal: readonly JournalEntry[],
  tip: number,
  { goals: texts, from, by }: Asked,
): GoalsSoFar {
  const known = context.goals;
  context.goals = null;
  const asked = JSON.stringify([texts, from, by]);
  const goesOn =
    known !== null &&
    known.run === run &&
    known.branch === branch &&
    known.asked === asked &&
    known.moment.event <= tip &&
    known.journal.every((e, i) => e === journal[i] || e.event >= known.moment.event);
  if (goesOn) return known;
  const watched = texts.map((text) => ({ text, condition: must(parseCondition(text)) }));
  return { run, branch, asked, journal, moment: Moment.first(run.timeline.header), watch: new GoalWatch(watched, from, by) };
}
