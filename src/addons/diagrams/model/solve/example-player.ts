// Plays the steps of an example on the engine, with directed attempts and delivery by hand (rule V5). After each request, an `expect` line
// compares the acceptor with the solver's result.
import { appendAt, majorityOf, phrase, spellNode, type NodeId } from '../../../../base/index.ts';
import { BARE_VALUE_KEY, spellBallot } from '../../../../consensus/index.ts';
import type { AnyInFlightMessage } from '../../../../core/sim/index.ts';
import type { ActorIndex, BallotIndex } from '../sequence.ts';
import { nodeOfActor, type ClusterPlan } from './cluster-plan.ts';
import {
  isMessageStep,
  isReply,
  isRequest,
  isReusedBallot,
  envelopeKeyOf,
  listAcceptors,
  listGranted,
  NO_BALLOT_INDEX,
  phaseOf,
  replyTo,
  type Envelope,
  type Example,
  type ExampleStep,
  type FaultStep,
  type MessageStep,
  type Reaction,
} from './example.ts';
import { LiveScenario, PlaybackError } from './live-scenario.ts';
import { nameActors } from './wording.ts';

/** Whether the step belongs to the same phase of the same ballot as the message. */
const isSamePhase = (step: ExampleStep | undefined, envelope: Envelope): step is MessageStep =>
  step !== undefined && isMessageStep(step) && step.envelope.ballot === envelope.ballot && phaseOf(step.envelope) === phaseOf(envelope);

const toWord = (value: string): string => value.replace(/\s+/g, '_');

/** Writes the scenario that plays a solved sequence of messages on the engine. Mutable. */
export class ExamplePlayer {
  readonly notes = new Set<string>();
  /** The proposer that is acting. After a `PlaybackError`, a separate node for it may help. */
  activeProposer: ActorIndex | null = null;
  private readonly example: Example;
  private readonly plan: ClusterPlan;
  private readonly scenario: LiveScenario;
  /** The steps that are still to be played. */
  private remaining: ExampleStep[];
  /** The messages in flight by key, oldest first. */
  private readonly flights = new Map<string, AnyInFlightMessage[]>();
  /** The replies without a step of their own, which arrive when their phase is interrupted or ends. */
  private dueReplies: Envelope[] = [];
  private readonly currentAttempts = new Map<NodeId, BallotIndex>();
  /** The ballots whose proposer is an acceptor, and has promised the ballot before or without the step for it. */
  private readonly earlyPromises = new Set<BallotIndex>();
  private readonly crashed = new Set<NodeId>();
  /** The nodes with records that their next crash loses. */
  private readonly unsynced = new Set<NodeId>();

  constructor(example: Example, plan: ClusterPlan) {
    const count = (role: string): number => plan.nodes.filter((node) => node.role === role).length;
    const cluster = `cluster ${count('acceptor')} exact one-value=yes proposers=${count('proposer')} learners=${count('learner')} by-hand=yes`;
    this.example = example;
    this.plan = plan;
    this.scenario = new LiveScenario(example.ruleSwitch === null ? cluster : `${cluster} break=${example.ruleSwitch}`, plan.nodes.length);
    this.remaining = [...example.steps];
  }

  /**
   * Returns the lines of the scenario, from `cluster` on.
   * @throws PlaybackError
   */
  play(): readonly string[] {
    if (this.example.ruleSwitch !== null) this.scenario.write('go on');
    for (let step = this.remaining[0]; step !== undefined; step = this.remaining[0]) {
      this.deliverDueReplies((reply) => !isSamePhase(step, reply));
      if (!isMessageStep(step)) this.playFault(step);
      else if (step.kind === 'send') this.send(this.listMulticast(step));
      else this.playArrival(step);
    }
    this.deliverDueReplies(() => true);
    this.expectChosenValue();
    this.noteAutomaticMessages();
    return this.scenario.lines;
  }

  private playFault({ kind, actor }: FaultStep): void {
    const node = nodeOfActor(this.plan, actor);
    this.remaining.shift();
    if (kind === 'skip-sync') return this.skipSync(node);
    if (kind === 'crash') {
      this.finishAttempt(node);
      this.crashed.add(node);
    } else if (kind === 'restart') this.crashed.delete(node);
    const losesRecords = kind === 'crash' && this.unsynced.delete(node);
    this.scenario.writeAndSync(`${kind} ${spellNode(node)}${losesRecords ? ' keeping 0' : ''}`);
  }

