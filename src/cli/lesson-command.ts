// `synod lesson`: validates lesson files and prints each mistake with its line number.
import { minutesOf } from '../features/lessons/model/minutes.ts';
import { parseLesson, type ReadLesson } from '../features/lessons/model/parse-lesson.ts';
import { legible } from '../core/trace/legible.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { readText } from './files.ts';
import { checkOnItsEngine } from './lesson-engine.ts';
import { print, say } from './output.ts';

export async function lessonCommand({ files }: Options): Promise<Exit> {
  let found = 0;
  for (const file of files) {
    const read = parseLesson(readText(file));
    const { mistakes } = await checkOnItsEngine(file, read);
    printWarnings(file, read);
    found += mistakes.length;
    for (const { line, says } of mistakes) print(legible(`${file}:${line}: ${says}`));
    if (mistakes.length === 0 && read.lesson !== null) {
      const { title, stops } = read.lesson;
      const questions = stops.filter((s) => s.question !== null).length;
      const warnings = read.warnings.length === 0 ? '' : ` Warnings: ${read.warnings.length}.`;
      print(
        legible(
          `${file}: “${title}”, no mistakes. Stops: ${stops.length}, questions: ${questions}, minutes: about ${minutesOf(read.lesson)}.${warnings}`,
        ),
      );
    }
  }
  return found === 0 ? EXIT.done : EXIT.found;
}

/** Warnings go to standard error and do not change the exit code. */
export function printWarnings(file: string, { warnings }: ReadLesson): void {
  for (const { line, says } of warnings) say(legible(`${file}:${line}: warning: ${says}`));
}
