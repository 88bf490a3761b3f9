// Executes a sequence symbolically. Before each line, every request that the text omits may arrive, and each line adds constraints. The
// models of the resulting circuit are the legal completions, which docs/development/diagrams.md defines.
import { majorityOf } from '../../../../base/index.ts';
import type { ActorIndex, BallotIndex, FaultEvent, SequenceMessage } from '../sequence.ts';
import type { Circuit } from './circuit.ts';
import {
  isReply,
  isRequest,
  envelopeKeyOf,
  listAcceptors,
  replyTo,
  type Envelope,
  type ExampleStep,
  type ModeledSwitch,
  type RequestType,
} from './example.ts';
import {
  listOptionalRequests,
  type DelayableRequest,
  type OptionalRequest,
  type PendingRequest,
  type RequestAllowance,
} from './pending-requests.ts';
import { isMessageStatement, type MessageStatement, type CompletionProblem, type Statement } from './problem.ts';
import { FALSE, not, TRUE, type Literal } from './sat-solver.ts';
import { SymbolicAcceptor, type SymbolicReaction } from './symbolic-acceptor.ts';
import { forgetVoteBallot, SymbolicDisks } from './symbolic-disks.ts';

export interface CompletionRules {
  readonly allowance: RequestAllowance;
  /** Whether a request may arrive later than its arrow. */
  readonly delaysRequests: boolean;
  /** If set, an added request cannot be the only reason why a drawn request is rejected without a drawn Reject. */
  readonly keepsDrawnRequests?: boolean;
  readonly ruleSwitch: ModeledSwitch | null;
}

interface SymbolicStep {
  readonly step: ExampleStep;
  readonly happens: Literal;
  readonly reaction?: SymbolicReaction;
}

interface Attempt {
  /** One literal for each value of the text, and a last one for any other value. */
  readonly value: readonly Literal[];
  /** Whether the proposer uses each acceptor's promise. */
  readonly usesPromise: ReadonlyMap<ActorIndex, Literal>;
  /** By acceptor: the earlier ballot whose promise the proposer counts instead. */
  readonly oldPromises: Map<ActorIndex, BallotIndex>;
  hasValue: Literal;
  /** By ballot: whether the proposer adopts the vote of that ballot. Set after the last statement. */
  adopts: readonly Literal[];
  /** The acceptors whose promises the text delivers before its first Accept. Null until that Accept. */
  shownPromisers: readonly ActorIndex[] | null;
  wanted: string | null;
}

/** Mutable until its constructor returns. */
export class SymbolicRun {
  readonly problem: CompletionProblem;
  readonly rules: CompletionRules;
  readonly circuit: Circuit;
  readonly steps: SymbolicStep[] = [];
  /** By ballot. */
  readonly attempts: readonly Attempt[];
  readonly optionalRequests: readonly OptionalRequest[];
  readonly delayableRequests: DelayableRequest[] = [];
  /** For each delivery that may be lost: whether it is. */
  readonly losses: Literal[] = [];
  /** Ordered by ballot and phase. */
  private pendingRequests: readonly PendingRequest[];
  private readonly acceptors: ReadonlyMap<ActorIndex, SymbolicAcceptor>;
  private readonly disks: SymbolicDisks;
  /** The ballot of each proposer's latest Prepare. */
  private readonly currentBallots = new Map<ActorIndex, BallotIndex>();
  private readonly quorumSize: number;
  private readonly crashed = new Set<ActorIndex>();
  /** The keys of the messages that the text has delivered so far. */
  private readonly delivered = new Set<string>();
  /** The actors that have received a Decided. */
  private readonly informed = new Set<ActorIndex>();
  /** The highest ballot in the messages that each actor has sent or received so far. */
  private readonly highestDrawnBallots = new Map<ActorIndex, BallotIndex>();
  private readonly wantedValues = new Map<ActorIndex, string>();