  private skipSync(node: NodeId): void {
    if (this.example.ruleSwitch === 'retry-fsync') this.scenario.write(`fail-sync ${spellNode(node)}`);
    else if (!this.unsynced.has(node)) this.scenario.write(`stall ${spellNode(node)} 10s`);
    this.unsynced.add(node);
  }

  /** A text draws a multicast as one arrow after another, sometimes with the replies in between. */
  private listMulticast({ envelope }: MessageStep): MessageStep[] {
    const sends: MessageStep[] = [];
    for (const step of this.remaining) {
      if (!isSamePhase(step, envelope)) break;
      if (step.kind !== 'send') continue;
      if (step.envelope.from !== envelope.from || sends.some((other) => other.envelope.to === step.envelope.to)) break;
      sends.push(step);
    }
    return sends;
  }

  /** Sends one message to several receivers. */
  private send(steps: readonly MessageStep[]): void {
    const { envelope } = steps[0]!;
    const sender = this.senderOf(envelope);
    this.remaining = this.remaining.filter((step) => !steps.includes(step as MessageStep));
    const receivers = steps.map((step) => this.receiverOf(step.envelope));
    const others = receivers.filter((node) => node !== sender);
    if (envelope.type === 'Prepare') this.sendPrepare(envelope, receivers);
    else if (envelope.type === 'Accept') this.sendAccept(envelope, others);
    else if (!this.learnDecision(sender))
      this.notes.add(`The run omits a Decided of ${nameActors(this.example, envelope.from)}, which has not learned the decision there.`);
    else if (others.length > 0) this.writeSend(envelope, others);
  }

  private sendPrepare(envelope: Envelope, receivers: readonly NodeId[]): void {
    const { ballot, from } = envelope;
    const { node, round } = this.plan.ballots.get(ballot)!;
    if (this.currentAttempts.get(node) !== ballot) {
      this.finishAttempt(node);
      this.activeProposer = from;
      this.currentAttempts.set(node, ballot);
      if (this.plan.nodes[node - 1]!.role === 'acceptor') this.earlyPromises.add(ballot);
      if (isReusedBallot(this.example, ballot + 1)) this.skipSync(node);
      // With skip-phase-1, `propose` sends nothing, but needs a receiver to be directed.
      const to = (receivers.length > 0 ? receivers : [1]).map(spellNode).join(' ');
      this.track(
        envelope,
        this.scenario.writeAndSync(`propose ${spellNode(node)} ${toWord(this.plan.wantedValues.get(ballot)!)} ballot ${round} to ${to}`),
      );
      if (this.example.ruleSwitch !== 'skip-phase-1') return;
    }
    if (receivers.some((receiver) => receiver !== node)) this.writeSend(envelope, receivers);
  }

  /** The engine handles a server's own Accept as it is sent. It joins the multicast if it arrives before anything else happens. */
  private sendAccept(envelope: Envelope, others: readonly NodeId[]): void {
    const { ballot } = envelope;
    const node = this.senderOf(envelope);
    if (this.example.ruleSwitch === 'skip-phase-1') this.sendPrepare({ ...envelope, type: 'Prepare' }, []);
    this.requireAttempt(envelope);
    const end = this.remaining.findIndex((step) => !isSamePhase(step, envelope));
    const phase = this.remaining.slice(0, end < 0 ? undefined : end).filter(isMessageStep);
    const own = phase.find((step) => step.reaction !== undefined && this.receiverOf(step.envelope) === node);
    this.remaining = this.remaining.filter((step) => step !== own);
    if (own !== undefined || others.length > 0) this.writeSend(envelope, own === undefined ? others : [node, ...others]);
    if (others.length > 0) this.scenario.write(`expect in flight ${others.length} Accept ${this.printVote(ballot)}`);
    if (own !== undefined) this.expectState(node, own.reaction!);
  }

  private writeSend(envelope: Envelope, receivers: readonly NodeId[]): void {
    const to = receivers.map(spellNode).join(' ');
    this.track(envelope, this.scenario.writeAndSync(`send ${envelope.type} ${spellNode(this.senderOf(envelope))} to ${to}`));
  }

  private requireAttempt(envelope: Envelope): void {
    this.activeProposer = envelope.from;
    if (this.currentAttempts.get(this.senderOf(envelope)) !== envelope.ballot) throw new PlaybackError('The attempt has ended.');
  }

