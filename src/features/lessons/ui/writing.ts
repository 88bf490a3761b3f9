// A lesson that is being written: the example that one begins with, the stop at the cursor, and the lesson beside its text: shown anew where what leads to that stop has
// changed.
import doc from '../../../../docs/reference/lessons.md?raw';
import { withEngineField } from '../model/engine-field.ts';
import { exampleIn } from '../model/guide.ts';
import { mistakeOf } from '../model/lesson-scenarios.ts';
import { idOf } from '../model/lesson-lines.ts';
import { parseLesson, type Mistake, type ReadLesson } from '../model/parse-lesson.ts';
import { useChoices } from '../../../ui/state/choices.ts';
import { download } from '../../../ui/state/files.ts';
import { addOwnLesson, UNTITLED } from '../state/lesson-edits.ts';
import { engineOfLesson } from '../state/lesson-engine.ts';
import { ownLesson, useOwnLessons } from '../state/own-lessons.ts';
import { dismissNotice } from '../../../ui/state/run-state.ts';
import { readOwn } from '../state/read-own.ts';
import { scenarioShown, tryStop, useLesson } from './player.ts';

export { doc as HOW_TO_WRITE };

/** The lesson that the document explains. */
export const EXAMPLE = withEngineField(exampleIn(doc));

export function openWriting(id: string): void {
  useChoices.setState((c) => {
    c.writing = id;
    c.drawer = 'writing';
  });
}

/** A new lesson from the example, beside those that are there. */
export function beginWriting(): string {
  const names = new Set(useOwnLessons.getState().lessons.map((l) => l.name));
  let n = 1;
  while (names.has(idOf(titled(n)))) n++;
  const text = EXAMPLE.replace(/^# .*/, `# ${titled(n)}`);
  const id = addOwnLesson({ name: nameOf(text), text });
  openWriting(id);
  return id;
}

const titled = (n: number): string => (n === 1 ? 'My lesson' : `My lesson ${n}`);

export const nameOf = (text: string): string => parseLesson(text).lesson?.id ?? UNTITLED;

export function saveLesson(id: string): void {
  const own = ownLesson(id);
  if (own !== undefined) void withLessonEngine(id, own.text).then((text) => download(`${own.name}.md`, text, 'text/markdown'));
}

/** The text to save or share, naming the engine that the lesson runs on. */
export const withLessonEngine = async (id: string, text: string): Promise<string> =>
  withEngineField(text, (await engineOfLesson(id)).engine);

/** The stop in whose part of the text the line is; the first where it is above them all. */
export const stopAt = ({ stopLines }: ReadLesson, line: number): number =>
  Math.max(
    0,
    stopLines.findLastIndex((l) => l <= line),
  );

export const isOpening = (id: string): boolean => useChoices.getState().lesson === id && useLesson.getState().phase === 'opening';

/** Whether the lesson beside the text is at the stop, by the run that the text describes; or is playing towards the next stop. */
export function isShown(id: string, stop: number): boolean {
  const { stop: at, phase } = useLesson.getState();
  if (useChoices.getState().lesson !== id) return false;
  return phase === 'running' || (at === stop && scenarioShown() === readOwn(id)?.scenarios[stop]);
}

/** Makes the run of the stop and shows it. What running it has found, or null. */
export async function showStop(id: string, stop: number): Promise<Mistake | null> {
  const lesson = readOwn(id)?.lesson ?? null;
  if (lesson?.stops[stop] === undefined) return null;
  const opened = await tryStop(lesson, stop);
  if (opened.ok || opened.error === '') return null;
  // Told beside the text, at its line.
  dismissNotice('open');
  return mistakeOf(opened.error);
}
