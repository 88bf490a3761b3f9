import { expect, it } from 'vitest';
import { HostTestPage } from '../runtime/host/testing.ts';
import { runCli } from './testing.ts';

const ONE_WRITE = 'cluster 3 clients=0\ntimeout n1\nrun until leader n1\nrun 20ms\ncommand x=1\nrun 50ms';

const exportImage = (...options: string[]): ReturnType<typeof runCli> => runCli(['export', 'world:leader-dies', ...options]);

it('draws the selected slots of the log, with or without the answers', { tags: ['slow'] }, async () => {
  const figure = await exportImage('--format', 'svg', '--log-slots', '2..3', '--title');
  for (const text of ['>2<', '>3<', '>global view<', '>The leader dies']) expect(figure.out).toContain(text);
  expect(figure.out).not.toContain('>4<');
  const question = await exportImage('--format', 'tikz', '--question');
  expect(question.out).toMatch(/\\begin\{tikzpicture\}[^]*\{n5\};/);
  expect(question.out).not.toContain('global view');
});

it('draws a lecture’s first question, unless the user picks an event', { tags: ['slow'] }, async () => {
  const page = await HostTestPage.open(undefined, { fallback: { title: 'Lecture', scenario: ONE_WRITE } });
  const { event, index } = (await page.request('steps-between', { from: 0, to: 100 })).find(({ kind }) => kind === 'elected')!;
  const question = { ask: 'What does n1 propose?', answers: [], why: '' };
  await page.request('put-bookmark', { bookmark: { branch: 1, event, step: index, title: 'Asked', text: '', question } });
  const { text } = await page.request('save');
  const draw = (...options: string[]): ReturnType<typeof runCli> =>
    runCli(['export', '-', '--format', 'svg', '--question', ...options], text);
  const { out, err } = await draw();
  expect([out.includes('x=1'), err]).toEqual([false, expect.stringContaining(`stops at the first question, at event ${event}`)]);
  expect((await draw('--branch', '1')).out).toBe(out);
  expect((await draw('--event', String((await page.request('digest')).event))).out).toContain('x=1');
});

it('draws a substep, and names those that exist', { tags: ['slow'] }, async () => {
  const draw = (...options: string[]): ReturnType<typeof runCli> =>
    runCli(['export', '-', '--format', 'svg', '--caption', ...options], `${ONE_WRITE}\ncrash n2\nrestart n2`);
  const [whole, first] = [await draw('--step-index', '0'), await draw('--substep', '1')];
  expect([whole.out, first.code]).toEqual([(await draw()).out, 0]);
  expect(first.out).not.toBe(whole.out);
  expect((await draw('--substep', '50')).err).toMatch(/--substep is 50; that step of event \d+ has substeps 1 to \d/);
  expect((await draw('--step-index', '7')).err).toContain('--step-index is 7; expected 0 at event');
});

it.each([
  ['--format csv --substep 1', '--step-index and --substep cannot be used with csv'],
  ['--format csv --question', 'The figure options cannot be used with csv'],
  ['--format pdf --question --caption', 'a caption gives the answer'],
  ['--format pdf --log-slots 1..99', 'expected a range of 1 to 32 slots'],
  ['--format pdf --figure ring', 'expected one of both, records, cluster, log, space-time, chart'],
])('rejects %s', async (options, message) => {
  expect(await exportImage(...options.split(' '))).toMatchObject({ code: 2, err: expect.stringContaining(message) as string });
});

it.each(['mermaid', 'svg --figure space-time'])('names the load figure if %s cannot show a load', { tags: ['slow'] }, async (format) => {
  const scenario = 'cluster 3 load=open rate=60 clients=3\ntimeout n1\nrun 1500ms';
  const { code, err } = await runCli(['export', '-', '--format', ...format.split(' ')], scenario);
  expect({ code, err }).toEqual({ code: 0, err: expect.stringContaining('--figure chart') as string });
});
