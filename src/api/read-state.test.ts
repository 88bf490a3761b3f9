import { expect, it } from 'vitest';
import { eachByTier } from '../base/tier-testing.ts';
import { makeWorld } from './index.ts';

const FAULTS = ['crash n1', 'pause n2', 'restart n1', 'resume n2', 'fail-sync n3', 'fill-disk n2', 'power failure', 'free-disk n2'];

eachByTier(it, { slow: 2 }, [
  'cluster 3 clients=2',
  'cluster 3 clients=2 protocol=raft',
  'cluster 5 clients=4 think=1ms',
  'cluster 3 one-value=yes proposers=2\npropose n4 tea\npropose n5 milk',
])('reading after every event gives the state that a full reading does: %s', (scenario) => {
  const [often, fresh] = [makeWorld(scenario), makeWorld(scenario)];
  for (const fault of FAULTS) {
    for (let i = 0; i < 150 && often.step() && fresh.step(); i++) {
      fresh.do(''); // Makes the next reading a full one.
      expect(JSON.stringify(often.read())).toBe(JSON.stringify(fresh.read()));
    }
    for (const world of [often, fresh]) world.do(fault);
  }
});

it('a program can change a snapshot without changing the next one', () => {
  const world = makeWorld('cluster 3 exact\nrun until leader\ncommand x=4\nrun until applied 1 everywhere');
  const expected = JSON.stringify(world.read());
  const { log, values } = world.read().nodes[0]!;
  Object.assign(log[0]!, { entry: 'changed' });
  Object.assign(values, { x: 'changed' });
  expect(JSON.stringify(world.read())).toBe(expected);
});

it.each(['multi-paxos', 'raft'])('reports no leader of %s once a full disk has stopped it', (protocol) => {
  const world = makeWorld(`cluster 3 clients=0 protocol=${protocol}\ntimeout n1\nrun until leader n1\nrun 50ms`);
  expect(world.read().leader).toBe('n1');
  world.do('fill-disk n1\ncommand x=1 to n1\nrun 30ms');
  expect(world.read().leader).toBeNull();
});
