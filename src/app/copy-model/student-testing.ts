// The student's side of the model test: operates the real page, and describes what it stores.
import { expect, vi } from 'vitest';
import type { RunWithoutDisks } from '../../runtime/storage/run-content.ts';
import { openBrowserRunLibrary } from '../../runtime/storage/browser.ts';
import { parseAssignment } from '../../core/scenario/assignment.ts';
import { questionKeyOf } from '../../core/documents/question-key.ts';
import { startProfile, type LoggedWrite } from '../../ui/state/persistence/write-log-testing.ts';
import { quitBrowser, restartBrowser, type Browser } from '../browser-testing.ts';
import { hasWork, type Arrival, type Place, type Profile, type RunCopy } from './model-testing.ts';

/** What the user can see of a stored run. */
interface RunView {
  readonly title: string;
  /** The teacher's texts, and the seed of the starting run. */
  readonly content: string;
  readonly student: string | undefined;
  readonly work: readonly string[];
  readonly answer: number | undefined;
  readonly isCalledModified: boolean;
}

export interface SeenRun {
  /** The part of the ID that is the same at every path. */
  readonly id: string;
  readonly view: RunView;
  readonly awaitsUpdate: boolean;
  readonly hasPlace: boolean;
}

export function viewOfCopy(run: RunCopy): RunView {
  const { content, work, student } = run;
  return {
    title: (work.title ?? content.title) + (run.suffix ?? ''),
    content: `${content.caption}, ${content.question}, ${content.explanation}, ${content.start + 1}`,
    student,
    work: [work.note, work.name, work.code, ...(work.actions ?? [])].filter((each) => each !== undefined).sort(),
    answer: run.answers[content.question],
    isCalledModified: hasWork(run),
  };
}

function viewOfRun(run: RunWithoutDisks, answers: Readonly<Partial<Record<string, unknown>>>, isCalledModified: boolean): RunView {
  const [first, second] = run.bookmarks;
  const texts = parseAssignment(first!.text)?.question ?? `${first!.title}, ${second!.question!.ask}, ${second!.question!.why}`;
  const actions = new Set(JSON.stringify([...run.journal.values()]).match(/act\d+/g));
  return {
    title: run.title,
    content: `${texts}, ${run.header.config.seed}`,
    student: run.header.student,
    work: [run.notes, run.author, run.submittedCode ?? '', ...actions].filter((each) => each !== '').sort(),
    answer: second && (answers[questionKeyOf(second)] as number | undefined),
    isCalledModified,
  };
}

const NOTICES = {
  'It has your work from an earlier visit.': 'your work',
  'That link or file has an earlier version.': 'earlier version',
};

const withoutSite = (id: string): string => id.split(' ').at(-1)!;

export class Student {
  page!: Browser;
  log: readonly LoggedWrite[] = [];
  said: Profile['said'] = [];

  /** Starts a browser whose profile has had these writes, or else all writes so far. */
  async restart(writes?: readonly LoggedWrite[], path = location.pathname): Promise<void> {
    await quitBrowser();
    history.replaceState(null, '', path);
    this.log = await startProfile(writes ?? this.log);
    this.page = await restartBrowser();
    await this.settle();
  }

  /** Waits until the page has nothing left to do. */
  async settle(): Promise<void> {
    const { waitForActions } = await import('../../ui/state/playback/transitions.ts');
    for (let [round, length] = [0, -1]; length !== this.log.length; round++) {
      expect(round, 'the rounds in which the page has stored something').toBeLessThan(50);
      length = this.log.length;
      await waitForActions();
      await vi.dynamicImportSettled();
      await this.page.engine.request('digest');
      await this.page.contentStore.sync();
    }
  }

  /** Answers the question that `open` may ask, and records what the page says. */
  async receive(open: () => Promise<unknown>, { choice, wantsNewCopy }: Arrival): Promise<void> {
    const stop = this.page.useUpdatePrompt.subscribe(({ question }) => {
      if (question !== null) this.said.push('question');
      question?.answer(choice);
    });
    await open();
    await this.settle();
    stop();
    const notice = this.page.useRunState.getState().notices.find(({ text }) => text in NOTICES);
    if (notice === undefined) return;
    this.said.push(NOTICES[notice.text as keyof typeof NOTICES] as Profile['said'][number]);
    if (wantsNewCopy) notice.action!.run();
  }

  async restore(backup: File): Promise<void> {
    await this.page.openTraceFile(backup);
    await this.settle();
    const { title, text } = this.page.useRunState.getState().notices.find(({ id }) => id === 'backup')!;
    expect(title, text).toBe('The backup was restored');
  }

  /** Resolves to whether the start has completed a restore. It has none to complete if the kill came before the file was stored. */
  async waitForRestore(): Promise<boolean> {
    const { contentStore, currentSite, useRunState } = this.page;
    await vi.waitFor(() => expect(contentStore.items.get(`restoring/${currentSite()}`) ?? null).toBeNull(), 20_000);
    await this.settle();
    return useRunState.getState().notices.some(({ title }) => title === 'The backup was restored');
  }

