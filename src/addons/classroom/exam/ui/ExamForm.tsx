// The body and the footer of the dialog in which a teacher generates an exam.
import { Download, Plus, Shuffle, Trash2 } from 'lucide-react';
import { useEffect, useId, useState } from 'react';
import { pluralize } from '../../../../base/index.ts';
import { Button, IconButton } from '../../../../ui/kit/Button.tsx';
import { Segmented, Select, ToggleSwitch, type ChoiceOption } from '../../../../ui/kit/ChoiceControls.tsx';
import { DialogMenu } from '../../../../ui/kit/DialogMenu.tsx';
import { focusInvalidField, NumberField, TextField } from '../../../../ui/kit/Field.tsx';
import { ErrorMessage, Status } from '../../../../ui/kit/Status.tsx';
import { useSolverAccess } from '../../../../ui/state/controls/solver-access.ts';
import type { ExamProgress } from '../job/exam-jobs.ts';
import {
  findMoodlePointsWarning,
  MAX_EXAM_QUESTIONS,
  MAX_EXAM_TITLE_LENGTH,
  MAX_EXAM_VARIANTS,
  MAX_QUESTION_DRAW,
  type ExamFormat,
  type QuestionSettings,
} from '../model/exam-request.ts';
import {
  EARLIER_EDITION_ADVICE,
  listTopics,
  MAX_QUESTION_SEED,
  QUESTION_EDITION,
  topicAfter,
  topicTitleOf,
  type QuestionDifficulty,
  type QuestionKind,
} from '../model/question.ts';
import { addCurrentMoment, editCustomTable } from '../state/custom-table.ts';
import {
  cancelSaveExam,
  changeExamQuestion,
  changeExamRequest,
  refreshExamPreview,
  saveExam,
  showDraftNotice,
  useExamStore,
} from '../state/exam-store.ts';
import { randomSeed } from '../state/random-seed.ts';
import { DIFFICULTY_OPTIONS, PROTOCOL_OPTIONS, topicOptionsOf } from './kind-options.ts';
import { ExamPreview } from './ExamPreview.tsx';

