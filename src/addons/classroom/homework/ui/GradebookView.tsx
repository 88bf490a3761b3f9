// Fills in a gradebook from Moodle or Canvas, and lists the students whose grade was not filled in.
import { Download, FileSpreadsheet } from 'lucide-react';
import { Fragment, useState } from 'react';
import { indexBy, pluralize } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Status, ErrorMessage } from '../../../../ui/kit/Status.tsx';
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import {
  describeDecimalSign,
  requiresDecimalPoint,
  describeGradebook,
  describeStudentInFull,
  describeZeroGrades,
  fillGradebook,
  findFeedbackProblem,
  isNewColumn,
  listFeedbackIndexes,
  listGradeColumns,
  listLockValues,
  planFill,
  ZERO_GRADES_ADVICE,
  type CompleteFillPlan,
  type FillReport,
  type FillPlan,
} from '../gradebook/fill-gradebook.ts';
import type { Gradebook, GradeColumn } from '../gradebook/read-gradebook.ts';
import type { GradingCriteria } from '../job/grading.ts';
import type { Score } from '../gradebook/scores.ts';
import { importGradebook, updateGradebookChoices, useGrading, type GradingState } from '../state/grading.ts';
import {
  assignGradebookRow,
  chooseGradeColumn,
  findDecidedColumn,
  readGradebookDecisions,
  storedMaxGradeOf,
} from '../state/gradebook-decisions.ts';
import { Select, ToggleSwitch, type ChoiceOption } from '../../../../ui/kit/ChoiceControls.tsx';
import { EarlierDecisionsOffer } from './EarlierWorkOffers.tsx';
import { FilePicker } from './FilePicker.tsx';
import type { GradeRow } from './grade-rows.ts';
import { TextList } from '../../../../ui/kit/Lists.tsx';
import { cellAt } from '../gradebook/csv-document.ts';
import { LEGACY_ENCODING_NAMES, LEGACY_ENCODINGS } from '../gradebook/legacy-encodings.ts';
import { PointsField } from './PointsField.tsx';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';

export function GradebookView({ grading, rows }: { readonly grading: GradingState; readonly rows: readonly GradeRow[] }) {
  const { gradebook, gradebookFile, gradebookError, assignment, assignmentFile, stage } = grading;
  const fileName = gradebookFile?.name ?? '';
  const scores = rows.flatMap(({ matchKey, score }) => (score === null ? [] : [{ ...score, matchKey }]));
  const isGraded = gradebook !== null && assignment !== null && scores.length > 0 && stage === 'done';
  return (
    <div className="kit-stack-loose grades-book">
      <div className="kit-row-wrap">
        <FilePicker
          label={gradebook === null ? 'Choose a gradebook' : 'Choose another gradebook'}
          icon={FileSpreadsheet}
          mode="file"
          onFiles={([file]) => void importGradebook(file!)}
        />
        <p>
          {gradebook === null
            ? 'Drop a Moodle grading worksheet, a Moodle gradebook or a Canvas gradebook, as a CSV or .xlsx file. Synod fills in the grades.'
            : `${fileName}: ${describeGradebook(gradebook)}`}
        </p>
      </div>
      <ErrorMessage text={gradebookError} />
      {gradebookFile?.encoding === null && <EncodingMenu />}
      {gradebook !== null && rows.length === 0 && <p>Now drop the submissions.</p>}
      {isGraded && assignmentFile === null && (
        <Status className="grades-warning">
          Choose “Load assignment file” to fill in the grades. The students’ files lack any later correction of the goals or points.
        </Status>
      )}
      {isGraded && assignmentFile !== null && (
        <Fragment key={fileName}>
          <EarlierDecisionsOffer assignment={assignment} gradebook={gradebook} rows={rows} />
          <FillForm assignment={assignment} gradebook={gradebook} scores={scores} />
        </Fragment>
      )}
    </div>
  );
}

