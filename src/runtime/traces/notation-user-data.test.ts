// No notation converts a user's key or value. The oracle is the same run with neutral words of the same length and order.
import { describe, expect, it } from 'vitest';
import { withNotation, type Notation } from '../../base/index.ts';
import { listNotations } from '../../base/notation/testing.ts';
import { writeRunExport } from './replay-trace.ts';
import { describeRunAsText } from './describe-run.ts';
import { collectTexts, joinChunks } from './notation-testing.ts';

const ITEMS = ['n2=2.n1', 'vote=ballot', 'ballot=n2', 'v=vote'];
/** Indexes in `listNotations()`. Together, these notations have every value of every option. */
const CI_NOTATIONS = [1, 18, 35];

const toNeutral = (text: string): string =>
  text
    .replace(/n(?=\d)/g, 'o')
    .replaceAll('vote', 'vxte')
    .replaceAll('ballot', 'bxllot');
const fromNeutral = (text: string): string =>
  text
    .replace(/\bo(?=\d)|(?<==)o(?=…)/g, 'n')
    .replaceAll('vx', 'vo')
    .replaceAll('bx', 'ba')
    .replaceAll('…xllot', '…allot');

function writeScenario(protocol: string, spell: (command: string) => string): string {
  const commands = [...ITEMS, 'n2?', 'ballot?', 'del n1', 'n1?'].map(
    (command) => `command ${spell(command)} to n1\nrun 80ms\nexpect acknowledged ${spell(command)}`,
  );
  const start = [`cluster 3 clients=0 protocol=${protocol}`, 'timeout n1', 'run until leader n1'];
  const end = ['show log', 'show state', 'checkpoint n1', 'run 40ms'];
  return [...start, ...commands, ...end].join('\n');
}

const toLines = (texts: readonly string[]): string[] => texts.flatMap((text) => text.split('\n'));

describe.each(['multi-paxos', 'raft'])('in %s', (protocol) => {
  const [real, neutral] = [writeScenario(protocol, (command) => command), writeScenario(protocol, toNeutral)];
  const write = (text: string, format: string): string => joinChunks(writeRunExport({ name: 'A run', text }, { format, every: 100_000 }));

  function expectUnchanged(notation: Notation, render: (text: string) => readonly string[]): void {
    const [found, expected] = withNotation(notation, () => [render(real), render(neutral).map(fromNeutral)]);
    expect(found.join(' ')).toContain('n2 is 2.n1');
    expect(toLines(found)).toEqual(toLines(expected));
  }

  for (const [i, notation] of listNotations().entries())
    it(
      `steps, events, the state and exports keep keys and values under ${Object.values(notation).join(' ')}`,
      { tags: [protocol === 'multi-paxos' && CI_NOTATIONS.includes(i) ? 'slow' : 'soak'] },
      () =>
        expectUnchanged(notation, (text) => [
          ...[true, false].map((steps) => joinChunks(describeRunAsText({ name: 'A run', text }, { steps, events: !steps }))),
          ...['mermaid', 'shiviz', 'chrome'].map((format) => write(text, format)),
        ]),
    );

  const lettered: Notation = { names: 'A', ballots: '25', values: 'plain', words: 'proposal' };

  it('the board, figures, pseudocode and answers to “Why?” keep keys and values', { tags: ['slow'] }, () =>
    expectUnchanged(lettered, collectTexts),
  );
});
