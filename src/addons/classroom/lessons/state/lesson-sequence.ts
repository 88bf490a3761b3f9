// The open lesson as the step bar and the views see it. A lesson has its own sequence, because it spans several runs and can have several
// stops at one event. In its positions, `event` is the number of a stop, and `index` counts the steps after that stop.
import { attachStops, type NearbySequence } from '../../../../core/view/board/sequence.ts';
import { compareStepPositions } from '../../../../core/view/board/step.ts';
import type { LessonProgress } from '../../../../ui/state/content/content-items.ts';
import type { AnswerSource, OpenQuestion } from '../../../../ui/state/lecture/open-question.ts';
import type { Lesson, LessonHighlight, LessonStop } from '../model/lesson.ts';
import type { LessonState } from './lesson-state.ts';
import { isAwaitingAnswer } from './progress.ts';
import { hiddenAtLessonStop } from '../model/stop-question.ts';

/** Lists the stops that the student has reached, and the current steps. Nothing follows an open question. */
export function buildLessonSequence(
  lesson: Lesson,
  progress: LessonProgress,
  { stop, phase, passage, step }: Pick<LessonState, 'stop' | 'phase' | 'passage' | 'step'>,
): NearbySequence {
  const asked = lesson.stops.findIndex((_, i) => i >= stop && isAwaitingAnswer(lesson, progress, i));
  const last = Math.min(asked < 0 ? Infinity : asked, Math.max(progress.stop, stop + (phase === 'running' ? 1 : 0)));
  // The title of a stop often states the answer to the question before it.
  const stops = lesson.stops
    .slice(0, last + 1)
    .map(({ title }, i) => ({ event: i, title: i <= progress.stop || i === stop ? title : `Step ${i + 1}` }));
  const steps = (passage?.steps ?? []).map((marker, i) => ({ ...marker, event: passage!.from, index: i + 1, episode: '' }));
  const items = attachStops(steps, stops);
  const at = items.findLastIndex((item) => compareStepPositions(item, { event: stop, index: step }) <= 0);
  return { earlier: items.slice(0, at), current: items[at] ?? null, later: items.slice(at + 1) };
}

const SOURCE_BY_PANEL: Partial<Record<LessonHighlight['panel'], AnswerSource>> = {
  events: 'events',
  checks: 'checks',
  bands: 'checks',
  disks: 'inspector',
  clients: 'inspector',
};

/** Describes a stop's question to the views. A panel that the stop highlights stays visible. */
export function describeStopQuestion(stop: LessonStop): OpenQuestion {
  const needs = stop.highlights.flatMap(({ panel, view }) => (view === 'space-time' ? 'events' : (SOURCE_BY_PANEL[panel] ?? [])));
  return { hidden: hiddenAtLessonStop(stop), needs: stop.until?.startsWith('violation') === true ? [...needs, 'checks'] : needs };
}
