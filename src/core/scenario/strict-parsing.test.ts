// The parser must accept or reject a scenario line as a whole: no token is ignored, overwritten or misread.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseChallenge } from './challenge.ts';
import { parseDirective, type ScenarioDirective } from './directive.ts';
import { findDuplicateKey } from './duplicate-key.ts';
import { readScenario } from './scenario-json.ts';
import { EVENT_CONDITIONS } from './occurrences.ts';
import { DEFAULT_CONFIG } from '../sim/config/config.ts';
import { loadAndSetUpScenario } from './open-scenario.ts';
import { printDirective } from './print-directive.ts';
import { tryParse, TokenReader } from '../syntax/token-reader.ts';

function parse(line: string): ScenarioDirective | null {
  const read = tryParse('', () => parseDirective(new TokenReader(line, 5), 5));
  if (!read.ok) return null;
  return read.value.kind === 'cluster' ? { ...read.value, settings: { ...DEFAULT_CONFIG, ...read.value.settings } } : read.value;
}

function errorOf(text: string): string {
  const read = readScenario(text);
  return read.ok ? '' : read.error;
}

/** Runs the given scenario directives after n1 has become leader, and returns their output. */
function run(...lines: readonly string[]): string[] {
  const output: string[] = [];
  const text = ['cluster 3 exact', 'timeout n1', 'run until leader n1', ...lines].join('\n');
  const opened = loadAndSetUpScenario(text, undefined, (line) => output.push(line));
  if (!opened.ok) throw new Error(opened.error);
  return output;
}

describe('every word of a line takes effect', () => {
  it.each([
    ['drop Accept 1 from n1 to n2', 'drop Accept 1 n1 -> n2'],
    ['drop Accept to n2 from n1 1', 'drop Accept 1 n1 -> n2'],
    ['drop Accept from n1 -> n2', 'drop Accept n1 -> n2'],
    ['delay all any from you by 5ms', 'delay all any you -> any by 5ms'],
    ['hold Accept ballot 1.n1 slot 2', 'hold Accept 2 1.n1'],
    ['hold AppendEntries term t2 index 3..4 no-op', 'hold AppendEntries 3..4 t2 ∅'],
    ['drop AppendEntries { n1 n2 }+{n3} to n2', 'drop AppendEntries {n1 n2}+{n3} any -> n2'],
    ['drop Request get x', 'drop Request x?'],
    ['drop Request x=1 if absent', 'drop Request x=1 if v0'],
    ['run until sent Reply to c1 or leader within 1s', 'run until sent Reply any -> c1 or leader within 1s'],
    ['expect acknowledged x×', 'expect acknowledged del x'],
    ['expect acknowledged del or leader', 'expect acknowledged del or leader'],
    ['cluster 1 seed=7 seed=7 break=amnesia break=own-value', 'cluster n1 seed=7 break=amnesia,own-value'],
  ])('%s', (line, canonical) => expect(printDirective(parse(line)!)).toBe(canonical));

  it('drops only the message from n1 to n2', () => {
    const flights = run('command a=1 to n1', 'run until proposal 1', 'drop Accept 1 from n1 to n2', 'show flights');
    expect(flights.filter((line) => line.startsWith('Accept '))).toEqual([expect.stringContaining('n1 → n3')]);
  });

  it('shows only the messages of the given node', () => {
    const flights = run('command a=1 to n1', 'run until proposal 1', 'show flights n2');
    expect(flights.filter((line) => line.startsWith('Accept '))).toEqual([expect.stringContaining('n1 → n2')]);
  });

  it('matches commands of several words', () => {
    const deleted = ['command del x to n1', 'drop next Accept del x to n2', 'run until acknowledged del x within 1s'];
    expect(() => run(...deleted, 'expect acknowledged del')).not.toThrow();
    expect(() => run(...deleted, 'expect acknowledged del y')).toThrow('does not hold');
  });

  it('compares members in any order', () => {
    expect(() => run('expect configuration {n3 n1 n2} governs')).not.toThrow();
    expect(() => run('expect configuration {n3 n1} governs')).toThrow('does not hold');
  });
});