  /** A node sends nothing for an attempt that has ended, so the requests that arrive later must leave now. */
  private finishAttempt(node: NodeId): void {
    const ballot = this.currentAttempts.get(node);
    for (const type of ['Prepare', 'Accept'])
      for (;;) {
        const sends = this.remaining
          .filter(isMessageStep)
          .filter(({ kind, envelope }) => kind === 'send' && envelope.type === type && envelope.ballot === ballot);
        if (sends.length === 0) break;
        this.send(sends.filter((step) => sends.find(({ envelope }) => envelope.to === step.envelope.to) === step));
      }
    this.currentAttempts.delete(node);
  }

  private playArrival(step: MessageStep): void {
    const { kind, envelope, reaction } = step;
    const receiver = this.receiverOf(envelope);
    if (receiver === this.senderOf(envelope)) return this.playOwnMessage(step);
    if (reaction !== undefined && envelope.ballot > (this.currentAttempts.get(receiver) ?? Infinity)) this.finishAttempt(receiver);
    this.remaining.shift();
    const flight = this.takeFlight(envelope);
    if (flight === undefined) return this.skipUnsentMessage(envelope);
    if (kind === 'drop') return this.scenario.drop(flight);
    this.track(envelope, this.scenario.deliver(flight));
    if (reaction === undefined) return;
    this.activeProposer = envelope.to;
    this.expectState(receiver, reaction);
    if (!reaction.deliversReply) return;
    const reply = replyTo(envelope, reaction.isRejected);
    const { ballots, ruleSwitch } = this.example;
    // With adopt-any-vote, a proposer adopts the first vote that it hears of.
    if (ruleSwitch === 'adopt-any-vote' && ballots[reaction.voted]?.value === ballots[envelope.ballot]!.value)
      this.dueReplies.unshift(reply);
    else this.dueReplies.push(reply);
  }

  /** A server's messages to itself do not cross the network. */
  private playOwnMessage({ kind, envelope, reaction }: MessageStep): void {
    if (reaction !== undefined && envelope.type === 'Accept') return this.sendAccept(envelope, []);
    this.remaining.shift();
    this.activeProposer = envelope.from;
    if (kind === 'drop' && envelope.type !== 'Decided') throw new PlaybackError('A message to the sender itself cannot be lost.');
    if (reaction === undefined) return;
    this.requireAttempt(envelope);
    if (!this.earlyPromises.delete(envelope.ballot)) throw new PlaybackError('A server promises its own ballot only once.');
    this.expectState(this.receiverOf(envelope), reaction);
  }

  private skipUnsentMessage({ type, ballot, to }: Envelope): void {
    if (type === 'Decided') return;
    const isBystander = this.example.ballots[ballot]!.proposer !== to && this.example.actors[to]!.role !== 'learner';
    if (type !== 'Accepted' || !isBystander) throw new PlaybackError(`No ${type} is in flight.`);
    this.notes.add('Synod’s acceptors send Accepted only to the proposer and to separate learners, so the run omits the other copies.');
  }

  /** Records the messages that sending or delivering `cause` has put in flight. */
  private track(cause: Envelope, flights: readonly AnyInFlightMessage[]): void {
    for (const flight of flights) {
      const type = flight.message.type as Envelope['type'];
      const route = { ballot: cause.ballot, from: this.plan.nodes[flight.from - 1]!.actor, to: this.plan.nodes[flight.to - 1]!.actor };
      appendAt(this.flights, envelopeKeyOf(type === 'Reject' ? replyTo(cause, true) : { ...route, type }), flight);
    }
  }

  /** Leaves a duplicate in flight if a later step needs the message before it is sent again. */
  private takeFlight(envelope: Envelope): AnyInFlightMessage | undefined {
    const key = envelopeKeyOf(envelope);
    const queue = this.flights.get(key) ?? [];
    const resends = ({ kind, envelope: other, reaction }: MessageStep): boolean =>
      (kind === 'send' && envelopeKeyOf(other) === key) ||
      (reaction !== undefined && envelopeKeyOf({ ...replyTo(other, reaction.isRejected), to: envelope.to }) === key);
    const next = this.remaining.filter(isMessageStep).find((step) => resends(step) || envelopeKeyOf(step.envelope) === key);
    if (queue.length === 1 && next !== undefined && !resends(next)) queue.push(this.scenario.duplicate(queue[0]!));
    return queue.shift();
  }

