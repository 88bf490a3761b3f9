// Entry point of the engine worker, using the browser's storage.
import { openBrowserLibrary } from '../runtime/storage/browser.ts';
import { serveEngine } from '../runtime/host/serve-engine.ts';

serveEngine(openBrowserLibrary);
