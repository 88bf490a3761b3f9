// Opens an assignment file in the editor. The file may continue the teacher's own attempt, so work does not hide the button.
import { Pencil } from 'lucide-react';
import type { BookmarkViewModel, RunViewModel } from '../../../../runtime/host/protocol.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { standalonePageData } from '../../../../ui/state/sharing/standalone.ts';
import { useContentItems } from '../../../../ui/state/content/content.ts';
import { findRunOrigin } from '../../lessons/state/run-origins.ts';
import { editOpenAssignment } from '../state/assignment-actions.ts';

export function EditAssignmentButton({ run, bookmark }: { readonly run: RunViewModel; readonly bookmark: BookmarkViewModel }) {
  const isFromCourse = useContentItems(() => findRunOrigin(run.id) !== null);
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
