import { describe, expect, it } from 'vitest';
import type { SubmissionFile } from '../submissions/read-submissions.ts';
import type { GradedSubmission } from '../job/grading.ts';
import { formatGradesCsv, formatLessonAnswersCsv } from './grades-csv.ts';
import { gradingErrorOf, buildGradeRows, listIgnoredFiles, type GradeRow } from './grade-rows.ts';

const ANSWER = 'A no-op, because nobody in its quorum had voted there.';
const ASSIGNMENT = { title: 'Mend the gap', question: '', goals: ['no-op 8'], by: null };

const graded = (id: number, author: string, actions: string, firstActionsKey: string, answer = ''): GradedSubmission => ({
  id,
  grade: { author, verdict: 'passed', acts: 5, goals: [{ goal: 'no-op 8', event: 300, at: 1_500 }], why: 'Every goal is reached.' },
  answer,
  actionTexts: [],
  actionsKey: actions,
  firstActionsKey,
  altered: false,
  contentKey: `file ${id}`,
});
const file = (path: string, student = ''): SubmissionFile => ({
  path,
  student,
  studentKey: student,
  studentId: '',
  kind: 'trace',
  size: 2,
  inArchive: false,
  inputIndex: 0,
  late: false,
  text: '{}',
  refusal: '',
});

const rows = buildGradeRows({
  submissionFiles: [
    file('a.synod.json', 'lovelaceada'),
    file('b.synod.json'),
    file('c.synod.json', 'Cem Kaya'),
    { ...file('d.pdf', 'Dana Öz'), kind: 'unusable', text: null, refusal: 'd.pdf is a PDF.' },
    file('assignment.synod.json'),
  ],
  graded: new Map([
    [0, graded(0, 'Ada Lovelace', 'abcde', 'abcd', ANSWER)],
    [1, graded(1, 'Ben Müller', 'abcde', 'abcd', 'No.')],
    [2, graded(2, 'Ada Lovelace', 'abcdx', 'abcd', ANSWER.toUpperCase())],
  ]),
  assignmentIds: [4],
});
const row = (name: string): GradeRow => rows.find((r) => r.name === name)!;

it('writes no points and no count of goals for a run that must be marked by hand', () => {
  const run = graded(0, 'Ada', 'abcde', 'abcd', 'Because.');
  const manual = { ...run, grade: { ...run.grade, verdict: 'manual', goals: [], why: 'The run is old.' } } as const;
  const state = { submissionFiles: [file('a.synod')], graded: new Map([[0, manual]]), assignmentIds: [], assignment: ASSIGNMENT };
  const [headings, cells] = formatGradesCsv(buildGradeRows(state), ASSIGNMENT, '1,5')
    .split(/\r?\n/)
    .map((line) => line.split(';'));
  expect(Object.fromEntries(headings!.map((heading, i) => [heading, cells![i]]))).toMatchObject({
    'name in the file': 'Ada',
    verdict: 'mark by hand',
    'goals reached': '',
    acts: '5',
    'written answer': 'Because.',
    why: 'The run is old.',
    'goal points': '',
    points: '',
    feedback: '',
  });
});

it('lists the assignment file as ignored only if the class is not graded against it', () => {
  const upload = { submissionFiles: [file('ada.synod.json'), file('task.synod.json')], assignmentIds: [1] };
  expect(listIgnoredFiles({ ...upload, assignmentFile: 'task.synod.json' })).toEqual([]);
  expect(listIgnoredFiles({ ...upload, assignmentFile: null })).toMatchObject([{ path: 'task.synod.json' }]);
});

