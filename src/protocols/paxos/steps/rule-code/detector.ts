// Groups the events of a run with rule code into steps, in Multi-Paxos and for one value. The other detectors explain events by the
// built-in rules. This one states what the nodes did, and gives only the calls of the code as reasons.
import type { EventNumber } from '../../../../base/index.ts';
import { RuleCodeError } from '../../../../consensus/rule-code.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { Vocabulary } from '../../../../core/claims/parts.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { nodeStateReaderOf } from '../../../../core/sim/reader.ts';
import type { AnyEventRecord, InputJournalEntry } from '../../../../core/sim/types.ts';
import { findClientSteps } from '../../../../core/steps/client-steps.ts';
import { CommandHistory } from '../../../../core/steps/commands/command-history.ts';
import type { Detector } from '../../../../core/steps/detector.ts';
import { episodeOf, NORMAL_OPERATION } from '../../../../core/steps/episodes.ts';
import { renderStep, vocabularyOf } from '../../../../core/steps/render-step.ts';
import { claim, type Claims } from '../../../../core/steps/step-context.ts';
import { StepMemory } from '../../../../core/steps/step-memory.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { asPaxosWorld } from '../../simulation/paxos-world.ts';
import { PAXOS_STEPS } from '../paxos-steps.ts';
import { CallExplainer } from './call-drafts.ts';
import { mergeClaims, notesOf, type Draft, type EventContext } from './draft.ts';
import { draftFault, isDiskFull } from './fault-drafts.ts';
import { keepNeutral } from './neutral-claims.ts';
import { draftProtocol } from './protocol-drafts.ts';
import { claimEnd, claimNewHarm, claimStart, claimUnfinished } from './run-claims.ts';
import type { MissedWrite } from '../../../../core/claims/rule-code-claims.ts';

/** A run that has not ended has a step in each stretch of twice this many events. */
const ROUTINE_INTERVAL_EVENTS = 512;
/** The last step comes an election timeout after the last activity, or after this many events if that is sooner. */
const MAX_EVENTS_BEFORE_END = 256;
/** After the last input, this many ballots in a row may achieve nothing. Further ones get no steps, so that a livelock ends as a stall. */
const MAX_FRUITLESS_BALLOTS = 2;

type Position = Pick<Step, 'event' | 'at'>;

export class RuleCodeDetector implements Detector {
  readonly steps: Step[] = [];
  summary: Step | null = null;
  hasEverSettled = false;
  readonly vocabulary: Vocabulary;
  private readonly moment: Moment;
  private readonly base: Omit<EventContext, 'record' | 'isWatched'>;
  private readonly calls: CallExplainer;
  private readonly lastInput: EventNumber;
  private readonly topics = new Set<string>();
  private readonly start: Position;
  private context: EventContext | null = null;
  /** The last event that has been executed completely. */
  private position: Position;
  private lastActivity: Position;
  /** The group of the last step. A step that `isManual` remains as the caption of a click when a later one covers it. */
  private lastGroup: { readonly name: string | undefined; readonly isManual: boolean } | null = null;
  private fruitlessBallots = 0;
  /** Set if the run's last reply has missed an acknowledged write. Only the summary follows that step. */
  private missedWrite: MissedWrite | null = null;

  constructor(moment: Moment, journal: readonly InputJournalEntry[]) {
    const world = asPaxosWorld(moment.world);
    const { checks, event, at } = moment;
    const memory = new StepMemory(world, PAXOS_STEPS.configurations(world));
    this.moment = moment;
    this.base = {
      world,
      checks,
      journal,
      protocol: PAXOS_STEPS,
      memory,
      history: new CommandHistory(world, checks),
      openRounds: new Map(),
    };
    this.calls = new CallExplainer(world.config.rules!);
    this.lastInput = journal.at(-1)?.event ?? -1;
    this.vocabulary = vocabularyOf(world.config);
    this.start = this.position = this.lastActivity = { event, at };
    if (event === 0) this.add({ claims: claimStart(world) });
  }

  observe(anyRecord: AnyEventRecord): void {
    const { world, memory, history } = this.base;
    const { violation, event, at } = this.moment;
    const record = anyRecord as EventContext['record'];
    const { happening } = record;
    const events = record.noteActors === null ? nodeStateReaderOf(world).common(record).notes : [];
    memory.observe(record, events);
    history.observe(record, events);
    memory.isPastViolation = violation !== null;
    const c = { ...this.base, record, isWatched: 'flight' in happening && memory.watched.has(happening.flight.id) };
    this.context = c;
    this.position = { event, at };
    this.trackProgress(c);
    if (record.number <= this.lastInput) this.missedWrite = null;
    const drafts = this.missedWrite === null ? this.draftEvent(c) : [];
    for (const draft of drafts) this.add(draft);
    if (violation !== null && !hasPendingCommand(c)) this.missedWrite ??= findMissedWrite(drafts);
    memory.finishEvent(record);
    this.observeRoutine(c);
  }

