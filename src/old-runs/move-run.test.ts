// @module-tag slow
// Migrates traces from past releases to the current engine, then to the same engine again and to a simulated future engine.
import { readdirSync, readFileSync } from 'node:fs';
import { beforeAll, describe, expect, it } from 'vitest';
import type { TraceOperationInput, ChunkedTask } from '../engines/engine.ts';
import { FROZEN_ENGINE_VERSIONS, loadEngine } from '../engines/load.ts';
import { readTrace } from '../../core/trace/trace-file.ts';
import { importWithMockNextEngine } from '../host/future-engine-testing.ts';
import { migrateTrace, type MigrationResult } from './migrate.ts';
import { currentTraceOperations } from './current-traces.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';
import { formatEventNumber } from '../../base/units.ts';

const FROZEN = FROZEN_ENGINE_VERSIONS.at(-1)!;
const FOLDER = new URL(`../../../compat/released/engine-${FROZEN}/`, import.meta.url);
const names = readdirSync(FOLDER)
  .filter((name) => name.endsWith('.synod'))
  .filter((_, i) => i % 22 === 0);
const released = (name: string): TraceOperationInput => ({ name, text: readFileSync(new URL(name, FOLDER), 'utf8') });

function runToCompletion<T>(work: ChunkedTask<T>): T {
  for (;;) {
    const next = work.next();
    if (next.done === true) return next.value;
  }
}

const later = await importWithMockNextEngine(async () => ({
  move: (await import('./migrate.ts')).migrateTrace,
  verify: (await import('./current-traces.ts')).verifyTraceDigests,
}));

const frozen = (await loadEngine(FROZEN)).traces;

for (const [i, name] of names.entries())
  describe(`migrating ${name}`, { tags: i % 3 === 0 ? [] : ['soak'] }, () => {
    let migrated: TraceOperationInput & MigrationResult;
    beforeAll(() => void (migrated = { name, ...runToCompletion(migrateTrace(released(name), frozen)) }));

    it('from a frozen engine gives a valid current run and reports the differences', () => {
      const { parts, says } = migrated;
      const expectedSummary = parts === null ? 'every event is the same' : `“.+” diverges at event ${formatEventNumber(parts)}`;
      expect(says).toMatch(new RegExp(`^On engine ${ENGINE_VERSION} ${expectedSummary}\\.`));
      expect(runToCompletion(currentTraceOperations.verify(migrated))).toEqual({ equal: true, says: expect.stringMatching(/^equal/) });
    });

    it('to its own engine leaves it unchanged', () => {
      const { text, parts, says } = runToCompletion(migrateTrace(migrated, currentTraceOperations));
      expect([parts, says]).toEqual([null, `On engine ${ENGINE_VERSION} every event is the same.`]);
      expect(readTrace(text)).toEqual(readTrace(migrated.text));
    });

    it('to a different engine gives a valid run and reports where it diverges', () => {
      const { text, parts, says } = runToCompletion(later.move(migrated, currentTraceOperations));
      expect(says).toMatch(/^On engine \d+ “.+” diverges at event \d+\./);
      expect(parts).not.toBeNull();
      expect(text).toContain(`"engine":${ENGINE_VERSION + 1},`);
      expect(runToCompletion(later.verify({ name, text }))).toEqual({ equal: true, says: expect.stringMatching(/^equal/) });
    });
  });
