import type { Audience } from '../../core/scenario/student-copy.ts';
import { Segmented } from '../kit/ChoiceControls.tsx';
import { describeCopy, type SharedCopy } from '../state/shared-copy.ts';

const ANSWERS_HINT =
  'In a lecture of all steps, it also skips the steps that follow a question. Check the other slides, which can still hint at an answer.';

/** The choice between the student and the teacher copy. It renders nothing if they are equal. */
export function AudienceField({ copy, onChange }: { readonly copy: SharedCopy; readonly onChange: (audience: Audience) => void }) {
  if (copy.privateContent.length === 0) return null;
  const omitsAnswers = copy.audience === 'students' && copy.privateContent.includes('answers');
  return (
    <Segmented
      bare
      label="Audience"
      value={copy.audience}
      options={{ students: 'Student copy', teacher: 'Teacher copy' }}
      sentence={omitsAnswers ? `${describeCopy(copy)} ${ANSWERS_HINT}` : describeCopy(copy)}
      onChange={onChange}
    />
  );
}
