import { describe, expect, it } from 'vitest';
import { BUILT_IN_SCENARIOS } from '../core/scenario/built-in-scenarios.ts';
import { KNOWN_ENGINES } from '../core/sim/engines.ts';
import { runCli, type CliResult } from './testing.ts';

const READ = 'timeout n2\nrun until leader n2\nrun 100ms\ncommand x? to n2\nrun 200ms\n';
const PAXOS = 'cluster 3 exact\nholds n1 promised 1.n1, voted 1 1.n1 x=4\nholds n2 promised 1.n1, voted 1 1.n1 x=4\n';
const RAFT = 'cluster 3 exact protocol=raft\nholds n1 term 1, log 1:x=4\nholds n2 term 1, log 1:x=4\n';
const CHECKPOINT = `cluster 3 exact\n${[1, 2, 3].map((n) => `holds n${n} promised 1.n1, checkpoint 4\n`).join('')}`;

const exportAs = (format: string, scenario: string): Promise<CliResult> => runCli(['export', '-', '--format', format], scenario);
const check = (text: string): Promise<CliResult> => runCli(['check', '-'], text);
/** Changes the value that the client reads. */
const withWrongReply = (events: string): string => events.replace(/("kind":"reply".*"result":\{)[^}]*/, '$1"version":1,"value":"5"');

describe('a run that starts from logs', () => {
  it.each([PAXOS, RAFT, CHECKPOINT])('has no client history, and its event lines pass (%#)', async (start) => {
    for (const format of ['history', 'edn'])
      expect(await exportAs(format, start + READ)).toEqual({ code: 3, out: '', err: expect.stringContaining('starts from logs') });
    expect(await check((await exportAs('events', start + READ)).out)).toMatchObject({ code: 0 });
  });

  it('has a client history if the logs hold no command', async () => {
    const { out } = await exportAs('history', `cluster 3 exact\nholds n1 promised 1.n1\n${READ}`);
    expect(await check(out)).toMatchObject({ code: 0, out: expect.stringContaining('Read 1 operation') });
  });

  it.each([
    [PAXOS, 1, 'not linearizable'],
    [RAFT, 1, 'not linearizable'],
    [CHECKPOINT, 4, 'the initial disks'],
  ])('does not pass with a wrong reply in its event lines (%#)', async (start, code, message) => {
    const { out } = await exportAs('events', start + READ);
    expect(await check(withWrongReply(out))).toMatchObject({ code, out: expect.stringContaining(message) });
  });
});

describe('what export has written', () => {
  const FORMATS = ['events', 'history', 'edn'];

  it.each(KNOWN_ENGINES)('passes on engine %i', { tags: ['slow'] }, async (engine) => {
    for (const format of FORMATS) {
      const { out } = await exportAs(format, `engine ${engine}\ncluster 3 clients=2\nrun 400ms\n`);
      expect([format, await check(out)]).toMatchObject([format, { code: 0, out: expect.not.stringContaining('Not checked') }]);
    }
  });

  it.each(BUILT_IN_SCENARIOS)('gets a verdict for the scenario $id', { tags: ['soak'] }, async ({ text }) => {
    for (const format of FORMATS) {
      const exported = await exportAs(format, text);
      if (exported.code !== 0) expect(exported.err).toContain('--format events');
      else expect(await check(exported.out)).toMatchObject({ code: expect.toBeOneOf([0, 1]), out: expect.not.stringContaining('format:') });
    }
  });

  it.each(['history', 'edn'])('is never an empty %s', async (format) => {
    const scenario = 'cluster 3 clients=0\nrun 10ms\n';
    expect(await exportAs(format, scenario)).toEqual({ code: 3, out: '', err: expect.stringContaining('no client requests') });
  });
});

it('exits with 4 if the search for an order of event lines gives up', { tags: ['slow'] }, async () => {
  const lines: object[] = [{ format: 'synod-events', version: 1, nodes: ['a'], members: ['a'] }];
  const add = (kind: string, session: number, sequence: number, operation: object, result?: object): number =>
    lines.push({
      event: lines.length,
      kind,
      node: `c${session}`,
      client: `c${session}`,
      session,
      sequence,
      operation,
      mode: 'log',
      result,
    });
  for (const kind of ['invoke', 'reply'])
    for (let c = 1; c <= 24; c++) add(kind, c, 1, { op: 'put', key: 'x', value: `v${c}` }, kind === 'reply' ? {} : undefined);
  for (const n of [1, 2]) {
    add('invoke', 99, n, { op: 'get', key: 'x' });
    add('reply', 99, n, { op: 'get', key: 'x' }, { value: `v${n}` });
  }
  const text = lines.map((line) => JSON.stringify(line)).join('\n');
  expect(await check(text)).toMatchObject({ code: 4, out: expect.stringContaining('undecided for x') });
});
