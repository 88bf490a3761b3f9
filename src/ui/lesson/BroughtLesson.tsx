// A lesson that has come to the page, as a file, by a link or pasted: kept, and begun; where it has mistakes, its text is opened with them.
import { useEffect } from 'react';
import { plural } from '../../base/words.ts';
import { LESSONS } from '../../lessons/index.ts';
import { MAX_LESSON, parseLesson } from '../../lessons/parse-lesson.ts';
import { closeDrawer } from '../../state/choices.ts';
import { keepOwnLesson, useBrought, type BroughtLesson as Lesson } from '../../state/own-lessons.ts';
import { showNotice } from '../../state/run-state.ts';
import { readOwn } from '../../state/read-own.ts';
import { openStop } from './player.ts';
import { openWriting } from './writing.ts';

export function BroughtLesson() {
  const lesson = useBrought((b) => b.lesson);
  useEffect(() => {
    if (lesson === null) return;
    useBrought.setState({ lesson: null });
    void take(lesson);
  }, [lesson]);
  return null;
}

async function take(brought: Lesson): Promise<void> {
  // Otherwise a text that was being written would bring its own stop back.
  closeDrawer();
  if (brought.kind === 'course') {
    const lesson = LESSONS.find((l) => l.id === brought.id);
    if (lesson !== undefined) return void (await openStop(lesson, 0));
    return refuse('There is no such lesson', `The link names “${brought.id.slice(0, 60)}”. Open Lessons to see all of them.`);
  }
  const { name, text } = brought;
  const { lesson, mistakes, warnings } = parseLesson(text);
  if (text.length > MAX_LESSON) return refuse(`${name} was not opened`, mistakes[0]!.says);
  const id = keepOwnLesson(lesson?.id ?? 'without-a-title', text);
  if (mistakes.length > 0) {
    openWriting(id);
    const [{ line, says }] = mistakes as [(typeof mistakes)[number]];
    return refuse(
      `${name} has ${mistakes.length === 1 ? 'a mistake' : `${mistakes.length} mistakes`}`,
      `Line ${line}: ${says} Its text is open beside the cluster.`,
    );
  }
  await openStop(readOwn(id)!.lesson!, 0);
  // Warnings are for the author, and links are mostly opened by students.
  const [warning] = brought.linked ? [] : warnings;
  if (warning !== undefined)
    showNotice({
      id: 'opened',
      tone: 'warning',
      title: `${name} has ${plural(warnings.length, 'warning')}`,
      text: `Line ${warning.line}: ${warning.says}`,
      action: { label: 'Edit the lesson', run: () => openWriting(id) },
    });
}

const refuse = (title: string, text: string): void => showNotice({ id: 'open', tone: 'error', title, text });
