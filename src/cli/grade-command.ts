// `synod grade`: grades submissions against a challenge or an assignment created in the app. Accepts files, folders and learning-platform
// archives. An invalid submission does not stop the rest.
import { dirname, join, resolve } from 'node:path';
import type { TraceGrade } from '../runtime/engines/engine.ts';
import { printTimeInMillis } from '../core/scenario/format-event-line.ts';
import { buildRoster, fileNameOf } from '../features/homework/submissions/submission-roster.ts';
import type { SubmissionFile } from '../features/homework/submissions/read-submissions.ts';
import { sanitizeForTerminal } from '../core/trace/sanitize-terminal.ts';
import { loadAssignment, type GradableAssignment } from '../features/homework/job/load-assignment.ts';
import { SubmissionGrader, makeRejectedGrade } from '../features/homework/job/submission-grader.ts';
import { EXIT_CODES, type ExitCode, type CliOptions } from './command-line.ts';
import { readInputText, readScenarioText, warningPrinterFor } from './files.ts';
import { makeRejectedSubmissionFile, readGradeArguments } from './grade-files.ts';
import { printStderr } from './output.ts';
import { withProgress } from './progress-reporter.ts';
import { runEngineTask } from './engine-tasks.ts';
import { findChallengeWarnings } from '../runtime/traces/challenge-warnings.ts';

interface GradeRow extends TraceGrade, Pick<SubmissionFile, 'student' | 'studentId' | 'late'> {
  readonly trace: string;
}

interface OtherFile extends Pick<SubmissionFile, 'student' | 'studentId'> {
  readonly file: string;
  readonly why: string;
}

export async function gradeCommand({ files, json, progress }: CliOptions): Promise<ExitCode> {
  const [name, ...names] = files as [string, ...string[]];
  const assignmentPaths = [resolve(name)];
  const challenge = await loadAssignment(name, readInputText(name), (file) => {
    const path = name === '-' ? file : join(dirname(name), file);
    assignmentPaths.push(resolve(path));
    return readScenarioText(path);
  });
  if (challenge.notice) printStderr(sanitizeForTerminal(challenge.notice));
  findChallengeWarnings(challenge.goals, challenge.scenario).forEach(warningPrinterFor(name));
  const grader = new SubmissionGrader(challenge);
  const { rows, otherFiles } = await readClass(names, assignmentPaths);
  const grades: GradeRow[] = [];
  for (const { path, student, studentId, late, text, refusal } of rows) {
    const grade =
      text === null || refusal !== ''
        ? makeRejectedGrade(challenge, refusal)
        : await withProgress(path, progress, (pace) => grader.grade({ name: fileNameOf(path), text }, (work) => runEngineTask(work, pace)));
    grades.push({ trace: path, student, ...grade, studentId, late });
  }
  if (!json) process.stdout.write(sanitizeForTerminal(formatGradeTable(challenge, grades) + listOtherFiles(otherFiles)));
  process.stdout.write(`${JSON.stringify({ challenge: challenge.title, grades, otherFiles })}\n`);
  return grades.every((g) => g.verdict === 'passed') ? EXIT_CODES.done : EXIT_CODES.found;
}

/** Every argument gets at least one row, in order, because scripts match rows to arguments. */
async function readClass(
  names: readonly string[],
  assignmentPaths: readonly string[],
): Promise<{ readonly rows: readonly SubmissionFile[]; readonly otherFiles: readonly OtherFile[] }> {
  const files = await readGradeArguments(names);
  const assignmentIds = files.flatMap(({ path, isNamed }, id) => (!isNamed && assignmentPaths.includes(resolve(path)) ? [id] : []));
  const roster = buildRoster(files, assignmentIds);
  const rows = names.map((): SubmissionFile[] => []);
  const otherFiles: OtherFile[] = [];
  for (const row of roster.submissions) rows[files[row.id]!.argument]!.push(row);
  for (const { id, path, student, studentId, refusal } of roster.otherFiles) {
    const file = files[id]!;
    if (file.isNamed) rows[file.argument]!.push({ ...file, student });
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

function formatGradeTable({ title }: GradableAssignment, grades: readonly GradeRow[]): string {
  const width = Math.max(5, ...grades.map((g) => g.trace.length));
  const authorWidth = Math.min(40, Math.max(0, ...grades.map((g) => g.author.length)));
  const authorCell = (author: string): string => (authorWidth === 0 ? '' : `  ${author.slice(0, 40).padEnd(Math.max(6, authorWidth))}`);
  const rows = grades.map((g) => {
    const last = Math.max(...g.goals.map((goal) => goal.at ?? -1));
    const time = g.verdict === 'passed' ? printTimeInMillis(last) : '–';
    return `${g.trace.padEnd(width)}${authorCell(g.author)}  ${g.verdict.padEnd(7)}  ${String(g.acts).padStart(4)}  ${time.padStart(10)}  ${g.why}`;
  });
  return `${[title, `${'trace'.padEnd(width)}${authorCell('author')}  verdict  acts          ms  why`, ...rows.map(oneLine)].join('\n')}\n`;
}
