import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { samplesByTier } from '../../../../base/tier-testing.ts';
import { parseLesson } from '../model/parse-lesson.ts';
import { carryProgress } from './carry-progress.ts';
import { editedLessons, printDraft } from './edit-testing.ts';
import { answerAtLessonStop } from './progress.ts';

const FIRST = '## First\n\nOne.\n\n### Question: Is the value chosen?\n\n- [x] Yes\n- [ ] No\n\n';
const SECOND = '## Second\n\nTwo.\n\n### Question: Does n2 know it?\n\n- [x] Yes\n- [ ] No\n\n';
const TEXT = `# Votes\n\nAbout votes.\n\n## Start\n\n\`\`\`scenario\ncluster 3\n\`\`\`\n\nZero.\n\n${FIRST}${SECOND}`;

const carry = (text: string) =>
  carryProgress(parseLesson(TEXT).lesson!, parseLesson(text).lesson!, { stop: 2, answers: { 1: 0, 2: 1 }, done: true });

it.each([
  ['another lesson title', '# Votes', '# Voting', { 1: 0, 2: 1 }, []],
  ['another step title and text', '## First\n\nOne.', '## Chosen\n\nOnce.', { 1: 0, 2: 1 }, []],
  ['an inserted step', '## First', '## New\n\nText.\n\n## First', { 2: 0, 3: 1 }, []],
  ['swapped steps', FIRST + SECOND, SECOND + FIRST, { 1: 1, 2: 0 }, []],
  ['a removed step', FIRST, '', { 1: 1 }, []],
  ['swapped options', '- [x] Yes\n- [ ] No', '- [ ] No\n- [x] Yes', { 1: 1, 2: 1 }, []],
  ['another explanation', 'Yes\n', 'Yes\n  > Right. Two votes.\n', { 1: 0, 2: 1 }, []],
  ['an inserted option', '- [x] Yes', '- [ ] Maybe\n- [x] Yes', { 2: 1 }, [1]],
  ['a corrected key', '[x] Yes\n- [ ] No', '[ ] Yes\n- [x] No', { 2: 1 }, [1]],
  ['a negated question with the same key', 'chosen?', 'not chosen?', { 2: 1 }, [1]],
  ['other details before the options', 'chosen?\n\n', 'chosen?\n\nOnly n1 has voted.\n\n', { 2: 1 }, [1]],
  ['a full stop in an option', 'Yes', 'Yes.', { 2: 1 }, [1]],
  ['an appended question', SECOND, `${SECOND}## Third\n\n### Question: Now?\n\n- [x] Yes\n- [ ] No\n`, { 1: 0, 2: 1 }, [3]],
])('keeps the answers to unchanged questions, and asks the others: %s', (_, from, to, answers, reopenedStops) => {
  const { progress, ...report } = carry(TEXT.replace(from, to));
  expect(progress.answers).toEqual(answers);
  expect(progress.done).toBe(reopenedStops.length === 0);
  expect(report).toEqual({ reopenedStops, hasDroppedAnswers: Object.keys(answers).length < 2 });
});

it('leaves a lesson done if a question changes in the optional steps that the student has not entered', () => {
  const text = TEXT.replace('One.', 'One.\n\n- Later steps: optional');
  const progress = { stop: 1, answers: { 1: 0 }, done: true };
  expect(carryProgress(parseLesson(text).lesson!, parseLesson(text.replace('n2', 'n3')).lesson!, progress).progress).toEqual(progress);
});

for (const { size, tags } of samplesByTier({ slow: 20, soak: 1_000 }))
  it(`changes only what ${size} random edits touch`, { tags }, async () => {
    await fc.assert(
      fc.property(editedLessons, ({ before, after, answers, reached, done }) => {
        const [old, lesson] = [before, after].map((draft) => parseLesson(printDraft(draft)).lesson!);
        const { progress, reopenedStops } = carryProgress(old!, lesson!, { stop: reached, answers, done });
        for (const [stop, step] of after.steps.entries()) {
          const oldStop = before.steps.findIndex(({ key }) => key === step.key);
          const chosen = before.steps[oldStop]?.question?.options[answers[oldStop] ?? -1];
          const isKept = step.question !== null && !step.isQuestionChanged;
          expect(answerAtLessonStop(lesson!, progress, stop)?.option.text).toBe(isKept ? chosen?.text : undefined);
          const isAsked = step.question !== null && (done ? !isKept || chosen === undefined : !isKept && chosen !== undefined);
          if (isAsked || done) expect(reopenedStops.includes(stop)).toBe(isAsked);
        }
        expect(progress.done).toBe(done && reopenedStops.length === 0);
      }),
      { numRuns: size },
    );
  });

it('keeps the student at the same step, or next to a removed one', () => {
  expect(carry(TEXT.replace('## First', '## New\n\nText.\n\n## First')).progress.stop).toBe(3);
  expect(carry(TEXT.replace(SECOND, '')).progress.stop).toBe(1);
});
