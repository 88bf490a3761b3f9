// Validates a file and converts it for publishing, in a course or as a standalone page. The copy in a course names its engine, and has
// neither the file's comments nor private notes.
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { currentNotation, formatFragment, formatWordList, notationOf, pluralize, printNotation, truncateText } from '../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../core/history/run-annotations.ts';
import { drainGenerator } from '../../core/history/searching.ts';
import { printAssignment } from '../../core/scenario/assignment.ts';
import { declaredEngineVersion } from '../../core/scenario/engine-line.ts';
import { ENGINE_VERSION } from '../../core/sim/engines.ts';
import { deflateText, toBase64url } from '../../core/trace/compression.ts';
import { withStampOf, type DocumentStamp } from '../../core/trace/document-stamp.ts';
import { buildStandalonePage, type EmbeddedRun } from '../../core/trace/standalone-page.ts';
import { standaloneTemplateNameOf } from '../../core/trace/standalone-template.ts';
import { readLectureFile, writeLectureFile } from '../../core/trace/lecture-file.ts';
import { writeTrace } from '../../core/trace/trace-file.ts';
import { truncatedRunDigests, truncateRun } from '../../core/trace/truncate-run.ts';
import { findAssignmentInTrace, loadAssignment, type GradableAssignment } from '../../addons/classroom/homework/job/load-assignment.ts';
import type { CourseItem } from '../../addons/classroom/learn/model/course.ts';
import { withEngineVersionField } from '../../addons/classroom/lessons/model/engine-field.ts';
import { parseLesson } from '../../addons/classroom/lessons/model/parse-lesson.ts';
import { isTraceText } from '../../runtime/engines/trace-engine.ts';
import { unwrapOrReject, UserFacingError } from '../../runtime/host/rejected-error.ts';
import { loadCodeForText } from '../../runtime/engines/load-old-runs.ts';
import { verifyTraceDigests } from '../../runtime/traces/replay-trace.ts';
import { makeRunCursor } from '../../runtime/traces/run-walker.ts';
import { readTraceOrThrow } from '../../runtime/traces/open-source.ts';
import { classifyText, describeFileKind, mayBeRun } from '../../runtime/files/file-kinds.ts';
import { resolveDistFile } from '../built-page.ts';
import type { CommandOptions } from '../commands.ts';
import { readLectureInput, readScenarioText, runScenarioFile } from '../files.ts';
import { findLessonMistakes, printLessonWarnings } from '../lesson-command.ts';
import { printStderr } from '../output.ts';
import { runEngineTask, type ProgressReporter } from '../progress-reporter.ts';
import { recordScenarioTrace } from '../run-command.ts';
import { withOptionNotation } from '../run-notation.ts';
import { copyForStudents, listOmittedContent } from '../student-copy.ts';
import { lastLessonStopPerRun } from '../../addons/classroom/lessons/model/stop-scenario.ts';
import { titleOfFile } from './item-names.ts';
import { describeVisibleNote, toStudentLesson } from '../../addons/classroom/lessons/model/student-lesson.ts';
import { hasRuleCode } from '../../core/syntax/has-rule-code.ts';
import { cleanTypedLine } from '../../core/scenario/typed-text.ts';

export interface Material {
  /** What students receive. */
  readonly item: Omit<CourseItem, 'id'>;
  /** Only a lecture file has parts. */
  readonly parts?: readonly Material[];
  /** The stamp of a lecture file. That of a trace is in its text. */
  readonly document?: DocumentStamp | undefined;
  /** The traces or scenarios that a run or a lesson shows. */
  readonly runTexts: readonly string[];
  /** An assignment as published, and as written if it is a challenge. Only a challenge's scenario can start on another engine. */
  readonly challenges: readonly GradableAssignment[];
}

const MAX_DESCRIPTION_LENGTH = 160;

export function isMarkdownFile(path: string, text: string): boolean {
  const kind = classifyText(text);
  return kind === 'lesson' || (kind === null && /\.(md|markdown)$/i.test(path));
}

/** Returns the reason instead if the file must not be published. @throws UserFacingError if the file is invalid */
export async function prepareMaterial(path: string, text: string, reporter: ProgressReporter): Promise<Material | string> {
  if (isMarkdownFile(path, text)) return prepareLesson(path, text);
  const kind = classifyText(text);
  if (kind === 'lecture') return prepareLecture(path, text, reporter);
  if (kind === 'challenge') {
    const challenge = await loadChallenge(path, text);
    const material = await prepareTrace(path, await challengeToTrace(path, challenge, reporter), reporter);
    return typeof material === 'string' ? material : { ...material, challenges: [...material.challenges, challenge] };
  }
  if (kind === 'trace' || kind === 'scenario' || (kind === null && !/\.txt$/i.test(path) && mayBeRun(text))) {
    const material = await prepareTrace(path, (await toTrace(path, text, reporter)).trace, reporter, { isNew: !isTraceText(text) });
    return typeof material === 'string' || isTraceText(text) ? material : { ...material, runTexts: [text] };
  }
  return kind === null ? 'it is not a run, a lesson or an assignment.' : `it ${describeFileKind(kind)}.`;
}

