import { assert, expect, it } from 'vitest';
import { drawLogTableFigure } from '../../../core/print/grid-figure.ts';
import { executeScenario } from '../../../core/scenario/execute-scenario.ts';
import { parseScenario } from '../../../core/scenario/parse-scenario.ts';
import { scenarioToTable } from '../../../core/scenario/run-table.ts';
import { DEFAULT_PROTOCOL } from '../../../core/sim/protocol/protocol-registry.ts';
import { tableToScenario } from '../../../core/table/log-table.ts';
import { printMarkdownTable } from '../../../addons/tables/model/text/markdown-table.ts';
import { answerTable } from '../../../addons/tables/model/table-answers.ts';
import { readTableText } from '../../../addons/tables/model/text/table-text.ts';
import { replayDemonstration, tableFromText } from '../../../addons/tables/model/testing.ts';
import { PAXOS_TABLE_SOLVER } from './paxos-table-solver.ts';

const LOGS = [
  'S1,3:put,3:inc,3:get\nS2,3:put,,3:get\nS3,3:put,,',
  'S1,,1.1:a,2.1:c\nS2,,,\nS3,,,',
  'S1,1:a,,1:d\nS2,2:b,2:c,\nS3,,2:c,',
  'S1,put,inc,get\nS2,put,,get\nS3,put,,',
];
const startingAt = (slot: number, logs = LOGS[0]!): string => `Slot,${slot},${slot + 1},${slot + 2}\n${logs}`;

it.each(LOGS)('answers and plays %j from slot 135 as it does from slot 1', { tags: ['slow'] }, (logs) => {
  const table = tableFromText(startingAt(135, logs));
  const [early, late] = [tableFromText(startingAt(1, logs)), table].map((each) =>
    answerTable(each, PAXOS_TABLE_SOLVER).flatMap(({ findings }) => findings),
  );
  const shifted = early!.map(({ claim, outcome }) => ({ outcome, claim: 'slot' in claim ? { ...claim, slot: claim.slot + 134 } : claim }));
  expect(late).toMatchObject(shifted);
  for (const { verdict, claim } of late!) if (verdict === 'yes') replayDemonstration(PAXOS_TABLE_SOLVER, table, claim);
});

it('states the assumption, and names an invalid cell by its slot', () => {
  const read = readTableText(startingAt(135).replace('3:inc', '3:a b c'), DEFAULT_PROTOCOL);
  assert(read.ok);
  expect(read.value.reading.notes.join()).toContain('Slots 1–134 are assumed to be chosen');
  expect(read.value.cellError).toMatch(/^Line 2, S1, slot 136:/);
});

it('assumes nothing about an empty column', () => {
  expect(tableFromText(startingAt(1, LOGS[1])).chosenPrefix).toBeUndefined();
});

it('keeps the prefix in Markdown, in a scenario and in a figure', () => {
  const table = tableFromText(startingAt(135, LOGS[1]));
  expect(tableFromText(printMarkdownTable(table))).toEqual(table);
  expect(scenarioToTable(tableToScenario(table))).toMatchObject({ value: table });
  expect(drawLogTableFigure(table).description).toContain('slot 136: a');
});

it('starts a run whose nodes have applied the prefix', () => {
  const start = tableToScenario(tableFromText(startingAt(135)));
  const scenario = parseScenario(`${start}\nexpect applied 134 everywhere\ntimeout n1\nrun until applied 137 on n1 within 50ms`);
  assert(scenario.ok);
  const run = executeScenario(scenario.value);
  expect(run.stuck ?? run.opened.violation).toBeNull();
});

it.each([
  ['holds n1 checkpoint 4', 'the same checkpoint on every node'],
  ['holds n1 checkpoint 4\nholds n2 checkpoint 5', 'the same checkpoint on every node'],
  ['holds n1 checkpoint 4, voted 4 1 x', 'only votes after the checkpoint'],
  ['holds n1 checkpoint 10001', 'a slot up to 10000'],
])('refuses %j', (lines, error) => {
  expect(parseScenario(`cluster 2\n${lines}`)).toMatchObject({ error: expect.stringContaining(error) as string });
});
