// The "Why?" question that is open on the board, and its answer. A question belongs to the position at which it was asked.
import { create } from 'zustand';
import type { WhyAnswer, WhyQuestion } from '../../../core/steps/why/answer-why.ts';
import { positionKeyOf, positionOf, type StepPosition } from '../../../core/view/board/step.ts';
import { requestOrShowError } from './actions.ts';
import { engine } from '../engine/engine-client.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import { currentBranchKey, useRunState, type RunState } from '../engine/run-state.ts';
import { moveInSequence } from '../playback/step-playback.ts';
import { pausePlayback, togglePlay } from '../playback/playback.ts';
import { onNotationChange } from '../page/notation.ts';
import { displayedPositionOf } from '../../../core/view/board/sequence.ts';

export interface OpenQuestion {
  readonly question: WhyQuestion;
  readonly answer: WhyAnswer;
  readonly position: StepPosition;
  /** True while the user looks at a cause, from which a button leads back. */
  readonly isVisitingCause: boolean;
  /** The clock starts again when the user closes the answer. */
  readonly hasPausedClock: boolean;
  /** The element that gets the focus back. */
  readonly opener: HTMLElement | null;
}

export const useWhyQuestion = create<{ readonly open: OpenQuestion | null }>()(() => ({ open: null }));

export async function askWhy(question: WhyQuestion, opener: HTMLElement | null): Promise<void> {
  const { playing } = useRunState.getState();
  const hasPausedClock = playing || useWhyQuestion.getState().open?.hasPausedClock === true;
  if (playing) await pausePlayback();
  const answer = await requestOrShowError('Could not answer that', () => engine.request('why', { question }), 'info');
  const frame = latestSimFrame();
  if (answer === null || frame?.event !== answer.state.event) return;
  const position = displayedPositionOf(frame);
  useWhyQuestion.setState({ open: { question, answer, position, isVisitingCause: false, opener, hasPausedClock } });
}

export function closeWhy(): void {
  const { open } = useWhyQuestion.getState();
  open?.opener?.focus();
  useWhyQuestion.setState({ open: null });
  if (open?.hasPausedClock === true && !open.isVisitingCause) void togglePlay();
}

const setAway = (isVisitingCause: boolean): void => useWhyQuestion.setState(({ open }) => ({ open: open && { ...open, isVisitingCause } }));

export async function visitCause(cause: StepPosition): Promise<void> {
  setAway(true);
  await moveInSequence(positionOf(cause));
  // A story can omit or renumber the step of a cause.
  const { step, recentStep } = latestSimFrame()?.board ?? {};
  if (step === null && recentStep?.event === cause.event) await moveInSequence(positionOf(recentStep));
}

export async function returnToQuestion({ position }: OpenQuestion): Promise<void> {
  if (await moveInSequence(position)) setAway(false);
}

// The answer has the words of the earlier notation.
onNotationChange(() => useWhyQuestion.setState({ open: null }));

const displayedKeyOf = ({ frame }: RunState): string => (frame === null ? '' : positionKeyOf(displayedPositionOf(frame)));

useRunState.subscribe((now, before) => {
  const { open } = useWhyQuestion.getState();
  if (open === null) return;
  const hasLeft =
    !open.isVisitingCause && displayedKeyOf(now) !== displayedKeyOf(before) && displayedKeyOf(now) !== positionKeyOf(open.position);
  if (hasLeft || now.playing || currentBranchKey(now.run) !== currentBranchKey(before.run)) useWhyQuestion.setState({ open: null });
});