function EncodingMenu() {
  const chosen = useGrading((state) => state.gradebookChoices.encoding);
  return (
    <div className="assign-settings">
      <Select
        label="Encoding"
        sentence={chosen && 'If names look wrong, choose another.'}
        placeholder="Choose an encoding"
        value={chosen ?? ''}
        options={LEGACY_ENCODING_NAMES.map((value) => ({ value, label: `${LEGACY_ENCODINGS[value]} (${value})` }))}
        onChange={(encoding) => updateGradebookChoices({ encoding: encoding || undefined, lockedValue: undefined, nameFields: undefined })}
      />
    </div>
  );
}

type FileScore = Score & Pick<GradeRow, 'matchKey'>;

interface ScoresProps {
  readonly gradebook: Gradebook;
  readonly scores: readonly FileScore[];
}

const PROBLEM_ADVICE = { maxGrade: ' Enter the grade for full points.', lockedValue: ' Choose it under Locked rows.', file: '' } as const;

function FillForm({ gradebook, assignment, scores }: ScoresProps & { readonly assignment: GradingCriteria }) {
  const { title } = assignment;
  const grading = useGrading();
  const choices = grading.gradebookChoices;
  const decisions = readGradebookDecisions({ ...grading, assignment, gradebook }, useContentItems().items);
  const columns = listGradeColumns(gradebook, title);
  const column = columns.find(({ index }) => index === choices.columnIndex) ?? findDecidedColumn(gradebook, title, decisions);
  const maxGrade = (column && storedMaxGradeOf(gradebook, column, decisions)) ?? undefined;
  const plan = column === null ? null : planFill(gradebook, column, scores[0]!.maxPoints, { ...choices, maxGrade });
  return (
    <>
      <GradebookSettings gradebook={gradebook} columns={columns} plan={plan} />
      <GradebookMatches gradebook={gradebook} scores={scores} />
      {plan?.problem === null ? (
        <FillResult gradebook={gradebook} plan={plan} scores={scores} />
      ) : (
        <Status className="grades-warning">
          {plan === null
            ? `No single column is named “${title}”. Choose the grade column.`
            : `${plan.problem.message}${PROBLEM_ADVICE[plan.problem.setting]}`}
        </Status>
      )}
    </>
  );
}

function FillResult({ gradebook, plan, scores }: ScoresProps & { readonly plan: CompleteFillPlan }) {
  const fileName = useGrading((state) => state.gradebookFile?.name ?? '');
  const { bytes, report } = fillGradebook(gradebook, scores, plan);
  const save = (): void => downloadFile(`${fileName.replace(/\.\w+$/, '')}-filled.csv`, new Blob([bytes], { type: 'text/csv' }));
  return (
    <>
      {report.commentsNotWritten.length > 0 && (
        <p className="grades-warning">
          {pluralize(report.commentsNotWritten.length, 'comment is', 'comments are')} not written into the gradebook. The reasons are listed
          below.
        </p>
      )}
      {report.unmarked.length > 0 && (
        <p className="grades-warning">
          {pluralize(report.unmarked.length, 'student has', 'students have')} no grade yet. Mark their answers under Written answers.
        </p>
      )}
      {report.zeroGrades.length > 0 && (
        <section aria-label="Grades of 0">
          <p className="grades-warning">{ZERO_GRADES_ADVICE}:</p>
          <TextList items={describeZeroGrades(report)} />
        </section>
      )}
      <div className="kit-row-wrap">
        <Button icon={Download} variant="primary" disabled={report.filled.length === 0} onClick={save}>
          Save the filled gradebook
        </Button>
        <Status>
          {pluralize(report.filled.length, 'grade')} filled in. Full points ({scores[0]!.maxPoints}) give the grade {report.maxGrade}.
          Import the saved file into {gradebook.format === 'canvas' ? 'Canvas' : 'Moodle'}.
        </Status>
      </div>
      <FillLists report={report} />
    </>
  );
}

