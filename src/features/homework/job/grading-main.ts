// The entry of the worker that grades.
import { makeGrading } from './grading.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeGrading);
