// Dialog with the run's branch tree, actions on the selected branch, and a comparison of two branches.
import { CornerDownLeft, GitCompareArrows, Pencil, Trash2, OctagonAlert, type LucideIcon } from 'lucide-react';
import { useEffect, useState, useRef, type KeyboardEvent, type RefObject } from 'react';
import { removeBranch, renameBranch, switchBranch } from '../../../ui/state/actions.ts';
import { compareBranches, stopBranchComparison, useBranchComparison } from '../state/branch-comparison.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import type { BranchViewModel } from '../../../runtime/host/protocol.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Button, Chip, type ButtonProps } from '../../../ui/kit/Button.tsx';
import { Select } from '../../../ui/kit/Field.tsx';
import { BranchComparisonView } from './BranchComparisonView.tsx';
import {
  defaultComparisonBranch,
  layoutBranchTree,
  countDescendants,
  describeBranchRange,
  findRowForNavigationKey,
} from './tree-layout.ts';
import type { BranchTreeRow } from './tree-layout.ts';
import { formatInteger, formatTime } from '../../../base/index.ts';
import { RenameField } from '../../../ui/panels/timeline/RenameField.tsx';
import './branches.css';

const ACTION_BUTTONS: Readonly<
  Record<BranchAction['name'], { label: string; icon: LucideIcon; description: string; look: NonNullable<ButtonProps['variant']> }>
> = {
  go: { label: 'Go to branch', icon: CornerDownLeft, description: 'Shows the end of this branch', look: 'primary' },
  rename: { label: 'Rename', icon: Pencil, description: 'Renames this branch', look: 'plain' },
  compare: {
    label: 'Compare',
    icon: GitCompareArrows,
    description: 'Shows where two branches diverge, and the outcome of each',
    look: 'plain',
  },
  remove: { label: 'Delete', icon: Trash2, description: 'You can undo this until you delete another branch', look: 'danger' },
};

interface BranchActionsProps {
  readonly selected: BranchViewModel;
  readonly branches: readonly BranchViewModel[];
  readonly actions: readonly BranchAction[];
}

