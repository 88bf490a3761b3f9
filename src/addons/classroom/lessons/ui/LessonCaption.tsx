// Shows a stop's question, turn or title in the caption's place. A question's feedback appears in the lesson's panel.
import type { ReactNode } from 'react';
import { FittedText } from '../../../../ui/kit/FittedText.tsx';
import { QuestionCaption } from '../../../../ui/panels/guided/QuestionCaption.tsx';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { useItem } from '../../../../ui/state/content/item-access.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import { answerLessonQuestion, findLessonById, isOnOwnRun, useLesson } from '../state/player.ts';
import { answerAtLessonStop, EMPTY_LESSON_PROGRESS, findOpenTurn } from '../state/progress.ts';
import { useUserLessons } from '../../../../ui/state/content/user-lessons.ts';
import { InlineMarkdown } from './LessonProse.tsx';
import { LessonTurnCaption } from './LessonTask.tsx';
import { PredictionAnswers } from './PredictionQuestion.tsx';

/** All panels has no caption, and in a run that the student has changed, the caption explains that run. */
export function useAsksInCaption(): boolean {
  const state = useLesson();
  const isOwnRun = useRunState(() => isOnOwnRun(state));
  return useUiState((c) => c.view === 'guided') && !isOwnRun;
}

export function LessonCaption({ children }: { readonly children: ReactNode }) {
  const id = useUiState((c) => c.lesson);
  // A user's lesson can be edited while it is shown.
  useUserLessons((own) => own.lessons.find((l) => l.id === id)?.text);
  const progress = useItem('progress', id) ?? EMPTY_LESSON_PROGRESS;
  const { stop, phase, place } = useLesson();
  const isAtStop = useRunState(({ frame }) => frame?.event === place?.event);
  const asksInCaption = useAsksInCaption();
  const lesson = findLessonById(id);
  const current = lesson?.stops[stop];
  if (phase === 'opening') return null;
  if (lesson === null || current === undefined || !asksInCaption || phase === 'running') return children;
  const turn = findOpenTurn(lesson, progress, stop);
  if (turn !== null) return <LessonTurnCaption lesson={lesson} turn={turn} />;
  const { question, title, boardStep } = current;
  if (question === null) {
    if (boardStep === undefined || !isAtStop) return children;
    return (
      <FittedText className="explanation-text">
        <h2 lang={lesson.language}>{title}</h2>
      </FittedText>
    );
  }
  const answers = (
    <div className="lesson-answers" lang={lesson.language}>
      <PredictionAnswers
        question={question}
        chosen={answerAtLessonStop(lesson, progress, stop)?.option ?? null}
        disabled={phase !== 'there'}
        onChoose={(option) => answerLessonQuestion(lesson, option)}
      />
    </div>
  );
  return (
    <QuestionCaption key={stop} label="Prediction" answers={answers}>
      <h3 className="question-ask" tabIndex={-1} lang={lesson.language}>
        <InlineMarkdown source={question.ask} />
      </h3>
    </QuestionCaption>
  );
}
