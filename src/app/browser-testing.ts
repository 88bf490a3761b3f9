// Starts the page's state and its engine without rendering. A restart keeps only the browser's storage: the modules and the tab are new.
import { expect, vi } from 'vitest';
import { parseFragment } from '../base/index.ts';
import { makeHost } from '../runtime/host/host.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';
// After a restart, the host would import a new copy of this module, which registers its handlers with another host.
import '../runtime/host/second-stage.ts';
import { openBrowserRunLibrary } from '../runtime/storage/browser.ts';
import { mayHaveStoredRuns } from '../runtime/storage/store-names.ts';
import { openNewTab } from '../ui/state/persistence/storage-testing.ts';
import type * as Router from './router.ts';
import type * as UrlSync from './url-sync.ts';
import type * as UpdatePrompt from '../ui/state/documents/update-prompt.ts';
import type * as Copies from '../ui/state/documents/copies.ts';
import type * as StoredRuns from '../features/runs/state/stored-runs.ts';
import type * as Content from '../ui/state/content/content.ts';
import type * as Connect from '../ui/state/engine/connect.ts';
import type * as EngineClient from '../ui/state/engine/engine-client.ts';
import type * as RunState from '../ui/state/engine/run-state.ts';
import type * as EditLecture from '../ui/state/lecture/edit-lecture.ts';
import type * as FollowStoredLecture from '../ui/state/lecture/follow-stored-lecture.ts';
import type * as LectureParts from '../ui/state/lecture/lecture-parts.ts';
import type * as OpenLecture from '../ui/state/lecture/open-lecture.ts';
import type * as Responses from '../ui/state/lecture/responses.ts';
import type * as StoredLectures from '../ui/state/lecture/stored-lectures.ts';
import type * as DiscardRun from '../ui/state/runs/discard-run.ts';
import type * as OpenFile from '../ui/state/runs/open-file.ts';
import type * as OpenRun from '../ui/state/runs/open-run.ts';
import type * as TabState from '../ui/state/runs/tab-state.ts';
import type * as ShareLink from '../ui/state/sharing/share-link.ts';
import type * as UiState from '../ui/state/ui-state.ts';

type PageModules = typeof Router &
  typeof UrlSync &
  typeof UpdatePrompt &
  typeof Copies &
  typeof StoredRuns &
  typeof Content &
  typeof Connect &
  typeof EngineClient &
  typeof RunState &
  typeof EditLecture &
  typeof FollowStoredLecture &
  typeof LectureParts &
  typeof OpenLecture &
  typeof Responses &
  typeof StoredLectures &
  typeof DiscardRun &
  typeof OpenFile &
  typeof OpenRun &
  typeof TabState &
  typeof ShareLink &
  typeof UiState;

export type Browser = PageModules & {
  readonly run: () => RunViewModel;
  readonly notice: () => RunState.PageNotice | undefined;
  readonly titles: () => Promise<string[]>;
  readonly follow: (address: string) => ReturnType<PageModules['navigate']>;
  /** Fails unless the page asks for exactly this choice. */
  readonly openFile: (text: string, choice?: UpdatePrompt.UpdateChoice) => Promise<void>;
  readonly write: (notes: string, title?: string) => Promise<null>;
  readonly workAndPlace: () => Promise<WorkAndPlace>;
};

interface WorkAndPlace extends Pick<RunViewModel, 'id' | 'notes' | 'acts'> {
  readonly branch: number;
  readonly event: number;
  readonly step: readonly (number | undefined)[];
  readonly digest: string;
}

/** `unanswered` gets the IDs of the requests that the worker is processing. */
function makeWorker(unanswered: Set<number>): EngineClient.WorkerLike {
  let isAlive = true;
  const host = makeHost({
    openLibrary: openBrowserRunLibrary,
    post(data) {
      if (data.type === 'reply') unanswered.delete(data.id);
      worker.onmessage?.({ data } as MessageEvent);
    },
    now: () => 0,
    sleep: () => new Promise((resolve) => setImmediate(resolve)),
    failed: (error) => expect.unreachable(String(error)),
  });
  const worker: EngineClient.WorkerLike = {
    postMessage: (message) =>
      void setImmediate(() => {
        if (!isAlive) return;
        unanswered.add((message as { readonly id: number }).id);
        host.receive(message);
      }),
    terminate: () => void (isAlive = false),
    onmessage: null,
    onerror: null,
  };
  return worker;
}

