// Table of students and goals. A cell shows when the goal was reached and opens the run there, or at its end if the goal was not reached.
import { memo } from 'react';
import { Check, Copy, Minus, Play, X } from 'lucide-react';
import { formatTime, pluralize, sameJson } from '../../../../base/index.ts';
import { updateMark } from '../state/marks.ts';
import { selectFileAsAssignment, openSubmission, useGrading } from '../state/grading.ts';
import { fileNameOf } from '../submissions/submission-roster.ts';
import type { GradedSubmission } from '../job/grading.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Tooltip } from '../../../../ui/kit/Tooltip.tsx';
import { describeGradeNotes } from '../gradebook/scores.ts';
import { describeGradingGoals, gradingErrorOf, type GradeRow } from './grade-rows.ts';
import { useRenderedRows } from './use-rendered-rows.ts';
import { useReturnPoint } from './use-return-point.ts';
import { TableHead } from '../../../../ui/kit/Lists.tsx';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

export function GradesTable({ rows }: { readonly rows: readonly GradeRow[] }) {
  const { assignment, open } = useGrading();
  const goalLabels = describeGradingGoals(assignment ?? { goals: [] }, rows);
  const renderedRows = useRenderedRows(rows);
  return (
    <div className="kit-table-frame grades-table" tabIndex={0} role="group" aria-label="Students and goals, table">
      {/* ARIA roles preserve the table semantics on phones, where CSS displays the rows as cards. */}
      <table className="kit-table" role="table">
        <caption className="unseen">Which student reached which goal, and at what simulated time</caption>
        <TableHead columns={['Student', ...goalLabels, goalLabels.length === 0 && 'Result', 'Points', 'Actions', 'Notes']} />
        <tbody role="rowgroup">
          {renderedRows.map((row) => (
            <TableRow key={row.id} row={row} goals={goalLabels} isOpen={row.id === open?.id} />
          ))}
        </tbody>
      </table>
    </div>
  );
}

interface RowProps {
  readonly row: GradeRow;
  readonly goals: readonly string[];
  readonly isOpen: boolean;
}

/** Rows are rebuilt with each batch of grades, so compare them by value. Grade objects are stable and compared by reference. */
function sameProps(a: RowProps, b: RowProps): boolean {
  const key = ({ row, goals, isOpen }: RowProps): string =>
    JSON.stringify([
      { ...row, graded: null, score: { ...row.score, grade: null, gradebookStudent: null, suggestedStudents: null } },
      goals,
      isOpen,
    ]);
  return a.row.graded === b.row.graded && key(a) === key(b);
}

const TableRow = memo(function TableRow({ row, goals, isOpen }: RowProps) {
  const ref = useReturnPoint<HTMLTableRowElement>(isOpen);
  return (
    <tr ref={ref} tabIndex={isOpen ? -1 : undefined} role="row" data-open={isOpen || undefined} data-verdict={row.graded?.grade.verdict}>
      <th scope="row" role="rowheader" title={row.path}>
        {row.name}
        {row.author !== '' && <small>name in the file: {row.author}</small>}
        {row.graded?.variantId !== undefined && <small>student ID {row.graded.variantId}</small>}
      </th>
      <GoalCells row={row} goals={goals} />
      <td role="cell" className="grades-points" data-column="Points">
        {typeof row.score?.points === 'number' && `${row.score.points} of ${row.score.maxPoints}`}
        {(row.score?.pendingPoints ?? 0) > 0 && <small>{row.score!.hasExcessMark ? 'mark above the maximum' : 'answer not marked'}</small>}
      </td>
      <td role="cell" data-column="Actions">
        {row.graded === null ? '' : <ActionCount graded={row.graded} />}
      </td>
      <td role="cell" className="grades-note">
        <Notes row={row} />
      </td>
    </tr>
  );
}, sameProps);

function GoalCells({ row, goals }: { readonly row: GradeRow; readonly goals: readonly string[] }) {
  const { graded } = row;
  const error = gradingErrorOf(row);
  if (error !== '')
    return (
      <td role="cell" colSpan={Math.max(1, goals.length)} className="grades-refused">
        {error}
      </td>
    );
  if (graded?.grade.verdict === 'manual')
    return (
      <td role="cell" colSpan={Math.max(1, goals.length)} className="grades-manual">
        <div className="kit-row">
          <p>
            <span className="grades-warning">Mark by hand.</span> {graded.grade.why}
          </p>
          <Button
            size="sm"
            icon={Play}
            aria-label={`Open the run of ${row.name}`}
            onClick={() => void openSubmission(row.id, null, 'table')}
          >
            Open
          </Button>
        </div>
      </td>
    );
  if (goals.length === 0) return <td role="cell">Not graded yet</td>;
  return goals.map((goal, i) => (
    <td key={i} role="cell" data-column={goal}>
      {graded === null ? '…' : <GoalCell row={row} goal={goal} index={i} />}
    </td>
  ));
}

