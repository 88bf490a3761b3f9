// Groups a sequence of events into steps. Notable events become steps of their own, and everything between them is summarized as routine.
import { USER_CLIENT_ID, type EventNumber, type Slot } from '../../base/index.ts';
import { protocolStepsOf, claim, ballotOf, type Claims, type StepContext } from './step-context.ts';
import { slotsOf, type SlotVote, type Vocabulary } from '../claims/parts.ts';
import type { Moment } from '../history/moment.ts';
import {
  isUnsafeConfig,
  nodeStateReaderOf,
  type AnyEventRecord,
  type AnyInFlightMessage,
  type InputJournalEntry,
  type NodeEvent,
  type WorldConfig,
} from '../sim/index.ts';
import type { Step } from '../view/board/step.ts';
import { explainRetryArrival, findClientSteps, withMissingQuorum } from './consensus/client-steps.ts';
import { explainConnectivity, findNodeWithQuorum } from './delays/connectivity.ts';
import { explainFirstPromise, explainFollowing } from './consensus/election-steps.ts';
import { withPauseLength } from './consensus/pause-length.ts';
import { explainDecisiveLoss } from './consensus/rivalry.ts';
import { claimQueued, explainDropped, explainInput, explainWatchedMessage, watchSentMessage } from './faults/input-steps.ts';
import { explainLateChoice, explainUnknownChoices, findUnknownChoices, isReallyChosen } from './consensus/proposal-steps.ts';
import { renderBriefly } from './display/render-briefly.ts';
import { vocabularyOf } from './display/render-step.ts';
import { isRepeatedRetry, mayReachAnotherNode } from './consensus/repeated-retries.ts';
import { explainStart, explainViolationOrLoss, summarizeRun } from './run-steps.ts';
import { findSettingSteps, withSettingClaims } from './delays/setting-steps.ts';
import { StepMemory } from './step-memory.ts';
import { episodeOf, hasTwoLeaders, reflectLeaders } from './display/episodes.ts';
import { listChapterEnds } from './story/progress.ts';
import { expectWriteDetails, explainAcknowledgment, explainFollowerLearning, isChapterWrite } from './story/write-steps.ts';
import { CommandHistory } from './commands/command-history.ts';
import { explainCheckpointDelay, explainCrash, explainFailedSync } from './faults/disk-steps.ts';
import { explainSkippedEntry, recordLostCheckpoints } from './faults/checkpoint-steps.ts';
import type { Detector } from './detector.ts';
import { hasChapters } from '../history/running-script.ts';
import { explainCatchUpAfterPause } from './delays/delay-steps.ts';
import { listJoinedLoadInputs } from './load/load-input-steps.ts';
import { explainHarms, withoutHarmSentences } from './faults/harm-steps.ts';
import { findLoadStep, isStepShownUnderLoad } from './load/load-steps.ts';
import { roleTraitsOf } from '../claims/claim-roles.ts';
import { CORE_CLAIMS } from '../claims/claim.ts';
import { NORMAL_OPERATION_EPISODE } from '../claims/episodes.ts';

/** Routine is summarized at multiples of this event number, so that the positions do not depend on where detection started. */
const ROUTINE_INTERVAL_EVENTS = 512;
/** Each stretch of this many events has a step, unless the run has settled. That bounds the search for the next step. */
export const BLOCK_EVENTS = 4 * ROUTINE_INTERVAL_EVENTS;
/** Fewer routine commands than this get no summary before a notable step. */
const MIN_ROUTINE_COMMANDS = 3;
/** The summary comes an election timeout after the last step, or after this many events if that is sooner. */
const MAX_EVENTS_BEFORE_SUMMARY = 256;
/** The kinds of step that the next step can replace, by joining it. */
const JOINABLE_KINDS = ['request', 'retry', 'dropped', 'chosen-unknown'] as const;

type Position = Pick<Step, 'event' | 'at'>;

/** An entry that was chosen without a step of its own. */
interface RoutineChoice extends Position {
  readonly slot: Slot;
  readonly commands: number;
  readonly isChosen: boolean;
}

