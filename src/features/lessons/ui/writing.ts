// Lesson editor support: the starter example, the stop at the cursor, and the live preview, which reloads when that stop's scenario
// changes.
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

/** The example lesson from the authoring guide. */
export const EXAMPLE = withEngineField(exampleIn(doc));

export function openWriting(id: string): void {
  useChoices.setState((c) => {
    c.writing = id;
    c.drawer = 'writing';
  });
}

/** Creates a lesson from the example under an unused title, opens it in the editor and returns its ID. */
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

/** Index of the stop that contains the line, or 0 if the line is above all stops. */
export const stopAt = ({ stopLines }: ReadLesson, line: number): number =>
  Math.max(
    0,
    stopLines.findLastIndex((l) => l <= line),
  );

export const isOpening = (id: string): boolean => useChoices.getState().lesson === id && useLesson.getState().phase === 'opening';

/** Whether the preview shows the stop with an up-to-date scenario, or is playing toward the next stop. */
export function isShown(id: string, stop: number): boolean {
  const { stop: at, phase } = useLesson.getState();
  if (useChoices.getState().lesson !== id) return false;
  return phase === 'running' || (at === stop && scenarioShown() === readOwn(id)?.scenarios[stop]);
}

/** Opens the stop in the preview. Returns the error found while running it, or null. */
export async function showStop(id: string, stop: number): Promise<Mistake | null> {
  const lesson = readOwn(id)?.lesson ?? null;
  if (lesson?.stops[stop] === undefined) return null;
  const opened = await tryStop(lesson, stop);
  if (opened.ok || opened.error === '') return null;
  // The editor shows the error at its line instead.
  dismissNotice('open');
  return mistakeOf(opened.error);
}
