// Checks the JSON Schemas in public/ against real output. The validator below implements only the keywords that those schemas use.
import { readFileSync } from 'node:fs';
import * as valibot from 'valibot';
import { describe, expect, it } from 'vitest';
import { propertySeed } from '../base/seed-testing.ts';
import { documentStampSchema } from '../core/trace/document-stamp.ts';
import { TRACE_FILE_VERSION } from '../core/trace/version.ts';
import { parseScenario } from '../core/scenario/parse-scenario.ts';
import { writeScenarioJson } from '../core/scenario/scenario-json.ts';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { runFuzzSeed } from '../addons/verification/model/search/run-seed.ts';
import { makeEventLinesWriter } from '../core/trace/exports/event-lines.ts';
import { replayFlattenedRun } from '../core/trace/exports/replay-events.ts';
import { writeExportLines } from '../core/trace/exports/testing.ts';
import { traceBookmarkLineSchema, traceHeaderLineSchema } from '../core/trace/trace-reader.ts';
import { INPUT_EXAMPLES } from '../core/sim/input-testing.ts';

interface Schema {
  readonly $ref?: string;
  readonly $defs?: Readonly<Record<string, Schema>>;
  readonly oneOf?: readonly Schema[];
  readonly const?: unknown;
  readonly enum?: readonly unknown[];
  readonly type?: string | readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly additionalProperties?: boolean;
  readonly items?: Schema;
  readonly maxItems?: number;
  readonly pattern?: string;
  readonly minLength?: number;
  readonly maxLength?: number;
  readonly minimum?: number;
  readonly maximum?: number;
}
const SUPPORTED_KEYWORDS =
  '$schema title description $ref $defs oneOf const enum type properties required additionalProperties items maxItems pattern minLength maxLength minimum maximum';

function load(name: string): Schema {
  const schema = JSON.parse(readFileSync(`public/${name}`, 'utf8')) as Schema;
  expectSupportedKeywords(schema);
  return schema;
}

function expectSupportedKeywords(s: Schema): void {
  for (const keyword of Object.keys(s)) expect(SUPPORTED_KEYWORDS.split(' ')).toContain(keyword);
  const parts = [
    ...(s.oneOf ?? []),
    ...Object.values(s.$defs ?? {}),
    ...Object.values(s.properties ?? {}),
    ...(s.items === undefined ? [] : [s.items]),
  ];
  parts.forEach(expectSupportedKeywords);
}

const typeOf = (v: unknown): string => (v === null ? 'null' : Array.isArray(v) ? 'array' : Number.isInteger(v) ? 'integer' : typeof v);

function matchesSchema(root: Schema, s: Schema, v: unknown): boolean {
  if (s.$ref !== undefined) return matchesSchema(root, root.$defs![s.$ref.slice('#/$defs/'.length)]!, v);
  if (s.oneOf !== undefined && s.oneOf.filter((o) => matchesSchema(root, o, v)).length !== 1) return false;
  if (s.const !== undefined && s.const !== v) return false;
  if (s.enum !== undefined && !s.enum.includes(v)) return false;
  if (s.type !== undefined && ![s.type].flat().includes(typeOf(v))) return false;
  if (typeof v === 'string')
    return (
      (s.pattern === undefined || new RegExp(s.pattern).test(v)) && v.length >= (s.minLength ?? 0) && v.length <= (s.maxLength ?? Infinity)
    );
  if (typeof v === 'number') return v >= (s.minimum ?? -Infinity) && v <= (s.maximum ?? Infinity);
  if (Array.isArray(v))
    return v.length <= (s.maxItems ?? Infinity) && (s.items === undefined || v.every((item) => matchesSchema(root, s.items!, item)));
  return typeof v !== 'object' || v === null || fieldsMatch(root, s, v);
}

function fieldsMatch(root: Schema, s: Schema, v: object): boolean {
  if (s.required?.some((k) => !Object.hasOwn(v, k)) === true) return false;
  return Object.entries(v).every(([k, field]) => {
    const fieldSchema = s.properties?.[k];
    return fieldSchema === undefined ? s.additionalProperties !== false : matchesSchema(root, fieldSchema, field);
  });
}

