// `synod grade`: grades submissions against a challenge or an assignment created in the app. Accepts files, folders and learning-platform
// archives. An invalid submission does not stop the rest.
import { dirname, join, resolve } from 'node:path';
import { drainGenerator } from '../core/history/searching.ts';
import { printTimeInMillis } from '../core/scenario/format-event-line.ts';
import { buildRoster, fileNameOf } from '../addons/classroom/homework/submissions/submission-roster.ts';
import {
  readSubmissions,
  splitPath,
  type SubmissionFile,
  type SubmissionInputFile,
} from '../addons/classroom/homework/submissions/read-submissions.ts';
import { loadAssignment, type GradableAssignment } from '../addons/classroom/homework/job/load-assignment.ts';
import { SubmissionGrader, makeRejectedGrade } from '../addons/classroom/homework/job/submission-grader.ts';
import { EXIT_CODES, type ExitCode, type CommandOptions } from './commands.ts';
import { readScenarioText, warningPrinterFor } from './files.ts';
import {
  checkGradebookUsage,
  planFillWithOptions,
  readCsvArgument,
  readGradebookWithOptions,
  withMatchOptions,
  writeGradebook,
} from './grade-gradebook.ts';
import type { SolverId } from '../core/scenario/assignment.ts';
import { identifyStudents, type StudentIdentity } from '../addons/classroom/homework/submissions/student-identity.ts';
import { assignMarks, readMarksFile } from '../addons/classroom/homework/gradebook/read-marks.ts';
import {
  describeGradeNotes,
  feedbackOf,
  maxPointsOf,
  NO_MARK,
  scoreClass,
  type Score,
  type ScoreInput,
} from '../addons/classroom/homework/gradebook/scores.ts';
import { summarizeSubmission } from '../addons/classroom/homework/job/grading.ts';
import { convertAssignment } from '../addons/classroom/homework/job/convert-assignment.ts';
import { printStderr, printJson, printStdout } from './output.ts';
import { withProgress, type ProgressReporter } from './progress-reporter.ts';
import { notationOf, withNotation } from '../base/index.ts';
import { formatConditionText } from '../core/scenario/condition-syntax.ts';
import { describeGoalResults, type TraceGrade } from '../runtime/traces/grade.ts';
import { findChallengeWarnings } from '../runtime/traces/open-source.ts';
import { readdirSync, realpathSync, statSync, type Stats } from 'node:fs';
import { open } from 'node:fs/promises';
import { makeUnusableSubmission } from '../addons/classroom/homework/submissions/submission-content.ts';
import { UNKNOWN_SUBMISSION_OWNER } from '../addons/classroom/homework/submissions/submission-owners.ts';
import type { ByteSource } from '../addons/classroom/homework/submissions/zip-reader.ts';
import { unwrapOrReject, catchRejection } from '../runtime/host/rejected-error.ts';
import { recordInput } from './input-protection.ts';
import { rejectProtectedOutput } from './work-protection.ts';
import { modeOf } from '../core/sim/protocol/protocol-catalog.ts';

type ScoreFields = Pick<Score, 'idCheck' | 'goalPoints' | 'answerPoints' | 'points' | 'maxPoints' | 'comment'>;

interface GradeRow extends TraceGrade, Pick<SubmissionFile, 'student' | 'studentId' | 'late'>, ScoreFields {
  readonly trace: string;
  readonly variantId: string;
  readonly solversUsed: readonly SolverId[];
  readonly emptyAnswer: boolean;
  readonly feedback: string;
}

interface OtherFile extends Pick<SubmissionFile, 'student' | 'studentId'> {
  readonly file: string;
  readonly why: string;
}

