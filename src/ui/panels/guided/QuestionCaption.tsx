// A question in the caption's place. The answers have room of their own, so that no text pushes them out of view.
import type { ReactNode } from 'react';
import { FittedText } from '../../kit/FittedText.tsx';
import './question-caption.css';

interface QuestionCaptionProps {
  readonly label: string;
  readonly className?: string;
  /** Without answers, the text takes the whole width. */
  readonly answers: ReactNode;
  readonly children: ReactNode;
}

export function QuestionCaption({ label, className = '', answers, children }: QuestionCaptionProps) {
  return (
    <section className={`question-caption ${className}`} aria-label={label}>
      <FittedText className="question-text">{children}</FittedText>
      {answers !== null && <FittedText className="question-answers">{answers}</FittedText>}
    </section>
  );
}
