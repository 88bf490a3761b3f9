// Follows students who have the same name, or an ambiguous Blackboard file name, from their files to their marks and gradebook rows.
import { describe, expect, it } from 'vitest';
import { jsonChecksum } from '../../../../base/index.ts';
import { applyContentImport, type ContentItemMap } from '../../../../ui/state/content/content-items.ts';
import { fillGradebook, planFill } from '../gradebook/fill-gradebook.ts';
import { ASSIGNMENT, encode, read, submission } from '../gradebook/gradebook-testing.ts';
import { NO_MARK } from '../gradebook/scores.ts';
import type { GradedSubmission } from '../job/grading.ts';
import { identifySubmissions } from '../state/class-submissions.ts';
import { submissionChecksumOf, taskKeyOf } from '../state/grading-scope.ts';
import { findEarlierMarks, makeSheet } from '../state/marks.ts';
import { convertReleasedGrading } from '../state/released-grading.ts';
import { readSubmissions, type SubmissionFile } from '../submissions/read-submissions.ts';
import { buildRoster } from '../submissions/submission-roster.ts';
import { blobSource } from '../submissions/zip-reader.ts';
import { buildGradeRows, type GradeRow } from './grade-rows.ts';

const STUDENTS = [
  ['604', 'Zhang, Wei', 'wei1'],
  ['605', 'Zhang, Wei', 'wei2'],
  ['606', 'Smith, Jane', 'jane_smith'],
  ['607', 'Smith, Bob', 'smith'],
  ['608', 'Doe, Kim', 'doe'],
] as const;
const gradebook = read(
  `Student,ID,SIS Login ID,Section,Homework 1 (8)\nPoints Possible,,,,8\n${STUDENTS.map(([id, name, login]) => `"${name}",${id},${login},A,`).join('\n')}`,
);
const studentKeys = new Map<string, string>(STUDENTS.map(([id, name]) => [id, `${jsonChecksum([id, name])}-1`]));

interface Upload {
  readonly path: string;
  readonly author?: string;
  readonly variantId?: string;
  readonly answer?: string;
}

interface GradedClass {
  readonly files: readonly SubmissionFile[];
  readonly rows: (items?: ContentItemMap) => readonly GradeRow[];
  /** Returns the stored decisions that match each key to the student with the given Canvas ID. */
  readonly storeMatches: (matches: readonly (readonly [key: string, id: string])[], graded?: readonly SubmissionFile[]) => ContentItemMap;
}

async function gradeClass(...uploads: readonly Upload[]): Promise<GradedClass> {
  const inputs = uploads.map(({ path }) => ({ path, source: blobSource(new Blob([encode(path) as Uint8Array<ArrayBuffer>])) }));
  const files = (await readSubmissions(inputs)).map((file): SubmissionFile => ({ ...file, kind: 'trace', text: file.path, refusal: '' }));
  const results = files.map((file, id): [number, GradedSubmission] => {
    const { path, author = 'Wei Zhang', variantId, answer = '' } = uploads[file.inputIndex]!;
    const summary = { answer, actionTexts: [], actionsKey: '', firstActionsKey: '', altered: false, contentKey: path };
    return [id, { id, grade: submission('', '', {}, author).grade, ...summary, ...(variantId !== undefined && { variantId }) }];
  });
  const state = { submissionFiles: files, graded: new Map(results), assignmentIds: [], assignment: ASSIGNMENT, gradebook };
  return {
    files,
    rows(stored) {
      const items = new Map(stored);
      const submissions = identifySubmissions(buildRoster(files).submissions, state);
      for (const [key, value] of convertReleasedGrading(ASSIGNMENT, submissions, items)) applyContentImport(items, key, value);
      expect(convertReleasedGrading(ASSIGNMENT, submissions, items)).toEqual([]);
      return buildGradeRows(state, items);
    },
    storeMatches(entries, submissionFiles = files) {
      const matches = Object.fromEntries(entries.map(([key, id]) => [key, studentKeys.get(id)]));
      const scope = { tasks: [taskKeyOf(ASSIGNMENT)], submissions: submissionFiles.map(submissionChecksumOf) };
      return new Map([['gradebook/1', { scope, students: [...studentKeys.values()], matches, column: null, maxGrade: null }]]);
    },
  };
}

/** Returns the Canvas IDs of the students who get a grade. */
function listGraded(rows: readonly GradeRow[]): readonly string[] {
  const plan = { ...planFill(gradebook, gradebook.columns[0]!, 8, {}), maxGrade: 8 };
  const scores = rows.map(({ score }) => score!);
  return new TextDecoder().decode(fillGradebook(gradebook, scores, plan).bytes).match(/\d+(?=,\w+,A,\d)/g) ?? [];
}