export async function gradeCommand(options: CommandOptions<'grade'>): Promise<ExitCode> {
  checkGradebookUsage(options);
  const { files, json, progress, out } = options;
  const [name, ...names] = files as [string, ...string[]];
  const assignmentPaths = [resolve(name)];
  const loaded = await loadAssignment(name, readScenarioText(name, ['challenge', 'trace']), (file) => {
    const path = name === '-' ? file : join(dirname(name), file);
    assignmentPaths.push(resolve(path));
    return readScenarioText(path);
  });
  const challenge = await convertAssignment(loaded);
  const { rows, otherFiles } = await readClass(names, assignmentPaths);
  const gradebook =
    options.gradebook === null ? null : readGradebookWithOptions(await readCsvArgument(options.gradebook, options), options);
  const marksFile =
    options.marks === null
      ? null
      : unwrapOrReject(readMarksFile(await readCsvArgument(options.marks, options), challenge.answerPoints ?? 0));
  rejectProtectedOutput(out);
  const criteria = { ...challenge, answerPoints: marksFile?.maxAnswerPoints ?? challenge.answerPoints ?? 0 };
  const plan = gradebook === null || out === null ? null : planFillWithOptions(gradebook, challenge.title, maxPointsOf(criteria), options);
  for (const warning of marksFile?.warnings ?? []) printStderr(warning);
  findChallengeWarnings(challenge.goals, challenge.scenario).forEach(warningPrinterFor(name));
  const submissions = await withProgress('grade', progress, (reporter) => gradeRows(challenge, rows, reporter), {
    unit: 'submissions',
  });
  const matched = gradebook && withMatchOptions(gradebook, submissions, options);
  const { marks = [], warnings = [] } = marksFile === null ? {} : assignMarks(marksFile, submissions, matched);
  for (const warning of warnings) printStderr(warning);
  const marked = submissions.map((submission, i) => ({ ...submission, mark: marks[i] ?? NO_MARK }));
  const scores = scoreClass(marked, criteria, matched);
  const writes = gradebook !== null && plan !== null && out !== null;
  const filled = writes ? await writeGradebook(gradebook, plan, scores, out) : null;
  const grades = submissions.map(({ variantId, solversUsed, emptyAnswer }, i): GradeRow => {
    const { path, student, studentId, late } = rows[i]!;
    const { grade, idCheck, goalPoints, answerPoints, points, maxPoints, comment } = scores[i]!;
    const score = { idCheck, goalPoints, answerPoints, points, maxPoints, comment, feedback: feedbackOf(scores[i]!) };
    return { trace: path, student, ...grade, studentId, late, variantId, solversUsed, emptyAnswer, ...score };
  });
  const summary = filled?.summary ?? '';
  if (!json)
    printStdout(formatGradeTable(challenge, grades) + grades.map(listFailedLevels).join('') + listOtherFiles(otherFiles) + summary, '');
  printJson({ challenge: challenge.title, grades, otherFiles, ...(filled !== null && { gradebook: filled.result }) });
  if (grades.some(({ verdict }) => verdict === 'failed' || verdict === 'refused')) return EXIT_CODES.problemFound;
  return grades.some(({ verdict }) => verdict === 'manual') ? EXIT_CODES.undecided : EXIT_CODES.success;
}

type GradedRow = Omit<ScoreInput, 'mark'> & StudentIdentity & Pick<GradeRow, 'solversUsed' | 'emptyAnswer'>;

async function gradeRows(
  challenge: GradableAssignment,
  rows: readonly ClassRow[],
  reporter: ProgressReporter,
): Promise<readonly GradedRow[]> {
  const grader = new SubmissionGrader(challenge);
  const graded = [];
  for (const row of rows) {
    const { path, student: uniqueStudent, uploader = '', text, refusal } = row;
    const isRun = text !== null && refusal === '';
    const grade = isRun
      ? await grader.grade({ name: fileNameOf(path), text }, (work) => Promise.resolve(drainGenerator(work)))
      : makeRejectedGrade(challenge, refusal);
    const { protocol, answer, variantId = '', solversUsed = [], contentKey } = summarizeSubmission(text ?? '', challenge);
    const emptyAnswer = isRun && answer.trim() === '';
    const file = { ...row, student: uploader, uniqueStudent, contentKey: text === null ? path : contentKey, author: grade.author };
    graded.push({ ...file, grade, protocol, answer, variantId, solversUsed, emptyAnswer });
    reporter.report(graded.length, rows.length);
  }
  const identities = identifyStudents(graded);
  return graded.map((row, i) => ({ ...row, ...identities[i]! }));
}

