// The line below a row's records. It names the cursor of a recovery, and says what each state of a record means.
import { pluralize } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { ReplayCursor } from '../../claims/replay-progress.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { findDiskCondition } from '../board/draw-disk-status.ts';
import type { Label } from '../board/draw-cell.ts';
import { boardLogOf, diskContentsOf } from '../board/log-content.ts';
import { replayOf } from '../board/replay-state.ts';
import { pathShape, roundCoordinate, textShape, type ImageShape } from '../drawing/shapes.ts';
import { ANCHOR_SHARES, BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { PlacedRecord, PlacedRecords, RecordRow } from './layout.ts';
import type { RecordState } from './model.ts';
import { describeVoidCause } from './void-text.ts';

interface Caption extends Label {
  readonly x: number;
  readonly anchor: keyof typeof ANCHOR_SHARES;
}

const CURSOR_WORDINGS: Readonly<Record<ReplayCursor['action'], readonly string[]>> = {
  cut: ['wrong checksum: cut off', 'cut off'],
  damage: ['wrong checksum: stops', 'stops'],
  checkpoint: ['loaded'],
  promise: ['restored'],
  read: ['restored, not applied', 'restored'],
  apply: ['applied again', 'applied'],
  skip: ['void: skipped', 'skipped'],
};

/** Ordered by importance. A caption is shortened or left out if a more important one takes its room. */
function listStateLabels({ frame, colors: c }: BoardScene, backlog: number | null): (readonly [RecordState, Label])[] {
  const { checkpoint } = termsOf(frame.config);
  const fault = (...wordings: string[]): Label => ({ wordings, color: c.bad, isBold: true });
  return [
    ['torn', fault('half written: wrong checksum', 'half written')],
    ['damaged', fault('damaged: wrong checksum', 'wrong checksum')],
    ['lost', fault('erased by the crash', 'erased')],
    ['cut', fault('torn, so recovery removed it', 'was torn')],
    ['unwritten', fault('its fsync failed', 'fsync failed')],
    ['truncated', { wordings: [`truncated: the ${checkpoint.singular} covers them`, 'truncated'], color: c.ink, isBold: true }],
    ['kept', { wordings: ['not synced, but kept by chance', 'kept by chance', 'kept'], color: c.warn, isBold: true }],
    [
      'unsynced',
      {
        wordings:
          backlog === null
            ? ['not synced: a crash can lose it', 'not synced yet', 'not synced', 'unsynced']
            : [`${pluralize(backlog, 'record')} not synced`],
        color: c.warn,
        isBold: true,
      },
    ],
  ];
}

const leftOf = ({ box }: PlacedRecord): number => box.x - box.w / 2;

/** Explains the first void record of each cause. */
function listVoidCaptions({ frame, colors: c }: BoardScene, records: readonly PlacedRecord[]): Caption[] {
  return records.flatMap((placed): Caption[] => {
    const { voidCause } = placed.record;
    if (voidCause === undefined || placed !== records.find(({ record }) => record.voidCause === voidCause)) return [];
    return [
      {
        wordings: [describeVoidCause(voidCause, termsOf(frame.config)), voidCause === 'beyond-end' ? 'deleted' : voidCause],
        color: c.ink2,
        x: leftOf(placed),
        anchor: 'start',
      },
    ];
  });
}

function listCaptions(scene: BoardScene, layout: PlacedRecords, { node: id, records, syncLineX }: RecordRow): Caption[] {
  const { frame, colors: c } = scene;
  const node = frame.nodes[id - 1]!;
  const cursor = replayOf(scene, id)?.cursor;
  const atCursor = records.findLast(({ record }) => cursor?.lsns.includes(record.lsn));
  // If the line is out of view, the caption counts the records after it. During a question, that could count hidden proposals.
  const backlog = syncLineX === null && scene.hidesAnswers !== true ? node.disk.written - node.disk.synced : null;
  const states = listStateLabels(scene, backlog).flatMap(([state, label]): Caption[] => {
    const first = records.find(({ record }) => record.state === state);
    return first === undefined || (first === atCursor && state !== 'unsynced') ? [] : [{ ...label, x: leftOf(first), anchor: 'start' }];
  });
  const synced = node.status === 'crashed' ? ['synced: survives the crash', 'synced: survives', 'synced'] : ['synced'];
  const hasSyncedRecord = records.some(({ record }) => record.state === 'synced');
  const syncCaptions: Caption[] =
    syncLineX !== null && hasSyncedRecord ? [{ wordings: synced, color: c.ink2, x: syncLineX, anchor: 'end' }] : [];
  const voidCaptions = listVoidCaptions(scene, records);
  // The records themselves show what is lost, damaged or not written.
  const showsCondition =
    node.disk.lost === 0 && node.disk.unwritten === undefined && records.every(({ record }) => record.state !== 'damaged');
  const condition = showsCondition ? findDiskCondition({ ...scene, step: null }, node, diskContentsOf(boardLogOf(scene), node)) : null;
  const hidesAction = scene.hidden?.includes('decisions') === true;
  return [
    ...(cursor && atCursor
      ? [
          {
            wordings: hidesAction ? ['?'] : CURSOR_WORDINGS[cursor.action],
            color: c.ink,
            isBold: true,
            x: atCursor.box.x,
            anchor: 'middle' as const,
          },
        ]
      : []),
    ...states,
    // After a crash, what survives matters more than why a record is void.
    ...(node.status === 'crashed' ? [...syncCaptions, ...voidCaptions] : [...voidCaptions, ...syncCaptions]),
    ...(condition === null ? [] : [{ ...condition, x: layout.left, anchor: 'start' as const }]),
  ];
}

export function drawCaptions(scene: BoardScene, layout: PlacedRecords, row: RecordRow): ImageShape[] {
  const { minFontSize: size, margin, recordHeight, captionHeight, left: start, right: end } = layout;
  if (captionHeight === 0) return [];
  const baseline = row.top + margin + recordHeight + captionHeight * 0.62 + size * 0.36;
  const taken: (readonly [left: number, right: number])[] = [];
  return listCaptions(scene, layout, row).flatMap(({ wordings, color, isBold = false, x, anchor }) => {
    const markWidth = anchor === 'middle' ? size : 0;
    for (const wording of wordings) {
      const width = markWidth + estimateTextWidth(wording, size * (isBold ? BOLD_WIDTH_FACTOR : 1));
      const wanted = x - width * ANCHOR_SHARES[anchor];
      // Only the cursor's caption can move, because the others must stay on their side of the line.
      const left = anchor === 'middle' ? Math.max(start, Math.min(end - width, wanted)) : wanted;
      if (
        left < start ||
        left + width > layout.x + layout.width ||
        taken.some(([a, b]) => left < b + size * 0.4 && a < left + width + size * 0.4)
      )
        continue;
      taken.push([left, left + width]);
      const text = textShape(anchor === 'end' ? x : left + markWidth, baseline, wording, size, color, {
        weight: isBold ? 600 : 400,
        anchor: anchor === 'end' ? 'end' : 'start',
      });
      return markWidth === 0 ? [text] : [drawCursorMark(left, baseline, size * 0.75, color), text];
    }
    return [];
  });
}

/** A triangle that points at the record above it. */
export function drawCursorMark(left: number, bottom: number, size: number, fill: string): ImageShape {
  const [x0, x1, x2, y0, y1] = [left, left + size / 2, left + size, bottom, bottom - size].map(roundCoordinate);
  return pathShape(`M${x0} ${y0}L${x1} ${y1}L${x2} ${y0}Z`, { fill });
}
