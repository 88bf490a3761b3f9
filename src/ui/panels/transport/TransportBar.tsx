// Playback controls: step back, play, step forward, fast-forward and speed, plus the playhead position.
import { Maximize2, Pause, Play } from 'lucide-react';
import { setEmbedMode } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { IconButton } from '../../kit/Button.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { Tooltip } from '../../kit/Tooltip.tsx';
import type { LayoutMode } from '../../kit/layout-mode.ts';
import { PlayheadClock } from './PlayheadClock.tsx';
import { LiveIndicator } from './LiveIndicator.tsx';
import { SpeedMenu, SpeedSlider } from './SpeedControls.tsx';
import { CommandButton, CommandIconButton } from '../../kit/CommandButton.tsx';
import { getCommand, isRunReady, runCommand } from '../../state/commands.ts';
import './transport.css';

const STEP_COMMANDS = ['event', 'message', 'commit', 'phase'] as const;

export function TransportBar({ mode, embed }: { readonly mode: LayoutMode; readonly embed: boolean }) {
  const phone = mode === 'phone';
  const handheld = phone || (mode === 'tablet' && !embed);
  const small = handheld || embed;
  const tight = phone && embed;
  return (
    <div className="transport" role="group" aria-label="Time">
      {embed && <CommandIconButton command="start" />}
      <CommandIconButton command="back" />
      <PlayButton />
      <div className="transport-steps" role="group" aria-label="Step">
        {STEP_COMMANDS.slice(0, tight ? 1 : phone ? 2 : STEP_COMMANDS.length).map((unit) => (
          <CommandButton key={unit} command={unit} aria-label={getCommand(unit).label}>
            {unit}
            {!small && <KeyHint shortcut={unit} />}
          </CommandButton>
        ))}
      </div>
      {!tight && (
        <CommandButton command="hurry" aria-label={getCommand('hurry').label}>
          {!phone && 'Hurry'}
          {!small && <KeyHint shortcut="hurry" />}
        </CommandButton>
      )}
      {!handheld && !embed && <CommandIconButton command="until" />}
      {!handheld && !embed && <CommandIconButton command="whatIf" />}
      {handheld ? <SpeedMenu /> : <SpeedSlider />}
      <span className="transport-space" />
      {!phone && !embed && <CommandIconButton command="undo" variant="quiet" />}
      <div className="kit-row transport-where" data-short={handheld || undefined}>
        {!tight && <LiveIndicator short={handheld || embed} />}
        <PlayheadClock short={handheld} />
      </div>
      {embed && <IconButton icon={Maximize2} label="Show the whole page" variant="quiet" onClick={() => setEmbedMode(false)} />}
    </div>
  );
}

function PlayButton() {
  const ready = useRunState(isRunReady);
  const playing = useRunState((s) => s.playing);
  return (
    <Tooltip text={playing ? 'Pause' : 'Play'} keys="play">
      <button
        type="button"
        className="transport-play"
        aria-label={playing ? 'Pause' : 'Play'}
        aria-keyshortcuts="Space"
        disabled={!ready}
        onClick={() => runCommand('play')}
      >
        {playing ? <Pause aria-hidden /> : <Play aria-hidden />}
      </button>
    </Tooltip>
  );
}
