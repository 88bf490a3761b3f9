// Footer of the grading dialog: progress, file pickers and CSV export.
import { ClipboardCheck, Download, FileUp, FolderUp, Trash2 } from 'lucide-react';
import { download } from '../../../ui/state/files.ts';
import { forgetHandIns, takeAssignment, takeHandIns, type GradingState } from '../state/grading.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import type { Decimals } from '../../../ui/kit/csv.ts';
import { FilePicker } from './FilePicker.tsx';
import { gradesCsv, MAX_CSV_NAMES, talliesCsv } from './grades-csv.ts';
import { rowsOf, type Row } from './rows.ts';

interface GradesFootProps {
  readonly grading: GradingState;
  readonly rows: readonly Row[];
  /** True if the lesson answers view is active. */
  readonly lessons: boolean;
}

export function GradesFoot({ grading, rows, lessons }: GradesFootProps) {
  const { stage, assignment, answers } = grading;
  const busy = stage === 'reading' || stage === 'working';
  const save = (decimals: Decimals): void =>
    lessons
      ? download('answers.csv', talliesCsv(answers, decimals), 'text/csv')
      : download('grades.csv', gradesCsv(rowsOf(grading, MAX_CSV_NAMES), assignment!, decimals), 'text/csv');
  return (
    <>
      <Progress grading={grading} rows={rows} />
      <Button icon={Trash2} look="quiet" tooltip="Forget these hand-ins; your files stay as they are" onClick={forgetHandIns}>
        Clear
      </Button>
      <ChooseHandIns />
      <FilePicker label="Load assignment file" icon={ClipboardCheck} what="files" onFiles={(files) => void takeAssignment(files)} />
      {(lessons || (assignment !== null && rows.length > 0)) && (
        <>
          <Button icon={Download} look="primary" disabled={busy} onClick={() => save('1.5')}>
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

function Progress({ grading: { stage, graded, part }, rows }: Pick<GradesFootProps, 'grading' | 'rows'>) {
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

export const ChooseHandIns = () => (
  <>
    <FilePicker label="Choose files" icon={FileUp} what="files" onFiles={(files) => void takeHandIns(files)} />
    <FilePicker label="Choose a folder" icon={FolderUp} what="folder" onFiles={(files) => void takeHandIns(files)} />
  </>
);