function FillLists({ report }: { readonly report: FillReport }) {
  const lists: readonly (readonly [string, readonly string[]])[] = [
    ['Not filled in', report.skipped.map(({ student, why }) => `${student}: ${why}`)],
    ['Comments not written', report.commentsNotWritten.map(({ student, why }) => `${student}: ${why}`)],
    ['In the gradebook, but no submission', report.withoutSubmission],
    ['Filled in', report.filled.map(({ student, grade }) => `${student}: ${grade}`)],
  ];
  return lists
    .filter(([, lines]) => lines.length > 0)
    .map(([heading, lines]) => (
      <section key={heading} aria-label={heading}>
        <h4>
          {heading} ({lines.length})
        </h4>
        <TextList items={lines} />
      </section>
    ));
}

/** Lists the submissions whose row in the gradebook is uncertain, and lets the teacher say who is who. */
function GradebookMatches({ gradebook, scores }: ScoresProps) {
  const uncertain = scores.filter((score) => score.gradebookStudent === null || score.isAssigned || score.isRowContested);
  const byOwner = [...indexBy(uncertain, ({ owner }) => [owner]).values()];
  if (byOwner.length === 0) return null;
  const remaining = byOwner.filter(([score]) => !score!.isAssigned || score!.isRowContested).length;
  return (
    <section aria-label="Submissions to match">
      <h4>Submissions to match ({remaining} left)</h4>
      {byOwner.map((group) => (
        <Match key={group[0]!.owner} gradebook={gradebook} scores={group} />
      ))}
    </section>
  );
}

function describeMatch({ name, gradebookStudent, suggestedStudents, isRowContested }: Score): string {
  if (gradebookStudent !== null) {
    const student = describeStudentInFull(gradebookStudent);
    return isRowContested ? `${name} shares the row of ${student} with another submission.` : `${name} is ${student}.`;
  }
  if (suggestedStudents.length > 1) return `${name} fits ${suggestedStudents.length} students.`;
  return suggestedStudents.length === 1 ? `${name} may be ${describeStudentInFull(suggestedStudents[0]!)}.` : `${name} matches no student.`;
}

/** `scores` are those of one owner's submissions. */
function Match({ gradebook: { students }, scores }: ScoresProps) {
  const { name, gradebookStudent, suggestedStudents, isAssigned, isRowContested } = scores[0]!;
  const assign = (index: number): void =>
    assignGradebookRow(
      scores.map(({ matchKey }) => matchKey),
      index,
    );
  // A list of the whole class is slow to render, so it appears only on request.
  const [isChoosing, setChoosing] = useState(false);
  const offered = gradebookStudent !== null && !isAssigned ? [gradebookStudent] : suggestedStudents;
  return (
    <div className="kit-row-wrap grades-match" role="group" aria-label={name}>
      <span className={gradebookStudent === null || isRowContested ? 'grades-warning' : undefined}>{describeMatch(scores[0]!)}</span>
      {offered.map((student) => (
        <Button key={student.row.start} size="sm" onClick={() => assign(students.indexOf(student))}>
          {offered.length === 1 ? 'Confirm' : describeStudentInFull(student)}
        </Button>
      ))}
      {isChoosing ? (
        <Select
          label={`Student for ${name}`}
          bare
          defaultOpen
          placeholder="Choose a student"
          value={isAssigned ? String(students.findIndex((other) => other === gradebookStudent)) : ''}
          options={[
            { value: '-1', label: 'Nobody' },
            ...students.map((other, i) => ({ value: String(i), label: describeStudentInFull(other) })),
          ]}
          onChange={(index) => assign(Number(index))}
        />
      ) : (
        <Button size="sm" onClick={() => setChoosing(true)}>
          Choose a student
        </Button>
      )}
    </div>
  );
}

/** No cell has this value, because cells are trimmed. A `Select` does not accept an empty value. */
const NONE = ' ';
const NONE_OPTION: ChoiceOption<string> = { value: NONE, label: 'None' };
const toOption = (value: string): ChoiceOption<string> => ({ value, label: value });

interface GradebookSettingsProps {
  readonly gradebook: Gradebook;
  readonly columns: readonly GradeColumn[];
  /** Null until the grade column is known. */
  readonly plan: FillPlan | null;
}

