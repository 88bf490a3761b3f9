import { expect, it } from 'vitest';
import { parseCanvasLmsFileName, parseLmsFileName } from '../submissions/submission-names.ts';
import { submissionFileNameOf } from './submission-file-name.ts';

it.each([
  [undefined, 'Wei Zhang - Homework 1.synod.json'],
  ['wei1@uni.edu', 'Wei Zhang (wei1@uni.edu) - Homework 1.synod.json'],
  ['a/b_1_2_c', 'Wei Zhang (a b 1 2 c) - Homework 1.synod.json'],
])('names the submission of the student ID %s', (id, expected) => {
  const name = submissionFileNameOf('Wei Zhang', id, 'Homework: 1');
  expect([name, parseLmsFileName(name), parseCanvasLmsFileName(name)]).toEqual([expected, null, null]);
});

it('leaves the uploader’s ID in a platform’s file name readable', () => {
  const name = submissionFileNameOf('Wei Zhang', 'wei_1@uni.edu', 'Homework 1');
  const parsed = [
    parseCanvasLmsFileName(`zhangwei_604_7001_${name}`),
    parseLmsFileName(`Wei Zhang_604_assignsubmission_file_${name}`),
    parseLmsFileName(`Homework_604_attempt_2026-03-01-12-00-00_${name}`),
    parseLmsFileName(`604 - Wei Zhang - Mar 1, 2026 1200 PM - ${name}`),
  ];
  expect(parsed.map((each) => each?.id)).toEqual(['604', '604', '604', '604']);
});
