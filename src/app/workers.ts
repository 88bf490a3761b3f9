// Creates the page's workers. Importing this module starts the engine's worker, so that the worker and the page download at the same time.
import type { EngineWorkerMessage } from '../runtime/host/protocol.ts';
import { isProjectorPage } from '../ui/state/sharing/standalone.ts';

export interface PageWorkers {
  readonly makeWorker: (name: string) => Worker;
  readonly makeEngineWorker: () => Worker;
  /** Resolves when the download of the engine's second stage has ended, to whether it succeeded. */
  readonly workerSecondStage: Promise<boolean>;
}

const ENGINE_WORKER_NAME = 'synod engine';

const makeWorker = (name: string): Worker => new Worker(new URL('./main-worker.ts', import.meta.url), { type: 'module', name });

let earlyWorker = isProjectorPage ? null : makeWorker(ENGINE_WORKER_NAME);
// The engine client would miss an error that occurs before it listens, so it gets a new worker instead.
earlyWorker?.addEventListener('error', () => (earlyWorker = null));

// On a slow network, the text font would delay the engine's script. It downloads afterwards, while the engine starts.
if (earlyWorker !== null) {
  const { style } = document.documentElement;
  style.setProperty('--font', '"Scaled Arial", "Scaled DejaVu", system-ui, sans-serif');
  const applyFont = (): void => void style.removeProperty('--font');
  // Applying the font before it has arrived would lay out the page once more, in a fallback font.
  // The font has one file per alphabet. Passing 'a' loads only the Latin file; without that argument, `load` fetches every file.
  const loadFont = (): void => void document.fonts.load('1em "Inter Variable"', 'a').then(applyFont, applyFont);
  for (const type of ['message', 'error']) earlyWorker.addEventListener(type, loadFont, { once: true });
}

let onSecondStageEnd: (isLoaded: boolean) => void;
const workerSecondStage = new Promise<boolean>((resolve) => (onSecondStageEnd = resolve));

function makeEngineWorker(): Worker {
  const worker = earlyWorker ?? makeWorker(ENGINE_WORKER_NAME);
  earlyWorker = null;
  worker.addEventListener('message', ({ data }: MessageEvent<EngineWorkerMessage>) => {
    if (data.type === 'second-stage') onSecondStageEnd(data.isLoaded);
  });
  return worker;
}

export const PAGE_WORKERS: PageWorkers = { makeWorker, makeEngineWorker, workerSecondStage };
