// The legend's entries for Records.
import { capitalize, formatInSlot } from '../../../base/index.ts';
import { modeOf, protocolInfoOf, termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import type { LegendEntry } from '../board/cluster-legend.ts';
import { makeGroupShape, textShape, type ImageShape } from '../drawing/shapes.ts';
import { EMPTY_CELL, toBallotViewModel } from '../labels.ts';
import { drawSyncBar, drawSyncLine } from './draw.ts';
import { drawCursorMark } from './draw-captions.ts';
import { drawRecord, fitRecordText, type RecordEmphasis } from './draw-record.ts';
import type { LogRecord, LogRecordContents, RecordState } from './model.ts';
import { wordRecord } from './record-text.ts';

export function listRecordLegendEntries(scene: BoardScene, { width, height, fontSize }: BoardArea): LegendEntry[] {
  const { frame, colors } = scene;
  const terms = termsOf(frame.config);
  const { hasLog } = modeOf(frame.config);
  const hasTerms = frame.nodes[0]!.votedFor !== undefined;
  const ballot = toBallotViewModel({ round: 1, node: hasTerms ? 0 : 1 })!;
  const size = fontSize * 0.72;
  const inset = size * 0.3;
  const style = { lines: 2, isNarrow: true, fontSize: size, minFontSize: size, recordHeight: height - 2 * inset } as const;
  const draw = (
    contents: LogRecordContents & Pick<LogRecord, 'voidCause'>,
    state: RecordState = 'synced',
    emphasis?: RecordEmphasis,
  ): ImageShape[] => {
    const record = { ...contents, lsn: 1, state };
    const text = { ...fitRecordText(wordRecord(scene, record, style), style), width: width - 2 * inset };
    return [makeGroupShape(inset, inset, drawRecord(record, text, style, colors, emphasis))];
  };
  const cell = { ...EMPTY_CELL, ballot, text: hasLog ? 'x=4' : 'tea' };
  const vote = { kind: 'vote', slot: 3, cell } as const;
  const checkpoint = { index: 2, values: ['x=4', 'y=2'], keyCount: 2, isUnsynced: false };
  const replacement: LegendEntry = [draw({ ...vote, replacesEntries: true }), 'An entry that replaces the entries from its index on'];
  const learned: LegendEntry = [
    draw({ ...vote, kind: 'learned', cell: { ...cell, ballot: null } }),
    `A ${terms.choose.participle} value that the node learned from another node`,
  ];
  const mark = textShape(width / 2, height / 2 + size * 0.36, `${terms.choose.participle} ≤ 2`, size, colors.ok, { anchor: 'middle' });
  const logEntries: LegendEntry[] = [
    [[mark], `The record also says that the log is ${terms.choose.participle} up to ${terms.slot.singular} 2`],
    [draw({ kind: 'checkpoint', checkpoint }), `${capitalize(terms.checkpoint.withArticle)}: the state after ${terms.slot.withArticle}`],
    [draw(vote, 'truncated'), `Truncated in this step, because ${terms.checkpoint.withArticle} covers it`],
  ];
  return [
    [draw({ kind: 'identity', node: 1 }), 'The first record names the node that owns the disk'],
    [
      draw({ kind: 'promise', promise: { ballot, ...(hasTerms && { votedFor: 1 }) } }),
      hasTerms ? 'A term, and the vote in that term' : `A promise for ${terms.ballot.withArticle}`,
    ],
    [
      draw(vote),
      `Tinted: a synced ${terms.records.vote}${hasLog ? ` ${formatInSlot(vote.slot, terms)}` : ''}, in the color of its ${terms.ballot.singular}`,
    ],
    protocolInfoOf(frame.config).supportsLogGaps ? learned : replacement,
    [draw({ ...vote, voidCause: 'replaced' }), 'Void: still on the disk, but superseded by another record. Recovery skips it.'],
    ...(hasLog ? logEntries : []),
    [[drawSyncLine(width / 2, 0, height, size, colors)], 'The last fsync. The records to its left survive a crash.'],
    [draw(vote, 'unsynced'), 'Dashed: written, but a crash can lose it, tear it or keep it'],
    [drawSyncBar({ x: width / 2, y: height / 2, w: width * 0.8, h: size * 0.3 }, 0.6, colors), 'A running fsync'],
    [draw(vote, 'lost'), 'Erased by a crash'],
    [draw(vote, 'torn'), 'Half written in a crash. Recovery finds the wrong checksum, and cuts it off.'],
    [draw(vote, 'cut'), 'A torn record that recovery has removed'],
    [draw(vote, 'damaged'), 'Damaged after its fsync. The node cannot start.'],
    [draw(vote, 'synced', { hasRing: true }), 'Ring: what the step is about'],
    [draw(vote, 'synced', { isFaded: true }), 'Faded: not part of the step'],
    [[drawCursorMark((width - size) / 2, (height + size) / 2, size, colors.ink)], 'The record that a recovery is reading'],
  ];
}
