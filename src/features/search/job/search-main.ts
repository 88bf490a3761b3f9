// The entry of the search's worker.
import { makeSearch } from './search.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeSearch);