  constructor(problem: CompletionProblem, rules: CompletionRules, circuit: Circuit) {
    const acceptors = listAcceptors(problem);
    this.problem = problem;
    this.rules = rules;
    this.circuit = circuit;
    this.acceptors = new Map(acceptors.map((actor) => [actor, new SymbolicAcceptor(circuit, problem.ballots.length, rules.ruleSwitch)]));
    this.disks = new SymbolicDisks(circuit, rules.ruleSwitch);
    this.quorumSize = Math.max(1, majorityOf(acceptors.length) - Number(rules.ruleSwitch === 'small-quorum'));
    this.attempts = problem.ballots.map(() => ({
      value: circuit.addChoice(problem.values.length + 1),
      usesPromise: new Map(acceptors.map((actor) => [actor, circuit.addVariable()])),
      oldPromises: new Map(),
      hasValue: FALSE,
      adopts: [],
      shownPromisers: null,
      wanted: null,
    }));
    this.optionalRequests = listOptionalRequests(problem, rules.allowance);
    this.pendingRequests = this.optionalRequests;
    for (const [i, statement] of problem.statements.entries()) {
      if (i === 0 || this.dependsOnRequests(statement)) this.offerRequests(i === 0);
      this.execute(statement);
    }
    for (const request of this.pendingRequests) if (request.line !== undefined) this.offerRequest(request, TRUE);
    for (const ballot of problem.ballots.keys()) this.constrainValue(ballot);
  }

  promiseOf(acceptor: ActorIndex, ballot: BallotIndex): Envelope {
    return { type: 'Promise', ballot, from: acceptor, to: this.problem.ballots[ballot]!.proposer };
  }

  isShown(envelope: Envelope): boolean {
    return this.problem.shown.has(envelopeKeyOf(envelope));
  }

  /** False if an added request has the same effect after the statement as before it. */
  private dependsOnRequests(statement: Statement): boolean {
    if (!isMessageStatement(statement)) return statement.kind !== 'want';
    return !statement.isImmediate && (statement.kind === 'send' || isRequest(statement.envelope));
  }

  /** In the order of ballots and phases, a request enables only later ones. It can also change the reply to an earlier one. */
  private offerRequests(isStart: boolean): void {
    const offeredBallots = new Set<BallotIndex>();
    const earlier: PendingRequest[] = [];
    for (const request of this.pendingRequests) {
      const { type, ballot, from, to } = request.envelope;
      if (this.problem.ballots[ballot]!.origin === 'vote' && !isStart) continue;
      if (type === 'Accept' && this.attempts[ballot]!.hasValue !== TRUE && !offeredBallots.has(ballot) && !this.crashed.has(from)) {
        offeredBallots.add(ballot);
        this.pickValue(ballot, this.circuit.addVariable());
      }
      // A rejected request changes nothing, so it is added only to explain a Reject.
      const mayBeRejected = request.hasShownReject || request.line !== undefined;
      const happens = this.offerRequest(request, mayBeRejected ? TRUE : this.acceptors.get(to)!.wouldGrant(type, ballot));
      if (happens !== FALSE)
        for (const other of earlier.filter(({ envelope }) => envelope.to === to)) {
          const hasShownReply = other.envelope.ballot < ballot ? other.hasShownReject : this.isShown(replyTo(other.envelope, false));
          if (hasShownReply) this.offerRequest(other, happens);
        }
      earlier.push(request);
    }
  }

  /** Returns whether the request arrives now. */
  private offerRequest(request: PendingRequest, isAllowed: Literal): Literal {
    const { circuit } = this;
    const { envelope, line } = request;
    const conditions = [isAllowed, not(request.hasArrived), envelope.type === 'Accept' ? this.attempts[envelope.ballot]!.hasValue : TRUE];
    circuit.spend(conditions.length);
    if (this.crashed.has(envelope.to) || conditions.some((condition) => circuit.simplify(condition) === FALSE)) return FALSE;
    const happens = circuit.addVariable();
    for (const condition of conditions) circuit.require(not(happens), condition);
    request.hasArrived = circuit.or(request.hasArrived, happens);
    request.arrivals.push(happens);
    if (line === undefined) this.steps.push({ step: { kind: 'send', envelope }, happens });
    const step: ExampleStep = { kind: 'deliver', envelope, ...(line !== undefined && { line, isLate: true }) };
    this.steps.push({ step, happens, reaction: this.deliverRequest(envelope, happens) });
    return happens;
  }

  private execute(statement: Statement): void {
    if (isMessageStatement(statement)) this.executeMessage(statement);
    else if (statement.kind === 'want') this.wantedValues.set(statement.actor, statement.value);
    else if (statement.kind === 'chosen') this.requireChosen(statement.value, null);
    else this.executeFault(statement);
  }

  private executeFault({ kind, actor }: FaultEvent): void {
    if (kind === 'crash') this.crashed.add(actor);
    else this.crashed.delete(actor);
    if (kind === 'restart' && this.acceptors.has(actor)) this.recover(actor);
    this.steps.push({ step: { kind, actor }, happens: TRUE });
  }

