// Lists the faults and settings of the user's that a demonstration must undo, and asks for consent.
import { describeInput } from '../../core/narration/describe-input.ts';
import type { Repair } from '../../core/scripts/user-faults.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { TextList } from '../../ui/kit/Lists.tsx';
import { currentTerms } from '../../ui/state/engine/run-mode.ts';
import { closeRepairPrompt, type RepairPrompt } from '../../ui/state/controls/scripts.ts';

/** The load slider and the Group commit switch do not use the names of their settings. */
function describeRepair(repair: Repair): string {
  if (repair.kind === 'rewind') return 'Go back to an earlier point of the story. Your experiment stays on its own branch.';
  if (repair.kind === 'set' && repair.field === 'clients' && repair.value === 0) return 'Set the load to 0.';
  if (repair.kind === 'set' && repair.field === 'syncPolicy' && repair.value === 'group') return 'Turn group commit on.';
  return `${describeInput(repair, currentTerms())}.`;
}

const REPAIR_TEXTS = {
  title: 'Repair the cluster?',
  text: 'This demonstration has to undo some of your changes. It will do the following:',
  cancel: 'Keep my changes',
  confirm: 'Repair and continue',
};

const REWIND_TEXTS = {
  title: 'Go back in the story?',
  text: 'The next chapter cannot run on the cluster as it is now. Synod will do the following:',
  cancel: 'Stay here',
  confirm: 'Go back and continue',
};

export function RepairDialog({ repairs, approve }: RepairPrompt) {
  const texts = repairs.some(({ kind }) => kind === 'rewind') ? REWIND_TEXTS : REPAIR_TEXTS;
  const confirm = (): void => {
    closeRepairPrompt();
    void approve(repairs);
  };
  return (
    <Dialog
      title={texts.title}
      text={texts.text}
      onClose={closeRepairPrompt}
      actions={
        <>
          <Button onClick={closeRepairPrompt}>{texts.cancel}</Button>
          <Button variant="primary" onClick={confirm}>
            {texts.confirm}
          </Button>
        </>
      }
    >
      <TextList items={repairs.map(describeRepair)} />
    </Dialog>
  );
}