describe('public/synod-events.schema.json', () => {
  it('accepts every line of random runs, and rejects a wrong type or an extra field', { tags: ['slow'] }, () => {
    const schema = load('synod-events.schema.json');
    const raftRuns = [2, 3].map(propertySeed).map((seed) => runFuzzSeed(seed, { protocol: 'raft', switches: [], maxEvents: 800 }));
    for (const run of [
      ...raftRuns,
      ...[1, 8, 21].map((n) => runFuzzSeed(propertySeed(n))),
      runFuzzSeed(3, { switches: ['own-value'], maxEvents: 1500 }),
    ])
      for (const text of writeExportLines(makeEventLinesWriter(run.header), replayFlattenedRun(run))) {
        const line = JSON.parse(text) as Record<string, unknown>;
        if (!matchesSchema(schema, schema, line)) throw new Error(`No form fits ${text}`);
        if (line['event'] === 50) expect(matchesSchema(schema, schema, { ...line, event: '50' })).toBe(false);
        if (line['event'] === 51) expect(matchesSchema(schema, schema, { ...line, more: 1 })).toBe(false);
      }
  });
});

describe('public/synod-trace.schema.json', () => {
  it.each([4, TRACE_FILE_VERSION])('accepts every line of a trace file of version %i, and rejects an extra field', (version) => {
    const schema = load('synod-trace.schema.json');
    const lines = readFileSync(`src/core/trace/testdata/version-${version}.synod`, 'utf8').trimEnd().split('\n');
    for (const text of lines) {
      const line = JSON.parse(text) as Record<string, unknown>;
      expect([text, matchesSchema(schema, schema, line)]).toEqual([text, true]);
      expect(matchesSchema(schema, schema, { ...line, more: 1 })).toBe(false);
    }
  });

  it('accepts the same stamps as the reader', () => {
    const schema = load('synod-trace.schema.json');
    const header = JSON.parse(
      readFileSync(`src/core/trace/testdata/version-${TRACE_FILE_VERSION}.synod`, 'utf8').split('\n')[0]!,
    ) as object;
    const changes = [{}, { id: 'A' }, { editor: '' }, { revision: -1 }, { revision: 2 ** 53 - 1 }, { revision: 2 ** 53 }, { more: 1 }];
    for (const document of changes.map((change) => ({ id: 'a1', editor: 'b2', revision: 0, ...change })))
      expect([document, matchesSchema(schema, schema, { ...header, document })]).toEqual([
        document,
        valibot.is(documentStampSchema, document),
      ]);
  });

  it('has every field that the reader accepts in a header and a bookmark', () => {
    const { oneOf } = load('synod-trace.schema.json') as { readonly oneOf: readonly { readonly properties: object }[] };
    const fieldLists = oneOf.map(({ properties }) => Object.keys(properties).sort());
    for (const { entries } of [traceHeaderLineSchema, traceBookmarkLineSchema])
      expect(fieldLists).toContainEqual(Object.keys(entries).sort());
  });
});

describe('public/synod-scenario.schema.json', () => {
  it('accepts every kind of input, except those that name a message by its ID', () => {
    const schema = load('synod-scenario.schema.json');
    const rejected = INPUT_EXAMPLES.filter((input) => !matchesSchema(schema, schema.$defs!['input']!, input));
    expect(rejected).toEqual(INPUT_EXAMPLES.filter((input) => 'flight' in input));
  });

  it('accepts every built-in scenario as JSON, and rejects an extra field', { tags: ['slow'] }, () => {
    const schema = load('synod-scenario.schema.json');
    for (const { id, text } of BUILT_IN_SCENARIOS) {
      const parsed = parseScenario(text);
      if (!parsed.ok) throw new Error(parsed.error);
      const json = JSON.parse(writeScenarioJson(parsed.value)) as { steps: object[] };
      expect([id, matchesSchema(schema, schema, json)]).toEqual([id, true]);
      expect(matchesSchema(schema, schema, { ...json, more: 1 })).toBe(false);
      expect(matchesSchema(schema, schema, { ...json, steps: [{ ...json.steps[0], more: 1 }] })).toBe(false);
    }
  });
});
