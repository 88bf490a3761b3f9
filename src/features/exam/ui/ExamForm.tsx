// The body and the footer of the dialog in which a teacher generates an exam.
import { Download, Plus, Shuffle, Trash2, Undo2 } from 'lucide-react';
import { useEffect, useId, useState } from 'react';
import { pluralize } from '../../../base/index.ts';
import { optionLabel } from '../../../core/print/document.ts';
import { Button, IconButton } from '../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch, type ChoiceOption } from '../../../ui/kit/ChoiceControls.tsx';
import { NumberField, TextField } from '../../../ui/kit/Field.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { TranslatableText } from '../../../ui/kit/TranslatableText.tsx';
import { PointsField } from '../../homework/ui/PointsField.tsx';
import type { ExamProgress } from '../job/exam-jobs.ts';
import {
  MAX_EXAM_QUESTIONS,
  MAX_EXAM_TITLE_LENGTH,
  MAX_EXAM_VARIANTS,
  MAX_QUESTION_DRAW,
  showsOptions,
  type ExamFormat,
  type QuestionSettings,
} from '../model/exam-request.ts';
import {
  MAX_QUESTION_SEED,
  topicAfter,
  type ExamQuestion,
  type QuestionDifficulty,
  type QuestionEdition,
  type QuestionKind,
} from '../model/question.ts';
import { beliefOf, listRecipes } from '../model/recipes.ts';
import { cancelSaveExam, changeExamQuestion, changeExamRequest, refreshExamPreview, saveExam, useExamStore } from '../state/exam-store.ts';
import { randomSeed } from '../state/random-seed.ts';
import { DIFFICULTY_OPTIONS, PROTOCOL_OPTIONS, topicOptionsOf } from './kind-options.ts';
import { QuestionStem } from './QuestionStem.tsx';
import { WorkedSolution } from './WorkedSolution.tsx';

export function ExamForm() {
  useEffect(() => {
    if (useExamStore.getState().preview.length === 0) refreshExamPreview();
    return cancelSaveExam;
  }, []);
  return (
    <div className="exam-form">
      <ExamSettings />
      <ExamPreview />
    </div>
  );
}

function describeProgress({ stage, variantsDone }: ExamProgress, total: number): string {
  if (stage === 'questions') return `Generating variants: ${variantsDone} of ${total}.`;
  return stage === 'sheets' ? 'Writing the sheets.' : 'Writing the answer key.';
}

export function ExamActions() {
  const { request, progress, savedName, error } = useExamStore();
  const isSaving = progress !== null;
  const idleText = savedName === '' ? '' : `Saved ${pluralize(request.variants, 'variant')} as ${savedName}.`;
  return (
    <>
      <div className="kit-note exam-status">
        {error !== '' && <p role="alert">{error}</p>}
        <Status progress={isSaving}>{isSaving ? describeProgress(progress, request.variants) : idleText}</Status>
        {isSaving && (
          <progress
            aria-label="Progress"
            {...(progress.stage === 'questions' ? { value: progress.variantsDone, max: request.variants } : {})}
          />
        )}
      </div>
      <Button
        variant={isSaving ? 'plain' : 'primary'}
        icon={isSaving ? undefined : Download}
        onClick={isSaving ? cancelSaveExam : () => void saveExam()}
      >
        {isSaving ? 'Cancel' : 'Save the exam'}
      </Button>
    </>
  );
}

const FORMAT_OPTIONS: readonly ChoiceOption<ExamFormat>[] = [
  { value: 'pdf', label: 'PDF', sentence: 'A ZIP archive with the sheets and a separate answer key.' },
  { value: 'latex', label: 'LaTeX', sentence: 'A ZIP archive with the sheets and a separate answer key, for pdflatex.' },
  {
    value: 'moodle',
    label: 'Moodle XML',
    sentence: 'A question bank with one category for each question, from which a quiz draws at random.',
  },
];

const EXAM_DIFFICULTY_OPTIONS: readonly ChoiceOption<QuestionDifficulty | 'mixed'>[] = [
  ...DIFFICULTY_OPTIONS,
  { value: 'mixed', label: 'Per question' },
];

