// The entry of the worker that exports. Wiring only.
import { serveExports } from './serve-exports.ts';

serveExports();
