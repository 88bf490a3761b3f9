// Status bar below the cluster diagram: describes the current state and suggests one action. Suggestions can be dismissed, and restored
// in the “Theme, panels and notation” dialog.
import { useState } from 'react';
import { Lightbulb, X } from 'lucide-react';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { deliverInFlightMessage, sendSimInput, stepForward } from '../../state/controls/actions.ts';
import { useUiState, openDrawer } from '../../state/ui-state.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { Button, ToolButton } from '../../kit/Button.tsx';
import { findPlayingStep, formatSimulationStatus, describeOpeningProgress } from './describe-status.ts';
import { suggestNextAction, type SuggestedAction } from './suggest.ts';
import { useInstructionPanel } from '../../state/feature-registry.ts';
import { HIDDEN_EXPLANATION_MESSAGE, useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';
import { SuggestionsSlot, useShowsSuggestions } from './SuggestionsSlot.tsx';
import { useIsCaptionDimmed } from '../../state/playback/step-motion.ts';
import './start.css';

/** Number of characters of status text that reliably fit on two lines next to the suggested action. */
const MAX_TWO_LINE_CHARS = 115;

export function StatusStrip() {
  const frame = useRunState((s) => s.frame);
  const playing = useRunState((s) => s.playing);
  const engine = useRunState((s) => s.engine);
  const opening = useRunState((s) => s.opening);
  const fallback = engine === 'stopped' ? 'The engine is not running.' : 'The cluster is starting.';
  const status = frame === null ? fallback : (frame.openingCaption?.description ?? formatSimulationStatus(frame, playing));
  const sentence = opening === null ? status : describeOpeningProgress(opening);
  const isDimmed = useIsCaptionDimmed(frame) && playing && frame !== null && findPlayingStep(frame) !== null;
  const showsSuggestions = useShowsSuggestions();
  const isHidden = useIsHiddenByQuestion('explanation');
  return (
    <div className="now" data-part="now" data-suggestions={showsSuggestions || undefined}>
      <Sentence key={sentence} text={isHidden ? HIDDEN_EXPLANATION_MESSAGE : sentence} isDimmed={isDimmed} />
      {!isHidden && <SuggestionHint />}
      <SuggestionsSlot />
    </div>
  );
}

/** Not a live region, because the page has its own throttled one. On phones, tapping expands truncated text. */
function Sentence({ text, isDimmed }: { readonly text: string; readonly isDimmed: boolean }) {
  const [expanded, setExpanded] = useState(false);
  return (
    <p
      className="now-sentence"
      data-long={text.length > MAX_TWO_LINE_CHARS || undefined}
      data-dimmed={isDimmed || undefined}
      data-whole={expanded || undefined}
      onClick={() => setExpanded(!expanded)}
    >
      <span>{text}</span>
    </p>
  );
}

function SuggestionHint() {
  const hints = useUiState((c) => c.hints);
  const frame = useRunState((s) => s.frame);
  const run = useRunState((s) => s.run);
  const live = useRunState((s) => s.live);
  // Lessons have their own suggestions, and assignments must be solved without any.
  const guide = useInstructionPanel();
  if (guide !== null || !hints || frame === null || run === null) return null;
  const suggestion = suggestNextAction(frame, run, live);
  if (suggestion === null) return null;
  const { act, label, keys, reason } = suggestion;
  return (
    <div className="now-try" role="group" aria-label="Something to try">
      <Lightbulb className="kit-icon now-bulb" aria-hidden />
      <span className="now-says">{reason}</span>
      <Button keys={keys} tooltip={reason} onClick={() => perform(act)}>
        {label}
        {keys !== undefined && <KeyHint shortcut={keys} />}
      </Button>
      <ToolButton
        icon={X}
        label="Hide suggestions"
        tooltip="Hide suggestions. You can turn them on again under Help > Theme, panels and notation."
        onClick={() => useUiState.setState({ hints: false })}
      />
    </div>
  );
}

function perform(action: SuggestedAction): void {
  if ('node' in action) void sendSimInput(action);
  else if (action.kind === 'deliver') void deliverInFlightMessage(action.flight);
  else if (action.kind === 'hurry') void stepForward('landmark');
  else openDrawer(action.kind);
}
