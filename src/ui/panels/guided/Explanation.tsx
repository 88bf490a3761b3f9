// The current step's headline and reason, and the buttons that show its rule and the legend.
import { Suspense, type ReactNode } from 'react';
import { Button } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { useInstructionPanel } from '../../state/feature-registry.ts';
import { lazyComponent } from '../../state/lazy-component.ts';
import { useRunState } from '../../state/run-state.ts';
import { useSequenceGuide } from '../../state/sequence-guide.ts';
import { useUiState } from '../../state/ui-state.ts';
import { returnToQuestion, useWhyQuestion } from '../../state/why-question.ts';
import { explainFrame } from './explain-frame.ts';
import { HIDDEN_EXPLANATION, useCurrentBookmark, useIsHiddenByQuestion } from '../../state/open-question.ts';
import { useStepPlayback } from '../../state/step-playback.ts';
import { GlossaryText } from './GlossaryText.tsx';
import { StoryControls } from './StoryControls.tsx';

const WaitingRunHint = lazyComponent(async () => (await import('./WaitingRunHint.tsx')).WaitingRunHint);
const WhyCard = lazyComponent(async () => (await import('./WhyAnswer.tsx')).WhyCard);

interface ExplanationProps {
  readonly showsRule: boolean;
  readonly onToggleRule: () => void;
  /** Shown after the buttons. */
  readonly children: ReactNode;
}

export function Explanation({ showsRule, onToggleRule, children }: ExplanationProps) {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const isHidden = useIsHiddenByQuestion('explanation');
  const hidesBallots = useUiState((c) => c.hidesBallots);
  const caption = useSequenceGuide(({ guide }) => guide?.caption);
  const isAtEnd = !playing && !isHidden && frame?.board?.later.every(({ kind }) => kind === 'summary') === true;
  const { headline, sentences } =
    frame === null || isHidden
      ? { headline: '', sentences: isHidden ? [HIDDEN_EXPLANATION] : [] }
      : explainFrame(frame, playing, { caption, hidesBallots });
  const why = useWhyQuestion((s) => s.open);
  if (why?.isAway === false)
    return (
      <Suspense>
        <WhyCard answer={why.answer} />
      </Suspense>
    );
  return (
    <section className="guided-card explanation" aria-label="Explanation" data-part="now">
      <div className="explanation-text">
        <BookmarkSlot>
          {headline !== '' && (
            <h2>
              <GlossaryText text={headline} linkedElsewhere={sentences.join(' ')} />
            </h2>
          )}
          <p>
            <GlossaryText text={sentences.join(' ')} />
          </p>
          {!isHidden && <StoryControls />}
        </BookmarkSlot>
      </div>
      <Suspense>{isAtEnd && <WaitingRunHint frame={frame} />}</Suspense>
      {why !== null && (
        <Button className="explanation-toggle" autoFocus onClick={() => void returnToQuestion(why)}>
          Back to the question
        </Button>
      )}
      <div className="explanation-actions">
        {!hidesBallots && (
          <Button
            className="explanation-toggle"
            aria-expanded={showsRule}
            disabled={isHidden || !frame?.board?.step}
            onClick={onToggleRule}
          >
            {showsRule ? 'Hide the rule' : 'Show the rule'}
          </Button>
        )}
        <CommandButton command="legend" className="explanation-toggle" variant="quiet" icon={undefined} />
      </div>
      {children}
    </section>
  );
}

// Shows the bookmark at the playhead: in place of a step's explanation, or as a card below the cluster in All panels.
const BookmarkText = lazyComponent(async () => (await import('./BookmarkText.tsx')).BookmarkText);

/** `children` is the step's explanation. It stays if there is no bookmark, or if a side panel shows the bookmark. */
export function BookmarkSlot({ children }: { readonly children?: ReactNode }) {
  const current = useCurrentBookmark();
  const isInLecture = useUiState((c) => c.lecture !== 'off');
  // An assignment's panel shows no questions.
  const isInPanel = useInstructionPanel()?.showsBookmarks === true && (isInLecture || current?.bookmark.question === undefined);
  const hasExplanationCard = useStepPlayback((s) => s.hasControls);
  if (current === null || isInPanel || (children === undefined && hasExplanationCard)) return children;
  const text = <BookmarkText {...current} />;
  return <Suspense>{children === undefined ? <div className="bookmark-card">{text}</div> : text}</Suspense>;
}
