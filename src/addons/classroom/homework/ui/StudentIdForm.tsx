// Asks for the student ID, and opens that student's variant of the assignment.
import { useState, type SyntheticEvent } from 'react';
import { STUDENT_ID_NAMES, type StudentIdKind } from '../../../../core/scenario/assignment.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { TextField } from '../../../../ui/kit/Field.tsx';
import { requestLessonFocus } from '../../../../ui/kit/focus.ts';
import { normalizeStudentId } from '../model/student-id.ts';
import { openVariant } from '../state/attempts.ts';

const MAX_ID_LENGTH = 100;
/** Catches an ID of another kind. A student number can contain letters, and a login can be anything. */
const ID_PATTERNS: Readonly<Record<StudentIdKind, RegExp>> = { email: /^[^@]+@[^@]+$/, number: /^(?!.*@).*\p{Nd}/u, login: /./ };

interface StudentIdFormProps {
  readonly title: string;
  readonly kind: StudentIdKind | undefined;
  /** The ID of the open variant, if any. */
  readonly current: string | undefined;
  readonly onCancel: () => void;
}

export function StudentIdForm({ title, kind, current, onCancel }: StudentIdFormProps) {
  const [typed, setTyped] = useState(current ?? '');
  const [error, setError] = useState('');
  const [isOpening, setOpening] = useState(false);
  const idName = kind === undefined ? 'student number, login or email address' : STUDENT_ID_NAMES[kind];
  const start = async (event: SyntheticEvent): Promise<void> => {
    event.preventDefault();
    const student = normalizeStudentId(typed).slice(0, MAX_ID_LENGTH);
    if (!ID_PATTERNS[kind ?? 'login'].test(student)) return setError(`Enter your ${idName}.`);
    if (student === current) return onCancel();
    setOpening(true);
    requestLessonFocus();
    await openVariant(title, student);
    setOpening(false);
  };
  return (
    <form className="assignment-body" onSubmit={(e) => void start(e)}>
      <p className="assignment-question">Enter your own {idName}, as on your learning platform. The ID selects your variant.</p>
      {current !== undefined && <p className="kit-sentence">Another ID opens that student’s variant. This run stays in My runs.</p>}
      <TextField
        label={kind === undefined ? 'Student ID' : `Student ID (${idName})`}
        maxLength={MAX_ID_LENGTH}
        autoCapitalize="none"
        spellCheck={false}
        value={typed}
        error={error}
        onChange={(e) => {
          setError('');
          setTyped(e.target.value);
        }}
      />
      <div className="kit-actions">
        <Button type="submit" variant="primary" disabled={isOpening}>
          Start my variant
        </Button>
        <Button variant="quiet" onClick={onCancel}>
          {current === undefined ? 'Practice without an ID' : 'Cancel'}
        </Button>
      </div>
    </form>
  );
}
