// The storage faults must find each planted fault. After a change to them, try further seeds with the same fault.
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { seedRangesByTier } from '../../../../base/tier-testing.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { makeAnyWorld } from '../../../../core/sim/world.ts';
import type { Message } from '../../../../protocols/paxos/algorithm/messages.ts';
import { CheckedRun } from './checked-run.ts';
import { alterNodeInputs, ignoreNodeInputs } from './planted-faults-testing.ts';
import { DEFAULT_FUZZ_OPTIONS, type FuzzSeedOutcome } from './run-seed.ts';
import { searchSeed } from './search-seed.ts';
import { runStorageFaults } from './storage-faults.ts';

const search = (protocol: ProtocolName, seed: number): FuzzSeedOutcome => runStorageFaults(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol });

/** A witness truncates its log up to a checkpoint that it has installed, which breaks rule W2. */
const discardWitnessVotes = (): void =>
  alterNodeInputs('multi-paxos', (input) => {
    if (input.kind !== 'message') return input;
    const message = input.message as Message;
    if (message.type !== 'CheckpointSaved') return input;
    const saved: Message = { ...message, checkpoint: { ...message.checkpoint, logFloor: message.checkpoint.index } };
    return { ...input, message: saved };
  });

/** A failed battery can lose a checkpoint although the log is already truncated. */
function loseFlushedRows(): void {
  const { apply } = Object.getOwnPropertyDescriptors(CheckedRun.prototype);
  const spy = vi.spyOn(CheckedRun.prototype, 'apply').mockImplementation(function (this: CheckedRun, input, at) {
    if (input.kind === 'battery-failure') this.world.node(input.node).disk.flushedLsn = 0;
    return apply.value!.call(this, input, at);
  });
  onTestFinished(() => spy.mockRestore());
}

it.each<readonly [string, ProtocolName, plant: () => void, seed: number, reason: RegExp]>([
  ['a witness that discards votes', 'multi-paxos', discardWitnessVotes, 20, /cannot rebuild slot/],
  ['a lost checkpoint', 'multi-paxos', loseFlushedRows, 1, /every slot up to the commit index holds a chosen entry/],
  ['a lost snapshot', 'raft', loseFlushedRows, 18, /^a restarted node has the last entry of its disk in the same slot/],
  ['a missed truncation', 'multi-paxos', () => ignoreNodeInputs('multi-paxos', ['Truncate']), 8, /has not truncated slot/],
  ['a missed snapshot', 'raft', () => ignoreNodeInputs('raft', ['checkpoint']), 4, /has no snapshot that covers index/],
])('finds %s in %s', { tags: ['slow'] }, (_, protocol, plant, seed, reason) => {
  expect(search(protocol, seed)).toMatchObject({ kind: 'held', why: '' });
  plant();
  expect(search(protocol, seed).why).toMatch(reason);
});

it('crashes a node between a checkpoint and its truncation', { tags: ['slow'] }, () => {
  const { header, journal, events } = search('multi-paxos', 20);
  const world = makeAnyWorld(header);
  const records = [...replayJournal(world, journal, events)];
  const crashesAfterSync = records.filter(
    ({ happening, sent, actor, number }) =>
      happening.kind === 'sync' &&
      sent.some(({ message }) => world.rules.isOwnCheckpoint(message)) &&
      records[number + 1]?.worldNotes.some((note) => note.kind === 'crashed' && note.node === actor) === true,
  );
  expect(crashesAfterSync.length).toBeGreaterThan(0);
});

it('adds a run to a seed, except with a rule switch other than retry-fsync', { tags: ['slow'] }, () => {
  const variants = [[], ['lease-below-gap']] as const;
  expect(variants.map((switches) => searchSeed(2, { ...DEFAULT_FUZZ_OPTIONS, switches }).storageRuns)).toEqual([1, 0]);
});

describe.each(['multi-paxos', 'raft'] as const)('%s with all rules on', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, slow: 4, soak: 200 }))
    it(`${label}: nothing is found`, { tags }, () => {
      for (const seed of seeds) expect([seed, search(protocol, seed).why]).toEqual([seed, '']);
    });
});
