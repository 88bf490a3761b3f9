// @module-tag slow
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { makeRandomStream, pickRandom, randomBetween } from '../../../src/base/prng.ts';
import { USES_DEFAULT_SEEDS } from '../../../src/base/seed-testing.ts';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { formatStateItem } from '../../../src/consensus/index.ts';
import { findBuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { listWithSubsteps, type Step } from '../../../src/core/view/board/step.ts';
import { loadOldRuns } from '../../../src/runtime/engines/load-old-runs.ts';
import { loadRuleSandbox } from '../../../src/runtime/sandbox/load-sandbox.ts';
import { checkClaims, findFault } from './check-claims.ts';
import { listSteps, scenarioToRun } from './check-run.ts';
import { viewNode } from './nodes.ts';
import { plantErrors } from './plant-errors.ts';
import { RunRecord } from './run-record.ts';

interface CheckedRecoveries {
  readonly record: RunRecord;
  /** The substeps of each recovery, followed by its whole step. */
  readonly recoveries: readonly (readonly Step[])[];
}

/** Finds the recoveries of a scenario, and checks their claims and that each ends in the real state of its nodes. */
function checkRecoveries(script: string): CheckedRecoveries {
  const run = scenarioToRun(script);
  const events = run.journal.at(-1)!.event + 1;
  const record = new RunRecord(run.header, run.journal, events);
  const recoveries = listSteps({ ...run, events })
    .map(listWithSubsteps)
    .filter(([first]) => first!.replay !== undefined);
  for (const steps of recoveries) {
    const faults = steps.flatMap(({ event, claims }) => checkClaims(record, event, claims));
    expect(faults, script).toEqual([]);
    const last = steps.at(-2)!;
    for (const { node: id, memory } of last.replay!) {
      const { status, state, promised, votedFor, appliedIndex } = viewNode(record.stateAfter(last.event), id);
      if (status !== 'up') continue;
      const values = state.machine.contents().map(([key, value]) => formatStateItem(key, value));
      expect([memory.promise?.ballot.round ?? 0, memory.promise?.ballot.node ?? 0, memory.promise?.votedFor ?? 0], script).toEqual([
        promised.round,
        promised.node,
        votedFor,
      ]);
      expect([memory.appliedIndex, memory.keyCount], script).toEqual([appliedIndex, values.length]);
      expect(memory.values, script).toEqual(values.length <= 4 ? values : values.filter((value) => memory.values.includes(value)));
    }
  }
  return { record, recoveries };
}

/** Returns the captions of the last recovery. */
const tell = (...lines: string[]): string[] =>
  checkRecoveries(lines.join('\n'))
    .recoveries.at(-1)!
    .map(({ headline, sentences }) => [headline, ...sentences].join(' '));

function makeFaultScript(seed: number, protocol: string): string {
  const stream = makeRandomStream(seed, 'recoveries');
  const nodes = pickRandom(stream, [3, 5]);
  const pause = (): string => `run ${randomBetween(stream, 5, 60)}ms`;
  const rounds = Array.from({ length: 4 }, (_, round) => {
    const node = `n${randomBetween(stream, 1, nodes)}`;
    const end =
      round % 2 === 0
        ? [`restart ${node}`]
        : [round === 1 ? 'power failure' : 'power failure tearing', `timeout n${randomBetween(stream, 1, nodes)}`];
    return [pause(), pause(), `crash ${node}`, pause(), ...end];
  });
  const options = `seed=${seed} protocol=${protocol} clients=3 think=1ms sync=10ms checkpoint=${pickRandom(stream, [3, 6, 20])}`;
  return [`cluster ${nodes} ${options}`, 'timeout n1', 'run 150ms', ...rounds.flat()].join('\n');
}

describe.each(PROTOCOL_NAMES)('the recoveries of %s', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 3, soak: 200 }))
    it(`end in the real state after the crashes and power failures of ${label}`, { tags }, () => {
      const steps = seeds.flatMap((seed) => checkRecoveries(makeFaultScript(seed, protocol)).recoveries.flat());
      const actions = new Set(steps.flatMap(({ replay = [] }) => replay.flatMap(({ cursor }) => cursor?.action ?? [])));
      if (!USES_DEFAULT_SEEDS) return;
      expect([...actions]).toEqual(
        expect.arrayContaining(['checkpoint', 'cut', 'promise', 'read', ...(protocol === 'raft' ? [] : ['skip'])]),
      );
      expect(actions.has('apply')).toBe(protocol !== 'raft');
      expect(steps.map(({ kind }) => kind)).toContain('power-restored');
    });
});

