// Worker entry point of the standalone page. The worker's name selects a background job or the engine with non-persistent storage, so the
// page embeds the simulator only once.
import { openNothing } from '../runtime/storage/in-memory.ts';
import { serveExports } from '../features/export/job/serve-exports.ts';
import { makeExplore } from '../features/explore/job/explore.ts';
import { makeGrading } from '../features/homework/job/grading.ts';
import { makeMeasure } from '../features/sweep/job/measure.ts';
import { makeSearch } from '../features/search/job/search.ts';
import { serveBeside } from '../runtime/jobs/serve-beside.ts';
import { serve } from '../runtime/host/serve.ts';
import { makeWhatIf } from '../features/what-if/job/what-if.ts';

if (self.name === 'synod search') serveBeside(makeSearch);
else if (self.name === 'synod export') serveExports();
else if (self.name === 'synod measure') serveBeside(makeMeasure);
else if (self.name === 'synod explore') serveBeside(makeExplore);
else if (self.name === 'synod grade') serveBeside(makeGrading);
else if (self.name === 'synod what if') serveBeside(makeWhatIf);
else serve(openNothing);
