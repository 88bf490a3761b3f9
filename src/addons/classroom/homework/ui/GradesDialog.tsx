// Grading dialog. Submissions are graded locally as they are added, and shown as a goal table, written answers or lesson answer totals.
import { useEffect, useState } from 'react';
import { ClipboardCheck, Download, FileUp, FolderUp, Trash2, Check, X } from 'lucide-react';
import { pluralize } from '../../../../base/index.ts';
import { EmptyState } from '../../../../ui/kit/EmptyState.tsx';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { useGrading, clearSubmissions, importAssignmentFiles, importSubmissionFiles } from '../state/grading.ts';
import { buildRoster, fileNameOf, type RosterEntry } from '../submissions/submission-roster.ts';
import type { GradingCriteria } from '../job/grading.ts';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Segmented } from '../../../../ui/kit/ChoiceControls.tsx';
import { ErrorMessage, Status } from '../../../../ui/kit/Status.tsx';
import type { CsvDecimalStyle } from '../../../../ui/kit/csv.ts';
import { formatGradesCsv, MAX_NAMES_PER_CSV_CELL, formatLessonAnswersCsv } from './grades-csv.ts';
import { contentStore } from '../../../../ui/state/content/content.ts';
import { withStoredAnswerPoints } from '../state/marks.ts';
import { identifySubmissions } from '../state/class-submissions.ts';
import { convertReleasedGrading } from '../state/released-grading.ts';
import { EarlierMarksOffer } from './EarlierWorkOffers.tsx';
import { WrittenAnswers } from './WrittenAnswers.tsx';
import { FilePicker } from './FilePicker.tsx';
import { GradebookView } from './GradebookView.tsx';
import { GradesTable } from './GradesTable.tsx';
import { gradingErrorOf, buildGradeRows, listIgnoredFiles, type GradeRow } from './grade-rows.ts';
import { describeAllowed } from '../../../../core/scenario/allowed-actions.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { tallyClassAnswers, type LessonAnswersFile } from '../../lessons/state/answers.ts';
import { TableHead } from '../../../../ui/kit/Lists.tsx';
import { useOtherRunNotation } from '../../../../ui/state/page/other-run-notation.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import type { TraceGrade } from '../../../../runtime/traces/grade.ts';
import './homework.css';
import './grades.css';
import { useContentItems } from '../../../../ui/state/content/published-items.ts';

/** Footer of the grading dialog: progress, file pickers and CSV export. */
function GradesFooter({ rows, view }: { readonly rows: readonly GradeRow[]; readonly view: View | null }) {
  const grading = useGrading();
  const { stage, assignment, answers, graded, progress } = grading;
  const { items } = useContentItems();
  const busy = stage === 'reading' || stage === 'working';
  const total = rows.filter(({ refusal }) => refusal === '').length;
  const save = (decimals: CsvDecimalStyle): void => {
    if (view === 'lessons') return downloadText('answers.csv', formatLessonAnswersCsv(answers, decimals), 'text/csv');
    const csvRows = buildGradeRows(grading, items, MAX_NAMES_PER_CSV_CELL);
    downloadText('grades.csv', formatGradesCsv(csvRows, withStoredAnswerPoints(assignment!, items), decimals), 'text/csv');
  };
  return (
    <>
      {stage === 'reading' && <Status className="grades-state">Reading the files.</Status>}
      {stage === 'working' && (
        <div className="grades-state">
          <Status progress>{`${graded.size} of ${total} graded.`}</Status>
          <progress aria-label="Progress" value={graded.size + progress} max={total} />
        </div>
      )}
      <Button icon={Trash2} variant="quiet" tooltip="Clears this list. Your files are not changed." onClick={clearSubmissions}>
        Clear
      </Button>
      <SubmissionPickers />
      <FilePicker label="Load assignment file" icon={ClipboardCheck} mode="files" onFiles={(files) => void importAssignmentFiles(files)} />
      {view !== 'gradebook' && (view === 'lessons' || (assignment !== null && rows.length > 0)) && (
        <>
          <Button icon={Download} variant="primary" disabled={busy} onClick={() => save('1.5')}>
            Save as CSV
          </Button>
          <Button
            icon={Download}
            disabled={busy}
            tooltip="Uses semicolons and decimal commas (1,5), as spreadsheets in many European languages expect"
            onClick={() => save('1,5')}
          >
            Save as CSV (decimal comma)
          </Button>
        </>
      )}
    </>
  );
}

