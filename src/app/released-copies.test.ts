// @vitest-environment happy-dom
// @module-tag slow
// The files, links and course of a release continue the copies that this release stored, whatever trace version is written now.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { versionOf } from '../addons/classroom/learn/model/course.ts';
import { readTrace, writeTrace } from '../core/trace/trace-file.ts';
import { unwrapOrReject } from '../runtime/host/rejected-error.ts';
import { resetBrowserProfile } from '../ui/state/persistence/storage-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from './browser-testing.ts';
import { loadReleasedProfile } from './released-profile-testing.ts';
import { questionKeyOf } from '../core/documents/question-key.ts';

/** `e2e/releases/record-release.spec.ts` has recorded these folders, and did the work that the tests expect. */
const RECORDS_FOLDER = 'e2e/releases/testdata';
const RELEASES = readdirSync(RECORDS_FOLDER).filter((release) => existsSync(`${RECORDS_FOLDER}/${release}/received`));

interface CourseJson {
  readonly id: string;
  readonly items: readonly { readonly id: string; readonly kind: string; readonly text: string }[];
}

/** Returns a trace as this release would save it. */
function saveAgain(trace: string): string {
  const { run, digests } = unwrapOrReject(readTrace(trace));
  return writeTrace(run, digests);
}

const CASES = RELEASES.flatMap((release) => [[release, 'backup'] as const, [release, 'profile'] as const]);

describe.each(CASES)('with the work of release %s from its %s', (release, source) => {
  const read = (name: string): string => readFileSync(`${RECORDS_FOLDER}/${release}/${name}`, 'utf8');
  const course = JSON.parse(read('course.json')) as CourseJson;
  const publish = (published: CourseJson): void => void vi.stubGlobal('fetch', async () => Response.json(published));
  let browser: Browser;

  beforeAll(async () => {
    resetBrowserProfile();
    if (source === 'profile') await loadReleasedProfile(release);
    document.head.innerHTML = `<meta name="synod-course" content="Course" data-id="${course.id}">`;
    publish(course);
    browser = await restartBrowser();
    if (source === 'backup') await browser.openFile(readFileSync(`src/features/runs/state/testdata/backup-${release}.json`, 'utf8'));
  });

  afterAll(async () => {
    await quitBrowser();
    vi.unstubAllGlobals();
  });

  async function listCopies(): Promise<readonly string[]> {
    const runs = (await browser.engine.request('runs')).filter(({ title }) => title !== 'First visit');
    return [...runs, ...browser.listStoredLectures()].map(({ id }) => id).sort();
  }

  /** Fails if `open` adds or replaces a run or a lecture, or offers an update. */
  async function expectCopy(open: () => Promise<unknown>, expected: object, answers: readonly number[] = []): Promise<void> {
    const before = await listCopies();
    const other = (await browser.engine.request('runs')).find(({ title }) => title === 'My scenario')!;
    await browser.openStoredRun(other.id, other.title);
    const stop = browser.useUpdatePrompt.subscribe(({ question }) => question?.answer('cancel'));
    await open().finally(stop);
    expect(browser.run()).toMatchObject(expected);
    expect(await listCopies()).toEqual(before);
    const questions = browser.run().bookmarks.filter(({ question }) => question !== undefined);
    await expect.poll(() => questions.flatMap((each) => browser.getBookmarkResponses()[questionKeyOf(each)] ?? [])).toEqual(answers);
  }

  describe.each([
    ['file-run', '.synod', { title: 'Sent as a file', notes: 'My note on “Sent as a file”.' }, [0]],
    ['link-run', '.synod', { title: 'Sent as a link', notes: 'My note on “Sent as a link”.' }, [0]],
    ['assignment', '.synod', { student: 'ben@example.edu', author: 'Ben Okafor', notes: 'The answer of Ben.' }, []],
    ['lecture', '.synod-lecture.json', { title: 'Sent in parts 1' }, [0]],
  ])('the received %s', (name, extension, expected, answers) => {
    const file = read(`received/${name}${extension}`);

    it('continues from its file', () => expectCopy(() => browser.openFile(file), expected, answers));

    it('continues from its link', () => expectCopy(() => browser.follow(read(`received/${name}-link.txt`).trim()), expected, answers));

    it('continues from its file after this release has saved it again', () => {
      const lecture = name === 'lecture' ? (JSON.parse(file) as { readonly parts: readonly string[] }) : null;
      const text = lecture === null ? saveAgain(file) : JSON.stringify({ ...lecture, parts: lecture.parts.map(saveAgain) });
      return expectCopy(() => browser.openFile(text), expected, answers);
    });
  });

  it('opens the user’s own lecture from the file that the release saved', async () => {
    const before = await listCopies();
    await browser.openFile(read('own-lecture.synod-lecture.json'));
    expect(browser.useOpenLecture.getState().lecture?.title).toBe('My week 3');
    expect(await listCopies()).toEqual(before);
  });

  it.each([
    ['as it was published', (text: string) => text],
    ['after this release has published it again', saveAgain],
  ])('continues the course %s', async (_, rewrite) => {
    const items = course.items.map((item) => (item.kind === 'Lesson' ? item : { ...item, text: rewrite(item.text) }));
    // The first item is a file of an earlier release, so only a comparison of the runs shows that it is unchanged.
    expect(items.slice(1).map(versionOf)).toEqual(course.items.slice(1).map(versionOf));
    publish({ ...course, items });
    await expectCopy(() => browser.follow('course=lecture'), { title: 'Why one phase is not enough' }, [0]);
    await expectCopy(() => browser.follow('course=week-1'), { notes: 'My note on “Published in parts”.' }, [0]);
    await expectCopy(() => browser.follow('course=homework'), { author: 'Ada', notes: 'It has the highest ballot.' });
    expect(browser.useRunState.getState().notices.map(({ id }) => id)).not.toContain('correction');
  });
});
