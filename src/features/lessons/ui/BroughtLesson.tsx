// Imports a lesson from a file, a link or the clipboard and starts it. A lesson with mistakes opens in the editor. Asks before replacing edits.
import { useEffect, useState, type ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { plural } from '../../../base/words.ts';
import { LESSONS } from '../model/index.ts';
import { MAX_LESSON, parseLesson } from '../model/parse-lesson.ts';
import { closeDrawer, useChoices } from '../../../ui/state/choices.ts';
import { addOwnLesson, planLessonImport, replaceOwnLesson, UNTITLED } from '../state/lesson-edits.ts';
import { useBrought, useOwnLessons, type BroughtLesson as Lesson } from '../state/own-lessons.ts';
import { showNotice } from '../../../ui/state/run-state.ts';
import { readOwn } from '../state/read-own.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { Dialog } from '../../../ui/kit/Dialog.tsx';
import { openStop } from './player.ts';
import { openWriting } from './writing.ts';

type Choice = 'cancel' | 'replace' | 'keep-both';

interface Question {
  readonly source: string;
  readonly title: string;
  readonly answer: (choice: Choice) => void;
}

type Ask = (source: string, title: string) => Promise<Choice>;

export function BroughtLesson(): ReactNode {
  const lesson = useBrought((b) => b.lesson);
  const loaded = useOwnLessons((own) => own.loaded);
  const [question, setQuestion] = useState<Question | null>(null);
  useEffect(() => {
    if (lesson === null || !loaded) return undefined;
    const ask: Ask = (source, title) =>
      new Promise<Choice>((answer) => setQuestion({ source, title, answer })).finally(() => setQuestion(null));
    const done = (): void => useBrought.setState((now) => (now.lesson === lesson ? { lesson: null } : now));
    // `importLesson` renders synchronously, which React does not allow inside an effect.
    const timer = setTimeout(() => void take(lesson, ask).finally(done));
    return () => clearTimeout(timer);
  }, [lesson, loaded]);
  if (question === null) return null;
  const { source, title, answer } = question;
  return (
    <Dialog
      open
      onClose={() => answer('cancel')}
      title={`Replace your version of “${title}”?`}
      text={`${source} differs from the version in this browser. Replacing it discards any edits that you made here.`}
      actions={
        <>
          <Button onClick={() => answer('cancel')}>Cancel</Button>
          <Button look="danger" onClick={() => answer('replace')}>
            Replace
          </Button>
          <Button look="primary" onClick={() => answer('keep-both')}>
            Keep both
          </Button>
        </>
      }
    />
  );
}

/** Stores the lesson and returns its ID, or null if the user canceled. */
async function store(source: string, name: string, text: string, ask: Ask): Promise<string | null> {
  const plan = planLessonImport(name, text);
  if (plan.action === 'add') return addOwnLesson({ name, text, imported: true });
  if (plan.action === 'open') return plan.stored.id;
  const choice = plan.action === 'ask' ? await ask(source, readOwn(plan.stored.id)?.lesson?.title ?? name) : 'replace';
  if (choice === 'cancel') return null;
  return choice === 'replace' ? replaceOwnLesson(plan.stored, text, source) : addOwnLesson({ name, text, imported: true, copy: 'file' });
}

async function take(brought: Lesson, ask: Ask): Promise<void> {
  const { drawer } = useChoices.getState();
  // Closing the editor saves its last keystrokes and stops its preview.
  flushSync(closeDrawer);
  if (brought.kind === 'course') {
    const lesson = LESSONS.find((l) => l.id === brought.id);
    if (lesson !== undefined) return void (await openStop(lesson, 0));
    return refuse('There is no such lesson', `The link names “${brought.id.slice(0, 60)}”. Open Lessons to see all of them.`);
  }
  const { name, text } = brought;
  const { lesson, mistakes, warnings } = parseLesson(text);
  if (text.length > MAX_LESSON) return refuse(`${name} was not opened`, mistakes[0]!.says);
  const before = useOwnLessons.getState().lessons;
  const id = await store(name, lesson?.id ?? UNTITLED, text, ask);
  if (id === null) return useChoices.setState({ drawer });
  const isNewText = before.find((own) => own.id === id)?.text !== readOwn(id)?.text;
  if (mistakes.length > 0) {
    openWriting(id);
    const [{ line, says }] = mistakes as [(typeof mistakes)[number]];
    return refuse(
      `${name} has ${mistakes.length === 1 ? 'a mistake' : `${mistakes.length} mistakes`}`,
      `Line ${line}: ${says} Its text is open beside the cluster.`,
    );
  }
  await openStop(readOwn(id)!.lesson!, 0);
  if (drawer === 'writing' && isNewText && !brought.linked) openWriting(id);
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
