// Tests `synod check` with client histories in each notation, and with files of other forms.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { runCli, type CliResult } from '../../testing.ts';
import { checkHistory } from './check-history.ts';
import { HistoryReader } from './history-reader.ts';
import { HistoryFormatError } from './map-scanner.ts';

const check = (text: string, ...options: readonly string[]): Promise<CliResult> => runCli(['check', '-', ...options], text);

/** Converts `1 invoke write 3; 1 ok write 3` to one EDN map per line. The value may be followed by more fields. */
const edn = (entries: string): string =>
  entries
    .split('; ')
    .map((entry) => entry.replace(/^(\S+) (\S+) (\S+) (.*)$/, '{:process $1, :type :$2, :f :$3, :value $4}'))
    .join('\n');
const done = (f: string, argument: string, result = argument): string => `1 invoke ${f} ${argument}; 1 ok ${f} ${result}`;

describe('notations', () => {
  const entriesOf = (lastRead: number) =>
    [
      [0, 'invoke', 'write', 1],
      ['nemesis', 'info', 'start', null],
      [0, 'ok', 'write', 1],
      [1, 'invoke', 'cas', [1, 2]],
      [1, 'ok', 'cas', [1, 2]],
      [0, 'invoke', 'read', null],
      [0, 'ok', 'read', lastRead],
    ] as const;
  type Entry = ReturnType<typeof entriesOf>[number];
  const columns = ([process, type, f, value]: Entry): readonly string[] => [
    process === 'nemesis' ? ':nemesis' : `${process}`,
    `:${type}`,
    `:${f}`,
    JSON.stringify(value).replace('null', 'nil').replace(',', ' '),
  ];
  const map = (entry: Entry, separator = ', '): string =>
    `{${columns(entry)
      .map((column, i) => `:${['process', 'type', 'f', 'value'][i]} ${column}`)
      .join(separator)}}`;
  const object = ([process, type, f, value]: Entry): object => ({ process, type, f, value });
  const NOTATIONS: Readonly<Record<string, (entries: readonly Entry[]) => string>> = {
    'one map per line': (entries) => entries.map((e) => map(e)).join('\n'),
    'a vector on one line': (entries) => `[${entries.map((e) => map(e)).join('')}]`,
    'a list with comments and line breaks': (entries) => `; a [history\n(${entries.map((e) => map(e, ' ; }\n')).join('\n')})`,
    'tagged records': (entries) => entries.map((e) => `#jepsen.history.Op${map(e)}`).join('\n'),
    'a discarded entry': (entries) => `#_${map(entries[0]!)}\n${entries.map((e) => map(e)).join('\n')}`,
    'errors with brackets': (entries) =>
      entries.map((e) => map(e).replace('{', '{:error ["}\\"\n;" \\} #object[a.B 0x1 "c"] (#{1})] ')).join('\n'),
    'a BOM, CRLF and a code fence': (entries) => `\ufeff\`\`\`edn\r\n${entries.map((e) => map(e)).join(' \r\n')}\r\n\`\`\``,
    'JSON lines with comments': (entries) => entries.map((e) => `# a\n// b\n${JSON.stringify(object(e))}`).join('\n'),
    'a JSON array': (entries) => JSON.stringify(entries.map(object), null, 2),
    'history.txt': (entries) => entries.map((e) => `${columns(e).join('\t')}\tnot [edn`).join('\n'),
    'a log with prefixes': (entries) =>
      ['INFO starting', ...entries.map((e) => `[12:00] INFO jepsen.util - ${columns(e).join('  ')}`)].join('\n'),
  };

  it.each(Object.entries(NOTATIONS))('reads %s', async (_, print) => {
    expect(await check(print(entriesOf(2)))).toMatchObject({
      code: 0,
      out: expect.stringContaining('is linearizable.\nRead 3 operations'),
    });
    expect(await check(print(entriesOf(1)))).toMatchObject({ code: 1, out: expect.stringContaining('explains read 1 by process 0') });
  });

  it('compares keywords that Clojure accepts, although EDN does not', async () => {
    expect(await check(edn(`${done('write', ':2')}; ${done('read', 'nil', ':2')}`))).toMatchObject({ code: 0 });
    expect(await check(edn(`${done('write', ':2')}; ${done('read', 'nil', ':3')}`))).toMatchObject({ code: 1 });
  });

  it('gives a verdict or a format error for any damaged file', { tags: ['slow'] }, async () => {
    const fragment = fc.constantFrom(...'{}[]()"\\;#:\n\t ,', '#_', '#{', '#inst ', 'nil', ':txn', ':key 1', ':event 1', '1e999', '\0', '');
    const edits = fc.array(fc.tuple(fc.nat(500), fc.nat(6), fragment), { minLength: 1, maxLength: 4 });
    await fc.assert(
      fc.property(fc.constantFrom(...Object.values(NOTATIONS)), edits, (print, changes) => {
        const text = changes.reduce((t, [at, length, insert]) => t.slice(0, at) + insert + t.slice(at + length), print(entriesOf(2)));
        try {
          const reader = new HistoryReader();
          for (const line of text.split('\n')) reader.take(line);
          expect(checkHistory(reader.finish(), { initial: null, ignoreNilReads: false }).lines[0]).toMatch(/^The history is/);
        } catch (error) {
          if (!(error instanceof HistoryFormatError)) throw error;
        }
      }),
      { numRuns: 2_000 },
    );
  });
});

