// Audience view: the board, a caption and the question. It reveals nothing after the playhead, and all text is at least 24 px at 1920 ×
// 1080.
import { ChevronLeft, ChevronRight, Code, Expand, Hammer, MonitorUp, Pause, Play, SkipForward, X } from 'lucide-react';
import { CommandIconButton } from '../../../../ui/kit/CommandButton.tsx';
import { runCommand } from '../../../../ui/state/controls/commands.ts';
import { usePseudocodeVisibility, togglePseudocode } from '../../../../ui/state/playback/step-playback.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { endLecture, skipToNextBookmark, useLecture } from '../state/lecture.ts';
import { usePartHeading } from '../state/part-heading.ts';
import { startPresenting, toggleFullScreen } from '../state/projector-window.ts';
import { useIsCaptionDimmed } from '../../../../ui/state/playback/step-motion.ts';
import { selectDisplayedRun, useRunState } from '../../../../ui/state/engine/run-state.ts';
import { IconButton } from '../../../../ui/kit/Button.tsx';
import { BoardCards } from '../../../../ui/panels/guided/BoardCards.tsx';
import { explainFrame } from '../../../../ui/panels/guided/explain-frame.ts';
import { Pseudocode } from '../../../../ui/panels/guided/Pseudocode.tsx';
import type { BookmarkQuestion } from '../../../../core/history/run-annotations.ts';
import { AnswerList } from '../../../../ui/kit/AnswerList.tsx';
import {
  composeSlide,
  explainAnswer,
  slideTexts,
  type LectureSlideContent,
  type SlideTexts,
} from '../../../../core/view/board/draw-slide.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { findQuestionRoom, useCurrentBookmark } from '../../../../ui/state/lecture/open-question.ts';
import './lecture.css';
import { NoticeBar } from '../../../../ui/kit/NoticeBar.tsx';
import { warnsOfLoss } from '../../../../ui/state/page/notices.ts';
import { FittedText } from '../../../../ui/kit/FittedText.tsx';
import { ColoredText } from '../../../../ui/panels/guided/ColoredText.tsx';
import { QuestionCaption } from '../../../../ui/panels/guided/QuestionCaption.tsx';
import { PartMenu } from '../../../../ui/panels/guided/PartMenu.tsx';
import { isBrokenOnPurpose } from '../../../../core/sim/config/unsafe-config.ts';
import { useOpenPart } from '../../../../ui/state/lecture/open-lecture.ts';
import { DetourButton } from '../../../../ui/panels/DetourButton.tsx';
import { useDetour } from '../../../../ui/state/runs/detour.ts';
import { StartProgress } from './StartProgress.tsx';
import { SpeedControl } from '../../../../ui/panels/transport/SpeedControls.tsx';
import { useShownComparison } from '../../../../features/side-by-side/state/shown-comparison.ts';
import { ComparisonOverlay } from '../../../../features/side-by-side/ui/ComparisonOverlay.tsx';
import { ProjectedComparison } from '../../../../features/side-by-side/ui/ProjectedComparison.tsx';

export function AudienceView() {
  const isProjector = useUiState((c) => c.lecture === 'projector');
  const { shown: comparison } = useShownComparison();
  const isAsking = useCurrentBookmark()?.isOpen === true;
  if (isProjector && comparison !== null && !isAsking)
    return (
      <main className="hall">
        <ProjectedComparison shown={comparison} />
        <FullScreenButton />
      </main>
    );
  return (
    <>
      <PresentedRun isProjector={isProjector} />
      <ComparisonOverlay />
    </>
  );
}

function PresentedRun({ isProjector }: { readonly isProjector: boolean }) {
  const frame = useRunState((s) => s.frame);
  const questionRoom = useRunState(findQuestionRoom);
  const isStarting = useLecture((s) => s.isStarting);
  const shown = isStarting ? null : frame;
  const partHeading = usePartHeading(isProjector);
  const current = useCurrentBookmark();
  const showsRule = usePseudocodeVisibility((s) => s.isShown) && current?.isOpen !== true && shown?.board !== undefined;
  const slide = shown === null || current === null ? null : composeSlide(shown.board?.step ?? null, current.bookmark, !current.isOpen);
  // A bookmark without a step marks the plain state.
  const plain = current !== null && (current.bookmark.step === undefined || !shown?.board?.step);
  return (
    <main className="hall" data-question-room={questionRoom} data-projects={isProjector || undefined}>
      {partHeading !== null && <p className="hall-part">{partHeading}</p>}
      <div className="hall-caption">
        {isStarting && <StartProgress />}
        {!isStarting && frame === null && <p className="hall-sentence hall-waiting">The cluster is starting.</p>}
        {shown !== null && <Caption frame={shown} slide={slide} />}
        {shown !== null && isBrokenOnPurpose(shown.config) && (
          <p className="hall-broken">
            <Hammer aria-hidden />
            A rule is off
          </p>
        )}
      </div>
      <div className="hall-board">{shown !== null && <BoardCards ignoresStep={plain} rule={showsRule ? <Pseudocode /> : null} />}</div>
      {isProjector ? <FullScreenButton /> : <LectureControls />}
    </main>
  );
}