  observeError(error: unknown): void {
    this.context = null;
    if (!(error instanceof RuleCodeError)) return;
    const { event } = this.position;
    this.add({ claims: [{ kind: 'code-failed', failure: error.failure, events: event === 0 ? [] : [event - 1] }] });
  }

  finish(): void {
    const { violation, wentOn } = this.moment;
    if (this.context !== null && this.summary === null && (violation === null || wentOn)) this.settle(this.context);
  }

  private draftEvent(c: EventContext): Draft[] {
    const { violation } = this.moment;
    const faults = draftFault(c);
    // The decisions of a node whose write fails do not take effect.
    const actions = isDiskFull(c) ? faults : this.calls.addCalls(c, [...faults, ...draftProtocol(c)]);
    const all = [...actions, ...findClientSteps(c, violation).map((claims) => ({ claims: keepNeutral(claims) }))];
    const shown = this.fruitlessBallots > MAX_FRUITLESS_BALLOTS ? all.filter(({ claims }) => claims[0]?.kind === 'rule-broken') : all;
    return [...shown, { claims: claimNewHarm(c, violation) }];
  }

  private trackProgress(c: EventContext): void {
    const { notes, worldNotes, number } = c.record;
    const hasProgress =
      number <= this.lastInput ||
      worldNotes.some(({ kind }) => kind === 'answered') ||
      notes.some(({ kind }) => kind === 'chosen' || kind === 'apply' || (kind === 'lead' && claimUnfinished(c).length === 0));
    this.fruitlessBallots = (hasProgress ? 0 : this.fruitlessBallots) + notesOf(c, 'candidate').length;
    if (hasProgress) this.noteActivity();
  }

  private observeRoutine(c: EventContext): void {
    if (this.summary !== null) return;
    const { event, at } = this.position;
    const last = this.steps.at(-1) ?? this.start;
    const isQuiet =
      event - this.lastActivity.event >= MAX_EVENTS_BEFORE_END || at - this.lastActivity.at >= c.world.config.electionTimeoutMicros;
    if (isQuiet) this.settle(c);
    if (this.summary === null && event % ROUTINE_INTERVAL_EVENTS === 0 && event - last.event >= ROUTINE_INTERVAL_EVENTS)
      this.add({ claims: [claim(c, 'time-passes', { micros: at - last.at }, [Math.max(0, last.event - 1), event - 1])] });
  }

  /** While messages wait for delivery by hand, the user decides whether the run continues. */
  private settle(c: EventContext): void {
    if (c.world.config.byHand && c.world.agenda.held().length > 0) return;
    this.hasEverSettled = true;
    this.summary = this.makeStep(claimEnd(c, this.moment.violation, this.missedWrite, this.steps));
  }

  private add({ claims, group, topic, repeatsTopic = false }: Draft): void {
    if (topic !== undefined && this.topics.has(topic) && !repeatsTopic) return;
    if (topic !== undefined) this.topics.add(topic);
    if (claims.length === 0) return;
    const { event } = this.position;
    const covered = group !== undefined && group === this.lastGroup?.name ? this.steps.pop() : undefined;
    if (covered !== undefined && covered.event < event && this.lastGroup!.isManual) this.steps.push({ ...covered, foldedInto: event });
    this.steps.push(this.makeStep(mergeClaims(covered?.claims ?? [], claims)));
    this.lastGroup = { name: group, isManual: this.context?.isWatched === true || this.context?.record.happening.kind === 'input' };
    this.noteActivity();
  }

  private noteActivity(): void {
    this.lastActivity = this.position;
    this.summary = null;
  }

  private makeStep(claims: Claims): Step {
    const previous = this.steps.at(-1);
    const index = previous?.event === this.position.event ? previous.index + 1 : 0;
    const calls = claims.filter((x) => x.kind === 'rule-call').sort((a, b) => Number(b.isWrong) - Number(a.isWrong));
    const episode = this.nameEpisode(claims[0]!, previous?.episode ?? NORMAL_OPERATION);
    return { ...renderStep(claims, this.vocabulary), ...this.position, index, episode, calls };
  }

  private nameEpisode(headline: Claim, current: string): string {
    if (headline.kind === 'ballot-started') return headline.wanted === null ? 'Election' : `n${headline.node} prepares`;
    if (headline.kind === 'entries-proposed' && this.vocabulary.oneValue) return `n${headline.node} proposes`;
    return headline.kind === 'stalled' ? 'Summary' : episodeOf(headline, current, this.vocabulary);
  }
}

const hasPendingCommand = ({ world }: EventContext): boolean =>
  world.config.clients > 0 || world.sessions.some(({ operation }) => operation !== null);

function findMissedWrite(drafts: readonly Draft[]): MissedWrite | null {
  const found = drafts.flatMap(({ claims }) => claims).find((x) => x.kind === 'missed-write' || x.kind === 'stale-read');
  return found === undefined ? null : { command: found.kind === 'stale-read' ? found.read : found.command, write: found.write };
}
