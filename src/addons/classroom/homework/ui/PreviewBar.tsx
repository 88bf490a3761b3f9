// Marks a preview of the teacher's draft, and leads back to the editor.
import { Pencil } from 'lucide-react';
import { Button } from '../../../../ui/kit/Button.tsx';
import { openDialog } from '../../../../ui/state/ui-state.ts';

export function PreviewBar() {
  return (
    <div className="kit-row-wrap assignment-bar" role="group" aria-label="Preview">
      <span>This is a preview.</span>
      <Button size="sm" icon={Pencil} onClick={() => openDialog('assign')}>
        Back to the draft
      </Button>
    </div>
  );
}