describe('operations', () => {
  it.each<[string, string, number]>([
    [
      'an unknown write may take effect late',
      `2 invoke write 5; 2 info write :timeout; ${done('read', 'nil')}; ${done('read', 'nil', '5')}`,
      0,
    ],
    ['an unknown write is not undone', `2 invoke write 5; ${done('read', 'nil', '5')}; ${done('read', 'nil')}`, 1],
    ['a failed write has no effect', `2 invoke write 5; 2 fail write 5; ${done('read', 'nil', '5')}`, 1],
    ['a failed cas proves nothing', `${done('write', '1')}; 1 invoke cas [1 2]; 1 fail cas [1 2]; ${done('read', 'nil', '1')}`, 0],
    ['a cas needs the old value', `${done('write', '1')}; ${done('cas', '[2 3]')}`, 1],
    ['tuples are independent keys', `${done('write', '[0 1]')}; ${done('cas', '[1 [nil 2]]')}; ${done('read', '[0 nil]', '[0 1]')}`, 0],
    ['a cas can be a triple', `${done('write', '[0 1]')}; ${done('cas', '[0 1 2]')}; ${done('read', '[0 nil]', '[0 2]')}`, 0],
    ['a triple needs the old value', `${done('write', '[0 1]')}; ${done('cas', '[0 3 2]')}`, 1],
    ['a tuple does not see another key', `${done('write', '[0 1]')}; ${done('read', '[1 nil]', '[1 1]')}`, 1],
    ['a register can hold pairs', `${done('write', '[0 1]')}; ${done('write', '[1 1]')}; ${done('read', 'nil', '[0 1]')}`, 1],
    [
      'appends concatenate',
      `${done('put', '"a" :key 1')}; ${done('append', '"b" :key 1')}; ${done('get', 'nil :key 1', '"ab" :key 1')}`,
      0,
    ],
    [
      'appends keep their order',
      `${done('append', '"a" :key 1')}; ${done('append', '"b" :key 1')}; ${done('get', 'nil :key 1', '"ba"')}`,
      1,
    ],
    [
      'get returns "" for an absent key',
      `${done('put', '"a" :key 1')}; ${done('delete', 'nil :key 1')}; ${done('get', 'nil :key 1', '""')}`,
      0,
    ],
    ['a string is not a number', `${done('write', '1')}; ${done('read', 'nil', '"1"')}`, 1],
    ['long integers are exact', `${done('write', '9007199254740993')}; ${done('read', 'nil', '9007199254740992')}`, 1],
    ['sets have no order', `${done('write', '#{1 2}')}; ${done('read', 'nil', '#{2 1}')}`, 0],
    [
      'a transaction is atomic',
      `${done('txn', '[[:write :y 0]]')}; 2 invoke txn [[:write :x 1] [:write :y 1]]; ${done('txn', '[]', '[[:read :x 1] [:read :y 0]]')}`,
      1,
    ],
  ])('%s', async (_, entries, code) => expect(await check(edn(entries))).toMatchObject({ code, err: '' }));

  it('names the options that select the conventions of Knossos', async () => {
    const readsZero = edn(done('read', 'nil', '0'));
    expect((await check(readsZero)).out).toContain('If they start with 0, pass that value with --initial.');
    expect((await check(readsZero, '--initial', '0')).code).toBe(0);
    const readsNil = edn(`${done('write', '1')}; ${done('read', 'nil')}`);
    expect((await check(readsNil)).out).toContain('write 1 by process 1 (lines 1 and 2).\n  Knossos accepts');
    expect((await check(readsNil, '--ignore-nil-reads')).code).toBe(0);
  });

  it.each([
    ['outside', `${done('write', '4')}; ${done('read', 'nil')}`],
    ['inside', `${done('txn', '[[:write :k 4]]')}; ${done('txn', '[[:write :j 1] [:read :k nil]]')}`],
  ])('treats a read of nil %s a transaction as a read of an absent key', async (_, entries) => {
    expect(await check(edn(entries))).toMatchObject({ code: 1, out: expect.stringContaining('pass --ignore-nil-reads') });
    expect((await check(edn(entries), '--ignore-nil-reads')).code).toBe(0);
  });

  it('reads absent and initial values in a transaction', async () => {
    const readsNil = edn(done('txn', '[[:read :k nil]]'));
    expect([(await check(readsNil)).code, (await check(readsNil, '--initial', '0')).code]).toEqual([0, 1]);
    expect((await check(edn(`${done('get', 'nil :key :k', '""')}; ${done('txn', '[[:read :k ""]]')}`))).code).toBe(0);
  });

  const FAILED = 'A write that would explain it was reported as failed:';
  const NO_WRITE = 'No write had completed when it began.';
  it.each([
    [
      'a failed write',
      '0 invoke read nil; 5 invoke write 8; 5 fail write 8; 0 ok read 8',
      [`${FAILED} write 8 by process 5 (lines 2 and 3).`],
    ],
    [
      'a failed compare-and-set',
      `${done('write', '1')}; 2 invoke cas [1 2]; 2 fail cas [1 2]; ${done('read', 'nil', '2')}`,
      [`${FAILED} cas [1 2] by process 2 (lines 3 and 4).`],
    ],
    [
      'no failed call that could not have succeeded, or is malformed',
      `2 invoke cas [1 2]; 2 fail cas [1 2]; 2 invoke cas 7; 2 fail cas 7; ${done('read', 'nil', '2')}`,
      [NO_WRITE, 'Keys start absent. If they start with 2, pass that value with --initial.'],
    ],
    [
      'the deciding write, if the last write stored the value that was read',
      `${done('write', '1')}; 2 invoke cas [1 2]; ${done('write', '3')}; 2 ok cas [1 2]; ${done('read', 'nil', '2')}`,
      [
        'The last write completed before it began: cas [1 2] by process 2 (lines 3 and 6).',
        'It could be explained without this other write: write 3 by process 1 (lines 4 and 5).',
      ],
    ],
    [
      'a read that saw an unfinished write',
      `${done('write', '1')}; ${done('read', 'nil', '1')}; 2 invoke write 2; ${done('read', 'nil', '2')}; ${done('read', 'nil', '1')}`,
      [
        'The last write completed before it began: write 1 by process 1 (lines 1 and 2).',
        'It conflicts with an earlier result: read 2 by process 1 (lines 6 and 7).',
      ],
    ],
    [
      'a write that began too late, and no initial value that would not help',
      `${done('read', 'nil')}; ${done('read', 'nil', '3')}; ${done('write', '3')}`,
      [NO_WRITE, 'The first write of that value began after it completed: write 3 by process 1 (lines 5 and 6).'],
    ],
  ])('names %s', async (_name, entries, expected) => {
    const { out } = await check(edn(entries));
    expect(out.split('\n').filter((line) => line.startsWith('  '))).toEqual(expected.map((line) => `  ${line}`));
  });

  it('exits with 4 if the result is undecided', async () => {
    const writes = Array.from({ length: 40 }, (_, key) => `[:write ${key} 1]`);
    expect(await check(edn(done('txn', `[${writes.join(' ')}]`)))).toMatchObject({ code: 4, out: expect.stringContaining('undecided') });
  });
});

