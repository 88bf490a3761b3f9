import { expect, it } from 'vitest';
import { withNotation, type Notation } from '../../base/index.ts';
import { slideTexts } from '../view/board/draw-slide.ts';
import type { Frame } from '../view/frame.ts';
import { buildBoardFrame } from './project-board.ts';
import { openSteppedScenario } from './testing.ts';

const QUESTION = { ask: 'Who wins?', answers: [], why: '' };

function electionFrame(): Frame {
  const { source, index, start } = openSteppedScenario('cluster 3 exact\ntimeout n1\nrun until leader n1');
  return { sentence: '', board: buildBoardFrame(source.momentAt(start), source, index, { view: 'both', stepIndex: 0 }) } as Frame;
}

it.each<[Notation, Notation]>([
  [{}, { words: 'proposal' }],
  [{ words: 'proposal' }, {}],
])('an open question hides an automatic title from the notation %j under %j', (earlier, current) => {
  const title = withNotation(earlier, electionFrame).board!.step!.headline;
  withNotation(current, () => {
    const frame = electionFrame();
    expect(frame.board!.step!.headline).not.toBe(title);
    expect(slideTexts({ sentence: title, question: QUESTION, revealed: false }, frame).headline).toBe('Question');
  });
});
