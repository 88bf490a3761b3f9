// The preview in the exam form.
import { Pencil, Shuffle, Undo2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { optionLabel } from '../../../../core/print/document.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch } from '../../../../ui/kit/ChoiceControls.tsx';
import { ErrorMessage } from '../../../../ui/kit/Status.tsx';
import { TranslatableText } from '../../../../ui/kit/TranslatableText.tsx';
import { useSolverAccess } from '../../../../ui/state/controls/solver-access.ts';
import { SolverConsent } from '../../../tables/ui/SolverConsent.tsx';
import { PointsField } from '../../homework/ui/PointsField.tsx';
import { MAX_QUESTION_DRAW, showsAnswerOptions, type QuestionSettings } from '../model/exam-request.ts';
import type { ExamQuestion } from '../model/question.ts';
import { beliefOf, listRecipes } from '../model/recipes.ts';
import { editCustomTable } from '../state/custom-table.ts';
import { changeExamQuestion, useExamStore } from '../state/exam-store.ts';
import { topicOptionsOf } from './kind-options.ts';
import { QuestionStem } from './QuestionStem.tsx';
import { WorkedSolution } from './WorkedSolution.tsx';

/** The first variants of an exam. Each question has the controls that shape it, so that the teacher sees their effect. */
export function ExamPreview() {
  const request = useExamStore((state) => state.request);
  const variants = useExamStore((state) => state.preview).slice(0, request.variants);
  const isStale = useExamStore((state) => state.isPreviewStale);
  const [selected, setSelected] = useState(0);
  const returnIndex = useExamStore((state) => state.returnIndex);
  const [showAnswers, setShowAnswers] = useState(returnIndex !== null && returnIndex < request.questions.length);
  const shown = Math.min(selected, variants.length - 1);
  const maySolve = useSolverAccess('table-solver') === 'free';
  const section = useRef<HTMLElement>(null);
  useEffect(() => {
    if (returnIndex === null) return;
    section.current?.querySelectorAll('article')[returnIndex]?.scrollIntoView({ block: 'start' });
    if (!isStale) useExamStore.setState({ returnIndex: null });
  }, [returnIndex, isStale]);
  return (
    <section ref={section} className="kit-sections exam-preview" aria-label="Preview" aria-busy={isStale}>
      <div className="kit-row-wrap exam-preview-bar">
        <h3>Preview</h3>
        {variants.length > 1 && (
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
      {request.questions.map((settings, index) => {
        // Even the reason why a custom table has no key is an answer of the solver.
        const lockedTable = maySolve ? undefined : settings.table;
        const question = lockedTable === undefined ? variants[shown]?.[index] : null;
        return (
          <article key={index} className="kit-form" aria-label={`Question ${index + 1}`}>
            <QuestionControls index={index} settings={settings} />
            {lockedTable !== undefined && (
              <div className="kit-form exam-previewed-question" data-custom="">
                <QuestionStem question={{ setup: 'The table solver provides the key of this question.', table: lockedTable }} mayOverflow />
                <SolverConsent />
              </div>
            )}
            {question === undefined && isStale && <p className="kit-note">Generating the question…</p>}
            {question?.ok === false && !isStale && <ErrorMessage text={`This question has no key. ${question.error}`} />}
            {question?.ok === true && <PreviewedQuestion question={question.value} settings={settings} showAnswer={showAnswers} />}
          </article>
        );
      })}
    </section>
  );
}

function QuestionControls({ index, settings }: { readonly index: number; readonly settings: QuestionSettings }) {
  const [wasEdited] = useState(() => useExamStore.getState().returnIndex === index);
  const { protocol, topic, table, target, draw = 1, points = 1, isOpen = false } = settings;
  const change = (fields: Partial<QuestionSettings>): void => changeExamQuestion(index, fields);
  const name = `question ${index + 1}`;
  const targets = listRecipes(settings).map((recipe) => ({
    value: recipe.target,
    label: beliefOf(recipe),
  }));
  return (
    <div className="kit-stack">
      <div className="kit-row-wrap exam-question-bar">
        <h4>{`Question ${index + 1}${draw > 1 ? `, draw ${draw}` : ''}`}</h4>
        <PointsField inline label="Points" value={points} onChange={(value) => change({ points: value ?? 1 })} />
        {table !== undefined ? (
          <Button size="sm" icon={Pencil} data-first={wasEdited ? '' : undefined} onClick={() => editCustomTable(index)}>
            Edit the table
          </Button>
        ) : (
          <ToggleSwitch
            label={topic === 'possible' ? 'Ask for reasons' : 'Without options'}
            checked={isOpen}
            onChange={(checked) => change({ isOpen: checked })}
          />
        )}
      </div>
      {table !== undefined && (
        <Select
          label="Topic"
          value={topic}
          options={topicOptionsOf(protocol)}
          sentence="Every variant has this table, with the exam’s node names."
          onChange={(value) => change({ topic: value })}
        />
      )}
      {target !== undefined && (
        <div className="exam-target-row">
          <Select label="Misconception" value={target} options={targets} onChange={(value) => change({ target: value })} />
          <IconButton icon={Undo2} label={`Undo the redraw of ${name}`} disabled={draw === 1} onClick={() => change({ draw: draw - 1 })} />
          <IconButton icon={Shuffle} label={`Redraw ${name}`} onClick={() => change({ draw: (draw % MAX_QUESTION_DRAW) + 1 })} />
        </div>
      )}
    </div>
  );
}

interface PreviewedQuestionProps {
  readonly question: ExamQuestion;
  readonly settings: QuestionSettings;
  readonly showAnswer: boolean;
}

function PreviewedQuestion({ question, settings, showAnswer }: PreviewedQuestionProps) {
  return (
    <div className="kit-form exam-previewed-question" data-custom={settings.table && ''}>
      <QuestionStem question={question} mayOverflow={settings.table !== undefined} />
      <p>
        <TranslatableText text={settings.isOpen === true ? question.openPrompt : question.prompt} />
      </p>
      {showsAnswerOptions(settings) && (
        <ul className="kit-stack-tight">
          {question.options.map(({ text }, index) => (
            <li key={index}>
              <TranslatableText text={`${optionLabel(index)} ${text}`} />
            </li>
          ))}
        </ul>
      )}
      {showAnswer && <WorkedSolution question={question} hasLetters={showsAnswerOptions(settings)} />}
    </div>
  );
}
