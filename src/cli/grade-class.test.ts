// @module-tag slow
// Grades the same submissions with the CLI and with the web app's state store and worker, all in the test process.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { writeAnswersFile } from '../addons/classroom/lessons/state/answers.ts';
import {
  selectFileAsAssignment,
  clearSubmissions,
  importAssignmentFiles,
  importSubmissionFiles,
  useGrading,
  type GradingState,
} from '../addons/classroom/homework/state/grading.ts';
import { buildRoster } from '../addons/classroom/homework/submissions/submission-roster.ts';
import { serveJobsInProcess } from '../runtime/jobs/testing.ts';
import { buildGradeRows } from '../addons/classroom/homework/ui/grade-rows.ts';
import { gradeClass } from '../addons/classroom/homework/job/grading.ts';
import { runCli } from './testing.ts';

serveJobsInProcess({ gradeClass: () => Promise.resolve(gradeClass) });

const pathOf = (name: string): string => join(import.meta.dirname, 'testdata/grading', name);
const fixture = (name: string): File => new File([readFileSync(pathOf(name))], name);

async function waitForGrading(): Promise<GradingState> {
  await vi.waitUntil(() => ['done', 'failed'].includes(useGrading.getState().stage), { interval: 2, timeout: 60_000 });
  return useGrading.getState();
}
const drop = (...files: File[]): Promise<GradingState> => importSubmissionFiles(files).then(waitForGrading);
const verdicts = (state: GradingState): readonly string[] =>
  buildGradeRows(state).map((row) => `${row.name} ${row.graded?.grade.verdict ?? 'refused'}`);

interface Output {
  readonly grades: readonly { readonly student: string; readonly studentId: string; readonly verdict: string; readonly why: string }[];
  readonly otherFiles: readonly { readonly why: string }[];
}

async function cli(...names: string[]): Promise<Output> {
  return JSON.parse((await runCli(['grade', ...names.map(pathOf), '--json'])).out) as Output;
}

beforeEach(clearSubmissions);

const MOODLE = ['Ana Test passed', 'Bo Müller failed', 'Cy Probe refused'];

describe('the page and the CLI agree', () => {
  it.each([
    ['moodle.zip', MOODLE],
    ['CS_451_2026_Fall-Homework 1-77.zip', MOODLE],
    ['moodle-docx-first-stored.zip', MOODLE],
    ['student-challenge.zip', MOODLE],
    ['win-backslash.zip', MOODLE],
    ['moodle-blind.zip', ['Participant (1) passed', 'Participant (2) failed', 'Participant (3) refused']],
    ['canvas.zip', ['müllerbo failed', 'probecy refused', 'testana passed', 'testdi refused']],
    ['canvas-anon.zip', ['anon_aB3dE passed', 'anon_x9YzQ failed']],
    ['mac.zip', ['Cy refused', 'Zoë Müller passed', '李 试 failed']],
    ['win-850.zip', ['Jo%C6o M%81ller failed', 'S%9Bren Wei%E1 passed']],
  ])('on %s', async (name, expected) => {
    const state = await drop(fixture(name));
    const { grades, otherFiles } = await cli('challenge.txt', name);
    expect(verdicts(state).toSorted()).toEqual(expected);
    expect(grades.map((g) => `${g.student} ${g.verdict}`).sort()).toEqual(expected);
    expect(
      buildGradeRows(state)
        .map((r) => [r.studentId, r.graded?.grade.why ?? r.refusal])
        .sort(),
    ).toEqual(grades.map((g) => [g.studentId, g.why]).sort());
    expect(buildRoster(state.submissionFiles).otherFiles.map((f) => f.refusal)).toEqual(otherFiles.map((f) => f.why));
  });

  it.each([
    ['race-challenge.txt', 'race.synod', []],
    ['old-challenge.txt', 'old-hand-in.synod', ['one-way.txt']],
  ])('that %s passes %s', async (challenge, run, others) => {
    expect(verdicts(await drop(...[challenge, run, ...others].map(fixture)))).toEqual([expect.stringMatching(/ passed$/)]);
    expect((await cli(challenge, run)).grades).toMatchObject([{ verdict: 'passed' }]);
  });
});

describe('the page', () => {
  const [ana, bo, easier] = Object.values(unzipSync(readFileSync(pathOf('student-challenge.zip')))).map((bytes) => strFromU8(bytes)) as [
    string,
    string,
    string,
  ];
  const loose = (...texts: string[]): File[] => texts.map((text, i) => new File([text], `file${i}`));

  it('uses a challenge among loose submissions only if the teacher chooses it', async () => {
    expect(verdicts(await drop(...loose(ana, bo, easier)))).toEqual(['Ana Test passed', 'Bo Müller failed', 'file2 refused']);
    selectFileAsAssignment(2);
    expect(verdicts(await waitForGrading())).toEqual(['Ana Test failed', 'Bo Müller passed']);
  });

  it('names the assignment among loose submissions if it confirms their copies, and never grades it', async () => {
    const expected = ['Ana Test passed', 'Bo Müller failed'];
    const state = await drop(...loose(ana, bo), fixture('challenge.txt'));
    expect([state.assignmentFile, verdicts(state)]).toEqual(['challenge.txt', expected]);
    await importAssignmentFiles([fixture('challenge.txt')]);
    expect(verdicts(await waitForGrading())).toEqual(expected);
  });

  it('does not name a file with another starting state as the source', async () => {
    const otherSeed = readFileSync(pathOf('challenge.txt'), 'utf8').replace('cluster 3', 'cluster 3 seed=7');
    expect((await drop(...loose(ana, bo, otherSeed))).assignmentFile).toBeNull();
  });

  it('uses a challenge that is dropped together with the archive', async () =>
    expect(await drop(fixture('moodle.zip'), ...loose(easier))).toMatchObject({
      assignmentFile: 'file0',
      assignment: { goals: ['crashed n2'] },
    }));

  it('does not let the first submission determine the starting state', async () => {
    const otherSeed = bo.replace('"seed":42', '"seed":7');
    expect(verdicts(await drop(...loose(otherSeed, ana, bo)))).toEqual([
      'Ana Test passed',
      'Bo Müller (file0) manual',
      'Bo Müller (file2) failed',
    ]);
  });

  it('gives each student one vote, and asks for the assignment after a tie', async () => {
    const altered = strToU8(bo.replace('goal leader n3', 'goal up n1'));
    const archive = zipSync({ bo_1_1_a: altered, bo_1_2_b: altered, ana_2_3_a: strToU8(ana) });
    expect((await drop(new File([archive], 'all.zip'))).error).toMatch(/different assignments/);
  });

  it('keeps the lesson answers of students with the same name', async () => {
    const answers = writeAnswersFile({ author: 'Ana', lesson: 'Quorums', answers: [] });
    await drop(new File([answers], 'ana_1_1_answers.json'));
    expect((await drop(new File([answers], 'ana_2_2_answers.json'))).answers).toHaveLength(2);
  });

  it('discards files that are still being read when the table is cleared', async () => {
    const reading = importSubmissionFiles([fixture('moodle.zip')]);
    clearSubmissions();
    await reading;
    expect(useGrading.getState()).toMatchObject({ stage: 'idle', submissionFiles: [] });
  });
});
