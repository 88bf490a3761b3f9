// Lists the keyboard shortcuts, generated from the table that handles them, with a switch to disable letter shortcuts.
import { useUiState } from '../../ui/state/ui-state.ts';
import { ToggleSwitch } from '../../ui/kit/ChoiceControls.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { ShortcutList } from './ShortcutList.tsx';

export function KeysDialog() {
  const letterKeys = useUiState((c) => c.letterKeys);
  return (
    <Dialog
      title="Keyboard shortcuts"
      width="wide"
      text="Start with the first five. Tab moves between controls, F6 between panels, and the arrow keys between the cells of the log."
    >
      <ToggleSwitch
        label="Single-key shortcuts"
        sentence="Letters, digits and symbols are shortcuts outside text fields. Turn them off if you use speech input or press keys by accident. Every action is also available from a button, a menu or Search."
        checked={letterKeys}
        onChange={(on) => useUiState.setState({ letterKeys: on })}
      />
      <ShortcutList />
    </Dialog>
  );
}