describe('rejects a line that would be parsed only in part', () => {
  it.each([
    ['drop Accept 1 2', '“2”; expected only one slot'],
    ['drop Accept 1..3 1', '“1”; expected only one slot'],
    ['drop Accept 1.n1 2.n1', 'only one ballot'],
    ['drop Accept x=1 x=2', 'only one content'],
    ['drop Accept to n3 n1 -> n2', 'only one receiver'],
    ['drop Accept 2 times', '“times”; expected a slot'],
    ['drop Accept n1->n2', 'a link (n1 -> n2'],
    ['drop Accept n2', 'a link (n1 -> n2'],
    ['drop Accept from n1 to', 'nothing; expected a node'],
    ['drop Prepare 2', 'cannot be selected by slot'],
    ['drop Accepted x=1', 'cannot be selected by content'],
    ['run until arrival Accept on n2', '“on”'],
    ['expect acknowledged everywhere', '“everywhere”; expected a number of replies'],
    ['expect configuration {n1 n1} governs', '“n1”; expected a list of distinct members'],
    ['expect configuration {n1 {n2} governs', '“{n2”'],
    ['cluster 3 seed=1 seed=2', '“seed=2”; expected only one value for seed'],
    ['cluster 3 sync.n1=1ms sync.n1=same', 'only one value for sync.n1'],
    ['set round-trips=site-a:site-b:1ms,site-b:site-a:2ms', 'only one round trip between site-a and site-b'],
    ['holds n1 promised t3', 'a Multi-Paxos ballot'],
    ['show events n1', 'takes no nodes'],
    ['cluster 3\n----\ncrash n1', 'Line 3: found a directive under “----”'],
  ])('%s', (line, error) => expect(errorOf(line)).toContain(error));

  const command = (operation: string, extraFields = ''): string =>
    `"steps":[{"input":{"kind":"command","operation":{${operation}}${extraFields}}}]`;

  it.each([
    [command('"op":"put","key":"x","value":"4 to n2"'), 'Step 1: found “4 to n2”; expected one word'],
    [command('"op":"get","key":"x stale"'), 'one word'],
    [command('"op":"delete","key":"x"', ',"mode":"stale"'), 'a read mode only with'],
    ['"steps":[{"input":{"kind":"set","field":"clients","value":"1 3 times"}}]', 'one word'],
    ['"steps":[{"message":"drop","of":"Accept 1 2"}]', 'only one slot'],
    ['"steps":[{"expect":"leader",\n"expect":"gap"}]', 'Line 2: found the field "expect" a second time'],
    ['"cluster":{"nodes":1,"nodeSyncMicros":[null,5000]},"steps":[]', 'nodeSyncMicros for 2 nodes'],
  ])('in JSON: %s', (fields, error) => expect(errorOf(`{"format":"synod-scenario","version":1,${fields}}`)).toContain(error));

  it('finds a duplicate key around any JSON value, and nowhere else', async () => {
    await fc.assert(
      fc.property(fc.string(), fc.json(), (key, value) => {
        const field = `${JSON.stringify(key)} : ${value}`;
        expect(findDuplicateKey(`[{${field}},{${field}}]`)).toBeNull();
        expect(findDuplicateKey(`{${field},${field}}`)).toEqual({ key, line: 1 });
      }),
    );
  });
});

describe('a challenge', () => {
  const text = 'title Elect\nfrom world:calm\ngoal leader\nby 1s\n';

  it.each(['by 2s', 'from world:busy'])('rejects the conflicting line “%s”', (line) => {
    expect(parseChallenge(text + line, 'a.txt')).toMatchObject({ error: expect.stringContaining('line 5: found a second') });
  });

  it('joins title lines, as a scenario does', () => {
    expect(parseChallenge(`${text}title a leader`, 'a.txt')).toMatchObject({ value: { title: 'Elect a leader' } });
  });
});

const list = (text: string): string[] => text.trim().split(/\s*[;\n]\s*/);

