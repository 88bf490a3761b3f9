// Bar shown while a teacher reviews a submission: the student's name, previous and next buttons, and a button back to the table.
import { ChevronLeft, ChevronRight, Table2 } from 'lucide-react';
import { openDialog } from '../../../ui/state/choices.ts';
import { openHandIn, useGrading } from '../state/grading.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { rowsOf } from './rows.ts';

export function HandInBar() {
  const grading = useGrading();
  const run = useRunState((s) => s.run?.id);
  const { open } = grading;
  if (open === null || open.run !== run) return null;
  const rows = rowsOf(grading).filter((r) => r.graded !== null);
  const place = rows.findIndex((r) => r.id === open.id);
  const go = (step: 1 | -1) => {
    const to = rows[place + step];
    return { disabled: to === undefined, onClick: () => to !== undefined && void openHandIn(to.id, null) };
  };
  return (
    <div className="task-bar" role="group" aria-label="Hand-in">
      <span>
        Hand-in of <b>{rows[place]?.name ?? '?'}</b>, {place + 1} of {rows.length}
      </span>
      <IconButton icon={ChevronLeft} label="The hand-in before" look="quiet" size="sm" {...go(-1)} />
      <IconButton icon={ChevronRight} label="The next hand-in" look="quiet" size="sm" {...go(1)} />
      <Button size="sm" icon={Table2} onClick={() => openDialog('grades')}>
        Back to the table
      </Button>
    </div>
  );
}
