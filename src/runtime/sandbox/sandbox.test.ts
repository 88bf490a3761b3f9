import { beforeAll, describe, expect, it } from 'vitest';
import { RuleCodeError, type RuleArguments, type RuleFailure, type RuleFunctionName } from '../../consensus/rule-code.ts';
import { compileRules } from '../../consensus/rule-sandbox.ts';
import { MAX_SOURCE_LENGTH, MAX_STATEMENTS } from './limits.ts';
import { loadRuleSandbox } from './load-sandbox.ts';

beforeAll(loadRuleSandbox);

const VOTE = { ballot: 101, value: 'v1' };
const ARGUMENTS: RuleArguments = {
  onPrepare: [
    {
      promised: 101,
      votes: [
        { slot: 1, ...VOTE },
        { slot: 2, ...VOTE },
      ],
    },
    { ballot: 202 },
  ],
  onAccept: [
    { promised: 101, vote: VOTE },
    { ballot: 202, value: 'v2' },
  ],
  isElected: [101, [{ from: 1, ballot: 101 }], 3],
  valueToPropose: [[{ from: 1, ...VOTE }], 'v2'],
  isChosen: [101, [{ from: 1, ballot: 101 }], 3],
  isMyVoteChosen: [VOTE, 101],
  applyThrough: [0, [1]],
  isDuplicate: [1, 2],
  restore: [
    { promised: 0, vote: null },
    { type: 'vote', ...VOTE },
  ],
};

/** The body starts in line 2. */
const run = (body: string, name: RuleFunctionName = 'isDuplicate') =>
  compileRules(`function ${name}(a, b) {\n${body}\n}`).call(name, ARGUMENTS[name]);

function failureOf(action: () => unknown): RuleFailure {
  try {
    action();
  } catch (error) {
    if (error instanceof RuleCodeError) return error.failure;
    throw error;
  }
  throw new Error('The code did not fail.');
}

const failure = (kind: RuleFailure['kind'], line: number | null, text: string) => ({ kind, line, message: expect.stringContaining(text) });

describe('a source', () => {
  it.each([
    'const isDuplicate = (a, b) => a <= b',
    'let isDuplicate = function (a, b) { return a <= b }',
    'const atMost = (a, b) => a <= b, isDuplicate = atMost',
    '"use strict"\nexport function isDuplicate(a, b) { console.log(a); return a <= b } // end',
    'export const isDuplicate = (a, b) => ({ a }).a <= b',
    'export default function isDuplicate(a, b) { return a <= b }',
    'function isDuplicate(a, b) { return a <= b }\nexport { isDuplicate }\nexport default { isDuplicate }',
    'function isDuplicate(a, b) { return a <= b }\nmodule.exports = { isDuplicate }',
    '#!/usr/bin/env node\nfunction isDuplicate() { return false }\nfunction isDuplicate(a, b) { const accepted = a <= b; return accepted }',
  ])('may be %j', (source) => expect(compileRules(source).call('isDuplicate', [1, 2]).result).toBe(true));

  it('may be empty', () => expect(compileRules('// Nothing yet').functions).toEqual({}));

  it('keeps its line numbers with a byte order mark and CRLF', () => {
    const program = compileRules(
      '\ufeffconst x = 1\r\nexport\r\nfunction isDuplicate(a) {\r\nif (a > x)\r\nreturn true\r\nreturn false\r\n}',
    );
    expect(program.functions).toEqual({ isDuplicate: { firstLine: 3, lastLine: 7 } });
    expect(program.call('isDuplicate', [1, 1]).lines).toEqual([4, 6]);
  });

  it.each([
    ['function isChosen() {\n\n', 'closing }'],
    ['function isChosen(ballot: number) {}', 'TypeScript'],
    ['const type = ‘vote’', 'typographic'],
    ['let count = 0', 'reset before each call'],
    ['async function onAccept() {}', 'async or await'],
    ['function onAccept() { await fsync() }', 'async or await'],
    ['import { fsync } from "synod"', 'cannot import'],
    ['const load = () => import("./other.js")', 'cannot import'],
    ['function fsync() {}', 'already defines fsync'],
    ['const isChosen = true', 'must be a function'],
    ['module.exports = { isChosen() {} }', 'cannot call isChosen here'],
    ['function onPrepare() { function onAccept() {} }', 'cannot call onAccept here'],
    ['accepted()', 'outside a rule'],
    ['function f(\\u0024synodCount) {}', 'reserved'],
    ['})(); (() => {', 'does not expect “}”'],
    ['with ({}) {}', 'with'],
  ])('is refused with the cause: %j', (source, text) => {
    expect(failureOf(() => compileRules(`\n${source}`))).toMatchObject(failure('syntax', 2, text));
  });

  it.each([
    ['return a < b or a == b;', 'write ||'],
    ['if (a and b) return true;', 'write &&'],
    ['if (not a) return true;', 'write !(condition)'],
    ['return a not in b;', '!list.includes(item)'],
    ['return a is not None;', '!== for “is not”'],
    ['if (a) { b++; } elif (b) { a++; }', 'write else if'],
    ['def count(votes):', 'write function'],
    ['return a.map(lambda v: v.ballot);', 'write (parameter) => result'],
    ['if a > b: return true', 'if (condition)'],
    ['while a > b:', 'while (condition)'],
    ['for vote in a:', 'for (const item of list)'],
    ['if (a > b):', 'not with a colon'],
    ['# a majority', 'starts with //'],
    ['return true; #done', 'starts with //'],
    ['return a if a > b else b', 'condition ? a : b'],
    ['return a if (a > b) else b', 'condition ? a : b'],
    ['const word = "elif"; return a b;', 'does not expect “b”'],
    ['return a.or b;', 'does not expect “b”'],
    ['return door b;', 'does not expect “b”'],
    ['a = 1 if (b) a++; else b++;', 'does not expect “if”'],
    ['const f = (c: number) => c;', 'TypeScript'],
  ])('names the repair of a syntax error that may be Python: %j', (line, text) => {
    expect(failureOf(() => compileRules(`function isDuplicate(a, b) {\n${line}\n}`))).toMatchObject(failure('syntax', 2, text));
  });

  it.each([
    ['function onPrepar() {}', 'Did you mean onPrepare?'],
    ['const seen = new Set()', 'cannot remember'],
    ['function restore() {}\nfunction restore() {}', 'defined again in line 2'],
    ['console.log(1)', 'below a call that fails'],
  ])('gets a warning: %j', (source, text) => {
    expect(compileRules(source).warnings).toMatchObject([{ line: 1, message: expect.stringContaining(text) }]);
  });
});

