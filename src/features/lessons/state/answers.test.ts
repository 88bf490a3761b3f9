import { expect, test } from 'vitest';
import { isAnswers } from '../../homework/submissions/hand-in-content.ts';
import { readAnswers, tallyOf, writeAnswers, type Answers } from './answers.ts';

const options = [
  { text: 'Yes', right: true },
  { text: 'No', right: false },
  { text: 'Never', right: false },
];
const answered = (author: string, first: number, second: number): Answers => {
  const answers = [
    { question: 'May it vote?', options, chosen: first },
    { question: 'May it lead?', options, chosen: second },
  ];
  const read = readAnswers(writeAnswers({ author, lesson: 'Who counts', answers }), 'a file');
  if (!read.ok) throw new Error(read.error);
  return read.value;
};

test('sorts the most often missed questions first, and wrong options before right ones', () => {
  const tallies = tallyOf([answered('Ada', 0, 1), answered('Ben', 0, 2), answered('Cem', 1, 2)]);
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
  const whole = writeAnswers({ author: 'Ada', lesson: 'Who counts', answers: [{ question: 'May it vote?', options, chosen: 0 }] });
  for (const spoilt of [whole.slice(0, -5), whole.replace('"chosen": 0', '"chosen": 7'), '{}', ''])
    expect(readAnswers(spoilt, 'ada.json')).toMatchObject({ ok: false, error: expect.stringMatching(/^ada\.json is no file/) });
});

test('reads a file that another program reformatted', () => {
  const whole = writeAnswers({ author: 'Ada', lesson: 'Who counts', answers: [{ question: 'May it vote?', options, chosen: 0 }] });
  const { format, ...rest } = JSON.parse(whole) as Answers;
  const again = JSON.stringify({ ...rest, author: ' Ada\u00a0Lovelace\n', format });
  expect(isAnswers(again)).toBe(true);
  expect(readAnswers(again, 'ada.json')).toMatchObject({ ok: true, value: { author: 'Ada Lovelace' } });
});
