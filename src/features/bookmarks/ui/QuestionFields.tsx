// Form fields for a bookmark's question: the prompt, the possible answers, which are correct, and the explanation.
import { useState } from 'react';
import { MessageCircleQuestionMark, Plus, X } from 'lucide-react';
import { ANNOTATION_LIMITS, type BookmarkAnswer, type BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import { answerOptionLetter } from '../../../core/view/labels.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { TextField } from '../../../ui/kit/Field.tsx';
import './notes.css';

interface QuestionFieldsProps {
  readonly question: BookmarkQuestion | null;
  readonly onChange: (question: BookmarkQuestion | null) => void;
}

const EMPTY_ANSWER: BookmarkAnswer = { text: '', right: false };
const NEW_QUESTION: BookmarkQuestion = { ask: '', answers: [EMPTY_ANSWER, EMPTY_ANSWER], why: '' };

export function BookmarkQuestionFields({ question, onChange }: QuestionFieldsProps) {
  // Autofocus only a newly added question.
  const [justAdded, setJustAdded] = useState(false);
  if (question === null)
    return (
      <div>
        <Button
          icon={MessageCircleQuestionMark}
          onClick={() => {
            setJustAdded(true);
            onChange(NEW_QUESTION);
          }}
        >
          Ask a question here
        </Button>
      </div>
    );
  const { ask, answers, why } = question;
  const setAnswer = (index: number, change: Partial<BookmarkAnswer>): void =>
    onChange({ ...question, answers: answers.map((a, i) => (i === index ? { ...a, ...change } : a)) });
  return (
    <fieldset className="kit-stack-loose notes-question">
      <legend>Question</legend>
      <TextField
        label="Question text"
        autoFocus={justAdded}
        maxLength={ANNOTATION_LIMITS.ask}
        placeholder="Who leads next?"
        value={ask}
        onChange={(e) => onChange({ ...question, ask: e.target.value })}
      />
      {answers.length > 0 && (
        <ol className="kit-stack notes-answers" aria-label="Answers">
          {answers.map((a, i) => (
            <li key={i} className="kit-row">
              <TextField
                bare
                label={`Answer ${answerOptionLetter(i)}`}
                maxLength={ANNOTATION_LIMITS.answer}
                placeholder={`Answer ${answerOptionLetter(i)}`}
                value={a.text}
                onChange={(e) => setAnswer(i, { text: e.target.value })}
              />
              <label className="notes-right">
                <input
                  type="checkbox"
                  aria-label={`Answer ${answerOptionLetter(i)} is right`}
                  checked={a.right}
                  onChange={(e) => setAnswer(i, { right: e.target.checked })}
                />
                right
              </label>
              <IconButton
                icon={X}
                size="sm"
                variant="quiet"
                label={`Remove answer ${answerOptionLetter(i)}`}
                onClick={() => onChange({ ...question, answers: answers.filter((_, k) => k !== i) })}
              />
            </li>
          ))}
        </ol>
      )}
      <TextField
        label={answers.length === 0 ? 'The answer' : 'Why'}
        maxLength={ANNOTATION_LIMITS.why}
        placeholder="Shown when you reveal the answer"
        value={why}
        onChange={(e) => onChange({ ...question, why: e.target.value })}
      />
      <div className="kit-actions">
        <Button
          size="sm"
          icon={Plus}
          disabled={answers.length >= ANNOTATION_LIMITS.answers}
          onClick={() => onChange({ ...question, answers: [...answers, EMPTY_ANSWER] })}
        >
          Add an answer
        </Button>
        <Button size="sm" variant="quiet" onClick={() => onChange(null)}>
          Remove the question
        </Button>
      </div>
    </fieldset>
  );
}
