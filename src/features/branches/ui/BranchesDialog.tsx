// Dialog with the run's branch tree, and actions on the selected branch.
import { CornerDownLeft, GitCompareArrows, Pencil, Trash2, OctagonAlert, Undo2 } from 'lucide-react';
import { useEffect, useState, useRef, type KeyboardEvent, type RefObject } from 'react';
import { Chip } from '../../../ui/kit/Chip.tsx';
import { BRANCH_RESTORE_LIMIT, removeBranch, renameBranch, restoreBranch, switchBranch } from '../../../ui/state/controls/actions.ts';
import { compareBranches } from '../state/compare-branches.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import type { BranchViewModel } from '../../../runtime/host/protocol.ts';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { Button, type ButtonProps } from '../../../ui/kit/Button.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { Select } from '../../../ui/kit/ChoiceControls.tsx';
import {
  defaultComparisonBranch,
  layoutBranchTree,
  countDescendants,
  describeBranchRange,
  findRowForNavigationKey,
  type BranchTreeRow,
} from './tree-layout.ts';
import { formatTime, pluralize } from '../../../base/index.ts';
import { RenameField } from '../../../ui/panels/timeline/RenameField.tsx';
import { usePermission } from '../../../ui/state/page/permissions.ts';
import './branches.css';

/** An action on the selected branch. `key` is its shortcut in the tree. `disabledReason` is null if the action is available. */
interface BranchAction {
  readonly key: string;
  readonly disabledReason: string | null;
  readonly run: () => void;
}

type BranchActions = Readonly<Record<'go' | 'rename' | 'compare' | 'remove', BranchAction>>;

interface BranchButtonsProps {
  readonly selected: BranchViewModel;
  readonly branches: readonly BranchViewModel[];
  readonly actions: BranchActions;
}

