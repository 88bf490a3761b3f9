// Random access to the steps of a branch. The events are divided into blocks of equal length, and a block's steps are a pure function
// of that block and a few events before it. Finding a step therefore takes the same time anywhere in a run of any length.
import type { EventNumber } from '../../base/index.ts';
import type { Moment } from '../history/moment.ts';
import type { InputJournalEntry } from '../sim/index.ts';
import { compareStepPositions, type Step, type StepPosition } from '../view/board/step.ts';
import { findSkippedRule } from './skipped-rule.ts';
import { BLOCK_EVENTS, StepDetector } from './step-detector.ts';
import { TOPIC_INTERVAL_EVENTS } from './step-memory.ts';
import { narrateSteps, type Narration } from './story/narrate.ts';
import { countAppliedInputs, findRunningScript } from '../history/running-script.ts';
import { actionStartOf } from '../history/branch.ts';
import { foldRoutineWrites } from './routine-writes.ts';
import { insertStep, type Detector } from './detector.ts';
import { ONE_VALUE_STEPS } from './one-value-steps.ts';
import { RULE_CODE_STEPS } from './rule-code-steps.ts';

/** Detection starts this many events before a block, to learn which proposals and topics are in progress. */
const WARM_UP_EVENTS = TOPIC_INTERVAL_EVENTS;
const MAX_CACHED_BLOCKS = 24;

export interface StepSource {
  readonly journal: readonly InputJournalEntry[];
  /** Returns a private copy of the state after `event` events, or of the last executed state if the run has not come that far. */
  momentAt(event: EventNumber): Moment;
}

/** The `main` steps leave out the parts of routine writes. */
export type StepDetail = 'main' | 'all';

/** A list that ends before a routine write does shows the write's parts. */
const isListed = ({ foldedInto }: Step, detail: StepDetail, end: EventNumber = Infinity): boolean =>
  detail === 'all' || foldedInto === undefined || foldedInto > end;

interface Block {
  readonly steps: readonly Step[];
  /** True if the run cannot continue beyond this block. */
  readonly isLast: boolean;
  /** True if the run has settled by the end of the block. Its last step, here or in an earlier block, is then the summary. */
  readonly isSettled: boolean;
  /** True if a new input after the block cannot change its steps. */
  readonly isFinal: boolean;
}

/** Block `n` has the steps after more than `n × BLOCK_EVENTS` events. Block 0 also has the start. */
const blockOf = (event: EventNumber): number => Math.max(0, Math.ceil(event / BLOCK_EVENTS) - 1);

/** The steps of one journal, including those of events that the run has not executed yet. Create a new index when the journal changes. */
export class StepIndex {
  private readonly source: StepSource;
  private readonly narration: Narration | undefined;
  private readonly blocks = new Map<number, Block>();

  constructor(source: StepSource, narration?: Narration) {
    this.source = source;
    this.narration = narration;
  }

  /** Reuses what `previous` has detected before `event`. The journals must agree up to there, and this one must have a later input. */
  reuseBlocks(previous: StepIndex, event: EventNumber): void {
    if (this.narration !== previous.narration) return;
    for (const [n, block] of previous.blocks) if (block.isFinal && (n + 1) * BLOCK_EVENTS <= event) this.blocks.set(n, block);
  }

  /** Returns the first `count` steps after the position. Once a step is found, the search ends about `maxEvents` events away. */
  after(position: StepPosition, count: number, maxEvents = Infinity, detail: StepDetail = 'main'): Step[] {
    const steps: Step[] = [];
    for (let n = blockOf(position.event); steps.length < count; n = this.nextBlock(n)) {
      const block = this.block(n);
      steps.push(...block.steps.filter((step) => compareStepPositions(step, position) > 0 && isListed(step, detail)));
      if (block.isLast || block.isSettled || (steps.length > 0 && n >= blockOf(position.event + maxEvents))) break;
    }
    return steps.slice(0, count);
  }

  /** Returns the last `count` steps at or before the position, in order. `maxEvents` limits the search as in `after`. */
  upTo(position: StepPosition, count: number, maxEvents = Infinity, detail: StepDetail = 'main'): Step[] {
    const steps: Step[] = [];
    for (let n = blockOf(position.event); n >= 0 && steps.length < count; n = this.previousBlock(n)) {
      steps.unshift(...this.block(n).steps.filter((step) => compareStepPositions(step, position) <= 0 && isListed(step, detail)));
      if (steps.some(({ event }) => event < position.event) && n <= blockOf(position.event - maxEvents)) break;
    }
    return steps.slice(-count);
  }

  /** Yields the steps from event `from` through event `to`. */
  *between(from: EventNumber, to: EventNumber, detail: StepDetail = 'main'): Generator<Step> {
    for (let n = blockOf(from); n <= blockOf(to); n++) {
      const block = this.block(n);
      yield* block.steps.filter((step) => step.event >= from && step.event <= to && isListed(step, detail, to));
      if (block.isLast) return;
    }
  }