it.each([3, 4, 5, 6])('the recoveries of engine %i end in the real state', async (engine) => {
  await loadOldRuns();
  const { recoveries } = checkRecoveries(`engine ${engine}\n${makeFaultScript(1, 'multi-paxos')}`);
  expect(recoveries.flat().map(({ kind }) => kind)).toContain('entries-replayed');
});

const readScenario = (name: string): string =>
  readFileSync(new URL(`../../../src/core/steps/testdata/${name}.txt`, import.meta.url), 'utf8');

const EXAMPLE = findBuiltInScenario('log-replay')!.text;

/** Three nodes have applied x=1 and x=2, and have synced their votes. */
const afterTwoWrites = (options = ''): string =>
  `cluster 3 seed=1 clients=0 checkpoint=0 sync=20ms ${options}\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun 200ms\ncommand x=2 to n1\nrun 200ms`;

describe('the substeps of a recovery', () => {
  it('tell the example from the torn record to the conclusion', () => {
    expect(tell(EXAMPLE)).toMatchInlineSnapshot(`
      [
        "n3 restarts, and cuts off a torn record. The crash interrupted that write, so its checksum is wrong. That is harmless: a node acknowledges a record only after fsync, so no other node relies on it.",
        "n3 loads its checkpoint. That restores its state after slot 2: x=1 and y=2.",
        "n3 restores its promise for ballot 2.n2. It reads all its records, and takes the highest ballot, because it must still reject lower ones.",
        "n3 applies x=3 from slot 3 again. That overwrites x=1. A record also says how far the node knew the log to be chosen. Its records show that slots 3–4 are chosen, so it replays them.",
        "n3 applies x=4 from slot 4 again. That overwrites x=3.",
        "n3 restores its vote for y=5 in slot 5, but does not apply it. None of its records says that this entry is chosen, and a node applies only chosen entries.",
        "n3 has restarted as a follower, with ballot 2.n2, the checkpoint of slot 2 and the later log up to slot 5 from its disk. It has cut off a torn record, which it had never acknowledged. n3 is behind n2, which has applied the log up to slot 6.",
      ]
    `);
  });

  it('are played only in a run about recovery', () => {
    const isPlayed = (script: string): boolean => checkRecoveries(script).recoveries[0]!.at(-1)!.playsSubsteps === true;
    expect([isPlayed(EXAMPLE), isPlayed(EXAMPLE.replace('subject recovery', ''))]).toEqual([true, false]);
  });

  it('cut off a torn record only once if the node crashes again during its replay', () => {
    const crash = EXAMPLE.slice(0, EXAMPLE.indexOf('\nrestart n3'));
    const { record, recoveries } = checkRecoveries(`${crash}\nrestart n3\ncrash n3\nrestart n3`);
    const { now, nodes } = record.stateAfter(recoveries[0]![0]!.event);
    expect(nodes[2]!.readyAt).toBeGreaterThan(now);
    expect(recoveries.map((steps) => steps.some(({ kind }) => kind === 'tail-cut'))).toEqual([true, false]);
  });

  it('fold a long log', () => {
    expect(
      tell('cluster 3 seed=1 clients=3 think=1ms checkpoint=0\ntimeout n1\nrun until applied 40 on n3\ncrash n3 keeping 0\nrestart n3'),
    ).toMatchInlineSnapshot(`
      [
        "n3 restarts, and restores its promise for ballot 1.n1. It reads all its records, and takes the highest ballot, because it must still reject lower ones.",
        "n3 applies z=47 from slot 1 again. A record also says how far the node knew the log to be chosen. Its records show that slots 1–38 are chosen, so it replays them.",
        "n3 applies 36 entries from slots 2–37 again.",
        "n3 applies w=29 (if the key has version 5) from slot 38 again. That overwrites w=42.",
        "n3 restores its 3 votes in slots 39–41, but does not apply them. None of its records says that these entries are chosen, and a node applies only chosen entries.",
        "n3 has restarted as a follower, with ballot 1.n1 and a log up to slot 41 from its disk. The leader n1 can exchange messages with n2 and n3, and together they are a majority of the 3 members. A restarted node does not know whether the last entries on its disk are chosen, and must find that out.",
      ]
    `);
  });

  it('tell all nodes of a power failure together', () => {
    expect(tell(EXAMPLE, 'power failure')).toMatchInlineSnapshot(`
      [
        "The power fails, and every node restarts with an empty memory. Each must rebuild its state from its own disk.",
        "n1, n2 and n3 load their checkpoints.",
        "n1, n2 and n3 read all their records, and restore their promises. Each takes the highest ballot on its disk.",
        "n1, n2 and n3 apply the chosen entries again. A record also says how far the node knew the log to be chosen. The records show it as chosen up to slot 5 on n1 and n2, and up to slot 4 on n3.",
        "n1, n2 and n3 restore votes that they do not apply. A node applies an entry only if its own records say that the entry is chosen.",
        "The power has failed, and every node has restarted from its disk. All memory, write caches and messages in flight are lost. n3 loses y=9 in slot 6, which was only in the write cache. y=9 in slot 6 stays chosen: n1 and n2 have it on disk.",
      ]
    `);
  });

  it('cut off the record that a power failure has torn, and say why only one node applies an entry', () => {
    expect(tell(readScenario('torn-by-power-failure'))).toMatchInlineSnapshot(`
      [
        "The power fails, and every node restarts with an empty memory. Each must rebuild its state from its own disk.",
        "n2 cuts off a torn record. The crash interrupted that write, so its checksum is wrong. That is harmless: a node acknowledges a record only after fsync, so no other node relies on it.",
        "n1, n2 and n3 read all their records, and restore their promises. Each takes the highest ballot on its disk.",
        "n1 applies x=1 from slot 1 again. A record also says how far the node knew the log to be chosen. Its records show that the entry in slot 1 is chosen.",
        "n1, n2 and n3 restore votes that they do not apply. A node applies an entry only if its own records say that the entry is chosen.",
        "The power has failed, and every node has restarted from its disk. All memory, write caches and messages in flight are lost. n2 loses y=2 in slot 2, which was only in the write cache. n2 has cut off a torn record.",
      ]
    `);
  });

  it('skip a deleted entry that has outlived the record that deleted it', () => {
    expect(tell(readScenario('raft-void-record'))).toMatchInlineSnapshot(`
      [
        "n1 restarts, and loads its snapshot. That restores its state after index 4: a=1 and c=1.",
        "n1 restores term 2. Its disk has no vote in that term.",
        "n1 skips the void record of b=3 at index 5. A snapshot also says where the log ended, so a deleted entry beyond that point does not come back.",
        "n1 has restarted as a follower, with term 2 and the snapshot of index 4 from its disk. The leader n2 can exchange messages with n1 and n3, and together they are a majority of the 3 members.",
      ]
    `);
  });

  it('skip the votes that a new leader has replaced', () => {
    const takeover = ['command x=3 to n1', 'run until synced 3 on n3', 'crash n1 keeping 0', 'timeout n2', 'run 300ms'];
    expect(tell(afterTwoWrites(), ...takeover, 'power failure').at(-2)).toMatchInlineSnapshot(
      `"n2 and n3 skip void records. A later vote in the same slot replaces an earlier one."`,
    );
  });

  it('name lost entries as their records do, or count them if a name repeats', () => {
    const lose = (...commands: string[]): string =>
      tell(afterTwoWrites(), ...commands.map((command) => `command ${command} to n1`), 'run 15ms', 'power failure').at(-1)!;
    expect(lose('y=1', 'x=3 if v2')).toContain('x=3 if v2 and y=1 in slots 3 and 4');
    expect(lose('y=1', 'x=3', 'x=3')).toContain('3 entries in slots 3–5');
  });

  it('restore the term and the vote of a Raft server, which applies nothing', () => {
    expect(tell(afterTwoWrites('protocol=raft'), 'checkpoint n2', 'command y=3 to n1', 'run 200ms', 'crash n2', 'restart n2'))
      .toMatchInlineSnapshot(`
      [
        "n2 restarts, and loads its snapshot. That restores its state after index 3: x=2.",
        "n2 restores term 1 and its vote for n1. So it cannot vote for another candidate in that term.",
        "n2 restores y=3 at index 4, but does not apply it. Raft does not store which entries are committed, so only a leader can tell.",
        "n2 has restarted as a follower, with term 1, the snapshot of index 3 and the later log up to index 4 from its disk. The leader n1 can exchange messages with n2 and n3, and together they are a majority of the 3 members. A restarted node does not know whether the last entries on its disk are committed, and must find that out.",
      ]
    `);
    expect(tell(afterTwoWrites('protocol=raft'), 'power failure')).toMatchInlineSnapshot(`
      [
        "The power fails, and every node restarts with an empty memory. Each must rebuild its state from its own disk.",
        "n1, n2 and n3 read all their records, and restore their terms and votes. So none of them can vote twice in a term.",
        "n1, n2 and n3 restore their logs, but apply no entry. Raft does not store which entries are committed, so only a leader can tell.",
        "The power has failed, and every node has restarted from its disk. All memory, write caches and messages in flight are lost. A restarted node does not know whether the last entries on its disk are committed, and must find that out.",
      ]
    `);
  });

  it('end at a damaged record or an empty disk', () => {
    expect(tell(afterTwoWrites(), 'crash n3', 'damage n3 3', 'restart n3')).toMatchInlineSnapshot(`
      [
        "n3 restarts, and finds a damaged record. Record 3 has a wrong checksum, although later records follow it. So it is not a torn write, and other nodes may rely on it.",
        "n3 has restarted, but cannot trust its disk. It may have forgotten a promise or an entry, so it takes no part.",
      ]
    `);
    expect(tell(afterTwoWrites(), 'crash n3', 'damage n3 4', 'restart n3')[0]).toContain('marked as completely written');
    expect(tell(afterTwoWrites(), 'crash n3', 'lose-disk n3', 'restart n3')).toMatchInlineSnapshot(`
      [
        "n3 restarts, and finds its disk empty. Every disk starts with an identity record, so this one has lost its contents.",
        "n3 has restarted, but cannot trust its disk. It may have forgotten a promise or an entry, so it takes no part.",
      ]
    `);
  });

  it('apply nothing at a witness', () => {
    expect(tell(afterTwoWrites('witnesses=1'), 'crash n3', 'restart n3')).toMatchInlineSnapshot(`
      [
        "n3 restarts, and restores its promise for ballot 1.n1. It reads all its records, and takes the highest ballot, because it must still reject lower ones.",
        "n3 restores its 2 votes in slots 1–2. A witness has no state, so it applies nothing.",
        "n3 has restarted as a follower, with ballot 1.n1 and a log up to slot 2 from its disk. The leader n1 can exchange messages with n2 and n3, and together they are a majority of the 3 members. A restarted node does not know whether the last entries on its disk are chosen, and must find that out.",
      ]
    `);
  });

  it('name no slot in a run for one value', () => {
    expect(tell('cluster 3 one-value=yes', 'propose n1 tea', 'run 300ms', 'crash n2', 'restart n2')).toMatchInlineSnapshot(`
      [
        "n2 restarts, and restores its promise for ballot 1.n1. It reads all its records, and takes the highest ballot, because it must still reject lower ones.",
        "n2 restores its vote for v=tea. That vote may belong to a quorum, so it must survive the crash.",
        "n2 has restarted from its disk. It does not know whether a value is chosen. n2 holds a promise for ballot 1.n1, and a vote for v=tea in ballot 1.n1.",
      ]
    `);
  });

  it('show what rule code has failed to restore', async () => {
    await loadRuleSandbox();
    const script = afterTwoWrites().replace('\n', '\nrules api=1\ncode function restore() {}\n').replace('command x=2 to n1', '');
    expect(tell(script, 'crash n3', 'restart n3')).toMatchInlineSnapshot(`
      [
        "n3 restarts, and restores no promise. But the highest promise on its disk is for ballot 1.n1.",
        "n3 has restarted from its disk. It now has no promise, and no vote.",
      ]
    `);
  });

  it('do not call a torn record harmless if the node may have acknowledged it', () => {
    const captions = tell(EXAMPLE.replace('timeout n1', 'set sync-policy=early\nset sync-policy=group\ntimeout n1'));
    expect(captions[0]).toContain('torn record');
    expect(captions.join()).not.toMatch(/harmless|acknowledge/);
  });

  it('do not exist if the disk has only its identity', () => {
    expect(checkRecoveries('cluster 3 clients=0\ncrash n2\nrestart n2\npower failure').recoveries).toEqual([]);
  });

  it('are rejected with a planted error', () => {
    const { record, recoveries } = checkRecoveries(EXAMPLE);
    const accepted = recoveries[0]!
      .slice(0, -1)
      .flatMap(({ event, claims }) => claims.flatMap(plantErrors).filter(({ claim }) => findFault(record, event, claim, claims) === null));
    // These are true as well. The vote after the promise has the same ballot.
    expect(accepted.map(({ claim, field }) => `${claim.kind} ${field}`)).toEqual(['tail-cut isFirst', 'replay-progress cursor.lsns']);
  });
});
