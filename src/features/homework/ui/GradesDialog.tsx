// Grading dialog. Submissions are graded locally as they are added, and shown as a goal table, written answers or lesson answer totals.
import { useState } from 'react';
import { ClipboardCheck } from 'lucide-react';
import { pluralize } from '../../../base/format.ts';
import { closeDialog } from '../../../ui/state/ui-state.ts';
import { useGrading } from '../state/grading.ts';
import { buildRoster } from '../submissions/submission-roster.ts';
import type { GradingCriteria } from '../job/grading-types.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { EmptyState } from '../../../ui/kit/EmptyState.tsx';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { SubmissionPickers, GradesFooter } from './GradesFooter.tsx';
import { GradesTable } from './GradesTable.tsx';
import { LessonAnswerTotals } from './LessonAnswerTotals.tsx';
import { IgnoredFilesTable } from './IgnoredFilesTable.tsx';
import { gradingErrorOf, buildGradeRows, type GradeRow } from './grade-rows.ts';
import { WrittenAnswers } from './WrittenAnswers.tsx';
import './homework.css';
import './grades.css';

type View = 'table' | 'answers' | 'lessons' | 'files';

interface ViewOption {
  readonly value: View;
  readonly label: string;
  readonly available: boolean;
}

export function GradesDialog() {
  const grading = useGrading();
  const rows = buildGradeRows(grading);
  const { otherFiles } = buildRoster(grading.handIns, grading.assignmentIds);
  const written = rows.filter((r) => (r.graded?.answer ?? '') !== '');
  const [selectedView, setView] = useState<View>('table');
  const views: readonly ViewOption[] = [
    { value: 'table', label: `Students and goals (${rows.length})`, available: rows.length > 0 },
    { value: 'answers', label: `Written answers (${written.length})`, available: written.length > 0 },
    { value: 'lessons', label: `Answers in lessons (${grading.answers.length})`, available: grading.answers.length > 0 },
    { value: 'files', label: `Ignored files (${otherFiles.length})`, available: otherFiles.length > 0 },
  ];
  const available = views.filter((v) => v.available);
  const view = (available.find((v) => v.value === selectedView) ?? available[0])?.value ?? null;
  return (
    <Dialog
      open
      onClose={closeDialog}
      title="Grade hand-ins"
      width="full"
      actions={grading.stage === 'idle' ? undefined : <GradesFooter grading={grading} rows={rows} lessons={view === 'lessons'} />}
    >
      {grading.stage === 'idle' || view === null ? (
        <NoSubmissions />
      ) : (
        <div className="grades">
          <div className="grades-head">
            {view !== 'lessons' && grading.assignment !== null && <AssignmentSummary assignment={grading.assignment} rows={rows} />}
            {available.length > 1 && <Segmented<View> label="What is shown" bare value={view} onChange={setView} options={available} />}
          </div>
          {grading.error !== '' && (
            <p className="grades-error" role="alert">
              {grading.error}
            </p>
          )}
          {view === 'table' && <GradesTable rows={rows} goals={grading.assignment?.goals ?? []} open={grading.open?.id ?? null} />}
          {view === 'answers' && <WrittenAnswers rows={written} question={grading.assignment?.question ?? ''} />}
          {view === 'files' && <IgnoredFilesTable files={otherFiles} />}
          {view === 'lessons' && <LessonAnswerTotals answers={grading.answers} />}
        </div>
      )}
    </Dialog>
  );
}

function NoSubmissions() {
  const error = useGrading((g) => g.error);
  return (
    <EmptyState
      icon={ClipboardCheck}
      title="Drop the hand-ins here"
      text={
        error === ''
          ? 'Files, a folder, or the ZIP that your learning platform gives: Moodle, Canvas, Blackboard, Brightspace. They stay on this computer.'
          : error
      }
      action={
        <span className="grades-choose">
          <SubmissionPickers />
        </span>
      }
    />
  );
}

function AssignmentSummary({ assignment, rows }: { readonly assignment: GradingCriteria; readonly rows: readonly GradeRow[] }) {
  const file = useGrading((g) => g.assignmentFile);
  const passed = rows.filter((r) => r.graded?.grade.verdict === 'passed').length;
  const ungradable = rows.filter((r) => gradingErrorOf(r) !== '').length;
  return (
    <div className="grades-about">
      <h3>{assignment.title}</h3>
      <p>
        {pluralize(rows.length, 'hand-in')}: {passed} reached every goal, {rows.length - ungradable - passed} did not
        {ungradable > 0 && `, ${ungradable} cannot be graded`}.{' '}
        <span className="kit-sentence">
          {file === null
            ? 'These goals come from the students’ files. Load your assignment file to verify them.'
            : `Graded against ${file}.`}
        </span>
      </p>
      {assignment.notice && <p className="kit-sentence">{assignment.notice}</p>}
    </div>
  );
}