const EDITION_SENTENCES: Readonly<Record<QuestionEdition, string>> = {
  1: 'Repeats an exam whose answer key names no edition. Its variants can differ in difficulty, and its options are easier to guess.',
  2: 'All variants of a question need the same reasoning.',
};

function ExamSettings() {
  const { title, edition, questions, variants, seed, format, paper, duplex } = useExamStore((state) => state.request);
  return (
    <div className="kit-form exam-settings">
      <div className="exam-title-row">
        <TextField
          label="Title"
          value={title}
          maxLength={MAX_EXAM_TITLE_LENGTH}
          onChange={(e) => changeExamRequest({ title: e.target.value })}
        />
        <NumberField
          label="Variants"
          value={variants}
          min={1}
          max={MAX_EXAM_VARIANTS}
          onCommit={(value) => changeExamRequest({ variants: value })}
        />
      </div>
      <Segmented
        label="Format"
        value={format}
        options={FORMAT_OPTIONS}
        sentence={FORMAT_OPTIONS.find(({ value }) => value === format)!.sentence}
        onChange={(value) => changeExamRequest({ format: value })}
      />
      <QuestionSettingsFields questions={questions} />
      <NumberField
        label="Seed"
        value={seed}
        min={0}
        max={MAX_QUESTION_SEED}
        sentence="The same seed gives the same exam, so keep the seed private. The answer key lists it."
        onCommit={(value) => changeExamRequest({ seed: value })}
      />
      <Segmented
        label="Edition"
        value={edition === 1 ? '1' : '2'}
        options={{ 1: '1', 2: '2' }}
        sentence={EDITION_SENTENCES[edition]}
        onChange={(value) => changeExamRequest({ edition: value === '1' ? 1 : 2 })}
      />
      {format !== 'moodle' && (
        <>
          <Segmented
            label="Paper"
            value={paper}
            options={{ a4: 'A4', letter: 'Letter' }}
            onChange={(value) => changeExamRequest({ paper: value })}
          />
          <ToggleSwitch
            label="Double-sided printing"
            sentence="Adds blank pages so that every variant starts on a new sheet."
            checked={duplex}
            onChange={(checked) => changeExamRequest({ duplex: checked })}
          />
        </>
      )}
    </div>
  );
}

/** The difficulty is set either for the whole exam or for each question, so that only one kind of control is visible. */
function QuestionSettingsFields({ questions }: { readonly questions: readonly QuestionKind[] }) {
  const { protocol, difficulty } = questions[0]!;
  const [isMixed, setIsMixed] = useState(questions.some((kind) => kind.difficulty !== difficulty));
  const changeAll = (change: Partial<QuestionKind>): void =>
    changeExamRequest({ questions: questions.map((kind) => ({ ...kind, ...change })) });
  const changeDifficulty = (value: QuestionDifficulty | 'mixed'): void => {
    setIsMixed(value === 'mixed');
    if (value !== 'mixed') changeAll({ difficulty: value });
  };
  return (
    <>
      <Segmented label="Protocol" value={protocol} options={PROTOCOL_OPTIONS} onChange={(value) => changeAll({ protocol: value })} />
      <Segmented label="Difficulty" value={isMixed ? 'mixed' : difficulty} options={EXAM_DIFFICULTY_OPTIONS} onChange={changeDifficulty} />
      <QuestionList questions={questions} showDifficulty={isMixed} />
    </>
  );
}

