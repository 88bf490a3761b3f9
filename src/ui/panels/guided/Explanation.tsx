// The caption below the board: the current step in words, or in its place a question or the answer to "Why?".
import { Fragment, Suspense, type ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { FittedText } from '../../kit/FittedText.tsx';
import { TranslatableText } from '../../kit/TranslatableText.tsx';
import { useInstructionPanel } from '../../state/feature-registry.ts';
import { lazyComponent } from '../../state/page/lazy-component.ts';
import { HIDDEN_EXPLANATION_MESSAGE, useCurrentBookmark, useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { isUnguided, useSequenceGuide } from '../../state/playback/sequence-guide.ts';
import { useIsCaptionDimmed } from '../../state/playback/step-motion.ts';
import { useUiState } from '../../state/ui-state.ts';
import { returnToQuestion, useWhyQuestion } from '../../state/controls/why-question.ts';
import { explainFrame } from './explain-frame.ts';
import { GlossaryText } from './GlossaryText.tsx';
import { StoryControls } from './StoryControls.tsx';
import { useIsEditingCaption, useIsFollowingSelection } from '../../state/lecture/lecture-mode.ts';
import { DetourButton } from '../DetourButton.tsx';
import { useDetour } from '../../state/runs/detour.ts';
import { FeatureSlot } from '../../kit/FeatureSlot.tsx';
import { secondStageComponent } from '../load-second-stage.ts';

const BookmarkText = lazyComponent(async () => (await import('./BookmarkText.tsx')).BookmarkText);
const WaitingRunHint = secondStageComponent((stage) => stage.WaitingRunHint);
const LoadControls = secondStageComponent((stage) => stage.LoadControls);
const WhyCard = secondStageComponent((stage) => stage.WhyCard);

export function Explanation() {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const isHidden = useIsHiddenByQuestion('explanation');
  const embed = useUiState((c) => c.embed);
  const panel = useInstructionPanel();
  const why = useWhyQuestion((s) => s.open);
  const isEditing = useIsEditingCaption();
  const isFollowing = useIsFollowingSelection();
  if (why?.isVisitingCause === false) return <WhyCard answer={why.answer} />;
  if (isEditing && !playing && why === null)
    return (
      <section className="explanation" aria-label="Explanation" data-part="now">
        <FeatureSlot slot="CaptionEditor" />
      </section>
    );
  const Caption = (embed ? undefined : panel?.Caption) ?? Fragment;
  const isAtEnd = !playing && !isHidden && !isFollowing && frame?.board?.later.every(({ kind }) => kind === 'summary') === true;
  const offersStory = why === null && !isHidden && panel === null && !isFollowing;
  return (
    <section className="explanation" aria-label="Explanation" data-part="now">
      <Suspense>
        <Caption>
          <BookmarkSlot>
            <StepCaption />
          </BookmarkSlot>
        </Caption>
      </Suspense>
      <div className="explanation-offers">
        {isAtEnd && <WaitingRunHint frame={frame} />}
        {offersStory && <StoryControls />}
      </div>
    </section>
  );
}

/** The links beside the caption, which lead back or to another level of detail. `children` come last. */
export function CaptionLinks({ children }: { readonly children: ReactNode }) {
  const boardUnderLoad = useRunState(({ frame }) => (frame?.board?.zoom !== undefined || frame?.config.clients ? frame.board : undefined));
  const isHidden = useIsHiddenByQuestion('explanation');
  const why = useWhyQuestion((s) => s.open);
  const isEditing = useIsEditingCaption();
  // The answer and the editor need the room.
  if (why?.isVisitingCause === false || (isEditing && why === null)) return null;
  return (
    <div className="caption-links" data-watchable>
      {why !== null && (
        <Button variant="link" autoFocus onClick={() => void returnToQuestion(why)}>
          Back to the question
        </Button>
      )}
      {why === null && !isHidden && (
        <>
          <DetourButton variant="link" />
          {boardUnderLoad !== undefined && <LoadControls board={boardUnderLoad} />}
        </>
      )}
      {children}
    </div>
  );
}

function StepCaption() {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const isHidden = useIsHiddenByQuestion('explanation');
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const suggestsAutoSpeed = useRunState((s) => s.tempo === null);
  const caption = useSequenceGuide(({ guide }) => guide?.caption);
  const isInScenario = useRunState(({ run }) => run?.acts === 0 && frame !== null && frame.event < run.tipEvent);
  const isDimmed = useIsCaptionDimmed(frame);
  if (frame === null || isHidden) return <p className="explanation-text">{isHidden ? HIDDEN_EXPLANATION_MESSAGE : ''}</p>;
  const { headline, sentences, colors, lastEvent } = explainFrame(frame, playing, {
    caption,
    hidesBallots,
    suggestsAutoSpeed,
    suggestsExperiment: isUnguided() && !isInScenario,
  });
  return (
    <FittedText className="explanation-text" isDimmed={isDimmed && headline !== ''}>
      {headline !== '' && (
        <h2>
          <GlossaryText text={headline} linkedElsewhere={sentences.join(' ')} colors={colors} />
        </h2>
      )}
      <p>
        <GlossaryText text={sentences.join(' ')} colors={colors} />
      </p>
      {lastEvent !== undefined && (
        <p className="explanation-event">
          <TranslatableText text={`Latest event: ${lastEvent}`} />
        </p>
      )}
    </FittedText>
  );
}

/**
 * Shows the bookmark at the playhead: in place of `children`, the step's caption, or without children as a card in All panels. The
 * caption stays if there is no bookmark, or if a side panel shows the bookmark.
 */
export function BookmarkSlot({ children }: { readonly children?: ReactNode }) {
  const current = useCurrentBookmark();
  const isGuided = useUiState((c) => c.view === 'guided');
  const isInLecture = useUiState((c) => c.lecture !== 'off');
  const isCard = children === undefined;
  const showsQuestion = current?.bookmark.question !== undefined && !(isCard && isInLecture);
  const panel = useInstructionPanel();
  const isInPanel = panel?.showsBookmarks === true && !showsQuestion;
  const isEditing = useIsEditingCaption();
  const playing = useRunState((s) => s.playing);
  if (isCard && !isGuided && isEditing && !playing) return <FeatureSlot slot="CaptionEditor" />;
  if (isCard && !isGuided && current === null && panel === null) return <DetourCard />;
  if (current === null || isInPanel || (isCard && isGuided)) return children;
  const text = <BookmarkText {...current} />;
  return <Suspense>{isCard ? <div className="bookmark-card">{text}</div> : text}</Suspense>;
}

/** All panels lists the branches, so there only a prepared lecture and a place outside the run get the button. */
function DetourCard() {
  const isPrepared = useRunState(({ run }) => (run?.lecture ?? run?.lectureEnd?.event) !== undefined);
  const from = useDetour()?.from;
  return (from === 'original run' || from === 'table' || (from === 'lecture' && isPrepared)) && <DetourButton />;
}
