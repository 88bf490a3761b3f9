// Bar shown while a teacher reviews a submission: the student's name, previous and next buttons, and a button back to the table.
import { ChevronLeft, ChevronRight, Table2 } from 'lucide-react';
import { openDialog } from '../../../ui/state/ui-state.ts';
import { openSubmission, useGrading } from '../state/grading.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { buildGradeRows } from './grade-rows.ts';

export function SubmissionNavBar() {
  const grading = useGrading();
  const run = useRunState((s) => s.run?.id);
  const { open } = grading;
  if (open === null || open.run !== run) return null;
  const rows = buildGradeRows(grading).filter((r) => r.graded !== null);
  const index = rows.findIndex((r) => r.id === open.id);
  const navButtonProps = (step: 1 | -1) => {
    const to = rows[index + step];
    return { disabled: to === undefined, onClick: () => to !== undefined && void openSubmission(to.id, null) };
  };
  return (
    <div className="task-bar" role="group" aria-label="Hand-in">
      <span>
        Hand-in of <b>{rows[index]?.name ?? '?'}</b>, {index + 1} of {rows.length}
      </span>
      <IconButton icon={ChevronLeft} label="The hand-in before" variant="quiet" size="sm" {...navButtonProps(-1)} />
      <IconButton icon={ChevronRight} label="The next hand-in" variant="quiet" size="sm" {...navButtonProps(1)} />
      <Button size="sm" icon={Table2} onClick={() => openDialog('grades')}>
        Back to the table
      </Button>
    </div>
  );
}
