// Starts the page's state and its engine without rendering. A restart keeps only the browser's storage: the modules and the tab are new.
import { expect, vi } from 'vitest';
import type { UpdateChoice } from '../addons/classroom/learn/state/update-prompt.ts';
import { parseFragment } from '../base/index.ts';
import { makeHost } from '../runtime/host/host.ts';
import type { RunViewModel } from '../runtime/host/protocol.ts';
// After a restart, the host would import a new copy of this module, which registers its handlers with another host.
import '../runtime/host/second-stage.ts';
import { openBrowserRunLibrary } from '../runtime/storage/browser.ts';
import type { WorkerLike } from '../ui/state/engine/engine-client.ts';
import { openNewTab } from '../ui/state/persistence/storage-testing.ts';

function makeWorker(): WorkerLike {
  let isAlive = true;
  const host = makeHost({
    openLibrary: openBrowserRunLibrary,
    post: (data) => worker.onmessage?.({ data } as MessageEvent),
    now: () => 0,
    sleep: () => new Promise((resolve) => setImmediate(resolve)),
    failed: (error) => expect.unreachable(String(error)),
  });
  const worker: WorkerLike = {
    postMessage: (message) => void setImmediate(() => isAlive && host.receive(message)),
    terminate: () => void (isAlive = false),
    onmessage: null,
    onerror: null,
  };
  return worker;
}

let quit: () => Promise<void> = () => Promise.resolve();

export const quitBrowser = (): Promise<void> => quit();

export async function restartBrowser() {
  await quit();
  openNewTab();
  vi.resetModules();
  await import('../protocols/register/all.ts');
  const jobs = await import('./jobs.ts');
  (await import('../runtime/jobs/testing.ts')).serveJobsInProcess({ ...jobs.WORKER_JOB_LOADERS, ...jobs.STORAGE_JOB_LOADERS });
  const modules = {
    ...(await import('./router.ts')),
    ...(await import('./url-sync.ts')),
    ...(await import('../addons/classroom/learn/state/update-prompt.ts')),
    ...(await import('../addons/classroom/lessons/state/run-origins.ts')),
    ...(await import('../features/runs/state/stored-runs.ts')),
    ...(await import('../ui/state/content/content.ts')),
    ...(await import('../ui/state/engine/connect.ts')),
    ...(await import('../ui/state/engine/engine-client.ts')),
    ...(await import('../ui/state/engine/run-state.ts')),
    ...(await import('../ui/state/lecture/edit-lecture.ts')),
    ...(await import('../ui/state/lecture/follow-stored-lecture.ts')),
    ...(await import('../ui/state/lecture/lecture-parts.ts')),
    ...(await import('../ui/state/lecture/open-lecture.ts')),
    ...(await import('../ui/state/lecture/open-question.ts')),
    ...(await import('../ui/state/lecture/stored-lectures.ts')),
    ...(await import('../ui/state/runs/discard-run.ts')),
    ...(await import('../ui/state/runs/open-file.ts')),
    ...(await import('../ui/state/runs/open-run.ts')),
    ...(await import('../ui/state/runs/tab-state.ts')),
    ...(await import('../ui/state/sharing/share-link.ts')),
    ...(await import('../ui/state/ui-state.ts')),
  };
  const { engine, useRunState, contentStore } = modules;
  await (await import('./features.ts')).startFeatures();
  await modules.connectEngine(makeWorker, { title: 'First visit', scenario: 'cluster 3' });
  await engine.request('digest');
  const run = (): RunViewModel => useRunState.getState().run!;
  quit = async () => {
    quit = () => Promise.resolve();
    await engine.request('digest');
    modules.rememberLeftRun(run(), true);
    engine.end();
    await contentStore.sync();
  };
  return {
    ...modules,
    run,
    notice: () => useRunState.getState().notices.at(-1),
    titles: async () => (await engine.request('runs')).map(({ title }) => title).filter((title) => title !== 'First visit'),
    follow: (address: string) => modules.navigate(parseFragment(address)),
    /** Fails unless the page asks for exactly this choice. */
    async openFile(text: string, choice?: UpdateChoice): Promise<void> {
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
export type Browser = Awaited<ReturnType<typeof restartBrowser>>;
