// Random access to the steps of a branch. The events are divided into blocks of equal length, and a block's steps are a pure function
// of that block and a few events before it. Finding a step therefore takes the same time anywhere in a run of any length.
import type { EventNumber } from '../../base/index.ts';
import type { Moment } from '../history/moment.ts';
import type { InputJournalEntry } from '../sim/index.ts';
import { compareStepPositions, isSteppedStep, listWithSubsteps, type Step, type StepPosition } from '../view/board/step.ts';
import { BLOCK_EVENTS } from './step-detector.ts';
import type { Story } from './story/stories.ts';
import { countAppliedInputs, findRunningScript } from '../history/running-script.ts';
import { actionStartOf } from '../history/branch.ts';
import { blockIndexOfEvent, BlockScan, tryToAdvance, WARM_UP_EVENTS, type StepBlock } from './block-scan.ts';
import { scanQuietBlock } from './load/quiet-block.ts';

/** `prepare` yields after this many events. */
const EVENTS_PER_YIELD = 64;
const MAX_CACHED_BLOCKS = 48;
/** Under load, the search for the adjacent step ends at a reminder this many blocks away. */
const REMINDER_BLOCKS = 8;
/** It goes further while the load has no report, because one is about to come. */
const UNREPORTED_BLOCKS = 32;

export interface StepSource {
  readonly journal: readonly InputJournalEntry[];
  /** How many leading inputs of the journal are a scenario's and not the user's. The default is the count in the run's header. */
  readonly scenarioInputCount?: number;
  /** Set if the run cannot go beyond this event. The board lists no later step. */
  readonly endEvent?: EventNumber;
  /** Whether the substeps of this whole step could answer a lecture's question, so that Next, Back and Play skip them. */
  leadsToQuestion?(position: StepPosition): boolean;
  /** Returns a private copy of the state after `event` events, or of the last executed state if the run has not come that far. */
  momentAt(event: EventNumber): Moment;
  /** Returns the state after `event` events if it needs no replay. The state is shared, so do not mutate it. */
  keyframeStateAt?(event: EventNumber): Moment | undefined;
  /** Receives each state of a replay. The source may copy one that saves a later `momentAt` the same replay. */
  observe?(moment: Moment): void;
}

/**
 * The `main` steps are the whole steps that are not folded. The `stepped` ones, at which Next and Back stop, also include every step of a
 * write, and substeps. `whole` has every step but no substep, `played` adds the substeps that Play shows, and `all` adds the others.
 */
export type StepDetail = 'main' | 'stepped' | 'whole' | 'played' | 'all';

const listsEveryStep = (detail: StepDetail): boolean => detail !== 'main' && detail !== 'stepped';

/** A list that ends before a routine write does shows the write's parts. */
function isListed(step: Step, detail: StepDetail, end: EventNumber = Infinity): boolean {
  if (listsEveryStep(detail)) return true;
  return step.foldedInto === undefined || step.foldedInto > end || (detail === 'stepped' && isSteppedStep(step));
}

function listsSubsteps(step: Step, detail: StepDetail, source: StepSource): boolean {
  if (detail === 'all') return true;
  return (detail === 'stepped' || (detail === 'played' && step.playsSubsteps === true)) && source.leadsToQuestion?.(step) !== true;
}

/** Returns the reminder or update of a block, if a search for a main step that has found none within `distance` blocks ends there. */
function findSearchEnd({ steps }: StepBlock, distance: number): Step | undefined {
  const last = steps.at(-1);
  if (last === undefined || last.foldedInto !== last.event || isSteppedStep(last)) return undefined;
  return distance >= (last.kind === 'time-passes' ? UNREPORTED_BLOCKS : REMINDER_BLOCKS) ? last : undefined;
}

/** The steps of one journal, including those of events that the run has not executed yet. Create a new index when the journal changes. */
export class StepIndex {
  private readonly source: StepSource;
  private readonly story: Story | undefined;
  private readonly blocks = new Map<number, StepBlock>();
  /** The unfinished scans of blocks that are not cached yet. */
  private readonly scans = new Map<number, BlockScan>();
  /** Scans that are paused at the displayed event. If the user acts there, the new index continues them. */
  private forkScans = new Map<number, BlockScan>();

  /** The blocks that have turned out not to be quiet, and the state at which the last quiet scan has stopped. */
  private readonly busyBlocks = new Set<number>();
  private quietEnd: Moment | null = null;
  /** False if the run never has heavy load. Undefined until a block asks. */
  private mayHaveLoad: boolean | undefined;

  constructor(source: StepSource, story?: Story) {
    this.source = source;
    this.story = story;
  }

  /** Reuses what `previous` has detected before `event`. The journals must agree up to there, and this one must have a later input. */
  reuseBlocks(previous: StepIndex, event: EventNumber): void {
    if (this.story !== previous.story) return;
    for (const [n, block] of previous.blocks) if (block.isFinal && (n + 1) * BLOCK_EVENTS <= event) this.blocks.set(n, block);
    for (const [n, scan] of previous.forkScans) if (scan.event <= event && scan.tryToSwitchSource(this.source)) this.scans.set(n, scan);
    previous.forkScans.clear();
  }

