// Fills in a gradebook from Moodle or Canvas, and lists the students whose grade was not filled in.
import { useState } from 'react';
import { Download, FileSpreadsheet } from 'lucide-react';
import { pluralize } from '../../../base/format.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Select, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { downloadFile } from '../../../ui/state/download.ts';
import { fillGradebook, findGradeColumn, isNewColumn, listGradeColumns, type FillReport } from '../gradebook/fill-gradebook.ts';
import { GRADEBOOK_FORMAT_NAMES, type Gradebook, type GradeColumn } from '../gradebook/read-gradebook.ts';
import type { Score } from '../gradebook/scores.ts';
import { importGradebook, type GradingState } from '../state/grading.ts';
import { FilePicker } from './FilePicker.tsx';
import type { GradeRow } from './grade-rows.ts';
import { PointsField } from './PointsField.tsx';

export function GradebookView({ grading, rows }: { readonly grading: GradingState; readonly rows: readonly GradeRow[] }) {
  const { gradebook, gradebookError, assignment, stage } = grading;
  const scores = rows.flatMap(({ score }) => score ?? []);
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
            ? 'Drop the CSV file of a Moodle grading worksheet, a Moodle gradebook or a Canvas gradebook. Synod fills in the grades.'
            : `${gradebook.fileName}: ${GRADEBOOK_FORMAT_NAMES[gradebook.format]} with ${pluralize(gradebook.students.length, 'student')}.`}
        </p>
      </div>
      {gradebookError !== '' && (
        <p className="grades-error" role="alert">
          {gradebookError}
        </p>
      )}
      {gradebook !== null && rows.length === 0 && <p>Now drop the submissions.</p>}
      {gradebook !== null && assignment !== null && scores.length > 0 && stage === 'done' && (
        <FillForm gradebook={gradebook} title={assignment.title} scores={scores} />
      )}
    </div>
  );
}

interface FillFormProps {
  readonly gradebook: Gradebook & { readonly fileName: string };
  readonly title: string;
  readonly scores: readonly Score[];
}

function FillForm({ gradebook, title, scores }: FillFormProps) {
  const [chosenIndex, setChosenIndex] = useState<string | null>(null);
  const [replace, setReplace] = useState(false);
  const [maxGrade, setMaxGrade] = useState<number | null>(null);
  const columns = listGradeColumns(gradebook, title);
  const column = columns.find(({ index }) => String(index) === chosenIndex) ?? findGradeColumn(gradebook, title) ?? columns.at(-1)!;
  const { bytes, report } = fillGradebook(gradebook, scores, { column, replace, maxGrade });
  const { maxPoints } = scores[0]!;
  const save = (): void => downloadFile(`${gradebook.fileName.replace(/\.\w+$/, '')}-filled.csv`, new Blob([bytes], { type: 'text/csv' }));
  return (
    <>
      <div className="assign-settings">
        {columns.length > 1 && (
          <Select
            label="Column to fill in"
            value={String(column.index)}
            options={columns.map((c) => ({
              value: String(c.index),
              label: describeColumn(gradebook, c),
            }))}
            onChange={setChosenIndex}
          />
        )}
        {!column.max && <PointsField label="Maximum grade on the platform" value={maxGrade ?? maxPoints} onChange={setMaxGrade} />}
        <ToggleSwitch label="Replace existing grades and feedback" checked={replace} onChange={setReplace} />
      </div>
      {report.unmarked.length > 0 && (
        <p className="grades-warning">
          {pluralize(report.unmarked.length, 'written answer has', 'written answers have')} no mark and would count as 0 points. Mark the
          answers under Written answers before you save.
        </p>
      )}
      <div className="kit-row-wrap">
        <Button icon={Download} variant="primary" disabled={report.filled.length === 0} onClick={save}>
          Save the filled gradebook
        </Button>
        <Status>
          {pluralize(report.filled.length, 'grade')} filled in. Full points ({maxPoints}) give the grade {report.maxGrade}. Import the saved
          file into {gradebook.format === 'canvas' ? 'Canvas' : 'Moodle'}.
        </Status>
      </div>
      <FillLists report={report} />
    </>
  );
}

/** Canvas ends a header with the assignment's ID in parentheses, which is easily mistaken for the maximum grade. */
function describeColumn(gradebook: Gradebook, column: GradeColumn): string {
  if (isNewColumn(gradebook, column)) return `New column: ${column.header}`;
  return gradebook.format === 'canvas' ? column.header.replace(/\((\d+)\)$/, '(ID $1)') : column.header;
}

function FillLists({ report }: { readonly report: FillReport }) {
  const lists: readonly (readonly [string, readonly string[]])[] = [
    ['Not filled in', report.skipped.map(({ student, why }) => `${student}: ${why}`)],
    ['Submitted, but not in the gradebook', report.notInGradebook],
    ['In the gradebook, but no submission', report.withoutSubmission],
    ['Written answer not marked, counted as 0', report.unmarked],
    ['Filled in', report.filled.map(({ student, grade }) => `${student}: ${grade}`)],
  ];
  return lists
    .filter(([, lines]) => lines.length > 0)
    .map(([heading, lines]) => (
      <section key={heading} aria-label={heading}>
        <h4>
          {heading} ({lines.length})
        </h4>
        <ul>
          {lines.map((line, i) => (
            <li key={i}>{line}</li>
          ))}
        </ul>
      </section>
    ));
}
