// Log cell constructors shared by all protocols.
import { formatEntry, type Entry } from '../../protocols/common/entry.ts';
import type { LogCellViewModel } from './frame.ts';
import { entryCommandName } from './labels.ts';

export const EMPTY_CELL: LogCellViewModel = { state: 'empty', ballot: null, text: '', noop: false, command: '' };
export const CHECKPOINTED_CELL: LogCellViewModel = { ...EMPTY_CELL, state: 'folded' };
export const LOG_GAP_CELL: LogCellViewModel = { ...EMPTY_CELL, state: 'gap' };

export const makeLogCell = (state: LogCellViewModel['state'], entry: Entry, ballot: LogCellViewModel['ballot']): LogCellViewModel => ({
  state,
  ballot,
  text: formatEntry(entry),
  noop: entry.type === 'noop',
  command: entryCommandName(entry),
});

/** Returns a cell's value in words where the compact text has a symbol: `no-op` for `∅`, and `read x` for `x?`. */
export const spellOutCell = ({ noop, text }: LogCellViewModel): string => (noop ? 'no-op' : text.replace(/^(\S+)\?$/, 'read $1'));