  /**
   * Starts the scans that an input at `event` or a move into the next block will need. The steps stay the same. The caller
   * can stop at any yield, and must stop when the journal changes.
   */
  *prepare(event: EventNumber): Generator<void, void> {
    const n = blockIndexOfEvent(event);
    const block = this.blocks.get(n);
    if (block?.isFinal !== true) return;
    const affected = blockIndexOfEvent(event + WARM_UP_EVENTS) > n ? [n, n + 1] : [n];
    this.forkScans = new Map([...this.forkScans].filter(([m, scan]) => affected.includes(m) && scan.event <= event));
    for (const m of this.scans.keys()) if (m !== n + 1) this.scans.delete(m);
    for (const m of affected) yield* this.advanceScan(this.forkScans, m, event);
    if (!this.blocks.has(n + 1) && !this.tryQuietScan(n + 1)) yield* this.advanceScan(this.scans, n + 1, (n + 2) * BLOCK_EVENTS);
  }

  private *advanceScan(scans: Map<number, BlockScan>, n: number, end: EventNumber): Generator<void, void> {
    const scan = scans.get(n) ?? new BlockScan(this.source, n);
    scans.set(n, scan);
    while (scans.get(n) === scan && scan.event < end && scan.advanceTo(Math.min(end, scan.event + EVENTS_PER_YIELD))) yield;
  }

  /** Returns the first `count` steps after the position. Once a step is found, the search ends about `maxEvents` events away. */
  after(position: StepPosition, count: number, maxEvents = Infinity, detail: StepDetail = 'main'): Step[] {
    const known = count === 1 ? this.partlyAfter(position, detail) : null;
    if (known !== null) return known.slice(0, count);
    const steps: Step[] = [];
    for (let n = blockIndexOfEvent(position.event); steps.length < count; n = this.nextBlock(n)) {
      const block = this.block(n);
      steps.push(...this.list(block.steps, detail).filter((step) => compareStepPositions(step, position) > 0));
      const end = findSearchEnd(block, n - blockIndexOfEvent((steps.at(-1) ?? position).event));
      if (end !== undefined) steps.push(end);
      if (block.isLast || block.isSettled || (steps.length > 0 && n >= blockIndexOfEvent(position.event + maxEvents))) break;
    }
    return steps.slice(0, count);
  }

  /**
   * Returns the steps after the position, through at least one of a later event, without finishing a paused scan. Returns null if the search
   * meets no such scan.
   */
  partlyAfter(position: StepPosition, detail: StepDetail = 'main'): Step[] | null {
    const listLater = (steps: readonly Step[]): Step[] =>
      this.list(steps, detail).filter((step) => compareStepPositions(step, position) > 0);
    const n = blockIndexOfEvent(position.event);
    const prefix = this.scanPast(n, position.event);
    if (prefix !== null) return listLater(prefix);
    const { steps, isFinal } = this.block(n);
    const next = isFinal && listLater(steps).length === 0 ? this.scanPast(n + 1, position.event) : null;
    return next && listLater(next);
  }

  /** Returns the last `count` steps at or before the position, in order. `maxEvents` limits the search as in `after`. */
  upTo(position: StepPosition, count: number, maxEvents = Infinity, detail: StepDetail = 'main'): Step[] {
    const steps: Step[] = [];
    for (let n = blockIndexOfEvent(position.event), distance = 0; n >= 0 && steps.length < count; distance++) {
      const inBlock = this.scanPast(n, position.event) ?? this.block(n).steps;
      steps.unshift(...this.list(inBlock, detail).filter((step) => compareStepPositions(step, position) <= 0));
      const hasEarlier = steps.some(({ event }) => event < position.event);
      const end = hasEarlier || distance === 0 ? undefined : findSearchEnd(this.block(n), distance);
      if (end !== undefined) return [end, ...steps].slice(-count);
      if (hasEarlier && n <= blockIndexOfEvent(position.event - maxEvents)) break;
      // `previousBlock` skips idle blocks, but needs a complete scan. A partly scanned block has steps, so it is not idle.
      n = this.blocks.has(n) ? this.previousBlock(n, detail) : n - 1;
    }
    return steps.slice(-count);
  }

  /** Returns the steps of one event. */
  at(event: EventNumber, detail: StepDetail = 'whole'): readonly Step[] {
    const n = blockIndexOfEvent(event);
    return this.list(this.scanPast(n, event) ?? this.block(n).steps, detail).filter((step) => step.event === event);
  }

  /** Yields the steps from event `from` through event `to`. */
  *between(from: EventNumber, to: EventNumber, detail: StepDetail = 'main'): Generator<Step> {
    for (let n = blockIndexOfEvent(from); n <= blockIndexOfEvent(to); n++) {
      const block = this.block(n);
      yield* this.list(block.steps, detail, to).filter((step) => step.event >= from && step.event <= to);
      if (block.isLast) return;
    }
  }

