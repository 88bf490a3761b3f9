// Short labels for ballots, commands, log cells and answer options, and the constructors of log cells that all protocols share.
import { pluralize } from '../../base/index.ts';
import { formatBallot, formatCommandId, formatEntry, type Ballot, type Entry } from '../../consensus/index.ts';
import type { DiskCell } from './disk-contents.ts';
import type { BallotViewModel, CheckpointContents, DiskRecordViewModel, Frame, LogCellViewModel, MessageViewModel } from './frame.ts';
import { PROTOCOL_DEFINITIONS } from '../sim/protocol/protocol-catalog.ts';

/** Number of colors that Raft terms cycle through, since a term has no owner. */
const TERM_COLOR_COUNT = 9;

const termColorIndex = (term: number): number => ((term - 1) % TERM_COLOR_COUNT) + 1;

/** Converts a ballot for display. Returns null for the zero ballot. */
export const toBallotViewModel = (b: Ballot): BallotViewModel | null =>
  b.round === 0 ? null : { round: b.round, node: b.node || termColorIndex(b.round), text: formatBallot(b) };

/** Whether a ballot's text is a Raft term, such as `t4`. */
export const isTermLabel = (text: string): boolean => text.startsWith('t');

/** Returns the color index of a period of leadership, which matches the log cells of the same ballot or term. */
export const leadershipColorIndex = ({ node, ballot }: { readonly node: number; readonly ballot: string }): number =>
  termColorIndex(isTermLabel(ballot) ? Number(ballot.slice(1)) : node);

/** Returns the ID of the log entry's command, such as `c1#7`, or '' unless the entry has exactly one command. */
export function entryCommandName(entry: Entry): string {
  const only = entry.type === 'commands' && entry.commands.length === 1 ? entry.commands[0]! : null;
  return only === null ? '' : formatCommandId(only.session, only.sequence);
}

/** Names an invariant, such as `Agreement (I1)`. `title` has the form `Name: statement`. */
export function formatInvariantName(id: string, title = ''): string {
  const name = /^([^:]+): /.exec(title)?.[1];
  return name === undefined ? `Invariant ${id}` : `${name} (${id})`;
}

/** Names an invariant of any protocol. An ID has the same meaning in every protocol. */
export const invariantNameOf = (id: string): string =>
  formatInvariantName(
    id,
    PROTOCOL_DEFINITIONS.values()
      .map(({ modes }) => modes.log.help.checkTitles[id])
      .find(Boolean),
  );

/** Names the invariant that the run has violated. Returns '' if all invariants hold. */
export function violatedInvariantName(frame: Pick<Frame, 'violation' | 'checks'> | null): string {
  const id = frame?.violation?.invariant;
  return id === undefined ? '' : formatInvariantName(id, frame?.checks.find((check) => check.id === id)?.title);
}

/** Returns the letter of an answer option: A for index 0, B for 1, and so on. */
export const answerOptionLetter = (index: number): string => String.fromCharCode(65 + index);

export const EMPTY_CELL: LogCellViewModel = { state: 'empty', ballot: null, text: '', noop: false, command: '' };
export const CHECKPOINTED_CELL: LogCellViewModel = { ...EMPTY_CELL, state: 'folded' };
export const LOG_GAP_CELL: LogCellViewModel = { ...EMPTY_CELL, state: 'gap' };

export function makeLogCell(state: LogCellViewModel['state'], entry: Entry, ballot: LogCellViewModel['ballot']): LogCellViewModel {
  const cell = { state, ballot, text: formatEntry(entry), noop: entry.type === 'noop', command: entryCommandName(entry) };
  if (entry.type !== 'commands') return cell;
  const { operation } = entry.commands[0]!;
  const withSize = entry.commands.length > 1 ? { ...cell, batchSize: entry.commands.length } : cell;
  return operation.op === 'cas' ? { ...withSize, casKey: operation.key } : withSize;
}

/** Returns a cell's value in words where the compact text has a symbol: `no-op` for `∅`, and `read x` for `x?`. */
export const spellOutCell = ({ noop, text }: LogCellViewModel): string => (noop ? 'no-op' : text.replace(/^(\S+)\?$/, 'read $1'));

/** Like `spellOutCell`, but counts the no-ops of a range: `63 no-ops`. */
export const nameCellContent = (cell: DiskCell): string =>
  cell.noOpCount === undefined ? spellOutCell(cell) : pluralize(cell.noOpCount, 'no-op');

export const isKnownChosen = ({ state }: LogCellViewModel): boolean => state === 'chosen' || state === 'applied';

/** Lists the first `count` values of a checkpoint, and counts the others: `x=1 y=2 +3 more`. */
export const formatCheckpointValues = ({ values, keyCount }: CheckpointContents, count = values.length): string =>
  count === 0 ? pluralize(keyCount, 'key') : `${values.slice(0, count).join(' ')}${count < keyCount ? ` +${keyCount - count} more` : ''}`;

export const toEntryRecord = (entry: Entry, ballot: LogCellViewModel['ballot']): DiskRecordViewModel => ({
  kind: 'entry',
  label: spellOutCell(makeLogCell('voted', entry, ballot)),
  ballot,
});

/** Names a message before “from” or “to”. */
export const nameMessage = ({ label, content }: Pick<MessageViewModel, 'label' | 'content'>): string =>
  content.detail === null ? label : `${label},`;