describe('entries that are out of order', () => {
  /** The file has the read first. The stamps are those of the read's entries, and then of the write's. */
  const readThenWrite = (read: string, field: string, stamps: readonly (number | string)[]): string =>
    edn(
      ['7 invoke read nil', `7 ok read ${read}`, '8 invoke write 5', '8 ok write 5']
        .map((entry, i) => `${entry} :${field} ${stamps[i]}`)
        .join('; '),
    );
  const WRITE_FIRST = [3, 4, 1, 2];

  it.each<[string, readonly (number | string)[]]>([
    ['time', WRITE_FIRST],
    ['time', WRITE_FIRST.map((n) => `170000000000000000${n}`)],
    ['time', WRITE_FIRST.map((n) => `#inst "2024-05-0${n}T10:00:00Z"`)],
    ['index', WRITE_FIRST],
  ])('are refused if the verdict depends on their %s: %j', async (field, stamps) => {
    for (const [read, order] of [
      ['nil', 'the file'],
      ['5', field],
    ] as const)
      expect(await check(readThenWrite(read, field, stamps))).toEqual({
        code: 3,
        out: '',
        err: expect.stringContaining(`line 3: ${field} is lower than in line 2. The history is linearizable in the order of ${order},`),
      });
  });

  it.each<[string, string, readonly number[], number]>([
    ['nil', 'time', [1, 4, 3, 5], 0],
    ['6', 'time', WRITE_FIRST, 1],
    ['nil', 'index', [9, 9, 2, 2], 0],
  ])('get the verdict of the file otherwise: read %s with %s %j', async (read, field, stamps, code) => {
    expect((await check(readThenWrite(read, field, stamps))).code).toBe(code);
  });
});