  listErrors(): unknown[] {
    return this.page.useRunState.getState().notices.filter(({ tone }) => tone === 'error');
  }

  async move(to: 'next' | 'previous' | 'play'): Promise<unknown> {
    const { engine, run } = this.page;
    return to === 'play'
      ? engine.request('run-until', { condition: `event ${run().tipEvent + 5}`, speed: null })
      : engine.request('show-step', { to });
  }

  async answer(option: number): Promise<void> {
    this.page.respondToBookmark(this.page.run().bookmarks[1]!, option);
  }

  async openFromList(id: string): Promise<void> {
    const run = (await this.page.engine.request('runs')).find((each) => withoutSite(each.id) === id);
    expect(run, 'the run to open').toBeDefined();
    await this.page.openRunFromList(run!);
    await this.settle();
  }

  get openId(): string {
    return withoutSite(this.page.run().id);
  }

  async readPlace(): Promise<Place> {
    const { event, digest } = await this.page.workAndPlace();
    return { event, digest };
  }

  /** Lists the document's runs as My runs does. The open run has the answers that the page displays. */
  async listRuns(): Promise<SeenRun[]> {
    const { page } = this;
    await page.refreshStoredRuns();
    const { runs } = page.useStoredRuns.getState();
    const { findLastPosition } = await import('../../ui/state/runs/last-position.ts');
    const { describeRunStatus } = await import('../../features/runs/ui/describe-stored-run.ts');
    const seen: SeenRun[] = [];
    for (const entry of runs!) {
      const run = await openBrowserRunLibrary(page.currentSite()).read(entry.id);
      if (run?.title === 'First visit') continue;
      expect(run, `the run “${entry.title}” in My runs`).not.toBeNull();
      const copy = page.findCopy(entry.id);
      const answers = entry.id === page.run().id ? page.getBookmarkResponses() : (copy?.answers ?? {});
      const isCalledModified = describeRunStatus(entry, '', true).startsWith('Modified');
      const view = viewOfRun({ ...run!, title: entry.title }, answers, isCalledModified);
      seen.push({
        id: withoutSite(entry.id),
        view,
        awaitsUpdate: copy?.update !== undefined,
        hasPlace: findLastPosition(entry.id) !== null,
      });
    }
    return seen;
  }

  listLectures(): string[] {
    return this.page.listStoredLectures().map(({ title, parts }) => [title, ...parts.map(withoutSite)].join(' '));
  }
}

const loadPlayer = () => import('../../addons/classroom/lessons/state/player.ts');

/** Shows each stored lesson to the model as a run. */
export class LessonStudent extends Student {
  override async move(to: 'next' | 'previous' | 'play'): Promise<void> {
    const { findLessonById, openLinkedLessonStop } = await loadPlayer();
    await openLinkedLessonStop(findLessonById(this.openId)!, ['previous', 'next', 'play'].indexOf(to));
  }

  override async answer(option: number): Promise<void> {
    const { findLessonById, answerLessonQuestion } = await loadPlayer();
    await this.move('play');
    answerLessonQuestion(findLessonById(this.openId)!, option);
  }

  override async openFromList(id: string): Promise<void> {
    const { findLessonById, resumeLesson } = await loadPlayer();
    await resumeLesson(findLessonById(id)!);
    await this.settle();
  }

  override get openId(): string {
    return this.page.useUiState.getState().lesson;
  }

  override async readPlace(): Promise<Place> {
    return { event: (await loadPlayer()).useLesson.getState().stop };
  }

  override async listRuns(): Promise<SeenRun[]> {
    const { getItems } = await import('../../ui/state/content/item-access.ts');
    const { listLessonWork } = await import('../../addons/classroom/lessons/state/lesson-work.ts');
    const runs = (await this.page.engine.request('runs')).map(({ id }) => id);
    for (const run of runs) expect(await this.page.readWork(run), 'the work on a lesson’s run').toEqual([]);
    const rankOf = (id: string): number => [...runs, getItems('position')[id]?.run].indexOf(getItems('position')[id]?.run);
    const lessons = Object.entries(getItems('lesson')).sort(([a, x], [b, y]) => rankOf(a) - rankOf(b) || y.created! - x.created!);
    return lessons.map(([id, { text }]) => {
      const [, title, caption, seed, question, explanation] = /^# (.*?)$.*First\s+(.*?)$.*seed=(\d+).*Question: (.*?)$.*> (.*?)$/ms.exec(
        text,
      )!;
      const content = [caption, question, explanation, seed].join(', ');
      const [answer, isCalledModified] = [getItems('progress')[id]?.answers[2], listLessonWork({ id, text }).length > 0];
      const view = { title: title!, content, student: undefined, work: [], answer, isCalledModified };
      return { id, view, awaitsUpdate: false, hasPlace: true };
    });
  }
}