/** Action buttons for the branch selected in the tree. A disabled action gives the reason in its tooltip. */
function BranchActions({ selected, branches, actions }: BranchActionsProps) {
  const [other, setOther] = useState(() => defaultComparisonBranch(branches, selected.id));
  const descendantCount = countDescendants(branches, selected.id);
  const descendants = descendantCount === 1 ? '1 sub-branch' : `${descendantCount} sub-branches`;
  const [go, rename, compare, remove] = actions as readonly [BranchAction, BranchAction, BranchAction, BranchAction];
  const comparable = branches.filter((b) => b.id !== selected.id);
  const compareTarget = comparable.some((b) => b.id === other) ? other : (comparable[0]?.id ?? null);
  return (
    <div className="kit-row-wrap" role="group" aria-label={`Actions for “${selected.name}”`}>
      <BranchActionButton action={go} />
      <BranchActionButton action={rename} />
      <BranchActionButton action={remove} label={descendantCount > 0 ? `Delete with ${descendants}` : undefined} />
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
      <p className="kit-fine-print tree-keys">
        Arrow keys select a branch. Enter opens it, F2 renames it, C compares it, and Delete deletes it.
      </p>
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

const NO_BRANCHES: readonly BranchViewModel[] = [];
const DESCRIPTION =
  'An action in the past starts a new branch, and the original is kept. Each line runs from a branch’s fork to its last event.';

export function BranchesDialog() {
  const comparing = useBranchComparison();
  useEffect(() => stopBranchComparison, []);
  const title = comparing.state === 'idle' ? 'Branches' : 'Branch comparison';
  return (
    <Dialog title={title} width="wide" text={comparing.state === 'idle' ? DESCRIPTION : undefined}>
      <div className="branches-view">
        {comparing.state === 'idle' ? <BranchTreeView /> : <BranchComparisonView comparing={comparing} />}
      </div>
    </Dialog>
  );
}

function BranchTreeView() {
  const branches = useRunState((s) => s.run?.branches ?? NO_BRANCHES);
  const readOnly = useRunState((s) => s.run?.readOnly ?? true);
  const [selectedId, setSelectedId] = useState<number | null>(null);
  const [renaming, setRenaming] = useState(false);
  const rows = layoutBranchTree(branches);
  // Fall back to the current branch if the selected branch was deleted.
  const selected = branches.find((b) => b.id === selectedId) ?? branches.find((b) => b.current) ?? branches[0];
  if (selected === undefined) return null;
  const actions = actionsFor(selected, branches, readOnly, () => setRenaming(true));
  const finishRename = (name: string | null): void => {
    setRenaming(false);
    if (name !== null) void renameBranch(selected.id, name);
  };
  return (
    <>
      <BranchTree
        rows={rows}
        selected={selected.id}
        renaming={renaming}
        onSelect={(id) => {
          setRenaming(false);
          setSelectedId(id);
        }}
        onKey={(key) => {
          const action = actions.find((a) => a.key === key);
          if (action !== undefined && action.disabledReason === null) action.run();
          return action !== undefined;
        }}
        onRenamed={finishRename}
      />
      {rows.length === 1 && (
        <p className="tree-alone">
          This run has only one branch. To create another, step back and perform an action, such as crashing a node.
        </p>
      )}
      <BranchActions key={selected.id} selected={selected} branches={branches} actions={actions} />
    </>
  );
}

/** An action on a branch. `key` is its shortcut in the tree. `disabledReason` is null if the action is available. */
interface BranchAction {
  readonly name: 'go' | 'rename' | 'compare' | 'remove';
  readonly key: string;
  readonly disabledReason: string | null;
  readonly run: () => void;
}

function actionsFor(
  b: BranchViewModel,
  branches: readonly BranchViewModel[],
  readOnly: boolean,
  rename: () => void,
): readonly BranchAction[] {
  const locked = readOnly ? 'The run is open in another tab, so it is read-only in this tab.' : null;
  const other = defaultComparisonBranch(branches, b.id);
  return [
    { name: 'go', key: 'Enter', disabledReason: b.current ? 'This is the current branch.' : null, run: () => void switchBranch(b.id) },
    { name: 'rename', key: 'F2', disabledReason: locked, run: rename },
    {
      name: 'compare',
      key: 'c',
      disabledReason: other === null ? 'There is no other branch to compare with.' : null,
      run: () => void (other !== null && compareBranches(b.id, other)),
    },
    {
      name: 'remove',
      key: 'Delete',
      disabledReason: locked ?? (b.parent === null ? 'The first branch cannot be deleted, because all others fork from it.' : null),
      run: () => void removeBranch(b.id),
    },
  ];
}

// Draws the branch tree: one row per branch, with a line from its fork time to its tip and a summary of its actions. Arrow keys navigate,
// and Enter switches to a branch.
interface BranchTreeProps {
  readonly rows: readonly BranchTreeRow[];
  /** ID of the selected branch. */
  readonly selected: number;
  readonly renaming: boolean;
  readonly onSelect: (branch: number) => void;
  /** Handles the shortcuts of the action buttons. Returns whether the key was handled. */
  readonly onKey: (key: string) => boolean;
  readonly onRenamed: (name: string | null) => void;
}

function BranchTree({ rows, selected, renaming, onSelect, onKey, onRenamed }: BranchTreeProps) {
  const end = Math.max(0, ...rows.map((r) => r.branch.tipAt));
  const handleKeyDown = (event: KeyboardEvent): void => {
    const selectedIndex = rows.findIndex((r) => r.branch.id === selected);
    const next = findRowForNavigationKey(rows, selectedIndex, event.key);
    if (next !== null) onSelect(next.branch.id);
    if (next === null && !onKey(event.key) && !event.key.startsWith('Arrow')) return;
    event.preventDefault();
  };
  const tree = useInitialFocus();
  return (
    <div className="kit-table-frame tree">
      <div className="tree-times mono" aria-hidden>
        <span>0</span>
        <span>{formatTime(end)} ms</span>
      </div>
      <div ref={tree} className="tree-rows" role="tree" aria-label="Branches" onKeyDown={handleKeyDown}>
        <TreeLines rows={rows} selected={selected} />
        {rows.map((row) => (
          <BranchRow
            key={row.branch.id}
            row={row}
            rows={rows}
            selected={row.branch.id === selected}
            renaming={renaming && row.branch.id === selected}
            onSelect={onSelect}
            onRenamed={onRenamed}
          />
        ))}
      </div>
    </div>
  );
}

interface BranchRowProps extends Pick<BranchTreeProps, 'rows' | 'onSelect' | 'renaming' | 'onRenamed'> {
  readonly row: BranchTreeRow;
  readonly selected: boolean;
}

function BranchRow({ row, rows, selected, renaming, onSelect, onRenamed }: BranchRowProps) {
  const { branch, depth } = row;
  const element = useFocusWhenSelected(selected && !renaming);
  return (
    <div
      ref={element}
      className="tree-row"
      role="treeitem"
      aria-level={depth + 1}
      aria-selected={selected}
      aria-current={branch.current || undefined}
      aria-label={`${branch.name}. ${branch.current ? 'Shown. ' : ''}${branch.did === '' ? '' : `${branch.did}. `}${describeBranchRange(row, rows)}`}
      tabIndex={selected ? 0 : -1}
      data-branch={branch.id}
      onClick={() => onSelect(branch.id)}
      onDoubleClick={() => void switchBranch(branch.id)}
    >
      <span className="tree-words">
        {renaming ? <RenameField name={branch.name} onDone={onRenamed} /> : <BranchLabel row={row} />}
        <span className="kit-fine-print tree-note">{describeBranchRange(row, rows)}</span>
      </span>
    </div>
  );
}

function BranchLabel({ row: { branch } }: { readonly row: BranchTreeRow }) {
  const { name, did, acts, current, stops } = branch;
  return (
    <span className="tree-name">
      <b>{name}</b>
      {current && <Chip>current</Chip>}
      {did !== '' && did !== name && <span className="kit-note">{did}</span>}
      {acts > 0 && <span className="kit-note">{acts === 1 ? '1 action' : `${formatInteger(acts)} actions`}</span>}
      {stops !== null && (
        <Chip tone="bad" icon={OctagonAlert}>
          {stops === 'violation' ? 'invariant violated' : 'halted'}
        </Chip>
      )}
    </span>
  );
}

/** Focuses the selected row one animation frame after mounting, once the dialog has set its own initial focus. */
function useInitialFocus(): RefObject<HTMLDivElement | null> {
  const tree = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const frameId = requestAnimationFrame(() => tree.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus());
    return () => cancelAnimationFrame(frameId);
  }, []);
  return tree;
}

