// Renders the page and starts the engine, which resumes the stored run or plays the default scenario.
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/jetbrains-mono/wght.css';
import type { Root } from 'react-dom/client';
import { isProjectorPage } from '../ui/state/standalone.ts';
import { connectEngine } from '../ui/state/connect.ts';
import { watchOtherTabs, watchPageLifecycle } from '../ui/state/tab-state.ts';
import { enableOfflineCache } from '../ui/state/offline.ts';
import { reportLoadError } from '../ui/state/run-state.ts';
import { watchStoragePersistence } from '../ui/state/storage-persistence.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { setJobWorkerFactory } from '../runtime/jobs/run-job.ts';
import { markStartupComplete } from './console.ts';
import { renderApp } from './render-app.tsx';
import { startAutoplay } from './autoplay.ts';
import { startFeatures } from './features.ts';
import { startRouter } from './router.ts';
import { DEFAULT_SCENARIO, GUIDED_SCENARIO } from '../core/scenario/first-visit-scenarios.ts';
import { useUiState } from '../ui/state/ui-state.ts';

/** If no run is stored, opens the trace file text `trace` at its last event. */
async function startEngine(makeWorker: () => Worker, trace: string | null): Promise<void> {
  watchPageLifecycle();
  watchOtherTabs();
  watchStoragePersistence(async () => (await import('../features/runs/state/backup.ts')).backUpEverything());
  const featuresStarted = startFeatures();
  const { title, text } = useUiState.getState().view === 'guided' ? GUIDED_SCENARIO : DEFAULT_SCENARIO;
  await connectEngine(makeWorker, {
    title,
    scenario: text,
    ...(trace === null ? {} : { trace: { name: 'The run of the lecture', text: trace, event: null } }),
  });
  await featuresStarted;
  const navigated = await startRouter();
  await startAutoplay(navigated);
  markStartupComplete();
  await enableOfflineCache();
}

export function startPage(root: Root, makeEngineWorker: () => Worker, makeWorker: (name: string) => Worker): void {
  const start = (trace: string | null = null): Promise<void> => startEngine(makeEngineWorker, trace);
  // Vite fires this event for every dynamic import that fails in the page.
  window.addEventListener('vite:preloadError', ({ payload }) => reportLoadError(payload));
  setJobWorkerFactory(() => makeWorker(JOB_WORKER_NAME), reportLoadError);
  renderApp(root);
  if (isProjectorPage) void import('./projector.ts').then(({ runProjectorWindow }) => runProjectorWindow(start));
  else void start();
}
