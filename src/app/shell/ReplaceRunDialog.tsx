// Confirms replacing a run that the user has changed, and offers to save it first.
import { useReplaceRunPrompt } from '../../ui/state/confirm-replace.ts';
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';

export function ReplaceRunDialog() {
  const question = useReplaceRunPrompt((a) => a.question);
  if (question === null) return null;
  const { what, loses, answer } = question;
  return (
    <Dialog
      open
      onClose={() => answer('keep')}
      title="Replace the run at hand?"
      text={`${what} takes its place. Lost would be ${loses}; saved as a file, it can be opened again at any time.`}
      actions={
        <>
          <Button onClick={() => answer('keep')}>Keep the run</Button>
          <Button variant="danger" onClick={() => answer('replace')}>
            Replace it
          </Button>
          <Button variant="primary" onClick={() => answer('save-first')}>
            Save, then replace
          </Button>
        </>
      }
    />
  );
}
