// A table of promises and votes as a person fills it in, and the scenario that begins with it. Pure.
import type { Result } from '../../../base/result.ts';
import { parseScenario } from '../../../core/scenario/parse-scenario.ts';

/** What one node holds, as typed. */
export interface VotesRow {
  readonly promised: string;
  readonly ballot: string;
  readonly value: string;
}

export const EMPTY_ROW: VotesRow = { promised: '', ballot: '', value: '' };

/** From an exam: three of five hold x, and it is not chosen. */
export const EXAMPLE: readonly VotesRow[] = [
  { promised: '3.n1', ballot: '3.n1', value: 'x' },
  { promised: '4.n3', ballot: '', value: '' },
  { promised: '4.n3', ballot: '4.n3', value: 'y' },
  { promised: '3.n1', ballot: '3.n1', value: 'x' },
  { promised: '4.n3', ballot: '1.n5', value: 'x' },
];

const HEAD = [
  'title Votes from a table',
  'about The disks held these promises and votes when the run began. Nobody leads; start an election on a node, and see what it must propose.',
  'try Select a node and start an election there: which votes do its promises report?',
];

/** No node elects itself, and no client sends anything: what happens is the person's. */
export function votesScenario(rows: readonly VotesRow[]): string {
  const held = rows.flatMap((row, i) => {
    const parts = [...(row.promised.trim() === '' ? [] : [`promised ${row.promised.trim()}`]), ...votedWords(row)];
    return parts.length === 0 ? [] : [`holds n${i + 1} ${parts.join(', ')}`];
  });
  return [...HEAD, `cluster ${rows.length} exact election=lazy`, ...held].join('\n');
}

function votedWords({ ballot, value }: VotesRow): readonly string[] {
  const [b, v] = [ballot.trim(), value.trim()];
  if (b === '' && v === '') return [];
  // A letter alone is the value of one variable, as tables have it.
  return [`voted 1 ${b} ${v === '' || v === 'no-op' || v.includes('=') ? v : `v=${v}`}`];
}

/** Why a run cannot begin with it, in a sentence; or ''. */
export function refuseVotes(rows: readonly VotesRow[]): string {
  const text = votesScenario(rows);
  const read: Result<unknown> = parseScenario(text);
  if (read.ok) return '';
  const lines = text.split('\n');
  return read.error
    .replace(/^Line \d+: no run/, 'No run')
    .replace(/^Line (\d+)/, (_, line: string) => lines[Number(line) - 1]!.split(' ')[1]!);
}
