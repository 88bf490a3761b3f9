import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { drainGenerator } from '../../../../core/history/searching.ts';
import type { TraceGrade } from '../../../../runtime/traces/grade.ts';
import { readGradingAssignment, loadAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';

const testData = (name: string): string => readFileSync(new URL(`testdata/${name}`, import.meta.url), 'utf8');

async function grade(challenge: string, text: string): Promise<TraceGrade> {
  const grader = new SubmissionGrader(await loadAssignment('c', challenge, testData));
  return grader.grade({ name: 'run', text }, (work) => Promise.resolve(drainGenerator(work)));
}

// On engine 4, a bug lets this transfer leave the cluster without a leader.
const TRANSFER_START = 'cluster 5 quorum1=4 quorum2=2\ntimeout n1\nrun 1s\ncrash n4\ncrash n5\nrun 1s\n';
const TRANSFER_CHALLENGE = `goal no leader\nby 4s\nfrom below\n${TRANSFER_START}`;
const TRANSFER = `${TRANSFER_START}transfer to n2\nrun 1s\n`;

it('grades a text that names no engine only on the current engine', async () =>
  expect(await grade(TRANSFER_CHALLENGE, TRANSFER)).toMatchObject({ verdict: 'failed', acts: 1 }));

it.each([
  ['engine four\nfrom world:calm', /line 2: found engine four/],
  ['engine 4\nengine 4\nfrom world:calm', /second engine line/],
  ['engine 4\nfrom below\nengine 3', /names engine 3/],
])('rejects the challenge %j', (lines, error) =>
  expect(() => readGradingAssignment('c', `goal leader\n${lines}`, testData)).toThrow(error),
);

it.each([3, 7])('keeps the scenario’s line numbers in errors when the challenge names engine %i', (engine) =>
  expect(loadAssignment('c', `engine ${engine}\ngoal leader\nfrom s`, () => 'cluster 3\nexpect chosen 9')).rejects.toThrow(/^s: Line 2:/),
);

it.each(['cluster 3\ntimeout n1 oops', `${testData('engine-4-transfer.synod').split('\n')[0]}\noops`])(
  'numbers an error after “from below” by the lines of the challenge: %#',
  (start) => expect(loadAssignment('c', `goal leader\nfrom below\n\n${start}`, testData)).rejects.toThrow(/^c: Line 5:/),
);
