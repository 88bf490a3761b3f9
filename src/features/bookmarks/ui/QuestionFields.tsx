// Form fields for a bookmark's question: the prompt, the possible answers, which are correct, and the explanation.
import { useState } from 'react';
import { MessageCircleQuestionMark, Plus, X } from 'lucide-react';
import { ABOUT_LIMITS, type BookmarkAnswer, type BookmarkQuestion } from '../../../core/history/about.ts';
import { letterOf } from '../../../core/view/words.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import './notes.css';

interface QuestionFieldsProps {
  readonly question: BookmarkQuestion | null;
  readonly onChange: (question: BookmarkQuestion | null) => void;
}

const EMPTY: BookmarkAnswer = { text: '', right: false };
const NEW: BookmarkQuestion = { ask: '', answers: [EMPTY, EMPTY], why: '' };

export function QuestionFields({ question, onChange }: QuestionFieldsProps) {
  // Autofocus only a newly added question.
  const [began, setBegan] = useState(false);
  if (question === null)
    return (
      <div>
        <Button
          icon={MessageCircleQuestionMark}
          onClick={() => {
            setBegan(true);
            onChange(NEW);
          }}
        >
          Ask a question here
        </Button>
      </div>
    );
  const { ask, answers, why } = question;
  const setAnswer = (place: number, change: Partial<BookmarkAnswer>): void =>
    onChange({ ...question, answers: answers.map((a, i) => (i === place ? { ...a, ...change } : a)) });
  return (
    <fieldset className="notes-question">
      <legend>Question</legend>
      <TextField
        label="What you ask"
        autoFocus={began}
        maxLength={ABOUT_LIMITS.ask}
        placeholder="Who leads next?"
        value={ask}
        onChange={(e) => onChange({ ...question, ask: e.target.value })}
      />
      {answers.length > 0 && (
        <ol className="notes-answers" aria-label="Answers">
          {answers.map((a, i) => (
            <li key={i}>
              <TextField
                bare
                label={`Answer ${letterOf(i)}`}
                maxLength={ABOUT_LIMITS.answer}
                placeholder={`Answer ${letterOf(i)}`}
                value={a.text}
                onChange={(e) => setAnswer(i, { text: e.target.value })}
              />
              <label className="notes-right">
                <input
                  type="checkbox"
                  aria-label={`Answer ${letterOf(i)} is right`}
                  checked={a.right}
                  onChange={(e) => setAnswer(i, { right: e.target.checked })}
                />
                right
              </label>
              <IconButton
                icon={X}
                size="sm"
                look="quiet"
                label={`Remove answer ${letterOf(i)}`}
                onClick={() => onChange({ ...question, answers: answers.filter((_, k) => k !== i) })}
              />
            </li>
          ))}
        </ol>
      )}
      <TextField
        label={answers.length === 0 ? 'The answer' : 'Why'}
        maxLength={ABOUT_LIMITS.why}
        placeholder="Shown when you reveal the answer"
        value={why}
        onChange={(e) => onChange({ ...question, why: e.target.value })}
      />
      <div className="notes-question-acts">
        <Button
          size="sm"
          icon={Plus}
          disabled={answers.length >= ABOUT_LIMITS.answers}
          onClick={() => onChange({ ...question, answers: [...answers, EMPTY] })}
        >
          Add an answer
        </Button>
        <Button size="sm" look="quiet" onClick={() => onChange(null)}>
          Remove the question
        </Button>
      </div>
    </fieldset>
  );
}
