// The title and the branch of the open run, in the Share and Export dialogs.
import { Select } from '../../kit/ChoiceControls.tsx';
import { requestOrShowError } from '../../state/controls/actions.ts';
import { engine } from '../../state/engine/engine-client.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { currentBranchOf, lectureOf } from '../../state/lecture/bookmark-queries.ts';
import { useShareChoices } from '../../state/sharing/share.ts';
import { hasBranchChoice } from '../../state/sharing/shared-run.ts';
import { ShareFact, TitleField } from './ShareFields.tsx';
import { usePermission } from '../../state/page/permissions.ts';

export function RunTitleField() {
  const { id, title } = useRunState((s) => s.run)!;
  if (!usePermission('mayEditRun')) return <ShareFact label="Title">{title}</ShareFact>;
  const rename = (next: string): void =>
    void requestOrShowError('The run was not renamed', () => engine.request('rename-run', { run: id, title: next }));
  return <TitleField title={title} onRename={rename} />;
}

interface RunBranchFieldProps {
  /** Set for a format that always shows the displayed branch. */
  readonly isFixed?: boolean;
  /** Names even the only branch. */
  readonly isAlwaysShown?: boolean;
}

export function RunBranchField({ isFixed = false, isAlwaysShown = false }: RunBranchFieldProps) {
  const run = useRunState((s) => s.run)!;
  const isDisplayedBranch = useShareChoices((s) => s.isDisplayedBranch);
  const nameOf = (branch: number): string => run.branches.find(({ id }) => id === branch)!.name;
  const displayed = nameOf(currentBranchOf(run));
  if (isFixed || !hasBranchChoice(run))
    return (isAlwaysShown || run.branches.length > 1) && <ShareFact label="Branch">{displayed}</ShareFact>;
  return (
    <div className="share-select">
      <Select
        label="Branch"
        value={isDisplayedBranch ? 'displayed' : 'lecture'}
        options={{ lecture: `The lecture: ${nameOf(lectureOf(run).branch)}`, displayed: `On screen: ${displayed}` }}
        sentence={isDisplayedBranch ? 'Leaves out the lecture’s branch.' : `The displayed branch is “${displayed}”.`}
        onChange={(branch) => useShareChoices.setState({ isDisplayedBranch: branch === 'displayed' })}
      />
    </div>
  );
}
