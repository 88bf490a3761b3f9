// `synod grade`: grades submissions against a challenge or an assignment created in the app. Accepts files, folders and learning-platform
// archives. An invalid submission does not stop the rest.
import { dirname, join, resolve } from 'node:path';
import type { Grade } from '../runtime/engines/engine.ts';
import { printTime } from '../core/scenario/terse.ts';
import { buildRoster, fileNameOf } from '../features/homework/submissions/hand-in-roster.ts';
import type { HandIn } from '../features/homework/submissions/hand-ins.ts';
import { legible } from '../core/trace/legible.ts';
import { loadAssignment, type Judged } from '../features/homework/job/assignment-of.ts';
import { Judge, refusedGrade } from '../features/homework/job/judge.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { readText, scenarioText } from './files.ts';
import { placeholder, readArguments } from './grade-files.ts';
import { say } from './output.ts';
import { paced } from './pace.ts';
import { done } from './working.ts';

interface Graded extends Grade, Pick<HandIn, 'student' | 'studentId' | 'late'> {
  readonly trace: string;
}

interface OtherFile extends Pick<HandIn, 'student' | 'studentId'> {
  readonly file: string;
  readonly why: string;
}

export async function gradeCommand({ files, json, progress }: Options): Promise<Exit> {
  const [name, ...names] = files as [string, ...string[]];
  const assignmentPaths = [resolve(name)];
  const challenge = await loadAssignment(name, readText(name), (file) => {
    const path = name === '-' ? file : join(dirname(name), file);
    assignmentPaths.push(resolve(path));
    return scenarioText(path);
  });
  if (challenge.notice) say(legible(challenge.notice));
  const judge = new Judge(challenge);
  const { rows, otherFiles } = await readClass(names, assignmentPaths);
  const grades: Graded[] = [];
  for (const { path, student, studentId, late, text, refusal } of rows) {
    const grade =
      text === null || refusal !== ''
        ? refusedGrade(challenge, refusal)
        : await paced(path, progress, (pace) => judge.grade({ name: fileNameOf(path), text }, (work) => done(work, pace)));
    grades.push({ trace: path, student, ...grade, studentId, late });
  }
  if (!json) process.stdout.write(legible(table(challenge, grades) + listOtherFiles(otherFiles)));
  process.stdout.write(`${JSON.stringify({ challenge: challenge.title, grades, otherFiles })}\n`);
  return grades.every((g) => g.verdict === 'passed') ? EXIT.done : EXIT.found;
}

/** Every argument gets at least one row, in order, because scripts match rows to arguments. */
async function readClass(
  names: readonly string[],
  assignmentPaths: readonly string[],
): Promise<{ readonly rows: readonly HandIn[]; readonly otherFiles: readonly OtherFile[] }> {
  const files = await readArguments(names);
  const assignmentIds = files.flatMap(({ path, isNamed }, id) => (!isNamed && assignmentPaths.includes(resolve(path)) ? [id] : []));
  const roster = buildRoster(files, assignmentIds);
  const rows = names.map((): HandIn[] => []);
  const otherFiles: OtherFile[] = [];
  for (const row of roster.submissions) rows[files[row.id]!.argument]!.push(row);
  for (const { id, path, student, studentId, refusal } of roster.otherFiles) {
    const file = files[id]!;
    if (file.isNamed) rows[file.argument]!.push({ ...file, student });
    else otherFiles.push({ file: path, student, studentId, why: refusal });
  }
  return {
    rows: names.flatMap((name, i) => (rows[i]!.length > 0 ? rows[i]! : [placeholder(name, `${name} holds no hand-ins.`)])),
    otherFiles,
  };
}

const oneLine = (text: string): string => text.replaceAll('\n', ' ');

const listOtherFiles = (files: readonly OtherFile[]): string =>
  files.length === 0 ? '' : `\nOther files, not graded:\n${files.map(({ file, why }) => `${oneLine(`${file}  ${why}`)}\n`).join('')}`;

function table({ title }: Judged, grades: readonly Graded[]): string {
  const width = Math.max(5, ...grades.map((g) => g.trace.length));
  const named = Math.min(40, Math.max(0, ...grades.map((g) => g.author.length)));
  const by = (author: string): string => (named === 0 ? '' : `  ${author.slice(0, 40).padEnd(Math.max(6, named))}`);
  const rows = grades.map((g) => {
    const last = Math.max(...g.goals.map((goal) => goal.at ?? -1));
    const time = g.verdict === 'passed' ? printTime(last) : '–';
    return `${g.trace.padEnd(width)}${by(g.author)}  ${g.verdict.padEnd(7)}  ${String(g.acts).padStart(4)}  ${time.padStart(10)}  ${g.why}`;
  });
  return `${[title, `${'trace'.padEnd(width)}${by('author')}  verdict  acts          ms  why`, ...rows.map(oneLine)].join('\n')}\n`;
}
