// A scenario's description and suggestions, as a run stores them and as the page shows them.
import { currentNotation, notateProse, truncateText, type EventNumber } from '../../../base/index.ts';
import { findForkParent } from '../../../core/history/branch.ts';
import { ANNOTATION_LIMITS, type Bookmark, type Introduction } from '../../../core/history/run-annotations.ts';
import { isSamePosition, positionOfStop } from '../../../core/history/step-position.ts';
import type { LoadedScenario } from '../../../core/scenario/execute-scenario.ts';
import type { ScenarioProse } from '../../../core/scenario/first-visit-scenarios.ts';
import { isRoutineStep, type Step } from '../../../core/view/board/step.ts';
import type { Frame } from '../../../core/view/frame.ts';
import type { LiveRun } from '../live-run.ts';

const toStoredLine = (text: string): string => truncateText(text.replace(/\p{Cc}/gu, ' '), ANNOTATION_LIMITS.introductionText);

/** A story has no introduction, because its own captions and buttons guide the user. */
export function makeIntroduction({ header, description, suggestions, opening, startEvent }: LoadedScenario): Introduction | undefined {
  const stored = suggestions.filter((text) => text !== '').slice(0, ANNOTATION_LIMITS.suggestions);
  const isPlain = description === '' && stored.length === 0 && opening.event === startEvent;
  if (header.storyId !== undefined || isPlain) return undefined;
  return { event: opening.event, description: toStoredLine(description), suggestions: stored.map(toStoredLine) };
}

/** Null until a run needs it, because the built-in scenarios are not part of the first load. */
let rewordBuiltInProse: ((stored: ScenarioProse) => ScenarioProse) | null = null;

/** Runs store the default vocabulary. Returns whether the run's introduction may need another one that is not loaded yet. */
export const needsIntroductionWording = ({ timeline }: LiveRun): boolean =>
  rewordBuiltInProse === null && currentNotation().words === 'proposal' && timeline.annotations.introduction !== undefined;

export async function loadIntroductionWording(): Promise<void> {
  ({ rewordBuiltInProse } = await import('../../../core/scenario/built-in-scenarios.ts'));
}

/** Returns the run's title and introduction in the current notation. */
export function wordIntroduction({ timeline: { annotations } }: LiveRun): ScenarioProse | undefined {
  if (annotations.introduction === undefined) return undefined;
  const stored = { ...annotations.introduction, title: annotations.title };
  const { title, description, suggestions } = rewordBuiltInProse?.(stored) ?? stored;
  return { title, description: notateProse(description), suggestions: suggestions.map((text) => notateProse(text)) };
}

/** Whether the zoomed-out board has moved on from `opening`, and has had no step since but the first election. */
const awaitsFirstStep = (board: Frame['board'], event: EventNumber, opening: EventNumber): boolean =>
  board?.zoom === 'out' && opening < event && ((board.recentStep?.event ?? 0) <= opening || board.recentStep?.kind === 'elected');

/** A move to a step at the same event shows that step's caption instead, so that no step is hidden. So do a violation and a teacher's stop. */
export function findOpeningCaption(run: LiveRun, board: Frame['board']): Frame['openingCaption'] {
  const { shown, current, annotations } = run.timeline;
  const opening = annotations.introduction?.event;
  if (opening === undefined || findForkParent(current, shown.event).parent !== null) return undefined;
  const isAtOpening = shown.event === opening || awaitsFirstStep(board, shown.event, opening);
  if (!isAtOpening || run.steps.isSelected || shown.violation !== null) return undefined;
  const first = { event: opening, index: 0 };
  const isAtFirstStep = (stop: Bookmark): boolean =>
    !stop.skipped && stop.branch === findForkParent(current, opening).id && isSamePosition(positionOfStop(stop), first);
  if (annotations.bookmarks().some(isAtFirstStep)) return undefined;
  const { title, description } = wordIntroduction(run)!;
  return description === '' ? undefined : { title, description };
}

/**
 * Returns the step of the displayed event, if the opening caption hides it. A description stands for the scenario's own last input, but
 * not for its substeps, or for what the nodes do afterward, whose step gives the reason.
 */
export function findStepBehindOpening(run: LiveRun): Step | undefined {
  const { shown, current } = run.timeline;
  if (findOpeningCaption(run, undefined) === undefined) return undefined;
  const step = run.steps.index.at(shown.event, 'stepped').find((each) => !isRoutineStep(each) && each.foldedInto === undefined);
  const isAboutLastInput = (current.journal.at(-1)?.event ?? -1) >= shown.event - 1;
  return isAboutLastInput && step?.substep === undefined ? undefined : step;
}
