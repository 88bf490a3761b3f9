// Detects the steps of one block of events. A scan can be paused, so that part of it runs before its steps are needed.
import type { EventNumber, Micros } from '../../base/index.ts';
import type { Moment } from '../history/moment.ts';
import type { InputJournalEntry } from '../sim/index.ts';
import { compareStepPositions, type Step } from '../view/board/step.ts';
import { insertStep, type Detector } from './detector.ts';
import { adaptStepToLoad, makeLoadReminderStep } from './load/load-steps.ts';
import { ONE_VALUE_STEPS } from './consensus/one-value-steps.ts';
import { foldRoutineWrites, withoutUnfinishedWrite } from './consensus/routine-writes.ts';
import { foldShownRetries } from './consensus/repeated-retries.ts';
import { foldStoredReplies, withoutUnfinishedRetries } from './consensus/stored-replies.ts';
import { WriteDetails } from './consensus/write-details.ts';
import { findSkippedRule } from './faults/skipped-rule.ts';
import { staysIdle, waitsForUser } from './stays-idle.ts';
import { BLOCK_EVENTS, StepDetector } from './step-detector.ts';
import type { StepSource } from './step-index.ts';
import { TOPIC_INTERVAL_EVENTS } from './step-memory.ts';
import type { Story } from './story/stories.ts';
import { ruleCodeSupport } from '../../consensus/rule-sandbox.ts';

/** Detection starts this many events before a block, to learn which proposals and topics are in progress. */
export const WARM_UP_EVENTS = TOPIC_INTERVAL_EVENTS;
/** The number of events that `scanPast` executes between checks for a final step. */
const EVENTS_PER_CHECK = 16;

/** Block `n` has the steps after more than `n × BLOCK_EVENTS` events. Block 0 also has the start. */
export const blockIndexOfEvent = (event: EventNumber): number => Math.max(0, Math.ceil(event / BLOCK_EVENTS) - 1);

export interface StepBlock {
  readonly steps: readonly Step[];
  /** True if the run cannot continue beyond this block. */
  readonly isLast: boolean;
  /** True if the run has settled by the end of the block. Its last step, here or in an earlier block, is then the summary. */
  readonly isSettled: boolean;
  /** True if a new input after the block cannot change its steps. */
  readonly isFinal: boolean;
  /** Set under steady load. No main step lies between this event and the block, so a backward search can jump here. */
  readonly quietStart?: EventNumber;
}

export class BlockScan {
  private source: StepSource;
  private readonly blockIndex: number;
  private readonly moment: Moment;
  /** Null if the run ends before the warm-up. */
  private readonly detector: Detector | null;
  /** Null unless the nodes keep a log by the built-in rules. */
  private readonly writeDetails: WriteDetails | null;
  private hasRunEnded = false;
  /** The time at which the block begins, once the scan has come that far. */
  private startAt: Micros = 0;
  private startLoad: Pick<Moment['load'], 'isHeavy' | 'current'> = { isHeavy: false, current: null };
  /** The last result of `scanPast`. One frame asks for it several times. */
  private prefix: { readonly scanned: EventNumber; readonly steps: readonly Step[] } = { scanned: 0, steps: [] };

  constructor(source: StepSource, n: number) {
    const start = Math.max(0, n * BLOCK_EVENTS - WARM_UP_EVENTS);
    this.source = source;
    this.blockIndex = n;
    this.moment = source.momentAt(start);
    while (this.moment.event < start && !this.hasRunEnded) this.hasRunEnded = !tryToAdvance(this.moment, source.journal);
    this.detector = this.hasRunEnded ? null : makeDetector(this.moment, source.journal);
    this.writeDetails = this.detector instanceof StepDetector ? new WriteDetails(this.moment.world) : null;
  }

  /** The number of events that the scan has passed. */
  get event(): EventNumber {
    return this.moment.event;
  }

  /** Scans up to `event`, which must not lie beyond the block. Returns false if no further step can follow. */
  advanceTo(event: EventNumber): boolean {
    this.advanceWhile(() => this.event < event);
    return this.event >= event;
  }

  /**
   * Reuses this scan after an input was added beyond the scanned events: `source` must have the same journal up to here. Returns false
   * if the new input could change the steps already found, in which case the block must be scanned again.
   */
  tryToSwitchSource(source: StepSource): boolean {
    if (this.hasRunEnded || this.detector?.tryToSwitchJournal?.(source.journal) !== true) return false;
    this.source = source;
    return true;
  }