describe('grade rows', () => {
  it('have one row per student, named by the platform or the file, and none for the assignment', () => {
    expect(rows.map((r) => r.name)).toEqual(['Ben Müller', 'Cem Kaya', 'Dana Öz', 'lovelaceada']);
    expect(row('Cem Kaya').author).toBe('Ada Lovelace');
    expect(row('lovelaceada').author).toBe('');
    expect(gradingErrorOf(row('Dana Öz'))).toBe('d.pdf is a PDF.');
  });

  it('list students with the same run, the same first actions or the same answer', () => {
    expect(row('lovelaceada')).toMatchObject({ sameRun: ['Ben Müller'], sameStart: ['Cem Kaya'], sameAnswer: ['Cem Kaya'] });
    expect(row('Cem Kaya')).toMatchObject({ sameRun: [], sameStart: ['lovelaceada', 'Ben Müller'], sameAnswer: ['lovelaceada'] });
    expect(row('Dana Öz')).toMatchObject({ sameRun: [], sameStart: [], sameAnswer: [] });
  });

  it('list a copy of a file apart from an equal run', () => {
    const runs = ['copy', 'copy', 'own'].map((contentKey, id) => [id, { ...graded(id, 'Ada', 'a', ''), contentKey }] as const);
    const submissionFiles = ['Ada', 'Ben', 'Cem'].map((student) => file(`${student}.json`, student));
    expect(buildGradeRows({ submissionFiles, graded: new Map(runs), assignmentIds: [] })).toMatchObject([
      { sameFile: ['Ben'], sameRun: ['Cem'] },
      { sameFile: ['Ada'], sameRun: ['Cem'] },
      { sameFile: [], sameRun: ['Ada', 'Ben'] },
    ]);
  });

  it('shorten long lists of identical runs, and never name the student’s own second file', () => {
    const submissions = Array.from({ length: 9 }, (_, i) => file(`${i}.json`, `S${i % 8}`));
    const [first] = buildGradeRows({
      submissionFiles: submissions,
      graded: new Map(submissions.map((_, i) => [i, graded(i, '', 'abcde', 'abcd')])),
      assignmentIds: [],
    });
    expect(first).toMatchObject({ sameRun: ['S1', 'S2', 'S3', 'S4', 'S5', 'and 2 more'], sameStart: [], sharesName: true });
  });

  it('have the page’s goal descriptions among their CSV headings', () =>
    expect(formatGradesCsv(rows, ASSIGNMENT, '1.5').split('\n')[0]).toBe(
      '\uFEFFstudent,name in the file,file,late,verdict,goals reached,goals,A running node knows that slot 8 is filled with a no-op (ms),' +
        'acts,same run as,same first acts as,same answer as,assignment changed,written answer,why,student ID,other files,' +
        'variant ID,ID check,solvers used,empty answer,goal points,answer points,max answer points,points,max points,comment,changed settings,feedback',
    ));

  it('export to CSV with a decimal comma', () => {
    const lines = formatGradesCsv(rows, ASSIGNMENT, '1,5').split('\n');
    expect(lines[0]).toContain('goals;A running node knows that slot 8 is filled with a no-op (ms);acts');
    expect(lines[1]).toMatch(/^Ben Müller;Ben Müller;b\.synod\.json;;passed;1;1;1,5;5;lovelaceada;Cem Kaya;/);
    expect(lines[3]).toContain('cannot be judged');
  });
});

it('exports lesson answers with wrong options first and formulas escaped', () => {
  const options = [
    { text: 'Yes', right: true },
    { text: '=1+1', right: false },
  ];
  const answers = (author: string, chosen: number) => ({
    format: 'synod-answers' as const,
    version: 1 as const,
    author,
    lesson: 'Quorums',
    answers: [{ question: 'May it, or not?', options, chosen }],
  });
  expect(
    formatLessonAnswersCsv([answers('Ada', 1), answers('Ben', 0), answers('Cem', 1)], '1.5')
      .split('\n')
      .slice(1, 3),
  ).toEqual([`Quorums,"May it, or not?",'=1+1,wrong,2,3,"Ada, Cem"`, 'Quorums,"May it, or not?",Yes,right,1,3,Ben']);
});
