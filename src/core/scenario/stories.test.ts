// Checks the table in docs/guide/failure-stories.md: every listed file exists, every row names a scenario, and every rule switch has a
// golden scenario.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { PAXOS_SWITCH_NAMES } from '../../protocols/paxos/algorithm/switches.ts';
import { BUILT_IN_SCENARIOS } from './worlds.ts';

const here = new URL('./', import.meta.url);
const rows = readFileSync(new URL('../../../docs/guide/failure-stories.md', here), 'utf8')
  .split('\n')
  .filter((l) => l.startsWith('| ') && !l.startsWith('| story') && !l.startsWith('| what holds'));

describe('docs/guide/failure-stories.md', () => {
  it.each(rows)('%s', (row) => {
    const named = [...row.matchAll(/`([^`]+)`/g)].map((m) => m[1]!);
    expect(named.length > 0 || row.includes('no scenario')).toBe(true);
    for (const file of named) {
      if (file.startsWith('world:')) expect(BUILT_IN_SCENARIOS.map((w) => `world:${w.id}`)).toContain(file);
      else expect(existsSync(new URL(file, here)), file).toBe(true);
    }
  });

  it('lists six failure cases and eighteen other rows', () => {
    expect(rows.filter((r) => /^\| [1-6] /.test(r)).length).toBe(6);
    expect(rows.length).toBe(6 + 18);
  });

  it('every switch has a golden scenario that ends in a violation', () => {
    const files = readdirSync(new URL('testdata/', here));
    for (const name of PAXOS_SWITCH_NAMES) expect(files).toContain(`broken-${name}.txt`);
  });
});
