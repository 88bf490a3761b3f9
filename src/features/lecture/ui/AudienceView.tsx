// Audience view: the board, a caption and the question. It reveals nothing after the playhead, and all text is at least 24 px at 1920 ×
// 1080.
import { ChevronLeft, ChevronRight, Code, Expand, MonitorUp, Pause, Play, SkipForward, X } from 'lucide-react';
import { CommandIconButton } from '../../../ui/kit/CommandButton.tsx';
import { runCommand } from '../../../ui/state/commands.ts';
import { useShownRule, toggleRule } from '../../../ui/state/step-playback.ts';
import { useUiState } from '../../../ui/state/ui-state.ts';
import { endLecture, skipToNextBookmark } from '../state/lecture.ts';
import { startPresenting, toggleFullScreen } from '../state/projector-window.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { IconButton } from '../../../ui/kit/Button.tsx';
import { Board } from '../../../ui/panels/guided/Board.tsx';
import { explainFrame } from '../../../ui/panels/guided/explain-frame.ts';
import { Pseudocode } from '../../../ui/panels/guided/Pseudocode.tsx';
import type { BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { AnswerList } from '../../../ui/kit/AnswerList.tsx';
import { composeSlide, slideTexts, type LectureSlideContent, type SlideTexts } from '../../../core/view/board/draw-slide.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { useCurrentBookmark } from '../../../ui/state/open-question.ts';
import { useAudience } from '../state/projector.ts';
import './lecture.css';

/** Character limits, for a question plus its answers, of the large and medium font sizes. */
const MAX_LARGE_CHARS = 150;
const MAX_MEDIUM_CHARS = 420;

/** The answer counts toward the font size while it is hidden too, so that revealing it does not shift the layout. */
function AudienceQuestion({ question, revealed }: { readonly question: BookmarkQuestion; readonly revealed: boolean }) {
  const { ask, answers, why } = question;
  const { length } = [ask, why, ...answers.map((a) => a.text)].join('');
  return (
    <section
      className="asked"
      aria-label="Question"
      data-size={length <= MAX_LARGE_CHARS ? 'large' : length <= MAX_MEDIUM_CHARS ? 'medium' : 'small'}
    >
      <h2>{ask}</h2>
      <AnswerList labels="letters" answers={answers.map(({ text, right }) => ({ content: text, isRight: revealed ? right : undefined }))} />
      {revealed && why !== '' && <p className="asked-why">{why}</p>}
    </section>
  );
}

export function AudienceView() {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const isProjector = useUiState((c) => c.lecture === 'projector');
  const shown = useAudience((s) => s.isBlank) ? null : frame;
  const current = useCurrentBookmark();
  const step = shown?.board?.step ?? null;
  const ruleStep = useShownRule((s) => s.isShown) && current?.isOpen !== true ? step : null;
  const slide = shown === null || current === null ? undefined : composeSlide(step, current.bookmark, !current.isOpen);
  // A bookmark without a step marks the plain state.
  const plain = current !== null && current.bookmark.step === undefined;
  // The rule takes the place of the log and of an answered question.
  const question = ruleStep === null ? (slide?.question ?? null) : null;
  return (
    <main className="hall" data-asks={question !== null || undefined} data-projects={isProjector || undefined}>
      <Caption {...chooseCaption(shown, slide, playing)} />
      <div className="hall-board">
        {shown !== null && <Board plain={plain} {...(ruleStep && { view: 'cluster' })} />}
        {ruleStep !== null && <Pseudocode claims={ruleStep.claims} config={shown!.config} />}
      </div>
      {question !== null && <AudienceQuestion question={question} revealed={slide!.revealed} />}
      {isProjector ? <FullScreenButton /> : <LectureControls />}
    </main>
  );
}

function chooseCaption(frame: Frame | null, slide: LectureSlideContent | undefined, playing: boolean): SlideTexts {
  if (frame === null) return { headline: 'The cluster is starting.', reason: '' };
  if (slide !== undefined) return slideTexts(slide, frame);
  const { headline, sentences } = explainFrame(frame, playing);
  return { headline, reason: sentences.join(' ') };
}

/** Number of characters that fit in one line at the large font size. */
const MAX_SHORT_HEADLINE_LENGTH = 70;

const Caption = ({ headline, reason }: { readonly headline: string; readonly reason: string }) => (
  <div className="hall-caption">
    <p className="hall-sentence" data-long={headline.length > MAX_SHORT_HEADLINE_LENGTH || undefined}>
      {headline}
    </p>
    {reason !== '' && <p className="hall-reason">{reason}</p>}
  </div>
);

/** Visible only while the pointer is in the projector window. */
const FullScreenButton = () => (
  <button type="button" className="hall-full" onClick={() => void toggleFullScreen()}>
    <Expand aria-hidden />
    Full screen: F
  </button>
);

/** Controls for single-window mode. Icons only, because the audience sees them too. */
function LectureControls() {
  const playing = useRunState((s) => s.playing);
  const hasBookmarks = useRunState((s) => s.run?.bookmarks.length !== 0);
  const showsRule = useShownRule((s) => s.isShown);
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
      {hasBookmarks && (
        <IconButton icon={SkipForward} label="Skip to the next bookmark" variant="quiet" onClick={() => void skipToNextBookmark()} />
      )}
      <span className="kit-spacer" />
      <IconButton icon={Code} label={showsRule ? 'Hide the rule' : 'Show the rule'} variant="quiet" onClick={toggleRule} />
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