/** `uploader` is the student's name without the suffix that distinguishes students with the same name. */
type ClassRow = SubmissionFile & { readonly uploader?: string };

/** Every argument gets at least one row, in order, because scripts match rows to arguments. */
async function readClass(
  names: readonly string[],
  assignmentPaths: readonly string[],
): Promise<{ readonly rows: readonly ClassRow[]; readonly otherFiles: readonly OtherFile[] }> {
  const files = await readGradeArguments(names);
  const assignmentIds = files.flatMap(({ path, isNamed }, id) => (!isNamed && assignmentPaths.includes(resolve(path)) ? [id] : []));
  const roster = buildRoster(files, assignmentIds);
  const rows = names.map((): ClassRow[] => []);
  const otherFiles: OtherFile[] = [];
  for (const row of roster.submissions) rows[files[row.id]!.argument]!.push({ ...row, uploader: files[row.id]!.student });
  for (const { id, path, student, studentId, refusal } of roster.otherFiles) {
    const file = files[id]!;
    if (file.isNamed) rows[file.argument]!.push({ ...file, student, uploader: file.student });
    else otherFiles.push({ file: path, student, studentId, why: refusal });
  }
  return {
    rows: names.flatMap((name, i) =>
      rows[i]!.length > 0 ? rows[i]! : [makeRejectedSubmissionFile(name, `${name} contains no submissions.`)],
    ),
    otherFiles,
  };
}

const oneLine = (text: string): string => text.replaceAll('\n', ' ');

const listOtherFiles = (files: readonly OtherFile[]): string =>
  files.length === 0 ? '' : `\nOther files, not graded:\n${files.map(({ file, why }) => `${oneLine(`${file}  ${why}`)}\n`).join('')}`;

function listFailedLevels({ trace, goals }: GradeRow): string {
  const reasons = goals.flatMap(({ goal, level }) => (level?.passed === false ? `  ${goal}  ${oneLine(level.message)}\n` : []));
  return reasons.length === 0 ? '' : `\nNot passed in ${oneLine(trace)}:\n${reasons.join('')}`;
}

/** Returns a grade's reason with its conditions in the current notation. The JSON keeps the default one. */
function formatReason({ verdict, goals, forbiddenAction, why }: TraceGrade): string {
  if (verdict === 'manual') return ['Mark by hand.', why, forbiddenAction ?? []].flat().join(' ');
  if (verdict !== 'failed' || goals.some(({ level }) => level !== undefined)) return why;
  const results = describeGoalResults(goals.map((result) => ({ ...result, goal: formatConditionText(result.goal) })));
  return [forbiddenAction ?? [], results].flat().join(' ');
}

function formatGradeTable(assignment: GradableAssignment, grades: readonly GradeRow[]): string {
  const { title } = assignment;
  const notation = notationOf(assignment.notation);
  const width = Math.max(5, ...grades.map((g) => g.trace.length));
  const authorWidth = Math.min(40, Math.max(0, ...grades.map((g) => g.author.length)));
  const authorCell = (author: string): string => (authorWidth === 0 ? '' : `  ${author.slice(0, 40).padEnd(Math.max(6, authorWidth))}`);
  const rows = grades.map((g) => {
    const last = Math.max(...g.goals.map((goal) => goal.at ?? -1));
    const time = g.verdict === 'passed' && last >= 0 ? printTimeInMillis(last) : '–';
    const points = g.points === null ? '–' : `${g.points}/${g.maxPoints}`;
    const reason = withNotation(notation, () => formatReason(g));
    const notes = describeGradeNotes(g, g.solversUsed, g.emptyAnswer, modeOf(assignment));
    return `${g.trace.padEnd(width)}${authorCell(g.author)}  ${g.verdict.padEnd(7)}  ${String(g.acts).padStart(4)}  ${time.padStart(10)}  ${points.padStart(8)}  ${[...notes, reason].join(' ')}`;
  });
  return `${[title, `${'trace'.padEnd(width)}${authorCell('author')}  verdict  acts          ms    points  why`, ...rows.map(oneLine)].join('\n')}\n`;
}