function GoalCell({ row, goal, index }: { readonly row: GradeRow; readonly goal: string; readonly index: number }) {
  const { event = null, at, level } = row.graded?.grade.goals[index] ?? {};
  const label = `${row.name}: ${goal}`;
  if (level !== undefined) {
    const result = level.passed ? 'passed' : 'not passed';
    const cell = (
      <button
        type="button"
        className="grades-cell"
        data-reached={level.passed}
        aria-label={`${label}: ${result}. Open the code`}
        onClick={() => void openSubmission(row.id, null, 'table')}
      >
        {level.passed ? <Check className="kit-icon" aria-hidden /> : <X className="kit-icon" aria-hidden />}
        {result}
      </button>
    );
    return level.passed ? cell : <Tooltip text={level.message}>{cell}</Tooltip>;
  }
  return (
    <button
      type="button"
      className="grades-cell"
      data-reached={event !== null}
      aria-label={
        event === null ? `${label}: not reached. Open the end of the run` : `${label}: reached at ${formatTime(at!)} ms. Open the run there`
      }
      onClick={() => void openSubmission(row.id, event === null ? null : event + 1, 'table')}
    >
      {event === null ? <X className="kit-icon" aria-hidden /> : <Check className="kit-icon" aria-hidden />}
      {event === null ? 'not reached' : `${formatTime(at!)} ms`}
    </button>
  );
}

function ActionCount({ graded: { actionTexts, grade } }: { readonly graded: GradedSubmission }) {
  if (grade.acts === 0) return <Minus className="kit-icon" aria-label="none" />;
  if (actionTexts.length === 0) return grade.acts;
  const more = grade.acts - actionTexts.length;
  return (
    <Tooltip text={`${actionTexts.join(' · ')}${more > 0 ? ` · and ${more} more` : ''}`}>
      <span className="grades-actions" tabIndex={0}>
        {grade.acts}
      </span>
    </Tooltip>
  );
}

function Notes({ row }: { readonly row: GradeRow }) {
  const { sameFile, sameRun, sameStart, sameAnswer, late, graded, score, otherFiles } = row;
  const mayBeCoincidence = graded?.firstActionsKey === '' && sameAnswer.length === 0;
  const similarities = [
    sameFile.length > 0 && `Same file as ${sameFile.join(', ')}`,
    sameRun.length > 0 && `Same run as ${sameRun.join(', ')}${mayBeCoincidence ? ' (few actions, so possibly a coincidence)' : ''}`,
    sameStart.length > 0 && `Same first actions as ${sameStart.join(', ')}`,
    sameAnswer.length > 0 && !sameJson(sameAnswer, sameFile) && `Same answer as ${sameAnswer.join(', ')}`,
  ].filter((text) => text !== false);
  const flags = [
    graded?.grade.forbiddenAction ?? [],
    graded === null
      ? []
      : describeGradeNotes(
          graded.grade,
          graded.solversUsed,
          graded.answer.trim() === '',
          modeOf(useGrading.getState().assignment ?? undefined),
        ),
    score?.idCheck === 'accepted' ? 'Graded although the student ID failed the check.' : [],
  ].flat();
  return (
    <>
      {similarities.map((text) => (
        <span key={text} className="grades-flag">
          <Copy className="kit-icon" aria-hidden /> {text}
        </span>
      ))}
      {flags.map((text) => (
        <span key={text} className="grades-flag">
          {text}
        </span>
      ))}
      {(score?.idCheck === 'rejected' || score?.idCheck === 'accepted') && (
        <Button size="sm" onClick={() => updateMark(row, { idAccepted: score.idCheck === 'rejected' })}>
          {score.idCheck === 'rejected' ? 'Ignore the ID and grade this run' : 'Reject this run again'}
          <span className="unseen"> of {row.name}</span>
        </Button>
      )}
      {graded?.altered === true && <span>This file has another version of the assignment.</span>}
      {late && <span>Late.</span>}
      {otherFiles.length > 0 && (
        <span>Also submitted {otherFiles.length === 1 ? fileNameOf(otherFiles[0]!) : pluralize(otherFiles.length, 'other file')}.</span>
      )}
      {row.sharesName && <small className="grades-file">{row.path}</small>}
      {row.mayBeAssignment && (
        <Button size="sm" onClick={() => selectFileAsAssignment(row.id)}>
          Use as the assignment
        </Button>
      )}
    </>
  );
}
