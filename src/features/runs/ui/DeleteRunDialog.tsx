// Confirms the deletion of a run and offers to save the run first.
import { deleteRunWithUndo, downloadRunFromList } from '../state/stored-runs.ts';
import type { StoredRunSummary } from '../../../runtime/host/protocol.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { runDisplayTitle } from './run-labels.ts';

export function DeleteRunDialog({ run, onDone }: { readonly run: StoredRunSummary; readonly onDone: () => void }) {
  const remove = (): void => {
    onDone();
    void deleteRunWithUndo(run);
  };
  const saveFirst = async (): Promise<void> => {
    onDone();
    if (await downloadRunFromList(run)) await deleteRunWithUndo(run);
  };
  return (
    <Dialog
      open
      onClose={onDone}
      title={`Delete “${runDisplayTitle(run)}”?`}
      text={`${run.touched ? 'Your changes are deleted with the run. ' : ''}The notice that follows offers Undo. To open the run again later, save it as a file.`}
      actions={
        <>
          <Button onClick={onDone}>Cancel</Button>
          <Button variant="danger" onClick={remove}>
            Delete
          </Button>
          <Button variant="primary" onClick={() => void saveFirst()}>
            Save, then delete
          </Button>
        </>
      }
    />
  );
}
