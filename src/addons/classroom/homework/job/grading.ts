// The background job that grades a class, and the summary of a submission that the grading table and the CLI show.
import { canonicalJson, groupBy, jsonChecksum, type EventNumber } from '../../../../base/index.ts';
import { describeInput } from '../../../../core/narration/describe-input.ts';
import { pointsOfGoal, type SolverId } from '../../../../core/scenario/assignment.ts';
import { isChallengeFileText } from '../../../../core/scenario/challenge.ts';
import { findStamp } from '../../../../core/trace/document-stamp.ts';
import { toFlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import { readTrace } from '../../../../core/trace/trace-file.ts';
import { termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { isUserFacingError, UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import type { JobContext } from '../../../../runtime/jobs/job.ts';
import { findChallengeWarnings } from '../../../../runtime/traces/open-source.ts';
import { readChallengeStartState, type TraceGrade } from '../../../../runtime/traces/grade.ts';
import {
  findAssignmentInTrace,
  loadAssignment,
  readGradingAssignment,
  nullIfRejected,
  type GradableAssignment,
} from './load-assignment.ts';
import { SubmissionGrader } from './submission-grader.ts';
import { findBaseAssignment } from './variants.ts';
import { convertAssignment } from './convert-assignment.ts';
import type { ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { hasLevelGoals } from '../../../../core/scenario/level-goal.ts';
import { isTraceText } from '../../../../runtime/engines/trace-engine.ts';
import { startKeyOf } from '../model/start-key.ts';
import { isUnstartedAssignment } from '../../../../core/documents/assignment-work.ts';

export interface GradingRequest {
  /** Text of the assignment file. If null, the assignment found in most submissions is used. */
  readonly assignment: string | null;
  readonly submissionFiles: readonly UploadedClassFile[];
}

/** An uploaded file: a student's run to grade, or a challenge file that may define the assignment. */
interface UploadedClassFile {
  readonly id: number;
  readonly name: string;
  readonly text: string;
  /** Equal for the files of one student; '' if the student is unknown. */
  readonly student: string;
  readonly inArchive?: boolean;
}

/** The question and goals that submissions are graded against. */
export interface GradingCriteria extends Omit<GradableAssignment, 'scenario'> {
  /** Warns about goals that can never hold. */
  readonly notice?: string | null;
  /** Tells apart two assignments that have the same question and goals. */
  readonly startKey?: string;
  /** From the stamp of the teacher's file or, without that file, of the submissions. */
  readonly documentId?: string | undefined;
}

export interface GradedSubmission {
  readonly id: number;
  readonly grade: TraceGrade;
  /** Absent if the file cannot be read. */
  readonly protocol?: ProtocolName;
  /** The student's written answer. */
  readonly answer: string;
  /** The student ID in the run, if the assignment has variants. */
  readonly variantId?: string;
  /** The question with the variant's node names and values, to which the written answer refers. */
  readonly variantQuestion?: string;
  readonly solversUsed?: readonly SolverId[];
  /** Descriptions of the student's first actions. */
  readonly actionTexts: readonly string[];
  /** All actions and their times, serialized to detect identical runs. '' if there are none. */
  readonly actionsKey: string;
  /** The student's first few actions, serialized to detect copying; '' if the run has no further actions. */
  readonly firstActionsKey: string;
  /** True if the submission's copy of the assignment differs from the one used for grading. */
  readonly altered: boolean;
  /** A checksum of the file's text. */
  readonly contentKey: string;
}

type StampedAssignment = GradableAssignment & Pick<GradingCriteria, 'documentId'>;

interface AssignmentSelection<Assignment> {
  readonly assignment: Assignment;
  /** IDs of uploaded files that are part of the assignment and are not graded. */
  readonly assignmentIds: readonly number[];
  /** ID of the uploaded file that defined the assignment. Null if the teacher supplied it or only the submissions did. */
  readonly sourceId: number | null;
}

export type GradingUpdate =
  | ({ readonly type: 'assignment' } & AssignmentSelection<GradingCriteria>)
  | { readonly type: 'graded'; readonly graded: GradedSubmission }
  /** Events replayed so far for the current submission. */
  | { readonly type: 'progress'; readonly done: EventNumber; readonly total: EventNumber };

const MAX_DESCRIBED_ACTIONS = 12;
/**
 * Number of actions compared to detect copying. Independent students may act at the same virtual time, but rarely this many times in a row.
 */
const FINGERPRINT_ACTIONS = 4;

/** Emits the assignment, then each submission's grade. */
export async function gradeClass(request: GradingRequest, context: JobContext<GradingUpdate>): Promise<void> {
  const chosen = await chooseAssignment(request);
  const { assignment, assignmentIds } = chosen;
  const { scenario, ...criteria } = assignment;
  const notice = findChallengeWarnings(criteria.goals, scenario).join(' ') || null;
  const startKey = startKeyOf(readChallengeStartState(scenario));
  context.emit({ type: 'assignment', ...chosen, assignment: { ...criteria, notice, startKey } });
  const grader = new SubmissionGrader(assignment);
  for (const { id, name, text } of request.submissionFiles) {
    if (assignmentIds.includes(id) || isChallengeFileText(text)) continue;
    const grade = await grader.grade({ name, text }, (work) =>
      context.drive(work, ({ done, total }) => context.report(() => ({ type: 'progress', done, total }))),
    );
    context.emit({ type: 'graded', graded: { id, grade, ...summarizeSubmission(text, assignment) } });
    await context.yieldIfDue();
  }
}

export function summarizeSubmission(text: string, assignment: GradableAssignment): Omit<GradedSubmission, 'id' | 'grade'> {
  const file = readTrace(text);
  const contentKey = jsonChecksum(text);
  if (!file.ok) return { answer: '', actionTexts: [], actionsKey: '', firstActionsKey: '', altered: false, contentKey };
  const { run } = file.value;
  const own = findBaseAssignment(file.value);
  const { student } = run.header;
  // Skip the inputs from the run's initial scenario, which are not the student's actions. For levels, the run does not count.
  const actions = hasLevelGoals(assignment) ? [] : toFlattenedRun(run).journal.slice(run.header.scripted ?? 0);
  return {
    protocol: run.header.config.protocol,
    answer: run.notes,
    ...(assignment.variants !== undefined &&
      student !== undefined && { variantId: student, variantQuestion: findAssignmentInTrace(file.value)?.question ?? '' }),
    ...(own?.solversUsed !== undefined && { solversUsed: own.solversUsed }),
    actionTexts: actions.slice(0, MAX_DESCRIBED_ACTIONS).map((e) => describeInput(e.input, termsOf(run.header.config))),
    actionsKey: actions.length === 0 ? '' : canonicalJson(actions),
    firstActionsKey: actions.length <= FINGERPRINT_ACTIONS ? '' : canonicalJson(actions.slice(0, FINGERPRINT_ACTIONS)),
    // A variant always starts with its assignment. Deleting the assignment also turns the solvers back on.
    altered: own === null ? student !== undefined : assignmentContentKey(own) !== assignmentContentKey(assignment),
    contentKey,
  };
}

const ADD_YOUR_FILE = 'Add your assignment file.';

/** Returns a key that is equal for two copies of an assignment, even if they run on different engines. */
export function assignmentContentKey(a: GradableAssignment): string {
  const points = a.goals.map((_, i) => pointsOfGoal(a, i));
  return JSON.stringify([a.title, a.question, a.goals, a.by, points, a.answerPoints ?? 0, a.allowed, a.solversOff, a.variants]);
}

/** One student's file must never decide the assignment for the others. @throws UserFacingError if it is invalid or cannot be determined */
async function chooseAssignment({ assignment: given, submissionFiles }: GradingRequest): Promise<AssignmentSelection<StampedAssignment>> {
  const unowned = submissionFiles.filter(({ student }) => student === '');
  const assignmentIds: number[] = [];
  const readSibling = (path: string): string => {
    const [file, duplicate] = unowned.filter(({ name }) => name === path.split(/[/\\]/).at(-1));
    if (file === undefined || duplicate !== undefined)
      throw new UserFacingError(`The assignment starts from another file, ${path}. Add exactly one file of that name.`);
    assignmentIds.push(file.id);
    return file.text;
  };
  const load = async (text: string): Promise<StampedAssignment> => ({
    ...(await convertAssignment(await loadAssignment('The assignment', text, readSibling))),
    documentId: findDocumentId(text),
  });
  if (given !== null) return { assignment: await load(given), assignmentIds, sourceId: null };

  // A standalone assignment file may come from a student, so prefer the assignment embedded in the submissions.
  const candidates = unowned.filter(({ text, inArchive }) => inArchive !== true && (isChallengeFileText(text) || isUntouched(text)));
  const candidate = candidates.length === 1 ? candidates[0] : undefined;
  const majority = await findMajorityAssignment(submissionFiles.filter(({ text }) => !isChallengeFileText(text)));
  if (majority === null && candidate === undefined)
    throw new UserFacingError(`None of these files says which assignment it belongs to. ${ADD_YOUR_FILE}`);
  if (majority === null) {
    const assignment = await load(candidate!.text);
    return { assignment, assignmentIds: [...assignmentIds, candidate!.id], sourceId: candidate!.id };
  }
  const standalone = candidate && nullIfRejected(() => readGradingAssignment(candidate.name, candidate.text, readSibling));
  const agrees = standalone && assignmentContentKey({ ...standalone, title: majority.title }) === assignmentContentKey(majority);
  if (!agrees) return { assignment: majority, assignmentIds: [], sourceId: null };
  // A file that also has the same starting state confirms the students' copies.
  const confirms = (await castVote({ ...standalone, title: majority.title }))?.key === voteKeyOf(majority);
  const assignment = confirms ? { ...majority, documentId: findDocumentId(candidate.text) } : majority;
  return { assignment, assignmentIds: [...assignmentIds, candidate.id], sourceId: confirms ? candidate.id : null };
}

/** `text` is a valid trace or challenge. A challenge has no stamp. */
const findDocumentId = (text: string): string | undefined => (isTraceText(text) ? findStamp(text)?.id : undefined);

function isUntouched(text: string): boolean {
  const file = readTrace(text);
  return file.ok && isUnstartedAssignment(file.value.run);
}

/** Returns the assignment (goals and starting state) that most students used, or null if no run contains an assignment. */
async function findMajorityAssignment(files: readonly UploadedClassFile[]): Promise<StampedAssignment | null> {
  const votes = new Map<string, { readonly assignment: GradableAssignment; readonly voters: DocumentIdsByStudent }>();
  const students = new Set<string | number>();
  for (const { id, student, text } of files) {
    const file = readTrace(text);
    if (!file.ok) continue;
    students.add(student || id);
    const found = findAssignmentInTrace(file.value);
    const vote = found && (await castVote(found));
    if (vote === null) continue;
    const { assignment, voters } = votes.get(vote.key) ?? { assignment: vote.assignment, voters: new Map() as DocumentIdsByStudent };
    // One copy from an old engine shows that the assignment is old, even if the other students have continued it on the current engine.
    votes.set(vote.key, {
      assignment: vote.assignment.oldEngine === undefined ? assignment : vote.assignment,
      voters: voters.set(student || id, findDocumentId(text)),
    });
  }
  const [first, second] = [...votes.values()].sort((a, b) => b.voters.size - a.voters.size);
  if (first === undefined) return null;
  if (first.voters.size === second?.voters.size || (first.voters.size === 1 && students.size > 1))
    throw new UserFacingError(`The submissions belong to different assignments. ${ADD_YOUR_FILE}`);
  return { ...first.assignment, documentId: findMostCommonId(first.voters) };
}

type DocumentIdsByStudent = Map<string | number, string | undefined>;

/** Copies of one assignment can have different IDs, or none. A tie establishes no ID. */
function findMostCommonId(ids: DocumentIdsByStudent): string | undefined {
  const [first, second] = [...groupBy([...ids.values()], (id) => id).values()].sort((a, b) => b.length - a.length);
  return first?.length === second?.length ? undefined : first?.[0];
}

/** Returns null if the copy of the assignment cannot be read. */
async function castVote(copy: GradableAssignment): Promise<{ readonly key: string; readonly assignment: GradableAssignment } | null> {
  try {
    const assignment = await convertAssignment(copy);
    return { key: voteKeyOf(assignment), assignment };
  } catch (error) {
    if (!isUserFacingError(error)) throw error;
    return null;
  }
}

const voteKeyOf = (assignment: GradableAssignment): string =>
  canonicalJson([assignmentContentKey(assignment), startKeyOf(readChallengeStartState(assignment.scenario))]);
