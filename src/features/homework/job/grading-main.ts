// Entry point of the grading worker.
import { makeGradingHandler } from './grading.ts';
import { serveBackgroundJob } from '../../../runtime/jobs/serve-job.ts';

serveBackgroundJob(makeGradingHandler);