function QuestionList({ questions, showDifficulty }: { readonly questions: readonly QuestionKind[]; readonly showDifficulty: boolean }) {
  const labelId = useId();
  const last = questions.at(-1)!;
  const add = (): void =>
    changeExamRequest({
      questions: [...questions, { protocol: last.protocol, difficulty: last.difficulty, topic: topicAfter(last.topic), points: 1 }],
    });
  return (
    <div className="kit-stack-tight" role="group" aria-labelledby={labelId}>
      <div id={labelId} className="kit-choose-label">
        Questions
      </div>
      {questions.map(({ protocol, topic, difficulty }, index) => (
        <div key={index} className="exam-question-row">
          <span aria-hidden>{`${index + 1}.`}</span>
          <Select
            bare
            label={`Topic of question ${index + 1}`}
            value={topic}
            options={topicOptionsOf(protocol)}
            onChange={(value) => changeExamQuestion(index, { topic: value })}
          />
          {showDifficulty && (
            <div className="exam-question-difficulty">
              <Select
                bare
                label={`Difficulty of question ${index + 1}`}
                value={difficulty}
                options={DIFFICULTY_OPTIONS}
                onChange={(value) => changeExamQuestion(index, { difficulty: value })}
              />
            </div>
          )}
          <IconButton
            icon={Trash2}
            label={`Remove question ${index + 1}`}
            variant="quiet"
            size="sm"
            disabled={questions.length === 1}
            onClick={() => changeExamRequest({ questions: questions.filter((_, i) => i !== index) })}
          />
        </div>
      ))}
      <div className="kit-actions">
        <Button size="sm" icon={Plus} disabled={questions.length === MAX_EXAM_QUESTIONS} onClick={add}>
          Add a question
        </Button>
        <Button size="sm" icon={Shuffle} onClick={() => changeExamRequest({ seed: randomSeed() })}>
          Draw new questions
        </Button>
      </div>
    </div>
  );
}

/** The first variants of an exam. Each question has the controls that shape it, so that the teacher sees their effect. */
function ExamPreview() {
  const request = useExamStore((state) => state.request);
  const variants = useExamStore((state) => state.preview).slice(0, request.variants);
  const isStale = useExamStore((state) => state.isPreviewStale);
  const [selected, setSelected] = useState(0);
  const [showAnswers, setShowAnswers] = useState(false);
  const shown = Math.min(selected, variants.length - 1);
  return (
    <section className="kit-sections exam-preview" aria-label="Preview" aria-busy={isStale}>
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
        const question = variants[shown]?.[index];
        return (
          <article key={index} className="kit-form" aria-label={`Question ${index + 1}`}>
            <QuestionControls index={index} settings={settings} />
            {question === undefined && isStale && <p className="kit-note">Generating the question…</p>}
            {question !== undefined && <PreviewedQuestion question={question} settings={settings} showAnswer={showAnswers} />}
          </article>
        );
      })}
    </section>
  );
}

function QuestionControls({ index, settings }: { readonly index: number; readonly settings: QuestionSettings }) {
  const edition = useExamStore((state) => state.request.edition);
  const { topic, target, draw = 1, points = 1, isOpen = false } = settings;
  const change = (fields: Partial<QuestionSettings>): void => changeExamQuestion(index, fields);
  const name = `question ${index + 1}`;
  const targets = listRecipes(settings, edition).map((recipe) => ({
    value: recipe.target,
    label: beliefOf(recipe),
  }));
  return (
    <div className="kit-stack">
      <div className="kit-row-wrap exam-question-bar">
        <h4>{`Question ${index + 1}`}</h4>
        <PointsField inline label="Points" value={points} onChange={(value) => change({ points: value ?? 1 })} />
        <ToggleSwitch
          label={topic === 'possible' ? 'Ask for reasons' : 'Without options'}
          checked={isOpen}
          onChange={(checked) => change({ isOpen: checked })}
        />
      </div>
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
    <div className="kit-form exam-previewed-question">
      <QuestionStem question={question} />
      <p>
        <TranslatableText text={settings.isOpen === true ? question.openPrompt : question.prompt} />
      </p>
      {showsOptions(settings) && (
        <ul className="kit-stack-tight">
          {question.options.map(({ text }, index) => (
            <li key={index}>
              <TranslatableText text={`${optionLabel(index)} ${text}`} />
            </li>
          ))}
        </ul>
      )}
      {showAnswer && <WorkedSolution question={question} hasLetters={showsOptions(settings)} />}
    </div>
  );
}
