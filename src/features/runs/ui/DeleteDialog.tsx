// Confirms the deletion of a run and offers to save the run first.
import { removeRun, saveRun } from '../state/runs.ts';
import type { KeptRun } from '../../../runtime/host/protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { titleOf } from './run-words.ts';

export function DeleteDialog({ run, onDone }: { readonly run: KeptRun; readonly onDone: () => void }) {
  const remove = (): void => {
    onDone();
    void removeRun(run);
  };
  const saveFirst = async (): Promise<void> => {
    onDone();
    if (await saveRun(run)) await removeRun(run);
  };
  return (
    <Dialog
      open
      onClose={onDone}
      title={`Delete “${titleOf(run)}”?`}
      text={`${run.touched ? 'Your changes are deleted with the run. ' : ''}The notice that follows offers Undo. To open the run again later, save it as a file.`}
      actions={
        <>
          <Button onClick={onDone}>Cancel</Button>
          <Button look="danger" onClick={remove}>
            Delete
          </Button>
          <Button look="primary" onClick={() => void saveFirst()}>
            Save, then delete
          </Button>
        </>
      }
    />
  );
}
