import { isBrokenOnPurpose } from '../../../core/sim/config/unsafe-config.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { findNameColors, type NameColors } from '../../../core/view/board/caption-colors.ts';
import { positionKeyOf, type Step } from '../../../core/view/board/step.ts';
import { describeLeadership } from '../../../core/view/describe-cluster.ts';
import { CSS_THEME_COLORS } from '../../../core/view/drawing/colors.ts';
import type { Frame } from '../../../core/view/frame.ts';
import { suggestTransfer } from '../../../core/view/transfer-suggestion.ts';
import { findPlayingStep, formatSimulationStatus } from '../start/describe-status.ts';

interface ExplanationOptions {
  /** A guide's text for a position without a step. */
  readonly caption?: string | undefined;
  /** Keeps only the headline, without the numbers of ballots and terms. */
  readonly hidesBallots?: boolean;
  /** Says how to get the steps back, if playback is too fast for them. */
  readonly suggestsAutoSpeed?: boolean;
  /** Adds the experiment that the step invites. */
  readonly suggestsExperiment?: boolean;
}

export interface FrameExplanation extends Pick<Step, 'headline' | 'sentences'> {
  readonly colors?: NameColors;
  /** Set while the run is paused after the step that the caption describes. */
  readonly lastEvent?: string;
}

/** Until the other side has elected its own leader, its nodes would only redirect a write to the leader that is cut off. */
function suggestWriteToEachSide({ claims: [claim] }: Step, { config, cuts, sides = [], nodes }: Frame): string[] {
  const isAboutPartition = claim?.kind === 'two-leaders' || (claim?.kind === 'input' && claim.input.kind === 'partition');
  if (!isAboutPartition || cuts.length === 0 || !modeOf(config).hasLog) return [];
  const electsOnRequest = config.election === 'basic' || config.election === 'lazy';
  const isElectionAhead =
    !electsOnRequest &&
    sides.some((side) => side.quorums?.election === 'reached' && side.nodes.every((id) => nodes[id - 1]!.role !== 'leader'));
  return [isElectionAhead ? 'After the election, write to each side.' : 'Try a write on each side: click a node.'];
}

/** Identifies the step or the opening that the caption describes. Returns '' if there is none. */
export function captionKeyOf(frame: Frame | null): string {
  if (frame?.openingCaption !== undefined) return 'opening';
  const step = frame?.board?.recentStep;
  return step ? positionKeyOf(step) : '';
}

/** Returns the caption: a scenario's description where it opens, the text of the most recent step, or without steps the leadership and the last event. */
export function explainFrame(
  frame: Frame,
  playing: boolean,
  { caption, hidesBallots = false, suggestsAutoSpeed = false, suggestsExperiment = false }: ExplanationOptions = {},
): FrameExplanation {
  const recentStep = frame.board?.recentStep ?? null;
  const step = playing ? findPlayingStep(frame) : recentStep;
  const isAtStep = (frame.board?.step ?? null) !== null;
  if (!isAtStep && caption !== undefined && (!playing || hidesBallots)) return { headline: '', sentences: [caption] };
  if (frame.openingCaption !== undefined) return { headline: frame.openingCaption.title, sentences: [frame.openingCaption.description] };
  if (step === null) {
    if (playing)
      return {
        headline: formatSimulationStatus(frame, true),
        sentences: suggestsAutoSpeed && recentStep === null ? ['Set the speed to auto to read each step.'] : [],
      };
    const leadership = describeLeadership(frame);
    return { headline: leadership.endsWith('.') ? leadership : `${leadership}.`, sentences: [formatSimulationStatus(frame, playing)] };
  }
  const colors = findNameColors(step.claims, frame, CSS_THEME_COLORS);
  if (hidesBallots) return { headline: step.headlineWithoutBallots, sentences: [], colors };
  const isPausedLater = !playing && frame.event > step.event && frame.board?.zoom !== 'out';
  // The latest event can contradict a caption that is no longer true.
  const headline = isPausedLater && frame.board?.isCaptionPast === true ? `Earlier: ${step.headline}` : step.headline;
  const sentences =
    suggestsExperiment && !isBrokenOnPurpose(frame.config)
      ? [...step.sentences, ...suggestWriteToEachSide(step, frame), ...suggestTransfer(step, frame)]
      : step.sentences;
  return {
    headline,
    sentences,
    colors,
    ...(isPausedLater && { lastEvent: formatSimulationStatus(frame, false) }),
  };
}
