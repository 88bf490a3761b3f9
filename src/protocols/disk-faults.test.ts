// The faults that engine 7 fixed, and a failing fsync. Engine 6 must keep and report each fault.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { replayJournal } from '../core/history/replay-journal.ts';
import { describeEvent } from '../core/narration/describe.ts';
import { formatEventLine } from '../core/scenario/format-event-line.ts';
import { runScenario } from '../core/scenario/testing.ts';
import { diskRecords, makeAnyWorld } from '../core/sim/index.ts';

const read = (name: string): string => readFileSync(new URL(`testdata/${name}.txt`, import.meta.url), 'utf8');

function run(engine: number, script: string) {
  const result = runScenario(`engine ${engine}\n${script.replaceAll('; ', '\n')}`);
  if (!result.ok) throw new Error(result.error);
  const { header, journal, events, stuck, violation } = result.value;
  const world = makeAnyWorld(header);
  const records = [...replayJournal(world, journal, events)];
  return { world, records, outcome: { stuck, violation } };
}

const SUCCESS = { stuck: null, violation: null };
const withOptions = (name: string, options: string): string => read(name).replace(/^cluster.*/m, `$& ${options}`);
const ELECT = 'timeout n1; run until leader n1; run 50ms';

describe('faults of engine 6', () => {
  const witness = read('witness-loses-writes');
  const backlog = read('bandwidth-backlog');
  it.each([
    ['[W2] a witness keeps its votes', 'witness-discards-entries', witness],
    ['[W3] also after a restart', 'witness-discards-entries', witness.replace('restart n2', 'crash n3; restart n3; restart n2')],
    ['[C4] a round ends with its policy', 'keep-checkpoint-round', read('coordinated-round-never-ends')],
    ['[C5] a deferred checkpoint keeps its deadline', 'lose-checkpoint-deadline', read('idle-deadline-lost')],
    ['[D7] recovery finishes a truncation', 'skip-recovery-truncation', read('restart-never-truncates')],
    ['[L6] one Prepare leaves after a slow fsync', 'resend-before-sync', read('prepare-burst')],
    ['[L6] also if the resend timer is due then', 'resend-before-sync', withOptions('prepare-burst', 'resend=100500us')],
    ['a faster card ends the backlog', 'keep-bandwidth-backlog', backlog],
    ['also on FIFO links', 'keep-bandwidth-backlog', withOptions('bandwidth-backlog', 'fifo=yes').replace('100000', '0')],
    ['[D6] Raft keeps the snapshot of a truncated log', 'lose-checkpoint-keep-truncation', read('raft-battery-shifted-log')],
  ])('%s', { tags: ['slow'] }, (_title, _fault, script) => {
    expect(run(6, script).outcome).toMatchObject({ stuck: expect.any(String) });
    expect(run(7, script).outcome).toEqual(SUCCESS);
  });

  it.each([
    [4, 'battery-assertion'],
    [5, 'battery-assertion'],
    [6, 'battery-assertion'],
    [6, 'raft-battery-lost-snapshot'],
  ])('[D6] a lost checkpoint damages the node on engine %i, and the run continues: %s', (engine, name) => {
    const [released, current] = [run(engine, read(name)), run(7, read(name))];
    expect(released.outcome).toMatchObject({ stuck: null });
    expect(released.world.node(2)).toMatchObject({ status: 'damaged', node: { damage: expect.stringContaining('a failed battery') } });
    expect([current.outcome, current.world.node(2).status]).toEqual([SUCCESS, 'up']);
  });

  it('[D6] a node that restarts at once does not truncate for a snapshot that the crash has lost', () => {
    const script = `cluster 3 exact protocol=raft battery=yes seed=3; ${ELECT}; run 100ms; checkpoint n2; run until sync n2; battery-failure n2; crash n2; restart n2; step 1`;
    expect([6, 7].map((engine) => run(engine, script).records.at(-1)!.happening.kind)).toEqual(['deliver', 'lose']);
  });

  it.each(['restart n2', 'power failure'])('[RS1] Raft finishes a truncation on %s', (restart) => {
    const script = `cluster 3 exact protocol=raft; ${ELECT}; run 100ms; checkpoint n2; run until write n2; crash n2 keeping 9; ${restart}`;
    const typesOn = (engine: number): string[] => [...diskRecords(run(engine, script).world.node(2).disk)].map(({ type }) => type);
    expect(typesOn(6)).toContain('append');
    expect(typesOn(7)).toEqual(['identity', 'snapshot']);
  });

  it('[L6] a separate proposer sends one Prepare to each acceptor, and still resends it', () => {
    const script = 'cluster 3 exact sync=1s timeout=10s; add-node; timeout n4 as proposer; run until sent Prepare';
    expect(run(7, script).world.flights()).toHaveLength(3);
    expect(run(7, `${script}; run until resend n4 within 130ms`).outcome).toEqual(SUCCESS);
  });

  it.each(['card', 'bandwidth'])('raising the limit “%s” delivers the queued messages in order', (limit) => {
    const { records, outcome } = run(
      7,
      `cluster 3 exact fifo=yes; ${ELECT}; set ${limit}=1; command x=1 to n1 8 times; run 700ms; set ${limit}=9999; run 60ms; expect acknowledged 8`,
    );
    const ids = records.flatMap(({ happening: h }) =>
      h.kind === 'deliver' && h.flight.from === 1 && h.flight.to === 2 ? h.flight.id : [],
    );
    expect(outcome).toEqual(SUCCESS);
    expect(ids).toEqual([...new Set(ids)].sort((a, b) => a - b));
  });

  it.each([5, 6, 7])('[A6] engine %i describes no vote in a truncated slot', (engine) => {
    const { records, world } = run(engine, read('accepted-other-entry'));
    const record = records.at(-1)!;
    expect(record.sent.map(({ message }) => message.type)).toEqual(['Accepted']);
    expect(formatEventLine(record, 'protocol', { protocol: 'multi-paxos' })).toContain('stores nothing for 1');
    expect(describeEvent(record, world)).toMatchObject({ text: expect.stringContaining('the slot is already chosen'), rules: ['A6'] });
  });
});

