// The work in the recorded profile and backup of a release, from 0.3.0 on. Add to it, but change nothing: earlier records have these texts.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import type { Browser, BrowserContext, Locator } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { COURSE_FILES } from '../support/course-work.ts';
import { dropFiles } from '../support/drop-files.ts';
import { expect, type LabPage } from '../support/lab.ts';

export const RECORDS_FOLDER = 'e2e/releases/testdata';

export const readRecord = (release: string, name: string): string => readFileSync(`${RECORDS_FOLDER}/${release}/${name}`, 'utf8');

export const backupPath = (release: string): string => `src/features/runs/state/testdata/backup-${release}.json`;

export const RECORDED_COURSE_FILES = { ...COURSE_FILES, 'lecture.synod.json': readFileSync(`${RECORDS_FOLDER}/lecture.synod`, 'utf8') };

/** From 0.4.0 on, the recorded course has an ID. The work in earlier profiles is stored under the site's path. */
export const RECORDED_COURSE_ID = 'ds-2027';

export type TextsByName = Readonly<Record<string, string>>;

export function listRecordedCourseFiles(id: string | undefined, published: TextsByName = {}): TextsByName {
  const lines = [
    id === undefined ? '' : `id ${id}\n`,
    COURSE_FILES['course.txt'],
    ...Object.keys(published).map((name) => `publish ${name}\n`),
  ];
  return { ...RECORDED_COURSE_FILES, ...published, 'course.txt': lines.join('') };
}

/** Is empty for a release that has not recorded the folder. */
export function readRecordedFolder(release: string, folder: 'received' | 'published'): TextsByName {
  const path = `${RECORDS_FOLDER}/${release}/${folder}`;
  return Object.fromEntries((existsSync(path) ? readdirSync(path) : []).map((name) => [name, readRecord(release, `${folder}/${name}`)]));
}

/** From 0.4.0 on, the profile has this table as a draft, and as a question in the draft of an exam. */
export const DRAFT_TABLE = {
  text: 'Node Promised 3\nS1 1.1 1.1:x\nS2 1.1 1.1:x\nS3 1.1 -',
  answer: 'Chosen: slot 3 (x)',
};

export const CHAPTER_STOP = {
  title: 'The first votes arrive',
  notes: 'Ask before moving on.',
  explanation: 'Look at the acceptors.',
  ask: 'Can another value still win?',
  answers: ['It depends on the promises', 'Always'],
  why: 'A promise reports the last vote.',
};

export const LEVEL_REPAIR = 'if (replies.filter((r) => r.ballot === ballot).length > size / 2) return true;';
export const LEVEL_DRAFT = '// Try the highest vote.';

/**
 * From 0.6.0 on, the profile has worked on these items, which a teacher has sent. The folder `received` has each as a file and as a link.
 * `route` is the one by which it arrived.
 */
export const RECEIVED = {
  fileRun: { title: 'Sent as a file', file: 'file-run.synod', link: 'file-run-link.txt', route: 'file' },
  linkRun: { title: 'Sent as a link', file: 'link-run.synod', link: 'link-run-link.txt', route: 'link' },
  assignment: { title: 'Sent with variants', file: 'assignment.synod', link: 'assignment-link.txt', route: 'link' },
  lecture: { title: 'Sent in parts', file: 'lecture.synod-lecture.json', link: 'lecture-link.txt', route: 'file' },
} as const;

export const RECEIVED_LESSON = { title: 'Sent as a lesson', file: 'lesson.md' };
export const RECEIVED_ANSWERS = { answers: ['An election', 'A crash'], why: 'A node has timed out.' };

/** The user's note on each received run. */
export const noteOn = (title: string): string => `My note on “${title}”.`;

/** Ben's attempt is the last one, and his second. */
export const STUDENTS = [
  { id: 'ada@example.edu', name: 'Ada King', answer: 'The answer of Ada.', file: 'submission-ada.synod' },
  { id: 'ben@example.edu', name: 'Ben Okafor', answer: 'The answer of Ben.', file: 'submission-ben.synod' },
] as const;

/** The teacher has matched Ada King to the row of Ada Lovelace, has accepted her ID, and has marked her answer out of 4 instead of 2. */
export const GRADING = {
  gradebook:
    'First name,Last name,Email address,Assignment: Sent with variants (Real)\nAda,Lovelace,al@example.edu,-\nBen,Okafor,ben@example.edu,-\n',
  maxMark: '4',
  mark: '3',
  comment: 'Name the ballot.',
  maxGrade: '20',
};

/** Opens the grades of the received assignment. */
export async function openGrades({ page }: LabPage, received: TextsByName): Promise<Locator> {
  const folders = STUDENTS.map(({ name, file }, i) => [`${name}_10${i}_assignsubmission_file/${file}`, strToU8(received[file]!)] as const);
  await dropFiles(page, [
    [RECEIVED.assignment.file, received[RECEIVED.assignment.file]!],
    ['class.zip', zipSync(Object.fromEntries(folders))],
    ['Grades.csv', GRADING.gradebook],
  ]);
  const grader = page.getByRole('dialog', { name: 'Grade submissions' });
  await expect(grader.getByText('2 reached every goal')).toBeVisible();
  return grader;
}

/** The run that was open last has unfinished drafts of an assignment and of slides. */
export const DRAFTS = { run: 'A run with drafts', question: 'An unfinished question' };

/** The user's own lecture. `file` is its teacher copy, beside the profile. */
export const OWN_LECTURE = {
  title: 'My week 3',
  parts: ['Part with selected steps', 'Part with all steps', 'Part on a second branch'],
  file: 'own-lecture.synod-lecture.json',
} as const;

/** From 0.6.0 on, the course also has these files, which the folder `published` keeps. */
export const COURSE_LECTURE = { id: 'week-1', title: 'Published in parts', file: 'week-1.synod-lecture.json' };
export const COURSE_PICTURE = 'quorum.svg';

type StorageState = Awaited<ReturnType<BrowserContext['storageState']>>;

/** Returns the recorded profile of a release for the site at `address`. */
export function readReleasedStorage(release: string, address: string): StorageState {
  const storageState = JSON.parse(readRecord(release, 'profile.json')) as StorageState;
  storageState.origins[0]!.origin = new URL(address).origin;
  return storageState;
}

export const openReleasedProfile = (browser: Browser, release: string, address: string): Promise<BrowserContext> =>
  browser.newContext({ storageState: readReleasedStorage(release, address), serviceWorkers: 'block' });