/** Gives an untitled run the default title, in the list and in its trace. */
export function withTitle({ item }: Material, defaultTitle: string): Material['item'] {
  if (item.kind !== 'Run' || item.title !== '') return item;
  const title = truncateText(defaultTitle, ANNOTATION_LIMITS.title);
  const { run, digests } = readTraceOrThrow({ name: title, text: item.text });
  return { ...item, title, text: withStampOf(item.text, writeTrace({ ...run, title }, digests)) };
}

async function prepareLecture(path: string, text: string, reporter: ProgressReporter): Promise<Material | string> {
  const { title, document, parts: traces } = unwrapOrReject(readLectureFile(text, path));
  const parts: Material[] = [];
  for (const [index, trace] of traces.entries()) {
    const part = await prepareTrace(`${path}, part ${index + 1}`, trace, reporter, { isPart: true });
    if (typeof part === 'string' || part.item.kind === 'Assignment')
      return `its part ${index + 1} is an assignment. Remove that part, and publish the file from Make an assignment instead.`;
    parts.push(part);
  }
  const published = writeLectureFile({ title, document, parts: parts.map(({ item }) => item.text) });
  return {
    item: { kind: 'Run', title, description: pluralize(parts.length, 'part'), text: published },
    parts,
    document,
    runTexts: parts.flatMap(({ runTexts }) => runTexts),
    challenges: [],
  };
}

export async function prepareLesson(path: string, text: string): Promise<Material & { readonly engine: number }> {
  const read = parseLesson(text);
  const mistakes = await findLessonMistakes(read);
  if (read.lesson === null || mistakes.length > 0)
    throw new UserFacingError(mistakes.map(({ line, message }) => `${path}:${line}: ${message}`).join('\n'));
  printLessonWarnings(path, read);
  const engine = declaredEngineVersion(read.scenarios.at(-1) ?? '') ?? ENGINE_VERSION;
  const published = toStudentLesson(text);
  return {
    item: { kind: 'Lesson', title: read.lesson.title, description: read.lesson.about, text: withEngineVersionField(published, engine) },
    engine,
    runTexts: lastLessonStopPerRun(read.lesson).map((stop) => read.scenarios[stop]!),
    challenges: [],
  };
}

/** `end` is null for a saved run. A scenario can end before the first event, but its trace cannot. */
async function toTrace(name: string, text: string, reporter: ProgressReporter): Promise<{ trace: string; end: number | null }> {
  if (isTraceText(text)) return { trace: text, end: null };
  const scenario = await runScenarioFile({ name, text });
  const { trace } = await recordScenarioTrace(scenario, null, reporter);
  return { trace, end: scenario.flattenedRun.events };
}

const loadChallenge = (path: string, text: string): Promise<GradableAssignment> =>
  loadAssignment(path, text, (file) => readScenarioText(resolve(dirname(path), file)));

/** Returns the file that Make an assignment would save. */
async function challengeToTrace(path: string, assignment: GradableAssignment, reporter: ProgressReporter): Promise<string> {
  const { scenario, title } = assignment;
  const { trace, end } = await toTrace(path, scenario, reporter);
  const source = { name: path, text: trace };
  const { run } = readTraceOrThrow(source);
  await loadCodeForText(trace);
  const cursor = makeRunCursor(source);
  cursor.to(end ?? cursor.end, () => undefined);
  const bookmark = {
    title: cleanTypedLine((title === path ? run.title || titleOfFile(path) : title).slice(0, ANNOTATION_LIMITS.bookmarkTitle)),
    text: printAssignment(assignment),
  };
  const digests = truncatedRunDigests(cursor.moment.world.digest(), cursor.event);
  const notation = printNotation({ ...notationOf(run.notation), ...notationOf(assignment.notation) });
  return writeTrace(truncateRun({ ...run, notation }, run.current, cursor.event, bookmark), digests);
}

