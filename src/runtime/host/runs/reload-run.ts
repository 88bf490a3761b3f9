// Brings a read-only tab up to date with the stored run, which the owning tab may have changed since this tab read it.
import { sameJson } from '../../../base/index.ts';
import { pickAnnotations } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import type { RunWithoutDisks } from '../../storage/run-content.ts';
import type { HandlerContext } from '../handler-context.ts';
import type { LiveRun } from '../live-run.ts';
import type { Notice } from '../protocol.ts';
import { openAndReplay, resumeStoredRun } from './open-run.ts';

const UNREADABLE_NOTICE: Notice = {
  id: 'outdated-run',
  tone: 'warning',
  title: 'This tab’s copy of the run may be out of date',
  text: 'The stored run cannot be read. Save the run in the tab that has it open.',
};

/**
 * Returns the open run afterwards. A run that is deleted or unreadable stays as it is, because this may be its last copy. With `isClosed`,
 * an unchanged run is opened again too.
 */
export async function reloadStoredRun(context: HandlerContext, before: LiveRun, isClosed: boolean): Promise<LiveRun> {
  if (isClosed) context.sender.scheduleUpdate(true);
  const library = context.library!;
  const { id } = before.recorder;
  const stored = await library.read(id).catch(() => 'unreadable' as const);
  if (stored === null || (stored !== 'unreadable' && !isClosed && isUpToDate(before, stored))) return before;
  if (stored === 'unreadable' || !(await replaceWithStoredRun(context, before))) context.sender.sendNotice(UNREADABLE_NOTICE);
  return context.run!;
}

const contentOf = (run: Omit<Run, 'current'>): unknown => [
  pickAnnotations(run),
  run.branches.map(({ id, name, tip }) => [id, name, tip, run.journal.get(id) ?? []]),
];

const isUpToDate = ({ recorder, timeline }: LiveRun, stored: RunWithoutDisks): boolean =>
  recorder.cut.branch === stored.cut.branch && sameJson(contentOf(timeline.run()), contentOf(stored));

/** Resolves to whether the stored run could be replayed. */
async function replaceWithStoredRun(context: HandlerContext, before: LiveRun): Promise<boolean> {
  const { id, store } = before.recorder;
  await context.playbackLoop.pause();
  const { opened, executed } = await openAndReplay(context, (options) => context.library!.open(id, { ...options, look: true }));
  if (opened.id !== id || opened.found.kind !== 'run' || executed === null) {
    await opened.store.close();
    return false;
  }
  await resumeStoredRun(context, executed, opened, null);
  await opened.store.past.recall(executed.timeline);
  await store.close();
  keepPosition(before, context.run!);
  context.playhead.set(executed.timeline.shown.at);
  return true;
}

/** The tab follows the owner to another branch, unless its user has chosen one. On the same branch, it stays at the displayed step. */
function keepPosition({ timeline: earlier, recorder, steps }: LiveRun, run: LiveRun): void {
  const { timeline } = run;
  const branch = earlier.current.id;
  if (branch !== recorder.cut.branch && timeline.branches.get(branch) !== undefined) timeline.switchTo(branch);
  if (timeline.current.id !== branch || earlier.shown.event > timeline.tipEvent) return;
  timeline.seek(earlier.shown.event);
  run.steps.select(steps.selection);
}
