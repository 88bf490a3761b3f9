// Entry point of the measurement worker.
import { makeMeasureHandler } from './sweep.ts';
import { serveBackgroundJob } from '../../../runtime/jobs/serve-job.ts';

serveBackgroundJob(makeMeasureHandler);
