// Buttons that advance the playhead by one event, message, commit or phase.
import { useState } from 'react';
import { ChevronDown } from 'lucide-react';
import { IconButton } from '../../kit/Button.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';
import { KeyHint } from '../../kit/KeyHint.tsx';
import { Menu } from '../../kit/Menu.tsx';
import type { LayoutMode } from '../../kit/layout-mode.ts';
import { getCommand, runCommand } from '../../state/commands.ts';

const STEP_UNITS = ['event', 'message', 'commit', 'phase'] as const;
type StepUnit = (typeof STEP_UNITS)[number];

export function StepButtons({ mode }: { readonly mode: LayoutMode }) {
  return (
    <div className="transport-steps" role="group" aria-label="Step">
      {mode === 'phone' ? <SplitStepButton /> : STEP_UNITS.map((unit) => <StepButton key={unit} unit={unit} showKey={mode !== 'tablet'} />)}
    </div>
  );
}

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
