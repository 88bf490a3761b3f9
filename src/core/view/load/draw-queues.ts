// Draws the queues of the zoomed-out board: one row for each disk, and below them the leader's window and its other resources.
import { capitalize, formatDuration, nameRange, nodeName, type Slot } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { isNodeDown, type BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import { tintOf, type Label } from '../board/draw-cell.ts';
import { findDiskCondition } from '../board/draw-disk-status.ts';
import { boardLogOf, diskContentsOf } from '../board/log-content.ts';
import type { Column } from '../board/log-layout.ts';
import { findLogSubject } from '../board/log-subject.ts';
import { ballotColor, type ThemeColors } from '../drawing/colors.ts';
import { lineShape, makeGroupShape, type ImageShape, type Point, type ShapeStyle } from '../drawing/shapes.ts';
import type { NodeViewModel } from '../frame.ts';
import type { DiskLoad, LoadFrame, ResourceQueue } from './load-frame.ts';
import type { QueueLayout, RowColumns } from './queue-layout.ts';
import { laggingStyle, limitStyle, RowPainter } from './row-painter.ts';

export const RESOURCE_NAMES: Readonly<Record<ResourceQueue['resource'], string>> = { cpu: 'CPU', card: 'network card', links: 'links' };

/** The words are left out before the numbers are. */
function wordRange(scene: BoardScene, first: Slot, last: Slot): string[] {
  const range = first === last ? String(last) : `${first}–${last}`;
  return [nameRange(termsOf(scene.frame.config).slot, first, last), range, `≤${last}`, ''];
}

function drawNodeName(row: RowPainter, c: ThemeColors, { name }: RowColumns, node: NodeViewModel): ImageShape[] {
  const label = (color: string): Label => ({ wordings: [nodeName(node.id)], color, isBold: true });
  const column = { left: name.left, width: name.width * 0.97 };
  if (node.role === 'leader' && !isNodeDown(node)) return row.block(column, { fill: ballotColor(c, node.ballot) }, label(c.onNode));
  return row.label(column, label(isNodeDown(node) ? c.bad : c.ink));
}

/** The checkpoint and the entries after it share the column. If that leaves no room for their numbers, they form one range. */
function drawSyncedSlots(
  row: RowPainter,
  scene: BoardScene,
  { range }: RowColumns,
  node: NodeViewModel,
  { syncedSlot }: DiskLoad,
): ImageShape[] {
  const { colors: c, frame } = scene;
  const checkpoint = node.checkpoint?.index ?? 0;
  const color = ballotColor(c, node.ballot);
  if (Math.max(checkpoint, syncedSlot) === 0) return row.label(range, { wordings: ['empty'], color: c.ink3 });
  const style = { fill: tintOf(c, color, 'synced') };
  const checkpointWidth = range.width * 0.42;
  const titles = [`${termsOf(frame.config).checkpoint.singular} ${checkpoint}`, `1–${checkpoint}`, `≤${checkpoint}`];
  const title = { wordings: titles, color: c.ink, isBold: true };
  if (checkpoint === 0 || !row.fitsInBlock(checkpointWidth, title))
    return row.block(range, style, { wordings: wordRange(scene, 1, Math.max(checkpoint, syncedSlot)), color: c.ink });
  const entries = { left: range.left + checkpointWidth, width: syncedSlot > checkpoint ? range.width - checkpointWidth : 0 };
  return [
    ...row.block({ ...range, width: checkpointWidth }, { fill: tintOf(c, c.ink2, 'synced') }, title),
    ...row.block(entries, style, { wordings: wordRange(scene, checkpoint + 1, syncedSlot), color: c.ink }),
  ];
}

export function wordSyncs({ records, micros }: NonNullable<DiskLoad['recentSync']>): string[] {
  const count = records >= 10 ? Math.round(records) : Math.round(records * 10) / 10;
  const duration = formatDuration(Number(micros.toPrecision(2)));
  return [`${count} record${count === 1 ? '' : 's'} in ${duration}`, `${count} in ${duration}`, `${count} at once`, `×${count}`];
}

function wordDiskNote(scene: BoardScene, node: NodeViewModel, { recentSync }: DiskLoad, isAlarming: boolean): Label {
  const { colors: c } = scene;
  if (node.disk.replay !== undefined) return { wordings: ['replaying', 'replay'], color: c.warn, isBold: true };
  const condition = findDiskCondition(scene, node, diskContentsOf(boardLogOf(scene), node));
  if (condition?.isBold === true) return condition;
  if (node.status !== 'up') return { wordings: [isNodeDown(node) ? 'down' : 'paused'], color: isNodeDown(node) ? c.bad : c.ink2 };
  if (recentSync === null) return { wordings: [node.disk.sync === null ? 'idle' : 'in progress', 'busy'], color: c.ink3 };
  return { wordings: wordSyncs(recentSync), color: isAlarming ? c.warn : c.ink2, isBold: isAlarming };
}

function drawDiskRow(row: RowPainter, scene: BoardScene, load: LoadFrame, layout: QueueLayout, node: NodeViewModel): ImageShape[] {
  const { colors: c } = scene;
  const { diskColumns: columns, fontSize } = layout;
  const { written, synced, sync } = node.disk;
  const disk = load.disks[node.id - 1]!;
  const isLimit = load.diagnosis.limitingDisks.includes(node.id);
  // A node that is cut off falls behind without a queue at its disk.
  const isLagging = load.diagnosis.lagging.includes(node.id) && written - synced > 1;
  const background = (style: ShapeStyle): ImageShape => row.background(columns.queue.left, layout.diskWidth, style);
  const queue = { length: written - synced, active: sync === null ? 0 : sync.covers - synced };
  return [
    row.rule(layout.diskWidth),
    ...(isLimit || isLagging ? [background(isLimit ? limitStyle(c, fontSize) : laggingStyle(c, fontSize))] : []),
    ...(findLogSubject(scene).disks.includes(node.id) ? [background({ stroke: tintOf(c, c.ink2, 'ring'), width: fontSize * 0.2 })] : []),
    ...drawNodeName(row, c, columns, node),
    ...drawSyncedSlots(row, scene, columns, node, disk),
    ...row.count(columns.count, queue.length, isLimit || isLagging),
    ...row.label(columns.note, wordDiskNote(scene, node, disk, isLimit || isLagging)),
    ...row.bars(columns.queue, queue),
  ];
}

/** The width of the first entry of the key, and of its sample, in multiples of the text size. */
const KEY_WIDTH = 5.2;
const KEY_SAMPLE_WIDTH = 0.9;

/** The heading of the queues is also the key to their bars, if both entries fit. */
function drawQueueHeading(row: RowPainter, { diskColumns: { queue, count }, fontSize }: QueueLayout, color: string): ImageShape[] {
  const right = count.left + count.width;
  const label = (left: number, wordings: string[]): ImageShape[] => row.label({ left, width: right - left }, { wordings, color }, 'start');
  const entry = (left: number, active: number, wordings: string[]): ImageShape[] => [
    ...row.bars({ left, width: fontSize * 20 }, { length: 1, active }),
    ...label(left + fontSize * KEY_SAMPLE_WIDTH, wordings),
  ];
  if (right - queue.left < 2 * fontSize * KEY_WIDTH) return label(queue.left + fontSize * 0.4, ['waiting for fsync', 'unsynced']);
  return [
    ...entry(queue.left, 1, ['in fsync']),
    ...entry(queue.left + fontSize * KEY_WIDTH, 0, ['records waiting for fsync', 'waiting for fsync', 'waiting']),
  ];
}

function drawHeader(scene: BoardScene, layout: QueueLayout): ImageShape[] {
  const { colors: c } = scene;
  const { diskColumns: columns, headerHeight } = layout;
  const row = new RowPainter({ ...layout, rowHeight: headerHeight * 0.9 }, c);
  const slots = capitalize(termsOf(scene.frame.config).slot.plural);
  const title = { wordings: [`${slots} synced on disk`, `${slots} on disk`, 'On disk', 'Disk', ''], color: c.ink, isBold: true };
  return [
    ...row.label({ left: 0, width: columns.queue.left }, title, 'start'),
    ...drawQueueHeading(row, layout, c.ink3),
    ...row.label(columns.note, { wordings: ['recent fsyncs', 'fsync'], color: c.ink3 }),
  ];
}

function drawChosenSlots(row: RowPainter, scene: BoardScene, { chosenSlot }: LoadFrame, column: Column, color: string): ImageShape[] {
  const { colors: c } = scene;
  const title = capitalize(termsOf(scene.frame.config).choose.participle);
  if (hides(scene, 'chosen') || chosenSlot === 0)
    return row.label(
      column,
      { wordings: [`${title}: ${chosenSlot === 0 && !hides(scene, 'chosen') ? 'none' : '?'}`], color: c.ink3 },
      'start',
    );
  const wordings = wordRange(scene, 1, chosenSlot).map((range) => `${title} ${range}`);
  return row.block(column, { fill: tintOf(c, color, 'strong') }, { wordings, color: c.ink, isBold: true });
}

/** The window follows the chosen slots, as it does in the log. */
function drawLeaderRows(row: RowPainter, scene: BoardScene, load: LoadFrame, layout: QueueLayout): ImageShape[][] {
  const { frame, colors: c } = scene;
  const { leaderColumns: columns, fontSize, width } = layout;
  const { node, window, openSlots, queued, resources } = load.leader;
  const { limits } = load.diagnosis;
  const { slot } = termsOf(frame.config);
  const color = ballotColor(c, node === null ? null : frame.nodes[node - 1]!.ballot);
  const owner = node === null ? 'Leader’s' : `${nodeName(node)}’s`;
  const titleColumn = { left: 0, width: columns.queue.left - fontSize * 0.15 };
  const title = (...wordings: string[]): ImageShape[] =>
    row.label({ ...titleColumn, left: fontSize * 0.2 }, { wordings, color: c.ink }, 'start');
  const drawQueue = (isLimit: boolean, length: number, wordings: readonly string[], capacity = 0): ImageShape[] => [
    ...(isLimit ? [row.background(columns.queue.left, width, limitStyle(c, fontSize))] : []),
    ...row.count(columns.count, length, isLimit),
    ...row.label(columns.note, { wordings, color: isLimit ? c.warn : c.ink2, isBold: isLimit }),
    ...row.bars(columns.queue, { length, capacity }),
  ];
  const isWindowLimit = limits.includes('window');
  const windowWordings = node === null ? ['no leader'] : [`open, in a window of ${window}`, `open, window ${window}`, `open of ${window}`];
  return [
    [...drawQueue(isWindowLimit, openSlots, windowWordings, window), ...drawChosenSlots(row, scene, load, titleColumn, color)],
    [
      ...drawQueue(isWindowLimit, queued, node === null ? [''] : [`commands at ${nodeName(node)}`, `at ${nodeName(node)}`]),
      ...title(`Waiting for ${slot.withArticle}`, `No ${slot.singular} yet`),
    ],
    ...resources.map(({ resource, messages, busyShare }) => [
      ...drawQueue(limits.includes(resource), messages, [busyShare === null ? 'messages' : `${Math.round(busyShare * 100)}% busy`]),
      ...title(
        `Waiting for ${owner} ${RESOURCE_NAMES[resource]}`,
        `${owner} ${RESOURCE_NAMES[resource]}`,
        capitalize(RESOURCE_NAMES[resource]),
      ),
    ]),
  ];
}

/** The window, the requests without a slot, and one row for each limited resource. */
export const countLeaderRows = ({ leader }: LoadFrame): number => 2 + leader.resources.length;

/** Returns the top left corner of a disk's row. */
export const placeDiskRow = ({ diskRows, diskPitch, headerHeight, rowHeight }: QueueLayout, index: number): Point => ({
  x: Math.floor(index / diskRows) * diskPitch,
  y: headerHeight + (index % diskRows) * rowHeight,
});

export function drawQueues(scene: BoardScene, load: LoadFrame, layout: QueueLayout): ImageShape[] {
  const { leaderTop, rowHeight, width, fontSize, diskRows } = layout;
  const { nodes } = scene.frame;
  const row = new RowPainter(layout, scene.colors);
  const header = drawHeader(scene, layout);
  return [
    ...nodes.flatMap((_, i) => (i % diskRows === 0 ? makeGroupShape(placeDiskRow(layout, i).x, 0, header) : [])),
    lineShape(0, leaderTop - fontSize * 0.25, width, leaderTop - fontSize * 0.25, { stroke: scene.colors.line }),
    ...nodes.map((node, i) => {
      const { x, y } = placeDiskRow(layout, i);
      return makeGroupShape(x, y, drawDiskRow(row, scene, load, layout, node));
    }),
    ...drawLeaderRows(row, scene, load, layout).map((shapes, i) =>
      makeGroupShape(0, leaderTop + i * rowHeight, i === 0 ? shapes : [row.rule(width), ...shapes]),
    ),
  ];
}
