import { describe, expect, it } from 'vitest';
import { operationsOf, type Step } from '../../view/board/step.ts';
import { buildBoardFrame } from '../display/project-board.ts';
import { openSteppedScenario, type SteppedRun } from '../testing.ts';

const END = 1000;
const PARTS = ['request', 'propose', 'learned', 'answered'];
const write = (command: string): string => `command ${command} to n1\nrun 200ms`;
const stepsAbout = (key: string, steps: Iterable<Step>): Step[] =>
  [...steps].filter(({ claims }) => operationsOf(claims[0]!).some((operation) => operation.key === key));
const kindsAbout = (key: string, { index }: SteppedRun): string[] => stepsAbout(key, index.between(0, END)).map(({ kind }) => kind);

describe.each([
  ['multi-paxos', 'chosen in slot 2'],
  ['raft', 'committed at index 3'],
])('a later write in %s', (protocol, choice) => {
  const open = (...lines: string[]): SteppedRun =>
    openSteppedScenario([`cluster 3 exact protocol=${protocol}`, 'timeout n1', 'run 100ms', write('a=1'), ...lines].join('\n'));

  it('takes one main step', { tags: ['slow'] }, () => {
    const run = open(write('b=2'));
    expect(kindsAbout('a', run)).toEqual(expect.arrayContaining(PARTS));
    const firstReply = stepsAbout('a', run.index.between(0, END)).at(-1)!;
    const [step] = run.index.after(firstReply, 1);
    expect(step).toMatchObject({ label: 'Write', headline: `You sent b=2 to n1. It is ${choice}, and done after 41 ms.`, sentences: [] });
    expect(run.index.upTo(step!, 2)).toEqual([firstReply, step]);
  });

  it('shows its parts at their own positions, and in a list that ends before the reply', { tags: ['slow'] }, () => {
    const { index, source } = open(write('b=2'));
    const parts = stepsAbout('b', index.between(0, END, 'all')).filter(({ kind }) => PARTS.includes(kind));
    expect(parts.map(({ kind }) => kind)).toEqual(PARTS);
    const { step, earlier, later } = buildBoardFrame(source.momentAt(parts[1]!.event), source, index, { view: 'both' });
    expect([earlier.at(-1)!.label, step, later[0]!.label]).toEqual(['Request', parts[1], 'fsync']);
    expect(stepsAbout('b', index.between(0, parts[1]!.event))).toEqual(parts.slice(0, 2));
  });

  it.each(['crash n3', 'set sync=20ms', 'set delay=12ms'])('keeps its steps if it is the first after “%s”', (change) => {
    const run = open(change, write('b=2'), write('c=3'));
    expect(kindsAbout('b', run)).toEqual(expect.arrayContaining(PARTS));
    expect(kindsAbout('c', run)).toEqual(['answered']);
  });

  it.each([
    ['is redirected', 'command b=2 to n2\nrun 200ms'],
    ['meets a crash', 'command b=2 to n1\nrun 15ms\ncrash n3\nrun 200ms'],
    ['overlaps another', `command c=3 to n1\n${write('b=2')}`],
  ])('keeps its steps if it %s', (_name, script) => {
    expect(kindsAbout('b', open(script))).toEqual(expect.arrayContaining(PARTS));
  });
});
