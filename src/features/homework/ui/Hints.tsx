// Reveals an assignment's hints one at a time.
import { useState } from 'react';
import { Lightbulb } from 'lucide-react';
import { Button } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';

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
