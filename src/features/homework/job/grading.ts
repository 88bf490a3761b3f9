// Grades a class in a worker: reports the assignment, then each submission's grade.
import * as v from 'valibot';
import { canonicalJson } from '../../../base/json.ts';
import type { OutputChunk } from '../../../runtime/engines/engine.ts';
import { isChallenge } from '../../../core/scenario/challenge.ts';
import { validateWithSchema } from '../../../core/trace/schema.ts';
import { describeInput } from '../../../core/narration/describe-input.ts';
import { toLinearRun } from '../../../core/trace/exports/replay-events.ts';
import { readTrace, type TraceFile } from '../../../core/trace/trace-file.ts';
import { chooseAssignment, assignmentTextKey, type ChosenAssignment } from './grading-assignment.ts';
import type { GradingWorkerMessage, GradedSubmission, GradingCriteria, GradingRequest } from './grading-types.ts';
import { isRejectedError } from '../../../runtime/host/rejected-error.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import { findAssignmentInTrace, type GradingAssignment } from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';
import type { BackgroundJobHandler, BackgroundJobDeps } from '../../../runtime/jobs/serve-job.ts';

const PROGRESS_INTERVAL_MS = 150;
const MAX_DESCRIBED_ACTIONS = 12;
/**
 * Number of actions compared to detect copying. Students who act at the same named point share a timestamp, but rarely this many times in a
 * row.
 */
const FINGERPRINT_ACTIONS = 4;

const gradingRequestSchema = v.object({
  assignment: v.nullable(v.string()),
  handIns: v.array(
    v.object({ id: v.number(), name: v.string(), text: v.string(), student: v.string(), inArchive: v.exactOptional(v.boolean()) }),
  ),
}) as v.GenericSchema<unknown, GradingRequest>;

export const makeGradingHandler = (deps: BackgroundJobDeps<GradingWorkerMessage>): BackgroundJobHandler => ({
  receive: (message) => void gradeClass(deps, message).catch(deps.failed),
});

/** Grades all submissions and posts the results. Rejects only on an internal error. */
export async function gradeClass(deps: Omit<BackgroundJobDeps<GradingWorkerMessage>, 'failed'>, message: unknown): Promise<void> {
  const request = validateWithSchema(gradingRequestSchema, 'The hand-ins', message);
  if (!request.ok) return deps.post({ type: 'refused', error: request.error });
  let chosen: ChosenAssignment;
  try {
    chosen = await chooseAssignment(request.value);
  } catch (error) {
    if (!isRejectedError(error)) throw error;
    return deps.post({ type: 'refused', error: error.message });
  }
  const { assignment, assignmentIds } = chosen;
  deps.post({ type: 'assignment', ...chosen, assignment: toCriteria(assignment) });
  const grader = new SubmissionGrader(assignment);
  const queue = new SerialQueue(deps);
  const reportProgress = makeProgressReporter(deps);
  for (const { id, name, text } of request.value.handIns) {
    if (assignmentIds.includes(id) || isChallenge(text)) continue;
    const grade = await grader.grade({ name, text }, (work) => queue.drive(work, reportProgress));
    const file = readTrace(text);
    const summary = file.ok ? summarizeSubmission(file.value, assignment) : EMPTY_SUMMARY;
    deps.post({ type: 'graded', graded: { id, grade, ...summary } });
    await deps.sleep(0);
  }
  deps.post({ type: 'done' });
}

const toCriteria = ({ title, question, goals, by, notice = null }: GradingAssignment): GradingCriteria => ({
  title,
  question,
  goals,
  by,
  notice,
});

const EMPTY_SUMMARY: Omit<GradedSubmission, 'id' | 'grade'> = { answer: '', did: [], acts: '', firstActs: '', altered: false, tip: 0 };

function summarizeSubmission(file: TraceFile, assignment: GradingAssignment): typeof EMPTY_SUMMARY {
  const { run } = file;
  const own = findAssignmentInTrace(file);
  const { journal, events } = toLinearRun(run);
  // Skip the scripted inputs, which are not the student's actions.
  const acts = journal.slice(run.header.scripted ?? 0);
  return {
    protocol: run.header.config.protocol,
    answer: run.notes,
    did: acts.slice(0, MAX_DESCRIBED_ACTIONS).map((e) => describeInput(e.input)),
    acts: acts.length === 0 ? '' : canonicalJson(acts),
    firstActs: acts.length <= FINGERPRINT_ACTIONS ? '' : canonicalJson(acts.slice(0, FINGERPRINT_ACTIONS)),
    altered: own !== null && assignmentTextKey(own) !== assignmentTextKey(assignment),
    tip: events,
  };
}

function makeProgressReporter(deps: Pick<BackgroundJobDeps<GradingWorkerMessage>, 'now' | 'post'>): (part: OutputChunk) => void {
  let lastReportAt = deps.now();
  return ({ done, total }) => {
    const now = deps.now();
    if (now - lastReportAt < PROGRESS_INTERVAL_MS) return;
    lastReportAt = now;
    deps.post({ type: 'progress', done, total });
  };
}
