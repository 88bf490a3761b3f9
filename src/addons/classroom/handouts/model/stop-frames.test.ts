// @module-tag slow
import { describe, expect, it } from 'vitest';
import { toSvg } from '../../../../core/view/drawing/to-svg.ts';
import { parseLesson } from '../../lessons/model/parse-lesson.ts';
import { drawQuestionFigure, generateLessonFrames } from './worksheet.ts';

const QUESTION = '### Question: What happens next?\n\n- [x] A\n  > Right.\n- [ ] B\n';

describe.each(['', 'protocol=raft'])('a lesson with “cluster 3 %s”', (protocol) => {
  const scripts = [
    `cluster 3 exact ${protocol}\ntimeout n1\nrun until leader n1`,
    'run 100ms',
    'crash n1\nrun until leader',
    'restart n1\nrun 20ms',
  ];
  const stops = scripts.map((script, i) => `## Stop ${i}\n\n\`\`\`scenario\n${script}\n\`\`\`\n\n${QUESTION}`);
  const text = `# Elections\n\n${stops.join('\n')}`;

  it('finds steps only for the questions at an election', () => {
    const frames = [...generateLessonFrames(parseLesson(text).lesson!)];
    expect(frames.map(({ event, board }) => board && board.recentStep?.event === event)).toEqual([true, undefined, true, undefined]);
  });

  it('hides the messages of a leader that is elected after an earlier question', () => {
    const lesson = parseLesson(text).lesson!;
    const { board, ...withoutSteps } = [...generateLessonFrames(lesson)][2]!;
    const question = { step: lesson.stops[2]!, text: [], ask: '' };
    const [hidden, plain] = [{ ...withoutSteps, board: board! }, withoutSteps].map((frame) =>
      toSvg(drawQuestionFigure(lesson, question, frame, 'both')!),
    );
    expect(board!.later.every(({ event }) => event === withoutSteps.event)).toBe(true);
    expect(hidden).not.toBe(plain);
  });
});
