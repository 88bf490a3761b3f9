// Lists the keyboard shortcuts, generated from the table that handles them, with a switch to disable letter shortcuts.
import { closeDialog, useUiState } from '../../ui/state/ui-state.ts';
import { ToggleSwitch } from '../../ui/kit/ChoiceControls.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { ShortcutList } from './ShortcutList.tsx';

export function KeysDialog() {
  const letterKeys = useUiState((c) => c.letterKeys);
  return (
    <Dialog
      open
      onClose={closeDialog}
      title="Keys"
      width="wide"
      text="Five are enough to begin with. Tab goes through everything, F6 from part to part; in the log, the arrows go from cell to cell."
    >
      <ToggleSwitch
        label="Letter keys"
        sentence="Letters, digits and signs are keys anywhere but in text fields. Switch them off where you speak your input, or press keys by accident. Everything has a button as well; this list is then under Help."
        checked={letterKeys}
        onChange={(on) => useUiState.setState({ letterKeys: on })}
      />
      <ShortcutList />
    </Dialog>
  );
}
