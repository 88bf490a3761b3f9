// Describes the board's log in sentences, for screen readers and as the alt text of images.
import { capitalize, formatDuration, nameRange, nodeName, sameJson, type NodeId, type Slot, type Terms } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { describeBrackets } from '../bracket.ts';
import type { DiskCell, DiskContents, StoredPromise } from '../disk-contents.ts';
import type { CheckpointContents, Frame, LogCellViewModel, NodeViewModel } from '../frame.ts';
import { formatCheckpointValues, isKnownChosen, nameCellContent } from '../labels.ts';
import { MAX_BOARD_COLUMNS, type BoardLog } from './board-frame.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import { hides } from './conclusions.ts';
import { listValueWordings } from './draw-cell.ts';
import { chosenCellAt, diskContentsOf, findSlotMarks, foldedLogOf, shownCellAt } from './log-content.ts';
import { withRestoredMemory } from './replay-state.ts';
import { lastSlotOfColumn, toColumnNumber, toColumnSlot } from './no-op-range.ts';

const nameEntry = (cell: LogCellViewModel, t: Terms): string =>
  cell.ballot === null ? nameCellContent(cell) : `${nameCellContent(cell)}, ${t.nameBallot(cell.ballot.text)}`;

/** Returns the facts about a cell that its entry and state leave out. */
export function listCellDetails(cell: DiskCell, t: Terms): string[] {
  const change =
    cell.state === 'folded' ? `the ${t.checkpoint.singular} will replace` : `fsync will ${cell.text === '' ? 'delete' : 'replace'}`;
  return [
    cell.isUnsynced && isKnownChosen(cell) && 'before fsync',
    cell.isDamaged && 'damaged',
    cell.replaced && `${change} ${nameEntry(cell.replaced, t)}`,
    cell.lost && `the crash erased ${nameEntry(cell.lost, t)}`,
  ].filter((detail) => typeof detail === 'string');
}

/** Returns a text such as `y=2, ballot 2.n2, chosen`, or '' for a cell without content. */
function describeCellContent(cell: DiskCell, t: Terms): string {
  const state = isKnownChosen(cell) ? t.choose.participle : cell.state === 'written' ? 'before fsync' : cell.state === 'gap' ? 'gap' : '';
  return [nameEntry(cell, t), state, ...listCellDetails(cell, t)].filter(Boolean).join(', ');
}

/** Names a cell of the board's grid, as in `n1, slot 2: y=2, ballot 2.n2, chosen`. A `node` of null is the global view. */
export function describeGridCell(frame: Frame, log: BoardLog, node: NodeId | null, slot: Slot): string {
  const t = termsOf(frame.config);
  const cell = node === null ? chosenCellAt({ frame }, log, slot) : shownCellAt({ step: null }, log, node, slot);
  const content = describeCellContent(cell, t) || (cell.state === 'folded' ? `in a ${t.checkpoint.singular}` : 'empty');
  return `${node === null ? 'Global view' : nodeName(node)}, ${nameRange(t.slot, slot, lastSlotOfColumn(log, slot))}: ${content}`;
}

interface ColumnCell {
  readonly slot: Slot;
  /** The last slot, if the cell stands for a range. */
  readonly last?: Slot;
  readonly cell: DiskCell;
}

/** Joins the cells of a takeover into ranges, where more equal no-ops follow each other than the board has columns. */
function joinNoOps(cells: readonly ColumnCell[]): ColumnCell[] {
  const runs: ColumnCell[][] = [];
  for (const next of cells) {
    const previous = runs.at(-1)?.at(-1);
    if (next.cell.noop && previous?.slot === next.slot - 1 && sameJson(previous.cell, next.cell)) runs.at(-1)!.push(next);
    else runs.push([next]);
  }
  return runs.flatMap((run) => {
    const { slot, cell } = run[0]!;
    return run.length > MAX_BOARD_COLUMNS ? { slot, last: run.at(-1)!.slot, cell: { ...cell, noOpCount: run.length } } : run;
  });
}

