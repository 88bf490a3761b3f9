// What a record says on the board, and which records a question hides.
import { nodeName, pluralize, type Terms } from '../../../base/index.ts';
import { modeOf, termsOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import { listCellWordings, listValueWordings } from '../board/draw-cell.ts';
import type { BallotViewModel } from '../frame.ts';
import type { DiskRecords, LogRecord, RecordState } from './model.ts';

export interface RecordText {
  /** Such as `vote, slot 5`. In a record with one line, `5:`. */
  readonly title: string;
  /** Ordered from long to short. */
  readonly values: readonly string[];
  /** The ballot, or what is wrong with the record. */
  readonly detail: string;
  /** How far the record says that the log is chosen, such as `chosen ≤ 4`. */
  readonly mark: string;
}

export interface RecordForm {
  /** The fourth line is for the mark. */
  readonly lines: 1 | 2 | 3 | 4;
  /** Set if the row has room for only a few records with full titles. */
  readonly isNarrow: boolean;
}

const STATE_WORDS: Readonly<Partial<Record<RecordState, string>>> = {
  unwritten: 'not written',
  torn: 'torn',
  damaged: 'damaged',
  lost: 'lost',
  cut: 'cut off',
  truncated: 'deleted',
};

/** `isLastMarked` if the record is the newest synced one that says how far the log is chosen. */
export function wordRecord(
  { frame, hidesBallots = false }: BoardScene,
  record: LogRecord,
  form: RecordForm,
  isLastMarked = false,
): RecordText {
  const terms = termsOf(frame.config);
  const text = wordContents(record, terms, form, hidesBallots);
  return {
    ...text,
    detail: STATE_WORDS[record.state] ?? (record.voidCause === undefined ? text.detail : 'void'),
    mark: showsMark(record, form, isLastMarked) ? wordMark(record, terms) : '',
  };
}

/** Without a line of its own, a mark widens its record. Only the one that decides a recovery is then shown, if it adds something. */
function showsMark(record: LogRecord, { lines, isNarrow }: RecordForm, isLastMarked: boolean): boolean {
  if (lines === 4) return true;
  if (!isLastMarked || (lines === 1 && isNarrow)) return false;
  return lines === 3 || record.kind !== 'checkpoint' || record.checkpoint.index !== record.chosenUpTo;
}

function wordMark({ chosenUpTo }: LogRecord, { choose, onlySlot }: Terms): string {
  if (chosenUpTo === undefined) return '';
  return onlySlot === undefined ? `${choose.participle} ≤ ${chosenUpTo}` : `value ${choose.participle}`;
}

export function nameRecordKind({ kind }: LogRecord, terms: Terms): string {
  if (kind === 'vote' || kind === 'promise') return terms.records[kind];
  return kind === 'checkpoint' || kind === 'ballot' ? terms[kind].singular : kind;
}

function wordContents(record: LogRecord, terms: Terms, { lines, isNarrow }: RecordForm, hidesBallots: boolean): Omit<RecordText, 'mark'> {
  const name = nameRecordKind(record, terms);
  const isShortest = lines === 1 && isNarrow;
  const titleWith = (slot: number): string =>
    terms.onlySlot !== undefined ? name : isNarrow || lines === 1 ? `${name} ${slot}` : `${name}, ${terms.slot.singular} ${slot}`;
  switch (record.kind) {
    case 'identity':
      return { title: 'ID', values: lines === 1 ? [] : [nodeName(record.node)], detail: '' };
    case 'promise':
    case 'ballot': {
      const { ballot, votedFor = 0 } = record.promise;
      const vote = votedFor === 0 ? '' : lines >= 3 && !isNarrow ? `voted ${nodeName(votedFor)}` : `for ${nodeName(votedFor)}`;
      return { title: isShortest && !hidesBallots ? '' : name, values: hidesBallots ? [] : [ballot.text], detail: vote };
    }
    case 'checkpoint': {
      const { index, values, keyCount } = record.checkpoint;
      if (isShortest) return { title: `${terms.checkpointAbbreviation} ${index}`, values: [], detail: '' };
      return { title: titleWith(index), values: [...listValueWordings(values, keyCount), pluralize(keyCount, 'key')], detail: '' };
    }
    case 'vote':
    case 'learned':
    case 'proposal': {
      const { slot, cell, replacesEntries } = record;
      const ballot = hidesBallots || isShortest ? '' : (cell.ballot?.text ?? '');
      const values = listCellWordings(cell);
      if (lines > 1) return { title: replacesEntries ? `replaces ${slot}` : titleWith(slot), values, detail: ballot };
      return terms.onlySlot === undefined
        ? { title: `${slot}:`, values, detail: record.kind === 'learned' ? name : ballot }
        : { title: name, values, detail: ballot };
    }
  }
}

export const ballotOfRecord = (record: LogRecord): BallotViewModel | null =>
  'promise' in record ? record.promise.ballot : 'cell' in record ? record.cell.ballot : null;

/** Returns each node's records, without those that would answer an open question. */
export const listShownDisks = (scene: BoardScene): readonly DiskRecords[] =>
  (scene.frame.board?.records ?? []).map((disk) => withoutMarks(scene, withoutDecision(scene, withoutProposals(scene, disk))));

/** The unsynced entries of a new leader are its proposals. The counts must not give their number away either. */
function withoutProposals(scene: BoardScene, disk: DiskRecords): DiskRecords {
  const node = scene.frame.nodes[disk.node - 1]!;
  const hasSelectedValue = !modeOf(scene.frame.config).hasLog && node.role === 'leader' && hides(scene, 'decisions');
  if (disk.node !== scene.newLeader && !hasSelectedValue) return disk;
  const records = disk.records.filter((record) => record.state !== 'unsynced' || !('cell' in record));
  const earlier = Math.min(disk.earlier, node.disk.synced);
  return { ...disk, records, earlier, later: Math.max(0, Math.min(disk.later, node.disk.synced - earlier - records.length)) };
}

/** A mark tells which slots are chosen, and which of them a recovery applies. */
const withoutMarks = (scene: BoardScene, disk: DiskRecords): DiskRecords =>
  hides(scene, 'chosen') || hides(scene, 'state')
    ? { ...disk, records: disk.records.map(({ chosenUpTo: _hidden, ...record }) => record) }
    : disk;

/** With one value, a node's state is the value that it has learned. */
const withoutDecision = (scene: BoardScene, disk: DiskRecords): DiskRecords =>
  !modeOf(scene.frame.config).hasLog && hides(scene, 'state')
    ? { ...disk, records: disk.records.filter(({ kind }) => kind !== 'learned') }
    : disk;
