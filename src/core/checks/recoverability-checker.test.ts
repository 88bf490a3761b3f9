import { describe, expect, it } from 'vitest';
import type { NodeId } from '../../base/index.ts';
import { Moment } from '../history/moment.ts';
import { loadAndSetUpScenario } from '../scenario/open-scenario.ts';
import { diskRowsBetween, makeDisk, type Violation } from '../sim/index.ts';

/** Runs a scenario whose lines are separated by semicolons. */
function runScenario(lines: string): Moment {
  const opened = loadAndSetUpScenario(lines.replaceAll(/;\s+/g, '\n'));
  if (!opened.ok) throw new Error(opened.error);
  const moment = Moment.first(opened.value.header);
  while (moment.event < opened.value.startEvent) moment.step(opened.value.journal);
  return moment;
}

/** Secretly removes slot 1 from a disk, and lets the checks notice at a crash. */
function eraseFirstSlot({ world, checks }: Moment, id: NodeId): Violation | null {
  const node = world.node(id);
  const rows = diskRowsBetween(node.disk, 0, node.disk.rows.length);
  node.disk = makeDisk(
    rows.filter(({ record }) => world.rules.checkpointIn(record) === 0 && !('entry' in record && world.rules.isCovered(record, 1))),
  );
  return checks.observe(world.apply({ kind: 'crash', node: id }, world.now), world);
}

const WRITE = 'timeout n1; run until leader n1; command x=1 to n1; run 200ms';
const REPLACE_MEMBERS = 'add-node; add-node; add-node; reconfigure n4 n5 n6; run 2s; command x=2; run 1s';

describe.each([
  ['multi-paxos', 'I14'],
  ['raft', 'R6'],
])('%s: %s', (protocol, invariant) => {
  const cluster = `cluster 3 exact protocol=${protocol}`;

  it('holds the new members responsible for earlier slots, although the former members still have them', () => {
    const moment = runScenario(`${cluster}; ${WRITE}; ${REPLACE_MEMBERS}`);
    const copy = moment.clone();
    expect(eraseFirstSlot(moment, 4)).toBeNull();
    expect(eraseFirstSlot(moment, 5)).toMatchObject({ invariant, nodes: [4, 5], slot: 1 });
    expect(eraseFirstSlot(copy, 5)).toBeNull();
  });

  it('ignores lost disks, and counts a checkpoint as a copy', () => {
    const { violation, checks } = runScenario(
      `${cluster} checkpoint=1; ${WRITE}; expect truncated 1 everywhere; crash n1; crash n2; lose-disk n1; lose-disk n2; power failure`,
    );
    expect([violation, checks.tried[invariant]! > 0]).toEqual([null, true]);
  });

  it.each(['sync-policy=early', 'break=read-without-quorum', 'battery=yes; battery-failure n1', '; set sync-policy=early'])(
    'is not checked after “%s”',
    (unsafe) => expect(runScenario(`${cluster} ${unsafe}; ${WRITE}`).checks.tried[invariant]).toBe(0),
  );
});

it('R6 notices the loss of a snapshot, and releases the former members', () => {
  const moment = runScenario(`cluster 3 exact protocol=raft checkpoint=1; ${WRITE}; ${REPLACE_MEMBERS}`);
  expect([1, 2, 3, 4, 5].map((id) => eraseFirstSlot(moment, id)?.nodes ?? null)).toEqual([null, null, null, null, [4, 5]]);
});

it('I14 ignores a quorum of witnesses, which cannot elect a leader', () => {
  expect(runScenario(`cluster 3 exact witnesses=2 checkpoint=1; ${WRITE}; expect truncated 1 everywhere`).violation).toBeNull();
});

it('I14 leaves a run with disjoint quorums to the other invariants', () => {
  const { violation } = runScenario(`cluster 3 exact quorum1=1 quorum2=1; ${WRITE}`);
  expect(violation).toBeNull();
});