describe('isolation', () => {
  it.each(['process', 'require', 'fetch', 'window', 'localStorage', 'setTimeout', 'Date', 'Promise', 'WeakRef', 'eval', 'Function'])(
    'hides %s',
    (name) => expect(failureOf(() => run(name))).toMatchObject(failure('exception', 2, `${name} is not available`)),
  );

  it.each(['Math.random()', 'fsync.constructor("return 1")', '(function* () {}).constructor("")'])('refuses %s', (body) => {
    expect(failureOf(() => run(body))).toMatchObject({ kind: 'exception', line: 2 });
  });

  it.each([
    ...[
      'globalThis',
      'Math',
      'console.log',
      'fsync',
      'module.exports',
      'isDuplicate',
      'topLevel',
      '((text) => text)`x`',
      '((text) => text.raw)`x`',
    ],
    ...['({})', '[].values()', '[].values().map(String)', 'new Set().keys()', '"".matchAll(/x/g)'].map((object) => `${object}.__proto__`),
    '(function* () {})().__proto__.__proto__',
    'Iterator.from({ next() {} }).__proto__',
    'Object.getOwnPropertyDescriptor(Map.prototype, "size").get',
    '(() => { try { (function f() { f() })() } catch (error) { return error.__proto__ } })()',
  ])('keeps no state in %s', (place) => {
    const body = `const place = ${place}, wasSeen = 'seen' in place; Reflect.set(place, 'seen', 1); return wasSeen`;
    const program = compileRules(`const topLevel = {}; function isDuplicate() { ${body} }`);
    expect([1, 2].map((sequence) => program.call('isDuplicate', [sequence, 0]).result)).toEqual([false, false]);
  });

  it('keeps no state in private fields, which freezing does not prevent', () => {
    const body =
      'class Stamp extends function () { return Math } { #seen; static has = () => #seen in Math }; const was = Stamp.has(); try { new Stamp() } catch {} return was';
    const program = compileRules(`function isDuplicate() { ${body} }`);
    expect([1, 2].map((sequence) => program.call('isDuplicate', [sequence, 0]).result)).toEqual([false, false]);
  });

  it('passes copies of the arguments', () => {
    run('a.vote.ballot = b.ballot', 'onAccept');
    expect(VOTE.ballot).toBe(101);
  });
});

