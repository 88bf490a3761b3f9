// Groups the events of a run for one value into steps. Only their order matters, so a run has the same steps at any timing.
import type { NodeId } from '../../../../base/index.ts';
import { nodesWithRole, sameBallot } from '../../../../consensus/index.ts';
import type { Claim } from '../../../../core/claims/claim.ts';
import type { Vocabulary } from '../../../../core/claims/parts.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { nodeStateReaderOf } from '../../../../core/sim/reader.ts';
import type { AnyEventRecord, InputJournalEntry } from '../../../../core/sim/types.ts';
import { CommandHistory } from '../../../../core/steps/commands/command-history.ts';
import type { Detector } from '../../../../core/steps/detector.ts';
import { episodeOf } from '../../../../core/steps/episodes.ts';
import { renderStep, vocabularyOf } from '../../../../core/steps/render-step.ts';
import { explainStart } from '../../../../core/steps/run-steps.ts';
import { protocolStepsOf, type Claims } from '../../../../core/steps/step-context.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import type { Candidacy } from '../../algorithm/node.ts';
import { asPaxosWorld } from '../../simulation/paxos-world.ts';
import { mergeDrafts, type Draft, type EventContext } from './draft.ts';
import { draftCrash, draftFailedSync, draftInput, draftViolation } from './fault-drafts.ts';
import {
  claimAttempt,
  claimBroadcasts,
  draftChoice,
  draftDelivery,
  draftFurtherSend,
  draftLoss,
  draftProposal,
  draftTimeout,
} from './protocol-drafts.ts';
import { claimDecisions, claimHeldMessages, claimNow, claimFinalOutcome, type RunState } from './state-claims.ts';

interface AddedStep {
  readonly draft: Draft;
  readonly step: Step;
  /** Whether an input has caused the event. The step then remains as its caption when a later step covers it. */
  readonly isManual: boolean;
}

export class OneValueDetector implements Detector {
  readonly steps: Step[] = [];
  summary: Step | null = null;
  readonly vocabulary: Vocabulary;
  private readonly moment: Moment;
  private readonly run: RunState;
  private readonly history: CommandHistory;
  private readonly candidacies = new Map<NodeId, Candidacy | null>();
  /** By message ID. */
  private readonly deliveries = new Map<number, EventContext['delivery']>();
  /** For each proposer, the steps that its next Prepare covers: the start of the attempt, and the end of one that it retries at once. */
  private readonly beforePrepare = new Map<NodeId, readonly AddedStep[]>();
  private lastMain: AddedStep | null = null;
  /** The last step, if it is a detail. */
  private lastDetail: AddedStep | null = null;
  private episode = 'Attempts';
  /** The episode of the latest attempt, which resumes after that of a fault. */
  private attemptEpisode = this.episode;

  constructor(moment: Moment, journal: readonly InputJournalEntry[]) {
    const world = asPaxosWorld(moment.world);
    const { config } = world;
    this.moment = moment;
    this.run = { world, checks: moment.checks, journal };
    this.history = new CommandHistory(world, moment.checks);
    this.vocabulary = vocabularyOf(config);
    this.recordCandidacies();
    if (world.events > 0) return;
    const roles = claimNow(this.run, 'roles', {
      acceptors: nodesWithRole(config, 'acceptor'),
      proposers: nodesWithRole(config, 'proposer'),
      learners: nodesWithRole(config, 'learner'),
    });
    this.add({ actions: explainStart(world, protocolStepsOf(config)).toSpliced(1, 0, roles) }, false);
  }

  get hasEverSettled(): boolean {
    return this.summary !== null;
  }

  observe(anyRecord: AnyEventRecord): void {
    const { run, history, candidacies, deliveries, moment } = this;
    const record = anyRecord as EventContext['record'];
    const { happening } = record;
    history.observe(record, record.noteActors === null ? nodeStateReaderOf(run.world).common(record).notes : []);
    const delivery = 'flight' in happening ? deliveries.get(happening.flight.id) : undefined;
    const c: EventContext = { ...run, record, history, candidacies, delivery };
    const isManual = happening.kind === 'input' || delivery === 'deliver';
    for (const draft of [...draftEvent(c), ...draftChoice(c)]) this.add(draft, isManual);
    for (const prepare of claimBroadcasts(c, 'Prepare')) this.addPrepare(record.actor, prepare);
    for (const draft of draftViolation(c, moment.violation)) this.add(draft, isManual);
    this.recordDelivery(c);
    this.recordCandidacies();
  }

  finish(): void {
    const { record, violation, wentOn } = this.moment;
    if (record === null || (violation !== null && !wentOn) || this.awaitsDelivery()) return;
    this.foldLastDetail();
    this.summary = this.makeStep(this.summarize());
  }

  /** A directed example is complete although it leaves messages undelivered. Any other run continues when the user delivers them. */
  private awaitsDelivery(): boolean {
    const lastAttempt = this.run.journal.map(({ input }) => input).findLast((input) => input.kind === 'propose');
    return lastAttempt?.to === undefined && this.run.world.agenda.held().length > 0;
  }

  private summarize(): Claims {
    const { run } = this;
    const { violation } = this.moment;
    const summary = claimNow(run, 'summary', { leader: null });
    const wentOn: Claims =
      violation === null ? [] : [{ kind: 'went-on', invariant: violation.invariant, slot: violation.slot, events: [violation.event] }];
    return [summary, claimFinalOutcome(run), ...claimDecisions(run), ...wentOn, ...claimHeldMessages(run)];
  }