export class StepDetector implements Detector {
  readonly steps: Step[] = [];
  summary: Step | null = null;
  hasEverSettled = false;
  readonly vocabulary: Vocabulary;
  private readonly moment: Moment;
  private journal: readonly InputJournalEntry[];
  private readonly chapterEnds: readonly EventNumber[];
  private readonly chapterWrites: readonly EventNumber[];
  private joinedLoadInputs: readonly EventNumber[];
  /** The run cannot settle before its last input or the end of its last chapter. */
  private lastPlannedEvent: EventNumber;
  private readonly baseContext: Omit<StepContext, 'record' | 'journal'>;
  private config: WorldConfig;
  private episode = NORMAL_OPERATION_EPISODE;
  /** Whether two nodes led before the current event. That applies to a summary of earlier routine. */
  private hadTwoLeaders = false;
  private lastStepPosition: Position;
  /** The last step, or the last reply to a client if that came later. */
  private lastActivity: Position;
  /** The choices that no step has summarized yet. */
  private routineChoices: RoutineChoice[] = [];
  /** Whether `routineChoices` has all choices since the last step. */
  private isRoutineComplete: boolean;
  /** What the last step is about, if more of the same can join it. */
  private droppedMessages: { readonly flight: AnyInFlightMessage; readonly event: EventNumber }[] = [];
  private unknownChoices: readonly SlotVote[] = [];

  constructor(moment: Moment, journal: readonly InputJournalEntry[]) {
    const { world, checks, harms } = moment;
    const protocol = protocolStepsOf(world.config);
    this.moment = moment;
    this.journal = journal;
    this.chapterEnds = listChapterEnds(journal);
    this.chapterWrites = journal.filter(isChapterWrite).map(({ event }) => event);
    this.joinedLoadInputs = listJoinedLoadInputs(journal);
    this.lastPlannedEvent = Math.max(journal.at(-1)?.event ?? -1, ...this.chapterEnds);
    this.baseContext = {
      world,
      checks,
      harms,
      protocol,
      memory: new StepMemory(world, protocol.configurations(world)),
      history: new CommandHistory(world, checks),
    };
    this.vocabulary = vocabularyOf(world.config);
    this.config = world.config;
    this.lastStepPosition = this.lastActivity = this.position();
    this.isRoutineComplete = world.config.clients === 0;
    if (world.events > 0) return;
    this.baseContext.memory.expect({ kind: 'next-command' });
    if (journal[0]?.script?.name === 'election') this.baseContext.memory.expect({ kind: 'first-promise' });
    this.add([explainStart(world, protocol)], this.lastStepPosition);
  }

  observe(record: AnyEventRecord): void {
    const { world, checks, harms, protocol, memory, history } = this.baseContext;
    const c = { world, checks, harms, protocol, memory, history, record, journal: this.journal };
    // In a power failure all nodes report events, and the input's step covers them.
    const events = record.noteActors === null ? nodeStateReaderOf(world).common(record).notes : [];
    memory.observe(record, events);
    history.observe(record, events);
    this.countRoutine(c, events);
    const { violation } = this.moment;
    memory.isPastViolation = violation !== null;
    recordLostCheckpoints(c);
    const found = [...this.findSteps(c), ...this.findChapterSteps(c, events)]
      .filter((claims) => claims.length > 0)
      .map((claims) => withPauseLength(c, this.moment.counters, claims))
      .map((claims) => withoutHarmSentences(c, withSettingClaims(c, withMissingQuorum(c, claims))));
    const outcome = explainViolationOrLoss(c, violation);
    if (outcome.length > 0) found.push(outcome);
    const catchUp = violation?.event === record.number ? [] : explainCatchUpAfterPause(c, found);
    if (catchUp.length > 0) found.push(catchUp);
    found.push(...explainHarms(c));
    if (violation?.event !== record.number && this.chapterEnds.includes(world.events)) found.push(summarizeRun(c, violation, true));
    memory.finishEvent(record);
    this.config = world.config;
    const shown = found.filter((claims) => isStepShownUnderLoad(claims, this.moment, this.journal));
    if (shown.length > 0 && shown.every((claims) => isRepeatedRetry(c, claims, this.journal))) this.addRepeatedRetries(c, shown);
    else if (shown.length > 0) this.addNotable(c, shown);
    const load = violation?.event === record.number ? null : findLoadStep(this.moment, shown.length);
    if (load !== null) this.addLoadStep(load);
    else if (shown.length === 0 && !this.moment.load.isHeavy) this.observeRoutine(c);
    this.hadTwoLeaders = hasTwoLeaders(world);
  }

