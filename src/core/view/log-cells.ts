// Log cell constructors shared by all protocols.
import { formatEntry, type Entry } from '../../protocols/common/entry.ts';
import type { CellFrame } from './frame.ts';
import { entryCommandName } from './labels.ts';

export const EMPTY_CELL: CellFrame = { state: 'empty', ballot: null, text: '', noop: false, command: '' };
export const FOLDED_CELL: CellFrame = { ...EMPTY_CELL, state: 'folded' };
export const GAP_CELL: CellFrame = { ...EMPTY_CELL, state: 'gap' };

export const makeLogCell = (state: CellFrame['state'], entry: Entry, ballot: CellFrame['ballot']): CellFrame => ({
  state,
  ballot,
  text: formatEntry(entry),
  noop: entry.type === 'noop',
  command: entryCommandName(entry),
});