function describeCells(title: string, cells: readonly ColumnCell[], t: Terms): string {
  const described = cells.flatMap(({ slot, last = slot, cell }) => {
    const content = describeCellContent(cell, t);
    return content === '' ? [] : `${nameRange(t.slot, slot, last)}: ${content}`;
  });
  return `${title}: ${described.join('; ') || 'nothing'}.`;
}

export function describeCheckpoint(node: NodeId, checkpoint: CheckpointContents, t: Terms): string {
  const contents = checkpoint.keyCount === 0 ? '' : `: ${formatCheckpointValues(checkpoint)}`;
  return `${capitalize(t.checkpoint.singular)} of ${nodeName(node)}, up to ${t.slot.singular} ${checkpoint.index}${checkpoint.isUnsynced ? ', before fsync' : ''}${contents}.`;
}

function describeDiskAndMemory(node: NodeViewModel, contents: DiskContents, t: Terms): string {
  const { disk, values } = node;
  const namePromise = ({ ballot, votedFor }: StoredPromise): string =>
    votedFor === undefined
      ? `${t.promised.label} ${ballot.text}`
      : `${t.nameBallot(ballot.text)}${votedFor === 0 ? '' : `, voted for ${nodeName(votedFor)}`}`;
  const facts = [
    contents.syncedPromise && namePromise(contents.syncedPromise),
    contents.unsyncedPromise && `${namePromise(contents.unsyncedPromise)}, before fsync`,
    disk.sync && `an fsync of ${formatDuration(disk.sync.dueAt - disk.sync.began)} is running`,
    disk.stallMicros && `the next fsync stalls for ${formatDuration(disk.stallMicros)}`,
    disk.failsNextSync && 'an fsync will fail',
    disk.unwritten && 'a failed fsync has left records unwritten',
    disk.full && 'full',
    contents.hasDamagedRecord && 'damaged',
    disk.replay && 'being replayed',
  ].filter(Boolean);
  const state = isNodeDown(node) ? 'lost' : values && (listValueWordings(values.first, values.count)[0] ?? 'empty');
  return `Disk of ${nodeName(node.id)}: ${facts.join('; ') || t.promised.none}.${state === undefined ? '' : ` State in memory: ${state}.`}`;
}

/** Leaves out the rows of a board that offers "Why?", because its grid names each cell. */
export function describeBoardLog(
  scene: Pick<BoardScene, 'frame' | 'step' | 'hidden' | 'newLeader' | 'canAsk' | 'highlight'>,
  log: BoardLog = foldedLogOf(scene),
): string[] {
  const t = termsOf(scene.frame.config);
  const slots = log.truth.map((_, i) => log.first + i).filter((slot) => toColumnSlot(log, toColumnNumber(log, slot)) === slot);
  const describeRow = (title: string, cellIn: (slot: Slot) => DiskCell): string[] =>
    scene.canAsk === true
      ? []
      : [
          describeCells(
            title,
            slots.map((slot) => ({ slot, last: lastSlotOfColumn(log, slot), cell: cellIn(slot) })),
            t,
          ),
        ];
  const takeover = scene.step?.takeover;
  const rows = scene.frame.nodes.flatMap((node) => {
    const contents = diskContentsOf(log, node);
    const report = takeover?.reports.find((candidate) => candidate.node === node.id);
    return [
      describeDiskAndMemory(withRestoredMemory(scene, node), contents, t),
      ...(contents.checkpoint === null ? [] : [describeCheckpoint(node.id, contents.checkpoint, t)]),
      ...(report === undefined
        ? describeRow(`Log of ${nodeName(node.id)}`, (slot) => shownCellAt(scene, log, node.id, slot))
        : [describeCells(`${nodeName(node.id)} reported`, joinNoOps(report.votes), t)]),
    ];
  });
  return [
    ...rows,
    ...(takeover === undefined
      ? []
      : joinNoOps(takeover.proposals).map((proposal) => describeCells(`${nodeName(takeover.leader)} proposes`, [proposal], t))),
    ...(hides(scene, 'chosen') ? [] : describeRow('Global view', (slot) => chosenCellAt(scene, log, slot))),
    ...describeBrackets(scene.frame, log.first, log.first + log.count - 1),
    ...findSlotMarks(scene, slots, log).map(({ text }) => text),
  ];
}
