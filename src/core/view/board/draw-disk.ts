// Draws a node's disk: its checkpoint, its last synced records, and the records that a crash would lose or has lost.
import { formatDuration, pluralize } from '../../../base/format.ts';
import { ballotColor, mixColors, type ThemeColors } from '../drawing/colors.ts';
import { makeGroupShape, pathShape, textShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import { elapsedFraction } from '../flight-motion.ts';
import type { DiskRecordViewModel, NodeViewModel, BallotViewModel } from '../frame.ts';
import { syncProgress } from '../node-card.ts';
import type { BoardScene } from './board-scene.ts';
import { boxShape, crossPath, diskBoxOf, fittedText, padBox, type ClusterLayout } from './cluster-layout.ts';
import { drawHalo } from './draw-node.ts';

/** Stands for the earlier records that a disk has no room to show. */
const OMITTED: DiskRecordViewModel = { kind: 'entry', label: '', ballot: null };

export function drawDisk(scene: BoardScene, layout: ClusterLayout, node: NodeViewModel): ImageShape {
  const { colors: c, highlight, step, t } = scene;
  const { text, isCompact, isWide } = layout;
  const { disk } = node;
  const box = diskBoxOf(layout, node.id);
  const [size, gap] = [Math.max(layout.minText, text * 0.78), text * 0.16];
  const part = (left: number, w: number): CenteredBox => ({ x: left + w / 2, y: box.y, w, h: box.h - text * (isCompact ? 0.26 : 0.5) });
  const inside = part(box.x - box.w / 2 + 2 * gap, box.w - 4 * gap);

  const isLost = disk.lost > 0 && disk.written === disk.synced;
  const count = isLost ? disk.lost : disk.written - disk.synced;
  // A new leader's unsynced records are its proposals, which a question hides.
  const isHidden = scene.hidesAnswers === true && step?.takeover?.leader === node.id;
  const records = isHidden ? [] : (disk.records?.[isLost ? 'lost' : 'unsynced'] ?? []);
  const title = isCompact && count > 0 ? null : part(inside.x - inside.w / 2, estimateTextWidth('disk', size));
  const left = inside.x - inside.w / 2 + (title === null ? 0 : title.w + 2 * gap);
  const right = inside.x + inside.w / 2;
  const room = (right - left) / size - 1.2;
  const names = nameRecords(records, count, room - (isLost ? 2.1 : 0), scene.hidesBallots === true);
  const isExplained =
    (highlight ?? step)?.nodes.includes(node.id) === true && estimateTextWidth(`${names} unsynced`, 1) <= Math.min(room, 8);
  // An idle disk shows its fsync latency in the place of the unsynced records.
  const latency = `${isWide && disk.synced <= 3 ? 'fsync ' : ''}${formatDuration(disk.syncMicros)}`;
  const label = count === 0 ? latency : isLost ? `lost ${names}` : isExplained ? `${names} unsynced` : names;
  const labelWidth = Math.min(right - left, estimateTextWidth(label, size) * BOLD_WIDTH_FACTOR + (count === 0 ? 0 : size * 0.7));

  const synced = listSynced(node);
  const nameOf = ({ kind, label, isDamaged }: DiskRecordViewModel): string => (isWide && kind === 'entry' && !isDamaged ? label : '');
  const widthOf = (record: DiskRecordViewModel): number =>
    gap +
    (nameOf(record) === ''
      ? text * (record.kind === 'checkpoint' ? 1.3 : record === OMITTED ? 0.8 : 0.62)
      : Math.min(text * 4.6, estimateTextWidth(nameOf(record), size) + 2 * gap));
  // The oldest records make room first. The checkpoint stays, because it stands for all that came before it.
  const oldest = (): number => Number(synced[0]?.kind === 'checkpoint');
  const overflows = (): boolean => synced.reduce((x, record) => x + widthOf(record), left) > right - labelWidth;
  if (overflows() || (oldest() === 0 && disk.synced > (disk.records?.synced.length ?? synced.length))) synced.splice(oldest(), 0, OMITTED);
  while (synced.length > 0 && overflows()) synced.splice(Math.min(oldest() + 1, synced.length - 1), 1);
  let x = left;
  const marks = synced.flatMap((record) => {
    const mark = part(x, widthOf(record) - gap);
    x += widthOf(record);
    if (record === OMITTED) return [textShape(mark.x, mark.y + size * 0.2, '…', size, c.ink2, { anchor: 'middle' })];
    return [
      ...drawSyncedRecord(c, mark, record),
      ...(nameOf(record) === '' ? [] : [fittedText(layout, mark, nameOf(record), size, c.ink)]),
    ];
  });
  const labelBox = part(count === 0 ? right - labelWidth : x, labelWidth);
  const ballot = records.at(-1)?.ballot ?? null;
  const isRestarted = node.status === 'up' && step?.claims.some((claim) => claim.kind === 'restart' && claim.node === node.id) === true;
  const replayed = disk.replay === undefined ? Number(isRestarted) : elapsedFraction(disk.replay.began, disk.replay.dueAt, t);
  const isPointedAt = highlight?.part === 'disk' && (highlight.nodes.length === 0 || highlight.nodes.includes(node.id));
  return makeGroupShape(0, 0, [
    ...(isPointedAt ? [drawHalo(c, padBox(box, text * 0.1), text)] : []),
    boxShape(box, text * 0.35, {
      fill: c.sunken,
      stroke: isPointedAt || isRestarted ? c.ink : c.line,
      width: isPointedAt ? text * 0.12 : 1,
    }),
    ...(replayed > 0 ? [drawReplay(c, box, replayed)] : []),
    ...(title === null ? [] : [fittedText(layout, padBox(title, 0.1), 'disk', size, c.ink2)]),
    ...marks,
    ...(count === 0 ? [] : isLost ? drawLostRecords(c, labelBox) : drawUnsyncedRecords(c, labelBox, ballot, syncProgress(node, t))),
    count === 0
      ? fittedText(layout, labelBox, label, size, c.ink2, { anchor: 'end' })
      : fittedText(layout, labelBox, label, size, isLost ? c.bad : c.ink, { weight: 600 }),
  ]);
}

/** Frames of engine 3 only count their records. */
function listSynced({ disk, checkpoint }: NodeViewModel): DiskRecordViewModel[] {
  const plain = (kind: DiskRecordViewModel['kind']): DiskRecordViewModel => ({ kind, label: '', ballot: null });
  const records = disk.records?.synced ?? Array.from({ length: Math.min(disk.synced, 8) }, () => plain('entry'));
  const later = records.slice(records.findLastIndex(({ kind }) => kind === 'checkpoint') + 1).filter(({ kind }) => kind !== 'identity');
  const stored = records.findLast(({ kind }) => kind === 'checkpoint') ?? ((checkpoint?.index ?? 0) > 0 ? plain('checkpoint') : undefined);
  return stored === undefined ? later : [stored, ...later];
}

/** Names the newest of `count` records that fit in `room`, a multiple of the text size, and counts the rest. */
function nameRecords(records: readonly DiskRecordViewModel[], count: number, room: number, hidesBallots: boolean): string {
  const names = records.map(({ kind, label }) => (hidesBallots && kind === 'ballot' ? label.replace(/ \d.*|^t\d+, /, '') : label));
  const options = names.map((_, i) => names.slice(i).join(', ') + (names.length - i < count ? ` +${count - names.length + i}` : ''));
  const firstWord = count === 1 && records[0]?.kind === 'ballot' ? [names[0]!.replace(/ \d.*|^t\d+, /, '')] : [];
  return (
    [...options, ...firstWord].find((option) => estimateTextWidth(option, 1) <= room) ??
    (count === 1 ? names[0] : undefined) ??
    pluralize(count, 'record')
  );
}

/** An entry is a bar, a promise or term is a dot, and a checkpoint is a wide block. */
export function drawSyncedRecord(c: ThemeColors, box: CenteredBox, { kind, ballot, isDamaged }: DiskRecordViewModel): ImageShape[] {
  if (isDamaged === true)
    return [pathShape(crossPath(box, Math.min(box.w, box.h) * 0.42), { stroke: c.bad, width: box.h * 0.14, round: true })];
  const color = kind === 'checkpoint' ? c.ink3 : ballotColor(c, ballot);
  const style = { fill: mixColors(color, 0.28, c.surface), stroke: color };
  return [kind === 'ballot' ? boxShape({ ...box, h: box.w }, box.w / 2, style) : boxShape(box, box.h * 0.14, style)];
}

const drawProgress = (box: CenteredBox, share: number, fill: string): ImageShape =>
  boxShape({ ...box, x: box.x - (box.w * (1 - share)) / 2, w: box.w * share }, box.h * 0.14, { fill });

export const drawReplay = (c: ThemeColors, box: CenteredBox, progress: number): ImageShape =>
  drawProgress(box, progress, mixColors(c.ok, 0.3, c.sunken));

/** The box fills up as the fsync proceeds. */
export function drawUnsyncedRecords(c: ThemeColors, box: CenteredBox, ballot: BallotViewModel | null, progress: number): ImageShape[] {
  const color = ballotColor(c, ballot);
  return [
    boxShape(box, box.h * 0.14, { fill: c.surface }),
    drawProgress(box, progress, mixColors(color, 0.3, c.surface)),
    boxShape(box, box.h * 0.14, { stroke: color, width: box.h * 0.09, dash: [box.h * 0.22, box.h * 0.16] }),
  ];
}

export const drawLostRecords = (c: ThemeColors, box: CenteredBox): ImageShape[] => [
  boxShape(box, box.h * 0.14, { fill: c.badSoft, stroke: c.bad, dash: [box.h * 0.08, box.h * 0.16] }),
];
