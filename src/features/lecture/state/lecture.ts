// Lecture mode. One key press reveals the pending answer or shows the next cue, and another restores the previous view exactly. Loaded when
// a lecture starts.
import { create } from 'zustand';
import type { EventNumber, Micros } from '../../../base/units.ts';
import type { BookmarkFrame } from '../../../runtime/host/protocol.ts';
import { attempt, pause } from '../../../ui/state/actions.ts';
import { goToBookmark } from '../../../ui/state/bookmarks.ts';
import { readOnPhone, useChoices, type Choices } from '../../../ui/state/choices.ts';
import { BETWEEN_RUNS, classView, cueAfter, cueAt, keyOf, NOTHING_ASKED, type ClassView } from './cues.ts';
import { engine } from '../../../ui/state/engine.ts';
import type { Further } from './lesson-lecture.ts';
import { frameSource, latestFrame, virtualNow } from '../../../ui/state/frame-source.ts';
import { closeProjector, connect, expect } from './projector.ts';
import { dismissNotice, showNotice, useRunState } from '../../../ui/state/run-state.ts';

/** Snapshot of the view before a forward step, used to go back. */
interface View extends Pick<Choices, 'selection' | 'logFirst'>, Pick<LectureState, 'revealed' | 'planned' | 'further'> {
  readonly run: string;
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

export interface LectureState {
  /** Start time in ms since the Unix epoch. */
  readonly began: number;
  /** Branch whose cues are presented, even if an action in the past has since forked another branch. */
  readonly planned: number | null;
  /** Keys of the cues whose answers have been revealed. */
  readonly revealed: readonly string[];
  readonly left: readonly View[];
  /** Where the presented lesson continues in another run, or null. */
  readonly further: Further | null;
  /** True while another run of the lesson is being opened. */
  readonly opening: boolean;
}

const NOT_BEGUN: LectureState = { began: 0, planned: null, revealed: [], left: [], further: null, opening: false };

export const useLecture = create<LectureState>()(() => NOT_BEGUN);

/** Content shown to the audience, computed from this window's lecture or received from the presenter window. */
export const useClassView = create<ClassView>()(() => NOTHING_ASKED);

const watch = { stop: (): void => undefined };

/** `opened` is the projector window, or null if there is none or the browser blocked it. */
export async function begin(where: 'two' | 'one', opened: Window | null): Promise<void> {
  const { lecture } = useChoices.getState();
  if (where === 'two') expect(opened);
  else closeProjector();
  if (lecture === 'off') start();
  useChoices.setState((c) => {
    c.lecture = where === 'two' ? 'desk' : 'hall';
    c.drawer = null;
  });
  readOnPhone();
  if (lecture === 'off') await inTurn(showFirstCue);
}

async function showFirstCue(): Promise<void> {
  await pause();
  if (useChoices.getState().lesson !== '' && useRunState.getState().run?.bookmarks.length === 0) {
    const open = (await import('./lesson-lecture.ts')).openLesson();
    if (open !== null) return give(open);
  }
  const first = firstCue();
  if (first !== undefined) await show(first);
}

function firstCue(): BookmarkFrame | undefined {
  const { run } = useRunState.getState();
  return run === null ? undefined : cueAfter(run, -1, null);
}

/** Opens one run of a lesson with its stops as cues, and goes to the first cue. */
const give = (lesson: Further, left: readonly View[] = []): Promise<void> =>
  unseen(async () => {
    const given = await (await import('./lesson-lecture.ts')).giveLesson(lesson);
    if (given === null) return;
    useLecture.setState({ further: given.further, revealed: [], left });
    // The run opens at its end, so that position is not added to the history.
    const first = firstCue();
    if (first !== undefined) await goToBookmark(first);
  });

/** Hides the cluster from the audience while a run opens. A run opens at its end, which would reveal the answers. */
async function unseen(open: () => Promise<void>): Promise<void> {
  useLecture.setState({ opening: true });
  await open().finally(() => useLecture.setState({ opening: false }));
}

/** Connects to a projector window, either newly opened or left open across a reload of this page. */
export function meet(window: Window): void {
  if (useChoices.getState().lecture === 'off') start();
  useChoices.setState((c) => {
    c.lecture = 'desk';
  });
  connect(window, useClassView.getState, (changed) => useClassView.subscribe(changed));
}

/** Continues the lecture in the projector window, with its own engine, after the presenter window has closed. */
export function carryOn(revealed: boolean): void {
  start();
  const { run, frame } = useRunState.getState();
  const cue = run === null || frame === null ? undefined : cueAt(run, frame.event);
  if (revealed && cue !== undefined) useLecture.setState({ revealed: [keyOf(cue)] });
}

export function end(): void {
  closeProjector();
  watch.stop();
  useLecture.setState(NOT_BEGUN);
  useChoices.setState((c) => {
    c.lecture = 'off';
  });
}

function start(): void {
  const branch = useRunState.getState().run?.branches.find((b) => b.current)?.id ?? null;
  useLecture.setState({ ...NOT_BEGUN, began: Date.now(), planned: branch });
  watch.stop();
  const look = (): void => {
    const { run } = useRunState.getState();
    const frame = latestFrame();
    const { opening, revealed } = useLecture.getState();
    const view = opening ? BETWEEN_RUNS : run === null || frame === null ? NOTHING_ASKED : classView(run, frame.event, revealed);
    if (JSON.stringify(view) !== JSON.stringify(useClassView.getState())) useClassView.setState(view, true);
  };
  const stops = [
    frameSource.onFrame(look),
    useLecture.subscribe(look),
    useRunState.subscribe((now, before) => now.run !== before.run && look()),
    useRunState.subscribe(({ run }, before) => {
      if (run?.session === before.run?.session) return;
      // Reset progress if the cues differ. Identical cues mean that the same run was taken over by another window's engine.
      const same = JSON.stringify(run?.bookmarks) === JSON.stringify(before.run?.bookmarks);
      useLecture.setState({
        planned: run?.branches.find((b) => b.current)?.id ?? null,
        ...(same ? {} : { revealed: [], left: [], further: null }),
      });
      void findFurther();
    }),
  ];
  watch.stop = () => stops.forEach((stop) => stop());
  look();
  void findFurther();
}

/** Restores the lesson continuation if the open run is a lesson run from an earlier lecture. */
async function findFurther(): Promise<void> {
  const { run } = useRunState.getState();
  if (run === null || run.bookmarks.length === 0 || useLecture.getState().opening) return;
  const further = (await import('./lesson-lecture.ts')).furtherOf(run);
  if (useRunState.getState().run?.session === run.session && useLecture.getState().further === null) useLecture.setState({ further });
}

const presses = { last: Promise.resolve(), waiting: 0 };
/** Maximum queued navigation steps. Further key presses are dropped. */
const MOST_WAITING = 3;

/** Serializes navigation steps, so that each starts after the previous one has finished. */
function inTurn(act: () => Promise<void>): Promise<void> {
  if (presses.waiting >= MOST_WAITING) return presses.last;
  presses.waiting++;
  presses.last = presses.last.then(act).finally(() => presses.waiting--);
  return presses.last;
}

/** Reveals the pending answer, or shows the next cue. */
export const goOn = (): Promise<void> =>
  inTurn(async () => {
    const { due, next } = stands();
    if (due !== undefined) return revealNow(due);
    if (next !== undefined) return show(next);
    const { further } = useLecture.getState();
    if (further !== null) return give(further, withViewShown());
    const { run } = useRunState.getState();
    const none = run === null || run.bookmarks.length === 0;
    showNotice({
      id: 'key',
      tone: 'info',
      title: none ? 'This run has no cues' : 'That was the last cue',
      text: none ? 'B makes one of the moment that is shown: a sentence for the class, and a question if you like.' : 'Page Up goes back.',
    });
  });

/** Shows the next cue, even if an answer is pending. */
export const skip = (): Promise<void> =>
  inTurn(async () => {
    const { next } = stands();
    if (next !== undefined) await show(next);
  });

export const reveal = (): Promise<void> =>
  inTurn(async () => {
    const { due } = stands();
    if (due !== undefined) revealNow(due);
  });

/** Undoes the last forward step, or goes to the previous cue if the history is empty. */
export const goBack = (): Promise<void> =>
  inTurn(async () => {
    dismissNotice('key');
    const { left, further } = useLecture.getState();
    const view = left.at(-1);
    if (view === undefined) {
      const { run } = useRunState.getState();
      const frame = latestFrame();
      const before = run === null || frame === null ? undefined : cueAt(run, frame.event - 1);
      if (before !== undefined) await goToBookmark(before);
      return;
    }
    const { further: after } = view;
    if (after === null || after === further) return backTo(view, left.slice(0, -1));
    // The view belongs to the lesson's previous run.
    await unseen(async () => {
      const { reopenRunBefore } = await import('./lesson-lecture.ts');
      if (await reopenRunBefore(after, view.run)) await backTo(view, left.slice(0, -1));
    });
  });

async function backTo(view: View, left: readonly View[]): Promise<void> {
  useLecture.setState({ left, revealed: view.revealed, planned: view.planned, further: view.further });
  await restore(view);
  useChoices.setState((c) => {
    c.selection = view.selection;
    c.logFirst = view.logFirst;
  });
}

interface Stands {
  /** The current cue, if its answer has not been revealed yet. */
  readonly due: BookmarkFrame | undefined;
  readonly next: BookmarkFrame | undefined;
}

/** Returns the unanswered cue and the next cue at the playhead. */
export function stands(event = latestFrame()?.event, { revealed, planned } = useLecture.getState()): Stands {
  const { run } = useRunState.getState();
  if (run === null || event === undefined) return { due: undefined, next: undefined };
  const cue = cueAt(run, event);
  const due = cue?.question !== undefined && !revealed.includes(keyOf(cue)) ? cue : undefined;
  return { due, next: cueAfter(run, event, planned) };
}

function revealNow(cue: BookmarkFrame): void {
  remember();
  useLecture.setState(({ revealed }) => ({ revealed: [...revealed, keyOf(cue)] }));
}

async function show(cue: BookmarkFrame): Promise<void> {
  remember();
  await goToBookmark(cue);
}

const remember = (): void => useLecture.setState({ left: withViewShown() });

/** Returns the view history with the current view appended. */
function withViewShown(): readonly View[] {
  const { left, revealed, planned, further } = useLecture.getState();
  const frame = latestFrame();
  const { run } = useRunState.getState();
  if (frame === null || run === null) return left;
  const branch = run.branches.find((b) => b.current)!.id;
  const { selection, logFirst } = useChoices.getState();
  return [
    ...left,
    { run: run.id, branch, event: frame.event, at: Math.floor(virtualNow()), revealed, planned, further, selection, logFirst },
  ];
}

async function restore({ branch, event, at }: View): Promise<void> {
  await attempt('That view cannot be shown again', async () => {
    if (useRunState.getState().run?.branches.find((b) => b.current)?.id !== branch) await engine.request('switch-branch', { branch });
    await engine.request('seek', { event, at });
  });
}
