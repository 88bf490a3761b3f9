import { describe, expect, it } from 'vitest';
import { nodeName } from '../../base/index.ts';
import { describeInput } from '../narration/describe-input.ts';
import { simInputSchema, validateWithSchema } from '../trace/schema.ts';
import { listInputAddresses, mapInputAddresses, settingKeyOf } from './input-kinds.ts';
import { INPUT_EXAMPLES } from './input-testing.ts';
import { termsOf } from './protocol/protocol-catalog.ts';
import { openSteppedScenario } from '../steps/testing.ts';

describe.each(INPUT_EXAMPLES)('the input $kind', (input) => {
  it('is accepted in a trace, but not with another field', () => {
    expect(validateWithSchema(simInputSchema, 'The input', input)).toEqual({ ok: true, value: input });
    expect(validateWithSchema(simInputSchema, 'The input', { ...input, more: 1 }).ok).toBe(false);
  });

  it('declares every field that names a node', () => {
    const moved = mapInputAddresses(input, (node) => node + 3);
    expect(listInputAddresses(moved)).toEqual(listInputAddresses(input).map((node) => node + 3));
    const label = describeInput(moved, termsOf({ protocol: 'multi-paxos' }));
    expect([1, 2, 3].filter((node) => label.includes(nodeName(node)))).toEqual([]);
  });
});

it('tells settings apart by their field and node, but not by their value', () => {
  const syncOf = (node: number, micros: number | null): string | null => settingKeyOf({ kind: 'set-node-sync', node, micros });
  expect(syncOf(2, 5)).toBe(syncOf(2, null));
  expect(new Set([syncOf(2, 5), syncOf(3, 5), settingKeyOf({ kind: 'set', field: 'syncMicros', value: 5 })]).size).toBe(3);
  expect(settingKeyOf({ kind: 'crash', node: 2 })).toBeNull();
});

it('labels the step of a freed disk as no fault', () => {
  const { index, start } = openSteppedScenario('cluster 3 exact\nfill-disk n2\nrun 1ms\nfree-disk n2');
  expect([...index.between(1, start)].map(({ label }) => label)).toEqual(['Disk fault', 'Disk freed']);
});
