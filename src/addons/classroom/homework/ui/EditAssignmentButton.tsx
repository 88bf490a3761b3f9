// Opens an assignment file in the editor. The file may continue the teacher's own attempt, so work does not hide the button.
import { Pencil } from 'lucide-react';
import type { BookmarkViewModel, RunViewModel } from '../../../../runtime/host/protocol.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { editOpenAssignment } from '../state/assignment-actions.ts';
import { useItem } from '../../../../ui/state/content/item-access.ts';

export function EditAssignmentButton({ run, bookmark }: { readonly run: RunViewModel; readonly bookmark: BookmarkViewModel }) {
  const isFromCourse = useItem('copy', run.id)?.item !== undefined;
  if (isFromCourse || standalonePageData !== null) return null;
  return (
    <Button
      className="assignment-edit"
      icon={Pencil}
      variant="quiet"
      size="sm"
      tooltip="For teachers: change this assignment, and save it again."
      onClick={() => void editOpenAssignment(bookmark)}
    >
      Edit
    </Button>
  );
}
