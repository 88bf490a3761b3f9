import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { writeXlsx } from 'hucre/xlsx';
import { beforeAll, describe, expect, it } from 'vitest';
import { DOWNLOAD_TIME } from '../addons/classroom/homework/gradebook/gradebook-testing.ts';
import { readGradingAssignment } from '../addons/classroom/homework/job/load-assignment.ts';
import { makeTestSubmission } from '../addons/classroom/homework/job/submission-testing.ts';
import { runCli, setUpTempFolder } from './testing.ts';

const { at } = setUpTempFolder();

const CHALLENGE = `title Write
goal chosen 1 x=4 in fact
points 3
goal crashed n1
answer-points 1
variants on
from below
cluster 3 exact
run until leader
`;
const GRADEBOOK = `Student,ID,SIS Login ID,Section,Essay (7)
    Points Possible,,,,10.00
"Lovelace, Ada",11,ada,A,
"Kaya, Cem",13,cem,A,
"Öz, Dana",14,dana,A,
`;

beforeAll(() => {
  const assignment = readGradingAssignment('Write', CHALLENGE, String);
  const run = (student: string, answer: string): string => makeTestSubmission(assignment, 'command x=4\nrun 100ms', { student, answer });
  mkdirSync(at('class'));
  writeFileSync(at('challenge.txt'), CHALLENGE);
  writeFileSync(at('gradebook.csv'), GRADEBOOK);
  writeFileSync(at('marks.csv'), 'student;student ID;answer points;comment\nlovelaceada;11;0,5;Too short\n');
  writeFileSync(at('class/lovelaceada_11_900_run.json'), run('ada', 'A quorum.'));
  writeFileSync(at('class/kayacem_13_901_run.json'), run('ada', 'A quorum.'));
  writeFileSync(at('class/strayeve_19_902_run.json'), run('eve', '').replace('variants on', 'variants on\\nused model-checker'));
});

const grade = (...options: string[]): ReturnType<typeof runCli> => runCli(['grade', at('challenge.txt'), at('class'), ...options]);

it('gives points, rejects a copy, and fills in the gradebook', async () => {
  const { code, out } = await grade(
    '--gradebook',
    at('gradebook.csv'),
    '--column',
    'Essay (7)',
    '--marks',
    at('marks.csv'),
    '--out',
    at('out.csv'),
  );
  expect([code, readFileSync(at('out.csv'), 'utf8')]).toEqual([1, GRADEBOOK.replace('ada,A,', 'ada,A,7.00')]);
  expect(out).toContain('Used the model checker. The written answer is empty.');
  expect(JSON.parse(out.trimEnd().split('\n').at(-1)!)).toMatchObject({
    grades: [
      { student: 'kayacem', verdict: 'refused', idCheck: 'rejected', points: null },
      { student: 'lovelaceada', idCheck: 'verified', goalPoints: 3, answerPoints: 0.5, points: 3.5, maxPoints: 5, comment: 'Too short' },
      { student: 'strayeve', idCheck: 'unverified', solversUsed: ['model-checker'], emptyAnswer: true },
    ],
    gradebook: { format: 'canvas', notInGradebook: ['strayeve'], withoutSubmission: ['Öz, Dana'], skipped: [{ student: 'Kaya, Cem' }] },
  });
});

it('writes no grade while the written answer has no mark', async () => {
  const { out } = await grade('--gradebook', at('gradebook.csv'), '--column', 'Essay (7)', '--out', at('out.csv'));
  expect(readFileSync(at('out.csv'), 'utf8')).toBe(GRADEBOOK);
  expect(out).toContain('Not filled in: Lovelace, Ada: The written answer has no mark yet.');
});

it('does not guess the column, and does not write without a gradebook', async () => {
  const noColumn = await grade('--gradebook', at('gradebook.csv'), '--out', at('out.csv'));
  expect(noColumn).toMatchObject({ code: 3, err: expect.stringContaining('--column with one of "Essay (7)", new') });
  expect(await grade('--out', at('out.csv'))).toMatchObject({ code: 2, err: expect.stringContaining('--gradebook') });
});

it('writes CSV to a file whose name ends in .xlsx, and says so', async () => {
  const { err } = await grade('--gradebook', at('gradebook.csv'), '--column', 'Essay (7)', '--out', at('out.xlsx'));
  expect([err, readFileSync(at('out.xlsx'), 'utf8')]).toEqual([
    expect.stringContaining('Rename it to .csv'),
    expect.stringMatching(/^Student,ID,/),
  ]);
});

const FEEDBACK =
  'Points: 3.5 of 5<br>Goal 1: 3 of 3. x=99 is chosen in slot 1.<br>Goal 2: 0 of 1 (not reached). n1 is down.<br>Written answer: 0.5 of 1<br>Too short';

