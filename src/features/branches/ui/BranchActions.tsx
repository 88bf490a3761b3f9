// Action buttons for the branch selected in the tree. A disabled action gives the reason in its tooltip.
import { useState } from 'react';
import { CornerDownLeft, GitCompareArrows, Pencil, Trash2, type LucideIcon } from 'lucide-react';
import { compareBranches } from '../state/branch-comparison.ts';
import type { BranchViewModel } from '../../../runtime/host/protocol.ts';
import { Button, type ButtonProps } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import type { BranchAction } from './BranchesDialog.tsx';
import { defaultComparisonBranch, countDescendants } from './tree-layout.ts';

const ACTION_BUTTONS: Readonly<
  Record<BranchAction['name'], { label: string; icon: LucideIcon; description: string; look: NonNullable<ButtonProps['variant']> }>
> = {
  go: { label: 'Go to it', icon: CornerDownLeft, description: 'Shows the end of this branch', look: 'primary' },
  rename: { label: 'Rename', icon: Pencil, description: 'Gives it another name', look: 'plain' },
  compare: { label: 'Compare', icon: GitCompareArrows, description: 'Finds where the two part, and what came of it', look: 'plain' },
  remove: { label: 'Remove', icon: Trash2, description: 'It can be had back until another one is removed', look: 'danger' },
};

interface BranchActionsProps {
  readonly selected: BranchViewModel;
  readonly branches: readonly BranchViewModel[];
  readonly actions: readonly BranchAction[];
}

export function BranchActions({ selected, branches, actions }: BranchActionsProps) {
  const [other, setOther] = useState(() => defaultComparisonBranch(branches, selected.id));
  const descendantCount = countDescendants(branches, selected.id);
  const descendants = descendantCount === 1 ? 'one that leaves' : `${descendantCount} that leave`;
  const [go, rename, compare, remove] = actions as readonly [BranchAction, BranchAction, BranchAction, BranchAction];
  const comparable = branches.filter((b) => b.id !== selected.id);
  const compareTarget = comparable.some((b) => b.id === other) ? other : (comparable[0]?.id ?? null);
  return (
    <div className="kit-row-wrap" role="group" aria-label={`What can be done with “${selected.name}”`}>
      <BranchActionButton action={go} />
      <BranchActionButton action={rename} />
      <BranchActionButton action={remove} label={descendantCount > 0 ? `Remove with ${descendants} it` : undefined} />
      <span className="tree-compare">
        <BranchActionButton
          action={compareTarget === null ? compare : { ...compare, run: () => void compareBranches(selected.id, compareTarget) }}
        />
        {compareTarget !== null && (
          <Select
            bare
            label="Compare with"
            value={String(compareTarget)}
            options={comparable.map((b) => ({ value: String(b.id), label: `with “${b.name}”` }))}
            onChange={(value) => setOther(Number(value))}
          />
        )}
      </span>
      <p className="tree-keys">Arrow keys walk the tree. Enter goes to a branch, F2 renames it, C compares it, Delete removes it.</p>
    </div>
  );
}

function BranchActionButton({ action, label }: { readonly action: BranchAction; readonly label?: string | undefined }) {
  const { label: name, icon, description, look } = ACTION_BUTTONS[action.name];
  return (
    <Button
      icon={icon}
      variant={look}
      size="sm"
      aria-disabled={action.disabledReason !== null || undefined}
      tooltip={action.disabledReason ?? `${description}.`}
      onClick={() => action.disabledReason === null && action.run()}
    >
      {label ?? name}
    </Button>
  );
}
