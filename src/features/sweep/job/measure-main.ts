// Entry point of the measurement worker.
import { makeMeasureHandler } from './measure.ts';
import { serveBackgroundJob } from '../../../runtime/jobs/serve-job.ts';

serveBackgroundJob(makeMeasureHandler);
