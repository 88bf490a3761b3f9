// Collects the texts of a run in the current notation.
import { USER_CLIENT_ID } from '../../base/index.ts';
import { BOARD_VIEWS } from '../../core/history/run-annotations.ts';
import { drawRunFigure, hasFigureData } from '../../core/print/run-figure.ts';
import { ruleOfStep } from '../../core/rules/rule-of-step.ts';
import { openSteppedScenario } from '../../core/steps/testing.ts';
import { answerWhy, type WhyQuestion } from '../../core/steps/why/answer-why.ts';
import { drawPicture, explainMoment } from '../../core/view/board/draw-slide.ts';
import { toSvg } from '../../core/view/drawing/to-svg.ts';
import { makeRunCursor } from './run-walker.ts';
import { ruleCatalogOf } from '../../protocols/rules.ts';

const MAX_EVENTS = 600;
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
export function collectTexts(text: string): string[] {
  const cursor = makeRunCursor({ name: 'A scenario', text });
  const { source, index } = openSteppedScenario(text);
  const { config } = cursor.course.header;
  const prose: string[] = [];
  const drawn: string[] = [];
  const kinds = new Set<string>();
  for (const step of cursor.steps!(0, MAX_EVENTS)) {
    while (cursor.event < step.event && cursor.on() !== null) prose.push(cursor.said()!.text);
    const { title = '', heading = '', lines = [] } = ruleOfStep(step.claims, config, ruleCatalogOf(config)) ?? {};
    prose.push(step.episode, step.label, step.headline, ...step.sentences, title, heading);
    prose.push(...lines.flatMap(({ code, values }) => [code, values ?? '']));
    if (kinds.has(step.kind)) continue;
    kinds.add(step.kind);
    for (const question of QUESTIONS) {
      const { state, causes } = answerWhy({ moment: source.momentAt(step.event), source, steps: index }, question);
      prose.push(state.headline, ...state.sentences, ...causes.map((cause) => cause.text));
    }
    for (const view of BOARD_VIEWS) {
      const frame = { ...cursor.frame(), board: cursor.board!(view, step) };
      drawn.push(...textsOfSvg(toSvg(drawPicture(frame, { title: '', theme: 'light', view }))));
      if (!hasFigureData(frame, view)) continue;
      const figure = drawRunFigure(frame, { view, answers: 'all', caption: explainMoment(frame).reason });
      drawn.push(...textsOfSvg(toSvg(figure)));
    }
  }
  return [...prose, ...drawn];
}

export const joinChunks = (chunks: Iterable<{ readonly text: string }>): string => Array.from(chunks, ({ text }) => text).join('');
