// The first request, and a kept run opened later: what is stored is executed again to its cut, from the latest moment that is kept, and compared
// with the stored rows (src/runtime/storage judges); where nothing is stored, the fallback begins. `powerFailure`: the run as found, and then the power
// fails in it: every node loses its memory and comes back from its durable rows alone, which were just found equal to the stored ones, byte by
// byte. It is an input like every other, so that the clients go on where they were, and undo brings back the run before.
import { KEEP_EVERY } from '../../core/history/keyframes.ts';
import { restore } from '../../core/history/restore.ts';
import type { Run } from '../../core/history/run.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import type { Past } from '../storage/past.ts';
import type { Opened, OpenOptions, Replay, Replayed } from '../storage/store.ts';
import type { HandlerContext, Handler } from './host.ts';
import { LiveRun, optionsFor, Watch } from './live-run.ts';
import { durableRows } from './mirror.ts';
import { fromScenario, fromTrace, place, show, tells, type NewTimeline } from './on-open.ts';
import type { Fallback, Shown } from './protocol.ts';
import { Recorder } from './recorder.ts';

export interface Executed {
  readonly timeline: Timeline;
  readonly watch: Watch;
}

export const start: Handler<'start'> = (
  context,
  { fallback, powerFailure, home = '', wanted = null, fresh = false, left, take, look, shown = null },
) =>
  context.queue.run(async () => {
    const library = (context.library = context.deps.openLibrary(home));
    const asked = {
      ...(left === undefined ? {} : { left }),
      ...(take === undefined ? {} : { take }),
      ...(look === undefined ? {} : { look }),
    };
    const { opened, executed } = await executing(context, (options) =>
      fresh ? library.create(options) : library.open(wanted, { ...options, ...asked }),
    );
    if (opened.found.kind === 'run' && executed !== null) resume(context, executed, opened, powerFailure, shown);
    else await place(context, await beginning(context, fallback), opened);
    for (const notice of opened.found.notices) context.sender.notice(notice);
    return null;
  });

/** Opens a store, with the execution of what is found in it. */
export async function executing<T extends Opened>(
  context: HandlerContext,
  open: (options: OpenOptions) => Promise<T>,
): Promise<{ readonly opened: T; readonly executed: Executed | null }> {
  let executed: Executed | null = null;
  const replay: Replay = async (run, branch, event, past) => {
    const made = await fromThePast(context, run, branch, event, past);
    if ('why' in made) return { ok: false, why: made.why };
    executed = made;
    return disksOf(made.timeline);
  };
  const opened = await open({ ...tells(context), replay });
  return { opened, executed };
}

// A trace that cannot be opened leaves the page with something to show, and says so.
async function beginning(context: HandlerContext, { title, scenario, trace }: Fallback): Promise<NewTimeline> {
  if (trace === undefined) return fromScenario(context, title, scenario);
  const { name, text, event } = trace;
  const opened = await fromTrace(context, name, text);
  if (!opened.ok) {
    const error = `${opened.error} “${title}” begins in its place.`;
    context.sender.notice({ id: 'open', tone: 'error', title: `${name} was not opened`, text: error });
    return fromScenario(context, title, scenario);
  }
  const { made, note } = opened.value;
  if (note !== null) context.sender.notice({ id: 'opened', tone: 'warning', title: `${name} was opened in part`, text: note });
  if (event === null) return made;
  made.timeline.seek(event);
  return { ...made, at: made.timeline.shown.at };
}

// What was kept may be of no use: then everything is executed.
async function fromThePast(...[context, run, branch, event, past]: Parameters<typeof execute>): ReturnType<typeof execute> {
  try {
    return await execute(context, run, branch, event, past);
  } catch (error) {
    if (!past.isUsed) throw error;
    console.warn('The moments that were kept of the run cannot be used:', error);
    past.doubt();
    return execute(context, run, branch, event, past);
  }
}

// The whole run with all its branches; the one asked for is current, at the event asked for.
async function execute(
  context: HandlerContext,
  run: Run,
  branch: number,
  event: number,
  past: Past,
): Promise<Executed | { readonly why: string }> {
  const watch = new Watch();
  watch.past = past;
  const branches = run.branches.map((b) => (b.id === branch ? { ...b, tip: event } : b));
  const whole = { ...run, branches, current: branch };
  const restored = await context.queue.drive(restore(whole, optionsFor(watch), undefined, past.known(whole)), (progress) =>
    context.sender.opening(progress),
  );
  context.sender.opened();
  if (!restored.ok) return { why: restored.error };
  const timeline = restored.value;
  if (timeline.current.id !== branch) return { why: `The branch ${branch} is not there any more.` };
  if (timeline.tipEvent < event)
    return { why: timeline.stopped() ?? `It ends at event ${timeline.tipEvent}; the stored disks are those of event ${event}.` };
  return { timeline, watch };
}

const disksOf = (t: Timeline): Replayed => ({
  ok: true,
  cut: { branch: t.current.id, event: t.live.event, at: t.live.at },
  disks: durableRows(t.live.world),
});

/** The run is gone on with. `shown`: what the page showed when it was left. */
export function resume(
  context: HandlerContext,
  { timeline, watch }: Executed,
  opened: Opened & { readonly id: string },
  powerFailure: boolean,
  shown: Shown | null,
): void {
  const recorder = new Recorder(opened.store, (notice) => context.sender.notice(notice), opened.id);
  const run = new LiveRun(timeline, watch, recorder);
  recorder.resume(timeline, opened.found.kind === 'run' ? opened.found.run.session : '');
  // An input that was safe and had not taken effect takes effect now.
  while (!recorder.readOnly && timeline.live.actsNext(timeline.current.journal)) if (run.forward() === null) break;
  if (shown !== null && shown.session === recorder.session && shown.branch === timeline.current.id) goOnTo(run, shown.at);
  if (powerFailure) run.act({ kind: 'power-failure' }, timeline.live.at);
  show(context, run, timeline.live.at);
  // The next task: whoever asks for the past waits for it.
  void context.queue.run(() => opened.store.past.recall(timeline));
}

// What was shown when the page was left, and was ahead of the stored cut, comes again: the same events.
function goOnTo(run: LiveRun, at: number): void {
  const { timeline } = run;
  for (let n = 0; n < KEEP_EVERY && run.stuck() === null && timeline.nextAt()! <= at; n++) run.forward();
}