const listSuggested = (rows: readonly GradeRow[]): readonly string[] =>
  rows.map(({ score }) => score!.suggestedStudents.map(({ identifier }) => identifier).join());

const WEIS = [
  { path: 'a.json', variantId: 'wei1@uni.edu' },
  { path: 'b.json', variantId: 'wei2@uni.edu' },
];

describe('namesakes', () => {
  it.each([
    [WEIS, ['Wei Zhang (wei1@uni.edu)', 'Wei Zhang (wei2@uni.edu)']],
    [WEIS.map(({ path }) => ({ path })), ['Wei Zhang (a.json)', 'Wei Zhang (b.json)']],
    [WEIS.map((upload) => ({ ...upload, path: `Wei Zhang/${upload.path}` })), ['Wei Zhang (wei1@uni.edu)', 'Wei Zhang (wei2@uni.edu)']],
  ])('have distinct names, and are matched one by one (%#)', async (uploads, names) => {
    const { rows, storeMatches } = await gradeClass(...uploads, { path: 'Kim Doe/c.json', author: 'Kim Doe' });
    const [, first, second] = rows() as [GradeRow, GradeRow, GradeRow];
    expect([first.name, second.name]).toEqual(names);
    expect([listGraded(rows()), listSuggested(rows())]).toEqual([['608'], ['', '604,605', '604,605']]);
    expect(listGraded(rows(storeMatches([[second.matchKey, '605']])))).toEqual(['605', '608']);
  });

  it('get no grade from a row to which the teacher has matched two IDs', async () => {
    const { rows, storeMatches } = await gradeClass(...WEIS);
    const matched = rows(storeMatches(rows().map(({ matchKey }) => [matchKey, '605'])));
    expect([listGraded(matched), matched.map(({ score }) => score!.isRowContested)]).toEqual([[], [true, true]]);
  });

  it('never share a mark, and are offered the one that their common name has', async () => {
    const uploads = ['a.json', 'b.json'].map((path) => ({ path, answer: 'A quorum.' }));
    const items = new Map([[(await gradeClass(uploads[0]!)).rows()[0]!.markKey, { ...NO_MARK, points: 4 }]]);
    const rows = (await gradeClass(...uploads)).rows(items);
    expect([new Set(rows.map(({ markKey }) => markKey)).size, ...rows.map(({ mark }) => mark.points)]).toEqual([2, null, null]);
    expect(findEarlierMarks(rows, items)).toMatchObject([{ marks: rows.map(({ markKey }) => [markKey, { points: 4 }]) }]);
  });
});

describe('a mark', () => {
  const answer = 'A quorum.';
  const moodle = (name: string, id: number, file = 'run'): string => `${name}_${id}_assignsubmission_file/${file}.json`;
  const blackboard = (name: string): string => `${name}_attempt_2026-03-01-12-00-00_run.json`;
  const ALAN = { path: moodle('Alan Turing', 102), author: 'Alan Turing', answer };
  const listPoints = (rows: readonly GradeRow[]): readonly (number | null)[] => rows.map(({ mark }) => mark.points);

  /** Gives 4 points to the first upload. */
  async function markFirst(...uploads: readonly Upload[]): Promise<ContentItemMap> {
    const { markKey, answerIds } = (await gradeClass(...uploads)).rows().find(({ path }) => path === uploads[0]!.path)!;
    return new Map([[markKey, { ...NO_MARK, points: 4, file: answerIds.fileId }]]);
  }

  it.each<[Partial<Upload>, Partial<Upload>]>([
    [{}, { path: moodle('Alan Turing', 102, 'new') }],
    [{}, { path: moodle('Alan M. Turing', 102) }],
    [{ path: blackboard('Homework_alan') }, { path: blackboard('Renamed_alan') }],
    [
      { path: 'a.json', variantId: 'alan' },
      { path: 'Alan M. Turing/b.json', variantId: 'alan' },
    ],
  ])('stays if the student uploads the same answer under another name (%#)', async (first, second) => {
    const items = await markFirst({ ...ALAN, ...first });
    const renamed = { ...ALAN, author: 'Alan M. Turing', ...second };
    expect(listPoints((await gradeClass(renamed)).rows(items))).toEqual([4]);
    expect(listPoints((await gradeClass({ ...renamed, answer: 'No idea.' })).rows(items))).toEqual([null]);
  });

  it.each<[Partial<Upload>, Partial<Upload>]>([
    [{}, { path: moodle('Alan Turing', 103) }],
    [{ variantId: 'alan' }, { variantId: 'ada' }],
    [{ path: blackboard('Homework_jane_smith') }, { path: blackboard('Homework_john_smith') }],
    [{ path: 'a.json' }, { path: 'b.json', author: 'Ada' }],
  ])('does not apply to another student or variant with the same answer (%#)', async (first, second) => {
    const items = await markFirst({ ...ALAN, ...first });
    expect(listPoints((await gradeClass({ ...ALAN, ...second })).rows(items))).toEqual([null]);
  });

  it('stays with its file if a classmate adds a copy with the same ID', async () => {
    const original = { ...ALAN, path: 'a.json', variantId: 'alan' };
    const items = await markFirst(original);
    const rows = (await gradeClass(original, { ...original, path: 'b.json', author: 'Ben' })).rows(items);
    expect([listPoints(rows), findEarlierMarks(rows, items)]).toEqual([[4, null], []]);
  });

  it('stays whether or not other files confirm a Blackboard login', async () => {
    const [jane, other] = [{ path: blackboard('Homework_jane_smith'), answer }, { path: blackboard('Homework_zoe') }];
    expect(listPoints((await gradeClass(jane, other)).rows(await markFirst(jane)))).toEqual([4, null]);
    expect(listPoints((await gradeClass(jane)).rows(await markFirst(jane, other)))).toEqual([4]);
  });

  it.each([
    [[blackboard('Homework_jane_smith')], 'smith', [4]],
    [['a.json'], '', [4]],
    [['a.json', 'b.json'], '', [null, null]],
  ])('of an earlier release applies to %j only if they are one student’s', async (paths, uploader, points) => {
    const items = new Map([
      ['mark/1', makeSheet(ASSIGNMENT)],
      [`mark/1-${jsonChecksum([uploader, 'Wei Zhang', undefined, answer])}`, { ...NO_MARK, points: 4 }],
    ]);
    expect(listPoints((await gradeClass(...paths.map((path) => ({ path, answer })))).rows(items))).toEqual(points);
  });
});

