// How scenarios, challenges and traces declare a notation, and what input it allows.
import { describe, expect, it } from 'vitest';
import type { Result } from '../../base/index.ts';
import { makeRunAnnotations } from '../history/run-annotations.ts';
import { defaultConfigOf } from '../sim/config/config.ts';
import { readTrace, writeTrace } from '../trace/trace-file.ts';
import { parseChallenge } from './challenge.ts';
import { toDefaultCondition } from './condition.ts';
import { parseScenario } from './parse-scenario.ts';
import { printDirective } from './print-directive.ts';
import { readScenario, writeScenarioJson } from './scenario-json.ts';

function unwrap<T>(result: Result<T>): T {
  if (!result.ok) throw new Error(result.error);
  return result.value;
}
const parse = (lines: string) => parseScenario(lines.replaceAll('; ', '\n'));

describe('a scenario', () => {
  it.each([
    ['cluster S1 S2 S3; crash S2', { names: 'S1' }, 'crash n2'],
    ['cluster a b c exact; partition a | b c', { names: 'a' }, 'partition n1 | n2 n3'],
    ['cluster Ann Bob sync.Bob=4ms; drop Accept 1.Bob Bob -> Ann', { names: 'Ann,Bob' }, 'drop Accept 1.n2 n2 -> n1'],
    ['notation names=A; cluster 3; command A to B', { names: 'A', values: 'plain' }, 'command v=A to n2'],
    ['notation names=P0; cluster P0 P1 P2; reconfigure P0 n2', { names: 'P0' }, 'reconfigure n1 n2 by alpha-window'],
    ['cluster 3; command add; expect chosen 1 add', { values: 'plain' }, 'expect chosen 1 v=add in fact'],
    ['notation ballots=25; cluster 5; holds n1 promised 25', { ballots: '25' }, 'holds n1 promised 2.n5'],
    ['cluster 5; expect promised 2.5', {}, 'expect promised 2.n5'],
  ])('reads %s', (lines, notation, last) => {
    const scenario = unwrap(parse(lines));
    expect(scenario.notation).toEqual(notation);
    expect(printDirective(scenario.blocks[0]!.steps.at(-1)!.directive)).toBe(last);
    expect(unwrap(readScenario(writeScenarioJson(scenario))).notation).toEqual(notation);
  });

  it.each([
    ['cluster S1 S2; crash S3', 'Line 2: found “S3”; expected a node, S1 to S2.'],
    ['cluster 3; crash S1', 'Line 2: found “S1”; expected a node, n1 to n3.'],
    ['notation names=S1; cluster S1 S3', 'Line 2: found “S3”; expected S2: nodes are numbered from 1, in order.'],
    ['cluster Ann Ann', 'Line 1: found the node name “Ann” twice; expected a different name for each node.'],
    ['cluster five', 'Line 1: found “five”; expected a list of nodes'],
    ['cluster 3; notation names=A', 'Line 2: found a late notation line'],
    ['notation ballots=2:5', 'Line 1: found “ballots=2:5”; expected ballots=2.n5 or'],
    ['cluster 3; command to n1', 'Line 2: found “to”; expected a command'],
  ])('rejects %s', (lines, error) => {
    expect(parse(lines)).toEqual({ ok: false, error: expect.stringContaining(error) });
  });
});

it.each([
  ['voted 1 25 sub on S2', 'voted 1 2.n5 v=sub on n2'],
  ['configuration {S1 S2} governs and acknowledged 3', 'configuration {n1 n2} governs and acknowledged 3'],
  ['acknowledged add or write S3', 'acknowledged v=add or write n3'],
  ['committed 2 on n1', 'committed 2 on n1'],
])('the goal %s is stored as %s', (typed, stored) => {
  expect(toDefaultCondition(typed, { names: 'S1', ballots: '25', values: 'plain' })).toEqual({ ok: true, value: stored });
});

it('a challenge stores its goals and the nodes of its question in the default notation', () => {
  const text = 'notation names=S1\nquestion Make S2 the leader.\nfrom world:calm\ngoal leader S2\nhint Crash S1.';
  expect(unwrap(parseChallenge(text, 'A file'))).toMatchObject({
    notation: 'names=S1',
    question: 'Make n2 the leader.',
    goals: ['leader n2'],
    hints: ['Crash n1.'],
  });
});

describe('a trace', () => {
  const write = (notation: string): string =>
    writeTrace(
      {
        ...makeRunAnnotations('A run', notation),
        header: { config: defaultConfigOf(5) },
        branches: [{ id: 1, name: 'First run', parent: null, forkEvent: 0, tip: 0 }],
        journal: new Map(),
        current: 1,
      },
      new Map(),
    );

  it('keeps its notation', () => {
    expect(unwrap(readTrace(write('names=S1'))).run.notation).toBe('names=S1');
    expect(write('')).not.toContain('notation');
  });

  it('with an invalid notation is rejected', () => {
    expect(readTrace(write('names=<b>'))).toEqual({ ok: false, error: expect.stringContaining('expected a notation') });
  });
});
