import { expect, it } from 'vitest';
import { withNotation, type Notation } from '../../../base/index.ts';
import { slideTexts } from '../../view/board/draw-slide.ts';
import type { Frame } from '../../view/frame.ts';
import { buildBoardFrame } from './project-board.ts';
import { openSteppedScenario } from '../testing.ts';

const QUESTION = { ask: 'Who wins?', answers: [], why: '' };

function electionFrame(rest = ''): Frame {
  const { source, index, start } = openSteppedScenario(`cluster 3 exact\ntimeout n1\n${rest}`);
  return { sentence: '', board: buildBoardFrame(source.momentAt(start), source, index, { view: 'both' }) } as Frame;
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

it('an open question hides the title that an earlier release gave to an election', () => {
  const sentence = 'n1 becomes the leader: n1 and n2, a majority of the 3 members, promised ballot 1.n1.';
  expect(slideTexts({ sentence, question: QUESTION, revealed: false }, electionFrame('run until leader n1')).headline).toBe('Question');
});