describe('corrections', () => {
  const MOODLE = `Login,Given,Family,Mail,Task:Write (Points),Task:Write (Remarks),Time
ada,Ada,Lovelace,ada@example.edu,-,,${DOWNLOAD_TIME}
x1,Ève,Stray,eve1@example.edu,-,,${DOWNLOAD_TIME}
`;
  const WORKSHEET = `Id,Name,Login,State,Grade,Top,Open,Changed (grade)
P11,Ada lovelaceada,ada,Done,,10.000,Aye,-
P19,Eve strayeve,eve,Done,,10.000,Nay,-
`;
  const MAX = ['--max-grade', '5'];
  async function fillIn(
    file: string | Uint8Array,
    ...options: string[]
  ): Promise<Awaited<ReturnType<typeof runCli>> & { readonly csv: string }> {
    writeFileSync(at('edited.csv'), file);
    writeFileSync(at('out.csv'), '');
    const result = await grade('--gradebook', at('edited.csv'), '--marks', at('marks.csv'), '--out', at('out.csv'), ...options);
    return { ...result, csv: readFileSync(at('out.csv'), 'utf8') };
  }

  it('writes the grade of an inexact name only with --match', async () => {
    const suggested = await fillIn(MOODLE, ...MAX);
    expect(suggested.out).toContain('add --match "strayeve=eve1@example.edu"');
    expect(suggested.csv).toBe(MOODLE.replace('ada@example.edu,-,', `ada@example.edu,3.50,${FEEDBACK}`));
    const listed = MOODLE.replace('x1', 'eve').replace('Stray', 'Other');
    const { csv, out } = await fillIn(
      listed,
      ...MAX,
      '--match',
      'strayeve=eve1@example.edu',
      '--feedback-column',
      'none',
      '--decimal',
      'comma',
    );
    expect(csv).toBe(listed.replace('-', '"3,50"').replace('-', '"3,00"'));
    expect(out).toContain('Comment not written: Ada Lovelace');
  });

  it('keeps the maximum of the file despite --max-grade, and scales down with --scale-to', async () => {
    expect((await fillIn(WORKSHEET, '--locked', 'Nay', '--max-grade', '20')).csv).toBe(WORKSHEET.replace('Done,', 'Done,7.00'));
    expect((await fillIn(WORKSHEET, '--locked', 'Nay', '--scale-to', '5')).csv).toBe(WORKSHEET.replace('Done,', 'Done,3.50'));
  });

  it.each([
    [WORKSHEET, [], 'Give the right value with --locked'],
    [WORKSHEET, ['--scale-to', '11'], 'above the column’s maximum of 10'],
    [MOODLE, [], 'Give the right value with --max-grade'],
    [MOODLE, ['--match', 'strayeve=nobody'], '"nobody" matches 0 students'],
    [MOODLE, [...MAX, '--match', 'stray=x1'], 'no submission has the name "stray"'],
    [MOODLE.replace(DOWNLOAD_TIME, ''), MAX, 'has an empty cell. Download the gradebook again'],
    [MOODLE, ['--name-column', 'Name'], 'one of "Login", "Given", "Family", "Mail"'],
  ])('stops instead of guessing (%#)', async (file, options, message) =>
    expect(await fillIn(file, ...options)).toMatchObject({ code: 3, csv: '', err: expect.stringContaining(message) }),
  );

  it('reads the sheet of a workbook that holds the gradebook, and saves it as CSV', { tags: ['slow'] }, async () => {
    const rows = MOODLE.trimEnd()
      .split('\n')
      .map((line) => line.split(','));
    const { csv, out } = await fillIn(
      await writeXlsx({
        sheets: [
          { name: 'Notes', rows: [['Spring']] },
          { name: 'Grades', rows },
        ],
      }),
      ...MAX,
    );
    expect(csv).toBe(`\uFEFF${MOODLE.replace('ada@example.edu,-,', `ada@example.edu,3.50,${FEEDBACK}`)}`);
    expect(out).toContain('on the sheet “Grades”. The filled gradebook is saved as CSV');
  });
});

describe('--marks', () => {
  async function gradeAda(csv: string): Promise<{ readonly points: unknown; readonly err: string }> {
    writeFileSync(at('edited.csv'), csv);
    const { out, err } = await grade('--json', '--marks', at('edited.csv'));
    return { points: out === '' ? 'none' : (JSON.parse(out) as { grades: { answerPoints: unknown }[] }).grades[1]!.answerPoints, err };
  }

  it('matches by name if the file has no IDs', async () =>
    expect(await gradeAda('student,answer points\nlovelaceada,1\n')).toEqual({ points: 1, err: '' }));

  it('applies a mark only to the answer that was marked, and reports the other marks', async () => {
    const rows = ['Ada,11,"A  quorum.\r\n",0.5', 'Ada,11,An earlier answer.,1', 'Nobody,77,,1', 'Unmarked,78,,'];
    const { points, err } = await gradeAda(`student,student ID,written answer,answer points\n${rows.join('\n')}`);
    expect([points, err.match(/The mark of \w+/g)]).toEqual([0.5, ['The mark of Ada', 'The mark of Nobody']]);
  });

  it.each([
    ['lovelaceada,5', 'expected at most 1'],
    ['lovelaceada,1\nlovelaceada,0', 'expected one mark'],
  ])('rejects %j', async (rows, error) =>
    expect(await gradeAda(`student,answer points\n${rows}\n`)).toEqual({ points: 'none', err: expect.stringContaining(error) }),
  );
});

