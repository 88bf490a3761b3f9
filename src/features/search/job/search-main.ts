// Entry point of the violation search worker.
import { makeSearch } from './search.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeSearch);