const CONDITIONS = list(`
  leader n2; no leader; ballot 3.n1; candidate; promised 3.n1 on n2; voted 2 3.n1 x=4 everywhere; synced 2; synced; unsynced n1
  chosen 2; chosen 2 del x on n1; chosen 2 no-op in fact; applied 2; no-op; gap 2; open 3; in flight 2 Accept; up n1; torn n1
  acknowledged 2; acknowledged x=5; unknown c1; checkpoint n1 3; truncated 3; configuration {n1 n2} governs; member n3; lease
  full n1; event 3; violation I3; vote 2 n1; leader and gap or violation`);

const LINES = [
  ...list(`
    engine 4; story intro; subject recovery; cluster 3 exact seed=7 sync.n2=4ms break=amnesia; cluster n1 n2 seed=8; holds n1 promised 3.n1, voted 2 2.n1 x=4; set loss=5%
    command x=4 if v2 to n1 3 times; command get x quorum; crash n1; crash n1 keeping 2; crash n1 after-write; restart n1; pause n1; resume n1
    timeout n1 ballot 3 as proposer; transfer to n2; partition n1 n2 | n3; isolate n1; cut n1 -> n2; mend n1 -> n2; heal; power failure; go on; open here
    drop Accept 2 3.n1 x=4 n1 -> n2; drop Accept 3 from n1 to n2; delay 2nd any 2..3 by 5ms; duplicate all Request x?; hold next Accept; deliver any
    add-node; reconfigure n1 n2 by stop-the-world; cancel reconfigure; stall n1 by 5ms; fill-disk n1; free-disk n1; battery-failure n1
    fail-sync n1; rules api=1
    propose n1 tea ballot 3 to n2 n3
    send Accept n1 to n2 n3
    checkpoint n1; election-timer n1; lose-disk n1; damage n1 3; run 1s; step; run until sent Accept 2 within 1s; show log n1; show checks; trace all
    drop every Accepted n2 -> n1; stop dropping Heartbeat`),
  ...CONDITIONS.map((condition) => `expect ${condition}`),
  ...Object.entries(EVENT_CONDITIONS).map(([name, { args: takes }]) => `expect ${name}${takes === 'pattern' ? ' Accept' : ''}`),
].map((line) => line.split(' '));

/** Optional keywords that only label the next token, so removing them does not change the parsed line. */
const LABELS = /ballot \d\.n|from \S+ ->/;

describe('inserting a word', () => {
  const insertions = (line: readonly string[], word: string): string[] => line.map((_, i) => line.toSpliced(i + 1, 0, word).join(' '));

  it('starts from valid lines that cover every directive except free text', () => {
    expect(LINES.filter((line) => parse(line.join(' ')) === null)).toEqual([]);
    const directives = /a directive: (.*)\./.exec(errorOf('fly'))![1]!.split(', ');
    expect(directives.filter((name) => !LINES.some(([first]) => first === name))).toEqual([
      'title',
      'about',
      'try',
      'group',
      'notation',
      'code',
    ]);
  });

  it('is always rejected if the word is not a keyword', () => {
    expect(LINES.flatMap((line) => insertions(line, 'banana')).filter((line) => parse(line) !== null)).toEqual([]);
  });

  it('changes the meaning or is rejected if the word is a keyword', { tags: ['slow'] }, async () => {
    const argument = fc.constantFrom(...LINES.flatMap((line) => line.slice(line[0] === 'expect' ? 2 : 1)));
    await fc.assert(
      fc.property(fc.constantFrom(...LINES), argument, (line, word) => {
        fc.pre(!line.includes(word)); // Repeating a value does not change the meaning.
        const original = parse(line.join(' '));
        for (const text of insertions(line, word)) {
          const changed = parse(text);
          if (changed === null || LABELS.exec(text)?.[0].startsWith(word) === true) continue;
          expect(changed, text).not.toEqual(original);
          expect(parse(printDirective(changed)), text).toEqual(changed);
        }
      }),
      { numRuns: 2000 },
    );
  });
});
