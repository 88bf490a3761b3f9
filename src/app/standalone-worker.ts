// Worker entry point of the standalone page. The worker's name selects a background job or the engine with non-persistent storage, so the
// page embeds the simulator only once.
import { openEphemeralLibrary } from '../runtime/storage/ephemeral-library.ts';
import { serveExports } from '../features/export/job/export.ts';
import { makeExploreHandler } from '../features/explore/job/explore.ts';
import { makeGradingHandler } from '../features/homework/job/grading.ts';
import { makeMeasureHandler } from '../features/sweep/job/sweep.ts';
import { makeSearchHandler } from '../features/search/job/search.ts';
import { serveBackgroundJob } from '../runtime/jobs/serve-job.ts';
import { serveEngine } from '../runtime/host/serve-engine.ts';
import { makeWhatIfHandler } from '../features/what-if/job/what-if.ts';

if (self.name === 'synod search') serveBackgroundJob(makeSearchHandler);
else if (self.name === 'synod export') serveExports();
else if (self.name === 'synod measure') serveBackgroundJob(makeMeasureHandler);
else if (self.name === 'synod explore') serveBackgroundJob(makeExploreHandler);
else if (self.name === 'synod grade') serveBackgroundJob(makeGradingHandler);
else if (self.name === 'synod what if') serveBackgroundJob(makeWhatIfHandler);
else serveEngine(openEphemeralLibrary);
