// What the board's log says, apart from its layout. The drawing, its description and the figure for print share it.
import { protocolInfoOf, termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { LogCellViewModel, LogViewModel, NodeViewModel } from '../frame.ts';
import { EMPTY_CELL, isKnownChosen, LOG_GAP_CELL, spellOutCell } from '../labels.ts';
import { isViolationAhead, type BoardLog } from './board-frame.ts';
import type { BoardScene } from './board-scene.ts';
import type { Takeover } from './step.ts';
import { formatNodeList, formatWordList, type NodeId, type Slot, formatInSlot } from '../../../base/index.ts';
import { hides } from './conclusions.ts';
import type { DiskCell, DiskContents } from '../disk-contents.ts';

export const boardLogOf = ({ frame }: Pick<BoardScene, 'frame'>): LogViewModel => frame.board?.log ?? frame.log;

/** Returns the log with a range of no-ops in one column, if it has one. A takeover and a highlight are about single slots. */
export function foldedLogOf(scene: Pick<BoardScene, 'frame' | 'step' | 'highlight'>): BoardLog {
  const needsSingleSlots = scene.step?.takeover !== undefined || (scene.highlight?.slots.length ?? 0) > 0;
  return (needsSingleSlots ? undefined : scene.frame.board?.foldedLog) ?? boardLogOf(scene);
}

/** The table of promises stays while the new leader's first messages travel. After that, it would hide what the nodes write. */
export function withoutOutdatedTakeover(scene: BoardScene): BoardScene {
  if (scene.step?.takeover === undefined || scene.frame.at <= scene.step.at) return scene;
  const { takeover: _, ...step } = scene.step;
  const { at, config } = scene.frame;
  return at < step.at + config.delayMicros - config.jitterMicros ? scene : { ...scene, step };
}

/** Returns a node's cell, or the global view's for a `node` of null. At a takeover, a node that has promised shows what it reported. */
export function cellAt(log: LogViewModel, node: NodeId | null, slot: Slot, takeover?: Takeover): LogCellViewModel {
  const current = (node === null ? log.truth : log.rows.find((row) => row.node === node)?.cells)?.[slot - log.first] ?? EMPTY_CELL;
  const report = takeover?.reports.find((r) => r.node === node);
  if (report === undefined || slot < takeover!.firstSlot || current.state === 'folded') return current;
  return report.votes.find((vote) => vote.slot === slot)?.cell ?? EMPTY_CELL;
}

export const diskContentsOf = (log: LogViewModel, { id }: NodeViewModel): DiskContents => log.rows.find(({ node }) => node === id)!.disk;

/** Returns what a node's row shows in a slot: the entry on its disk, or at a takeover the vote that it reported. */
export function shownCellAt(scene: Pick<BoardScene, 'step' | 'newLeader'>, log: LogViewModel, node: NodeId, slot: Slot): DiskCell {
  const row = log.rows.find((candidate) => candidate.node === node);
  const cell: DiskCell = row?.disk.cells[slot - log.first] ?? EMPTY_CELL;
  const takeover = scene.step?.takeover;
  if (takeover !== undefined && slot < takeover.firstSlot) return cell;
  if (takeover?.reports.some((report) => report.node === node) === true) return cellAt(log, node, slot, takeover);
  // This node sent no promise. Marking its gap would suggest that the new leader must fill that slot.
  if (takeover !== undefined && cell.state === 'gap') return EMPTY_CELL;
  return scene.newLeader === node && cell.isUnsynced ? (cell.replaced ?? EMPTY_CELL) : cell;
}

/** Whether a slot is a gap as long as it has no chosen value, which is the case if a later slot has one. */
export const wouldBeGap = ({ frame }: Pick<BoardScene, 'frame'>, log: LogViewModel, slot: Slot): boolean =>
  protocolInfoOf(frame.config).supportsLogGaps && log.truth.slice(slot + 1 - log.first).some(isKnownChosen);

/** Returns a cell of the global view. */
export function chosenCellAt(scene: Pick<BoardScene, 'frame'>, log: LogViewModel, slot: Slot): LogCellViewModel {
  const cell = cellAt(log, null, slot);
  return cell.state === 'empty' && wouldBeGap(scene, log, slot) ? LOG_GAP_CELL : cell;
}

export interface SlotMark {
  readonly kind: 'conflict' | 'members';
  readonly slot: Slot;
  readonly text: string;
}

/** Returns the marks of `slots`: first the conflicts and a violation, then the membership changes. All would answer a question. */
export function findSlotMarks(
  scene: Pick<BoardScene, 'frame' | 'step' | 'hidden' | 'violation'>,
  slots: readonly Slot[],
  log: LogViewModel,
): SlotMark[] {
  if (hides(scene, 'chosen')) return [];
  const t = termsOf(scene.frame.config);
  const { violation = isViolationAhead(scene.frame) ? null : scene.frame.violation } = scene;
  // A violation's sentence describes only the state after its own event.
  const isPast = scene.violation === undefined && violation !== null && scene.frame.event > violation.event + 1;
  const claim = scene.step?.claims[0];
  const conflicts = slots.flatMap((slot): SlotMark[] => {
    if (violation?.slot === slot)
      return [{ kind: 'conflict', slot, text: isPast ? `An invariant was violated ${formatInSlot(slot, t)}.` : violation.says }];
    if (claim?.kind === 'violation' && claim.unchosen?.slot === slot)
      return [{ kind: 'conflict', slot, text: `The leader has replied, but this entry is not ${t.choose.participle}.` }];
    const cells = [null, ...log.rows.map(({ node }) => node)].map((node) => cellAt(log, node, slot));
    const values = [...new Set(cells.filter(isKnownChosen).map(spellOutCell))];
    const text = `Conflict ${formatInSlot(slot, t)}: ${formatWordList(values)} are taken as ${t.choose.participle}.`;
    return values.length > 1 ? [{ kind: 'conflict', slot, text }] : [];
  });
  const inView = (log.members ?? []).slice(1).filter(({ from }) => slots.includes(from));
  // A change can take effect well beyond the end of the log.
  const announced =
    scene.step?.claims.flatMap((claim) => (claim.kind === 'takes-effect' && !slots.includes(claim.from) ? claim : [])) ?? [];
  const changes = [...inView, ...announced].map(({ from, members }): SlotMark => {
    return { kind: 'members', slot: from, text: `From ${t.slot.singular} ${from}, the members are ${formatNodeList(members)}.` };
  });
  return [...conflicts, ...changes.reverse()];
}