  finalSteps(): readonly Step[] {
    return JOINABLE_KINDS.some((kind) => kind === this.steps.at(-1)?.kind) ? this.steps.slice(0, -1) : this.steps;
  }

  tryToSwitchJournal(journal: readonly InputJournalEntry[]): boolean {
    // These steps depend on future inputs: the run's first step, its summary, and the end of a chapter.
    if (this.moment.event === 0 || this.hasEverSettled || this.chapterEnds.length > 0 || hasChapters(journal)) return false;
    const joined = listJoinedLoadInputs(journal);
    if (joined.includes(this.moment.event - 1)) return false;
    this.joinedLoadInputs = joined;
    this.journal = journal;
    this.lastPlannedEvent = journal.at(-1)!.event;
    return true;
  }

  finish(): void {
    const [{ record, violation, wentOn }, journal] = [this.moment, this.journal];
    if (record !== null && this.summary === null && (violation === null || wentOn)) this.settle({ ...this.baseContext, record, journal });
  }

  private addNotable(c: StepContext, found: readonly Claims[]): void {
    const isTurningPoint = found.some(([headline]) => roleTraitsOf(CORE_CLAIMS[headline!.kind]).isTurningPoint);
    const last = this.isRoutineComplete ? this.lastRoutineChoice() : null;
    if (last !== null && last.event < c.world.events && countCommands(this.routineChoices) >= (isTurningPoint ? 1 : MIN_ROUTINE_COMMANDS))
      this.addRoutine(c, last);
    if (isTurningPoint || !this.isRoutineComplete) this.routineChoices = [];
    this.add([this.joinRequests(c, found[0]!), ...found.slice(1)], this.position());
  }

  /** The steps keep their positions, but are folded. They let the run settle, unless a client's next retry can have another outcome. */
  private addRepeatedRetries(c: StepContext, found: readonly Claims[]): void {
    const { lastActivity, summary } = this;
    this.addNotable(c, found);
    this.steps.push(...this.steps.splice(-found.length).map((step) => ({ ...step, foldedInto: step.event })));
    if (mayReachAnotherNode(c, this.journal)) return;
    this.lastActivity = lastActivity;
    this.summary = summary;
  }

  private addLoadStep(step: Step): void {
    this.steps.push(step);
    this.lastStepPosition = this.position();
    this.skipRoutine();
    this.noteActivity();
  }

  /** The steps about load stand for the commands of simulated clients, so no summary counts them until the next notable step. */
  private skipRoutine(): void {
    this.routineChoices = [];
    this.isRoutineComplete = false;
  }

  private findSteps(c: StepContext): Claims[] {
    const { record, protocol } = c;
    const { happening, worldNotes, actor } = record;
    if (happening.kind === 'input' && this.joinedLoadInputs.includes(record.number)) return [];
    if (worldNotes.some((n) => n.kind === 'disk-full')) {
      // A leader's messages can leave before its own write fails.
      const headlines = record.notes.flatMap((note) => protocol.findSteps(c, note)).flatMap((claims) => claims.slice(0, 1));
      return [headlines.filter((h) => h.kind === 'propose' && h.messages.length > 0), explainCrash(c, actor, 'disk-full')];
    }
    const steps: Claims[] = happening.kind === 'input' ? [explainInput(c, happening.input, this.config), this.joinDropped(c)] : [];
    if (happening.kind === 'sync') steps.push(explainFailedSync(c));
    steps.push(explainFollowing(c));
    if (record.noteActors === null) for (const note of record.notes) steps.push(...protocol.findSteps(c, note));
    if (happening.kind === 'sync') steps.push(this.joinUnknownChoices(c), isUnsafeConfig(c.world.config) ? explainLateChoice(c) : []);
    if (record.sent.length > 0) steps.push(protocol.findElectionRequest(c));
    if (record.held > 0) steps.push(explainCheckpointDelay(c));
    if (c.memory.isPastViolation) steps.push(explainSkippedEntry(c));
    steps.push(...findClientSteps(c, this.moment), ...findSettingSteps(c));
    const first = steps.findIndex((claims) => claims.length > 0);
    if (first >= 0) steps[first] = [...steps[first]!, ...claimQueued(c)];
    const watched = explainWatchedMessage(c, first >= 0);
    if (first >= 0 && watched.length === 0) steps.unshift(explainRetryArrival(c));
    return [watched.length > 0 ? watched : [...explainFirstPromise(c), ...explainDecisiveLoss(c)], ...steps];
  }

