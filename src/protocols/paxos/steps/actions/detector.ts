// Groups the events of a run for one value, or with rule code, into steps. Each step states what the nodes did. Its reason is a built-in
// rule, or the call of the code.
import type { NodeId } from '../../../../base/index.ts';
import { nodesWithRole } from '../../../../consensus/index.ts';
import { RuleCodeError } from '../../../../consensus/rule-code.ts';
import type { ModeClaim } from '../../../../core/claims/claim.ts';
import type { Vocabulary } from '../../../../core/claims/parts.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { nodeStateReaderOf } from '../../../../core/sim/protocol/reader.ts';
import type { AnyEventRecord, InputJournalEntry } from '../../../../core/sim/types.ts';
import { CommandHistory } from '../../../../core/steps/commands/command-history.ts';
import type { Detector } from '../../../../core/steps/detector.ts';
import { explainStart } from '../../../../core/steps/run-steps.ts';
import { claim, protocolStepsOf } from '../../../../core/steps/step-context.ts';
import { StepMemory } from '../../../../core/steps/step-memory.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import type { Candidacy } from '../../algorithm/node.ts';
import { asPaxosWorld } from '../../simulation/paxos-world.ts';
import { PAXOS_STEPS } from '../paxos-steps.ts';
import type { Draft, ModeClaims } from './draft.ts';
import type { EventContext } from './event-context.ts';
import { draftEvent, draftHarm } from './event-drafts.ts';
import { addRemarks, type ExplainedSyncs } from './remarks.ts';
import { claimDecisions, claimFinalOutcome, claimHeldMessages, claimAtLatestEvent, type RunState } from './state-claims.ts';
import { StepList, type Position } from './step-list.ts';

/** A run with rule code that has not ended has a step in each stretch of twice this many events. */
const ROUTINE_INTERVAL_EVENTS = 512;
/** The last step comes an election timeout after the last activity, or after this many events if that is sooner. */
const MAX_EVENTS_BEFORE_END = 256;

/** What a run with rule code adds to the drafts. Its implementation loads with the sandbox. */
export interface CodeExplainer {
  claimCode(): ModeClaim;
  /** Call once for each event, before `reviseDrafts`. Returns whether the event makes progress. */
  trackProgress(c: EventContext): boolean;
  /** Adds the calls of the code and the clients' steps, and leaves out those of a livelock. */
  reviseDrafts(c: EventContext, actions: readonly Draft[], harm: Draft): Draft[];
  claimEnd(c: EventContext, steps: readonly Step[]): ModeClaims;
}

export class ActionDetector implements Detector {
  readonly steps: Step[];
  summary: Step | null = null;
  hasEverSettled = false;
  readonly vocabulary: Vocabulary;
  private readonly moment: Moment;
  private readonly code: CodeExplainer | null;
  private readonly baseContext: Omit<EventContext, 'record' | 'violation' | 'delivery'>;
  private readonly list: StepList;
  private readonly candidacies = new Map<NodeId, Candidacy | null>();
  /** By message ID. */
  private readonly deliveries = new Map<number, EventContext['delivery']>();
  private readonly topics = new Set<string>();
  private readonly syncs: ExplainedSyncs = new Map();
  private readonly start: Position;
  private lastActivity: Position;
  /** The context of the last event. Null before the first event, and after an error. */
  private context: EventContext | null = null;

  constructor(moment: Moment, journal: readonly InputJournalEntry[], code: CodeExplainer | null) {
    const world = asPaxosWorld(moment.world);
    const { checks, harms, commandTimes, staleReads, event, at } = moment;
    this.moment = moment;
    this.code = code;
    this.baseContext = {
      world,
      checks,
      harms,
      commandTimes,
      staleReads,
      journal,
      hasCode: code !== null,
      protocol: PAXOS_STEPS,
      memory: new StepMemory(world, PAXOS_STEPS.configurations(world)),
      history: new CommandHistory(world, checks),
      candidacies: this.candidacies,
      openRounds: new Map(),
    };
    this.start = this.lastActivity = { event, at };
    this.list = new StepList(this.baseContext, this.start);
    this.steps = this.list.steps;
    this.vocabulary = this.list.vocabulary;
    this.recordCandidacies();
    if (event > 0) return;
    const setup = [...(code === null ? [] : [code.claimCode()]), ...claimRoles(this.baseContext)];
    const start: ModeClaims = explainStart(world, protocolStepsOf(world.config));
    this.list.add({ claims: start.toSpliced(1, 0, ...setup) }, false);
  }

