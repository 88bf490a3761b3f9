// Parts of the student's assignment panel: the form for the student ID, the hints and the note about solvers.
import { useState } from 'react';
import { Lightbulb } from 'lucide-react';
import { formatWordList } from '../../../base/format.ts';
import { SOLVER_NAMES, type HomeworkAssignment } from '../../../core/scenario/assignment.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import { requestLessonFocus } from '../../../ui/kit/guide-focus.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import { normalizeStudentId } from '../model/student-id.ts';
import { openVariant } from '../state/assignment-actions.ts';

const MAX_ID_LENGTH = 100;

interface StudentIdFormProps {
  readonly title: string;
  /** The ID of the open variant, if any. */
  readonly current: string | undefined;
  readonly onCancel: () => void;
}

export function StudentIdForm({ title, current, onCancel }: StudentIdFormProps) {
  const [typed, setTyped] = useState(current ?? '');
  const [error, setError] = useState('');
  const [isOpening, setOpening] = useState(false);
  const start = async (): Promise<void> => {
    const student = normalizeStudentId(typed).slice(0, MAX_ID_LENGTH);
    if (student === '') return setError('Enter your student ID.');
    if (student === current) return onCancel();
    setOpening(true);
    requestLessonFocus();
    await openVariant(title, student);
    setOpening(false);
  };
  return (
    <form
      className="task-body"
      onSubmit={(e) => {
        e.preventDefault();
        void start();
      }}
    >
      <p className="task-question">
        Your student ID determines your variant of this assignment. Enter the student number, login or email address that your learning
        platform has for you. A run counts only for the owner of its ID.
      </p>
      {current !== undefined && <p className="kit-sentence">Another ID starts the assignment again. This run stays in My runs.</p>}
      <TextField
        label="Student ID"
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

export function Hints({ hints }: { readonly hints: readonly string[] }) {
  const [count, setCount] = useState(0);
  if (hints.length === 0) return null;
  const isLast = count === hints.length;
  return (
    <div className="kit-stack-tight task-hints">
      {hints.slice(0, count).map((hint, i) => (
        <p key={i} dir="auto">
          <b>Hint {i + 1}:</b> {hint}
        </p>
      ))}
      <Button size="sm" icon={Lightbulb} onClick={() => setCount(isLast ? 0 : count + 1)}>
        {isLast ? 'Hide the hints' : `Show hint ${count + 1} of ${hints.length}`}
      </Button>
      <Status skipInitial className="unseen">
        {hints[count - 1] ?? ''}
      </Status>
    </div>
  );
}

export function SolverNote({ assignment: { solversOff, solversUsed } }: { readonly assignment: HomeworkAssignment }) {
  if (solversUsed !== undefined)
    return <p className="kit-sentence">The submission notes the use of {formatWordList(solversUsed.map((id) => SOLVER_NAMES[id]))}.</p>;
  return solversOff === true ? (
    <p className="kit-sentence">Solvers, such as the model checker, are turned off for this assignment.</p>
  ) : null;
}
