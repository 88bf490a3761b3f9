// The triggered faults must find each planted fault. After a change to them, try further seeds with the same fault.
// @module-tag slow
import { expect, it } from 'vitest';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import { makeAnyWorld } from '../../../../core/sim/world.ts';
import { ignoreNodeInputs } from './planted-faults-testing.ts';
import { DEFAULT_FUZZ_OPTIONS } from './run-seed.ts';
import { searchSeed } from './search-seed.ts';
import { runTriggeredFaults } from './triggered-faults.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

const STALLS: readonly (readonly [ProtocolName, ignoredInput: string, seed: number, reason: RegExp])[] = [
  ['multi-paxos', 'learn', 11, /^n\d leads a responsive quorum/],
  ['multi-paxos', 'learn', 20, /has no reply .* without further repairs/],
  ['raft', 'InstallSnapshot', 26, /^n\d leads a responsive quorum/],
];

it('expects no progress without a quorum of members that were committed before a power failure', () => {
  expect(runTriggeredFaults(1212, { ...DEFAULT_FUZZ_OPTIONS, protocol: 'raft' }).worst).toBeNull();
});

it('expects no progress from a leader that the clients cannot reach', () => {
  expect(searchSeed(1378, { ...DEFAULT_FUZZ_OPTIONS, progress: true }).worst).toBeNull();
});

it.each(STALLS)('finds a stall of %s that ignores %s in seed %i, in a run that replays exactly', (protocol, input, seed, reason) => {
  const search = () => runTriggeredFaults(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol }).worst;
  expect(search()).toBeNull();
  ignoreNodeInputs(protocol, [input]);
  const stalled = search()!;
  expect(stalled).toMatchObject({ kind: 'stuck', why: expect.stringMatching(reason) });
  const world = makeAnyWorld(stalled.header);
  Array.from(replayJournal(world, stalled.journal, stalled.events));
  expect(world.digest()).toBe(stalled.digest);
});
