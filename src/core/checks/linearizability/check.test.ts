// Tests the checker on handwritten histories, against brute force on small random histories, and on simulated runs.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { propertySeeds } from '../../../base/seed-testing.ts';
import type { Operation, OperationResult } from '../../../consensus/entry.ts';
import type { PaxosRuleSwitch } from '../../../protocols/paxos/algorithm/switches.ts';
import { DEFAULT_CONFIG } from '../../sim/config/config.ts';
import { makePaxosWorld } from '../../../protocols/paxos/simulation/paxos-world.ts';
import { checkLinearizability, checkOperationsLinearizable } from './check.ts';
import { ABSENT_KEY_STATE, applyToKeyState, linearize, type KeyState } from './linearize.ts';
import { ClientHistory, type ClientOperation } from './client-history.ts';

type OperationRow = readonly [
  client: number,
  operation: Operation,
  invoked: number,
  answered: number | null,
  result: OperationResult | null,
];

const rows = (...list: OperationRow[]): ClientOperation[] =>
  list.map(([client, operation, invoked, answered, result], i) => ({
    client: 100 + client,
    session: (100 + client) * 1000,
    sequence: i + 1,
    operation,
    invoked,
    invokedAt: invoked * 1000,
    answered,
    answeredAt: answered === null ? null : answered * 1000,
    result,
    mode: 'log',
  }));

const put = (value: string): Operation => ({ op: 'put', key: 'x', value });
const get: Operation = { op: 'get', key: 'x' };

describe('handwritten histories', () => {
  it('names a failed compare-and-set whose value was read', () => {
    const { window } = checkOperationsLinearizable(
      rows(
        [1, put('1'), 0, 1, { version: 1 }],
        [2, { op: 'cas', key: 'x', expect: 7, value: '8' }, 2, 5, { version: 1, ok: false }],
        [3, get, 3, 6, { version: 2, value: '8' }],
      ),
    );
    expect(window!.facts[0]).toMatch(/^c2 sent x=8 if v7 .* “failed”/);
  });

  it('accepts either result for a read that overlaps a write', () => {
    expect(checkOperationsLinearizable(rows([1, put('1'), 0, 10, { version: 1 }], [2, get, 2, 5, { version: 0 }])).window).toBeNull();
    expect(
      checkOperationsLinearizable(rows([1, put('1'), 0, 10, { version: 1 }], [2, get, 2, 5, { version: 1, value: '1' }])).window,
    ).toBeNull();
  });

  it('rejects a read that misses a write completed before it was sent', () => {
    const { window } = checkOperationsLinearizable(rows([1, put('1'), 0, 3, { version: 1 }], [2, get, 4, 6, { version: 0 }]));
    expect(window!.says).toBe('The history of x is not linearizable: no order of these 2 operations explains c2’s result.');
    expect(window!.facts).toEqual([
      'c1 sent x=1 at 0.000 and received version 1 at 3.000.',
      'c2 sent x? at 4.000 and received absent at 6.000.',
    ]);
  });

  it('rejects reads that see a write appear and then disappear', () => {
    const history = rows([1, put('1'), 0, 20, { version: 1 }], [2, get, 2, 4, { version: 1, value: '1' }], [3, get, 5, 7, { version: 0 }]);
    expect(checkOperationsLinearizable(history).window!.last.client).toBe(103);
  });

  it('lets an operation with an unknown outcome take effect late or never', () => {
    const lost: OperationRow = [1, put('1'), 0, null, null];
    expect(checkOperationsLinearizable(rows(lost, [2, get, 5, 6, { version: 0 }])).window).toBeNull();
    expect(
      checkOperationsLinearizable(rows(lost, [2, get, 5, 6, { version: 0 }], [2, get, 7, 8, { version: 1, value: '1' }])).window,
    ).toBeNull();
    expect(
      checkOperationsLinearizable(rows(lost, [2, get, 5, 6, { version: 1, value: '1' }], [2, get, 7, 8, { version: 0 }])).window,
    ).not.toBeNull();
  });

  it('reports a minimal counterexample without earlier operations or irrelevant reads', () => {
    const before = Array.from({ length: 30 }, (_, i): OperationRow => [1, put(String(i)), i * 10, i * 10 + 5, { version: i + 1 }]);
    const idle = Array.from({ length: 5 }, (_, i): OperationRow => [3, get, 290 + i * 2, 291 + i * 2, { version: 30, value: '29' }]);
    const history = rows(...before, ...idle, [2, get, 400, 401, { version: 29, value: '28' }]);
    const { window } = checkOperationsLinearizable(history);
    expect(window!.operations).toHaveLength(2);
    expect(window!.operations.map((o) => o.result!.value)).toEqual(['29', '28']);
  });
});

