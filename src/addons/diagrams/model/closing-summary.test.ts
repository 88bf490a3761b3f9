// The steps of a played diagram end with a summary that agrees with the answer.
import { expect, it } from 'vitest';
import { BlockScan } from '../../../core/steps/block-scan.ts';
import { openSteppedScenario } from '../../../core/steps/testing.ts';
import { judgeDiagram } from './multi-paxos/testing.ts';

it.each([
  ['P1 -> A1, A2: Prepare(1); P1 -> A1, A2: Accept(1, tea); P1 -> A3: Prepare(2)', /^v=tea was chosen in ballot /],
  ['P1 -> A1, A2: Prepare(1); P1 -> A1: Accept(1, tea) (in flight)', /^Nothing is chosen yet/],
  ['S1 -x S2, S3: Accept(1, slot=1, red); S1 -x S2: Accept(1, slot=2, blue)', /^The run ends with nothing chosen, and \w+ as the leader/],
  // No running node knows the chosen entry.
  [
    'S1 -x S2, S3: Accept(1, slot=1, red); S1 -> S2: Accept(1, slot=2, blue); S1 crashes',
    /^The run ends with v=blue chosen in slot 2, and no leader/,
  ],
  ['S1 -> S2, S3: Accept(1, slots 1-4, [a, b, c, d])', /^The run ends with entries chosen in slots 1–4, and /],
  ['S1 -> S2, S3: Accept(1, slots 5-6, [red, blue])', /^The run ends with v=red and v=blue chosen in slots 5 and 6, and /],
  ['P1 -> A1, A2, A3: Accept(1, slots 5-6, [red, blue])', /^The run ends with v=red and v=blue chosen in slots 5 and 6, and /],
  ['S1 -x S2, S3: Accept(1, slots 5-6, [red, blue])', /^The run ends with nothing chosen after slot 4, and /],
])('ends %s with a summary', (lines, caption) => {
  const { source } = openSteppedScenario(judgeDiagram(lines.replaceAll('; ', '\n')).scenario!);
  const last = new BlockScan(source, 0).finish(undefined).steps.at(-1)!;
  expect(last.kind).toBe('summary');
  expect(last.headline).toMatch(caption);
});
