// Prepares the files of a course, and refuses those whose content shows that they are not for students.
import { statSync } from 'node:fs';
import { isUserFacingError } from '../../runtime/host/rejected-error.ts';
import { readInputText } from '../files.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import { findSolvedAssignment, listAssignmentStarts } from './find-solution.ts';
import { describeVisibleNote } from '../../addons/classroom/lessons/model/student-lesson.ts';
import { isDraftLesson } from './lesson-text.ts';
import { isMediaFile, MEDIA_EXTENSIONS } from './media-formats.ts';
import { isMarkdownFile, prepareMaterial, type Material } from './prepare-material.ts';
import { prepareMedia, type PreparedMedia } from './prepare-media.ts';

export interface CandidateFile {
  readonly path: string;
  /** True if the teacher has confirmed that students may see the file's answers and notes. */
  readonly allowsSolution: boolean;
}

export type PreparedFile = { readonly path: string } & (Material | PreparedMedia);

interface Screening<File> {
  readonly accepted: readonly PreparedFile[];
  /** A reason completes “FILE is listed, but …”. */
  readonly refused: readonly { readonly file: File; readonly reason: string }[];
  /** One message for each invalid file. */
  readonly errors: readonly string[];
}

const MATERIAL_EXTENSION = /(\.synod)?\.(md|markdown|json|jsonl|synod|scenario|challenge|txt)$/i;
const PUBLISH_SOLUTION_ADVICE = 'If students may see it, list it with publish-solution.';

export async function screenFiles<File extends CandidateFile>(
  files: readonly File[],
  reporter: ProgressReporter,
): Promise<Screening<File>> {
  const refused: { file: File; reason: string }[] = [];
  const errors: string[] = [];
  const prepared = new Map<File, Material | PreparedMedia>();
  for (const file of files) {
    try {
      const content = await prepareFile(file.path, reporter);
      if (typeof content === 'string') refused.push({ file, reason: content });
      else prepared.set(file, content);
    } catch (error) {
      errors.push(describeFileError(file.path, error));
    }
  }

  const accepted: PreparedFile[] = [];
  const assignmentStarts = await listAssignmentStarts([...prepared.values()].flatMap((content) => materialOf(content) ?? []));
  const findPrivateReason = async (content: Material | PreparedMedia): Promise<string | null> => {
    const reason = 'item' in content ? describeNoteOf(content) : content.privateReason;
    const material = materialOf(content);
    if (reason !== null || material === null) return reason;
    const solved = await findSolvedAssignment(material, assignmentStarts, reporter);
    return solved === null ? null : `it solves the assignment “${solved.item.title}”.`;
  };
  for (const [file, content] of prepared) {
    try {
      const reason = file.allowsSolution ? null : await findPrivateReason(content);
      if (reason === null) accepted.push({ path: file.path, ...content });
      else refused.push({ file, reason: `${reason} ${PUBLISH_SOLUTION_ADVICE}` });
    } catch (error) {
      errors.push(describeFileError(file.path, error));
    }
  }
  return { accepted, refused, errors };
}

const materialOf = (content: Material | PreparedMedia): Material | null => ('item' in content ? content : content.embedded);

/** Rethrows an error that is not the file's fault. */
export function describeFileError(path: string, error: unknown): string {
  if (!isUserFacingError(error)) throw error;
  return error.message.startsWith(path) ? error.message : `${path}: ${error.message}`;
}

/** Returns the reason instead if the file can never be published. */
async function prepareFile(path: string, reporter: ProgressReporter): Promise<Material | PreparedMedia | string> {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats?.isDirectory() === true) return 'it is a subfolder.';
  if (!(MATERIAL_EXTENSION.test(path) || isMediaFile(path)) || stats?.isFile() !== true)
    return `it is not a run, a lesson or an assignment. Other files must be one of ${MEDIA_EXTENSIONS.join(', ')}.`;
  if (isMediaFile(path)) return prepareMedia(path, reporter);
  const text = readInputText(path);
  if (isMarkdownFile(path, text) && isDraftLesson(text)) return 'its front matter marks it as a draft.';
  return prepareMaterial(path, text, reporter);
}

const describeNoteOf = ({ item }: Material): string | null => (item.kind === 'Lesson' ? describeVisibleNote(item.text) : null);
