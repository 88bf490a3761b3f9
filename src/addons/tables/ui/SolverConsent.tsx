// Takes the place of the table solver's answers while an assignment forbids the solver, or has yet to record its use.
import { Button } from '../../../ui/kit/Button.tsx';
import { EmptyState } from '../../../ui/kit/EmptyState.tsx';
import { requestSolver, useSolverAccess } from '../../../ui/state/controls/solver-access.ts';

export function SolverConsent() {
  if (useSolverAccess('table-solver') === 'off')
    return <EmptyState title="An assignment is open" text="It turns the table solver off. Open another run to see the answers." />;
  return (
    <EmptyState
      title="An assignment is open"
      text="Your submission will say that you used the table solver."
      action={<Button onClick={() => void requestSolver('table-solver')}>Show the answers</Button>}
    />
  );
}
