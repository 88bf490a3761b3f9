// Log cell constructors shared by all protocols.
import { formatEntry, type Entry } from '../../protocols/common/entry.ts';
import type { LogCellFrame } from './frame.ts';
import { entryCommandName } from './labels.ts';

export const EMPTY_CELL: LogCellFrame = { state: 'empty', ballot: null, text: '', noop: false, command: '' };
export const CHECKPOINTED_CELL: LogCellFrame = { ...EMPTY_CELL, state: 'folded' };
export const LOG_GAP_CELL: LogCellFrame = { ...EMPTY_CELL, state: 'gap' };

export const makeLogCell = (state: LogCellFrame['state'], entry: Entry, ballot: LogCellFrame['ballot']): LogCellFrame => ({
  state,
  ballot,
  text: formatEntry(entry),
  noop: entry.type === 'noop',
  command: entryCommandName(entry),
});