  private recover(actor: ActorIndex): void {
    const acceptor = this.acceptors.get(actor)!;
    const state = this.disks.recover(actor, acceptor.getState());
    const values = this.attempts.map(({ value }) => value);
    acceptor.setState(this.rules.ruleSwitch === 'forget-vote-ballot' ? forgetVoteBallot(this.circuit, state, values) : state);
    if (this.rules.ruleSwitch !== 'amnesia') return;
    const happens = this.circuit.addVariable();
    acceptor.loseDisk(happens);
    this.steps.push({ step: { kind: 'lose-disk', actor }, happens });
  }

  /** With `count-old-promise`, a Promise counts for its receiver's current attempt. */
  private countOldPromise({ type, ballot, from, to }: Envelope, kind: MessageStatement['kind']): void {
    if (type === 'Prepare' && kind === 'send') this.currentBallots.set(from, ballot);
    const current = this.currentBallots.get(to) ?? ballot;
    if (type !== 'Promise' || kind !== 'deliver' || current <= ballot || this.delivered.has(envelopeKeyOf(this.promiseOf(from, current))))
      return;
    if (this.attempts[current]!.shownPromisers === null) this.attempts[current]!.oldPromises.set(from, ballot);
  }

  private executeMessage({ kind, envelope, message, line, isImmediate, reachesSender, mayBeLost }: MessageStatement): void {
    if (kind !== 'drop') this.recordDrawnBallot(kind === 'send' ? envelope.from : envelope.to, message);
    if (kind === 'send') this.requireSendable(envelope, message);
    if (kind === 'send' && isReply(envelope)) return this.endDelay(envelope);
    for (const request of this.optionalRequests)
      if (request.envelope.type === envelope.type && request.envelope.ballot === envelope.ballot)
        request.arrivalsBeforeSend ??= request.arrivals.length;
    if (this.rules.ruleSwitch === 'count-old-promise') this.countOldPromise(envelope, kind);
    const isDelivery = kind === 'deliver';
    if (isDelivery) this.delivered.add(envelopeKeyOf(envelope));
    if (isDelivery && envelope.type === 'Decided') this.informed.add(envelope.to);
    const deliversRequest = isDelivery && isRequest(envelope);
    const isOnTime = deliversRequest && isImmediate && this.rules.delaysRequests ? this.allowDelay(envelope, line) : TRUE;
    const isLost = mayBeLost === true ? this.circuit.addVariable() : FALSE;
    if (isLost !== FALSE) this.losses.push(isLost);
    const happens = this.circuit.and(isOnTime, not(isLost));
    const reaction = deliversRequest && { reaction: this.deliverRequest(envelope, happens) };
    this.steps.push({ step: { kind, envelope, line }, happens, ...reaction });
    if (reaction !== false && this.mustBeGranted(envelope)) this.circuit.require(isLost, reaction.reaction.isGranted);
    if (reachesSender === true) this.deliverOwnRequest({ ...envelope, to: envelope.from });
  }

  private recordDrawnBallot(actor: ActorIndex, message: SequenceMessage): void {
    if (message.type === 'Decided') return;
    const ballot = message.type === 'Reject' ? (message.promised ?? Infinity) : message.ballot;
    this.highestDrawnBallots.set(actor, Math.max(ballot, this.highestDrawnBallots.get(actor) ?? ballot));
  }

  private mustBeGranted(request: Envelope): boolean {
    const isHighest = this.highestDrawnBallots.get(request.to) === request.ballot;
    return this.rules.keepsDrawnRequests === true && isHighest && !this.isShown(replyTo(request, true));
  }

  /** Has no effect if the server has promised a higher ballot, or if the completion has added the request earlier. */
  private deliverOwnRequest(envelope: Envelope): void {
    const optional = this.optionalRequests.find((request) => envelopeKeyOf(request.envelope) === envelopeKeyOf(envelope));
    this.pendingRequests = this.pendingRequests.filter((request) => request !== optional);
    const wouldGrant = this.acceptors.get(envelope.to)!.wouldGrant(envelope.type as RequestType, envelope.ballot);
    if (this.mustBeGranted(envelope)) this.circuit.require(wouldGrant);
    const happens = this.circuit.and(wouldGrant, not(optional?.hasArrived ?? FALSE));
    this.steps.push({ step: { kind: 'send', envelope }, happens });
    const reaction = this.deliverRequest(envelope, happens);
    this.steps.push({ step: { kind: 'deliver', envelope, isOwn: true }, happens, reaction });
  }

