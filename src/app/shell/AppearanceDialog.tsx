// Chooses the theme, the notation and the visible panels.
import { PANELS, setPanelOpen, useUiState, type UiState } from '../../ui/state/ui-state.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Segmented, ToggleSwitch } from '../../ui/kit/ChoiceControls.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { useLayoutMode } from '../../ui/kit/layout-mode.ts';
import { NotationForm } from './NotationForm.tsx';
import { PANEL_TITLES } from './Workspace.tsx';

const THEMES = { system: 'System', light: 'Light', dark: 'Dark' };

export function AppearanceDialog() {
  const theme = useUiState((c) => c.theme);
  const hints = useUiState((c) => c.hints);
  const phone = useLayoutMode() === 'phone';
  return (
    <Dialog title="Theme, panels and notation">
      <Segmented<UiState['theme']> label="Theme" value={theme} options={THEMES} onChange={(next) => useUiState.setState({ theme: next })} />
      <ToggleSwitch label="Suggest things to try" checked={hints} onChange={(on) => useUiState.setState({ hints: on })} />
      {!phone && <PanelSwitches />}
      <NotationForm />
    </Dialog>
  );
}

function PanelSwitches() {
  const closed = useUiState((c) => c.closed);
  return (
    <>
      {PANELS.map((name) => (
        <ToggleSwitch
          key={name}
          label={`Show the “${PANEL_TITLES[name]}” panel`}
          checked={!closed.includes(name)}
          onChange={(on) => setPanelOpen(name, on)}
        />
      ))}
      <div className="kit-actions">
        <Button onClick={() => useUiState.setState({ layout: {}, closed: [] })}>Reset layout</Button>
      </div>
    </>
  );
}