  private list(steps: readonly Step[], detail: StepDetail, end?: EventNumber): Step[] {
    return steps
      .filter((step) => isListed(step, detail, end))
      .flatMap((step) => (step.substeps !== undefined && listsSubsteps(step, detail, this.source) ? listWithSubsteps(step) : step));
  }

  /** Whether the story only waits during the block. It can wait for any number of blocks, until the next input. */
  private isBetweenChapters(n: number): boolean {
    if (this.story?.usesScripts !== true || this.block(n).steps.length > 0) return false;
    return findRunningScript(this.source.journal, (n + 1) * BLOCK_EVENTS) === undefined;
  }

  private nextBlock(n: number): number {
    if (!this.isBetweenChapters(n)) return n + 1;
    const { journal } = this.source;
    const next = journal[countAppliedInputs(journal, (n + 1) * BLOCK_EVENTS)];
    return next === undefined ? n + 1 : Math.max(n + 1, blockIndexOfEvent(actionStartOf(next)));
  }

  // A settled run can idle for any number of blocks, none of which has a step.
  private previousBlock(n: number, detail: StepDetail): number {
    const quietStart = listsEveryStep(detail) ? undefined : this.blocks.get(n)?.quietStart;
    if (quietStart !== undefined) return Math.min(blockIndexOfEvent(quietStart), n - 1);
    if (this.isBetweenChapters(n)) {
      const { journal } = this.source;
      let last = blockIndexOfEvent(journal[countAppliedInputs(journal, n * BLOCK_EVENTS) - 1]?.event ?? 0);
      while (last < n - 1 && !this.isBetweenChapters(last + 1)) last++;
      return Math.min(last, n - 1);
    }
    const { isSettled, steps } = this.block(n);
    if (!isSettled || steps.some((step) => isListed(step, detail))) return n - 1;
    let settled = blockIndexOfEvent(this.source.journal.at(-1)?.event ?? 0);
    while (settled < n - 1 && !this.block(settled).isSettled) settled++;
    return Math.min(settled, n - 1);
  }

  private scanPast(n: number, event: EventNumber): readonly Step[] | null {
    // A story cannot reuse a scan after an action. Start a new scan, which stops at the next step instead of the end of the block.
    if (this.story?.usesScripts === true && !this.blocks.has(n) && !this.scans.has(n) && !this.tryQuietScan(n))
      this.scans.set(n, new BlockScan(this.source, n));
    return this.scans.get(n)?.scanPast(event, this.story) ?? null;
  }

  /** Caches the block if it has only heavy, undisturbed load. Returns whether it has. */
  private tryQuietScan(n: number): boolean {
    const { source, quietEnd } = this;
    const { journal } = source;
    const start = n * BLOCK_EVENTS;
    if (n === 0 || this.busyBlocks.has(n)) return false;
    this.mayHaveLoad ??= source.momentAt(0).load.isHeavy || journal.some(({ input }) => input.kind === 'set');
    if (!this.mayHaveLoad || countAppliedInputs(journal, start) < countAppliedInputs(journal, start + BLOCK_EVENTS)) return false;
    const moment = quietEnd?.event === start ? quietEnd : source.momentAt(start);
    while (moment.event < start) if (!tryToAdvance(moment, journal)) break;
    const block = moment.event === start ? scanQuietBlock(moment, journal, source.keyframeStateAt?.(start + BLOCK_EVENTS)) : null;
    this.quietEnd = block && moment;
    if (block === null) this.busyBlocks.add(n);
    else this.blocks.set(n, block);
    return block !== null;
  }

  private block(n: number): StepBlock {
    if (!this.blocks.has(n) && !this.scans.has(n)) this.tryQuietScan(n);
    const block = this.blocks.get(n) ?? (this.scans.get(n) ?? new BlockScan(this.source, n)).finish(this.story);
    this.scans.delete(n);
    this.blocks.delete(n);
    this.blocks.set(n, block);
    while (this.blocks.size > MAX_CACHED_BLOCKS) this.blocks.delete(this.blocks.keys().next().value!);
    return block;
  }
}

/** The number of recently requested states that a sequential source keeps, so that a short way back needs no replay from the start. */
const MAX_KEPT_MOMENTS = 8;

/** Returns a source for reading a run from front to back. `start` is the state before the first event. */
export function sequentialStepSource(start: Moment, journal: readonly InputJournalEntry[]): StepSource {
  const kept: Moment[] = [];
  const keep = (moment: Moment): void => void (kept.push(moment) > MAX_KEPT_MOMENTS && kept.shift());
  return {
    journal,
    observe(moment) {
      const startsScan = (moment.event + WARM_UP_EVENTS) % BLOCK_EVENTS === 0;
      if (startsScan && !kept.some(({ event }) => event === moment.event)) keep(moment.clone());
    },
    momentAt(event) {
      const nearest = kept.reduce((best, m) => (m.event <= event && m.event > best.event ? m : best), start);
      const moment = nearest.clone();
      if (nearest.event === event) return moment;
      while (moment.event < event) if (!tryToAdvance(moment, journal)) break;
      keep(moment);
      return moment.clone();
    },
  };
}
