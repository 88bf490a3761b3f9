// Handlers that change the open run: its inputs, branches, title and notes. Each change is persisted before the reply.
import { findForkParent } from '../../../core/history/branch.ts';
import { branchPathOf, findLecture } from '../../../core/history/lecture.ts';
import { restoreDeletedBranches } from '../../../core/history/restore.ts';
import { nameAction } from '../../../core/narration/name-action.ts';
import { describeNodeRefusal } from '../../../core/narration/describe.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { queueMutation, queuePausedMutation, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { assertRunOwned, assertRunWritable, type LiveRun } from '../live-run.ts';
import { updateMetadata } from './update-metadata.ts';
import { UserFacingError, unwrapOrReject } from '../rejected-error.ts';
import type { RunAnnotations } from '../../../core/history/run-annotations.ts';
import { applyInputs, resumeScript, advanceToChapterProposal } from './apply-action.ts';
import type { Micros } from '../../../base/index.ts';
import { settleInput } from './settle-input.ts';
import { spliceInput } from './splice-input.ts';
import { retryStuckProposers } from './stuck-proposers.ts';

export const actionHandlers = {
  input: (context, { input, followedBy = [], joined = false, settles = false, splices = false }) =>
    queueMutation(context, async (run) => {
      const { playhead } = context;
      context.playbackLoop.resumeIfSuspended();
      if (splices) {
        const { at, ...reply } = spliceInput(run, input, playhead.at());
        playhead.set(at);
        retryProposers(run, at);
        await run.recorder.commitAtTip(run.timeline);
        return reply;
      }
      if (settles && advanceToChapterProposal(run, input)) {
        playhead.set(run.timeline.shown.at);
        if (!playhead.playing) await settleInput(run, playhead, input);
        return { forked: null };
      }
      const action = applyInputs(run, [input, ...followedBy], { at: playhead.at(), joined });
      if (!playhead.playing) playhead.set(action.at);
      const { record, world } = run.timeline.shown;
      const refusal = record && describeNodeRefusal(record, world);
      if (refusal !== null) context.sender.sendNotice({ id: 'refused', tone: 'info', title: 'The node refused the action', text: refusal });
      retryProposers(run, action.at);
      run.steps.enterShownEvent(playhead.playing);
      if (settles && !playhead.playing) await settleInput(run, playhead, input);
      return { forked: action.forked, keptBranch: action.keptBranch };
    }),

  undo: (context) =>
    queueMutation(context, async (run) => {
      assertRunWritable(run);
      await context.playbackLoop.pause();
      const action = unwrapOrReject(run.timeline.undo());
      const [first] = action;
      if (first === undefined) return { undone: null };
      resumeScript(run);
      context.playhead.set(Math.max(run.timeline.shown.at, Math.min(first.at, run.timeline.nextAt() ?? first.at)));
      await persistBranchChange(run);
      return { undone: action.map((e) => nameAction(e.input, run.timeline.shown.world)).join('; ') };
    }),

  'switch-branch': (context, { branch }) =>
    queuePausedMutation(context, async (run) => {
      unwrapOrReject(run.timeline.switchTo(branch));
      context.playhead.set(run.timeline.shown.at);
      await persistBranchChange(run);
    }),

  /**
   * Adds an externally computed history as a new branch, executes it up to event `tip` and shows its fork point. Other branches are
   * unchanged.
   */
  'add-branch': (context, { branch, event, name, journal, tip }) =>
    queueMutation(context, async (run) => {
      assertRunWritable(run);
      const { timeline: t } = run;
      const from = t.branches.get(branch);
      if (from === undefined || from.tipEvent < event) throw new UserFacingError('The starting event no longer exists.');
      const forbidden = run.forbiddenReason(
        journal.map(({ input }) => input),
        from,
        event,
      );
      if (forbidden !== null) throw new UserFacingError(forbidden);
      await context.playbackLoop.pause();
      const id = t.branches.next;
      const newBranch = { id, name: t.branches.uniqueName(name), parent: findForkParent(from, event).id, forkEvent: event, tip };
      const pruned = { branches: [newBranch], journal: new Map([[id, journal]]), bookmarks: [] };
      unwrapOrReject(await context.queue.drive(restoreDeletedBranches(t, pruned)));
      run.recorder.recordRestoredBranches(pruned);
      unwrapOrReject(t.switchTo(id));
      t.seek(event);
      context.playhead.set(t.shown.at);
      await persistBranchChange(run);
      return { branch: id };
    }),

  'rename-branch': (context, { branch, name }) =>
    queueMutation(context, async (run) => {
      assertRunOwned(run);
      unwrapOrReject(run.timeline.branches.rename(branch, name));
      await persistBranchChange(run);
    }),

  'remove-branch': (context, { branch }) =>
    queueMutation(context, async (run) => {
      assertRunWritable(run);
      assertKeepsLecture(run, branch);
      const before = run.timeline.current;
      const pruned = unwrapOrReject(run.timeline.deleteBranchTree(branch));
      run.lastDeletedBranches = { ...pruned, actsAfter: run.timeline.userInputCount };
      if (run.timeline.current !== before) {
        const { at } = run.timeline.shown;
        await context.playbackLoop.pause();
        context.playhead.set(at);
      }
      if (pruned.bookmarks.length > 0) run.recorder.markMetadataChanged();
      await persistBranchChange(run);
      return { removed: pruned.branches.length };
    }),

  'restore-branches': (context) =>
    queueMutation(context, async (run) => {
      assertRunWritable(run);
      const { lastDeletedBranches } = run;
      if (lastDeletedBranches === null) throw new UserFacingError('There is no deleted branch to restore.');
      await context.playbackLoop.pause();
      unwrapOrReject(await context.queue.drive(restoreDeletedBranches(run.timeline, lastDeletedBranches)));
      run.lastDeletedBranches = null;
      run.recorder.recordRestoredBranches(lastDeletedBranches);
    }),

  notation: (context, { notation }) => annotate(context, { notation }),

  'submit-code': (context, { submittedCode }) => annotate(context, { submittedCode }),

  about: (context, { title, author, notes, privateNotes }) =>
    annotate(context, { title, author, notes, ...(privateNotes !== undefined && { privateNotes }) }),
} satisfies Partial<RequestHandlerMap>;

/** Undo restores selected steps with their branch. A lecture without any would be replaced by another branch for good. */
function assertKeepsLecture({ timeline }: LiveRun, deleted: number): void {
  const run = timeline.run();
  const { branch, isSelection, end } = findLecture(run);
  if (!isSelection && end !== undefined && branchPathOf(run.branches, branch).has(deleted))
    throw new UserFacingError('The lecture needs this branch. First move it to another one, under Teach > Lecture and notes.');
}

function retryProposers(run: LiveRun, at: Micros): void {
  if (modeOf(run.timeline.header.config).hasProposers) retryStuckProposers(run, at);
}

// Saves a branch change and the current branch's last event, so that the run reopens on that branch.
async function persistBranchChange({ recorder, timeline }: LiveRun): Promise<void> {
  recorder.markBranchesChanged();
  await recorder.commitAtTip(timeline);
}

const annotate = (context: HandlerContext, fields: Partial<Omit<RunAnnotations, 'bookmarks'>>): Promise<void> =>
  updateMetadata(context, ({ timeline }) => void Object.assign(timeline.annotations, fields));