/** Scrolls the selected row into view, and focuses it only if focus is already inside the tree. */
function useFocusWhenSelected(selected: boolean): RefObject<HTMLDivElement | null> {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const row = element.current;
    if (!selected || row === null) return;
    row.scrollIntoView({ block: 'nearest' });
    if (row.parentElement?.contains(document.activeElement) === true) row.focus({ preventScroll: true });
  }, [selected]);
  return element;
}

/** Positions use percentages and row heights, so no DOM measurement is needed. */
const xPosition = (fraction: number): string => `${2 + fraction * 94}%`;
const yPosition = (row: number): string => `calc((${row} + 0.5) * var(--tree-row))`;

function TreeLines({ rows, selected }: { readonly rows: readonly BranchTreeRow[]; readonly selected: number }) {
  return (
    <div className="tree-lines" aria-hidden>
      {rows.map(({ branch, row, parentRow, from, to }) => (
        <span key={branch.id} data-current={branch.current || undefined} data-chosen={branch.id === selected || undefined}>
          {parentRow !== null && (
            <i
              className="tree-stem"
              style={{ left: xPosition(from), top: yPosition(parentRow), height: `calc(${row - parentRow} * var(--tree-row))` }}
            />
          )}
          <i className="tree-line" style={{ left: xPosition(from), top: yPosition(row), width: `${(to - from) * 94}%` }} />
          {parentRow !== null && <i className="tree-fork" style={{ left: xPosition(from), top: yPosition(row) }} />}
          <i className="tree-end" data-stops={branch.stops ?? undefined} style={{ left: xPosition(to), top: yPosition(row) }} />
        </span>
      ))}
    </div>
  );
}
