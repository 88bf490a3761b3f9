import { describe, expect, it } from 'vitest';
import { openSteppedScenario } from '../steps/testing.ts';
import { describeEvent } from './describe.ts';

function describeRun(lines: readonly string[]): string {
  const { source, start } = openSteppedScenario(lines.join('\n'));
  const moment = source.momentAt(0);
  const texts: string[] = [];
  while (moment.event < start) texts.push(describeEvent(moment.step(source.journal)!, moment.world).text);
  return texts.join('\n');
}

const DURABILITY_CLAIM = /is (now )?durable|has [^.]* on disk|keeps every record/;
const ACTIONS = ['timeout n1', 'command x=1 to n1', 'checkpoint n1'];

describe.each(['multi-paxos', 'raft'])('the events of %s', (protocol) => {
  const cluster = `cluster 3 exact clients=0 protocol=${protocol}`;

  it('call a synced record durable on a sound disk', () => {
    const text = describeRun([cluster, ...ACTIONS.flatMap((action) => [action, 'run 80ms'])]);
    expect(text).toMatch(DURABILITY_CLAIM);
    expect(text).not.toContain('as durable');
  });

  it('give only the report of a retried fsync, and the damage that it leaves', () => {
    const actions = ACTIONS.flatMap((action) => ['fail-sync n1', action, 'run 80ms']);
    const text = describeRun([`${cluster} break=retry-fsync`, 'go on', ...actions, 'crash n1']);
    expect(text).not.toMatch(DURABILITY_CLAIM);
    expect(text).toContain('as durable');
    expect(text).toContain('n1 crashes and loses its memory. Its disk has a damaged record.');
  });
});
