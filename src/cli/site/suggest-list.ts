// Offers a list to start from for a course that has none.
import { basename } from 'node:path';
import { catchRejection } from '../../runtime/host/rejected-error.ts';
import { readInputText } from '../files.ts';
import type { ProgressReporter } from '../progress-reporter.ts';
import { hasLessonSyntax } from './lesson-text.ts';
import { isMediaFile } from './media-formats.ts';
import { isMarkdownFile } from './prepare-material.ts';
import { screenFiles } from './screen-files.ts';

interface ListSuggestion {
  /** Lines for `course.txt`. A media file is commented out, because Synod can tell little about its content. */
  readonly lines: readonly string[];
  /** One line for each file or folder that is not suggested, with the reason. */
  readonly omissions: readonly string[];
}

/** Keeps the order of `paths`. */
export async function suggestList(paths: readonly string[], reporter: ProgressReporter): Promise<ListSuggestion> {
  const notes = paths.filter(isPlainMarkdown);
  const candidates = paths.filter((path) => !notes.includes(path)).map((path) => ({ path, allowsSolution: false }));
  const { accepted, refused, errors } = await screenFiles(candidates, reporter);
  return {
    lines: accepted.map(({ path }) => `${isMediaFile(path) ? '# ' : ''}publish ${basename(path)}`),
    omissions: [
      ...notes.map((path) => `${path}: it is Markdown without a scenario or other lesson syntax.`),
      ...refused.map(({ file, reason }) => `${file.path}: ${reason}`),
      ...errors,
    ],
  };
}

function isPlainMarkdown(path: string): boolean {
  const text = /\.(md|markdown|txt)$/i.test(path) ? catchRejection(() => readInputText(path)) : null;
  return text?.ok === true && isMarkdownFile(path, text.value) && !hasLessonSyntax(text.value);
}
