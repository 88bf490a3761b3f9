// Grades a class in a worker: reports the assignment, then each submission's grade.
import * as v from 'valibot';
import { canonicalJson } from '../../../base/json.ts';
import type { Part } from '../../../runtime/engines/engine.ts';
import { isChallenge } from '../../../core/scenario/challenge.ts';
import { check } from '../../../core/trace/schema.ts';
import { describeInput } from '../../../core/narration/say-input.ts';
import { courseOf } from '../../../core/trace/exports/executed.ts';
import { readTrace, type TraceFile } from '../../../core/trace/trace-file.ts';
import { chooseAssignment, wordingOf, type ChosenAssignment } from './grading-assignment.ts';
import type { FromGrading, GradedHandIn, JudgedBy, ToGrading } from './grading-protocol.ts';
import { isRefused } from '../../../runtime/host/refused.ts';
import { SerialQueue } from '../../../runtime/host/serial-queue.ts';
import { assignmentInFile, type Judged } from './assignment-of.ts';
import { Judge } from './judge.ts';
import type { Beside, BesideDeps } from '../../../runtime/jobs/serve-beside.ts';

const TELL_EVERY_MILLIS = 150;
const MOST_ACTS = 12;
/**
 * Number of actions compared to detect copying. Students who act at the same named point share a timestamp, but rarely this many times in a
 * row.
 */
const FIRST_ACTS = 4;

const toGradingSchema = v.object({
  assignment: v.nullable(v.string()),
  handIns: v.array(
    v.object({ id: v.number(), name: v.string(), text: v.string(), student: v.string(), inArchive: v.exactOptional(v.boolean()) }),
  ),
}) as v.GenericSchema<unknown, ToGrading>;

export const makeGrading = (deps: BesideDeps<FromGrading>): Beside => ({
  receive: (message) => void gradeClass(deps, message).catch(deps.failed),
});

/** Grades all submissions and posts the results. Rejects only on an internal error. */
export async function gradeClass(deps: Omit<BesideDeps<FromGrading>, 'failed'>, message: unknown): Promise<void> {
  const asked = check(toGradingSchema, 'The hand-ins', message);
  if (!asked.ok) return deps.post({ type: 'refused', error: asked.error });
  let chosen: ChosenAssignment;
  try {
    chosen = await chooseAssignment(asked.value);
  } catch (error) {
    if (!isRefused(error)) throw error;
    return deps.post({ type: 'refused', error: error.message });
  }
  const { assignment, assignmentIds } = chosen;
  deps.post({ type: 'assignment', ...chosen, assignment: judgedBy(assignment) });
  const judge = new Judge(assignment);
  const queue = new SerialQueue(deps);
  const tell = makeTell(deps);
  for (const { id, name, text } of asked.value.handIns) {
    if (assignmentIds.includes(id) || isChallenge(text)) continue;
    const grade = await judge.grade({ name, text }, (work) => queue.drive(work, tell));
    const file = readTrace(text);
    const told = file.ok ? tellOf(file.value, assignment) : NOTHING;
    deps.post({ type: 'graded', graded: { id, grade, ...told } });
    await deps.sleep(0);
  }
  deps.post({ type: 'done' });
}

const judgedBy = ({ title, question, goals, by, notice = null }: Judged): JudgedBy => ({ title, question, goals, by, notice });

const NOTHING: Omit<GradedHandIn, 'id' | 'grade'> = { answer: '', did: [], acts: '', firstActs: '', altered: false, tip: 0 };

function tellOf(file: TraceFile, assignment: Judged): typeof NOTHING {
  const { run } = file;
  const own = assignmentInFile(file);
  const { journal, events } = courseOf(run);
  // Skip the scripted inputs, which are not the student's actions.
  const acts = journal.slice(run.header.scripted ?? 0);
  return {
    protocol: run.header.config.protocol,
    answer: run.notes,
    did: acts.slice(0, MOST_ACTS).map((e) => describeInput(e.input)),
    acts: acts.length === 0 ? '' : canonicalJson(acts),
    firstActs: acts.length <= FIRST_ACTS ? '' : canonicalJson(acts.slice(0, FIRST_ACTS)),
    altered: own !== null && wordingOf(own) !== wordingOf(assignment),
    tip: events,
  };
}

function makeTell(deps: Pick<BesideDeps<FromGrading>, 'now' | 'post'>): (part: Part) => void {
  let toldAt = deps.now();
  return ({ done, total }) => {
    const now = deps.now();
    if (now - toldAt < TELL_EVERY_MILLIS) return;
    toldAt = now;
    deps.post({ type: 'progress', done, total });
  };
}
