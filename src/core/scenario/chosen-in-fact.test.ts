import { expect, it } from 'vitest';
import { loadAndSetUpScenario } from './open-scenario.ts';

const LOST_VOTE = `cluster 3 exact
timeout n1
run until leader n1
isolate n3
command x=1 to n1
run until synced 1 on n2
crash n2
lose-disk n2
expect chosen 1 x=1 in fact`;

it('[R1] a slot stays chosen in fact after a voter loses its disk', () => {
  expect(loadAndSetUpScenario(LOST_VOTE).ok).toBe(true);
});

const UNSENT_VOTE = LOST_VOTE.replace('run until synced 1 on n2\ncrash n2', 'run until voted 1 on n2\ncrash n2 keeping 1');

it('[R1] a vote that survives a crash counts, although it was never sent', () => {
  expect(loadAndSetUpScenario(UNSENT_VOTE).ok).toBe(true);
});

it('a slot is not chosen in fact before the sync, even if the nodes reply earlier and apply it', () => {
  const start =
    'cluster 3 exact sync-policy=early election=lazy sync=100ms\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun until acknowledged x=1';
  const holdsAfter = (lines: string): boolean => loadAndSetUpScenario(`${start}\n${lines}\nexpect chosen 1 x=1 in fact`).ok;
  expect([holdsAfter(''), holdsAfter('run 1s')]).toEqual([false, true]);
});
