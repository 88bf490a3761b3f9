// The entry of the explorer's worker.
import { makeExplore } from './explore.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeExplore);
