// Imports the pending lesson, and asks the user what to do if a stored lesson has its title.
import { useEffect, useState, type ReactNode } from 'react';
import { pluralize } from '../../../../base/index.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { importLesson, type ConflictChoice, type ResolveConflict } from '../state/import-lesson.ts';
import { usePendingLesson } from '../state/pending-lesson.ts';
import type { Lesson } from '../model/lesson.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Dialog } from '../../../../ui/kit/Dialog.tsx';

interface ConflictPrompt {
  readonly source: string;
  readonly namesake: Lesson;
  readonly answer: (choice: ConflictChoice) => void;
}

export function LessonImporter(): ReactNode {
  const lesson = usePendingLesson((b) => b.lesson);
  const loaded = useUserLessons((own) => own.loaded);
  const [question, setQuestion] = useState<ConflictPrompt | null>(null);
  useEffect(() => {
    if (lesson === null || !loaded) return undefined;
    const resolveConflict: ResolveConflict = (source, namesake) =>
      new Promise<ConflictChoice>((answer) => setQuestion({ source, namesake, answer })).finally(() => setQuestion(null));
    const done = (): void => usePendingLesson.setState((now) => (now.lesson === lesson ? { lesson: null } : now));
    // Defer `importLesson` with a timer: it renders synchronously, which React does not allow inside `useEffect`.
    const timer = setTimeout(() => void importLesson(lesson, resolveConflict).finally(done));
    return () => clearTimeout(timer);
  }, [lesson, loaded]);
  if (question === null) return null;
  const { source, namesake, answer } = question;
  const { title, stops } = namesake;
  return (
    <Dialog
      onClose={() => answer('cancel')}
      title={`You already have a lesson “${title}”`}
      text={`${source} differs from yours, which has ${pluralize(stops.length, 'step')} and starts with “${stops[0]!.title}”. If it is a new version, update yours: you keep your answers to unchanged questions. If it is another lesson, keep both.`}
      actions={
        <>
          <Button onClick={() => answer('cancel')}>Cancel</Button>
          <Button onClick={() => answer('keep-both')}>Keep both</Button>
          <Button variant="primary" onClick={() => answer('update')}>
            Update
          </Button>
        </>
      }
    />
  );
}