it('asks for the encoding of a gradebook in a code page, and keeps its other bytes', async () => {
  writeFileSync(at('latin.csv'), GRADEBOOK, 'latin1');
  const options = ['--gradebook', at('latin.csv'), '--column', 'Essay (7)', '--marks', at('marks.csv'), '--out', at('latin-out.csv')];
  expect(await grade(...options)).toMatchObject({ code: 3, err: expect.stringContaining('Choose its encoding with --encoding') as string });
  expect((await grade(...options, '--encoding', 'windows-1252')).out).toContain('Öz, Dana');
  expect(readFileSync(at('latin-out.csv'), 'latin1')).toBe(GRADEBOOK.replace('ada,A,', 'ada,A,7.00'));
});

describe('students who are easily confused', () => {
  const BOOK = `Student,ID,SIS Login ID,Section,Write (7)
Points Possible,,,,5.00
"Zhang, Wei",21,wei1,A,
"Zhang, Wei",22,wei2,A,
"Smith, Jane",23,jane_smith,A,
"Smith, Bob",24,smith,A,
`;
  const JANE = 'Homework_jane_smith';

  beforeAll(() => {
    const assignment = readGradingAssignment('Write', CHALLENGE, String);
    const files = { 'a.json': 'wei1@uni.edu', 'b.json': 'wei2@uni.edu', [`${JANE}_attempt_2026-03-01-12-00-00_run.json`]: 'js@uni.edu' };
    mkdirSync(at('alike'));
    writeFileSync(at('alike.csv'), BOOK);
    for (const [name, student] of Object.entries(files)) {
      const author = student.startsWith('wei') ? 'Wei Zhang' : 'Jane Smith';
      writeFileSync(at(`alike/${name}`), makeTestSubmission(assignment, 'command x=4\nrun 100ms', { student, author, answer: 'Yes.' }));
    }
  });

  async function gradeAlike(
    marks: string,
    ...matches: string[]
  ): Promise<Awaited<ReturnType<typeof runCli>> & { readonly cells: unknown }> {
    writeFileSync(at('alike-marks.csv'), `student,student ID,answer points\n${marks}`);
    writeFileSync(at('out.csv'), '');
    const files = ['--gradebook', at('alike.csv'), '--marks', at('alike-marks.csv'), '--out', at('out.csv')];
    const result = await runCli(['grade', at('challenge.txt'), at('alike'), ...files, ...matches.flatMap((match) => ['--match', match])]);
    return { ...result, cells: readFileSync(at('out.csv'), 'utf8').match(/(?<=,A,).*/g) };
  }

  it('get no grade and no mark by a guess, and the report names the choices', async () => {
    const { out, err, cells } = await gradeAlike('Wei Zhang,,1\nBob,smith,1\n');
    expect(cells).toEqual(['', '', '', '']);
    expect(out).toContain(`For Smith, Jane (23, jane_smith), add --match "${JANE}=23"`);
    expect(out).toContain('For Zhang, Wei (22, wei2), add --match "Wei Zhang (wei2@uni.edu)=22"');
    expect(err).toContain('Enter “Wei Zhang (wei1@uni.edu)” or “Wei Zhang (wei2@uni.edu)” in the column “student”');
    expect(err).toContain(`The mark of Bob is not used, because its student is uncertain. Enter “${JANE}”`);
  });

  it('get their own marks and grades with --match', async () => {
    const marks = 'Wei Zhang (wei1@uni.edu),,1\nWei Zhang (wei2@uni.edu),,0\nBob,smith,1\nJane,jane_smith,0.5\n';
    const { cells } = await gradeAlike(marks, 'Wei Zhang (wei1@uni.edu)=wei1', 'Wei Zhang (wei2@uni.edu)=wei2', `${JANE}=23`);
    expect(cells).toEqual(['4.00', '3.00', '3.50', '']);
  });

  it('cannot be matched by their common name', async () =>
    expect(await gradeAlike('', 'Wei Zhang=22')).toMatchObject({ code: 3, err: expect.stringContaining('"Wei Zhang (wei1@uni.edu)", ') }));
});
