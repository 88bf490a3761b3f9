// Lists the written answers, each with fields for the teacher's mark and comment.
import { memo, useDeferredValue, useState } from 'react';
import { Play } from 'lucide-react';
import { Button } from '../../../../ui/kit/Button.tsx';
import { TextArea } from '../../../../ui/kit/Field.tsx';
import { useAutosave } from '../../../../ui/kit/use-autosave.ts';
import { useContentItems } from '../../../../ui/state/content/content.ts';
import type { Mark } from '../gradebook/scores.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { openSubmission, useGrading } from '../state/grading.ts';
import {
  assignmentKeyOf,
  copyEarlierMarks,
  findEarlierMarks,
  hasPointsOrComment,
  readMark,
  recordAssignment,
  updateMark,
  withStoredAnswerPoints,
  type EarlierMarks,
} from '../state/marks.ts';
import { gradingErrorOf, type GradeRow } from './grade-rows.ts';
import { STORAGE_WARNINGS, useStorageStatus } from '../../../../ui/state/persistence/storage-status.ts';
import { PointsField } from './PointsField.tsx';
import { useRenderedRows } from './use-rendered-rows.ts';
import { notateProse, pluralize, truncateText } from '../../../../base/index.ts';
import { NoticeList } from '../../../../ui/kit/Notices.tsx';
import type { PageNotice } from '../../../../ui/state/engine/run-state.ts';

const MAX_COMMENT_LENGTH = 2_000;

export function WrittenAnswers({ rows, assignment }: { readonly rows: readonly GradeRow[]; readonly assignment: GradingCriteria }) {
  const { question, answerPoints = 0 } = withStoredAnswerPoints({ ...useGrading(), assignment }, useContentItems().items);
  const setMaximum = (points: number | null): void => recordAssignment({ points: points ?? 0 });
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
      <ul>
        {renderedRows.map((row) => (
          <WrittenAnswer key={`${row.id} ${row.markKey}`} row={row} question={assignment.question} max={max} />
        ))}
      </ul>
    </div>
  );
}

interface AnswerProps {
  readonly row: GradeRow;
  readonly question: string;
  readonly max: number;
}

/** Each mark rebuilds all rows, so compare the values that an answer shows. */
function showsSame(a: AnswerProps, b: AnswerProps): boolean {
  const key = ({ row: { name, mark, score, sameAnswer, refusal }, question, max }: AnswerProps): string =>
    JSON.stringify([name, mark, score?.answerPoints, sameAnswer, refusal, question, max]);
  return a.row.graded === b.row.graded && key(a) === key(b);
}

const WrittenAnswer = memo(function WrittenAnswer({ row, question, max }: AnswerProps) {
  const { variantQuestion = question } = row.graded!;
  const { name, markKey, mark, score } = row;
  const isManual = row.graded!.grade.verdict === 'manual';
  const [typed, setTyped] = useState<string | null>(null);
  const save = (change: Partial<Mark>): void => updateMark(markKey, change);
  const saveComment = useAutosave(typed, (comment) => void (comment === null || save({ comment })));
  return (
    <li>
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
          onClick={() => void openSubmission(row.id, null)}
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
        {max > 0 && (
          <PointsField label={`Mark (of ${max})`} max={max} value={score?.answerPoints ?? null} onChange={(points) => save({ points })} />
        )}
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

/** Offers the marks that these answers got with another maximum mark, or in files that may belong to another assignment. */
export function EarlierMarksOffer({ assignment, rows }: { readonly assignment: GradingCriteria; readonly rows: readonly GradeRow[] }) {
  const { items } = useContentItems();
  const grading = { ...useGrading(), assignment };
  const [dismissed, setDismissed] = useState<readonly string[]>([]);
  const [copied, setCopied] = useState<PageNotice | null>(null);
  const copy = (earlier: EarlierMarks): void => {
    const undoCopy = copyEarlierMarks(grading, earlier);
    const undo = (): void => {
      void undoCopy();
      setDismissed((ids) => ids.filter((id) => id !== earlier.id));
    };
    setCopied({
      id: 'copied',
      tone: 'info',
      title: `Marks copied for ${countAnswers(earlier)}`,
      text: 'They are under Written answers. The earlier assignment keeps its marks.',
      action: { label: 'Undo', run: undo },
    });
  };
  const ownMax = readMark(items, assignmentKeyOf(grading, items)).points;
  const markKeys = rows.map(({ markKey }) => markKey);
  const offers = findEarlierMarks(markKeys, items)
    .map((earlier) => ({
      id: earlier.id,
      tone: 'warning' as const,
      title: `Earlier marks found for ${countAnswers(earlier)}`,
      text: describeSource(earlier, ownMax ?? earlier.source.points ?? assignment.answerPoints ?? 0),
      action: { label: 'Use these marks', run: () => copy(earlier) },
    }))
    .filter(({ id }) => !dismissed.includes(id));
  const dismiss = (id: string): void => {
    if (id === copied?.id) setCopied(null);
    else setDismissed([...dismissed, id]);
  };
  const notices = copied === null ? offers : [copied, ...offers];
  return notices.length === 0 ? null : <NoticeList notices={notices} onDismiss={dismiss} />;
}

const countAnswers = ({ marks }: EarlierMarks): string => pluralize(marks.filter(([, mark]) => hasPointsOrComment(mark)).length, 'answer');

const MAX_QUOTED_CHARACTERS = 200;

function describeSource({ source: { assignment, points } }: EarlierMarks, newMax: number): string {
  const { title, question = '', answerPoints } = assignment ?? {};
  const oldMax = points ?? answerPoints;
  return [
    `You marked the same answers of the same students in ${title === undefined ? 'an assignment whose title was not recorded' : `“${title}”`}.`,
    question === '' ? '' : `Its question was “${truncateText(question, MAX_QUOTED_CHARACTERS)}”.`,
    oldMax === newMax
      ? `The marks are out of ${newMax}.`
      : `The marks were out of ${oldMax ?? 'an unknown maximum'}. They will count out of ${newMax}, without scaling.`,
    'Use them if this is a corrected version of that assignment.',
  ]
    .filter(Boolean)
    .join(' ');
}

function MarkStorageNote() {
  const status = useStorageStatus();
  // The storage of marks reports its own failures, so a run in memory says nothing about them.
  return status === 'stored' || status === 'memory'
    ? 'Marks and comments reappear when you add the same submissions again in this browser.'
    : STORAGE_WARNINGS[status];
}
