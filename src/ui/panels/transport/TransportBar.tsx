// Playback controls: step back, play, step forward, fast-forward and speed, plus the playhead position.
import { useState } from 'react';
import { Pause, Play, GitBranch, ChevronDown } from 'lucide-react';
import { CommandButton, CommandIconButton } from '../../kit/CommandButton.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { useRunState } from '../../state/run-state.ts';
import { IconButton } from '../../kit/Button.tsx';
import { Tooltip } from '../../kit/Tooltip.tsx';
import type { LayoutMode } from '../../kit/layout-mode.ts';
import { pluralize, formatInteger, formatTime } from '../../../base/index.ts';
import { onPaint } from '../../state/frame-source.ts';
import { SpeedMenu, SpeedSlider } from './SpeedControls.tsx';
import { getCommand, isRunReady, runCommand } from '../../state/commands.ts';
import { Menu } from '../../kit/Menu.tsx';
import './transport.css';

/**
 * Shows whether the playhead is at the end of the branch. If not, warns that an action would create a new branch, and offers to jump to the
 * end.
 */
function LiveIndicator({ short }: { readonly short: boolean }) {
  const live = useRunState((s) => s.live);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const shown = useRunState((s) => s.frame !== null);
  if (!shown) return null;
  if (live)
    return (
      <Tooltip text="You are at the latest event. Playing simulates new events.">
        <span className="moment" tabIndex={0}>
          <span className="moment-dot" aria-hidden />
          now
        </span>
      </Tooltip>
    );
  return (
    <div className="kit-row moment-past">
      {!short && !readOnly && (
        <Tooltip text="An action here starts a new branch. The later events are kept as a branch below the timeline.">
          <span className="moment" data-past="" tabIndex={0}>
            <GitBranch className="kit-icon" aria-hidden />
            Viewing the past
          </span>
        </Tooltip>
      )}
      <CommandButton command="tip" size="sm" {...(short ? { label: 'Now' } : {})} />
    </div>
  );
}

/** Shows the playhead's event number and its virtual time, which a paint callback updates outside React. */
function PlayheadClock({ short }: { readonly short: boolean }) {
  const event = useRunState((s) => s.frame?.event ?? 0);
  const tip = useRunState((s) => Math.max(s.run?.tipEvent ?? 0, s.frame?.event ?? 0));
  return (
    <div className="clock">
      <span className="clock-time mono">
        <span ref={paintTime} data-testid="time" /> <span className="clock-unit">ms</span>
      </span>
      {!short && (
        <span className="clock-event">
          {formatInteger(event)}
          <span className="clock-of"> of {pluralize(tip, 'event')}</span>
        </span>
      )}
    </div>
  );
}

/** Only this paint callback writes the element's text, never React. */
const paintTime = (element: HTMLElement): (() => void) =>
  onPaint((_, t) => {
    const text = formatTime(t);
    if (element.textContent !== text) element.textContent = text;
  });

export function TransportBar({ mode }: { readonly mode: LayoutMode }) {
  const phone = mode === 'phone';
  const handheld = phone || mode === 'tablet';
  return (
    <div className="transport" role="group" aria-label="Time">
      <CommandIconButton command="back" />
      <PlayButton />
      <div className="transport-steps" role="group" aria-label="Step">
        {phone ? <SplitStepButton /> : STEP_UNITS.map((unit) => <StepButton key={unit} unit={unit} showKey={!handheld} />)}
      </div>
      <CommandButton className="transport-key-event" command="hurry" aria-label={getCommand('hurry').label}>
        {!phone && 'key event'}
        {!handheld && <KeyHint shortcut="hurry" />}
      </CommandButton>
      {!handheld && <CommandIconButton command="until" />}
      {!handheld && <CommandIconButton command="whatIf" />}
      {handheld ? <SpeedMenu /> : <SpeedSlider />}
      <span className="kit-spacer" />
      {!phone && <CommandIconButton command="undo" variant="quiet" />}
      <div className="kit-row transport-where" data-short={handheld || undefined}>
        <LiveIndicator short={handheld} />
        <PlayheadClock short={handheld} />
      </div>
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

const STEP_UNITS = ['event', 'message', 'commit', 'phase'] as const;
type StepUnit = (typeof STEP_UNITS)[number];

function StepButton({ unit, showKey }: { readonly unit: StepUnit; readonly showKey: boolean }) {
  return (
    <CommandButton command={unit} aria-label={getCommand(unit).label}>
      {unit}
      {showKey && <KeyHint shortcut={unit} />}
    </CommandButton>
  );
}

/** A phone has room for one step button. The menu offers every unit, and the button repeats the last choice. */
function SplitStepButton() {
  const [lastUnit, setLastUnit] = useState<StepUnit>('event');
  const items = STEP_UNITS.map((unit) => ({
    command: unit,
    run: () => {
      setLastUnit(unit);
      runCommand(unit);
    },
  }));
  return (
    <>
      <StepButton unit={lastUnit} showKey={false} />
      <Menu items={[...items, 'line', { command: 'hurry' }]}>
        <IconButton label="Other step sizes" icon={ChevronDown} />
      </Menu>
    </>
  );
}
