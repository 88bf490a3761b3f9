// Describes the Records view for screen readers, and as the alt text of images.
import { capitalize, formatInSlot, nodeName, pluralize } from '../../../base/index.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { replayOf } from '../board/replay-state.ts';
import { formatCheckpointValues, spellOutCell } from '../labels.ts';
import { wordMemory } from './memory.ts';
import { isOnDisk, type DiskRecords, type LogRecord, type RecordState } from './model.ts';
import { listShownDisks, nameRecordKind } from './record-text.ts';
import { describeVoidCause } from './void-text.ts';

const STATE_PHRASES: Readonly<Record<RecordState, string>> = {
  synced: 'synced',
  unsynced: 'not synced',
  kept: 'not synced, but kept in the crash',
  unwritten: 'not written, because its fsync failed',
  torn: 'torn',
  damaged: 'damaged',
  lost: 'lost in the crash',
  cut: 'torn, and cut off',
  truncated: 'truncated',
};

type RecordScene = Pick<BoardScene, 'frame' | 'hidesBallots'>;

/** Returns a name such as `Vote in slot 5: x=7, ballot 1.n1, synced`. */
export function describeRecord(scene: RecordScene, record: LogRecord): string {
  const terms = termsOf(scene.frame.config);
  const { state, chosenUpTo, voidCause } = record;
  const chosen =
    terms.onlySlot === undefined
      ? `the log is ${terms.choose.participle} up to ${terms.slot.singular} ${chosenUpTo}`
      : `the value is ${terms.choose.participle}`;
  return [
    capitalize(describeContents(scene, record)),
    ...(chosenUpTo === undefined ? [] : [`says that ${chosen}`]),
    ...(voidCause === undefined ? [] : [`void because ${describeVoidCause(voidCause, terms)}`]),
    STATE_PHRASES[state],
  ].join(', ');
}

function describeContents({ frame, hidesBallots = false }: RecordScene, record: LogRecord): string {
  const terms = termsOf(frame.config);
  const name = nameRecordKind(record, terms);
  switch (record.kind) {
    case 'identity':
      return `identity of ${nodeName(record.node)}`;
    case 'promise':
    case 'ballot': {
      const { ballot, votedFor } = record.promise;
      return `${name}${hidesBallots ? '' : ` ${ballot.text}`}${votedFor ? ` with a vote for ${nodeName(votedFor)}` : ''}`;
    }
    case 'checkpoint':
      return `${name} up to ${terms.slot.singular} ${record.checkpoint.index}: ${formatCheckpointValues(record.checkpoint)}`;
    case 'vote':
    case 'learned':
    case 'proposal': {
      const { slot, cell, replacesEntries } = record;
      const place = terms.onlySlot === undefined ? ` ${formatInSlot(slot, terms)}` : '';
      const ballot = hidesBallots || cell.ballot === null ? '' : `, ${terms.nameBallot(cell.ballot.text)}`;
      return `${name}${place}: ${spellOutCell(cell)}${ballot}${replacesEntries ? `, replaces the entries from there on` : ''}`;
    }
  }
}

/** More records than this are only counted. */
const MAX_DESCRIBED_RECORDS = 8;

function describeDisk(scene: BoardScene, { node, records, earlier, later, anchor, focus }: DiskRecords): string {
  const cursor = replayOf(scene, node)?.cursor?.lsns ?? [];
  const last = anchor ?? focus ?? Infinity;
  const end = Math.max(MAX_DESCRIBED_RECORDS, records.findLastIndex(({ lsn }) => lsn <= last) + 1);
  const listed = records.slice(end - MAX_DESCRIBED_RECORDS, end);
  const total = earlier + records.filter(isOnDisk).length + later;
  const others = total - listed.filter(isOnDisk).length;
  const memory = wordMemory(scene, scene.frame.nodes[node - 1]!).map(({ wordings }) => wordings[0]);
  return [
    `The disk of ${nodeName(node)} has ${pluralize(total, 'record')}${others > 0 ? `, of which ${others} are not listed` : ''}.`,
    ...listed.map((record) => `${describeRecord(scene, record)}${cursor.includes(record.lsn) ? ', at the cursor of the recovery' : ''}.`),
    `In memory: ${memory.join(', ')}.`,
  ].join(' ');
}

export const describeRecords = (scene: BoardScene): string[] => listShownDisks(scene).map((disk) => describeDisk(scene, disk));
