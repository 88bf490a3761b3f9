// Converts a user-entered table of promises and votes into a scenario.
import type { Result } from '../../../base/result.ts';
import { parseScenario } from '../../../core/scenario/parse-scenario.ts';

/** One node's promise and vote, as typed by the user. */
export interface AcceptorStateRow {
  readonly promised: string;
  readonly ballot: string;
  readonly value: string;
}

export const EMPTY_ACCEPTOR_ROW: AcceptorStateRow = { promised: '', ballot: '', value: '' };

/** An exam example: three of five nodes hold x, yet x is not chosen. */
export const EXAMPLE_ACCEPTOR_ROWS: readonly AcceptorStateRow[] = [
  { promised: '3.n1', ballot: '3.n1', value: 'x' },
  { promised: '4.n3', ballot: '', value: '' },
  { promised: '4.n3', ballot: '4.n3', value: 'y' },
  { promised: '3.n1', ballot: '3.n1', value: 'x' },
  { promised: '4.n3', ballot: '1.n5', value: 'x' },
];

const HEADER_LINES = [
  'title Votes from a table',
  'about The run starts with these promises and votes on disk, and without a leader. Start an election to see which value the new leader must propose.',
  'try Start an election on a node, and see which votes the promises report.',
];

/** Builds a scenario with no automatic elections and no client load, so that the user drives everything. */
export function acceptorRowsToScenario(rows: readonly AcceptorStateRow[]): string {
  const held = rows.flatMap((row, i) => {
    const parts = [...(row.promised.trim() === '' ? [] : [`promised ${row.promised.trim()}`]), ...voteClauses(row)];
    return parts.length === 0 ? [] : [`holds n${i + 1} ${parts.join(', ')}`];
  });
  return [...HEADER_LINES, `cluster ${rows.length} exact election=lazy`, ...held].join('\n');
}

function voteClauses({ ballot, value }: AcceptorStateRow): readonly string[] {
  const [b, v] = [ballot.trim(), value.trim()];
  if (b === '' && v === '') return [];
  // Textbooks write a voted value as a bare letter. Convert such a value to a command that assigns it to the variable `v`.
  return [`voted 1 ${b} ${v === '' || v === 'no-op' || v.includes('=') ? v : `v=${v}`}`];
}

/** Returns an error message if no run can start from the table, otherwise ''. */
export function validateAcceptorRows(rows: readonly AcceptorStateRow[]): string {
  const text = acceptorRowsToScenario(rows);
  const read: Result<unknown> = parseScenario(text);
  if (read.ok) return '';
  const lines = text.split('\n');
  return read.error
    .replace(/^Line \d+: no run/, 'No run')
    .replace(/^Line (\d+)/, (_, line: string) => lines[Number(line) - 1]!.split(' ')[1]!);
}
