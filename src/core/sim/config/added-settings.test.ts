// A later release may add a setting whose default changes how new runs behave. Stored runs must keep the earlier behavior.
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { unwrapOrReject } from '../../../runtime/host/rejected-error.ts';
import { storedHeaderSchema, toRunHeader } from '../../../runtime/storage/store-layout.ts';
import { readScenario } from '../../scenario/scenario-json.ts';
import { validateWithSchema } from '../../trace/schema.ts';
import { readTrace } from '../../trace/trace-file.ts';
import { TRACE_FILE_VERSION } from '../../trace/version.ts';
import { ENGINE_VERSION } from '../engines.ts';
import { DEFAULT_CONFIG, defaultConfigOf } from './config.ts';
import { CONFIG_FIELDS } from './fields.ts';

it('the current engine has the current defaults', () => {
  expect(defaultConfigOf(ENGINE_VERSION), 'A default that changes how runs behave needs a new engine.').toEqual(DEFAULT_CONFIG);
});

describe('a new setting that is on by default', () => {
  const OFF = { newSetting: false };
  beforeAll(() => {
    const spec = { ...CONFIG_FIELDS.fifo, initial: true, added: { version: TRACE_FILE_VERSION + 1, before: false } };
    Object.assign(CONFIG_FIELDS, { newSetting: spec });
    Object.assign(DEFAULT_CONFIG, { newSetting: true });
  });
  afterAll(() => {
    for (const table of [CONFIG_FIELDS, DEFAULT_CONFIG]) Reflect.deleteProperty(table, 'newSetting');
  });

  it.each([4, 8])('is off in a trace of version %i', (version) => {
    const text = readFileSync(`src/core/trace/testdata/version-${version}.synod`, 'utf8');
    expect(unwrapOrReject(readTrace(text)).run.header.config).toMatchObject(OFF);
  });

  it('is off in stored runs', () => {
    const backup = readFileSync('src/features/runs/state/testdata/backup-0.5.0.json', 'utf8');
    for (const { data } of (JSON.parse(backup) as { runs: { data: { head: unknown } }[] }).runs) {
      const head = unwrapOrReject(validateWithSchema(storedHeaderSchema, 'The header', data.head));
      expect(toRunHeader({ head, branches: [], journal: new Map() }).config).toMatchObject(OFF);
    }
  });

  it.each(['engine 5', 'cluster 3\nengine 4', '{"format":"synod-scenario","version":1,"engine":5,"cluster":{"nodes":5},"steps":[]}'])(
    'is off in the scenario %j',
    (text) => expect(unwrapOrReject(readScenario(text)).config).toMatchObject(OFF),
  );

  it('is on in a scenario that names no engine', () => {
    expect(unwrapOrReject(readScenario('cluster 3')).config).toMatchObject({ newSetting: true });
  });
});
