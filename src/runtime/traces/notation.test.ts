// Checks the texts, pictures and exports of the built-in scenarios in a course's notation.
import { describe, expect, it } from 'vitest';
import { notate, USER_CLIENT_ID, withNotation } from '../../base/index.ts';
import { notationForProtocol } from '../../core/sim/protocol-catalog.ts';
import { COURSE_NOTATION, findDefaultNotation } from '../../base/notation/testing.ts';
import { BOARD_VIEWS } from '../../core/history/run-annotations.ts';
import { drawRunFigure, hasFigureData } from '../../core/print/run-figure.ts';
import { ruleOfStep } from '../../core/rules/rule-of-step.ts';
import { BUILT_IN_SCENARIOS } from '../../core/scenario/built-in-scenarios.ts';
import { openSteppedScenario } from '../../core/steps/testing.ts';
import { answerWhy, type WhyQuestion } from '../../core/steps/why/answer-why.ts';
import { EXPORT_FORMATS } from '../../core/trace/exports/formats.ts';
import { drawPicture, explainMoment } from '../../core/view/board/draw-slide.ts';
import { toSvg } from '../../core/view/drawing/to-svg.ts';
import { currentTraceOperations } from './current-traces.ts';
import { makeRunCursor } from './run-walker.ts';
import { ruleCatalogOf } from '../../protocols/rules.ts';

const MAX_EVENTS = 600;
const SLOW_TIER = ['intro', 'raft-intro', 'own-value'];
const QUESTIONS: readonly WhyQuestion[] = [
  { kind: 'client', client: USER_CLIENT_ID },
  { kind: 'slot', slot: 1, node: null },
  ...[1, 2, 3].flatMap((node): WhyQuestion[] => [
    { kind: 'node', node },
    { kind: 'slot', slot: 2, node },
  ]),
];

const textsOfSvg = (svg: string): string[] => [...svg.matchAll(/>([^<>\n]+)</g)].map((match) => match[1]!);

/** Returns what the page displays as text, and the text of the pictures, at the steps of a scenario. */
function collectTexts(text: string): string[] {
  const cursor = makeRunCursor({ name: 'A scenario', text });
  const { source, index } = openSteppedScenario(text);
  const { config } = cursor.course.header;
  const prose: string[] = [];
  const drawn: string[] = [];
  const kinds = new Set<string>();
  for (const step of cursor.steps!(0, MAX_EVENTS)) {
    while (cursor.event < step.event && cursor.on() !== null) prose.push(cursor.said()!.text);
    const { title, heading, lines } = ruleOfStep(step.claims, config, ruleCatalogOf(config));
    prose.push(step.episode, step.label, step.headline, ...step.sentences, title, heading);
    prose.push(...lines.flatMap(({ code, values }) => [code, values ?? '']));
    if (kinds.has(step.kind)) continue;
    kinds.add(step.kind);
    for (const question of QUESTIONS) {
      const { state, causes } = answerWhy({ moment: source.momentAt(step.event), source, steps: index }, question);
      prose.push(state.headline, ...state.sentences, ...causes.map((cause) => cause.text));
    }
    for (const view of BOARD_VIEWS) {
      const frame = { ...cursor.frame(), board: cursor.board!(view, step.index) };
      drawn.push(...textsOfSvg(toSvg(drawPicture(frame, { title: '', theme: 'light', view }))));
      if (!hasFigureData(frame, view)) continue;
      const figure = drawRunFigure(frame, { view, answers: 'all', caption: explainMoment(frame).reason });
      drawn.push(...textsOfSvg(toSvg(figure)));
    }
  }
  return [...prose.map((sentence) => notate(sentence)), ...drawn];
}

const joinChunks = (chunks: Iterable<{ readonly text: string }>): string => Array.from(chunks, ({ text }) => text).join('');

describe('in a course’s notation', () => {
  for (const { id, text } of BUILT_IN_SCENARIOS)
    it(`${id} shows nothing in the default notation`, { tags: [SLOW_TIER.includes(id) ? 'slow' : 'soak'] }, () => {
      const protocol = text.includes('protocol=raft') ? 'raft' : 'multi-paxos';
      const texts = withNotation(notationForProtocol(COURSE_NOTATION, protocol), () => collectTexts(text));
      expect(texts.join(' ')).toContain('S1');
      expect(findDefaultNotation(texts, protocol)).toEqual([]);
    });

  const plain = 'cluster 5 clients=0\ntimeout n5\nrun until leader n5\ncommand v=add to n5\nrun until chosen 1 v=add\ncrash n5\nrun 400ms';
  const course =
    'notation ballots=2.5 words=proposal\ncluster S1 S2 S3 S4 S5 clients=0\ntimeout S5\nrun until leader S5\ncommand add to S5\nrun until chosen 1 add\ncrash S5\nrun 400ms';
  const write = (text: string, format: string): string =>
    joinChunks(currentTraceOperations.write({ name: 'A scenario', text }, { format, every: 100_000 }));

  it('a scenario has the same digest', () => {
    const digestOf = (text: string): number => {
      const cursor = makeRunCursor({ name: 'A scenario', text });
      cursor.to(cursor.end, () => undefined);
      return cursor.moment.world.digest();
    };
    expect(withNotation(COURSE_NOTATION, () => digestOf(course))).toBe(digestOf(plain));
  });

  it.each(EXPORT_FORMATS.filter(({ id }) => !['mermaid', 'shiviz', 'chrome'].includes(id)))('the export $id is unchanged', ({ id }) => {
    expect(withNotation(COURSE_NOTATION, () => write(course, id))).toBe(write(plain, id));
  });

  it.each(['shiviz', 'chrome'])('the export %s has converted hosts and descriptions', (id) => {
    const text = withNotation(COURSE_NOTATION, () => write(course, id));
    expect(text).toContain('"S5"');
    expect(findDefaultNotation(text.split('\n'))).toEqual([]);
  });

  it('a Mermaid diagram has converted labels', () => {
    const diagram = withNotation(COURSE_NOTATION, () => write(course, 'mermaid'));
    expect(diagram).toContain('participant n5 as S5');
    expect(diagram).toContain('chosen: add');
    expect(findDefaultNotation(diagram.match(/: .*/g)!)).toEqual([]);
  });
});
