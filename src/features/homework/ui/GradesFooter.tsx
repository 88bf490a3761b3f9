// Footer of the grading dialog: progress, file pickers and CSV export.
import { ClipboardCheck, Download, FileUp, FolderUp, Trash2 } from 'lucide-react';
import { downloadText } from '../../../ui/state/run-files.ts';
import { clearSubmissions, importAssignmentFiles, importSubmissionFiles, type GradingState } from '../state/grading.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import type { CsvDecimalStyle } from '../../../ui/kit/csv.ts';
import { FilePicker } from './FilePicker.tsx';
import { formatGradesCsv, MAX_NAMES_PER_CSV_CELL, formatLessonAnswersCsv } from './grades-csv.ts';
import { buildGradeRows, type GradeRow } from './grade-rows.ts';

interface GradesFooterProps {
  readonly grading: GradingState;
  readonly rows: readonly GradeRow[];
  /** True if the grading dialog is showing the students' lesson answers. */
  readonly lessons: boolean;
}

export function GradesFooter({ grading, rows, lessons }: GradesFooterProps) {
  const { stage, assignment, answers } = grading;
  const busy = stage === 'reading' || stage === 'working';
  const save = (decimals: CsvDecimalStyle): void =>
    lessons
      ? downloadText('answers.csv', formatLessonAnswersCsv(answers, decimals), 'text/csv')
      : downloadText('grades.csv', formatGradesCsv(buildGradeRows(grading, MAX_NAMES_PER_CSV_CELL), assignment!, decimals), 'text/csv');
  return (
    <>
      <GradingProgress grading={grading} rows={rows} />
      <Button icon={Trash2} variant="quiet" tooltip="Forget these hand-ins; your files stay as they are" onClick={clearSubmissions}>
        Clear
      </Button>
      <SubmissionPickers />
      <FilePicker label="Load assignment file" icon={ClipboardCheck} mode="files" onFiles={(files) => void importAssignmentFiles(files)} />
      {(lessons || (assignment !== null && rows.length > 0)) && (
        <>
          <Button icon={Download} variant="primary" disabled={busy} onClick={() => save('1.5')}>
            Save as CSV
          </Button>
          <Button icon={Download} disabled={busy} tooltip="For spreadsheets that write one and a half as 1,5" onClick={() => save('1,5')}>
            CSV, decimal comma
          </Button>
        </>
      )}
    </>
  );
}

function GradingProgress({ grading: { stage, graded, progress: part }, rows }: Pick<GradesFooterProps, 'grading' | 'rows'>) {
  if (stage === 'reading') return <Status className="grades-state">Reading the files.</Status>;
  if (stage !== 'working') return null;
  const total = rows.filter(({ refusal }) => refusal === '').length;
  return (
    <div className="grades-state">
      <Status progress>
        {graded.size} of {total} graded.
      </Status>
      <progress aria-label="Progress" value={graded.size + part} max={total} />
    </div>
  );
}

export const SubmissionPickers = () => (
  <>
    <FilePicker label="Choose files" icon={FileUp} mode="files" onFiles={(files) => void importSubmissionFiles(files)} />
    <FilePicker label="Choose a folder" icon={FolderUp} mode="folder" onFiles={(files) => void importSubmissionFiles(files)} />
  </>
);
