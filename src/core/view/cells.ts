// Log cell constructors shared by all protocols.
import { printEntry, type Entry } from '../../protocols/common/entry.ts';
import type { CellFrame } from './frame.ts';
import { commandOf } from './words.ts';

export const EMPTY: CellFrame = { state: 'empty', ballot: null, text: '', noop: false, command: '' };

export const FOLDED: CellFrame = { ...EMPTY, state: 'folded' };

export const GAP: CellFrame = { ...EMPTY, state: 'gap' };

export const cell = (state: CellFrame['state'], entry: Entry, ballot: CellFrame['ballot']): CellFrame => ({
  state,
  ballot,
  text: printEntry(entry),
  noop: entry.type === 'noop',
  command: commandOf(entry),
});
