// The work in the recorded profile and backup of a release, from 0.3.0 on. Add to it, but change nothing: earlier records have these texts.
import { readFileSync } from 'node:fs';
import type { Browser, BrowserContext } from '@playwright/test';
import { COURSE_FILES } from '../support/course-work.ts';

export const RECORDS_FOLDER = 'e2e/releases/testdata';

export const readRecord = (release: string, name: string): string => readFileSync(`${RECORDS_FOLDER}/${release}/${name}`, 'utf8');

export const backupPath = (release: string): string => `src/features/runs/state/testdata/backup-${release}.json`;

export const RECORDED_COURSE_FILES = { ...COURSE_FILES, 'lecture.synod.json': readFileSync(`${RECORDS_FOLDER}/lecture.synod`, 'utf8') };

/** From 0.4.0 on, the recorded course has an ID. The work in earlier profiles is stored under the site's path. */
export const RECORDED_COURSE_ID = 'ds-2027';

export const listRecordedCourseFiles = (id: string | undefined): Record<string, string> => ({
  ...RECORDED_COURSE_FILES,
  ...(id !== undefined && { 'course.txt': `id ${id}\n${COURSE_FILES['course.txt']}` }),
});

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

/** Opens the recorded profile of a release for the site at `address`. */
export function openReleasedProfile(browser: Browser, release: string, address: string): Promise<BrowserContext> {
  const storageState = JSON.parse(readRecord(release, 'profile.json')) as Awaited<ReturnType<BrowserContext['storageState']>>;
  storageState.origins[0]!.origin = new URL(address).origin;
  return browser.newContext({ storageState, serviceWorkers: 'block' });
}
