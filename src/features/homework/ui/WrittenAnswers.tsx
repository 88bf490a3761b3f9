// Lists the students' written answers for the teacher to read.
import { Play } from 'lucide-react';
import { openSubmission } from '../state/grading.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import type { GradeRow } from './grade-rows.ts';

export function WrittenAnswers({ rows, question }: { readonly rows: readonly GradeRow[]; readonly question: string }) {
  return (
    <div className="kit-stack-loose grades-written">
      {question !== '' && (
        <p className="task-question" dir="auto">
          {question}
        </p>
      )}
      <ul>
        {rows.map((row) => (
          <li key={row.id}>
            <h4 className="kit-row-wrap">
              {row.name}
              {row.sameAnswer.length > 0 && <span className="grades-same">Same answer as {row.sameAnswer.join(', ')}</span>}
              <Button
                size="sm"
                variant="quiet"
                icon={Play}
                aria-label={`Open the run of ${row.name}`}
                onClick={() => void openSubmission(row.id, null)}
              >
                Open
              </Button>
            </h4>
            <p dir="auto">{row.graded!.answer}</p>
          </li>
        ))}
      </ul>
    </div>
  );
}
