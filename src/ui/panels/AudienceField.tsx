import { Segmented, ToggleSwitch } from '../kit/ChoiceControls.tsx';
import { describeCopy, isOutsideLecture, type CopyChoice, type SharedCopy } from '../state/sharing/shared-copy.ts';

/** The choice between the student and the teacher copy, or between an assignment and the work on it. It renders nothing if they are equal. */
export function AudienceField({ copy, onChange }: { readonly copy: SharedCopy; readonly onChange: (choice: CopyChoice) => void }) {
  const { audience, privateContent, includesRest = false } = copy;
  if (privateContent.length === 0) return null;
  if (privateContent.includes('work'))
    return (
      <ToggleSwitch
        label="Include the work on the assignment"
        checked={includesRest}
        sentence={
          includesRest
            ? 'Recipients can see the actions, the written answer, any code, the name and the student ID.'
            : 'Left out: the actions, the written answer, any code, the name and the student ID.'
        }
        onChange={(isOn) => onChange({ audience: 'students', includesRest: isOn })}
      />
    );
  return (
    <>
      <Segmented
        bare
        label="Audience"
        value={audience}
        options={{ students: 'Student copy', teacher: 'Teacher copy' }}
        sentence={describeCopy(copy)}
        onChange={(chosen) => onChange({ audience: chosen, includesRest })}
      />
      {audience === 'students' && privateContent.some(isOutsideLecture) && (
        <ToggleSwitch
          label="Include the rest of the run"
          checked={includesRest}
          sentence="Students can then see everything that you tried, including any solution."
          onChange={(isOn) => onChange({ audience, includesRest: isOn })}
        />
      )}
    </>
  );
}