describe('several files under one student’s name', () => {
  const kim = (path: string, variantId?: string): Upload => ({ path, author: 'Kim Doe', ...(variantId !== undefined && { variantId }) });

  it('count for that student if the row lists their IDs', async () =>
    expect(listGraded((await gradeClass(kim('a.json', 'doe'), kim('b.json', '608'))).rows())).toEqual(['608']));

  it.each([undefined, 'doe'])('count with one that has no ID only after the teacher has confirmed them (%s)', async (variantId) => {
    const { rows, storeMatches } = await gradeClass(kim('a.json', variantId), kim('b.json'));
    expect([listGraded(rows()), listGraded(rows(storeMatches(rows().map(({ matchKey }) => [matchKey, '608']))))]).toEqual([[], ['608']]);
  });
});

describe('a match that release 0.6.0 has stored', () => {
  it('is asked again if it covers two students, even if only one of them is graded now', async () => {
    const both = await gradeClass(...WEIS);
    const items = both.storeMatches(both.files.map((file) => [submissionChecksumOf(file), '605']));
    for (const rows of [both.rows(items), (await gradeClass(WEIS[0]!)).rows(items)])
      expect([listGraded(rows), listSuggested(rows)[0]]).toEqual([[], '604,605']);
  });

  it('holds for the files of one student, and not for a namesake', async () => {
    const { files, rows, storeMatches } = await gradeClass(...WEIS, { ...WEIS[1]!, path: 'c.json' });
    const matched = rows(storeMatches(files.slice(1).map((file) => [submissionChecksumOf(file), '605'])));
    expect(matched.map(({ score }) => score!.gradebookStudent?.identifier)).toEqual([undefined, '605', '605']);
  });

  it('holds under a guessed Blackboard login only for the file that had it', async () => {
    const { files, rows, storeMatches } = await gradeClass({ path: 'Homework_ann_lee_attempt_2026-03-01-12-00-00_run.json' });
    const guessed = { ...files[0]!, student: 'lee', studentId: 'lee' };
    const graded = [guessed, { ...guessed, text: 'The run of tom_lee' }].map((file) =>
      listGraded(rows(storeMatches([[jsonChecksum(['lee', 'lee']), '608']], [file]))),
    );
    expect(graded).toEqual([['608'], []]);
  });
});

it.each([
  [['Homework_jane_smith'], [], ['606,607']],
  [
    ['Homework_jane_smith', 'Homework_smith'],
    ['606', '607'],
    ['', ''],
  ],
  [['Homework_john_smith'], [], ['607']],
  [['Homework_john_doe', 'Homework_wei1'], ['604'], ['', '']],
  [
    ['HW_1_doe', 'HW_1_jane_smith', 'HW_1_wei2'],
    ['605', '608'],
    ['', '606,607', ''],
  ],
])('tries every split of the Blackboard names %j, and asks unless one is certain', async (names, graded, suggested) => {
  const uploads = names.map((name) => ({ path: `${name}_attempt_2026-03-01-12-00-00_run.json`, author: '' }));
  const rows = (await gradeClass(...uploads)).rows();
  expect([listGraded(rows), listSuggested(rows)]).toEqual([graded, suggested]);
});
