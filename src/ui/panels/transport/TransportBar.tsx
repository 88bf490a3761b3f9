// Playback controls: step back, play, step forward, fast-forward and speed, plus the playhead position.
import { ChevronsRight, GitCompareArrows, Goal, Maximize2, Pause, Play, SkipBack, StepBack, Undo2 } from 'lucide-react';
import { stepToNextLandmark, seek, step, stepBack, togglePlay, undo } from '../../state/actions.ts';
import { openDialog, setEmbed } from '../../state/ui-state.ts';
import type { ShortcutName } from '../../state/shortcuts.ts';
import { useRunState } from '../../state/run-state.ts';
import type { StepUnit } from '../../../runtime/host/protocol.ts';
import { Button, IconButton } from '../../kit/Button.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { Tooltip } from '../../kit/Tooltip.tsx';
import type { LayoutMode } from '../../kit/layout-mode.ts';
import type { ProtocolTexts } from '../../../core/narration/protocol-texts.ts';
import { useProtocolTexts } from '../../state/protocol-texts.ts';
import { PlayheadClock } from './PlayheadClock.tsx';
import { LiveIndicator } from './LiveIndicator.tsx';
import { SpeedMenu, SpeedSlider } from './SpeedControls.tsx';
import './transport.css';

interface StepSpec {
  readonly unit: StepUnit;
  readonly keys: ShortcutName;
  readonly tooltip: string;
}

const stepSpecs = (t: ProtocolTexts): readonly StepSpec[] => [
  { unit: 'event', keys: 'event', tooltip: 'One event on: whatever happens next' },
  { unit: 'message', keys: 'message', tooltip: 'On to just after the next message arrives' },
  { unit: 'commit', keys: 'commit', tooltip: `On to just after the next ${t.entry} is ${t.chosen}` },
  { unit: 'phase', keys: 'phase', tooltip: `On to the next change of phase: ${t.phaseChanges}` },
];

export function TransportBar({ mode, embed }: { readonly mode: LayoutMode; readonly embed: boolean }) {
  const steps = stepSpecs(useProtocolTexts());
  const ready = useRunState((s) => s.engine === 'ready' && s.frame !== null);
  const phone = mode === 'phone';
  const handheld = phone || (mode === 'tablet' && !embed);
  const small = handheld || embed;
  const tight = phone && embed;
  return (
    <div className="transport" role="group" aria-label="Time">
      {embed && <IconButton icon={SkipBack} label="To the start of the run" keys="start" disabled={!ready} onClick={() => void seek(0)} />}
      <IconButton
        icon={StepBack}
        label="One step back"
        tooltip="Take back the last step, of any kind; where there is none, one event"
        keys="back"
        disabled={!ready}
        onClick={() => void stepBack()}
      />
      <PlayButton ready={ready} />
      <div className="transport-steps" role="group" aria-label="Step">
        {steps.slice(0, tight ? 1 : phone ? 2 : steps.length).map((s) => (
          <StepButton key={s.unit} spec={s} ready={ready} hint={!small} />
        ))}
      </div>
      {!tight && <HurryButton ready={ready} showLabel={!phone} hint={!small} />}
      {!handheld && !embed && <UntilButton ready={ready} />}
      {!handheld && !embed && <WhatIfButton ready={ready} />}
      {handheld ? <SpeedMenu /> : <SpeedSlider />}
      <span className="transport-space" />
      {!phone && !embed && <UndoButton />}
      <div className="transport-where" data-short={handheld || undefined}>
        {!tight && <LiveIndicator short={handheld || embed} />}
        <PlayheadClock short={handheld} />
      </div>
      {embed && <IconButton icon={Maximize2} label="Show the whole page" variant="quiet" onClick={() => setEmbed(false)} />}
    </div>
  );
}

function PlayButton({ ready }: { readonly ready: boolean }) {
  const playing = useRunState((s) => s.playing);
  return (
    <Tooltip text={playing ? 'Pause' : 'Play'} keys="play">
      <button
        type="button"
        className="transport-play"
        aria-label={playing ? 'Pause' : 'Play'}
        aria-keyshortcuts="Space"
        disabled={!ready}
        onClick={() => void togglePlay()}
      >
        {playing ? <Pause aria-hidden /> : <Play aria-hidden />}
      </button>
    </Tooltip>
  );
}

function StepButton({ spec, ready, hint }: { readonly spec: StepSpec; readonly ready: boolean; readonly hint: boolean }) {
  return (
    <Button
      keys={spec.keys}
      tooltip={spec.tooltip}
      disabled={!ready}
      aria-label={`Step one ${spec.unit}`}
      onClick={() => void step(spec.unit, 1)}
    >
      {spec.unit}
      {hint && <KeyHint shortcut={spec.keys} />}
    </Button>
  );
}

function HurryButton({ ready, showLabel, hint }: { readonly ready: boolean; readonly showLabel: boolean; readonly hint: boolean }) {
  return (
    <Button
      icon={ChevronsRight}
      keys="hurry"
      disabled={!ready}
      tooltip="Hurry to the next interesting event: an election, a crash, a gap filled"
      onClick={() => void stepToNextLandmark()}
      aria-label="Hurry to the next interesting event"
    >
      {showLabel && 'Hurry'}
      {hint && <KeyHint shortcut="hurry" />}
    </Button>
  );
}

function UntilButton({ ready }: { readonly ready: boolean }) {
  const tooltip = `Go on until another leader, a gap, a violation, ${useProtocolTexts().anEntry}, or whatever you name`;
  return (
    <IconButton icon={Goal} label="Go on until…" tooltip={tooltip} keys="until" disabled={!ready} onClick={() => openDialog('until')} />
  );
}

function WhatIfButton({ ready }: { readonly ready: boolean }) {
  const tooltip = 'What if: the same story with another disk, delay, window, number of nodes or rule, side by side';
  return (
    <IconButton
      icon={GitCompareArrows}
      label="What if…"
      tooltip={tooltip}
      keys="whatIf"
      disabled={!ready}
      onClick={() => openDialog('what-if')}
    />
  );
}

function UndoButton() {
  const canUndo = useRunState((s) => (s.run?.canUndo ?? false) && !s.run?.readOnly);
  return <IconButton icon={Undo2} label="Undo the last act" variant="quiet" keys="undo" disabled={!canUndo} onClick={() => void undo()} />;
}