  /** Returns whether the request arrives at its own line. */
  private allowDelay(envelope: Envelope, line: number): Literal {
    const isLate = this.circuit.addVariable();
    const request: DelayableRequest = {
      envelope: { ...envelope, type: envelope.type as RequestType },
      hasShownReject: this.isShown(replyTo(envelope, true)),
      line,
      isLate,
      hasArrived: not(isLate),
      arrivals: [],
    };
    const rank = (other: PendingRequest): number => 2 * other.envelope.ballot + Number(other.envelope.type === 'Accept');
    this.delayableRequests.push(request);
    this.pendingRequests = [...this.pendingRequests, request].sort((a, b) => rank(a) - rank(b));
    return not(isLate);
  }

  /** A reply proves that its request has arrived. Of several copies in flight, it answers the first. */
  private endDelay(reply: Envelope): void {
    const request = this.pendingRequests.find(
      ({ envelope, line }) => line !== undefined && envelopeKeyOf(replyTo(envelope, reply.type === 'Reject')) === envelopeKeyOf(reply),
    );
    if (request === undefined) return;
    this.circuit.require(request.hasArrived);
    this.pendingRequests = this.pendingRequests.filter((other) => other !== request);
  }

  private deliverRequest(envelope: Envelope, happens: Literal): SymbolicReaction {
    const acceptor = this.acceptors.get(envelope.to)!;
    const type = envelope.type as RequestType;
    if (this.isShown(replyTo(envelope, true))) acceptor.recordReject(type, envelope.ballot, happens);
    const before = acceptor.getState();
    const reaction = acceptor.receive(type, envelope.ballot, happens);
    const isUnsynced = this.disks.write(envelope.to, type, reaction.isGranted, before, reaction);
    if (isUnsynced !== FALSE) this.steps.push({ step: { kind: 'skip-sync', actor: envelope.to }, happens: isUnsynced });
    return reaction;
  }

  private requireSendable({ from, ballot }: Envelope, message: SequenceMessage): void {
    const { circuit } = this;
    if (message.type === 'Decided') return this.requireChosen(message.value, this.informed.has(from) ? null : from);
    const attempt = this.attempts[ballot]!;
    if (attempt.shownPromisers === null) attempt.wanted = this.wantedValues.get(this.problem.ballots[ballot]!.proposer) ?? null;
    if ('value' in message) circuit.require(this.hasValue(ballot, message.value));
    if (message.type === 'Prepare') return;
    if (message.type === 'Accept') {
      attempt.shownPromisers ??= [...this.acceptors.keys()].filter((actor) =>
        this.delivered.has(envelopeKeyOf(this.promiseOf(actor, ballot))),
      );
      return this.pickValue(ballot, TRUE);
    }
    const acceptor = this.acceptors.get(from)!;
    if (message.type === 'Accepted') return circuit.require(acceptor.hasVoted[ballot]!);
    if (message.type === 'Reject')
      return circuit.require(
        ...acceptor.hasRejected[message.request][ballot]!.filter((_, promised) => (message.promised ?? promised) === promised),
      );
    const { vote } = message;
    circuit.require(acceptor.hasPromised[ballot]!);
    if (vote === null) return;
    if (vote === 'none') return circuit.require(acceptor.hasReportedNoVote[ballot]!);
    // A vote without a ballot is taken for one in the promised ballot only after the text has shown that ballot's Accept.
    const fits = (voted: BallotIndex): boolean =>
      vote.ballot === null ? voted !== ballot || attempt.shownPromisers !== null : voted === vote.ballot;
    circuit.require(
      ...acceptor.hasReported[ballot]!.map((isReported, voted) =>
        fits(voted) ? circuit.and(isReported, this.hasValue(voted, vote.value)) : FALSE,
      ),
    );
  }

  private hasValue(ballot: BallotIndex, value: string | null): Literal {
    return value === null ? TRUE : this.attempts[ballot]!.value[this.problem.values.indexOf(value)]!;
  }

  /** A reply that the text shows arrives only where the text says. Any other reply may arrive as soon as it is sent. */
  private mayHaveArrived(reply: Envelope): boolean {
    const key = envelopeKeyOf(reply);
    return this.problem.excludedPromises?.has(key) !== true && (!this.isShown(reply) || this.delivered.has(key));
  }