/** Shows what Synod has inferred about a gradebook, in controls with which the teacher can correct it. */
function GradebookSettings({ gradebook, columns, plan }: GradebookSettingsProps) {
  const { userFields = [], nameFields = [] } = gradebook;
  const columnOptions = columns.map((column) => ({ value: String(column.index), label: describeColumn(gradebook, column) }));
  const chooseColumn = (column: GradeColumn): void => {
    updateGradebookChoices({ columnIndex: column.index, feedbackIndex: undefined });
    chooseGradeColumn(gradebook, column, null);
  };
  const chooseNameField = (position: number, field: string): void =>
    updateGradebookChoices({ nameFields: [nameFields[0]!, nameFields[1] ?? NONE].with(position, field) });
  return (
    <div className="assign-settings">
      <Select
        label="Grade column"
        value={String(plan?.column.index ?? '')}
        placeholder="Choose a column"
        options={columnOptions}
        onChange={(index) => chooseColumn(columns.find((column) => column.index === Number(index))!)}
      />
      {plan !== null && <ColumnSettings key={plan.column.index} gradebook={gradebook} plan={plan} />}
      {nameFields.length > 0 &&
        ['First name column', 'Last name column'].map((label, position) => (
          <Select
            key={label}
            label={label}
            value={nameFields[position] ?? NONE}
            options={position === 0 ? userFields.map(toOption) : [NONE_OPTION, ...userFields.map(toOption)]}
            onChange={(field) => chooseNameField(position, field)}
          />
        ))}
      {plan !== null && (
        <ToggleSwitch
          label="Replace existing grades and feedback"
          checked={plan.replace}
          onChange={(replace) => updateGradebookChoices({ replace })}
        />
      )}
    </div>
  );
}

function ColumnSettings({ gradebook, plan }: { readonly gradebook: Gradebook; readonly plan: FillPlan }) {
  const { header, lockIndex = -1 } = gradebook;
  const columnOption = (index: number): ChoiceOption<string> => ({ value: String(index), label: cellAt(header, index) });
  const feedbackOptions = listFeedbackIndexes(gradebook, plan.column).map(columnOption);
  const lockOptions = listLockValues(gradebook).map((value) => ({ value, label: `${cellAt(header, lockIndex)}: ${value}` }));
  return (
    <>
      <Select
        label="Feedback column"
        sentence={findFeedbackProblem(gradebook, plan.column) || undefined}
        value={String(plan.feedbackIndex ?? NONE)}
        options={[NONE_OPTION, ...feedbackOptions]}
        disabled={feedbackOptions.length === 0}
        onChange={(index) => updateGradebookChoices({ feedbackIndex: index === NONE ? null : Number(index) })}
      />
      <div>
        <PointsField
          label="Grade for full points"
          value={plan.maxGrade}
          onChange={(maxGrade) => chooseGradeColumn(gradebook, plan.column, maxGrade || null)}
        />
        <p className="kit-sentence">{plan.maxGradeSource}</p>
      </div>
      <Select
        label="Number format"
        sentence={describeDecimalSign(gradebook, plan.column)}
        disabled={requiresDecimalPoint(gradebook, plan.column)}
        value={plan.decimalSign}
        options={{ '.': 'Decimal point (7.50)', ',': 'Decimal comma (7,50)' }}
        onChange={(decimalSign) => updateGradebookChoices({ decimalSign })}
      />
      {lockOptions.length > 0 && (
        <Select
          label="Locked rows"
          value={plan.problem?.setting === 'lockedValue' ? '' : plan.lockedValue || NONE}
          placeholder="Choose a value"
          options={[NONE_OPTION, ...lockOptions]}
          onChange={(value) => updateGradebookChoices({ lockedValue: value.trim() })}
        />
      )}
    </>
  );
}

/** Canvas ends a header with the assignment's ID in parentheses, which is easily mistaken for the maximum grade. */
function describeColumn(gradebook: Gradebook, column: GradeColumn): string {
  if (isNewColumn(gradebook, column)) return `New column: ${column.header}`;
  return gradebook.format === 'canvas' ? column.header.replace(/\((\d+)\)$/, '(ID $1)') : column.header;
}