function Caption({ frame, slide }: { readonly frame: Frame; readonly slide: LectureSlideContent | null }) {
  const playing = useRunState((s) => s.playing);
  const isDimmed = useIsCaptionDimmed(frame) && slide === null;
  const { headline: stepHeadline, sentences, lastEvent, colors } = explainFrame(frame, playing);
  const stepReason = lastEvent === undefined ? sentences : [...sentences, `Latest event: ${lastEvent}`];
  const { headline, reason } = slide === null ? { headline: stepHeadline, reason: stepReason.join(' ') } : slideTexts(slide, frame);
  if (slide?.question)
    return <AudienceQuestion headline={headline} reason={explainAnswer(slide)} question={slide.question} revealed={slide.revealed} />;
  return (
    <FittedText isDimmed={isDimmed}>
      <p className="hall-sentence">
        <ColoredText text={headline} colors={colors} />
      </p>
      {reason !== '' && (
        <p className="hall-reason">
          <ColoredText text={reason} colors={colors} />
        </p>
      )}
    </FittedText>
  );
}

interface AudienceQuestionProps extends SlideTexts {
  readonly question: BookmarkQuestion;
  readonly revealed: boolean;
}

function AudienceQuestion({ headline, reason, question: { ask, answers }, revealed }: AudienceQuestionProps) {
  const choices = answers.map(({ text, right }) => ({ content: text, isRight: revealed ? right : undefined }));
  return (
    <QuestionCaption
      label="Question"
      className="asked"
      answers={choices.length === 0 ? null : <AnswerList labels="letters" answers={choices} />}
    >
      <p className="hall-sentence">{headline}</p>
      <h2 className="question-ask">{ask}</h2>
      {revealed && <p className="asked-why">{reason}</p>}
    </QuestionCaption>
  );
}

/** Visible only while the pointer is in the projector window. */
const FullScreenButton = () => (
  <button type="button" className="hall-full" onClick={() => void toggleFullScreen()}>
    <Expand aria-hidden />
    Full screen: F
  </button>
);

/** Controls for single-window mode. The audience sees them too, so they are icons, and only serious notices appear. */
function LectureControls() {
  const playing = useRunState((s) => s.playing);
  const notices = useRunState((s) => s.notices);
  const hasBookmarks = useRunState((s) => selectDisplayedRun(s)?.bookmarks.length !== 0);
  const hasBranches = useRunState((s) => (selectDisplayedRun(s)?.branches.length ?? 0) > 1);
  const isAsking = useCurrentBookmark()?.isOpen === true;
  const hasParts = useOpenPart() !== null;
  const isOnDetour = useDetour()?.from === 'lecture';
  const showsRule = usePseudocodeVisibility((s) => s.isShown);
  return (
    <div className="hall-acts" role="group" aria-label="Lecture">
      <CommandIconButton command="lectureBack" icon={ChevronLeft} variant="quiet" />
      <IconButton
        icon={playing ? Pause : Play}
        label={playing ? 'Pause' : 'Play'}
        keys="play"
        variant="quiet"
        onClick={() => runCommand('play')}
      />
      <CommandIconButton command="lectureNext" icon={ChevronRight} variant="quiet" />
      {(hasBookmarks || hasParts) && (
        <IconButton icon={SkipForward} label="Skip to the next lecture step" variant="quiet" onClick={() => void skipToNextBookmark()} />
      )}
      {hasBranches && <CommandIconButton command="compareBranches" variant="quiet" disabled={isAsking} />}
      <SpeedControl />
      <PartMenu />
      {isOnDetour && <DetourButton />}
      <div className="hall-notices">
        <NoticeBar notices={notices.filter((notice) => notice.tone === 'error' || warnsOfLoss(notice))} />
      </div>
      <IconButton icon={Code} label={showsRule ? 'Hide the rule' : 'Show the rule'} variant="quiet" onClick={togglePseudocode} />
      <IconButton icon={Expand} label="Full screen" keys="present" variant="quiet" onClick={() => void toggleFullScreen()} />
      <IconButton
        icon={MonitorUp}
        label="Open a projector window and show your notes here"
        variant="quiet"
        onClick={() => startPresenting('two')}
      />
      <IconButton icon={X} label="End the lecture" keys="clear" variant="quiet" onClick={endLecture} />
    </div>
  );
}