/** A trace that was just recorded needs no replay to verify it. */
async function prepareTrace(
  name: string,
  complete: string,
  reporter: ProgressReporter,
  { isNew = false, isPart = false } = {},
): Promise<Material | string> {
  const original = readTraceOrThrow({ name, text: complete }); // Only a valid trace has a student copy.
  if (original.run.header.student !== undefined || listOmittedContent(complete).includes('work'))
    return 'it contains work on an assignment. Publish the file from Teach > Homework > Make an assignment instead.';
  const text = await copyForStudents(complete, isPart);
  const file = readTraceOrThrow({ name, text });
  const { title, author, notes, branches } = file.run;
  const assignment = findAssignmentInTrace(file);
  await loadCodeForText(text);
  const verification = isNew ? null : runEngineTask(verifyTraceDigests({ name, text }), reporter);
  if (verification?.equal === false) throw new UserFacingError(`${name}: ${verification.says}`);
  const extras = [author !== '' && 'its author', notes !== '' && 'its notes', branches.length > 1 && `its ${branches.length} branches`];
  if (extras.some(Boolean)) printStderr(`${name}: warning: students can see ${formatWordList(extras.filter((extra) => extra !== false))}.`);
  const description = truncateText(assignment?.question.split('\n')[0] ?? '', MAX_DESCRIPTION_LENGTH);
  return {
    item: { kind: assignment === null ? 'Run' : 'Assignment', title: assignment?.title ?? title, description, text },
    runTexts: assignment === null ? [text] : [],
    challenges: assignment === null ? [] : [assignment],
  };
}

/** `synod export --format html`: a run, a lecture with parts, an assignment or a lesson as a standalone page. */
export async function renderStandalonePage(options: CommandOptions<'export'>, reporter: ProgressReporter): Promise<string> {
  const content = await readContent(options, reporter);
  const template = resolveDistFile(standaloneTemplateNameOf(content));
  const filled = buildStandalonePage(readFileSync(template, 'utf8'), content);
  if (!filled.ok) throw new UserFacingError(`${template}: ${filled.error} Rebuild it with npm run build.`);
  return filled.value;
}

async function readContent({ files, event, teacherCopy }: CommandOptions<'export'>, reporter: ProgressReporter): Promise<EmbeddedRun> {
  const name = files[0]!;
  const text = readScenarioText(name, ['trace', 'scenario', 'challenge', 'lesson', 'lecture']);
  const kind = classifyText(text);
  const lecture = readLectureInput({ name, text });
  if (lecture !== null) {
    if (event !== null)
      throw new UserFacingError(`${name} is a lecture with parts, whose page opens at its first step. Leave out --event.`);
    const traces = lecture.parts.map((part) => part.text);
    return { title: lecture.title, trace: writeLectureFile({ ...lecture, parts: await copyForPage(traces, teacherCopy, true) }) };
  }
  if (kind === 'lesson') {
    const { item: lesson, engine } = await prepareLesson(name, text);
    const reason = teacherCopy ? null : describeVisibleNote(text);
    if (reason !== null) throw new UserFacingError(`${name}: ${reason} To include all notes, add --teacher-copy.`);
    const copy = teacherCopy ? withEngineVersionField(text, engine) : lesson.text;
    const fragment = formatFragment({
      notation: printNotation(currentNotation()) || null,
      'lesson-text': toBase64url(drainGenerator(deflateText(copy))),
    });
    return { title: lesson.title, trace: '', fragment, includesCode: hasRuleCode(lesson.text) };
  }
  const trace =
    kind === 'challenge'
      ? await challengeToTrace(name, await loadChallenge(name, text), reporter)
      : (await toTrace(name, text, reporter)).trace;
  readTraceOrThrow({ name, text: trace }); // Only a valid trace has a student copy.
  const copy = (await copyForPage([trace], teacherCopy, false))[0]!;
  const { title, branches, current } = readTraceOrThrow({ name, text: copy }).run;
  const { tip } = branches.find(({ id }) => id === current)!;
  if (event !== null && event > tip) throw new UserFacingError(`--event is ${event}; expected at most ${tip}, where the page’s run ends.`);
  return { title, trace: copy, event };
}

/** Warns once if the copies omit anything. */
async function copyForPage(traces: readonly string[], isTeacherCopy: boolean, areParts: boolean): Promise<string[]> {
  if (isTeacherCopy) return traces.map(withOptionNotation);
  if (traces.some((trace) => listOmittedContent(trace, areParts).length > 0))
    printStderr(
      'The page omits private notes, deselected steps, actions outside its lecture and work on an assignment. Use --teacher-copy to include them.',
    );
  return (await Promise.all(traces.map((trace) => copyForStudents(trace, areParts)))).map(withOptionNotation);
}
