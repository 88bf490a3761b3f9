// Entry point of the measurement worker.
import { makeMeasure } from './measure.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeMeasure);
