import { expect, it } from 'vitest';
import { propertySeeds } from '../../base/seed-testing.ts';
import type { Result } from '../../base/result.ts';
import { tableSolverOf } from '../table/table-solver.ts';
import { drainGenerator } from '../history/searching.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import type { LogTable } from '../table/log-table.ts';
import { runToTable } from './run-table.ts';
import { tableToGrid } from '../../addons/tables/model/table-grid.ts';
import { PROTOCOL_NAMES } from '../sim/protocol/protocol-registry.ts';

function tableAfter(...lines: readonly string[]): Result<LogTable> {
  const opened = loadAndSetUpScenario(lines.join('\n'));
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  return drainGenerator(runToTable({ header, journal, events: startEvent }));
}

function rowsAfter(...lines: readonly string[]): readonly string[] | string {
  const table = tableAfter(...lines);
  return table.ok ? tableToGrid(table.value).cells.map((row) => row.join('|')) : table.error;
}

it('has the synced votes, and not those that a crash discarded', () => {
  const start = ['cluster 3 exact election=lazy', 'timeout n1', 'run 100ms', 'command x=1 to n1'];
  expect(rowsAfter(...start, 'crash n2 after-write', 'crash n3', 'run 50ms')).toEqual(['1.n1|1.n1 x=1', '1.n1|', '1.n1|']);
  expect(rowsAfter(...start, 'run until voted 1 on n3').at(-1)).toBe('1.n1|');
});

it('has the entries that a Raft server received in a snapshot', () => {
  const load = ['timeout n1', 'run until leader n1', 'crash n3', 'command y=1 to n1 30 times', 'run 1s', 'restart n3'];
  const rows = rowsAfter('cluster 3 exact protocol=raft checkpoint=8 batch=1', ...load, 'run until sent InstallSnapshot', 'run 1s');
  expect(rows[2]!.split('|').slice(2)).toEqual(['1 no-op', ...Array<string>(30).fill('1 y=1')]);
});

it.each(PROTOCOL_NAMES)('is possible at any point of a %s run with crashes and checkpoints', { tags: ['slow'] }, (protocol) => {
  for (const [i, seed] of propertySeeds(12).entries()) {
    const faults = [1, 2, 3].flatMap((n) => [`run ${157 + i * 7}ms`, `crash n${n}`, 'run 300ms', `restart n${n}`]).slice(0, i + 1);
    const table = tableAfter(`cluster 3 protocol=${protocol} seed=${seed} checkpoint=8 loss=5% timeout=100ms clients=1`, ...faults);
    expect(table.ok ? tableSolverOf(table.value).decide(table.value, { kind: 'possible' }) : table).toMatchObject({ verdict: 'yes' });
  }
});

it('explains why a run has no table', { tags: ['slow'] }, () => {
  expect(rowsAfter('cluster 3', 'add-node')).toBe('The run has the action “Add a node”, which a table cannot express.');
  expect(rowsAfter('cluster 3 clients=8', 'run 5s')).toContain('more than 200 slots');
});
