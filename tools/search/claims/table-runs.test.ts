// The run that shows a lost entry of a table ends at a step that says so.
import '../../../src/protocols/register/all.ts';
import { expect, it } from 'vitest';
import { assert } from '../../../src/base/index.ts';
import { loadAndSetUpScenario } from '../../../src/core/scenario/open-scenario.ts';
import { demonstrateClaim } from '../../../src/core/table/table-solver.ts';
import { paxosTable } from '../../../src/protocols/paxos/table/testing.ts';
import { findFault } from './check-claims.ts';
import { checkRun, scenarioToRun } from './check-run.ts';

const TABLE = paxosTable(
  '? | 1.1:a 1.1:b 1.1:c',
  '? | 1.1:a 1.1:b',
  '? | 1.1:a - 2.5:e 2.5:f',
  '? | - - - 2.5:f',
  '? | 2.5:a - 2.5:e 2.5:f',
);

it.each([
  [3, 3, 'The run started with v=e in slot 3, which is now lost.'],
  [1, 3, 'The run started with v=c in slot 3, which is now lost.'],
  [1, 2, 'The run started with v=b in slot 2 and v=c in slot 3, which are now lost.'],
])('ends with the loss of the entry of n%i in slot %i', (node, slot, sentence) => {
  const scenario = demonstrateClaim(TABLE, { kind: 'lost', node, slot })!;
  const opened = loadAndSetUpScenario(scenario);
  assert(opened.ok, 'the scenario runs');
  const end = opened.value.startEvent;
  const { record, explanations, rejected } = checkRun({ ...scenarioToRun(scenario), events: end + 50 });
  expect(rejected).toEqual([]);
  const { claims, text } = explanations.find(({ event }) => event === end)!;
  expect(text).toContain(sentence);
  const loss = claims.find((claim) => claim.kind === 'initial-entries-lost')!;
  expect(findFault(record, end, { ...loss, lost: [{ ...loss.lost[0]!, slot: 1 }] }, claims)).not.toBeNull();
});
