// `synod handout`: exports lessons for printing or for other tools. Accepts built-in lesson IDs and lesson files.
import { existsSync } from 'node:fs';
import { framesOf } from '../features/handouts/model/frames.ts';
import { HANDOUTS } from '../features/handouts/model/handouts.ts';
import { LESSONS, type Lesson } from '../features/lessons/model/index.ts';
import { parseLesson } from '../features/lessons/model/parse-lesson.ts';
import { Refused } from '../runtime/host/refused.ts';
import { EXIT, type Exit, type Options } from './command-line.ts';
import { readText } from './files.ts';
import { printWarnings } from './lesson-command.ts';
import { checkOnItsEngine, type CheckedLesson } from './lesson-engine.ts';
import { writeTexts } from './output.ts';
import { paced } from './pace.ts';

type LoadedLesson = Pick<CheckedLesson, 'frames'> & { readonly lesson: Lesson };

export async function handoutCommand({ files: [kind, ...named], out, progress }: Options): Promise<Exit> {
  const handout = HANDOUTS.find((h) => h.id === kind)!;
  const loaded: LoadedLesson[] = [];
  for (const name of named) loaded.push(await lessonNamed(name));
  const lessons = named.length === 0 ? LESSONS : loaded.map(({ lesson }) => lesson);
  const frames: typeof framesOf = (lesson) => loaded.find((each) => each.lesson === lesson)?.frames ?? framesOf(lesson);
  await paced('handout', progress, (pace) => writeTexts(out, handout.make(lessons, frames), pace));
  return EXIT.done;
}

async function lessonNamed(name: string): Promise<LoadedLesson> {
  const known = LESSONS.find((l) => l.id === name);
  if (known !== undefined) return { lesson: known };
  if (name !== '-' && !existsSync(name))
    throw new Refused(`${name} is no lesson; expected a lesson’s text, or one of ${LESSONS.map((l) => l.id).join(', ')}.`);
  const read = parseLesson(readText(name));
  printWarnings(name, read);
  const checked = await checkOnItsEngine(name, read);
  const [mistake] = checked.mistakes;
  if (mistake !== undefined) throw new Refused(`${name}:${mistake.line}: ${mistake.says}`);
  return { ...checked, lesson: read.lesson! };
}
