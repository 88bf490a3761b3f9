// Entry point of the grading worker.
import { makeGrading } from './grading.ts';
import { serveBeside } from '../../../runtime/jobs/serve-beside.ts';

serveBeside(makeGrading);
