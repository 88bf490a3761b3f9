// Lists the submissions whose row in the gradebook is uncertain, and lets the teacher say who is who.
import { useState } from 'react';
import { Button } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import { describeStudent } from '../gradebook/fill-gradebook.ts';
import type { Gradebook } from '../gradebook/gradebook-types.ts';
import type { Score } from '../gradebook/scores.ts';
import { indexBy } from '../model/index-by.ts';
import { assignGradebookRow } from '../state/grading.ts';

export function GradebookMatches({ gradebook, scores }: { readonly gradebook: Gradebook; readonly scores: readonly Score[] }) {
  const byRow = indexBy(scores, ({ gradebookStudent }) => [String(gradebookStudent?.row.start ?? '')]);
  const sharesRow = ({ gradebookStudent, owner }: Score): boolean =>
    byRow.get(String(gradebookStudent?.row.start))?.some((other) => other.owner !== owner) === true;
  const uncertain = scores.filter((score) => score.gradebookStudent === null || gradebook.assignedRows.has(score.name) || sharesRow(score));
  const byName = [...indexBy(uncertain, ({ name }) => [name]).values()];
  if (byName.length === 0) return null;
  const remaining = byName.filter(([score]) => !gradebook.assignedRows.has(score!.name)).length;
  return (
    <section aria-label="Submissions to match">
      <h4>Submissions to match ({remaining} left)</h4>
      {byName.map(([score]) => (
        <Match key={score!.name} gradebook={gradebook} score={score!} />
      ))}
    </section>
  );
}

function Match({ gradebook: { students, assignedRows }, score }: { readonly gradebook: Gradebook; readonly score: Score }) {
  const { name, gradebookStudent, suggestedStudent } = score;
  // A list of the whole class is slow to render, so it appears only on request.
  const [isChoosing, setChoosing] = useState(false);
  const student = gradebookStudent ?? suggestedStudent;
  const relation = suggestedStudent !== null ? 'may be' : assignedRows.has(name) ? 'is' : 'shares the row of';
  return (
    <div className="kit-row-wrap grades-match" role="group" aria-label={name}>
      <span className={gradebookStudent === null ? 'grades-warning' : undefined}>
        {student === null ? `${name} matches no student.` : `${name} ${relation} ${describeStudent(student)}.`}
      </span>
      {suggestedStudent !== null && (
        <Button size="sm" onClick={() => assignGradebookRow(name, students.indexOf(suggestedStudent))}>
          Confirm
        </Button>
      )}
      {isChoosing ? (
        <Select
          label={`Student for ${name}`}
          bare
          defaultOpen
          placeholder="Choose a student"
          value={String(assignedRows.get(name) ?? '')}
          options={[{ value: '-1', label: 'Nobody' }, ...students.map((other, i) => ({ value: String(i), label: describeStudent(other) }))]}
          onChange={(index) => assignGradebookRow(name, Number(index))}
        />
      ) : (
        <Button size="sm" onClick={() => setChoosing(true)}>
          Choose a student
        </Button>
      )}
    </div>
  );
}