const SubmissionPickers = () => (
  <>
    <FilePicker label="Choose files" icon={FileUp} mode="files" onFiles={(files) => void importSubmissionFiles(files)} />
    <FilePicker label="Choose a folder" icon={FolderUp} mode="folder" onFiles={(files) => void importSubmissionFiles(files)} />
  </>
);

function IgnoredFilesTable({ files }: { readonly files: readonly RosterEntry[] }) {
  return (
    <div className="kit-table-frame grades-table" tabIndex={0} role="group" aria-label="Ignored files, table">
      <table className="kit-table" role="table">
        <caption className="unseen">Files that do not affect a grade</caption>
        <TableHead columns={['Student or file', 'Ignored file and reason']} />
        <tbody role="rowgroup">
          {files.map(({ id, student, path, refusal }) => (
            <tr key={id} role="row">
              <th scope="row" role="rowheader">
                {student || fileNameOf(path)}
              </th>
              <td role="cell" className="grades-file">
                {refusal}
                <small>{path}</small>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

type View = 'table' | 'answers' | 'gradebook' | 'lessons' | 'files';

export function GradesDialog() {
  const { items } = useContentItems();
  const grading = useGrading();
  const { assignment, stage, submissionFiles, assignmentIds, graded } = grading;
  useEffect(() => {
    if (assignment === null) return;
    const entries = stage === 'done' ? buildRoster(submissionFiles, assignmentIds).submissions : [];
    const converted = convertReleasedGrading(assignment, identifySubmissions(entries, { submissionFiles, graded }), items);
    if (converted.length > 0) void contentStore.import(converted);
  }, [assignment, stage, submissionFiles, assignmentIds, graded, items]);
  return <GradeViews rows={buildGradeRows(grading, items)} />;
}

/** The selected tab is state of this component, so that switching tabs does not call `buildGradeRows` again. */
function GradeViews({ rows }: { readonly rows: readonly GradeRow[] }) {
  const grading = useGrading();
  const { assignment, gradebookFile, gradebookError } = grading;
  useOtherRunNotation(assignment === null ? undefined : (assignment.notation ?? ''));
  const ignoredFiles = listIgnoredFiles(grading);
  const written = rows.filter((r) => (r.graded?.answer ?? '').trim() !== '');
  const [selectedView, setView] = useState<View>(written.some(({ id }) => id === grading.open?.id) ? grading.openedFrom : 'table');
  // Show the gradebook as soon as the teacher adds it.
  const [seenGradebook, setSeenGradebook] = useState<typeof gradebookFile | string>(gradebookError || gradebookFile);
  if (seenGradebook !== (gradebookError || gradebookFile)) {
    setSeenGradebook(gradebookError || gradebookFile);
    setView(gradebookError === '' && gradebookFile === null ? 'table' : 'gradebook');
  }
  const hasGrades = assignment !== null && rows.length > 0;
  const views: readonly { value: View; label: string; available: boolean }[] = [
    { value: 'table', label: `Submissions (${rows.length})`, available: rows.length > 0 },
    { value: 'answers', label: `Written answers (${written.length})`, available: written.length > 0 },
    { value: 'gradebook', label: 'Gradebook', available: hasGrades || gradebookFile !== null || gradebookError !== '' },
    { value: 'lessons', label: `Lesson answers (${grading.answers.length})`, available: grading.answers.length > 0 },
    { value: 'files', label: `Ignored files (${ignoredFiles.length})`, available: ignoredFiles.length > 0 },
  ];
  const available = views.filter((v) => v.available);
  const view = (available.find((v) => v.value === selectedView) ?? available[0])?.value ?? null;
  return (
    <Dialog
      title="Grade submissions"
      width="full"
      actions={grading.stage === 'idle' && view === null ? undefined : <GradesFooter rows={rows} view={view} />}
    >
      {view === null ? (
        <NoSubmissions />
      ) : (
        <div className="grades">
          <div className="grades-head">
            {view !== 'lessons' && assignment !== null && <AssignmentSummary assignment={assignment} rows={rows} />}
            {available.length > 1 && <Segmented<View> label="View" bare value={view} onChange={setView} options={available} />}
          </div>
          <ErrorMessage text={grading.error} />
          {assignment !== null && grading.stage === 'done' && <EarlierMarksOffer assignment={assignment} rows={rows} />}
          {view === 'table' && <GradesTable rows={rows} />}
          {view === 'answers' && assignment !== null && <WrittenAnswers rows={written} assignment={assignment} />}
          {view === 'gradebook' && <GradebookView grading={grading} rows={rows} />}
          {view === 'files' && <IgnoredFilesTable files={ignoredFiles} />}
          {view === 'lessons' && <LessonAnswerTotals answers={grading.answers} />}
        </div>
      )}
    </Dialog>
  );
}

function NoSubmissions() {
  const error = useGrading((g) => g.error);
  const hint = 'Drop files, a folder, or a ZIP archive from Moodle, Canvas, Blackboard or Brightspace. Nothing is uploaded.';
  return <EmptyState icon={ClipboardCheck} title="Drop the submissions here" text={error || hint} action={<SubmissionPickers />} />;
}

function AssignmentSummary({ assignment, rows }: { readonly assignment: GradingCriteria; readonly rows: readonly GradeRow[] }) {
  const grading = useGrading();
  const file = grading.assignmentFile;
  const { answerPoints = 0 } = assignment;
  const maxMark = withStoredAnswerPoints(assignment, useContentItems().items).answerPoints;
  const countOf = (verdict: TraceGrade['verdict']): number => rows.filter((r) => r.graded?.grade.verdict === verdict).length;
  const unverified = rows.filter((r) => r.score?.idCheck === 'unverified').length;
  const ungradable = rows.filter((r) => gradingErrorOf(r) !== '').length;
  return (
    <div className="grades-about">
      <h3>{assignment.title}</h3>
      <p>
        {pluralize(rows.length, 'submission')}: {countOf('passed')} reached every goal, {countOf('failed')} did not
        {countOf('manual') > 0 && `, ${countOf('manual')} must be marked by hand`}
        {ungradable > 0 && `, ${ungradable} cannot be graded`}.{' '}
        <span className={file === null ? 'grades-warning' : 'kit-sentence'}>
          {file === null
            ? 'These goals come from the students’ files. Load your assignment file to verify them.'
            : `Graded against ${file}.`}
          {maxMark !== answerPoints && ` The maximum mark is ${maxMark} instead of the assignment’s ${answerPoints}.`}
        </span>
      </p>
      {assignment.allowed !== undefined && (
        <p className="kit-sentence grades-allowed">{describeAllowed(assignment.allowed, modeOf(assignment))}</p>
      )}
      {assignment.variants !== undefined && (
        <p className="kit-sentence">
          Each student got a variant, in which values and node names may differ from these goals.
          {unverified > 0 && ` ${pluralize(unverified, 'student ID is', 'student IDs are')} not verified by a gradebook.`}
        </p>
      )}
      {assignment.notice && <p className="kit-sentence">{assignment.notice}</p>}
    </div>
  );
}

/** Totals of a class's lesson answers. The most missed questions come first, and wrong options precede the right option. */
function LessonAnswerTotals({ answers }: { readonly answers: readonly LessonAnswersFile[] }) {
  return (
    <ul className="kit-sections grades-tallies">
      {tallyClassAnswers(answers).map(({ lesson, question, students, options }) => (
        <li key={`${lesson} ${question}`}>
          <p className="kit-sentence">{lesson}</p>
          <h3>{question}</h3>
          <ol className="kit-stack-tight">
            {options.map(({ text, right, chosenBy }) => (
              <li key={text} data-right={right}>
                {right ? <Check className="kit-icon" aria-label="right" /> : <X className="kit-icon" aria-label="wrong" />}
                <span>
                  {text}
                  {chosenBy.length > 0 && <small>{chosenBy.join(', ')}</small>}
                </span>
                <span className="grades-share" aria-hidden>
                  <span style={{ inlineSize: `${(100 * chosenBy.length) / Math.max(1, students)}%` }} />
                </span>
                <b>
                  <span className="unseen">chosen by </span>
                  {chosenBy.length}
                  <span className="unseen"> of {students}</span>
                </b>
              </li>
            ))}
          </ol>
        </li>
      ))}
    </ul>
  );
}