describe('compared with brute force', () => {
  const operation = fc.oneof(
    fc.constantFrom<Operation>(
      get,
      put('1'),
      put('2'),
      { op: 'delete', key: 'x' },
      { op: 'cas', key: 'x', expect: 0, value: '3' },
      { op: 'cas', key: 'x', expect: 1, value: '4' },
    ),
  );
  const result = fc.record(
    { version: fc.integer({ min: 0, max: 3 }), value: fc.constantFrom('1', '2', '3', '4') },
    { requiredKeys: ['version'] },
  );
  const row = fc.tuple(fc.integer({ min: 0, max: 12 }), fc.integer({ min: 1, max: 6 }), operation, fc.option(result), fc.boolean());

  it('gives the same verdict on small histories', { tags: ['slow'] }, async () => {
    const seen = { yes: 0, no: 0 };
    await fc.assert(
      fc.property(fc.array(row, { maxLength: 5 }), (list) => {
        const history = rows(
          ...list.map(([at, length, o, r, okay], i): OperationRow => [
            i,
            o,
            at,
            r === null ? null : at + length,
            r === null ? null : shapeResult(o, r, okay),
          ]),
        );
        const verdict = linearize(history, ABSENT_KEY_STATE).linearizable;
        seen[verdict ? 'yes' : 'no']++;
        expect(verdict).toBe(bruteForceLinearizable(history, ABSENT_KEY_STATE));
      }),
      { numRuns: 3000 },
    );
    expect(seen.yes).toBeGreaterThan(100);
    expect(seen.no).toBeGreaterThan(100);
  });
});

// Builds a result with the right shape for the operation, whether or not it is correct.
function shapeResult(o: Operation, r: { version: number; value?: string }, okay: boolean): OperationResult {
  if (o.op === 'get') return r.version === 0 ? { version: 0 } : { version: r.version, value: r.value ?? '1' };
  if (o.op === 'put') return { version: r.version };
  return o.op === 'delete' ? { version: 0, ok: okay } : { version: r.version, ok: okay };
}

// Brute-force reference: tries every order of every subset that contains all answered operations.
function bruteForceLinearizable(remaining: readonly ClientOperation[], state: KeyState): boolean {
  if (remaining.every((o) => o.answered === null)) return true;
  const firstAnswer = Math.min(...remaining.map((o) => o.answered ?? Infinity));
  return remaining.some((o) => {
    if (o.invoked >= firstAnswer) return false; // Another operation completed before this one was sent.
    const next = applyToKeyState(state, o.operation, o.result);
    return (
      next !== undefined &&
      bruteForceLinearizable(
        remaining.filter((x) => x !== o),
        next,
      )
    );
  });
}

describe('simulated runs', () => {
  function run(switches: readonly PaxosRuleSwitch[], seed: number, faults: boolean): ClientHistory {
    const world = makePaxosWorld({
      config: { ...DEFAULT_CONFIG, seed, switches, clients: 6, thinkMicros: 1000, keys: 2, readPercent: 40, lossPpm: faults ? 30_000 : 0 },
    });
    const history = new ClientHistory();
    for (let i = 0; i < 8000; i++) {
      const crash = faults && i % 1500 === 1400 ? world.nodes.find((n) => n.status === 'up' && n.node.role === 'leader') : undefined;
      const crashedNode = world.nodes.find((n) => n.status === 'crashed');
      if (crash !== undefined) history.observe(world.apply({ kind: 'crash', node: crash.id }, world.now));
      else if (i % 1500 === 700 && crashedNode !== undefined)
        history.observe(world.apply({ kind: 'restart', node: crashedNode.id }, world.now));
      else history.observe(world.step()!);
    }
    return history;
  }

  it('are linearizable with all rules enabled', { tags: ['slow'] }, () => {
    for (const seed of propertySeeds(6)) {
      const verdict = checkLinearizability(run([], seed, true));
      expect(verdict.operations).toBeGreaterThan(100);
      expect(verdict).toMatchObject({ window: null, undecided: [] });
    }
  });

  it('are sometimes not linearizable when clients get replies before a quorum has voted', { tags: ['slow'] }, () => {
    const found = Array.from({ length: 12 }, (_, i) => checkLinearizability(run(['reply-early'], i + 1, true)).window).filter(
      (w) => w !== null,
    );
    expect(found.length).toBeGreaterThan(0);
  });

  it('can be checked with ten thousand operations on ten keys', { tags: ['slow'] }, () => {
    const world = makePaxosWorld({
      config: { ...DEFAULT_CONFIG, clients: 20, thinkMicros: 0, keys: 10, readPercent: 50, lossPpm: 10_000, window: 32 },
    });
    const history = new ClientHistory();
    while (world.sessions.reduce((n, s) => n + s.acknowledged, 0) < 10_000) history.observe(world.step()!);
    const verdict = checkLinearizability(history);
    expect(verdict.operations).toBeGreaterThanOrEqual(10_000);
    expect(verdict).toMatchObject({ keys: 10, window: null, undecided: [] });
  });
});
