// Validates the slides, pictures and videos of a course. They are published unchanged, so private content cannot be removed from them.
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { extname } from 'node:path';
import { formatInteger, parseFragment } from '../../base/index.ts';
import { drainGenerator } from '../../core/history/searching.ts';
import { fromBase64url, inflateText } from '../../core/trace/compression.ts';
import { describeVisibleNote, hasHiddenText } from '../../addons/classroom/lessons/model/student-lesson.ts';
import { readLectureFile } from '../../core/trace/lecture-file.ts';
import { findEmbeddedFragment, findEmbeddedTrace } from '../../core/trace/standalone-page.ts';
import type { CourseMedia } from '../../addons/classroom/learn/model/course.ts';
import { unwrapOrReject, UserFacingError } from '../../runtime/host/rejected-error.ts';
import { recordInput } from '../input-protection.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import { listOmittedContent } from '../student-copy.ts';
import { identifyTeacherFile, TEACHER_FILE_LABELS } from '../teacher-files.ts';
import { MEDIA_FORMATS } from './media-formats.ts';
import { prepareLesson, prepareMaterial, type Material } from './prepare-material.ts';

export interface PreparedMedia {
  readonly kind: CourseMedia['kind'];
  readonly content: Buffer;
  readonly checksum: string;
  /** The run, lecture, assignment or lesson in a standalone page. */
  readonly embedded: Material | null;
  /** Why the file is not for students, or null. It completes “it is listed, but …”. */
  readonly privateReason: string | null;
}

const MAX_MEDIA_BYTES = 100_000_000;
/** Comments can precede the root element of SVG and HTML. */
const HEAD_BYTES = 65_536;

/** Returns the reason instead if the file must not be published. @throws UserFacingError if the file is invalid */
export async function prepareMedia(path: string, reporter: ProgressReporter): Promise<PreparedMedia | string> {
  const extension = extname(path).toLowerCase();
  const { kind, signature } = MEDIA_FORMATS.get(extension)!;
  if (statSync(path).size > MAX_MEDIA_BYTES)
    throw new UserFacingError(`${path} is larger than the limit of ${formatInteger(MAX_MEDIA_BYTES)} bytes for a published file.`);
  recordInput(path);
  const content = readFileSync(path);
  if (!signature.test(content.toString('latin1', 0, HEAD_BYTES)))
    throw new UserFacingError(`${path} does not have the format that its extension ${extension} names. Export it again, or rename it.`);
  const checksum = createHash('sha256').update(content).digest('hex').slice(0, 12);
  const teacherKind = identifyTeacherFile(content);
  // The sheets of an exam have no answers.
  const privateReason = teacherKind === null || teacherKind === 'exam' ? null : `it is ${TEACHER_FILE_LABELS[teacherKind]}.`;
  const media = { kind, content, checksum, embedded: null, privateReason };
  return kind === 'Web page' ? inspectWebPage(path, media, reporter) : media;
}

async function inspectWebPage(path: string, media: PreparedMedia, reporter: ProgressReporter): Promise<PreparedMedia | string> {
  const html = media.content.toString();
  const text = findEmbeddedTrace(html);
  if (text === '') return inspectLessonPage(path, media, findEmbeddedFragment(html));
  const material = await prepareMaterial(path, text, reporter);
  if (typeof material === 'string') return material;
  // Students get the page's own traces, not their student copies.
  const traces = material.parts === undefined ? [text] : unwrapOrReject(readLectureFile(text, path)).parts;
  const embedded = material.item.kind === 'Run' ? { ...material, runTexts: traces } : material;
  const privateReason = traces.every((trace) => listOmittedContent(trace, material.parts !== undefined).length === 0)
    ? null
    : 'it contains private notes or actions outside its lecture. List the saved run instead, or export a student copy.';
  return { ...media, embedded, privateReason };
}

async function inspectLessonPage(path: string, media: PreparedMedia, fragment: string): Promise<PreparedMedia> {
  const packed = fromBase64url(parseFragment(fragment).get('lesson-text') ?? '');
  if (packed === null || packed.length === 0) return media;
  const text = unwrapOrReject(drainGenerator(inflateText(packed, 'Its lesson')));
  const embedded = await prepareLesson(path, text);
  const privateReason = hasHiddenText(text)
    ? 'it contains the comments or other hidden text of its lesson. List the lesson instead, or export a student copy.'
    : describeVisibleNote(text);
  return { ...media, embedded, privateReason };
}
