// Confirms replacing a run that the user has changed, and offers to save it first.
import { Button } from '../../ui/kit/Button.tsx';
import { Dialog } from '../../ui/kit/Dialog.tsx';
import { useReplaceRunPrompt } from '../../ui/state/runs/unsaved-changes.ts';
import { formatWordList, pluralize } from '../../base/index.ts';
import { listWork, type WorkKind } from '../../core/documents/work.ts';
import { useRunState } from '../../ui/state/engine/run-state.ts';

const WORK_NAMES: Readonly<Record<WorkKind, string>> = {
  actions: 'actions',
  branches: 'branches',
  steps: 'lecture steps',
  notes: 'notes',
  name: 'name',
  code: 'code',
  title: 'title',
  answers: 'answers',
};

export function ReplaceRunDialog() {
  const run = useRunState((s) => s.run);
  const question = useReplaceRunPrompt((a) => a.question);
  if (question === null || run === null) return null;
  const { what, answer } = question;
  const loses = formatWordList([pluralize(run.tipEvent, 'event'), ...listWork(run.work).map((kind) => `your ${WORK_NAMES[kind]}`)]);
  return (
    <Dialog
      onClose={() => answer('keep')}
      title="Replace the current run?"
      text={`${what} will replace the current run, and you will lose ${loses}. Save the run as a file to keep it.`}
      actions={
        <>
          <Button onClick={() => answer('keep')}>Keep the run</Button>
          <Button variant="danger" onClick={() => answer('replace')}>
            Replace
          </Button>
          <Button variant="primary" onClick={() => answer('save-first')}>
            Save, then replace
          </Button>
        </>
      }
    />
  );
}