  private deliverDueReplies(isDue: (reply: Envelope) => boolean): void {
    const due = this.dueReplies.filter((reply) => isDue(reply) && !this.crashed.has(this.receiverOf(reply)));
    this.dueReplies = this.dueReplies.filter((reply) => !due.includes(reply));
    for (const reply of due) this.deliverIfInFlight(reply);
  }

  private deliverIfInFlight(envelope: Envelope): void {
    const flight = this.takeFlight(envelope);
    if (flight !== undefined) this.scenario.deliver(flight);
  }

  /** Delivers the omitted messages from which the node learns the decision. Returns false if there are none. */
  private learnDecision(node: NodeId): boolean {
    if (this.crashed.has(node)) return false;
    if (this.collectVotes(node)) return true;
    const informant = this.plan.nodes.findIndex((_, i) => !this.crashed.has(i + 1) && this.collectVotes(i + 1)) + 1;
    if (informant === 0) return false;
    this.scenario.deliver(this.scenario.write(`send Decided ${spellNode(informant)} to ${spellNode(node)}`)[0]!);
    this.notes.add(`In the run, ${nameActors(this.example, this.plan.nodes[node - 1]!.actor)} receives a Decided before it sends one.`);
    return true;
  }

  /** Delivers the Accepted messages that have no step, until the node knows the decision. Returns whether it does. */
  private collectVotes(node: NodeId): boolean {
    const scheduled = new Set(this.remaining.filter(isMessageStep).map(({ envelope }) => envelopeKeyOf(envelope)));
    for (const ballot of [...this.plan.ballots.keys()].reverse())
      for (const from of listAcceptors(this.example)) {
        const vote = { type: 'Accepted', ballot, from, to: this.plan.nodes[node - 1]!.actor } as const;
        if (this.receiverOf(vote) === node && !scheduled.has(envelopeKeyOf(vote)) && !this.scenario.knowsDecision(node))
          this.deliverIfInFlight(vote);
      }
    return this.scenario.knowsDecision(node);
  }

  private expectState(node: NodeId, { promised, voted }: Reaction): void {
    const isVoteOnDisk = voted !== NO_BALLOT_INDEX && !this.unsynced.has(node) && this.example.ruleSwitch !== 'forget-vote-ballot';
    const conditions = [
      ...(promised === NO_BALLOT_INDEX ? [] : [`promised ${spellBallot(this.plan.ballots.get(promised)!)} on ${spellNode(node)}`]),
      ...(isVoteOnDisk ? [`synced 1 ${this.printVote(voted)} on ${spellNode(node)}`] : []),
    ];
    this.scenario.write(`expect ${conditions.join(' and ')}`);
  }

  private expectChosenValue(): void {
    const { example } = this;
    const chosen = example.ballots.find(
      (_, ballot) => listGranted(example, 'Accept', ballot).length >= majorityOf(listAcceptors(example).length),
    );
    if (chosen !== undefined && example.ruleSwitch === null)
      this.scenario.write(`expect chosen 1 ${BARE_VALUE_KEY}=${toWord(chosen.value!)} in fact`);
  }

  private noteAutomaticMessages(): void {
    const servers = new Set(Array.from(this.earlyPromises, (ballot) => this.example.ballots[ballot]!.proposer));
    if (servers.size > 0)
      this.notes.add(
        `In the run, a server that proposes (${nameActors(this.example, ...servers)}) also promises its own ${phrase('ballot')}.`,
      );
    if ([...this.flights.values()].flat().length > 0)
      this.notes.add('Messages whose arrival the text does not show or need stay in flight.');
  }

  private printVote(ballot: BallotIndex): string {
    return `${spellBallot(this.plan.ballots.get(ballot)!)} ${BARE_VALUE_KEY}=${toWord(this.example.ballots[ballot]!.value!)}`;
  }

  private senderOf(envelope: Envelope): NodeId {
    return isRequest(envelope) ? this.plan.ballots.get(envelope.ballot)!.node : nodeOfActor(this.plan, envelope.from);
  }

  private receiverOf(envelope: Envelope): NodeId {
    const isForProposer = isReply(envelope) && this.example.ballots[envelope.ballot]!.proposer === envelope.to;
    return isForProposer ? this.plan.ballots.get(envelope.ballot)!.node : nodeOfActor(this.plan, envelope.to);
  }
}
