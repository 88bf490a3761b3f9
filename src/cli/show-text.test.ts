// The text that the CLI prints about a run agrees with itself, and with the run.
import { expect, it } from 'vitest';
import { runCli } from './testing.ts';

const LATE_DUPLICATE = `cluster 3 exact break=no-dedup
timeout n1
run until leader n1
command k=5 to n1
hold Request to n1
run until acknowledged k=5
command k=6 to n1
run until acknowledged k=6
deliver Request k=5 to n1
run 100ms`;

const LOST_PROMISE =
  'cluster 3 exact sync=8ms seed=2 break=promise-before-sync\ntimeout n1\ncrash n2 after-write\nrestart n2\nrun until violation';

it('gives an event the same number in its step, its line, and the violation', async () => {
  const { out } = await runCli(['show', '-', '--steps'], LOST_PROMISE);
  const { out: eventLines } = await runCli(['show', '-', '--events'], LOST_PROMISE);
  const [, event, facts] = /^Event (\d+) breaks I\d: .*?(At event .*)$/m.exec(out)!;
  expect(out).toMatch(new RegExp(`^${event} \\S+ Invariant violated`, 'm'));
  expect(eventLines).toMatch(new RegExp(`^${event} \\S+ n2 crashes`, 'm'));
  expect(facts).toContain(`At event ${event},`);
});

it('names the first execution of a command that runs again after a later one', async () => {
  const { out } = await runCli(['show', '-'], LATE_DUPLICATE);
  expect(out).toContain('you#1 was already applied in slot 1, and you#2 followed it in slot 2.');
});

it.each(['', 'notation names=Server1 ballots=25\n'])('lines up the columns of the log with plain values (%j)', async (notation) => {
  const scenario = `${notation}cluster 3 exact\nholds n1 voted 1 1 put, voted 3 1 inc\ntimeout n1\nrun 300ms\nshow log`;
  const { out } = await runCli(['show', '-'], scenario);
  const rows = out.split('\n').filter((line) => /^(slot|\d) {2}/.test(line));
  const columnStarts = rows.map((row) => [...row.matchAll(/(?<= {2})\S/g)].map((match) => match.index));
  expect(columnStarts).toEqual(Array(4).fill(columnStarts[0]));
});

it.each(['multi-paxos', 'raft'])('names an added node in a Mermaid diagram of %s, where it does not restart', async (protocol) => {
  const scenario = `notation names=S1\ncluster 3 exact protocol=${protocol}\nadd-node\ncrash S2\nrestart S2`;
  const { out } = await runCli(['export', '-', '--format', 'mermaid'], scenario);
  expect(out).toContain('participant n4 as S4\n  Note over n4: is added, with an empty disk');
  expect(out.match(/n\d(?=: restarts)/g)).toEqual(['n2']);
});

it('keeps a key and a value in the steps, explains single numbers, and prints JSON in the default notation', async () => {
  const scenario = 'cluster 3 clients=0\ntimeout n1\nrun 100ms\ncommand vote=n2 to n1\nrun 100ms\ncommand vote? to n1\nrun 100ms';
  const show = async (...options: string[]): Promise<string> => (await runCli(['show', '-', '--steps', ...options], scenario)).out;
  const notation = ['--notation', 'names=A ballots=25 words=proposal'];
  const steps = await show(...notation);
  expect(steps).toContain('You hear from A that vote is n2');
  expect(steps).toContain('The last digit of a proposal number is its node (A has 1, B has 2, and so on)');
  expect(await show('--json', ...notation)).toBe(await show('--json'));
});
