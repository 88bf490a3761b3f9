// App entry point. Renders the page and starts the engine, which resumes the stored run or plays the default scenario.
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/jetbrains-mono/wght.css';
import { opensAsProjector } from '../ui/state/alone.ts';
import { connectEngine } from '../ui/state/connect.ts';
import type { WorkerLike } from '../ui/state/engine.ts';
import { watchLeaving } from '../ui/state/leaving.ts';
import { keepFiles } from '../ui/state/offline.ts';
import { watchOthers } from '../ui/state/others.ts';
import { hearProjector } from '../features/lecture/state/hear-projector.ts';
import { watchPromise } from '../ui/state/promise.ts';
import { worksWith } from '../ui/state/side-workers.ts';
import { followAddress } from './address.ts';
import { markStarted } from './console.ts';
import { drawPage } from './draw.tsx';
import { playOnStart } from './playing.ts';

const makeWorker = (): WorkerLike => new Worker(new URL('./engine-worker.ts', import.meta.url), { type: 'module', name: 'synod engine' });

/** `trace` is opened at its end if there is no stored run. */
async function startEngine(trace: string | null = null): Promise<void> {
  watchLeaving();
  watchOthers();
  watchPromise();
  hearProjector();
  // Loaded lazily, because the first render does not need these modules.
  const [{ DEFAULT_WORLD }, { startContent }] = await Promise.all([
    import('../core/scenario/worlds.ts'),
    import('../features/lessons/state/content.ts'),
  ]);
  const contentLoaded = startContent();
  await connectEngine(makeWorker, {
    title: DEFAULT_WORLD.title,
    scenario: DEFAULT_WORLD.text,
    ...(trace === null ? {} : { trace: { name: 'The run of the lecture', text: trace, event: null } }),
  });
  await contentLoaded;
  const elsewhere = await followAddress();
  await playOnStart(elsewhere);
  markStarted();
  await keepFiles();
}

worksWith({
  search: () => new Worker(new URL('../features/search/job/search-main.ts', import.meta.url), { type: 'module', name: 'synod search' }),
  export: () => new Worker(new URL('../features/export/job/exporter.ts', import.meta.url), { type: 'module', name: 'synod export' }),
  measure: () => new Worker(new URL('../features/sweep/job/measure-main.ts', import.meta.url), { type: 'module', name: 'synod measure' }),
  rescue: () => new Worker(new URL('../features/runs/job/rescue.ts', import.meta.url), { type: 'module', name: 'synod rescue' }),
  explore: () => new Worker(new URL('../features/explore/job/explore-main.ts', import.meta.url), { type: 'module', name: 'synod explore' }),
  grade: () => new Worker(new URL('../features/homework/job/grading-main.ts', import.meta.url), { type: 'module', name: 'synod grade' }),
  whatIf: () => new Worker(new URL('../features/what-if/job/what-if-main.ts', import.meta.url), { type: 'module', name: 'synod what if' }),
});
drawPage();
if (opensAsProjector) void import('./projector.ts').then(({ beProjector }) => beProjector(startEngine));
else void startEngine();
