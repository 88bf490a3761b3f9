// A lesson's multiple-choice prediction and its feedback. After a wrong answer, the feedback also gives the right answer and its reason.
import { useEffect, useId } from 'react';
import { Check, X } from 'lucide-react';
import { rightAnswerOf, type LessonAnswerOption, type LessonQuestion } from '../model/lesson.ts';
import { optionDisplayOrder } from '../model/option-order.ts';
import type { LessonAnswer } from '../state/progress.ts';
import { inlineToPlainText } from '../../../../core/markdown/markup.ts';
import { cancelAnnouncement, queueAnnouncement } from '../../../../ui/state/page/announcements.ts';
import { AnswerList } from '../../../../ui/kit/AnswerList.tsx';
import { BlockMarkdown, InlineMarkdown } from './LessonProse.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';

interface PredictionQuestionProps {
  readonly question: LessonQuestion;
  /** The selected option, or null. */
  readonly chosen: LessonAnswerOption | null;
  readonly disabled?: boolean;
  readonly onChoose: (option: number) => void;
}

export function PredictionAnswers({ question, chosen, disabled = false, onChoose }: PredictionQuestionProps) {
  const revealed = chosen !== null && question.answered === 'at-once';
  const ask = inlineToPlainText(question.ask);
  const isOpen = !disabled && chosen === null;
  const key = useId();
  useEffect(() => {
    if (isOpen) queueAnnouncement('question', `Question: ${ask}`, { key });
    return () => cancelAnnouncement(key);
  }, [ask, isOpen, key]);
  const order = optionDisplayOrder(question);
  const answers = order.map((index) => {
    const option = question.options[index]!;
    const content = <InlineMarkdown source={option.text} inButton />;
    return { content, isChosen: option === chosen, isRight: revealed ? option.right : undefined };
  });
  // Options in the written order may refer to each other by the letters that the projector and the handout show.
  const labels = question.keepsOrder === true ? 'letters' : 'digits';
  return <AnswerList answers={answers} question={ask} labels={labels} isLocked={!isOpen} onChoose={(i) => onChoose(order[i]!)} />;
}

/** Shows the feedback too, unless the run has yet to reveal the answer. */
export function PredictionQuestion(props: PredictionQuestionProps) {
  const { question, chosen } = props;
  const revealed = chosen !== null && question.answered === 'at-once';
  return (
    <>
      <section className="lesson-ask" aria-label="Prediction">
        <h3 tabIndex={-1}>
          <InlineMarkdown source={question.ask} />
        </h3>
        <PredictionAnswers {...props} />
      </section>
      {revealed && <PredictionFeedback question={question} option={chosen} showAnswer={false} />}
    </>
  );
}

const closingPunctuation = (answer: string): string => (/[.!?]$/.test(answer) ? '' : '.');

/** Feedback on a prediction, announced to screen readers when it appears. */
export function PredictionFeedback({ question, option, showAnswer }: LessonAnswer & { readonly showAnswer: boolean }) {
  const right = rightAnswerOf(question);
  // The reason is the feedback without its own verdict, such as "Right."
  const feedback = option.right ? right.reason : option.feedback;
  return (
    <Status as="div" className="lesson-reply" data-right={option.right}>
      {option.right ? <Check className="kit-icon" aria-hidden /> : <X className="kit-icon" aria-hidden />}
      <div>
        <p className="lesson-said">
          <b>{option.right ? 'Correct.' : 'Incorrect.'}</b>
          {showAnswer && (
            <>
              {' '}
              You answered: <InlineMarkdown source={option.text} />
              {closingPunctuation(option.text)}
            </>
          )}
        </p>
        {feedback !== '' && <BlockMarkdown blocks={[feedback]} />}
        {!option.right && (
          <div className="lesson-right">
            <Check className="kit-icon" aria-hidden />
            <BlockMarkdown blocks={[right.reason]}>
              <p>
                Correct answer: <InlineMarkdown source={right.text} />
                {closingPunctuation(right.text)}{' '}
              </p>
            </BlockMarkdown>
          </div>
        )}
      </div>
    </Status>
  );
}

/** Repeats a prediction while the run shows its outcome. */
export function OpenPrediction({ option }: LessonAnswer) {
  return (
    <p className="lesson-note">
      Your prediction: <InlineMarkdown source={option.text} />
      {closingPunctuation(option.text)}
    </p>
  );
}
