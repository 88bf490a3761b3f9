// @module-tag slow
// The liveness check must find each kind of stall. After a change to the search, try further seeds with the same planted fault.
import { describe, expect, it } from 'vitest';
import { replayJournal } from '../../../../../core/history/replay-journal.ts';
import { runScenario } from '../../../../../core/scenario/testing.ts';
import { makeAnyWorld } from '../../../../../core/sim/world.ts';
import { ignoreNodeInputs } from '../planted-faults-testing.ts';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed, type FuzzSeedOutcome } from '../run-seed.ts';
import { stalledRunToScenario } from '../../../../../../tools/search/fuzz-runs.ts';
import type { ProtocolName } from '../../../../../core/sim/protocol/protocol-registry.ts';

const runThorough = (protocol: ProtocolName, seed: number): FuzzSeedOutcome =>
  runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol, progress: true });

const STALLS: readonly (readonly [ProtocolName, ignoredTimers: readonly string[], seed: number, reason: RegExp])[] = [
  ['multi-paxos', ['election'], 107, /^there is no leader .* since the repair/],
  ['multi-paxos', ['election'], 119, /^there is no leader .* since a change of the members/],
  ['multi-paxos', ['election'], 115, /^there is no leader .* since a transfer/],
  ['multi-paxos', ['election'], 129, /^there is no leader .* since a brief leader crash/],
  ['multi-paxos', ['heartbeat'], 36, /^the removed leader n\d has not handed over/],
  ['multi-paxos', ['heartbeat'], 19, /^n\d has applied only .* since a brief message loss/],
  ['multi-paxos', ['heartbeat'], 22, /^n\d has applied only .* since the end of the load/],
  ['raft', ['heartbeat', 'resend'], 66, /^the leadership transfer .* has not ended/],
  ['raft', ['heartbeat', 'resend'], 28, /^elections continue/],
  ['raft', ['heartbeat', 'resend'], 30, /^the membership change on n\d has not ended in an idle cluster/],
];

describe('the liveness check', () => {
  it.each(STALLS)('finds a stall of %s without the timers %j in seed %i', (protocol, timers, seed, reason) => {
    expect(runThorough(protocol, seed)).toMatchObject({ kind: 'held', why: '' });
    ignoreNodeInputs(protocol, timers);
    expect(runThorough(protocol, seed)).toMatchObject({ kind: 'stuck', why: expect.stringMatching(reason) });
  });

  it('allows a preferred leader with a slow disk to fail three times before its delay is long enough', () => {
    expect(runThorough('raft', 1961)).toMatchObject({ kind: 'held', why: '' });
  });

  it('writes a stall as a scenario that reaches the same state', () => {
    ignoreNodeInputs('multi-paxos', ['election']);
    const stalled = runThorough('multi-paxos', 115);
    const text = stalledRunToScenario(stalled);
    const rerun = text.ok ? runScenario(text.value) : text;
    if (!rerun.ok) throw new Error(rerun.error);
    const finalState = ({ header, journal, events }: Pick<FuzzSeedOutcome, 'header' | 'journal' | 'events'>): unknown => {
      const world = makeAnyWorld(header);
      Array.from(replayJournal(world, journal, events));
      return [world.now, world.nodes.map(({ status, node }) => [status, node.role, node.appliedIndex])];
    };
    expect(rerun.value.stuck).toBeNull();
    expect(finalState(rerun.value)).toEqual(finalState(stalled));
  });
});