  private recordCandidacies(): void {
    for (const { id, node } of this.run.world.nodes) this.candidacies.set(id, node.candidacy);
  }

  private recordDelivery({ record: { happening, sent } }: EventContext): void {
    const flight = sent.at(-1);
    if (happening.kind !== 'input' || !('flight' in happening.input) || flight === undefined) return;
    if (happening.input.kind !== 'drop') this.deliveries.set(flight.id, happening.input.kind);
  }

  /** The first Prepare of an attempt leaves after an fsync, and its step also tells the start of the attempt. */
  private addPrepare(node: NodeId, prepare: Claim): void {
    const earlier = this.beforePrepare.get(node) ?? [];
    const attempt = earlier.at(-1)?.draft.actions[0];
    const isFirst = attempt?.kind === 'attempt' && prepare.kind === 'broadcast' && sameBallot(attempt.ballot, prepare.ballot);
    if (!isFirst) return this.add({ actions: [prepare], isDetail: true }, true);
    for (const added of earlier) this.cover(added);
    this.add({ actions: [...earlier.flatMap(({ draft }) => draft.actions), prepare] }, false);
    this.beforePrepare.delete(node);
  }

  private add(next: Draft, isManual: boolean): void {
    if (next.actions.length === 0) return;
    const { lastMain } = this;
    const isSameGroup = lastMain !== null && next.group !== undefined && next.group === lastMain.draft.group;
    const draft = isSameGroup ? mergeDrafts(lastMain.draft, next, isManual) : next;
    // A directive such as `drop all` is several inputs at one instant, which need only one caption.
    const isSameAction = isSameGroup && isManual && lastMain.step.event === this.moment.event - 1 && lastMain.step.at === this.moment.at;
    if (isSameGroup) this.cover(isSameAction ? { ...lastMain, isManual: false } : lastMain);
    this.foldLastDetail();
    const added = { draft, isManual, step: this.makeStep([...draft.actions, ...(draft.state ?? [])]) };
    this.steps.push(added.step);
    this.episode = added.step.episode;
    if (draft.actions.some(({ kind }) => kind === 'attempt' || kind === 'value-selected')) this.attemptEpisode = this.episode;
    if (draft.isDetail === true) this.lastDetail = added;
    else this.lastMain = added;
    this.recordAttempt(added);
  }

  private recordAttempt(added: AddedStep): void {
    const headline = added.draft.actions[0]!;
    if (headline.kind === 'attempt-ended') {
      const isRetriedAtOnce = headline.preemption !== null && headline.retry?.isBackoff === false;
      this.beforePrepare.set(headline.node, isRetriedAtOnce ? [added] : []);
    } else if (headline.kind === 'attempt') {
      const last = this.beforePrepare.get(headline.node)?.at(-1);
      this.beforePrepare.set(headline.node, headline.isRetry && last?.step.kind === 'attempt-ended' ? [last, added] : [added]);
    }
  }

  private foldLastDetail(): void {
    if (this.lastDetail !== null) this.fold(this.lastDetail.step);
    this.lastDetail = null;
  }

  /** Removes or folds a step whose claims the current event's step repeats. Every event with steps keeps one at index 0. */
  private cover({ step, isManual }: AddedStep): void {
    const i = this.steps.lastIndexOf(step);
    if ((isManual && step.event < this.moment.event) || this.steps[i + 1]?.event === step.event) this.fold(step);
    else this.steps.splice(i, 1);
  }

  private fold(step: Step): void {
    this.steps[this.steps.lastIndexOf(step)] = { ...step, foldedInto: this.moment.event };
  }

  private makeStep(claims: Claims): Step {
    const { event, at } = this.moment;
    const previous = this.steps.at(-1);
    const index = previous?.event === event ? previous.index + 1 : 0;
    return { ...renderStep(claims, this.vocabulary), episode: this.nameEpisode(claims), event, at, index };
  }

  private nameEpisode(claims: Claims): string {
    const headline = claims.find(({ kind }) => kind === 'attempt') ?? claims[0]!;
    switch (headline.kind) {
      case 'attempt':
        return `n${headline.node} prepares`;
      case 'value-selected':
        return `n${headline.node} proposes`;
      case 'promises-made':
      case 'requests-rejected':
      case 'votes-cast':
        return this.attemptEpisode;
      case 'decision-learned':
        return 'Decision';
      default:
        return episodeOf(headline, this.episode, this.vocabulary);
    }
  }
}

function draftEvent(c: EventContext): Draft[] {
  const { happening, worldNotes, actor } = c.record;
  // The node's decisions do not take effect, but its Accept messages can leave before its own write fails.
  if (worldNotes.some(({ kind }) => kind === 'disk-full')) return [...draftProposal(c), draftCrash(c, actor, 'disk-full')];
  switch (happening.kind) {
    case 'input':
      return [...draftInput(c, happening.input), { actions: claimAttempt(c) }, ...draftProposal(c), ...draftFurtherSend(c)];
    case 'timer':
      return [...draftTimeout(c), { actions: claimAttempt(c) }, ...draftProposal(c)];
    case 'deliver':
      return [...draftDelivery(c, happening.flight), ...draftProposal(c)];
    case 'lose':
      return draftLoss(c, happening.flight, happening.why);
    default:
      return draftFailedSync(c);
  }
}
