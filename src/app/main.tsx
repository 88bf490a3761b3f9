// App entry point. Renders the page and starts the engine, which resumes the stored run or plays the default scenario.
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/jetbrains-mono/wght.css';
import { isProjectorPage } from '../ui/state/standalone.ts';
import { connectEngine } from '../ui/state/connect.ts';
import { watchPageLifecycle } from '../ui/state/page-lifecycle.ts';
import { enableOfflineCache } from '../ui/state/offline.ts';
import { watchOtherTabs } from '../ui/state/other-tabs.ts';
import { reportLoadError } from '../ui/state/run-state.ts';
import { watchStoragePersistence } from '../ui/state/storage-persistence.ts';
import { JOB_WORKER_NAME } from '../runtime/jobs/job.ts';
import { setJobWorkerFactory } from '../runtime/jobs/run-job.ts';
import { markStartupComplete } from './console.ts';
import { renderApp } from './render-app.tsx';
import { startAutoplay } from './autoplay.ts';
import { startFeatures } from './features.ts';
import { useUiState } from '../ui/state/ui-state.ts';

const makeWorker = (name: string): Worker => new Worker(new URL('./main-worker.ts', import.meta.url), { type: 'module', name });

/** If no run is stored, opens the trace file text `trace` at its last event. */
async function startEngine(trace: string | null = null): Promise<void> {
  watchPageLifecycle();
  watchOtherTabs();
  watchStoragePersistence(async () => (await import('../features/runs/state/backup.ts')).backUpEverything());
  const featuresStarted = startFeatures();
  // Loaded lazily, because the first render needs neither the scenarios nor the router.
  const [{ DEFAULT_SCENARIO, GUIDED_SCENARIO }, { startRouter }] = await Promise.all([
    import('../core/scenario/worlds.ts'),
    import('./router.ts'),
  ]);
  const { title, text } = useUiState.getState().view === 'guided' ? GUIDED_SCENARIO : DEFAULT_SCENARIO;
  await connectEngine(() => makeWorker('synod engine'), {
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

// Vite fires this event for every dynamic import that fails in the page.
window.addEventListener('vite:preloadError', ({ payload }) => reportLoadError(payload));
setJobWorkerFactory(() => makeWorker(JOB_WORKER_NAME), reportLoadError);
renderApp();
if (isProjectorPage) void import('./projector.ts').then(({ runProjectorWindow }) => runProjectorWindow(startEngine));
else void startEngine();
