// The entry of the worker that tells a story again.
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';
import { makeWhatIf } from './what-if.ts';

serveBeside(makeWhatIf);
