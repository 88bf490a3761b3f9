// Entry point of the model checker worker.
import { makeExplore } from './explore.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeExplore);