describe('limits', () => {
  let sequence = 0;
  const expectLimit = (body: string, text: string): void => {
    const earlier = compileRules('const isDuplicate = (a) => a > 0');
    expect(failureOf(() => run(body))).toMatchObject(failure('limit', 2, text));
    expect(earlier.call('isDuplicate', [++sequence, 0]).result).toBe(true);
  };

  it.each([
    ['while (true) {}', 'loop that never ends'],
    ['for (;;) try { for (;;); } catch {} finally { continue }', 'loop that never ends'],
    ['try { for (;;); } catch {}', 'loop that never ends'],
    ['return { get x() { for (;;); } }', 'loop that never ends'],
    ['throw { toString() { for (;;); } }', 'loop that never ends'],
    ['isDuplicate()', 'calling itself'],
    ['JSON.parse("[".repeat(1e5))', 'nested calls'],
    ['let text = "x"; for (;;) text += text', 'out of memory'],
    ['try { "x".repeat(1e8) } catch { return true }', 'out of memory'],
  ])('end %s', expectLimit);

  describe('of built-in functions', { tags: ['slow'] }, () => {
    it.each([
      ['Array(4e9).includes(1)', 'too much work'],
      ['try { /(a+)+b/.test("a".repeat(99)) } catch { return true }', 'too much work'],
      ['String(7n ** 300000n)', 'too much work'],
      ['const text = "x".repeat(4e6); for (;;) text.slice(1)', 'too much work'],
      ['Array(1e8).fill(1)', 'out of memory'],
    ])('end %s', expectLimit);

    it('do not count the garbage of earlier calls', () => {
      const program = compileRules('function isDuplicate() { const cycle = ["x".repeat(4e6)]; cycle.push(cycle); return true }');
      for (let call = 0; call < 12; call++) expect(program.call('isDuplicate', [call, 0]).result).toBe(true);
    });
  });

  it('count statements exactly', () => {
    const loop = (count: number): string => `for (let i = 0; i < ${count}; i++); return true`;
    expect(run(loop(MAX_STATEMENTS - 2)).result).toBe(true);
    expectLimit(loop(MAX_STATEMENTS - 1), '10,000 statements');
  });

  it('apply to the source and its top level', () => {
    expect(compileRules(' '.repeat(MAX_SOURCE_LENGTH)).warnings).toEqual([]);
    expect(failureOf(() => compileRules(' '.repeat(MAX_SOURCE_LENGTH + 1)))).toMatchObject(failure('limit', null, '20,001 characters'));
    expect(failureOf(() => compileRules('for (;;);'))).toMatchObject({ kind: 'limit', line: 1, input: null });
    for (const source of ['('.repeat(19_000), `1${'+1'.repeat(500)}`])
      expect(failureOf(() => compileRules(source)).message).toContain('nested too deeply');
  });
});

describe('a result', () => {
  it.each([
    ['a.promised = b.ballot; fsync(); accepted()', true],
    ['fsync(); a.promised = b.ballot; accepted()', false],
    ['a.promised = b.ballot; accepted(); fsync()', false],
    ['fsync(); accepted(); a.vote.value = b.value', false],
  ])('of “%s” waits for the sync: %s', (body, waitsForSync) => expect(run(body, 'onAccept').result).toMatchObject({ waitsForSync }));

  it('has sorted reports without extra fields', () => {
    const { result } = run('promise(a.votes.reverse().map((vote) => ({ ...vote, extra: 1 })))', 'onPrepare');
    expect(result).toEqual({ reply: 'promise', waitsForSync: false, promised: 101, reported: ARGUMENTS.onPrepare[0].votes });
  });

  it.each<[RuleFunctionName, string, string]>([
    ['isChosen', 'return b.length', 'true or false, but returned 1'],
    ['isElected', 'return', 'but returned undefined'],
    ['isElected', 'accepted(); return true', 'cannot call accepted()'],
    ['valueToPropose', 'return a[0]', 'but returned an object'],
    ['valueToPropose', 'return "tea"', 'but returned "tea"'],
    ['applyThrough', 'return Math.max(b, b.x)', 'but returned NaN'],
    ['applyThrough', 'return -1', 'a slot number'],
    ['onPrepare', 'promise()', 'needs an array'],
    ['onPrepare', 'promise([a.votes[0], a.votes[0]])', 'at most once'],
    ['onPrepare', 'a.votes = []', 'cannot change node.votes'],
    ['onPrepare', 'a.promise = b.ballot', 'no field “promise”'],
    ['onPrepare', 'a.promised = b.ballot + 1', 'node.promised is 203'],
    ['onPrepare', 'accepted()', 'not accepted()'],
    ['onAccept', 'reject(); accepted()', 'replied twice'],
    ['onAccept', 'a.vote = b.value', 'A vote is an object'],
    ['onAccept', 'a.vote = a', 'ballot of node.vote is undefined'],
    ['restore', 'a.vote = { ballot: b.ballot }', '“value” of node.vote is undefined'],
  ])('of %s is invalid after “%s”', (name, body, text) => {
    expect(failureOf(() => run(body, name))).toEqual({ ...failure('invalid-result', 2, text), input: { name, args: ARGUMENTS[name] } });
  });

  it('is replaced by an exception with its own line, not that of the last helper', () => {
    const body = 'const find = () => null\nreturn find().ballot';
    expect(failureOf(() => run(body))).toMatchObject(failure('exception', 3, 'reads “ballot” of something that is null'));
  });

  it('does not suggest handling undefined, which usually comes from a wrong name', () => {
    expect(failureOf(() => run('return a.nothing.length'))).toMatchObject(failure('exception', 2, 'Check the name or index'));
  });
});
