// Lists the run's steps. A checkbox adds a step to the lecture, and a click on its caption shows it on the board.
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { Lock, MessageCircleQuestionMark } from 'lucide-react';
import { formatInteger, type EventNumber } from '../../../base/index.ts';
import { bookmarkKeyOf } from '../../../core/history/run-annotations.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import {
  captionOf,
  displayedPositionOf,
  listLectureSteps,
  QUESTION_CAPTION,
  type SequenceItem,
} from '../../../core/view/board/sequence.ts';
import type { RunViewModel, BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import type { SharedExtent } from '../../../core/view/board/shared-steps.ts';
import { ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { CommandButton } from '../../../ui/kit/CommandButton.tsx';
import { closeDrawerOnPhone, isPhoneLayout } from '../../../ui/kit/layout-mode.ts';
import {
  assignedBookmark,
  bookmarksOnBranchPath,
  currentBranchOf,
  isOnCurrentBranchPath,
  lectureOf,
  listUnreachedSteps,
} from '../../../ui/state/lecture/bookmark-queries.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useCaptionEditor } from '../../../ui/state/lecture/lecture-mode.ts';
import { isAfterNextQuestion, isConcealedQuestion, useConcealment } from '../../../ui/state/lecture/concealment.ts';
import { useOpenPart } from '../../../ui/state/lecture/open-lecture.ts';
import { useNotation } from '../../../ui/state/page/notation.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { goToBookmark } from '../../../ui/state/playback/step-playback.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import { showListedStep, deselectStep, moveLectureWithUndo, selectStep, setLectureContent } from '../state/bookmarks.ts';
import { LectureSummary, OtherBranchWarning } from '../../../ui/panels/LectureSummary.tsx';
import { ConcealmentNote } from '../../../ui/panels/ConcealmentNote.tsx';
import { DetourButton } from '../../../ui/panels/DetourButton.tsx';
import { Button } from '../../../ui/kit/Button.tsx';
import { compareStepPositions, isSamePosition, positionKeyOf } from '../../../core/view/board/step.ts';
import { usePermission } from '../../../ui/state/page/permissions.ts';

/** Beyond either limit, the list has the steps of the playhead's block of events and of its two neighbors. */
const WHOLE_LIST = { events: 30_000, steps: 400 } as const;
const BLOCK_EVENTS = 1024;

interface ListedSteps {
  readonly steps: readonly StepMarker[];
  readonly isPartial: boolean;
}

const NO_STEPS: ListedSteps = { steps: [], isPartial: false };

function useLectureExtent(run: RunViewModel, isEnabled: boolean): SharedExtent | null {
  const isPlaying = useRunState(({ playing }) => playing);
  const notation = useNotation(({ displayed }) => displayed);
  const key = JSON.stringify([isEnabled, isPlaying || run.tipEvent, run.acts, lectureOf(run), notation]);
  return useLatestReply(key, async () => (isEnabled ? engine.request('shared-extent', { scope: 'lecture' }) : null)).reply;
}

function useListedSteps(run: RunViewModel, isEnabled: boolean, lectureEnd: EventNumber): ListedSteps {
  const block = useRunState(({ frame }) => Math.floor((frame?.event ?? 0) / BLOCK_EVENTS));
  const end = useRunState(({ frame }) => Math.max(run.tipEvent, lectureEnd, frame?.board?.later.at(-1)?.event ?? 0));
  const isFast = useRunState(({ playing, tempo }) => playing && tempo === null);
  const notation = useNotation(({ displayed }) => displayed);
  const near = { from: Math.max(0, (block - 1) * BLOCK_EVENTS), to: Math.min(end, (block + 2) * BLOCK_EVENTS) };
  const whole = end <= WHOLE_LIST.events && { from: 0, to: end };
  const key = JSON.stringify([isEnabled, isFast || [near, whole], run.acts, currentBranchOf(run), notation]);
  const load = async (): Promise<ListedSteps> => {
    if (!isEnabled) return NO_STEPS;
    const steps = whole && (await engine.request('steps-between', whole));
    if (steps && steps.length <= WHOLE_LIST.steps) return { steps, isPartial: false };
    return { steps: await engine.request('steps-between', near), isPartial: near.from > 0 || near.to < end };
  };
  return useLatestReply(key, load).reply ?? NO_STEPS;
}

type ListItem = SequenceItem<BookmarkViewModel>;

export function StepSelection({ run }: { readonly run: RunViewModel }): ReactNode {
  const isInLesson = useUiState((ui) => ui.lesson !== '');
  // The steps ahead could answer a lesson's question.
  const listsSteps = !isInLesson && assignedBookmark(run) === undefined;
  const extent = useLectureExtent(run, listsSteps);
  const { branch, stops, isSelection, end } = lectureOf(run);
  const isDetour = listsSteps && (end === undefined ? branch !== currentBranchOf(run) : !isOnCurrentBranchPath(run, end));
  // Without a selection, a stored end moves only on request.
  const storedEnd = isSelection ? undefined : end;
  const isPastEnd = useRunState(({ frame }) => listsSteps && (frame?.event ?? 0) > (storedEnd?.event ?? Infinity));
  const { steps, isPartial } = useListedSteps(run, listsSteps, isDetour ? 0 : (extent?.endEvent ?? 0));
  const allItems = listLectureSteps(steps, bookmarksOnBranchPath(run, { includeSkipped: true }), extent?.last);
  const concealment = useConcealment(bookmarksOnBranchPath(run));
  const items = allItems.filter((item) => !isAfterNextQuestion(concealment, item));
  const hasHiddenSteps = concealment.questions.length > 0;
  const others = run.bookmarks.filter((bookmark) => !allItems.some(({ stop }) => stop === bookmark));
  const count = stops.length;
  const subject = useOpenPart() === null ? 'lecture' : 'part';
  // A selection shows its own end. A heading there would move the list with every click.
  const firstUnplayed = extent?.isSelection === false && !isDetour && items.find((item) => compareStepPositions(item, extent.last) > 0);
  const openingEvent = subject === 'part' && extent?.isSelection === false ? extent.startEvent : 0;
  const afterOpening =
    openingEvent > 0 &&
    items[0] !== undefined &&
    items[0].event <= openingEvent &&
    items.find(({ event, stop }) => event > openingEvent || (stop !== null && !stop.skipped));
  const mayEditRun = usePermission('mayEditRun');
  const introducedEvent = useRunState(({ frame }) => (frame?.openingCaption === undefined ? null : frame.event));
  const firstAfterIntroduction = introducedEvent !== null && items.find(({ event }) => event > introducedEvent);
  return (
    <>
      <p className="kit-note notes-hint">
        {openingEvent > 0
          ? 'The part starts where its scenario opens. Select steps to change that.'
          : describeSelection(subject, count, listsSteps && (count === 0 || run.lecture !== 'bookmarks'))}
      </p>
      {isDetour ? <DetourNote run={run} subject={subject} /> : isPastEnd ? <PastEndNote subject={subject} /> : <OtherBranchWarning />}
      {items.length > 0 && (
        // Adding the run to a lecture makes this list shorter. `key` then changes, and the new list scrolls the displayed step into view.
        <ol key={subject} className="notes-steps" aria-label="Steps of the lecture">
          {items.map((item, i) => (
            <li key={positionKeyOf(item)}>
              {item === afterOpening && <p className="notes-group notes-end">Start of the part</p>}
              {item === firstUnplayed && (
                <p className="notes-group notes-end">{`End of the ${subject}.${storedEnd === undefined ? ' Click a later step to extend it.' : ''}`}</p>
              )}
              {item.step !== null && item.step.episode !== items[i - 1]?.step?.episode && (
                <p className="notes-group">{item.step.episode}</p>
              )}
              <StepRow
                item={item}
                followsIntroduction={item === firstAfterIntroduction}
                isConcealed={isConcealedQuestion(concealment, item)}
              />
            </li>
          ))}
        </ol>
      )}
      {isPartial && <p className="kit-note">The list has the selected steps, and the others near the displayed one.</p>}
      {hasHiddenSteps ? (
        <ConcealmentNote>The list hides what could answer an open question.</ConcealmentNote>
      ) : (
        <LectureSummary extent={extent} startsAtOpening={openingEvent > 0} />
      )}
      {listsSteps ? (
        <ToggleSwitch
          label="Skip the other steps"
          checked={run.lecture === 'bookmarks'}
          disabled={!mayEditRun || count === 0}
          sentence="Applies to the projector, slides, video and shared copies."
          onChange={(skips) => void setLectureContent(skips ? 'bookmarks' : 'steps')}
        />
      ) : (
        <CommandButton command="bookmark" />
      )}
      {!hasHiddenSteps && <OtherBranchSteps run={run} bookmarks={others} />}
    </>
  );
}

function describeSelection(subject: 'lecture' | 'part', count: number, hasAllSteps: boolean): string {
  if (!hasAllSteps) return `${formatInteger(count)} selected. Click one to show and edit it.`;
  return count === 0
    ? `The ${subject} has all these steps. Click one to show and edit it.`
    : `${formatInteger(count)} selected. The ${subject} also has the other steps.`;
}

function OtherBranchSteps({ run, bookmarks }: { readonly run: RunViewModel; readonly bookmarks: readonly BookmarkViewModel[] }): ReactNode {
  return (
    bookmarks.length > 0 && (
      <ol className="notes-steps" aria-label="Selected steps of other branches">
        {bookmarks.map((bookmark, i) => (
          <li key={bookmarkKeyOf(bookmark)}>
            {bookmark.branch !== bookmarks[i - 1]?.branch && (
              <p className="notes-group">On the branch “{run.branches.find(({ id }) => id === bookmark.branch)?.name}”</p>
            )}
            <button type="button" onClick={() => void goToBookmark(bookmark).then(closeDrawerOnPhone)}>
              {bookmark.title}
            </button>
          </li>
        ))}
      </ol>
    )
  );
}

interface NoteProps {
  readonly run: RunViewModel;
  readonly subject: 'lecture' | 'part';
}

function DetourNote({ run, subject }: NoteProps): ReactNode {
  const mayEditRun = usePermission('mayEditRun');
  const canMove = !lectureOf(run).isSelection || listUnreachedSteps(run).some((step) => isOnCurrentBranchPath(run, step));
  return (
    <div className="kit-actions" role="note">
      <p className="kit-sentence">{`This branch is not in the ${subject}. Selecting one of its own steps moves the ${subject} here.`}</p>
      <DetourButton />
      {canMove && mayEditRun && <Button onClick={() => void moveLectureWithUndo(subject)}>{`Move the ${subject} here`}</Button>}
    </div>
  );
}

function PastEndNote({ subject }: Pick<NoteProps, 'subject'>): ReactNode {
  const mayEditRun = usePermission('mayEditRun');
  return (
    <div className="kit-actions" role="note">
      <p className="kit-sentence">{`This step comes after the end of the ${subject}.`}</p>
      {mayEditRun && <Button onClick={() => void moveLectureWithUndo(subject)}>{`Extend the ${subject}`}</Button>}
    </div>
  );
}

/** `scrollIntoView` would also scroll the drawer, and move the list of parts out of view. */
function scrollListTo(row: HTMLElement): void {
  const list = row.closest('.notes-steps')!;
  const [inner, outer] = [row.getBoundingClientRect(), list.getBoundingClientRect()];
  list.scrollTop += Math.min(inner.top - outer.top, Math.max(0, inner.bottom - outer.bottom));
}

interface StepRowProps {
  readonly item: ListItem;
  /** A scenario's introduction has no row, so while it is displayed, the list scrolls to the next step. */
  readonly followsIntroduction: boolean;
  readonly isConcealed: boolean;
}

function StepRow({ item, followsIntroduction, isConcealed }: StepRowProps): ReactNode {
  const mayEditRun = usePermission('mayEditRun');
  const { step, stop } = item;
  const isCurrent = useRunState(({ frame }) => frame !== null && isSamePosition(displayedPositionOf(frame), item));
  const ref = useRef<HTMLDivElement>(null);
  const isScrollTarget = isCurrent || followsIntroduction;
  useEffect(() => {
    // Scrolling must not move the list under the pointer.
    if (isScrollTarget && !ref.current!.closest('.notes-steps')!.matches(':hover')) scrollListTo(ref.current!);
  }, [isScrollTarget]);
  // The checkbox responds before the engine has stored the change.
  const [requested, setRequested] = useState<boolean | null>(null);
  const setSelected = async (isSelected: boolean): Promise<void> => {
    if (requested !== null) return;
    setRequested(isSelected);
    await (isSelected ? selectStep(item) : deselectStep(stop!)).finally(() => setRequested(null));
  };
  const show = async (): Promise<void> => {
    await showListedStep(item);
    // These layouts do not show the editor together with the drawer by themselves.
    if (isPhoneLayout() || useUiState.getState().view !== 'guided')
      useCaptionEditor.setState({ isOpen: true, returnsToList: isPhoneLayout() });
    closeDrawerOnPhone();
  };
  const caption = isConcealed ? QUESTION_CAPTION : captionOf(step, stop);
  return (
    <div ref={ref} className="notes-step" data-current={isCurrent || undefined}>
      <label>
        <input
          type="checkbox"
          aria-label={caption}
          disabled={!mayEditRun}
          checked={requested ?? (stop !== null && !stop.skipped)}
          onChange={(e) => void setSelected(e.target.checked)}
        />
      </label>
      <button type="button" aria-current={isCurrent || undefined} onClick={() => void show()}>
        {caption}
      </button>
      {stop?.question !== undefined && <MessageCircleQuestionMark className="kit-icon" role="img" aria-label="Has a question" />}
      {stop !== null && stop.text !== '' && stop.assignment === undefined && (
        <Lock className="kit-icon" role="img" aria-label="Has a private note" />
      )}
    </div>
  );
}
