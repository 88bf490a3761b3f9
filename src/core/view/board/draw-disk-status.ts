// Draws the two columns at the end of a row: what the disk is doing, and the state in the node's memory.
import { formatDuration, type Micros, type Slot } from '../../../base/index.ts';
import { BATTERY_CACHE_SYNC_MICROS } from '../../sim/config/disk-speeds.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { DiskContents } from '../disk-contents.ts';
import { rectShape, type ImageShape } from '../drawing/shapes.ts';
import { elapsedFraction } from '../flight-motion.ts';
import type { NodeViewModel } from '../frame.ts';
import { isKnownChosen } from '../labels.ts';
import { isNodeDown, type BoardScene } from './board-scene.ts';
import { hides } from './conclusions.ts';
import {
  detailSize,
  drawLabel,
  drawLabels,
  fitsBox,
  hasTwoLines,
  listValueWordings,
  tintOf,
  type CellBox,
  type Label,
} from './draw-cell.ts';
import { replayOf, runningReplayOf, withRestoredMemory } from './replay-state.ts';

/** A disk is slow if its latency is at least this multiple of the fastest disk's. */
const SLOW_FACTOR = 2;
/** A disk with at least this many unsynced records shows their number. */
const MIN_BACKLOG = 3;

/** Draws a wait: a bar that is filled to `share`, below its label. */
export function drawProgress(box: CellBox, wordings: readonly string[], share: number): ImageShape[] {
  const { w, h, fontSize, colors: c } = box;
  const size = detailSize(box);
  const thickness = Math.min(fontSize * 0.34, h * 0.2);
  const height = Math.min(h, size * 1.5 + thickness);
  const barTop = (h + height) / 2 - thickness;
  const length = Math.min(w, fontSize * 3.6) - fontSize * 0.3;
  const bar = (filled: number, fill: string): ImageShape =>
    rectShape((w - length) / 2, barTop, length * filled, thickness, thickness / 2, { fill });
  return [
    ...drawLabel(box, (h - thickness) / 2 - size * 0.12, size, { wordings, color: c.warn, isBold: true }),
    bar(1, tintOf(c, c.warn, 'strong')),
    bar(share, c.warn),
  ];
}

/** The first wording is the caption's. The others fit a narrow column. */
function wordSyncDuration(duration: Micros): string[] {
  const rounded = formatDuration(Number(duration.toPrecision(2)));
  return [formatDuration(duration), rounded, rounded.replace(/\s/, '')];
}

/** Returns what is unusual about a disk, or null. */
export function findDiskCondition(
  { step, colors: c }: BoardScene,
  { id, disk, status }: NodeViewModel,
  contents: DiskContents,
): Label | null {
  const condition = (color: string, ...wordings: string[]): Label => ({ wordings, color, isBold: true });
  if (disk.full === true) return condition(c.bad, 'disk full', 'full');
  if (status === 'damaged' && disk.written === 0) return condition(c.bad, 'wiped');
  if (status === 'damaged' || contents.hasDamagedRecord) return condition(c.bad, 'damaged', 'bad');
  if (disk.lost > 0) return condition(c.bad, `${disk.lost} lost`, 'lost');
  if (disk.unwritten !== undefined) return condition(c.bad, `${disk.unwritten} not written`, 'unwritten', 'unsafe');
  if (disk.failsNextSync) return condition(c.bad, 'will fail', 'fails');
  if (disk.battery === 'failed') return condition(c.bad, 'battery failed', 'no battery', 'unsafe');
  if (disk.stallMicros !== undefined) return condition(c.warn, `stalls ${formatDuration(disk.stallMicros)}`, 'stalls');
  if (status === 'up' && step?.claims.some((claim) => claim.kind === 'restart' && claim.node === id))
    return condition(c.ink2, 'replayed', 'read');
  return disk.battery === 'works' ? { wordings: ['battery'], color: c.ink2 } : null;
}

