// Entry point of the export worker.
import { serveExports } from './serve-exports.ts';

serveExports();
