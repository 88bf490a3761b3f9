import { expect, it } from 'vitest';
import { runCli } from './testing.ts';

const SCENARIO = 'cluster 3 clients=0\ntimeout n1\nrun until leader n1\ncommand x=1\nrun until acknowledged 1\n';

it('show --steps prints each step with its reason', async () => {
  const { code, out } = await runCli(['show', '-', '--steps'], (await runCli(['run', '-'], SCENARIO)).out);
  expect(code).toBe(0);
  expect(out).toMatch(/\n\d+ [\d.]+ n1 sends Prepare to n2 and n3, .*\n {2}Prepare asks.*Phase 1/);
  expect(out).toContain('n1 applies slot 1 and replies to you.');
});

it('show --steps --json prints the claims with their events', async () => {
  const { code, out } = await runCli(['show', '-', '--steps', '--json'], (await runCli(['run', '-'], SCENARIO)).out);
  const proposal = JSON.parse(out).steps.find((step: { headline: string }) => step.headline.startsWith('n1 proposes'));
  expect([code, proposal.episode]).toEqual([0, 'Write']);
  expect(proposal.claims[0]).toMatchObject({ kind: 'propose', leader: 1, entries: [{ slot: 1 }], events: [proposal.event - 1] });
});

it('show refuses --json without --steps', async () => {
  expect(await runCli(['show', '-', '--json'])).toMatchObject({ code: 2, err: expect.stringContaining('without --steps') });
});

it('show refuses --steps together with --events', async () => {
  expect(await runCli(['show', '-', '--steps', '--events'])).toMatchObject({ code: 2, err: expect.stringContaining('only one') });
});
