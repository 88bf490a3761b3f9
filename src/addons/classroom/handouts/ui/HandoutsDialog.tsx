// The dialog for class material: generated exams and lesson handouts.
import { Download, Printer } from 'lucide-react';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';
import { Segmented, Select, ToggleSwitch } from '../../../../ui/kit/ChoiceControls.tsx';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { useExamStore } from '../../exam/state/exam-store.ts';
import { ExamActions, ExamForm } from '../../exam/ui/ExamForm.tsx';
import { Button } from '../../../../ui/kit/Button.tsx';
import { useState } from 'react';
import { Status } from '../../../../ui/kit/Status.tsx';
import { listBuiltInLessons } from '../../lessons/model/index.ts';
import { HANDOUT_FORMATS } from '../model/handouts.ts';
import { findWorksheetWarning } from '../model/worksheet.ts';
import { useLessonHandout, ALL_LESSONS, type LessonHandoutState } from './use-lesson-handout.ts';
import { useOtherRunNotation } from '../../../../ui/state/page/other-run-notation.ts';
import { loadBuiltInLessons } from '../../lessons/state/load-built-in-lessons.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';

const MATERIALS = { exam: 'Generated exam', lessons: 'Lesson handouts' };

export const loadHandoutsDialog = (): Promise<typeof HandoutsDialog> => loadBuiltInLessons().then(() => HandoutsDialog);

export function HandoutsDialog() {
  useOtherRunNotation();
  const isLessonContext = useUiState(({ lesson, drawer }) => lesson !== '' || drawer === 'lessons');
  const returnsToExam = useExamStore((state) => state.returnIndex !== null);
  const [material, setMaterial] = useState<keyof typeof MATERIALS>(isLessonContext && !returnsToExam ? 'lessons' : 'exam');
  const handout = useLessonHandout();
  const isExam = material === 'exam';
  return (
    <Dialog
      title="Exams and handouts"
      {...(isExam && { width: 'wide' })}
      actions={isExam ? <ExamActions /> : <LessonHandoutActions state={handout} />}
    >
      <Segmented bare label="Material" value={material} options={MATERIALS} disabled={handout.progress !== null} onChange={setMaterial} />
      {isExam ? <ExamForm /> : <LessonHandoutForm state={handout} />}
    </Dialog>
  );
}

interface Props {
  readonly state: LessonHandoutState;
}

/** The form and the buttons for a lesson's worksheet, Moodle questions and teacher notes. */
function LessonHandoutForm({ state }: Props) {
  const { settings, handout, userLessons, update } = state;
  return (
    <>
      <Segmented
        label="Document"
        value={handout.id}
        options={HANDOUT_FORMATS.map(({ id, title }) => ({ value: id, label: title }))}
        sentence={handout.description}
        onChange={(handoutId) => update({ handoutId })}
      />
      <Select
        label="Lesson"
        value={settings.lessonId}
        options={[
          { value: ALL_LESSONS, label: 'All built-in lessons' },
          ...userLessons.map(({ id, title }) => ({ value: id, label: `My lesson: ${title}` })),
          ...listBuiltInLessons().map(({ id, title }) => ({ value: id, label: title })),
        ]}
        onChange={(lessonId) => update({ lessonId })}
      />
      {handout.id === 'worksheet' && <WorksheetFields state={state} />}
    </>
  );
}

function WorksheetFields({ state: { settings, selectedLessons, update } }: Props) {
  const [warning] = selectedLessons.flatMap((lesson) => findWorksheetWarning(lesson) ?? []);
  return (
    <>
      {warning !== undefined && <Status className="kit-note">{warning}</Status>}
      <Segmented
        label="File"
        value={settings.format}
        options={[
          { value: 'pdf', label: 'PDF', disabled: !getPermissions().exportsDocuments },
          { value: 'html', label: 'HTML' },
          { value: 'latex', label: 'LaTeX' },
        ]}
        onChange={(format) => update({ format })}
      />
      {settings.format !== 'html' && (
        <Segmented label="Paper" value={settings.paper} options={{ a4: 'A4', letter: 'Letter' }} onChange={(paper) => update({ paper })} />
      )}
      <ToggleSwitch
        label="One question per page"
        checked={settings.onePerPage}
        sentence="Lets you hand out the questions one at a time."
        onChange={(onePerPage) => update({ onePerPage })}
      />
    </>
  );
}

function LessonHandoutActions({ state: { handout, selectedLessons, progress, error, print, save, cancel } }: Props) {
  const isWorking = progress !== null;
  const totalSteps = selectedLessons.reduce((sum, lesson) => sum + lesson.stops.length, 0);
  const completedSteps = progress?.stage === 'lessons' ? Math.min(progress.completedSteps, totalSteps) : null;
  const status = completedSteps === null ? 'Writing the PDF…' : `Running the lessons: ${completedSteps} of ${totalSteps} steps.`;
  return (
    <>
      <div className="kit-note exam-status">
        {error !== '' && <p role="alert">{error}</p>}
        <Status progress={isWorking}>{isWorking ? status : ''}</Status>
        {isWorking && <progress aria-label="Progress" {...(completedSteps !== null && { value: completedSteps, max: totalSteps })} />}
      </div>
      {handout.extension === 'html' && (
        <Button icon={Printer} disabled={isWorking} onClick={print}>
          Print
        </Button>
      )}
      <Button variant={isWorking ? 'plain' : 'primary'} icon={isWorking ? undefined : Download} onClick={isWorking ? cancel : save}>
        {isWorking ? 'Cancel' : 'Save as a file'}
      </Button>
    </>
  );
}