describe.each(['edn', 'history'])('the %s export', (format) => {
  const exportRun = async (scenario: string): Promise<string> => (await runCli(['export', '-', '--format', format], scenario)).out;

  it('of a correct run is linearizable, unless a version is changed', { tags: ['slow'] }, async () => {
    const text = await exportRun('cluster 3 clients=4 keys=2 loss=5%\nrun 300ms\ncrash n1\nrun 600ms\n');
    expect(await check(text)).toMatchObject({ code: 0, out: expect.stringMatching(/Read \d\d+ operations on 2 keys/) });
    expect((await check(text.replace(/(version\W+)3\b/, '$1900'))).code).toBe(1);
  });

  it('skips reads in the mode stale', async () => {
    const start = 'cluster 3 exact\ntimeout n1\nrun until leader n1\npartition n1 n2 | n3\ncommand k=1 to n1\nrun 100ms\n';
    const text = await exportRun(`${start}command k? stale to n3\nrun 100ms\n`);
    expect(text).toContain('stale');
    expect((await check(text)).code).toBe(0);
  });

  it('of a run with a stale read is not linearizable', async () => {
    const trace = await runCli(['run', 'world:read-asks-nobody', '--until', '5s']);
    expect((await check(await exportRun(trace.out))).code).toBe(1);
  });
});

describe('event lines', () => {
  const eventLines = (...calls: readonly (readonly [op: string, value: string])[]): string =>
    [
      { format: 'synod-events', version: 1, nodes: ['n1'], members: ['n1'] },
      ...calls.flatMap(([op, value], i) => {
        const request = { session: 1, sequence: i + 1, operation: { op, key: 'x', ...(op === 'get' ? {} : { value }) } };
        return [
          { event: 2 * i + 1, kind: 'invoke', ...request },
          { event: 2 * i + 2, kind: 'reply', ...request, result: op === 'get' ? { value } : {} },
        ];
      }),
    ]
      .map((line) => JSON.stringify(line))
      .join('\n');

  it('may append', async () => expect((await check(eventLines(['put', 'a'], ['append', 'b'], ['get', 'ab']))).code).toBe(0));

  it('get one verdict, at the reply that no order explains', async () => {
    expect((await check(eventLines(['put', 'a'], ['get', 'b'], ['put', 'b']))).out.split('Not checked')[0]).toBe(
      'event 4 linearizability: The operations on x are not linearizable: no order explains the reply to the get of session 1, which was invoked at event 3.\n',
    );
  });
});

const HEADER = '{"format":"synod-events","version":1,"nodes":["n1"],"members":["n1"]';

it.each([
  [`${HEADER},"process":"kv"}`, 0],
  [`${HEADER},"source":{"format":"synod-trace"}}`, 0],
  [HEADER.slice(0, 20), 1],
  ['{"nodes":["n1"]}', 1],
])('reads %j as event lines, and exits with %i', async (text, code) => expect((await check(text)).code).toBe(code));

it.each([
  ['time,host\n1,a\n', 'has an unknown format'],
  ['{"name":"synod"}', 'has an unknown format'],
  ['{"format":"synod-trace","version":4}', 'is a saved run'],
  [`[${edn(done('write', '1'))}`, 'line 1: [ is never closed'],
  [edn(done('write', '1', '[1')), 'line 2: found }; expected ] to close the [ of line 2'],
  [edn(done('write', '1', '['.repeat(200))), 'line 2: the entry is nested deeper'],
  [edn(done('acquire', 'nil')), 'line 1: f is acquire; expected an operation on a register'],
  [edn(done('append', '1')), 'expected a string to append'],
  [edn(done('txn', '[[:append 1 2]]')), 'the transaction contains [:append 1 2]'],
  [edn('1 invoke read nil; 1 invoke read nil'), 'line 2: process 1 invokes an operation while'],
  [edn('1 invoke read nil; 2 ok read 1'), 'line 2: process 2 completes an operation that it has not invoked'],
  [edn('1 invoke read nil; 1 ok write 1'), 'line 2: f is write; expected read'],
  [edn(`${done('write', '1')}; ${done('read', '[0 nil]', '[0 1]')}`), 'line 1: value is 1; expected a tuple [key value], because'],
  [edn(`${done('read', '[0 nil]', '[0 1]')}; ${done('cas', '[1 2]')}`), 'line 3: value is [1 2]; expected a tuple [key [old new]]'],
  [edn(done('read', '[0 1 nil]', '[0 1 2]')), 'line 1: value is [0 1 nil]; expected nil, or a tuple'],
  [edn(`${done('put', '1 :key 1')}; ${done('get', 'nil')}`), 'line 3: key is missing'],
])('refuses %j with exit code 3', async (text, message) => {
  expect(await check(text)).toMatchObject({ code: 3, out: '', err: expect.stringContaining(message) });
});