  /** Whether the story only waits during the block. It can wait for any number of blocks, until the next input. */
  private isBetweenChapters(n: number): boolean {
    if (this.narration !== 'chapters' || this.block(n).steps.length > 0) return false;
    return findRunningScript(this.source.journal, (n + 1) * BLOCK_EVENTS) === undefined;
  }

  private nextBlock(n: number): number {
    if (!this.isBetweenChapters(n)) return n + 1;
    const { journal } = this.source;
    const next = journal[countAppliedInputs(journal, (n + 1) * BLOCK_EVENTS)];
    return next === undefined ? n + 1 : Math.max(n + 1, blockOf(actionStartOf(next)));
  }

  // A settled run can idle for any number of blocks, none of which has a step.
  private previousBlock(n: number): number {
    if (this.isBetweenChapters(n)) {
      const { journal } = this.source;
      let last = blockOf(journal[countAppliedInputs(journal, n * BLOCK_EVENTS) - 1]?.event ?? 0);
      while (last < n - 1 && !this.isBetweenChapters(last + 1)) last++;
      return Math.min(last, n - 1);
    }
    const { isSettled, steps } = this.block(n);
    if (!isSettled || steps.length > 0) return n - 1;
    let settled = blockOf(this.source.journal.at(-1)?.event ?? 0);
    while (settled < n - 1 && !this.block(settled).isSettled) settled++;
    return Math.min(settled, n - 1);
  }

  private block(n: number): Block {
    const block = this.blocks.get(n) ?? detectBlock(this.source, n, this.narration);
    this.blocks.delete(n);
    this.blocks.set(n, block);
    if (this.blocks.size > MAX_CACHED_BLOCKS) this.blocks.delete(this.blocks.keys().next().value!);
    return block;
  }
}

function makeDetector(moment: Moment, journal: readonly InputJournalEntry[]): Detector {
  const { rules, oneValue } = moment.world.config;
  if (rules !== undefined) return RULE_CODE_STEPS.get().makeDetector(moment, journal);
  return oneValue ? ONE_VALUE_STEPS.get().makeDetector(moment, journal) : new StepDetector(moment, journal);
}

function detectBlock(source: StepSource, n: number, narration: Narration | undefined): Block {
  const [first, last] = [n * BLOCK_EVENTS, (n + 1) * BLOCK_EVENTS];
  const start = Math.max(0, first - WARM_UP_EVENTS);
  const moment = source.momentAt(start);
  while (moment.event < start)
    if (!tryToAdvance(moment, source.journal)) return { steps: [], isLast: true, isSettled: false, isFinal: false };
  const detector = makeDetector(moment, source.journal);
  const advanceWhile = (continues: () => boolean): void => {
    while (continues() && tryToAdvance(moment, source.journal, detector)) detector.observe(moment.record!);
  };
  advanceWhile(() => moment.event < last);
  const isLast = moment.event < last;
  if (isLast) detector.finish();
  // A summary stands only if no step follows it for a while.
  const { summary } = detector;
  if (summary !== null) advanceWhile(() => detector.summary === summary && moment.event < summary.event + WARM_UP_EVENTS);
  const isSettled = summary !== null && detector.summary === summary;
  const hasBrokenRule = moment.world.config.switches.length > 0;
  const isFinal = !isLast && !detector.hasEverSettled && !hasBrokenRule && narration === undefined;
  if (hasBrokenRule) addSkippedRule(source, detector, moment, n);
  const detected = [...detector.steps, ...(isSettled ? [summary] : [])];
  // A story's captions state the built-in rules.
  const steps =
    narration === undefined || moment.world.config.rules !== undefined
      ? detected
      : narrateSteps(narration, detected, source, moment.world.config);
  const isInBlock = ({ event }: Step): boolean => (event > first || n === 0) && event <= last;
  return { steps: foldRoutineWrites(steps, source.journal, detector.vocabulary, isInBlock).filter(isInBlock), isLast, isSettled, isFinal };
}

// The moment at which a missing rule mattered is known only from the violation, which can lie in the next block.
function addSkippedRule(source: StepSource, detector: Detector, moment: Moment, n: number): void {
  const { journal } = source;
  while (moment.violation === null && moment.event < (n + 1) * BLOCK_EVENTS + WARM_UP_EVENTS) if (!tryToAdvance(moment, journal)) break;
  const violationEvent = moment.violation?.event ?? -1;
  if (violationEvent < n * BLOCK_EVENTS) return;
  const skipped = findSkippedRule(source, Math.max(0, violationEvent - WARM_UP_EVENTS), violationEvent);
  if (skipped !== null) insertStep(detector, skipped.claim, skipped);
}

function tryToAdvance(moment: Moment, journal: readonly InputJournalEntry[], detector?: Detector): boolean {
  try {
    return !moment.stops(journal) && moment.step(journal) !== null;
  } catch (error) {
    detector?.observeError?.(error);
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
