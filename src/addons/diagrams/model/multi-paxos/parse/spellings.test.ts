import { describe, expect, it } from 'vitest';
import { readSequence } from '../../parse/read-sequence.ts';
import { printEvent } from '../../parse/testing.ts';
import { NO_CLUSTER_CHOICES } from '../../cluster-choices.ts';
import { listMessages, type LogSequence } from '../log-sequence.ts';
import { judgeDiagram } from '../testing.ts';
import { readLogSequence } from './read-log-sequence.ts';

const read = (...lines: string[]): LogSequence => readLogSequence(lines.join('\n'), NO_CLUSTER_CHOICES);
const verdictOf = (...lines: string[]): string => judgeDiagram(lines.join('\n')).verdict;
const listSlots = ({ events }: LogSequence, type: 'Accept' | 'Accepted'): number[] =>
  listMessages(events, type).map(({ message }) => message.slot);
const TWO_SLOTS = 'S1 -> S2: Accept(1, slot=7, red)\nS1 -> S2: Accept(1, slot=8, blue)';

it.each(['gen=', 'generation ', 'epoch: ', 'view='])('reads “%s4” as a ballot', (key) => {
  expect(read(`S1 -> S2: Accept(${key}4, slot=1, red)`)).toMatchObject({ ballots: [{ label: '4' }], doubts: [] });
});

describe('PlantUML', () => {
  it('ignores colors, comments and themes', () => {
    const sequence = read(
      '!theme plain\nparticipant S1 #AABBCC',
      "/' draft\nS1 -> S9: Accept(1, slot=5, green)\n'/",
      "S1 -[#blue]> S2: Accept(1, slot=1, red) /' first '/",
      'S1 -[#red]>x S2: Accept(1, slot=2, blue)\nnote over S1 #pink: crashes',
    );
    expect(sequence).toMatchObject({
      actors: [{ name: 'S1' }, { name: 'S2' }],
      events: [{ delivery: 'immediate' }, { delivery: 'lost' }, { kind: 'crash', actor: 0 }],
      uncheckedLines: [],
    });
  });

  it('refuses a preprocessor condition', () => {
    expect(() => read('!ifdef RETRY', TWO_SLOTS, '!endif')).toThrow(/Line 1.*preprocessor/);
  });
});

describe('a Promise', () => {
  const prepared = `${TWO_SLOTS}\nS3 -> S2: Prepare(3, from slot 7)`;

  it.each([
    ['slot 7=(1,"red"), slot 8=(1,"blue"), slot 9=empty, ...', 'blue', 'yes'],
    ['slot 7=(1,"red"), slot 8=(1,"blue"), ...', 'green', 'no'],
    ['slot 7=(1,"red"), ..., slot 8=(1,"red")', 'blue', 'no'],
    ['slot 7=(1,"red"), slot 8=(1,"blue") never arrives', 'green', 'undecided'],
  ])('has %s after its parenthesis', (list, value, verdict) => {
    expect(verdictOf(prepared, `S2 -> S3: Promise(3): ${list}`, `S3 -> S2: Accept(3, slot=8, ${value})`)).toBe(verdict);
  });

  it.each([
    ['(7, red), (9, green)', [7, 9]],
    ['(1, red), (1, blue)', [7, 8]],
  ])('finds the slots of %s', (pairs, slots) => {
    const [promise] = listMessages(read(prepared, `S2 -> S3: Promise(3, [${pairs}])`).events, 'Promise');
    expect(promise!.message.votes.map(({ slot }) => slot)).toEqual(slots);
  });

  it('is doubted if its pairs may begin with slots or ballots', () => {
    expect(read('S1 -> S2: Prepare(9, from slot 1)\nS2 -> S1: Promise(9, [(1, red), (2, blue)])').doubts).toMatchObject([{ line: 2 }]);
  });
});

it.each(['(slot=7,8)', '(1, slots 7 and 8)', '(slots 7 & 8)', ' [red, blue]'])('reads Accepted%s as two replies', (fields) => {
  expect(listSlots(read(TWO_SLOTS, `S2 -> S1: Accepted${fields}`), 'Accepted')).toEqual([7, 8]);
});

it.each([TWO_SLOTS.replaceAll('(1', '(8'), TWO_SLOTS.replace('red', '8')])(
  'does not read a ballot or a value as a second slot (%#)',
  (text) => {
    expect(listSlots(read(text, 'S2 -> S1: Accepted(slot=7,8)'), 'Accepted')).toEqual([7]);
  },
);

it.each(['Memory', 'WAL', 'Acceptor disk'])('omits the lifeline %s', (name) => {
  const sequence = read(TWO_SLOTS, `S2 -> ${name}: keep red`, `${name} -> S2: done`);
  expect(sequence).toMatchObject({ actors: [{ name: 'S1' }, { name: 'S2' }], doubts: [], uncheckedLines: [3, 4] });
});

it('keeps a server that is named like a component', () => {
  expect(listSlots(read(TWO_SLOTS.replaceAll('S2', 'Ram')), 'Accept')).toEqual([7, 8]);
});

it('gives an Accept the slot in which its value appears later', () => {
  expect(listSlots(read('S1 -> S2: Accept(1, red)\nS3 -> S2: Accept(2, slot=6, red)'), 'Accept')).toEqual([6, 6]);
});

it.each([
  [`Note over S1: S1 crashes halfway through\nS1 -> S2, S3: Prepare(1)\n${TWO_SLOTS}`, 'yes'],
  [`S1 crashes\n${TWO_SLOTS}`, 'undecided'],
  [`${TWO_SLOTS}\nNote over S1: S1 crashes halfway through\nS1 -> S2: Accept(1, slot=9, green)`, 'undecided'],
])('tells a heading from a crash (%#)', (text, verdict) => {
  expect(verdictOf(text)).toBe(verdict);
});

it.each([
  ['Accept(2, Y)', 'S2>S1 Accept 2 Y'],
  ['Accept(1, X)', 'S2>S1 Accepted 1 X'],
])('reads a server’s %s to the previous proposer of one value', (label, expected) => {
  const sequence = readSequence(`S1 -> S2, S3: Accept(1, X)\nS3 -> S1: Accepted(1, X)\nS2 -> S1: ${label}`);
  expect(sequence.ok && printEvent(sequence.value, sequence.value.events.at(-1)!)).toBe(expected);
});
