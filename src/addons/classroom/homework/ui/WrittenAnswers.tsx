// Lists the written answers, each with fields for the teacher's mark and comment.
import { memo, useDeferredValue, useState } from 'react';
import { Play } from 'lucide-react';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { TextArea } from '../../../../ui/kit/Field.tsx';
import { useAutosave } from '../../../../ui/kit/use-autosave.ts';
import type { Mark } from '../gradebook/scores.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { openSubmission, useGrading } from '../state/grading.ts';
import { recordSheet, updateMark, withStoredAnswerPoints } from '../state/marks.ts';
import { gradingErrorOf, type GradeRow } from './grade-rows.ts';
import { STORAGE_WARNINGS, useStorageStatus } from '../../../../ui/state/persistence/storage-status.ts';
import { PointsField } from './PointsField.tsx';
import { useRenderedRows } from './use-rendered-rows.ts';
import { useReturnPoint } from './use-return-point.ts';
import { notateProse, pluralize } from '../../../../base/index.ts';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';

const MAX_COMMENT_LENGTH = 2_000;

export function WrittenAnswers({ rows, assignment }: { readonly rows: readonly GradeRow[]; readonly assignment: GradingCriteria }) {
  const grading = useGrading();
  const { question, answerPoints = 0 } = withStoredAnswerPoints(assignment, useContentItems().items);
  const excessCount = rows.filter(({ score }) => score?.hasExcessMark).length;
  const setMaximum = (points: number | null): void => recordSheet({ points: points ?? 0 });
  const renderedRows = useRenderedRows(rows);
  // A new maximum changes every answer's field.
  const max = useDeferredValue(answerPoints);
  return (
    <div className="kit-stack-loose grades-written">
      {question !== '' && (
        <p className="assignment-question" dir="auto">
          {notateProse(question)}
        </p>
      )}
      <div className="kit-row-wrap">
        <PointsField label="Maximum mark" inline value={answerPoints} onChange={setMaximum} />
        <p className="kit-sentence">
          {answerPoints === 0 && 'Set a maximum to give marks. '}
          <MarkStorageNote />
        </p>
      </div>
      {excessCount > 0 && (
        <Status className="grades-warning">
          {pluralize(excessCount, 'mark exceeds', 'marks exceed')} the maximum. Such a mark gives no grade until you change it or the
          maximum.
        </Status>
      )}
      <ul>
        {renderedRows.map((row) => (
          <WrittenAnswer
            key={`${row.id} ${row.markKey}`}
            row={row}
            question={assignment.question}
            max={max}
            isOpen={row.id === grading.open?.id}
          />
        ))}
      </ul>
    </div>
  );
}

interface AnswerProps {
  readonly row: GradeRow;
  readonly question: string;
  readonly max: number;
  readonly isOpen: boolean;
}

/** Each mark rebuilds all rows, so compare the values that an answer shows. */
function showsSame(a: AnswerProps, b: AnswerProps): boolean {
  const key = ({ row: { name, mark, sameAnswer, refusal }, question, max, isOpen }: AnswerProps): string =>
    JSON.stringify([name, mark, sameAnswer, refusal, question, max, isOpen]);
  return a.row.graded === b.row.graded && key(a) === key(b);
}

const WrittenAnswer = memo(function WrittenAnswer({ row, question, max, isOpen }: AnswerProps) {
  const ref = useReturnPoint<HTMLLIElement>(isOpen);
  const { variantQuestion = question } = row.graded!;
  const { name, mark } = row;
  const isManual = row.graded!.grade.verdict === 'manual';
  const [typed, setTyped] = useState<string | null>(null);
  const save = (change: Partial<Mark>): void => updateMark(row, change);
  const saveComment = useAutosave(typed, (comment) => void (comment === null || save({ comment })));
  return (
    <li ref={ref} tabIndex={isOpen ? -1 : undefined}>
      <h4 className="kit-row-wrap">
        {name}
        {gradingErrorOf(row) !== '' && <span className="grades-error">The run cannot be graded</span>}
        {isManual && <span className="grades-flag">Mark the run by hand</span>}
        {row.sameAnswer.length > 0 && <span className="grades-flag">Same answer as {row.sameAnswer.join(', ')}</span>}
        <Button
          size="sm"
          variant="quiet"
          icon={Play}
          aria-label={`Open the run of ${name}`}
          onClick={() => void openSubmission(row.id, null, 'answers')}
        >
          Open
        </Button>
      </h4>
      {(isManual || gradingErrorOf(row) !== '') && (
        <p className="kit-sentence">
          {row.graded!.grade.why} Synod computes no total for this run, so enter the grade on your learning platform.
        </p>
      )}
      {variantQuestion !== question && (
        <details className="kit-sentence">
          <summary>The question in this student’s variant</summary>
          <p className="assignment-question" dir="auto">
            {variantQuestion}
          </p>
        </details>
      )}
      <p dir="auto">{row.graded!.answer}</p>
      <div className="grades-mark" role="group" aria-label={`Mark for ${name}`}>
        {max > 0 && <PointsField label={`Mark (of ${max})`} max={max} value={mark.points} onChange={(points) => save({ points })} />}
        <TextArea
          label="Comment"
          rows={1}
          maxLength={MAX_COMMENT_LENGTH}
          dir="auto"
          value={typed ?? mark.comment}
          onChange={(e) => setTyped(e.target.value)}
          onBlur={() => {
            saveComment();
            setTyped(null);
          }}
        />
      </div>
    </li>
  );
}, showsSame);

function MarkStorageNote() {
  const status = useStorageStatus();
  // The storage of marks reports its own failures, so a run in memory says nothing about them.
  return status === 'stored' || status === 'memory'
    ? 'Marks and comments reappear when you add the same submissions again in this browser.'
    : STORAGE_WARNINGS[status];
}
