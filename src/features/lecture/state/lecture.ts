// A lecture: the class sees one cue after another. One press goes on: it reveals the answer that is due, or shows the next cue. One press takes that
// back, exactly as it was. Loaded when a lecture begins.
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

/** What was shown when a press led on. */
interface View extends Pick<Choices, 'selection' | 'logFirst'>, Pick<LectureState, 'revealed' | 'planned' | 'further'> {
  readonly run: string;
  readonly branch: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

export interface LectureState {
  /** ms since 1970. */
  readonly began: number;
  /** The branch whose cues are shown, though an act in the past may have left it. */
  readonly planned: number | null;
  /** Cues whose answer has been shown, by their key. */
  readonly revealed: readonly string[];
  readonly left: readonly View[];
  /** A lesson is given, and goes on with another run. */
  readonly further: Further | null;
  /** Another run of the lesson is being opened. */
  readonly opening: boolean;
}

const NOT_BEGUN: LectureState = { began: 0, planned: null, revealed: [], left: [], further: null, opening: false };

export const useLecture = create<LectureState>()(() => NOT_BEGUN);

/** What the class reads: by the lecture of this window, or as the lecturer's window says. */
export const useClassView = create<ClassView>()(() => NOTHING_ASKED);

const watch = { stop: (): void => undefined };

/** `opened`: the projector's window; null where there is none, or the browser has blocked it. */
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

/** The stops of a lesson are cues: those of one run, then those of the next. */
const give = (lesson: Further, left: readonly View[] = []): Promise<void> =>
  unseen(async () => {
    const given = await (await import('./lesson-lecture.ts')).giveLesson(lesson);
    if (given === null) return;
    useLecture.setState({ further: given.further, revealed: [], left });
    // Where the run was opened is its end: nothing leads back there.
    const first = firstCue();
    if (first !== undefined) await goToBookmark(first);
  });

/** A run opens at its end, which would give the answers away: the class sees no cluster until the right moment is shown. */
async function unseen(open: () => Promise<void>): Promise<void> {
  useLecture.setState({ opening: true });
  await open().finally(() => useLecture.setState({ opening: false }));
}

/** A projector's window is there: the one that was asked for, or one that was open when this page was loaded again. */
export function meet(window: Window): void {
  if (useChoices.getState().lecture === 'off') start();
  useChoices.setState((c) => {
    c.lecture = 'desk';
  });
  connect(window, useClassView.getState, (changed) => useClassView.subscribe(changed));
}

/** In what was the projector's window: the lecturer's is closed, and this one begins an engine of its own. */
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
      // Another run has cues of its own. With the same ones it is this run, which an engine of another window goes on with.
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

/** The run at hand may be one of a lesson, left from an earlier lecture. */
async function findFurther(): Promise<void> {
  const { run } = useRunState.getState();
  if (run === null || run.bookmarks.length === 0 || useLecture.getState().opening) return;
  const further = (await import('./lesson-lecture.ts')).furtherOf(run);
  if (useRunState.getState().run?.session === run.session && useLecture.getState().further === null) useLecture.setState({ further });
}

// Presses ---------------------------------------------------------------------------------------------------------------

const presses = { last: Promise.resolve(), waiting: 0 };
/** Pressed faster than the run can be shown, no more than this is made up for. */
const MOST_WAITING = 3;

/** Each press begins where the one before has led. */
function inTurn(act: () => Promise<void>): Promise<void> {
  if (presses.waiting >= MOST_WAITING) return presses.last;
  presses.waiting++;
  presses.last = presses.last.then(act).finally(() => presses.waiting--);
  return presses.last;
}

/** On by one: the answer that is due, or the next cue. */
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

/** The next cue, whether or not an answer is due. */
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

/** Takes back the last press on; where there is none, to the cue before. */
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
    // It is in the lesson’s run before this one.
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
  /** Its question is asked, and not answered yet. */
  readonly due: BookmarkFrame | undefined;
  readonly next: BookmarkFrame | undefined;
}

/** Where the lecture stands at the moment shown. */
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

/** The views that were left, and the one that is shown now. */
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