let quit: () => Promise<void> = () => Promise.resolve();

export const quitBrowser = (): Promise<void> => quit();

export async function restartBrowser(): Promise<Browser> {
  await quit();
  openNewTab();
  vi.resetModules();
  await import('../protocols/register/all.ts');
  const jobs = await import('./jobs.ts');
  (await import('../runtime/jobs/testing.ts')).serveJobsInProcess({ ...jobs.WORKER_JOB_LOADERS, ...jobs.STORAGE_JOB_LOADERS });
  const modules = {
    ...(await import('./router.ts')),
    ...(await import('./url-sync.ts')),
    ...(await import('../ui/state/documents/update-prompt.ts')),
    ...(await import('../ui/state/documents/copies.ts')),
    ...(await import('../features/runs/state/stored-runs.ts')),
    ...(await import('../ui/state/content/content.ts')),
    ...(await import('../ui/state/engine/connect.ts')),
    ...(await import('../ui/state/engine/engine-client.ts')),
    ...(await import('../ui/state/engine/run-state.ts')),
    ...(await import('../ui/state/lecture/edit-lecture.ts')),
    ...(await import('../ui/state/lecture/follow-stored-lecture.ts')),
    ...(await import('../ui/state/lecture/lecture-parts.ts')),
    ...(await import('../ui/state/lecture/open-lecture.ts')),
    ...(await import('../ui/state/lecture/responses.ts')),
    ...(await import('../ui/state/lecture/stored-lectures.ts')),
    ...(await import('../ui/state/runs/discard-run.ts')),
    ...(await import('../ui/state/runs/open-file.ts')),
    ...(await import('../ui/state/runs/open-run.ts')),
    ...(await import('../ui/state/runs/tab-state.ts')),
    ...(await import('../ui/state/sharing/share-link.ts')),
    ...(await import('../ui/state/ui-state.ts')),
  };
  const { engine, useRunState, contentStore } = modules;
  await (await import('./features.ts')).startFeatures(mayHaveStoredRuns());
  const unanswered = new Set<number>();
  await modules.connectEngine(() => makeWorker(unanswered), { title: 'First visit', scenario: 'cluster 3' });
  await engine.request('digest');
  const run = (): RunViewModel => useRunState.getState().run!;
  quit = async () => {
    quit = () => Promise.resolve();
    await engine.request('digest');
    modules.rememberLeftRun(run(), true);
    engine.end();
    // Unlike a real worker, this one finishes its requests, and would open their databases in the next profile.
    while (unanswered.size > 0) await new Promise((resolve) => setImmediate(resolve));
    await contentStore.sync();
  };
  return {
    ...modules,
    run,
    notice: () => useRunState.getState().notices.at(-1),
    titles: async () => (await engine.request('runs')).map(({ title }) => title).filter((title) => title !== 'First visit'),
    follow: (address: string) => modules.navigate(parseFragment(address)),
    async openFile(text: string, choice?: UpdatePrompt.UpdateChoice): Promise<void> {
      let wasAsked = false;
      const stop = modules.useUpdatePrompt.subscribe(({ question }) => {
        wasAsked ||= question !== null;
        question?.answer(choice ?? 'cancel');
      });
      const { ok } = await modules.openTraceFile(new File([text], 'file'));
      stop();
      expect({ wasAsked, ok }).toEqual({ wasAsked: choice !== undefined, ok: choice !== 'cancel' });
    },
    write: (notes: string, title = run().title) => engine.request('about', { title, author: 'Ada', notes }),
    async workAndPlace() {
      const { digest, event } = await engine.request('digest');
      const { id, notes, acts, branches } = run();
      const step = useRunState.getState().frame!.board?.step;
      return { id, notes, acts, branch: branches.find(({ current }) => current)!.id, event, step: [step?.event, step?.index], digest };
    },
  };
}
