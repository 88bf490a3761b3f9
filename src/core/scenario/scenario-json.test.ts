import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { parseScenario, type Scenario } from './parse-scenario.ts';
import { readScenario, readScenarioJson, writeScenarioJson, writeScenarioText } from './scenario-json.ts';
import { BUILT_IN_SCENARIOS } from './built-in-scenarios.ts';

const parsed = (text: string): Scenario => {
  const read = readScenario(text);
  if (!read.ok) throw new Error(read.error);
  return read.value;
};
const textOf = (s: Scenario): string => {
  const written = writeScenarioText(s);
  if (!written.ok) throw new Error(written.error);
  return written.value;
};
// `withoutBlocks` covers the head and the cluster, whose line may omit default values.
const directives = (s: Scenario): unknown =>
  s.blocks.flatMap((b) => b.steps.map((step) => step.directive)).filter((d) => d.kind !== 'head' && d.kind !== 'cluster');
const withoutBlocks = ({ blocks: _, ...head }: Scenario): unknown => head;

const GOLDEN = readdirSync('src/core/scenario/testdata')
  .filter((f) => !f.includes('refused'))
  .map((f) => ({ id: f, text: readFileSync(`src/core/scenario/testdata/${f}`, 'utf8') }));

describe('JSON scenarios', () => {
  eachByTier(it, { slow: 1 }, [
    { kind: 'golden', scenarios: GOLDEN },
    { kind: 'built-in', scenarios: BUILT_IN_SCENARIOS },
  ])('every $kind scenario round-trips from text to JSON and back', ({ scenarios }) => {
    expect(scenarios.length).toBeGreaterThan(60);
    for (const { id, text } of scenarios) {
      const first = parsed(text);
      const json = writeScenarioJson(first);
      const second = parsed(json);
      expect([id, withoutBlocks(second), directives(second)]).toEqual([id, withoutBlocks(first), directives(first)]);
      expect([id, writeScenarioJson(second)]).toEqual([id, json]);
      const third = parsed(textOf(second));
      expect([id, withoutBlocks(third), directives(third)]).toEqual([id, withoutBlocks(first), directives(first)]);
      expect([id, textOf(third)]).toEqual([id, textOf(first)]);
    }
  });

  it('produces the same run as the text form', { tags: ['slow'] }, () => {
    for (const { id, text } of BUILT_IN_SCENARIOS.filter((_, i) => i % 3 === 0)) {
      const [fromText, fromJson] = [loadAndSetUpScenario(text), loadAndSetUpScenario(writeScenarioJson(parsed(text)))];
      expect([id, fromText.ok]).toEqual([id, true]);
      expect([id, fromJson]).toEqual([id, fromText]);
    }
  });

  it('uses the given seed instead of its own', () => {
    const opened = loadAndSetUpScenario(BUILT_IN_SCENARIOS[0]!.text, 99);
    expect(opened).toMatchObject({ ok: true, value: { header: { config: { seed: 99 } } } });
  });
});

const json = (steps: readonly unknown[], overrides: object = {}): string =>
  JSON.stringify({ format: 'synod-scenario', version: 1, cluster: { nodes: 3 }, steps, ...overrides });

describe('invalid JSON scenarios', () => {
  it('reports the location and the found and expected values', () => {
    for (const [text, expectedError] of [
      ['{', /line 1, column 2: found the end of the file/],
      ['{}', /format/],
      [json([], { version: 2 }), /version/],
      [json([], { title: 'a\ncrash n1' }), /title.*one line/],
      [json([], { about: 'a\u2028b' }), /about.*one line/],
      [json([], { more: 1 }), /more/],
      [json([], { cluster: { nodes: 12 } }), /nodes is 12/],
      [json([], { cluster: { speed: 1 } }), /speed/],
      [json([{}]), /^Step 1: found nothing; expected one of input/],
      [json([7]), /^Step 1: found “7”; expected an object with one verb/],
      [json([{ step: 1 }]).replace('"step":1', '"step":1,"__proto__":{}'), /^Step 1: .*__proto__/],
      [json([{ jump: 3 }]), /^Step 1: found “jump”/],
      [json([{ runMicros: 5, expect: 'leader' }]), /^Step 1: /],
      [json([{ runMicros: 5, more: 1 }]), /^Step 1: .*more/],
      [json([{ runMicros: -5 }]), /^Step 1: .*runMicros/],
      [json([{ step: 1 }, { runUntil: 'leader\ncrash n1' }]), /^Step 2: .*one line/],
      [json([{ runUntil: 'unicorn' }]), /^Step 1: .*“unicorn”/],
      [json([{ runUntil: 'leader within 5s' }]), /^Step 1: .*end of the line/],
      [json([{ expect: 'leader n7' }]), /^Step 1: found “n7”; expected a node, n1 to n3/],
      [json([{ input: { kind: 'crash', node: 7 } }]), /^Step 1: found “n7”/],
      [json([{ input: { kind: 'drop', flight: 3 } }]), /^Step 1: .*names a message by number/],
      [json([{ input: { kind: 'set', field: 'seed', value: 3 } }]), /^Step 1: .*can change during a run/],
      [json([{ message: 'delay', of: 'Accept' }]), /^Step 1: .*byMicros/],
      [json([{ message: 'drop', of: 'Carrot' }]), /^Step 1: .*“Carrot”/],
      [json([{ comment: 'a\ncrash n1' }]), /^Step 1: .*one-line comment/],
      [json([{ input: { kind: 'command', operation: { op: 'put', key: 'x y', value: '1' } } }]), /^Step 1: /],
      [json(Array.from({ length: 4_001 }, () => ({ step: 1 }))), /steps/],
      [json(Array.from({ length: 2_001 }, () => ({ step: 1 }))), /2002 directives; expected at most 2000/],
      [`{"format":"synod-scenario","version":1,"steps":[${'['.repeat(100_000)}${']'.repeat(100_000)}]}`, /nested too deeply/],
      ['{"format":"synod-scenario","version":1,"steps":[[]]}', /^Step 1: found “a list”/],
      [`{"__proto__":{"a":1},"format":"synod-scenario","version":1,"steps":[]}`, /__proto__/],
      [`{"format":"synod-scenario","version":1,"steps":[],"about":"${'x'.repeat(1_000_000)}"}`, /at most 1000000/],
    ] as const) {
      const read = readScenarioJson(text);
      expect([text.slice(0, 90), read.ok ? 'read' : read.error]).toEqual([text.slice(0, 90), expect.stringMatching(expectedError)]);
    }
  });

  it('reports the step whose condition never holds', () => {
    expect(loadAndSetUpScenario(json([{ step: 1 }, { runUntil: 'applied 50', withinMicros: 1000 }]))).toMatchObject({
      ok: false,
      error: expect.stringMatching(/^Step 2: “applied 50” did not come within 1ms/),
    });
    expect(parseScenario('cluster 3\nexpect leader n2').ok).toBe(true);
  });
});
