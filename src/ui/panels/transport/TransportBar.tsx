// The footer of All panels: the playback controls, stepping by events, and the playhead position.
import { useState } from 'react';
import { GitBranch, ChevronDown } from 'lucide-react';
import { CommandButton, CommandIconButton } from '../../kit/CommandButton.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { IconButton } from '../../kit/Button.tsx';
import { Tooltip } from '../../kit/Tooltip.tsx';
import type { LayoutMode } from '../../kit/layout-mode.ts';
import { pluralize, formatInteger, formatTime } from '../../../base/index.ts';
import { onPaint } from '../../state/engine/frame-source.ts';
import { getCommand, runCommand } from '../../state/controls/commands.ts';
import { Menu } from '../../kit/Menu.tsx';
import './transport.css';
import { PlaybackControls } from './PlaybackControls.tsx';
import { mayHaveNextStep } from '../../../core/view/board/sequence.ts';
import { useLockReason } from '../../state/controls/locks.ts';

/**
 * Shows whether the playhead is at the end of the branch. If not, warns that an action would create a new branch, and offers to jump to the
 * end.
 */
function LiveIndicator({ short }: { readonly short: boolean }) {
  const live = useRunState((s) => s.live);
  const readOnly = useLockReason('editing') !== undefined;
  const shown = useRunState((s) => s.frame !== null);
  if (!shown) return null;
  if (live)
    return (
      <Tooltip text={`You are at the latest event.${readOnly ? '' : ' Playing simulates new events.'}`}>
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
  const hasPrevious = useRunState(({ frame }) => frame?.event !== 0);
  const hasNext = useRunState(({ frame }) => mayHaveNextStep(frame?.board));
  return (
    <div className="transport" role="group" aria-label="Time">
      <PlaybackControls hasPrevious={hasPrevious} hasNext={hasNext} />
      <div className="transport-steps" data-watchable role="group" aria-label="Step">
        {!phone && <CommandIconButton command="back" />}
        <SplitStepButton isCompact={phone} />
      </div>
      {!handheld && <CommandIconButton command="until" />}
      {!handheld && <CommandIconButton command="whatIf" />}
      <span className="kit-spacer" />
      {!phone && <CommandIconButton command="undo" variant="quiet" />}
      <div className="kit-row transport-where" data-short={handheld || undefined}>
        <LiveIndicator short={handheld} />
        <PlayheadClock short={handheld} />
      </div>
    </div>
  );
}

const STEP_UNITS = { event: 'event', message: 'message', commit: 'commit', phase: 'phase', hurry: 'key event' } as const;
type StepUnit = keyof typeof STEP_UNITS;

/** The menu offers every unit that is finer or coarser than a step, and the button repeats the last choice. */
function SplitStepButton({ isCompact }: { readonly isCompact: boolean }) {
  const [lastUnit, setLastUnit] = useState<StepUnit>('event');
  const items = (Object.keys(STEP_UNITS) as StepUnit[]).map((unit) => ({
    command: unit,
    run: () => {
      setLastUnit(unit);
      runCommand(unit);
    },
  }));
  return (
    <>
      <CommandButton command={lastUnit} icon={undefined} aria-label={getCommand(lastUnit).label}>
        {STEP_UNITS[lastUnit]}
        {!isCompact && <KeyHint shortcut={lastUnit} />}
      </CommandButton>
      <Menu items={isCompact ? [...items, 'line', { command: 'back' }] : items}>
        <IconButton label="Other step sizes" icon={ChevronDown} />
      </Menu>
    </>
  );
}
