// npm run synod -- handout: lessons for other tools and for paper; those of the course by name, others by their text.
import { existsSync } from 'node:fs';
import { HANDOUTS } from '../../src/handouts/handouts.ts';
import { checkLesson } from '../../src/lessons/check-lesson.ts';
import { LESSONS, type Lesson } from '../../src/lessons/index.ts';
import { parseLesson } from '../../src/lessons/parse-lesson.ts';
import { Refused } from '../../src/worker/refused.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { readText } from './files.ts';
import { printWarnings } from './lesson-command.ts';
import { writeTexts } from './output.ts';
import { paced } from './pace.ts';

export async function handoutCommand({ files: [kind, ...named], out, progress }: Options): Promise<Exit> {
  const handout = HANDOUTS.find((h) => h.id === kind)!;
  const lessons = named.length === 0 ? LESSONS : named.map(lessonNamed);
  await paced('handout', progress, (pace) => writeTexts(out, handout.make(lessons), pace));
  return EXIT.done;
}

function lessonNamed(name: string): Lesson {
  const known = LESSONS.find((l) => l.id === name);
  if (known !== undefined) return known;
  if (name !== '-' && !existsSync(name))
    throw new Refused(`${name} is no lesson; expected a lesson’s text, or one of ${LESSONS.map((l) => l.id).join(', ')}.`);
  const read = parseLesson(readText(name));
  printWarnings(name, read);
  const [mistake] = checkLesson(read);
  if (mistake !== undefined) throw new Refused(`${name}:${mistake.line}: ${mistake.says}`);
  return read.lesson!;
}