function BranchButtons({ selected, branches, actions: { go, rename, compare, remove } }: BranchButtonsProps) {
  const [other, setOther] = useState(() => defaultComparisonBranch(branches, selected.id));
  const descendants = countDescendants(branches, selected.id);
  const comparable = branches.filter((b) => b.id !== selected.id);
  const compareTarget = comparable.some((b) => b.id === other) ? other : (comparable[0]?.id ?? null);
  const compareWithTarget = { ...compare, run: () => void compareBranches(selected.id, compareTarget!) };
  return (
    <div className="kit-row-wrap" role="group" aria-label={`Actions for “${selected.name}”`}>
      <ActionButton action={go} icon={CornerDownLeft} variant="primary" tooltip="Shows the end of this branch.">
        Go to branch
      </ActionButton>
      <ActionButton action={rename} icon={Pencil} tooltip="Renames this branch.">
        Rename
      </ActionButton>
      <ActionButton action={remove} icon={Trash2} variant="danger" tooltip={`You can restore it here ${BRANCH_RESTORE_LIMIT}.`}>
        {descendants > 0 ? `Delete with ${pluralize(descendants, 'sub-branch', 'sub-branches')}` : 'Delete'}
      </ActionButton>
      <span className="tree-compare">
        <ActionButton action={compareWithTarget} icon={GitCompareArrows} tooltip="Shows both branches side by side.">
          Compare
        </ActionButton>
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

/** A disabled action gives the reason in its tooltip. */
function ActionButton({ action: { disabledReason, run }, tooltip, ...rest }: ButtonProps & { readonly action: BranchAction }) {
  if (disabledReason !== null) return <Button {...rest} size="sm" aria-disabled tooltip={disabledReason} />;
  return <Button {...rest} size="sm" tooltip={tooltip} onClick={run} />;
}

const DESCRIPTION =
  'An action in the past starts a new branch, and the original is kept. Each line runs from a branch’s fork to its last event.';

export function BranchesDialog() {
  return (
    <Dialog title="Branches" width="wide" text={DESCRIPTION}>
      <div className="branches-view">
        <BranchTreeView />
      </div>
    </Dialog>
  );
}

/** One row per branch, with a line from its fork time to its tip and a summary of its actions. */
function BranchTreeView() {
  const branches = useRunState((s) => s.run?.branches) ?? [];
  const readOnly = !usePermission('mayEditRun');
  const canRestore = useRunState((s) => s.run?.deletedBranch !== undefined);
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
  const select = (branch: BranchViewModel): void => {
    setRenaming(false);
    setSelectedId(branch.id);
  };
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (event.key === 'z' && (event.ctrlKey || event.metaKey) && canRestore && !renaming) return void restoreBranch();
    const next = findRowForNavigationKey(rows, rows.find((r) => r.branch === selected)!.row, event.key);
    const action = Object.values(actions).find((a) => a.key === event.key);
    if (next !== null) select(next.branch);
    else if (action?.disabledReason === null) action.run();
    if (next !== null || action !== undefined || event.key.startsWith('Arrow')) event.preventDefault();
  };
  return (
    <>
      <div className="kit-table-frame tree">
        <div className="tree-times mono" aria-hidden>
          <span>0</span>
          <span>{formatTime(Math.max(...branches.map((b) => b.tipAt)))} ms</span>
        </div>
        <div ref={focusSelectedRow} className="tree-rows" role="tree" aria-label="Branches" onKeyDown={handleKeyDown}>
          <TreeLines rows={rows} selected={selected.id} />
          {rows.map((row) => (
            <BranchRow
              key={row.branch.id}
              row={row}
              range={describeBranchRange(row, rows)}
              selected={row.branch === selected}
              onSelect={select}
              onRenamed={renaming && row.branch === selected ? finishRename : null}
            />
          ))}
        </div>
      </div>
      {rows.length === 1 && (
        <p className="tree-alone">
          This run has only one branch. To create another, step back and perform an action, such as crashing a node.
        </p>
      )}
      <BranchButtons key={selected.id} selected={selected} branches={branches} actions={actions} />
      <DeletedBranch />
    </>
  );
}

function DeletedBranch() {
  const name = useRunState((s) => s.run?.deletedBranch?.name);
  if (name === undefined) return null;
  return (
    <div className="kit-row-wrap">
      <Status>{`“${name}” was deleted.`}</Status>
      <Button
        size="sm"
        icon={Undo2}
        tooltip="Restores it with its sub-branches, lecture steps and notes."
        onClick={() => void restoreBranch()}
      >
        Restore
      </Button>
    </div>
  );
}

function actionsFor(b: BranchViewModel, branches: readonly BranchViewModel[], readOnly: boolean, rename: () => void): BranchActions {
  const locked = readOnly ? 'The run is open in another tab, so it is read-only in this tab.' : null;
  const other = defaultComparisonBranch(branches, b.id);
  const alone = other === null ? 'There is no other branch to compare with.' : null;
  const first = b.parent === null ? 'The first branch cannot be deleted, because all others fork from it.' : null;
  return {
    go: { key: 'Enter', disabledReason: b.current ? 'This is the current branch.' : null, run: () => void switchBranch(b.id) },
    rename: { key: 'F2', disabledReason: locked, run: rename },
    compare: { key: 'c', disabledReason: alone, run: () => void compareBranches(b.id, other!) },
    remove: { key: 'Delete', disabledReason: locked ?? first, run: () => void removeBranch(b.id) },
  };
}

interface BranchRowProps {
  readonly row: BranchTreeRow;
  readonly range: string;
  readonly selected: boolean;
  readonly onSelect: (branch: BranchViewModel) => void;
  /** Null unless the branch is being renamed. */
  readonly onRenamed: ((name: string | null) => void) | null;
}

function BranchRow({ row: { branch, depth }, range, selected, onSelect, onRenamed }: BranchRowProps) {
  const element = useFocusWhenSelected(selected && onRenamed === null);
  return (
    <div
      ref={element}
      className="tree-row"
      role="treeitem"
      aria-level={depth + 1}
      aria-selected={selected}
      aria-current={branch.current || undefined}
      tabIndex={selected ? 0 : -1}
      data-branch={branch.id}
      onClick={() => onSelect(branch)}
      onDoubleClick={() => void switchBranch(branch.id)}
    >
      <span className="tree-words">
        {onRenamed !== null ? <RenameField name={branch.name} onDone={onRenamed} /> : <BranchLabel branch={branch} />}
        <span className="kit-fine-print tree-note">{range}</span>
      </span>
    </div>
  );
}

function BranchLabel({ branch: { name, did, acts, current, stops } }: { readonly branch: BranchViewModel }) {
  return (
    <span className="tree-name">
      <b>{name}</b>
      {current && <Chip>current</Chip>}
      {did !== '' && did !== name && <span className="kit-note">{did}</span>}
      {acts > 0 && <span className="kit-note">{pluralize(acts, 'action')}</span>}
      {stops !== null && (
        <Chip tone="bad" icon={OctagonAlert}>
          {stops === 'violation' ? 'invariant violated' : 'halted'}
        </Chip>
      )}
    </span>
  );
}

/** Focuses the selected row one animation frame after mounting, once the dialog has set its own initial focus. */
function focusSelectedRow(tree: HTMLDivElement): () => void {
  const frameId = requestAnimationFrame(() => tree.querySelector<HTMLElement>('[tabindex="0"]')?.focus());
  return () => cancelAnimationFrame(frameId);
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
      {rows.map(({ branch, row, parentRow, forkFraction, tipFraction }) => (
        <span key={branch.id} data-current={branch.current || undefined} data-chosen={branch.id === selected || undefined}>
          {parentRow !== null && (
            <i
              className="tree-stem"
              style={{ left: xPosition(forkFraction), top: yPosition(parentRow), height: `calc(${row - parentRow} * var(--tree-row))` }}
            />
          )}
          <i
            className="tree-line"
            style={{ left: xPosition(forkFraction), top: yPosition(row), width: `${(tipFraction - forkFraction) * 94}%` }}
          />
          {parentRow !== null && <i className="tree-fork" style={{ left: xPosition(forkFraction), top: yPosition(row) }} />}
          <i className="tree-end" data-stops={branch.stops ?? undefined} style={{ left: xPosition(tipFraction), top: yPosition(row) }} />
        </span>
      ))}
    </div>
  );
}
