// Saves the student's name and lesson answers as a file to submit to a teacher.
import { useState } from 'react';
import { FileCheck } from 'lucide-react';
import { replaceUnsafeFileNameCharacters } from '../../../base/slug.ts';
import type { Lesson } from '../model/lesson.ts';
import { inlineToPlainText } from '../../../core/markdown/markup.ts';
import { writeAnswersFile } from '../state/answers.ts';
import { downloadText } from '../../../ui/state/run-files.ts';
import type { LessonProgress } from '../../../ui/state/content/content-items.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import './lesson.css';

export function SubmitLessonAnswers({ lesson, progress }: { readonly lesson: Lesson; readonly progress: LessonProgress }) {
  const [open, setOpen] = useState(false);
  const [name, setName] = useState('');
  if (!open)
    return (
      <Button icon={FileCheck} tooltip="Your answers as a file, for your teacher" onClick={() => setOpen(true)}>
        Hand in
      </Button>
    );
  const author = name.trim();
  return (
    <form
      className="lesson-submit"
      onSubmit={(e) => {
        e.preventDefault();
        const fileName = `${replaceUnsafeFileNameCharacters(author)} - ${lesson.id}.synod-answers.json`;
        if (author !== '') downloadText(fileName, serializeAnswers(lesson, progress, author));
      }}
    >
      <TextField label="Your name" maxLength={200} value={name} autoFocus onChange={(e) => setName(e.target.value)} />
      <Button type="submit" icon={FileCheck} disabled={author === ''}>
        Save my answers
      </Button>
    </form>
  );
}

function serializeAnswers(lesson: Lesson, { answers }: LessonProgress, author: string): string {
  const answered = lesson.stops.flatMap(({ question }, stop) => {
    const chosen = answers[String(stop)];
    if (question === null || chosen === undefined || chosen >= question.options.length) return [];
    const options = question.options.map((o) => ({ text: inlineToPlainText(o.text), right: o.right }));
    return [{ question: inlineToPlainText(question.ask), options, chosen }];
  });
  return writeAnswersFile({ author, lesson: lesson.title, answers: answered });
}
