// Start-up: fonts, styles, the page, the engine. What is stored is resumed; where nothing is, the first ready world begins and plays.
//   main → connectEngine → worker: start → resume or fallback → play → frames
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/jetbrains-mono/wght.css';
import { opensAsProjector } from '../state/alone.ts';
import { connectEngine } from '../state/connect.ts';
import type { WorkerLike } from '../state/engine.ts';
import { watchLeaving } from '../state/leaving.ts';
import { keepFiles } from '../state/offline.ts';
import { watchOthers } from '../state/others.ts';
import { hearProjector } from '../state/hear-projector.ts';
import { watchPromise } from '../state/promise.ts';
import { worksWith } from '../state/side-workers.ts';
import { followAddress } from './address.ts';
import { markStarted } from './console.ts';
import { drawPage } from './draw.tsx';
import { playOnStart } from './playing.ts';

const makeWorker = (): WorkerLike => new Worker(new URL('../worker/main.ts', import.meta.url), { type: 'module', name: 'synod engine' });

/** `trace`: the run to begin with where none is kept, at its end. */
async function startEngine(trace: string | null = null): Promise<void> {
  watchLeaving();
  watchOthers();
  watchPromise();
  hearProjector();
  // Not needed to draw the page, so not part of what is loaded first.
  const [{ DEFAULT_WORLD }, { startContent }] = await Promise.all([import('../scenario/worlds.ts'), import('../state/content.ts')]);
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
  search: () => new Worker(new URL('../worker/search-main.ts', import.meta.url), { type: 'module', name: 'synod search' }),
  export: () => new Worker(new URL('../worker/exporter.ts', import.meta.url), { type: 'module', name: 'synod export' }),
  measure: () => new Worker(new URL('../worker/measure-main.ts', import.meta.url), { type: 'module', name: 'synod measure' }),
  rescue: () => new Worker(new URL('../worker/rescue.ts', import.meta.url), { type: 'module', name: 'synod rescue' }),
  explore: () => new Worker(new URL('../worker/explore-main.ts', import.meta.url), { type: 'module', name: 'synod explore' }),
  grade: () => new Worker(new URL('../worker/grading-main.ts', import.meta.url), { type: 'module', name: 'synod grade' }),
  whatIf: () => new Worker(new URL('../worker/what-if-main.ts', import.meta.url), { type: 'module', name: 'synod what if' }),
});
drawPage();
if (opensAsProjector) void import('./projector.ts').then(({ beProjector }) => beProjector(startEngine));
else void startEngine();