export function ExamForm() {
  useEffect(() => {
    if (useExamStore.getState().preview.length === 0) refreshExamPreview();
    showDraftNotice();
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

/** A field with invalid text has not changed the request, so the saved exam would differ from the form. */
function saveValidExam(): void {
  if (!focusInvalidField('.exam-form')) return void saveExam();
  useExamStore.setState({ savedName: '', error: 'The exam is not saved. Correct the marked field.' });
}

const SOLVER_REASONS = {
  off: 'Solvers are off in this assignment. Open another run to save.',
  recorded: 'To save, choose “Show the answers” below the custom table.',
  free: '',
};

export function ExamActions() {
  const { request, progress, savedName, error } = useExamStore();
  const solverAccess = useSolverAccess('table-solver');
  const lockReason = request.questions.every(isGenerated) ? '' : SOLVER_REASONS[solverAccess];
  const isSaving = progress !== null;
  const idleText = savedName === '' ? lockReason : `Saved ${pluralize(request.variants, 'variant')} as ${savedName}.`;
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
        disabled={lockReason !== ''}
        onClick={isSaving ? cancelSaveExam : saveValidExam}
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

function ExamSettings() {
  const { title, questions, variants, format, paper, duplex } = useExamStore((state) => state.request);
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
        sentence={findMoodlePointsWarning({ format, questions }) ?? FORMAT_OPTIONS.find(({ value }) => value === format)!.sentence}
        onChange={(value) => changeExamRequest({ format: value })}
      />
      <QuestionSettingsFields questions={questions} />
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
      <RepeatFields />
    </div>
  );
}

type KeyEdition = 'current' | 'other' | '';

const KEY_EDITION_OPTIONS: readonly ChoiceOption<KeyEdition>[] = [
  { value: 'current', label: String(QUESTION_EDITION) },
  { value: 'other', label: 'Another, or none' },
];

/** Asks for the edition before the seed, because the seed of another edition would silently give another exam. */
function RepeatFields() {
  const { seed, questions } = useExamStore((state) => state.request);
  const [keyEdition, setKeyEdition] = useState<KeyEdition>('');
  return (
    <details className="exam-repeat">
      <summary>Repeat an earlier exam</summary>
      <div className="kit-form">
        <Segmented label="Edition in the answer key" value={keyEdition} options={KEY_EDITION_OPTIONS} onChange={setKeyEdition} />
        {keyEdition === 'other' && <ErrorMessage text={`Synod generates only edition ${QUESTION_EDITION}. ${EARLIER_EDITION_ADVICE}`} />}
        {keyEdition === 'current' && (
          <NumberField
            label="Seed"
            value={seed}
            min={0}
            max={MAX_QUESTION_SEED}
            sentence="The same seed gives the same exam, so keep the seed private. The answer key lists it."
            onCommit={(value) => changeExamRequest({ seed: value })}
          />
        )}
        {keyEdition === 'current' && questions.some(isGenerated) && <DrawFields questions={questions} />}
      </div>
    </details>
  );
}

function DrawFields({ questions }: { readonly questions: readonly QuestionSettings[] }) {
  return (
    <div className="kit-stack-tight">
      <div className="exam-draws">
        {questions.map(
          (question, index) =>
            isGenerated(question) && (
              <NumberField
                key={index}
                label={`Draw of question ${index + 1}`}
                value={question.draw ?? 1}
                min={1}
                max={MAX_QUESTION_DRAW}
                onCommit={(draw) => changeExamQuestion(index, { draw })}
              />
            ),
        )}
      </div>
      <p className="kit-sentence">The answer key lists the draw of each question that you have redrawn.</p>
    </div>
  );
}

const isGenerated = ({ table }: QuestionSettings): boolean => table === undefined;

/** The difficulty is set either for the whole exam or for each question, so that only one kind of control is visible. */
function QuestionSettingsFields({ questions }: { readonly questions: readonly QuestionSettings[] }) {
  const generated = questions.filter(isGenerated);
  const { protocol, difficulty } = generated[0] ?? questions[0]!;
  const [isMixed, setIsMixed] = useState(generated.some((kind) => kind.difficulty !== difficulty));
  const changeAll = (change: Partial<QuestionKind>): void =>
    changeExamRequest({ questions: questions.map((kind) => (isGenerated(kind) ? { ...kind, ...change } : kind)) });
  const changeDifficulty = (value: QuestionDifficulty | 'mixed'): void => {
    setIsMixed(value === 'mixed');
    if (value !== 'mixed') changeAll({ difficulty: value });
  };
  return (
    <>
      {generated.length > 0 && (
        <>
          <Segmented label="Protocol" value={protocol} options={PROTOCOL_OPTIONS} onChange={(value) => changeAll({ protocol: value })} />
          <Segmented
            label="Difficulty"
            value={isMixed ? 'mixed' : difficulty}
            options={EXAM_DIFFICULTY_OPTIONS}
            onChange={changeDifficulty}
          />
        </>
      )}
      <QuestionList questions={questions} showDifficulty={isMixed} />
    </>
  );
}

function QuestionList({
  questions,
  showDifficulty,
}: {
  readonly questions: readonly QuestionSettings[];
  readonly showDifficulty: boolean;
}) {
  const labelId = useId();
  const last = questions.findLast(isGenerated) ?? questions.at(-1)!;
  const add = (): void =>
    changeExamRequest({
      questions: [
        ...questions,
        {
          protocol: last.protocol,
          difficulty: last.difficulty,
          topic: topicAfter(last.topic, listTopics(last.protocol)),
          points: 1,
        },
      ],
    });
  const sources = [
    { label: 'Generated question', sentence: 'Each variant gets a different table.', run: add },
    { label: 'Custom table…', sentence: 'Type, paste or open a table of logs.', run: () => editCustomTable(questions.length) },
    { label: 'Current moment…', sentence: 'The logs of the open run at the playhead.', run: () => void addCurrentMoment() },
  ];
  return (
    <div className="kit-stack-tight" role="group" aria-labelledby={labelId}>
      <div id={labelId} className="kit-choose-label">
        Questions
      </div>
      {questions.map(({ protocol, topic, difficulty, table }, index) => (
        <div key={index} className="exam-question-row">
          <span aria-hidden>{`${index + 1}.`}</span>
          {table !== undefined ? (
            <span>{`${topicTitleOf({ protocol, topic })} (custom table)`}</span>
          ) : (
            <Select
              bare
              label={`Topic of question ${index + 1}`}
              value={topic}
              options={topicOptionsOf(protocol)}
              onChange={(value) => changeExamQuestion(index, { topic: value })}
            />
          )}
          {showDifficulty && table === undefined && (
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
        <DialogMenu items={sources}>
          <Button size="sm" icon={Plus} disabled={questions.length === MAX_EXAM_QUESTIONS}>
            Add a question
          </Button>
        </DialogMenu>
        <Button size="sm" icon={Shuffle} onClick={() => changeExamRequest({ seed: randomSeed() })}>
          Draw new questions
        </Button>
      </div>
      {questions.length === MAX_EXAM_QUESTIONS && <p className="kit-sentence">An exam has at most {MAX_EXAM_QUESTIONS} questions.</p>}
    </div>
  );
}
