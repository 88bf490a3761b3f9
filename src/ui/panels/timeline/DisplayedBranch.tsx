// Names the displayed branch in the guided view, which has no timeline with a list of branches.
import { CommandButton } from '../../kit/CommandButton.tsx';
import { useRunState } from '../../state/engine/run-state.ts';
import { useIsHiddenByQuestion } from '../../state/lecture/open-question.ts';

export function DisplayedBranch() {
  const name = useRunState(({ run }) => (run !== null && run.branches.length > 1 ? run.branches.find((b) => b.current)?.name : undefined));
  // A name such as "Crash n1" can give away the answer.
  if (useIsHiddenByQuestion('explanation') || name === undefined) return null;
  return (
    <div className="shell-branch">
      <CommandButton command="branches" variant="link">
        <span>{`Branch: ${name}`}</span>
      </CommandButton>
      <CommandButton command="compareBranches" variant="link" aria-label="Compare branches">
        Compare
      </CommandButton>
    </div>
  );
}
