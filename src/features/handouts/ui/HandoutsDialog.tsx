// The dialog for class material: generated exams and lesson handouts.
import { useState } from 'react';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Segmented } from '../../../ui/kit/Segmented.tsx';
import { closeDialog, useUiState } from '../../../ui/state/ui-state.ts';
import { ExamActions, ExamForm } from '../../exam/ui/ExamForm.tsx';
import { LessonHandoutActions, LessonHandoutForm } from './LessonHandoutForm.tsx';
import { useLessonHandout } from './use-lesson-handout.ts';

const MATERIALS = [
  { value: 'exam', label: 'Generated exam' },
  { value: 'lessons', label: 'Lesson handouts' },
] as const;

export function HandoutsDialog() {
  const isLessonContext = useUiState(({ lesson, drawer }) => lesson !== '' || drawer === 'lessons');
  const [material, setMaterial] = useState<(typeof MATERIALS)[number]['value']>(isLessonContext ? 'lessons' : 'exam');
  const handout = useLessonHandout();
  const isExam = material === 'exam';
  return (
    <Dialog
      open
      onClose={closeDialog}
      title="Exams and handouts"
      {...(isExam && { width: 'wide' })}
      actions={isExam ? <ExamActions /> : <LessonHandoutActions state={handout} />}
    >
      <Segmented
        bare
        label="Material"
        value={material}
        options={MATERIALS}
        disabled={handout.completedSteps !== null}
        onChange={setMaterial}
      />
      {isExam ? <ExamForm /> : <LessonHandoutForm state={handout} />}
    </Dialog>
  );
}
