import { expect, test } from 'vitest';
import { isAnswersFile } from '../../homework/submissions/submission-content.ts';
import { nameAnswersFile, readAnswersFile, tallyClassAnswers, writeAnswersFile, type LessonAnswersFile } from './answers.ts';

const options = [
  { text: 'Yes', right: true },
  { text: 'No', right: false },
  { text: 'Never', right: false },
];
const makeAnswers = (author: string, first: number, second: number): LessonAnswersFile => {
  const answers = [
    { question: 'May it vote?', options, chosen: first },
    { question: 'May it lead?', options, chosen: second },
  ];
  const read = readAnswersFile(writeAnswersFile({ author, lesson: 'Who counts', answers }), 'a file');
  if (!read.ok) throw new Error(read.error);
  return read.value;
};

test('sorts the most often missed questions first, and wrong options before right ones', () => {
  const tallies = tallyClassAnswers([makeAnswers('Ada', 0, 1), makeAnswers('Ben', 0, 2), makeAnswers('Cem', 1, 2)]);
  expect(tallies.map((t) => [t.question, t.students])).toEqual([
    ['May it lead?', 3],
    ['May it vote?', 3],
  ]);
  expect(tallies[0]!.options.map((o) => [o.text, o.chosenBy])).toEqual([
    ['Never', ['Ben', 'Cem']],
    ['No', ['Ada']],
    ['Yes', []],
  ]);
});

test('rejects a file that is damaged or not an answers file', () => {
  const valid = writeAnswersFile({ author: 'Ada', lesson: 'Who counts', answers: [{ question: 'May it vote?', options, chosen: 0 }] });
  for (const damaged of [valid.slice(0, -5), valid.replace('"chosen": 0', '"chosen": 7'), '{}', ''])
    expect(readAnswersFile(damaged, 'ada.json')).toMatchObject({
      ok: false,
      error: expect.stringMatching(/^ada\.json( is not a valid Synod answers file|, line \d+, .* incomplete)/),
    });
});

test('reads a file that another program reformatted', () => {
  const valid = writeAnswersFile({ author: 'Ada', lesson: 'Who counts', answers: [{ question: 'May it vote?', options, chosen: 0 }] });
  const { format, ...rest } = JSON.parse(valid) as LessonAnswersFile;
  const again = JSON.stringify({ ...rest, author: ' Ada\u00a0Lovelace\n', format });
  expect(isAnswersFile(again)).toBe(true);
  expect(readAnswersFile(again, 'ada.json')).toMatchObject({ ok: true, value: { author: 'Ada Lovelace' } });
});

test.each([
  ['Ada / L', 'Week 3: leader crash', 'Ada L - Week 3 leader crash.synod-answers.json'],
  ['Åsa', 'Кворумы', 'Åsa - Кворумы.synod-answers.json'],
  ['Ada', '???', 'Ada - Lesson.synod-answers.json'],
])('names the file of %s after the title %s', (author, title, name) => {
  expect(nameAnswersFile(author, title)).toBe(name);
});