describe.each(['multi-paxos', 'raft'])('[D9] [RP3] a failed fsync in %s', (protocol) => {
  const start = `cluster 3 exact timeout=10s heartbeat=50ms protocol=${protocol}; crash n3; ${ELECT}`;
  const failure = 'fail-sync n2; command x=1 to n1; run until sync-failure n2';

  it.each([4, 6, 7])('stops the node before it replies on engine %i, and a restart recovers it', (engine) => {
    const { records, world } = run(engine, `${start}; ${failure}`);
    expect(records.at(-1)).toMatchObject({
      sent: [],
      worldNotes: [{ kind: 'sync-failed' }, { kind: 'crashed', lost: [expect.any(Number)] }],
    });
    expect(world.node(2).status).toBe('crashed');
    expect(run(engine, `${start}; ${failure}; restart n2; run until acknowledged x=1`).outcome).toMatchObject({
      stuck: null,
      violation: null,
    });
  });

  it('loses the unwritten record and all later ones in the next crash, if the node has retried', () => {
    const { records, world } = run(7, `${start}; set break=retry-fsync; ${failure}; command y=2 to n1; run until acknowledged 2; crash n2`);
    expect(describeEvent(records.at(-1)!, world).text).toContain('2 records that fsync had reported as durable');
  });

  it.each([
    ['does no harm once a checkpoint replaces the record', `${failure}; run 200ms; checkpoint n2`, undefined],
    ['damages a truncated log whose checkpoint is unwritten', 'command x=1 to n1; run 200ms; fail-sync n2; checkpoint n2', 'damaged'],
  ])('%s', (_, actions, flaw) => {
    const { rows } = run(7, `${start}; set break=retry-fsync; ${actions}; run 100ms; crash n2`).world.node(2).disk;
    expect([rows.length, rows.get(1)!.flaw]).toEqual([2, flaw]);
  });
});