  /**
   * Scans only until the first main step after `event` is certain, and returns a prefix of the block's steps that includes it.
   * Returns null if that takes the whole block.
   */
  scanPast(event: EventNumber, story?: Story): readonly Step[] | null {
    const { detector, moment, blockIndex } = this;
    // A violation can add an earlier step, for the rule that was skipped.
    if (detector?.finalSteps === undefined || moment.world.config.switches.length > 0) return null;
    const end = (blockIndex + 1) * BLOCK_EVENTS;
    while (this.event < end) {
      const detected = detector.finalSteps();
      if ((detected.at(-1)?.event ?? 0) > event && this.prefix.scanned !== this.event) {
        const steps = withoutUnfinishedRetries(withoutUnfinishedWrite(this.narrate(detected, story)));
        this.prefix = { scanned: this.event, steps: this.toBlockSteps(steps, detector, steps.at(-1)?.event ?? 0) };
      }
      if (this.prefix.steps.some((step) => step.event > event && step.foldedInto !== step.event)) return this.prefix.steps;
      if (!this.advanceTo(Math.min(end, this.event + EVENTS_PER_CHECK))) break;
    }
    return null;
  }

  /** Scans the rest of the block. The scan is unusable afterwards. */
  finish(story: Story | undefined): StepBlock {
    const { source, blockIndex, moment, detector } = this;
    if (detector === null) return { steps: [], isLast: true, isSettled: false, isFinal: false };
    this.advanceTo((blockIndex + 1) * BLOCK_EVENTS);
    const isLast = this.hasRunEnded;
    if (isLast) detector.finish();
    const isOpenEnded = !isLast && detector.summary === null;
    const reminder =
      isOpenEnded && blockIndex > 0 ? makeLoadReminderStep(moment, { event: blockIndex * BLOCK_EVENTS, at: this.startAt }) : null;
    // A summary stands only if no step follows it for a while.
    const { summary } = detector;
    if (summary !== null) this.advanceWhile(() => detector.summary === summary && moment.event < summary.event + WARM_UP_EVENTS);
    const isSettled = summary !== null && detector.summary === summary;
    const hasBrokenRule = moment.world.config.switches.length > 0;
    const isFinal = !isLast && !detector.hasEverSettled && !hasBrokenRule && story === undefined;
    if (hasBrokenRule) addSkippedRule(source, detector, moment, blockIndex);
    // Repeated retries can follow the summary.
    const detected = isSettled ? [...detector.steps, summary].sort(compareStepPositions) : detector.steps;
    const steps = this.toBlockSteps(this.narrate(detected, story), detector, isSettled ? summary.event : Infinity);
    return { steps: steps.length === 0 && reminder !== null ? [reminder] : steps, isLast, isSettled, isFinal };
  }

  private narrate(steps: readonly Step[], story: Story | undefined): readonly Step[] {
    const { config } = this.moment.world;
    // A story's captions state the built-in rules.
    return story === undefined || config.rules !== undefined ? steps : story.narrate(steps, this.source, config);
  }

  /** `end` is the event at which the list of steps stops being complete. */
  private toBlockSteps(steps: readonly Step[], { vocabulary }: Detector, end: EventNumber): Step[] {
    const isInBlock = ({ event }: Step): boolean => blockIndexOfEvent(event) === this.blockIndex;
    const { journal } = this.source;
    const writesFolded = foldRoutineWrites(steps, journal, vocabulary, isInBlock);
    const folded = foldShownRetries(foldStoredReplies(writesFolded, vocabulary, isInBlock), journal);
    return (this.writeDetails?.addTo(folded, end, vocabulary) ?? folded)
      .filter(isInBlock)
      .map((step) => adaptStepToLoad(step, this.startLoad));
  }

  private advanceWhile(continues: () => boolean): void {
    const { source, moment, detector } = this;
    while (detector !== null && !this.hasRunEnded && continues()) {
      if (detector.summary !== null && staysIdle(moment, detector.summary.at)) return;
      if (!waitsForUser(moment, source.journal) && tryToAdvance(moment, source.journal, detector)) {
        source.observe?.(moment);
        detector.observe(moment.record!);
        this.writeDetails?.observe(moment.record!, source);
      } else this.hasRunEnded = true;
      if (moment.event === this.blockIndex * BLOCK_EVENTS) {
        this.startAt = moment.at;
        this.startLoad = { isHeavy: moment.load.isHeavy, current: moment.load.current };
      }
    }
  }
}

function makeDetector(moment: Moment, journal: readonly InputJournalEntry[]): Detector {
  const { rules, oneValue } = moment.world.config;
  if (rules !== undefined) return ruleCodeSupport().steps.makeDetector(moment, journal);
  return oneValue ? ONE_VALUE_STEPS.get().makeDetector(moment, journal) : new StepDetector(moment, journal);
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

export function tryToAdvance(moment: Moment, journal: readonly InputJournalEntry[], detector?: Detector): boolean {
  try {
    return !moment.stops(journal) && moment.step(journal) !== null;
  } catch (error) {
    detector?.observeError?.(error);
    return false; // The engine threw. The run reports the error when it reaches this event.
  }
}
