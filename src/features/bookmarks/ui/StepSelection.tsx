// Lists the run's steps. A checkbox adds a step to the lecture, and a click on its caption shows it on the board.
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { Lock, MessageCircleQuestionMark } from 'lucide-react';
import { formatInteger, verbatim } from '../../../base/index.ts';
import { bookmarkKeyOf } from '../../../core/history/run-annotations.ts';
import type { StepMarker } from '../../../core/view/board/board-frame.ts';
import { displayedStepIndex, attachStops, captionOf, type SequenceItem } from '../../../core/view/board/sequence.ts';
import type { RunViewModel, BookmarkViewModel } from '../../../runtime/host/protocol.ts';
import { ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { CommandButton } from '../../../ui/kit/CommandButton.tsx';
import { closeDrawerOnPhone, isPhoneLayout } from '../../../ui/kit/layout-mode.ts';
import { assignedBookmark, bookmarksOnBranchPath } from '../../../ui/state/bookmark-queries.ts';
import { engine } from '../../../ui/state/engine-client.ts';
import { useCaptionEditor } from '../../../ui/state/lecture-mode.ts';
import { useNotation } from '../../../ui/state/notation.ts';
import { useFrozenEngine, useRunState } from '../../../ui/state/run-state.ts';
import { goToBookmark } from '../../../ui/state/step-playback.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { useLatestReply } from '../../../ui/state/use-reply.ts';
import { showListedStep, deselectStep, selectStep, setLectureContent } from '../state/bookmarks.ts';
import { OtherBranchWarning } from '../../../ui/panels/OtherBranchWarning.tsx';

/** The list has the steps of the playhead's block of events and of its two neighbors. */
const BLOCK_EVENTS = 1024;

interface ListedSteps {
  readonly steps: readonly StepMarker[];
  readonly isPartial: boolean;
}

const NO_STEPS: ListedSteps = { steps: [], isPartial: false };

function useListedSteps(run: RunViewModel, isEnabled: boolean): ListedSteps {
  const block = useRunState(({ frame }) => Math.floor((frame?.event ?? 0) / BLOCK_EVENTS));
  const end = useRunState(({ frame }) => Math.max(run.tipEvent, frame?.board?.later.at(-1)?.event ?? 0));
  const isFast = useRunState(({ playing, tempo }) => playing && tempo === null);
  const notation = useNotation(({ displayed }) => displayed);
  const range = { from: Math.max(0, (block - 1) * BLOCK_EVENTS), to: Math.min(end, (block + 2) * BLOCK_EVENTS) };
  const key = JSON.stringify([isEnabled, isFast || range, run.acts, run.branches.find((b) => b.current)?.id, notation]);
  const load = async (): Promise<ListedSteps> =>
    isEnabled ? { steps: await engine.request('steps-between', range), isPartial: range.from > 0 || range.to < end } : NO_STEPS;
  return useLatestReply(key, load).reply ?? NO_STEPS;
}

export function StepSelection({ run }: { readonly run: RunViewModel }): ReactNode {
  const isInLesson = useUiState((ui) => ui.lesson !== '');
  // Engine 3 has no steps, and the steps ahead could answer a lesson's question.
  const listsSteps = useFrozenEngine() === null && !isInLesson && assignedBookmark(run) === undefined;
  const { steps, isPartial } = useListedSteps(run, listsSteps);
  const items = attachStops<BookmarkViewModel, StepMarker>(steps, bookmarksOnBranchPath(run, { includeSkipped: true }));
  const others = run.bookmarks.filter((bookmark) => !items.some(({ stop }) => stop === bookmark));
  const count = bookmarksOnBranchPath(run).length;
  return (
    <>
      <p className="kit-note">
        {count === 0 && listsSteps
          ? 'Select the steps that your class should see.'
          : `${formatInteger(count)} selected. Click one to show and edit it.`}
      </p>
      <OtherBranchWarning />
      {items.length > 0 && (
        <ol className="notes-steps" aria-label="Steps of the lecture">
          {items.map((item, i) => (
            <li key={`${item.event} ${item.index}`}>
              {item.step !== null && item.step.episode !== items[i - 1]?.step?.episode && (
                <p className="notes-group">{item.step.episode}</p>
              )}
              <StepRow item={item} readOnly={run.readOnly} />
            </li>
          ))}
        </ol>
      )}
      {isPartial && <p className="kit-note">The list has all bookmarks, but only the steps near the displayed event.</p>}
      {listsSteps ? (
        <ToggleSwitch
          label="Skip the other steps"
          checked={run.lecture === 'bookmarks'}
          disabled={run.readOnly || count === 0}
          sentence="Applies to the projector, slides, video and shared copies."
          onChange={(skips) => void setLectureContent(skips ? 'bookmarks' : 'steps')}
        />
      ) : (
        <CommandButton command="bookmark" />
      )}
      {others.length > 0 && (
        <ol className="notes-steps" aria-label="Other bookmarks">
          {others.map((bookmark, i) => (
            <li key={bookmarkKeyOf(bookmark)}>
              {bookmark.branch !== others[i - 1]?.branch && (
                <p className="notes-group">On the branch “{run.branches.find(({ id }) => id === bookmark.branch)?.name}”</p>
              )}
              <button type="button" onClick={() => void goToBookmark(bookmark).then(closeDrawerOnPhone)}>
                {verbatim(bookmark.title)}
              </button>
            </li>
          ))}
        </ol>
      )}
    </>
  );
}

function StepRow({ item, readOnly }: { readonly item: SequenceItem<BookmarkViewModel>; readonly readOnly: boolean }): ReactNode {
  const { event, index, step, stop } = item;
  const isCurrent = useRunState(({ frame }) => frame?.event === event && (displayedStepIndex(frame) ?? 0) === index);
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    // Scrolling must not move the list under the pointer.
    if (isCurrent && !ref.current!.closest('.notes')!.matches(':hover')) ref.current!.scrollIntoView({ block: 'nearest' });
  }, [isCurrent]);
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
  const caption = captionOf(step, stop);
  return (
    <div ref={ref} className="notes-step" data-current={isCurrent || undefined}>
      <label>
        <input
          type="checkbox"
          aria-label={caption}
          disabled={readOnly}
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
