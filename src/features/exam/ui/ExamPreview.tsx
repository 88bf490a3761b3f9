// Shows the first variants of the exam, optionally with their answers.
import { useState } from 'react';
import { optionLabel } from '../../../core/print/document.ts';
import { Segmented, ToggleSwitch } from '../../../ui/kit/ChoiceControls.tsx';
import { TranslatableText } from '../../../ui/kit/TranslatableText.tsx';
import type { ExamVariant } from '../model/exam.ts';
import type { ExamQuestion } from '../model/question.ts';
import { QuestionStem } from './QuestionStem.tsx';
import { WorkedSolution } from './WorkedSolution.tsx';

/** `variants` is null while they are being generated. */
export function ExamPreview({ variants }: { readonly variants: readonly ExamVariant[] | null }) {
  const [selected, setSelected] = useState(0);
  const [showAnswers, setShowAnswers] = useState(false);
  const shown = Math.min(selected, (variants?.length ?? 1) - 1);
  return (
    <section className="kit-sections exam-preview" aria-label="Preview" aria-busy={variants === null}>
      <div className="kit-row-wrap exam-preview-bar">
        <h3>Preview</h3>
        {variants !== null && variants.length > 1 && (
          <Segmented
            bare
            label="Previewed variant"
            value={String(shown)}
            options={variants.map((_, index) => ({ value: String(index), label: `Variant ${index + 1}` }))}
            onChange={(value) => setSelected(Number(value))}
          />
        )}
        <ToggleSwitch label="Answers" checked={showAnswers} onChange={setShowAnswers} />
      </div>
      {variants === null && <p className="kit-note">Generating the questions…</p>}
      {variants?.[shown]?.map((question, index) => (
        <PreviewedQuestion key={index} number={index + 1} question={question} showAnswer={showAnswers} />
      ))}
    </section>
  );
}

interface PreviewedQuestionProps {
  readonly number: number;
  readonly question: ExamQuestion;
  readonly showAnswer: boolean;
}

function PreviewedQuestion({ number, question, showAnswer }: PreviewedQuestionProps) {
  return (
    <article className="kit-form">
      <h4>{`Question ${number}`}</h4>
      <QuestionStem question={question} />
      <p>
        <TranslatableText text={question.prompt} />
      </p>
      <ul className="kit-stack-tight">
        {question.options.map(({ text }, index) => (
          <li key={index}>
            <TranslatableText text={`${optionLabel(index)} ${text}`} />
          </li>
        ))}
      </ul>
      {showAnswer && <WorkedSolution question={question} />}
    </article>
  );
}