interface CliSubmissionFile extends SubmissionFile {
  /** Index of the command-line argument (file, folder or archive) that the submission came from. */
  readonly argument: number;
  /** True if the argument is this file itself, and not a folder or archive that contains it. */
  readonly isNamed: boolean;
}

/** Resolves the arguments to files with the submission reader, which is shared with the app. The files keep the arguments' order. */
async function readGradeArguments(names: readonly string[]): Promise<readonly CliSubmissionFile[]> {
  const inputs = names.flatMap((name, argument) => filesOf(name).map((file) => ({ ...file, argument })));
  const byArgument = names.map((): SubmissionFile[] => []);
  for (const file of await readSubmissions(inputs)) byArgument[inputs[file.inputIndex]!.argument]!.push(file);
  return names.flatMap((name, argument) => {
    const files = byArgument[argument]!;
    if (files.length === 0 && statOf(name)?.isDirectory() !== true) files.push(makeRejectedSubmissionFile(name, ''));
    return files.map((file) => ({ ...(file.path === name ? readNamed(file) : file), argument, isNamed: file.path === name }));
  });
}

/** A placeholder that gives an argument a row in the grade report even though it yielded no file. */
const makeRejectedSubmissionFile = (path: string, refusal: string): SubmissionFile => ({
  ...UNKNOWN_SUBMISSION_OWNER,
  ...makeUnusableSubmission(refusal),
  path,
  size: 0,
  inArchive: false,
  inputIndex: -1,
});

/** A submission named on the command line may also be a built-in scenario, a pipe, or a scenario with no title or cluster. */
function readNamed(file: SubmissionFile): SubmissionFile {
  if (file.text !== null) return file;
  const text = catchRejection(() => readScenarioText(file.path));
  return text.ok ? { ...file, kind: 'scenario', text: text.value, refusal: '' } : { ...file, refusal: file.refusal || text.error };
}

function filesOf(name: string): readonly SubmissionInputFile[] {
  const stats = statOf(name);
  if (stats === null || !(stats.isFile() || stats.isDirectory())) return [];
  const parentFolders = splitPath(name).length - 1;
  return walk(name, []).map((file) => ({ ...file, parentFolders }));
}

/** Follows symbolic links. An unreadable entry becomes a file whose read fails, so that the grade report lists it. */
function walk(path: string, ancestors: readonly string[]): readonly SubmissionInputFile[] {
  try {
    const stats = statSync(path);
    recordInput(path);
    if (stats.isFile()) return [{ path, source: fileSource(path, stats.size) }];
    const real = realpathSync(path);
    return ancestors.includes(real) ? [] : readdirSync(path).flatMap((name) => walk(join(path, name), [...ancestors, real]));
  } catch (error) {
    return [{ path, source: { size: 0, read: () => Promise.reject(error) } }];
  }
}

function statOf(name: string): Stats | null {
  try {
    return name.startsWith('world:') || name === '-' ? null : statSync(name);
  } catch {
    return null;
  }
}

const fileSource = (path: string, size: number): ByteSource => ({
  size,
  async read(offset, length) {
    const file = await open(path);
    try {
      const bytes = new Uint8Array(Math.max(0, Math.min(length, size - offset)));
      const { bytesRead } = await file.read(bytes, 0, bytes.length, offset);
      return bytes.subarray(0, bytesRead);
    } finally {
      await file.close();
    }
  },
});