export function drawFsync(box: CellBox, scene: BoardScene, node: NodeViewModel, contents: DiskContents): ImageShape[] {
  const { frame, colors: c, timeMicros } = scene;
  const { sync, syncMicros, battery } = node.disk;
  const replay = runningReplayOf(scene, node);
  if (replay !== undefined) return drawProgress(box, ['replaying', 'replay'], elapsedFraction(replay.began, replay.dueAt, timeMicros));
  if (sync !== null) {
    const [share, wordings] = [elapsedFraction(sync.began, sync.dueAt, timeMicros), wordSyncDuration(sync.dueAt - sync.began)];
    const backlog = node.disk.written - node.disk.synced;
    const upper = { ...box, h: box.h - box.minFontSize * 1.3 };
    if (backlog < MIN_BACKLOG || !hasTwoLines(upper)) return drawProgress(box, wordings, share);
    const count = { wordings: [`${backlog} unsynced`, `${backlog} left`, String(backlog)], color: c.warn };
    return [...drawProgress(upper, wordings, share), ...drawLabel(box, (upper.h + box.h) / 2, box.minFontSize, count)];
  }
  const latency = formatDuration(battery === undefined ? syncMicros : BATTERY_CACHE_SYNC_MICROS);
  const isSlow = syncMicros >= SLOW_FACTOR * Math.min(...frame.nodes.map(({ disk }) => disk.syncMicros)) && syncMicros > 0;
  const hasDashedRecord = contents.unsyncedPromise !== null || contents.cells.some((cell) => cell.isUnsynced);
  const condition = findDiskCondition(scene, node, contents);
  // An idle disk that is like the others shows nothing.
  const [first, second = null] = [
    ...(condition === null ? [] : [condition]),
    ...(isSlow ? [{ wordings: [`slow: ${latency}`, `slow ${latency}`, latency], color: c.warn, isBold: true }] : []),
    ...(hasDashedRecord && condition === null ? [{ wordings: ['syncs later', 'later'], color: c.warn }] : []),
  ];
  return first === undefined ? [] : drawLabels({ ...box, fontSize: detailSize(box) }, first, second);
}

/** The applied index matters in the step that advances it, and while a chosen entry waits to be applied. */
function isAppliedIndexShown({ step }: BoardScene, { id, appliedIndex }: NodeViewModel, { cells }: DiskContents, firstSlot: Slot): boolean {
  const isApplying = step?.claims.some((claim) => claim.kind === 'applied' && claim.node === id) === true;
  return appliedIndex > 0 && (isApplying || cells.some((cell, i) => firstSlot + i > appliedIndex && isKnownChosen(cell)));
}

/** `firstSlot` is the slot of the first cell of `contents`. */
export function drawStateMachineValues(
  box: CellBox,
  scene: BoardScene,
  node: NodeViewModel,
  contents: DiskContents,
  firstSlot: Slot,
): ImageShape[] {
  const { colors: c } = scene;
  const { slot, checkpoint } = termsOf(scene.frame.config);
  const { values, appliedIndex } = withRestoredMemory(scene, node);
  const draw = (color: string, wordings: readonly string[], detail: Label | null = null): ImageShape[] =>
    drawLabels({ ...box, fontSize: box.fontSize * 0.875 }, { wordings, color }, detail, 'start');
  if (isNodeDown(node)) return draw(c.bad, [node.status === 'crashed' ? 'lost' : 'stopped']);
  if (hides(scene, 'state')) return draw(c.ink3, ['?']);
  if (node.witness === true) return draw(c.ink3, ['no state', 'none']);
  const applied = [`up to ${slot.singular} ${appliedIndex}`, `up to ${appliedIndex}`, ''];
  // A question hides the values.
  if (values === undefined) return draw(c.ink2, appliedIndex === 0 ? ['empty'] : applied);
  const taking = node.checkpoint?.taking && {
    wordings: [`taking ${checkpoint.withArticle}`, 'being saved', 'saving'],
    color: c.warn,
  };
  if (taking && !hasTwoLines(box)) return draw(taking.color, taking.wordings);
  const fittingCount = values.first.findLastIndex((_, i) => fitsBox(box, values.first.slice(0, i + 1).join(' '))) + 1;
  if (!taking && hasTwoLines(box) && fittingCount > 0 && fittingCount < values.count) {
    const others = values.count - fittingCount;
    const first = { wordings: [values.first.slice(0, fittingCount).join(' ')], color: c.ink };
    const second = {
      wordings: [...listValueWordings(values.first.slice(fittingCount), others), `+${others} more`, `+${others}`],
      color: c.ink,
    };
    return drawLabels({ ...box, fontSize: box.minFontSize }, first, second, 'start');
  }
  const showsIndex = replayOf(scene, node.id) === undefined ? isAppliedIndexShown(scene, node, contents, firstSlot) : appliedIndex > 0;
  const detail = taking ?? (showsIndex ? { wordings: applied, color: c.ink3 } : null);
  return values.count === 0 ? draw(c.ink3, ['empty'], detail) : draw(c.ink, listValueWordings(values.first, values.count), detail);
}