  observe(anyRecord: AnyEventRecord): void {
    const { world, memory, history } = this.baseContext;
    const { violation, event, at } = this.moment;
    const record = anyRecord as EventContext['record'];
    const { happening } = record;
    const events = record.noteActors === null ? nodeStateReaderOf(world).common(record).notes : [];
    memory.observe(record, events);
    history.observe(record, events);
    memory.isPastViolation = violation !== null;
    const delivery = 'flight' in happening ? this.deliveries.get(happening.flight.id) : undefined;
    const c: EventContext = { ...this.baseContext, record, violation, delivery };
    this.context = c;
    this.list.position = { event, at };
    if (this.code?.trackProgress(c) === true) this.noteActivity();
    const [actions, harm] = [draftEvent(c), draftHarm(c)];
    for (const draft of this.code?.reviseDrafts(c, actions, harm) ?? [...actions, harm]) this.add(c, draft);
    memory.finishEvent(record);
    this.recordDelivery(c);
    this.recordCandidacies();
    if (c.hasCode) this.observeRoutine(c);
  }

  observeError(error: unknown): void {
    this.context = null;
    if (!(error instanceof RuleCodeError)) return;
    const { event } = this.list.position;
    this.list.add({ claims: [{ kind: 'code-failed', failure: error.failure, events: event === 0 ? [] : [event - 1] }] }, false);
    this.noteActivity();
  }

  finish(): void {
    const { violation, wentOn } = this.moment;
    if (this.context !== null && this.summary === null && (violation === null || wentOn)) this.settle(this.context);
  }

  private add(c: EventContext, draft: Draft): void {
    const { claims, topic, repeatsTopic = false } = draft;
    if (topic !== undefined && this.topics.has(topic) && !repeatsTopic) return;
    if (topic !== undefined) this.topics.add(topic);
    if (claims.length === 0) return;
    const isManual = c.record.happening.kind === 'input' || (c.hasCode ? c.delivery !== undefined : c.delivery === 'deliver');
    this.list.add(addRemarks(c, draft, this.syncs), isManual);
    this.noteActivity();
  }

  /** Heartbeats, or the futile retries of wrong code, never end. Such a run gets its summary when it has been quiet for a while. */
  private observeRoutine(c: EventContext): void {
    if (this.summary !== null) return;
    const { event, at } = this.list.position;
    const last = this.steps.at(-1) ?? this.start;
    const isQuiet =
      event - this.lastActivity.event >= MAX_EVENTS_BEFORE_END || at - this.lastActivity.at >= c.world.config.electionTimeoutMicros;
    if (isQuiet) this.settle(c);
    if (this.summary === null && event % ROUTINE_INTERVAL_EVENTS === 0 && event - last.event >= ROUTINE_INTERVAL_EVENTS)
      this.add(c, { claims: [claim(c, 'time-passes', { micros: at - last.at }, [Math.max(0, last.event - 1), event - 1])] });
  }

  private settle(c: EventContext): void {
    if (awaitsDelivery(c)) return;
    this.hasEverSettled = true;
    this.summary = this.list.makeSummary(this.code?.claimEnd(c, this.steps) ?? claimBuiltInEnd(c));
  }

  private noteActivity(): void {
    this.lastActivity = this.list.position;
    this.summary = null;
  }

  private recordCandidacies(): void {
    for (const { id, node } of this.baseContext.world.nodes) this.candidacies.set(id, node.candidacy);
  }

  private recordDelivery({ record: { happening, sent } }: EventContext): void {
    const flight = sent.at(-1);
    if (happening.kind !== 'input' || !('flight' in happening.input) || flight === undefined) return;
    if (happening.input.kind !== 'drop') this.deliveries.set(flight.id, happening.input.kind);
  }
}

function claimRoles(run: RunState): ModeClaims {
  const { config } = run.world;
  if (!config.oneValue) return [];
  const roles = claimAtLatestEvent(run, 'roles', {
    acceptors: nodesWithRole(config, 'acceptor'),
    proposers: nodesWithRole(config, 'proposer'),
    learners: nodesWithRole(config, 'learner'),
  });
  return [roles];
}

/** While messages wait for delivery by hand, the user decides whether the run continues. An example may leave messages undelivered. */
function awaitsDelivery({ world, journal, hasCode }: EventContext): boolean {
  if (world.agenda.held().length === 0) return false;
  if (hasCode) return world.config.byHand;
  return journal.map(({ input }) => input).findLast((input) => input.kind === 'propose')?.to === undefined;
}

function claimBuiltInEnd(c: EventContext): ModeClaims {
  const { violation } = c;
  const wentOn =
    violation === null ? [] : [claim(c, 'went-on', { invariant: violation.invariant, slot: violation.slot }, [violation.event])];
  return [claim(c, 'summary', { leader: null }), claimFinalOutcome(c), ...claimDecisions(c), ...wentOn, ...claimHeldMessages(c)];
}