  private findChapterSteps(c: StepContext, events: readonly NodeEvent[]): Claims[] {
    if (this.chapterWrites.length === 0) return [];
    if (this.chapterWrites.includes(c.record.number)) expectWriteDetails(c);
    const steps = [explainAcknowledgment(c), explainFollowerLearning(c, events)];
    // A stored stop at a chapter's last event means its closing step.
    return this.chapterEnds.includes(c.world.events) || isUnsafeConfig(c.world.config) ? [] : steps;
  }

  // Messages that are dropped one after another share one step.
  private joinDropped(c: StepContext): Claims {
    const { worldNotes, number: event, at } = c.record;
    const dropped = worldNotes.flatMap((n) => (n.kind === 'dropped' ? [{ flight: n.flight, event }] : []));
    if (dropped.length === 0) return [];
    const continues = this.lastStepPosition.event === event && this.lastStepPosition.at === at && this.removeLastStep('dropped');
    this.droppedMessages = continues ? [...this.droppedMessages, ...dropped] : dropped;
    return explainDropped(c, this.droppedMessages);
  }

  // Commands that the user sends to one node at one instant share one step.
  private joinRequests({ record }: StepContext, claims: Claims): Claims {
    const [next, ...reasons] = claims;
    const [first, ...earlier] = this.steps.at(-1)?.claims ?? [];
    if ((next?.kind !== 'request' && next?.kind !== 'retry') || first?.kind !== next.kind) return claims;
    const isSameBurst = this.lastStepPosition.event === record.number && this.lastStepPosition.at === record.at;
    if (!isSameBurst || first.commands[0]!.message.to !== next.commands[0]!.message.to) return claims;
    this.removeLastStep(next.kind);
    const joined = { ...next, commands: [...first.commands, ...next.commands], events: [...first.events, ...next.events] };
    return [joined, ...reasons, ...earlier.filter((c) => c.kind === 'idea')];
  }

  private joinUnknownChoices(c: StepContext): Claims {
    const choices = findUnknownChoices(c);
    if (choices.length === 0) return [];
    const isUnknown = ({ slot }: SlotVote): boolean => c.world.nodes.every((n) => n.status === 'crashed' || n.node.commitIndex < slot);
    const continues = this.lastRoutineChoice() === null && this.unknownChoices.every(isUnknown) && this.removeLastStep('chosen-unknown');
    this.unknownChoices = [...(continues ? this.unknownChoices : []), ...choices].sort((a, b) => a.slot - b.slot);
    return explainUnknownChoices(c, this.unknownChoices);
  }

  private removeLastStep(kind: (typeof JOINABLE_KINDS)[number]): boolean {
    return this.steps.at(-1)?.kind === kind && this.steps.pop() !== undefined;
  }

  private countRoutine(c: StepContext, events: readonly NodeEvent[]): void {
    const { record, memory, world } = c;
    if (this.moment.load.isHeavy) {
      this.noteActivity();
      return this.skipRoutine();
    }
    if (record.worldNotes.some((n) => n.kind === 'answered')) this.noteActivity();
    for (const e of events) {
      if (e.kind !== 'chosen' || e.how !== 'quorum' || e.entry.type !== 'commands') continue;
      if (memory.followedProposals.some((p) => p.leader === record.actor && p.entries.some(({ slot }) => slot === e.slot))) continue;
      const isChosen = !isUnsafeConfig(world.config) || isReallyChosen(c, { ...e, ballot: ballotOf(world, record.actor) });
      this.routineChoices.push({ ...this.position(), slot: e.slot, commands: e.entry.commands.length, isChosen });
      this.noteActivity();
    }
  }

