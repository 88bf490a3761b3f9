// Random access to the steps of a branch. The events are divided into chapters of equal length, and a chapter's steps are a pure function
// of that chapter and a few events before it. Finding a step therefore takes the same time anywhere in a run of any length.
import type { EventNumber } from '../../base/index.ts';
import type { Moment } from '../history/moment.ts';
import type { InputJournalEntry } from '../sim/index.ts';
import { compareStepPositions, type Step, type StepPosition } from '../view/board/step.ts';
import { findSkippedRule } from './skipped-rule.ts';
import { CHAPTER_EVENTS, StepDetector } from './step-detector.ts';
import { TOPIC_INTERVAL_EVENTS } from './step-memory.ts';
import { applyStory, type Story } from './story.ts';

/** Detection starts this many events before a chapter, to learn which proposals and topics are in progress. */
const WARM_UP_EVENTS = TOPIC_INTERVAL_EVENTS;
const MAX_CACHED_CHAPTERS = 8;

export interface StepSource {
  readonly journal: readonly InputJournalEntry[];
  /** Returns a private copy of the state after `event` events, or of the last executed state if the run has not come that far. */
  momentAt(event: EventNumber): Moment;
}

interface Chapter {
  readonly steps: readonly Step[];
  /** True if the run cannot continue beyond this chapter. */
  readonly isLast: boolean;
  /** True if the run has settled by the end of the chapter. Its last step, here or in an earlier chapter, is then the summary. */
  readonly isSettled: boolean;
}

/** Chapter `n` has the steps after more than `n × CHAPTER_EVENTS` events. Chapter 0 also has the start. */
const chapterOf = (event: EventNumber): number => Math.max(0, Math.ceil(event / CHAPTER_EVENTS) - 1);

/** The steps of one journal, including those of events that the run has not executed yet. Create a new index when the journal changes. */
export class StepIndex {
  private readonly source: StepSource;
  private readonly story: Story | undefined;
  private readonly chapters = new Map<number, Chapter>();

  constructor(source: StepSource, story?: Story) {
    this.source = source;
    this.story = story;
  }

  /** Returns the first `count` steps after the position. Once a step is found, the search ends about `maxEvents` events away. */
  after(position: StepPosition, count: number, maxEvents = Infinity): Step[] {
    const steps: Step[] = [];
    for (let n = chapterOf(position.event); steps.length < count; n++) {
      const chapter = this.chapter(n);
      steps.push(...chapter.steps.filter((step) => compareStepPositions(step, position) > 0));
      if (chapter.isLast || chapter.isSettled || (steps.length > 0 && n >= chapterOf(position.event + maxEvents))) break;
    }
    return steps.slice(0, count);
  }

  /** Returns the last `count` steps at or before the position, in order. `maxEvents` limits the search as in `after`. */
  upTo(position: StepPosition, count: number, maxEvents = Infinity): Step[] {
    const steps: Step[] = [];
    for (let n = chapterOf(position.event); n >= 0 && steps.length < count; n = this.previousChapter(n)) {
      steps.unshift(...this.chapter(n).steps.filter((step) => compareStepPositions(step, position) <= 0));
      if (steps.length > 0 && n <= chapterOf(position.event - maxEvents)) break;
    }
    return steps.slice(-count);
  }

  /** Yields the steps from event `from` through event `to`. */
  *between(from: EventNumber, to: EventNumber): Generator<Step> {
    for (let n = chapterOf(from); n <= chapterOf(to); n++) {
      const chapter = this.chapter(n);
      yield* chapter.steps.filter((step) => step.event >= from && step.event <= to);
      if (chapter.isLast) return;
    }
  }

  // A settled run can idle for any number of chapters, none of which has a step.
  private previousChapter(n: number): number {
    const { isSettled, steps } = this.chapter(n);
    if (!isSettled || steps.length > 0) return n - 1;
    let settled = chapterOf(this.source.journal.at(-1)?.event ?? 0);
    while (settled < n - 1 && !this.chapter(settled).isSettled) settled++;
    return Math.min(settled, n - 1);
  }

  private chapter(n: number): Chapter {
    const chapter = this.chapters.get(n) ?? this.detect(n);
    this.chapters.delete(n);
    this.chapters.set(n, chapter);
    if (this.chapters.size > MAX_CACHED_CHAPTERS) this.chapters.delete(this.chapters.keys().next().value!);
    return chapter;
  }

  private detect(n: number): Chapter {
    const chapter = detectChapter(this.source, n);
    return n === 0 && this.story !== undefined ? { ...chapter, steps: applyStory(this.story, chapter.steps) } : chapter;
  }
}

function detectChapter(source: StepSource, n: number): Chapter {
  const [first, last] = [n * CHAPTER_EVENTS, (n + 1) * CHAPTER_EVENTS];
  const start = Math.max(0, first - WARM_UP_EVENTS);
  const moment = source.momentAt(start);
  while (moment.event < start) if (!tryToAdvance(moment, source.journal)) return { steps: [], isLast: true, isSettled: false };
  const detector = new StepDetector(moment, source.journal);
  const advanceWhile = (continues: () => boolean): void => {
    while (continues() && tryToAdvance(moment, source.journal)) detector.observe(moment.record!);
  };
  advanceWhile(() => moment.event < last);
  const isLast = moment.event < last;
  if (isLast) detector.finish();
  // A summary stands only if no step follows it for a while.
  const { summary } = detector;
  if (summary !== null) advanceWhile(() => detector.summary === summary && moment.event < summary.event + WARM_UP_EVENTS);
  const isSettled = summary !== null && detector.summary === summary;
  if (moment.world.config.switches.length > 0) addSkippedRule(source, detector, moment, n);
  const steps = [...detector.steps, ...(isSettled ? [summary] : [])];
  return { steps: steps.filter(({ event }) => (event > first || n === 0) && event <= last), isLast, isSettled };
}

// The moment at which a missing rule mattered is known only from the violation, which can lie in the next chapter.
function addSkippedRule(source: StepSource, detector: StepDetector, moment: Moment, n: number): void {
  const { journal } = source;
  while (moment.violation === null && moment.event < (n + 1) * CHAPTER_EVENTS + WARM_UP_EVENTS) if (!tryToAdvance(moment, journal)) break;
  const violationEvent = moment.violation?.event ?? -1;
  if (violationEvent < n * CHAPTER_EVENTS) return;
  const skipped = findSkippedRule(source, Math.max(0, violationEvent - WARM_UP_EVENTS), violationEvent);
  if (skipped !== null) detector.insertStep(skipped.claim, skipped);
}

function tryToAdvance(moment: Moment, journal: readonly InputJournalEntry[]): boolean {
  try {
    return !moment.stops(journal) && moment.step(journal) !== null;
  } catch {
    return false; // The engine threw. The run reports the error when it reaches this event.
  }
}

/** The number of recently requested states that a sequential source keeps, so that a short way back needs no replay from the start. */
const MAX_KEPT_MOMENTS = 8;

/** Returns a source for reading a run from front to back. `start` is the state before the first event. */
export function sequentialStepSource(start: Moment, journal: readonly InputJournalEntry[]): StepSource {
  const kept: Moment[] = [];
  return {
    journal,
    momentAt(event) {
      const moment = kept.reduce((best, m) => (m.event <= event && m.event > best.event ? m : best), start).clone();
      while (moment.event < event) if (!tryToAdvance(moment, journal)) break;
      if (kept.push(moment) > MAX_KEPT_MOMENTS) kept.shift();
      return moment.clone();
    },
  };
}
