// Entry point of the what-if worker.
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';
import { makeWhatIf } from './what-if.ts';

serveBeside(makeWhatIf);