  private observeRoutine(c: StepContext): void {
    const { events, now, config } = c.world;
    const sinceStep = events - this.lastStepPosition.event;
    if (this.lastRoutineChoice() !== null) {
      if (events % ROUTINE_INTERVAL_EVENTS !== 0 || sinceStep < ROUTINE_INTERVAL_EVENTS / 2) return;
      return config.clients > 0 ? this.skipRoutine() : this.addRoutine(c, this.position());
    }
    if (this.summary !== null) return;
    const { event, at } = this.lastActivity;
    const isQuiet = events - event >= MAX_EVENTS_BEFORE_SUMMARY || now - at >= config.electionTimeoutMicros;
    if (isQuiet && this.lastPlannedEvent < events && !awaitsFirstRetry(c)) this.settle(c);
    else if (events % BLOCK_EVENTS === 0 && sinceStep >= BLOCK_EVENTS / 2) {
      const passes = claim(c, 'time-passes', { micros: now - this.lastStepPosition.at }, [
        Math.max(0, this.lastStepPosition.event - 1),
        c.record.number,
      ]);
      this.add([[passes, ...(findNodeWithQuorum(c) === null ? explainConnectivity(c) : [])]], this.position());
    }
  }

  /** Returns the last routine choice, if it came after the last step. */
  private lastRoutineChoice(): Position | null {
    const last = this.routineChoices.at(-1);
    return last !== undefined && last.event > this.lastStepPosition.event ? last : null;
  }

  /** Leaves the slots that these claims report out of the next summary. */
  private forgetRoutine(claims: Claims): void {
    const slots = claims.flatMap((c) =>
      c.kind === 'learned' ? slotsOf(c.entries) : c.kind === 'applied' ? c.slots : c.kind === 'gap' ? [c.chosen] : [],
    );
    this.routineChoices = this.routineChoices.filter((choice) => !slots.includes(choice.slot));
  }

  private addRoutine(c: StepContext, position: Position): void {
    const choices = [...new Map(this.routineChoices.splice(0).map((choice) => [choice.slot, choice])).values()];
    const fields = {
      slots: choices.map((x) => x.slot).sort((a, b) => a - b),
      commands: countCommands(choices),
      isChosen: choices.every((x) => x.isChosen),
    };
    const events = choices.map((x) => x.event - 1);
    this.add([[claim(c, 'routine', fields, events)]], position);
  }

  private settle(c: StepContext): void {
    this.hasEverSettled = true;
    const previous = this.steps.at(-1);
    const index = previous?.event === c.world.events ? previous.index + 1 : 0;
    this.summary = this.makeStep(summarizeRun(c, this.moment.violation), this.position(), index);
  }

  private add(found: readonly Claims[], position: Position): void {
    for (const [index, claims] of found.entries()) {
      const step = this.makeStep(claims, position, index);
      this.episode = step.kind === 'summary' ? NORMAL_OPERATION_EPISODE : step.episode;
      watchSentMessage(this.baseContext, step);
      this.forgetRoutine(claims);
      this.steps.push(step);
    }
    this.lastStepPosition = position;
    this.isRoutineComplete = true;
    this.noteActivity();
  }

  private makeStep(claims: Claims, { event, at }: Position, index: number): Step {
    const { world, memory } = this.baseContext;
    const twoLead = event < world.events ? this.hadTwoLeaders : hasTwoLeaders(world);
    const episode = reflectLeaders(episodeOf(claims[0]!, this.episode, this.vocabulary), twoLead);
    return { ...renderBriefly(claims, this.vocabulary, memory), episode, event, index, at };
  }

  private noteActivity(): void {
    this.lastActivity = this.position();
    this.summary = null;
  }

  private position(): Position {
    return { event: this.moment.event, at: this.moment.at };
  }
}

const countCommands = (choices: readonly RoutineChoice[]): number => choices.reduce((sum, choice) => sum + choice.commands, 0);

/** Whether a command of the user can still succeed by a retry that has not been tried, however long its timeout is. */
const awaitsFirstRetry = (c: StepContext): boolean =>
  c.world.sessions.some((s) => s.client === USER_CLIENT_ID && s.state === 'waiting') && findNodeWithQuorum(c) !== null;
