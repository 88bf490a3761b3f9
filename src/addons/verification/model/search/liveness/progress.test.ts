import { describe, expect, it } from 'vitest';
import { DEFAULT_CONFIG } from '../../../../../core/sim/config/config.ts';
import type { SimulationInput } from '../../../../../core/sim/inputs.ts';
import { CheckedRun } from '../checked-run.ts';
import { findIdleOperation, requireProgressBeforeRepair, runFor } from './progress.ts';
import { STABLE_SETTINGS, TIMEOUT_MICROS } from './environment.ts';

/** Elects n1 in an idle cluster of three nodes, applies the inputs, and runs for `timeouts` election timeouts. */
function runWith(inputs: readonly SimulationInput[], timeouts: number): CheckedRun {
  const run = CheckedRun.start({ ...DEFAULT_CONFIG, ...STABLE_SETTINGS, nodes: 3, clients: 0, checkQuorum: false });
  run.apply({ kind: 'campaign', node: 1 });
  runFor(run, TIMEOUT_MICROS);
  for (const input of inputs) run.apply(input);
  runFor(run, timeouts * TIMEOUT_MICROS);
  return run;
}

describe('the progress checks', () => {
  it('leave a run unchanged if it makes progress', () => {
    const run = runWith([{ kind: 'crash', node: 1 }], 0);
    const digest = run.world.digest();
    requireProgressBeforeRepair(run);
    expect(run.world.digest()).toBe(digest);
  });

  it.each<readonly [string, SimulationInput]>([
    ['a stalled disk', { kind: 'stall', node: 2, micros: 600_000_000 }],
    ['a link that is cut in one direction', { kind: 'cut', from: 2, to: 1 }],
  ])('let a leader wait if its only quorum has %s', (_, fault) => {
    const write: SimulationInput = { kind: 'command', operation: { op: 'put', key: 'x', value: '1' }, to: 1 };
    const { node } = runWith([{ kind: 'crash', node: 3 }, fault, write], 150).world.node(1);
    expect([node.role, node.commitIndex]).toEqual(['leader', 0]);
  });

  it('tell whether a membership change has ended in an idle cluster', () => {
    const problem = (timeouts: number): string | null =>
      findIdleOperation(runWith([{ kind: 'reconfigure', members: [1, 2], policy: 'alpha-window' }], timeouts).world, [1, 2, 3]);
    expect([problem(0), problem(10)]).toEqual(['the membership change on n1 has not ended in an idle cluster', null]);
  });
});
