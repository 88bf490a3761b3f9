// What the board's log says, apart from its layout. The drawing, its description and the figure for print share it.
import { protocolUiTextsOf } from '../../sim/protocol-catalog.ts';
import type { CheckpointContents, LogCellViewModel, LogViewModel } from '../frame.ts';
import { EMPTY_CELL, formatCheckpointValues, isKnownChosen, spellOutCell } from '../labels.ts';
import { isViolationAhead } from './board-frame.ts';
import type { BoardScene } from './board-scene.ts';
import type { Takeover } from './step.ts';
import { capitalize, formatNodeList, formatWordList, type NodeId, type Slot } from '../../../base/index.ts';

export const boardLogOf = ({ frame }: Pick<BoardScene, 'frame'>): LogViewModel => frame.board?.log ?? frame.log;

/** Returns a node's cell, or the global view's for a `node` of null. At a takeover, a node that has promised shows what it reported. */
export function cellAt(log: LogViewModel, node: NodeId | null, slot: Slot, takeover?: Takeover): LogCellViewModel {
  const current = (node === null ? log.truth : log.rows.find((row) => row.node === node)?.cells)?.[slot - log.first] ?? EMPTY_CELL;
  const report = takeover?.reports.find((r) => r.node === node);
  if (report === undefined || slot < takeover!.firstSlot || current.state === 'folded') return current;
  return report.votes.find((vote) => vote.slot === slot)?.cell ?? EMPTY_CELL;
}

export interface SlotMark {
  readonly kind: 'conflict' | 'members';
  readonly slot: Slot;
  readonly text: string;
}

/** Returns the marks of `slots`: first the conflicts and a violation, then the membership changes. All would answer a question. */
export function findSlotMarks(scene: Pick<BoardScene, 'frame' | 'hidesAnswers'>, slots: readonly Slot[]): SlotMark[] {
  if (scene.hidesAnswers === true) return [];
  const log = boardLogOf(scene);
  const t = protocolUiTextsOf(scene.frame.config);
  const violation = isViolationAhead(scene.frame) ? null : (scene.frame.violation ?? scene.frame.missedViolation);
  const conflicts = slots.flatMap((slot): SlotMark[] => {
    if (violation?.slot === slot) return [{ kind: 'conflict', slot, text: violation.says }];
    const cells = [null, ...log.rows.map(({ node }) => node)].map((node) => cellAt(log, node, slot));
    const values = [...new Set(cells.filter(isKnownChosen).map(spellOutCell))];
    const text = `Conflict ${t.inSlot} ${slot}: ${formatWordList(values)} are taken as ${t.chosen}.`;
    return values.length > 1 ? [{ kind: 'conflict', slot, text }] : [];
  });
  const changes = (log.members ?? []).slice(1).map(({ from, members }): SlotMark => {
    return { kind: 'members', slot: from, text: `From ${t.slot} ${from}, the members are ${formatNodeList(members)}.` };
  });
  return [...conflicts, ...changes.filter(({ slot }) => slots.includes(slot)).reverse()];
}

/** Returns a sentence with the contents of a node's checkpoint, or '' if the node has none. */
export function describeCheckpoint(scene: Pick<BoardScene, 'frame'>, node: NodeId): string {
  const t = protocolUiTextsOf(scene.frame.config);
  const checkpoint = boardLogOf(scene).rows.find((row) => row.node === node)?.checkpoint;
  return checkpoint === undefined
    ? ''
    : `${capitalize(t.checkpoint)} of n${node}, up to ${t.slot} ${checkpoint.index}${checkpoint.isUnsynced ? ', before fsync' : ''}: ${formatCheckpointValues(checkpoint)}.`;
}

/** Returns the checkpoint that a message of the step carries. The step's node has just sent or installed it. */
export function findCarriedCheckpoint(scene: Pick<BoardScene, 'frame' | 'step'>, messageId: number): CheckpointContents | undefined {
  const claim = scene.step?.claims.find((c) => c.kind === 'checkpoint-sent' || c.kind === 'checkpoint-installed');
  if (claim?.messages.some(({ id }) => id === messageId) !== true) return undefined;
  return boardLogOf(scene).rows.find(({ node, checkpoint }) => node === claim.node && checkpoint?.index === claim.slot)?.checkpoint;
}

export function describeBoardLog(scene: Pick<BoardScene, 'frame' | 'step' | 'hidesAnswers'>): string[] {
  const t = protocolUiTextsOf(scene.frame.config);
  const log = boardLogOf(scene);
  const slots = log.truth.map((_, i) => log.first + i);
  const describeCell = ({ slot, cell }: { slot: Slot; cell: LogCellViewModel }): string =>
    `${t.slot} ${slot}: ${spellOutCell(cell)}${cell.ballot === null ? '' : `, ${t.nameBallot(cell.ballot.text)}`}${isKnownChosen(cell) ? `, ${t.chosen}` : cell.state === 'written' ? ', before fsync' : ''}`;
  const describeRow = (title: string, cells: readonly { slot: Slot; cell: LogCellViewModel }[]): string =>
    `${title}: ${cells.flatMap((item) => (item.cell.text === '' ? [] : describeCell(item))).join('; ') || 'nothing'}.`;
  const cellsOf = (node: NodeId) => slots.map((slot) => ({ slot, cell: cellAt(log, node, slot) }));
  const takeover = scene.step?.takeover;
  const rows =
    takeover === undefined
      ? log.rows.map(({ node }) => describeRow(`Log of n${node}`, cellsOf(node)))
      : [
          ...takeover.reports.map(({ node, votes }) => describeRow(`n${node} reported`, votes)),
          ...takeover.proposals.map((proposal) => describeRow(`n${takeover.leader} proposes`, [proposal])),
        ];
  const checkpoints = log.rows.map(({ node }) => describeCheckpoint(scene, node)).filter(Boolean);
  return [...rows, ...checkpoints, ...findSlotMarks(scene, slots).map(({ text }) => text)];
}
