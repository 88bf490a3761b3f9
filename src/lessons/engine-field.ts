// Adds the `Engine` field to a lesson that is saved or shared, and leaves the rest of its text unchanged.
import { LINE_ENDS } from '../scenario/clean-text.ts';
import { ENGINE_VERSION } from '../trace/version.ts';
import { Diagnostics } from './diagnostics.ts';
import { readBlocks } from './lesson-blocks.ts';
import { MAX_LESSON } from './parse-lesson.ts';

/** Returns the text unchanged if it already has the field, has no stop yet, or would become too long to open. */
export function withEngineField(text: string, engine: number = ENGINE_VERSION): string {
  const newline = /\r\n?|\n/.exec(text)?.[0] ?? '\n';
  const field = `- Engine: ${engine}${newline}`;
  if (text.length + field.length + newline.length > MAX_LESSON) return text;
  const blocks = readBlocks(text, new Diagnostics());
  const stop = blocks.find((b) => b.kind === 'stop');
  if (stop === undefined || blocks.some((b) => b.kind === 'field' && b.field === 'engine')) return text;
  // Even entries are lines; odd entries are their line endings.
  const parts = text.split(new RegExp(`(${LINE_ENDS.source}|\n)`));
  const indexOf = (line: number): number => 2 * (line - 1);
  const firstField = blocks.find((b) => b.kind === 'field' && b.line < stop.line && parts[indexOf(b.line)]!.startsWith('- '));
  parts.splice(indexOf((firstField ?? stop).line), 0, firstField === undefined ? field + newline : field);
  return parts.join('');
}
