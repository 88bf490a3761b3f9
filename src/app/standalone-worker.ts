// The worker's entry in a stand-alone page: the engine with a store that keeps nothing, or, by its name, what works beside the engine; so that the page
// holds the rules once.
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
