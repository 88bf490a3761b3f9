// Entry point of the export worker.
import { serveExports } from './export.ts';

serveExports();
