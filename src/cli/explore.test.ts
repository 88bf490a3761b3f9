// Tests the text, JSON and trace output of `synod explore`, and the exhaustive searches listed in docs/development/model-checker.md.
import { readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();
const FOLDER = 'src/addons/verification/explore/model';
const DUEL = `${FOLDER}/testdata/two-candidates.txt`;

/** Rows of the table in docs/development/model-checker.md: a scenario with options, and its state count. */
const ROWS = [...readFileSync('docs/development/model-checker.md', 'utf8').matchAll(/^\| .* \| `(\S+\.txt.*)` \| ([\d,]+) \|$/gm)].map(
  ([, command, states]) => ({ command: command!, states: Number(states!.replaceAll(',', '')) }),
);
const MAX_QUICK_STATES = 1_500;
const MAX_CI_STATES = 6_000;
const MAX_STATES = 30_000;

function tagsOf(states: number): string[] {
  if (states > MAX_CI_STATES) return ['soak'];
  return states > MAX_QUICK_STATES ? ['slow'] : [];
}

describe('npm run synod -- explore', () => {
  it('lists the entries that can still be chosen and the steps of each history', { tags: ['slow'] }, async () => {
    const { code, out } = await runCli(['explore', DUEL, '--states', '5000', '--events', '--can', 'leader n3']);
    expect(code).toBe(0);
    expect(out).toContain('Slot 1 can still hold');
    expect(out).toMatch(/^ {2}x=1 {3}after 8 steps\n {5}1 {2}n1’s fsync completes\.$/m);
    expect(out).toMatch(/“leader n3” can happen/);
  });

  it('names the default bounds that cut the search, and says “cannot happen” only without them', { tags: ['slow'] }, async () => {
    const args = ['explore', `${FOLDER}/testdata/one-command.txt`, '--can', 'leader n2'];
    const { out } = await runCli(args);
    expect(out).toContain('“leader n2” was not reached within these bounds.');
    expect(out).toContain('Election timeouts were not explored. Try --timeouts 1.');
    const chosen = [...args, ...['--timeouts', '--crashes', '--commands', '--retries', '--copies', '--timers'].map((o) => `${o}=0`)];
    expect((await runCli(chosen)).out).toMatch(
      /Complete within your bounds\.[^]*No invariant can be violated in executions without new reads or membership changes\.\n\n“leader n2” cannot happen in[^]*Election timeouts were not explored/,
    );
  });

  it('warns about a condition that can never hold and a bound without effect', async () => {
    const { code, err } = await runCli(['explore', '-', '--can', 'gap or leader n7', '--waits', '1'], 'cluster 1 exact protocol=raft');
    expect([code, err]).toEqual([0, expect.stringMatching(/found “n7”[^]*a Raft log has no gaps[^]*“Lease time steps” has no effect/)]);
  });

  it('writes each history as a branch of a trace that verifies', { tags: ['slow'] }, async () => {
    const { code, out } = await runCli(['explore', DUEL, '--states', '5000', '--json', '--out', at('futures.synod')]);
    expect([code, JSON.parse(out)]).toEqual([0, expect.objectContaining({ end: 'states', states: 5000 })]);
    expect(await runCli(['verify', at('futures.synod')])).toMatchObject({ code: 0, out: expect.stringContaining('3 branches') });
  });

  it('writes a violation as a scenario, and says so if there is none', async () => {
    const scenario =
      'cluster 3 exact protocol=raft break=no-joint-consensus\ntimeout n1\nrun 100ms\npartition n1 | n2 n3\ntimeout n2\nrun 50ms';
    const saved = await runCli(['explore', '-', '--changes', '1', '--reads', '1', '--scenario', '-'], scenario);
    expect([saved.code, saved.out]).toEqual([1, expect.stringMatching(/^reconfigure n1 by[^]*^expect violation R5\n$/m)]);
    expect((await runCli(['explore', '-', '--scenario', at('none.txt')], scenario)).err).toContain('The search found no violation.');
  });

  it('exits with 1 if a check can fail, and with 3 for invalid bounds or an invalid condition', async () => {
    writeFileSync(at('broken.txt'), 'cluster 3 clients=0 break=promise-before-sync');
    const broken = await runCli(['explore', at('broken.txt'), '--timeouts', '1', '--crashes', '1']);
    expect([broken.code, broken.out]).toEqual([1, expect.stringContaining('I4: n1 crashed and lost a promise that it had already sent.')]);
    expect(await runCli(['explore', DUEL, '--crashes', '99'])).toMatchObject({ code: 3, err: expect.stringContaining('expected 0 to 15') });
    expect((await runCli(['explore', DUEL, '--can', 'leader of all'])).code).toBe(3);
  });

  for (const { command, states } of ROWS.filter((r) => r.states <= MAX_STATES))
    it(`explores completely: ${command}`, { tags: tagsOf(states) }, async () => {
      const [file, ...options] = command.split(' ');
      const { code, out } = await runCli(['explore', `${FOLDER}/testdata/${file}`, ...options, '--json']);
      expect([code, JSON.parse(out)]).toEqual([0, expect.objectContaining({ end: 'every', unconfirmed: 0 })]);
    });
});

/** The current engine rejects this transfer, so the run cannot be upgraded. */
const OLD_SCENARIO =
  'engine 4\ncluster 5 exact quorum1=4 quorum2=2\ntimeout n1\nrun 100ms\ncrash n4\ncrash n5\nrun 1s\ntransfer to n2\nrun 1s';

it('refuses a scenario of an earlier engine, and names the upgrade step', async () => {
  const { code, out, err } = await runCli(['explore', '-', '--json'], OLD_SCENARIO);
  expect([code, out, err]).toEqual([3, '', expect.stringMatching(/uses engine 4, but the model checker .* Remove the engine line\./)]);
});

it('refuses a trace of an earlier engine, and names the upgrade step', async () => {
  const trace = await runCli(['run', '-'], OLD_SCENARIO);
  expect(await runCli(['explore', '-'], trace.out)).toEqual({ code: 3, out: '', err: expect.stringContaining('`synod move`') });
});
