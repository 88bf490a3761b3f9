import { describe, expect, it } from 'vitest';
import { diskRowsBetween, findChosenByQuorum, nodeStateReaderOf } from '../../sim/index.ts';
import { loadScenesAt, overloadAndCure } from '../../view/load/load-testing.ts';
import { listActionMarks } from './action-marks.ts';
import { openSteppedScenario } from '../testing.ts';

describe.each(['', 'protocol=raft'])('the load frame of an overload and its cure %s', (options) => {
  const [overloaded, cured, crashed, outage, recovered] = loadScenesAt(overloadAndCure(3, options), [2990, 3990, 4001, 4760, 6500]);

  it('has both queues of the leader, and names the disks', () => {
    const { leader, waiting, diagnosis, disks, recent } = overloaded!.load;
    expect(leader).toMatchObject({ node: 1, window: 64, openSlots: 64, resources: [] });
    // The rest are on their way to the leader, or back.
    expect(waiting - leader.openSlots - leader.queued).toBeGreaterThanOrEqual(0);
    expect(waiting - leader.openSlots - leader.queued).toBeLessThan(8);
    expect(diagnosis).toMatchObject({ limits: ['disks'], limitingDisks: [1, 2, 3] });
    expect(disks.map(({ recentSync }) => recentSync!.records)).toEqual([1, 1, 1]);
    expect(recent!.done).toBeCloseTo(125, -1);
    expect(cured!.load.disks[0]!.recentSync!.records).toBeGreaterThan(1);
  });

  it('ends each range where the disks do', () => {
    for (const { load, moment } of [overloaded!, cured!, outage!]) {
      const isChosen = (slot: number): boolean => findChosenByQuorum(moment.world, slot, moment.checks) !== null;
      expect([isChosen(load.chosenSlot), isChosen(load.chosenSlot + 1)]).toEqual([true, false]);
    }
    const { load, moment } = overloaded!;
    for (const { id, disk } of moment.world.nodes) {
      const synced = diskRowsBetween(disk, 0, disk.durable).map(({ record }) => nodeStateReaderOf(moment.world).voteIn(record)?.slot ?? 0);
      expect(load.disks[id - 1]!.syncedSlot).toBeCloseTo(Math.max(...synced), id === 1 ? 0 : -1);
    }
  });

  it('marks the actions, and shows the crash as an outage with an unknown latency', () => {
    expect(recovered!.load.marks.map(({ at, wordings }) => [at, wordings[0]])).toEqual([
      [1_000_000, 'load 180/s'],
      [3_000_000, 'group commit on'],
      [4_000_000, 'crash n1'],
    ]);
    expect(overloaded!.load.marks).toHaveLength(1);
    expect(outage!.load.points.at(-1)).toMatchObject({ done: 0, medianMicros: null, isOutage: true });
    expect(outage!.load.recent).toMatchObject({ medianMicros: null });
    expect(recovered!.load.points.at(-1)).toMatchObject({ isOutage: false });
  });

  it('ends the streams from a crashed node at once, and the replies to it', () => {
    expect(cured!.load.streams.map(({ from, to }) => `${from}>${to}`)).toEqual(['0>1', '1>0', '1>2', '1>3', '2>1', '3>1']);
    expect(crashed!.load.streams.map(({ from, to }) => `${from}>${to}`)).toEqual(['0>1']);
  });
});

it.each(['under-load', 'raft-under-load'])('the power failure of %s ends the streams, and the columns reach the last lost write', (id) => {
  const failedAt = openSteppedScenario(id).source.journal.at(-1)!.at;
  const { load, frame } = loadScenesAt(id, [failedAt / 1000])[0]!;
  expect(load.streams).toEqual([]);
  const { columns, log } = frame.board!;
  const lost = log.rows[0]!.disk!.cells.flatMap((cell) => cell.lost?.text ?? []);
  expect(lost).toEqual(['z=46', 'y=66', 'w=56', 'y=1']);
  expect(columns!.last).toBe(log.last + lost.length);
});

const OPEN_LOAD = 'cluster 3 load=open rate=30 clients=2 reads=0% checkpoint=0';

it('has no stream over a cut link', () => {
  const [scene] = loadScenesAt(`${OPEN_LOAD}\ntimeout n1\nrun 1s\ncut n1 -> n2`, [1400]);
  expect(scene!.load.streams.filter(({ from }) => from === 1).map(({ to }) => to)).toEqual([0, 3]);
});

it('ends the streams at a power failure even if the nodes recover at once', () => {
  const [before, after] = loadScenesAt('cluster 3 exact load=open rate=30 clients=2\ntimeout n1\nrun 1100ms\npower failure', [1099, 1101]);
  expect(before!.load.streams).not.toEqual([]);
  expect(after!.load.streams).toEqual([]);
});

it('gives one mark to the inputs of one instant, and to a dragged slider', () => {
  const script = [
    'run 1s',
    'set clients=4\nset reads=10%\nset rate=50',
    'run 1s',
    'set sync=5ms',
    'run 50ms',
    'set sync=9ms',
    'run 1s',
    'set clients=0\nset sync=1ms',
  ];
  const [scene] = loadScenesAt([OPEN_LOAD, ...script].join('\n'), [3100]);
  expect(scene!.load.marks.map(({ wordings }) => wordings[0])).toEqual(['load 200/s', 'fsync 9 ms', 'no load, fsync 1 ms']);
});

it('gives one mark to the dragged fsync slider of each node', () => {
  const script = ['run 1s', 'set sync.n2=5ms', 'run 50ms', 'set sync.n2=9ms', 'run 50ms', 'set sync.n3=7ms'];
  const [scene] = loadScenesAt([OPEN_LOAD, ...script].join('\n'), [1200]);
  expect(scene!.load.marks.map(({ wordings }) => wordings[0])).toEqual(['n2 fsync 9 ms', 'n3 fsync 7 ms']);
});

it('does not mark the election timer that a script fires', () => {
  const { source } = openSteppedScenario('cluster 3 clients=0\nrun 10ms\nelection-timer n1\nrun 10ms');
  const entry = source.journal[0]!;
  const moment = source.momentAt(entry.event + 1);
  const script = { name: 'election', isChapter: true, role: 'main', start: 0, stageEnds: [1], nextInput: null, node: 0, slot: 0 } as const;
  expect(listActionMarks(moment, [entry], 0)).toHaveLength(1);
  expect(listActionMarks(moment, [{ ...entry, script }], 0)).toEqual([]);
});

it('moves the time axis once the run is longer than it', () => {
  const [early, late] = loadScenesAt('cluster 3 clients=0', [100, 30_100]);
  expect(early!.load).toMatchObject({ from: 0, to: 10_000_000, points: [], recent: null });
  expect(late!.load).toMatchObject({ from: 20_250_000, to: 30_250_000, waiting: 0, messagesPerDot: 1 });
});

it.each([
  ['leader-busy', 'cpu'],
  ['card-full', 'card'],
])('finds the queue of %s at its limit', (scenario, resource) => {
  const { leader, diagnosis } = loadScenesAt(scenario, [2000])[0]!.load;
  expect(diagnosis.limits).toEqual([resource]);
  expect(leader.resources.map((queue) => queue.resource)).toEqual([resource]);
  expect(leader.resources[0]!.messages).toBeGreaterThan(10);
});

it('gives the share of time that a new leader’s CPU is busy only after it has led for a whole bin', () => {
  const shares = loadScenesAt('past-capacity', [300, 1500]).map(({ load }) => load.leader.resources[0]!.busyShare);
  expect(shares).toEqual([null, expect.closeTo(1, 1)]);
});
