// Adds a chapter's introduction and conclusion to the steps of a run, and derives the story's progress from them.
import type { EventNumber } from '../../../base/index.ts';
import { rowOf, type RunVocabulary } from '../../claims/claim.ts';
import type { Moment } from '../../history/moment.ts';
import type { WorldConfig } from '../../sim/types.ts';
import { compareStepPositions, type Step, type StepPosition } from '../../view/board/step.ts';
import type { StoryFrame } from '../../view/board/story-frame.ts';
import { renderStep, vocabularyOf } from '../display/render-step.ts';
import { BLOCK_EVENTS } from '../step-detector.ts';
import type { StepIndex, StepSource } from '../step-index.ts';
import { ONE_VALUE_CHAPTERS, type OneValueChapter } from './one-value-chapters.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

const START: StepPosition = { event: 0, index: 0 };

function replayTo(source: StepSource, event: EventNumber): Moment {
  // The event can lie beyond the branch's last executed event.
  const moment = source.momentAt(event);
  while (moment.event < event) if (moment.step(source.journal) === null) break;
  return moment;
}

/** What the user does after the chapter's goal gets an ordinary summary. */
function isClosingStep({ hasReachedGoal }: OneValueChapter, { kind, event }: Step, source: StepSource): boolean {
  if (kind !== 'summary') return false;
  const lastInput = source.journal.findLast((entry) => entry.event < event);
  return hasReachedGoal(replayTo(source, event)) && !hasReachedGoal(replayTo(source, lastInput?.event ?? 0));
}

/** The introduction has already named the missing rule. */
const isAside = ({ kind, index }: Step): boolean => kind === 'rule-skipped' && index > 0;

/** The most that a phone shows below a headline. */
const CAPTION_LIMITS = { sentences: 2, characters: 130 } as const;

/** Leaves out minor claims, the last one first, until the caption is short enough. */
function shorten(step: Step, vocabulary: RunVocabulary): Step {
  const { claims, sentences } = step;
  const isShort = sentences.length <= CAPTION_LIMITS.sentences && sentences.join(' ').length <= CAPTION_LIMITS.characters;
  const last = claims.findLastIndex((claim) => claim.isImplied !== true && roleTraitsOf(rowOf(claim, vocabulary)).importance === 'minor');
  if (isShort || last <= 0) return step;
  return shorten({ ...step, ...renderStep(claims.with(last, { ...claims[last]!, isImplied: true }), vocabulary) }, vocabulary);
}

export function narrateOneValueChapter(chapter: OneValueChapter, steps: readonly Step[], source: StepSource, config: WorldConfig): Step[] {
  const vocabulary = vocabularyOf(config);
  return steps
    .filter((step) => !isAside(step))
    .map((step) => shorten(step, vocabulary))
    .map((step, i, shown) => ({
      ...step,
      episode: chapter.title,
      ...chapter.caption(step, shown.slice(0, i)),
      ...(compareStepPositions(step, START) === 0 && chapter.introduce()),
      ...(isClosingStep(chapter, step, source) && chapter.conclude(shown.slice(0, i).flatMap(({ claims }) => claims))),
    }));
}

/** The closing step changes only with the journal, and so does the index. */
const closingSteps = new WeakMap<StepIndex, Step | undefined>();

export function buildOneValueStoryFrame(
  chapter: OneValueChapter,
  moment: Moment,
  position: StepPosition,
  { source, index }: { readonly source: StepSource; readonly index: StepIndex },
): StoryFrame {
  if (!closingSteps.has(index))
    closingSteps.set(
      index,
      [...index.between(0, BLOCK_EVENTS)].find((step) => isClosingStep(chapter, step, source)),
    );
  const closing = closingSteps.get(index);
  const current = ONE_VALUE_CHAPTERS.indexOf(chapter);
  const chapters = ONE_VALUE_CHAPTERS.map(({ title, scenario }, i) => ({
    title,
    scenario,
    first: i === current ? START : null,
    end: i === current ? Number.MAX_SAFE_INTEGER : null,
  }));
  const next = current + 1 < chapters.length ? current + 1 : null;
  if (closing !== undefined && compareStepPositions(position, closing) < 0) return { chapters, current, status: 'playing', next };
  if (!chapter.hasReachedGoal(moment)) return { chapters, current, status: 'detour', next: current };
  return { chapters, current, status: next === null ? 'finished' : 'waiting', next };
}