  /** A proposer can use only the promises that have arrived when it picks its value (rule L1). */
  private pickValue(ballot: BallotIndex, happens: Literal): void {
    const attempt = this.attempts[ballot]!;
    for (const [actor, isUsed] of attempt.usesPromise) {
      const hasArrived = this.mayHaveArrived(this.promiseOf(actor, ballot)) ? this.acceptors.get(actor)!.hasPromised[ballot]! : FALSE;
      this.circuit.require(not(happens), not(isUsed), attempt.oldPromises.has(actor) ? TRUE : hasArrived);
    }
    attempt.hasValue = this.circuit.or(attempt.hasValue, happens);
  }

  /** The votes must also have reached the announcer, or the ballot's proposer, which can inform it (rule R1). */
  private requireChosen(value: string | null, announcer: ActorIndex | null): void {
    const { circuit } = this;
    const options = this.problem.ballots.flatMap(({ proposer }, ballot) =>
      (announcer === null ? [null] : [announcer, proposer]).map((to) => {
        const votes = Array.from(this.acceptors, ([from, { hasVoted }]) =>
          to === null || this.mayHaveArrived({ type: 'Accepted', ballot, from, to }) ? hasVoted[ballot]! : FALSE,
        );
        return circuit.and(circuit.atLeast(this.quorumSize, votes), this.hasValue(ballot, value));
      }),
    );
    circuit.require(...options);
  }

  /** A ballot's value needs a quorum of promises, and is that of the highest vote that they report (rules L1, L3). */
  private constrainValue(ballot: BallotIndex): void {
    const { circuit } = this;
    const { ruleSwitch } = this.rules;
    const attempt = this.attempts[ballot]!;
    if (attempt.hasValue === FALSE) return;
    if (ruleSwitch !== 'skip-phase-1')
      circuit.require(not(attempt.hasValue), circuit.atLeast(this.quorumSize, [...attempt.usesPromise.values()]));
    if (ruleSwitch === 'own-value') return;
    const reported = this.listReportedVotes(ballot, (actor) => attempt.usesPromise.get(actor)!);
    attempt.adopts = this.requireAdoption(ballot, reported, attempt.hasValue);
    // An inferred promise must not excuse a proposer that ignores a promise which the text shows.
    const inferred = [...attempt.usesPromise].filter(
      ([actor]) => !this.isShown(this.promiseOf(actor, ballot)) && actor !== this.problem.ballots[ballot]!.proposer,
    );
    const withShown = this.listReportedVotes(ballot, (actor) =>
      attempt.shownPromisers?.includes(actor) ? TRUE : attempt.usesPromise.get(actor)!,
    );
    if (attempt.shownPromisers !== null) this.requireAdoption(ballot, withShown, circuit.or(...inferred.map(([, isUsed]) => isUsed)));
  }

  /** By ballot: whether a counted promise reports that vote. A vote in the promised ballot itself comes after the choice of its value. */
  private listReportedVotes(ballot: BallotIndex, isCounted: (acceptor: ActorIndex) => Literal): Literal[] {
    const { circuit } = this;
    const { oldPromises } = this.attempts[ballot]!;
    return this.attempts.map((_, voted) =>
      voted === ballot
        ? FALSE
        : circuit.or(
            ...Array.from(this.acceptors, ([actor, { hasReported }]) =>
              circuit.and(isCounted(actor), hasReported[oldPromises.get(actor) ?? ballot]![voted]!),
            ),
          ),
    );
  }

  /** Returns, by ballot, whether that vote is adopted. */
  private requireAdoption(ballot: BallotIndex, reported: readonly Literal[], condition: Literal): Literal[] {
    const { circuit, attempts } = this;
    const adopts = reported.map((isReported, voted) => {
      const isPreferred = this.rules.ruleSwitch === 'adopt-any-vote' ? [circuit.addVariable()] : reported.slice(voted + 1).map(not);
      return circuit.and(condition, isReported, ...isPreferred);
    });
    circuit.require(not(condition), not(circuit.or(...reported)), ...adopts);
    for (const [voted, isAdopted] of adopts.entries())
      for (const [i, isValue] of attempts[voted]!.value.entries())
        circuit.require(not(isAdopted), not(isValue), attempts[ballot]!.value[i]!);
    return adopts;
  }
}
