// Marks a submission that the teacher has opened while grading, and leads to the other submissions.
import { ChevronLeft, ChevronRight, Table2 } from 'lucide-react';
import type { RunViewModel } from '../../../../runtime/host/protocol.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { openDialog } from '../../../../ui/state/ui-state.ts';
import { openSubmission, useGrading } from '../state/grading.ts';
import { buildGradeRows } from './grade-rows.ts';

export function ReviewBar({ run }: { readonly run: RunViewModel }) {
  const grading = useGrading();
  const { open, submissionFiles } = grading;
  const rows = open?.run === run.id ? buildGradeRows(grading).filter((row) => row.graded !== null) : [];
  const index = rows.findIndex((row) => row.id === open?.id);
  const navButtonProps = (step: 1 | -1) => {
    const to = rows[index + step];
    return { disabled: to === undefined, onClick: () => to !== undefined && void openSubmission(to.id, null) };
  };
  const name = rows[index]?.name ?? run.author;
  return (
    <div className="kit-row-wrap assignment-bar" role="group" aria-label="Submission">
      <span>
        Submission{' '}
        {name === '' ? (
          'without a name'
        ) : (
          <>
            by <b>{name}</b>
          </>
        )}
        {index >= 0 && `, ${index + 1} of ${rows.length}`}
      </span>
      {index >= 0 && (
        <>
          <IconButton icon={ChevronLeft} label="Previous submission" variant="quiet" size="sm" {...navButtonProps(-1)} />
          <IconButton icon={ChevronRight} label="Next submission" variant="quiet" size="sm" {...navButtonProps(1)} />
        </>
      )}
      <Button size="sm" icon={Table2} onClick={() => openDialog('grades')}>
        Back to grades
      </Button>
      {submissionFiles.length === 0 && (
        <p className="kit-sentence">To continue grading, add the class’s files again. Your marks then reappear.</p>
      )}
    </div>
  );
}
