// The entry of the worker that measures.
import { makeMeasure } from './measure.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeMeasure);
