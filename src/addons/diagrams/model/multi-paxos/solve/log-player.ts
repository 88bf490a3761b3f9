// Plays a legal Multi-Paxos diagram on the engine, and checks each proposal and each chosen entry against the diagram.
import { formatWordList, spellNode } from '../../../../../base/index.ts';
import { sameBallot, spellBallot } from '../../../../../consensus/index.ts';
import type { AnyInFlightMessage } from '../../../../../core/sim/index.ts';
import { messageBallotOf } from '../../../../../core/sim/messages/table.ts';
import { NO_OP_KEYWORD } from '../../../../../core/syntax/token-reader.ts';
import type { ActorIndex, BallotIndex } from '../../sequence.ts';
import { LiveScenario, PlaybackError } from '../../solve/live-scenario.ts';
import { nameActors } from '../../solve/wording.ts';
import { describeLogMessage, nameSlot } from '../describe-log-sequence.ts';
import {
  isMessage,
  isSameExchange,
  listGrants,
  listMessages,
  type LogEvent,
  type LogMessageEvent,
  type RequestEvent,
} from '../log-sequence.ts';
import { toCommand, toRunSlot, type LogPlan } from './log-plan.ts';
import { nameEntry } from './objection.ts';
import type { SlotProposal, VotingHistory } from './voting-history.ts';

/** Only the diagram's arrows deliver messages, and every timer is as long as it can be. */
const OPTIONS =
  'exact by-hand=yes election=lazy timeout=10s heartbeat=5s resend=10s catch-up=10s client-timeout=60s check-quorum=no window=64 alpha=64 checkpoint=0';

type SentEvent = LogMessageEvent<'Prepare' | 'Promise' | 'Accept' | 'Accepted' | 'Reject'>;

function printBallot(plan: LogPlan, ballot: BallotIndex | null): string {
  const { round, node } = plan.ballotOf(ballot);
  return spellBallot({ round, node });
}

function printSetup({ log, acceptors }: VotingHistory, plan: LogPlan): string {
  const holds = acceptors.flatMap((actor) => {
    const votes = log.earlierVotes.filter(({ acceptor }) => acceptor === actor);
    const voted = votes.map(({ slot, ballot, value }) => `voted ${toRunSlot(plan, slot)} ${printBallot(plan, ballot)} ${toCommand(value)}`);
    const clauses = plan.chosenPrefix === 0 ? voted : [`checkpoint ${plan.chosenPrefix}`, ...voted];
    return clauses.length === 0 ? [] : `holds ${spellNode(actor + 1)} ${clauses.join(', ')}`;
  });
  return [`cluster ${acceptors.length} ${OPTIONS}`, ...holds].join('\n');
}

/** Mutable. Its constructor and `play` throw `PlaybackError`. */
export class LogPlayer {
  /** The line that is being played. */
  line = 0;
  readonly notes = new Set<string>();
  /** The drawn proposals in slots that their leader knows to be chosen. */
  readonly omittedProposals = new Set<SlotProposal>();
  private readonly history: VotingHistory;
  private readonly plan: LogPlan;
  private readonly scenario: LiveScenario;
  private readonly startedBallots = new Set<BallotIndex>();
  private readonly madeProposals = new Set<SlotProposal>();

  constructor(history: VotingHistory, plan: LogPlan) {
    this.history = history;
    this.plan = plan;
    this.scenario = new LiveScenario(printSetup(history, plan), plan.nodeCount);
  }

  play(events: readonly LogEvent[], isPartial: boolean): string[] {
    const { history, scenario } = this;
    for (let count = history.acceptors.length; count < this.plan.nodeCount; count++) scenario.write('add-node');
    for (const [index, event] of events.entries()) {
      this.line = event.line;
      this.playEvent(event, events.slice(index + 1));
    }
    const accepts = listMessages(events, 'Accept');
    if (!isPartial && listMessages(events, 'Accepted').length === 0)
      this.deliverOmittedReplies(accepts.filter(({ message }) => message.ballot === accepts.at(-1)!.message.ballot));
    this.checkChosenEntries();
    this.noteUndrawnProposals();
    return scenario.lines;
  }

  private playEvent(event: LogEvent, later: readonly LogEvent[]): void {
    const accepts = listMessages(this.history.log.events, 'Accept');
    if ('actor' in event && event.actor < this.plan.nodeCount) this.scenario.writeAndSync(`${event.kind} ${spellNode(event.actor + 1)}`);
    if (isMessage(event, 'Decided')) {
      this.notes.add('Synod has no Commit message. Its followers learn from the next Accept or heartbeat that an entry is chosen.');
      if (!this.scenario.holds(`chosen ${toRunSlot(this.plan, event.message.slot)} on ${spellNode(event.from + 1)}`))
        this.deliverOmittedReplies(accepts.filter(({ from, message }) => from === event.from && message.slot === event.message.slot));
    }
    if (isMessage(event, 'Prepare')) this.startElection(event);
    if (isMessage(event, 'Accept')) this.propose(event);
    if (isMessage(event, 'Accept', 'Accepted') && this.isOmitted(event)) return;
    if (isMessage(event, 'Prepare', 'Promise', 'Accept', 'Accepted', 'Reject')) this.transmit(event, later);
  }

  private isOmitted({ message }: LogMessageEvent<'Accept' | 'Accepted'>): boolean {
    return this.omittedProposals.has(this.history.findProposal(message.ballot, message.slot)!);
  }

  private startElection({ from, message }: LogMessageEvent<'Prepare'>): void {
    if (this.startedBallots.has(message.ballot)) return;
    this.startedBallots.add(message.ballot);
    if (this.scenario.holds(`leader ${spellNode(from + 1)}`))
      throw new PlaybackError('Synod’s leader starts no election while it still leads.');
    const role = this.history.acceptors.includes(from) ? '' : ' as proposer';
    this.scenario.writeAndSync(`timeout ${spellNode(from + 1)} ballot ${this.plan.ballotOf(message.ballot).round}${role}`);
  }

  private propose({ from, message }: LogMessageEvent<'Accept'>): void {
    const { history, plan, scenario } = this;
    const proposal = history.findProposal(message.ballot, message.slot)!;
    if (this.madeProposals.has(proposal)) return;
    this.madeProposals.add(proposal);
    const ballot = printBallot(plan, message.ballot);
    if (!scenario.holds(`ballot ${ballot}`))
      this.deliverOmittedReplies(listMessages(history.log.events, 'Prepare').filter((each) => each.message.ballot === message.ballot));
    this.letLeaderCatchUp(from + 1);
    this.makeProposal(from, proposal);
  }

  private makeProposal(leader: ActorIndex, proposal: SlotProposal): void {
    const { history, plan, scenario } = this;
    const { log } = history;
    const name = nameActors(log, leader);
    const slot = toRunSlot(plan, proposal.slot);
    const ballot = printBallot(plan, proposal.ballot);
    const command = toCommand(proposal.value);
    const hasProposed = (entry = ''): boolean => scenario.holds(`voted ${slot} ${ballot} ${entry} on ${spellNode(leader + 1)}`);
    const toError = (reason: string): PlaybackError => new PlaybackError(`${name} does not propose ${nameEntry(log, proposal)}${reason}.`);
    if (hasProposed(command)) return;
    if (!scenario.holds(`ballot ${ballot}`)) throw toError(', because it is not the leader at that point of the run');
    if (hasProposed(NO_OP_KEYWORD)) throw toError(', because it has filled that slot with a no-op');
    if (hasProposed()) throw toError(', because it has adopted another value from its first majority of promises');
    if (scenario.holds(`chosen ${slot} ${command} on ${spellNode(leader + 1)}`)) {
      this.omittedProposals.add(proposal);
      this.notes.add(
        `The run omits the proposal on line ${proposal.line} and its replies, because ${name} knows that ${nameSlot(log, proposal.slot)} is chosen.`,
      );
      return;
    }
    if (command === NO_OP_KEYWORD) throw toError(', because Synod’s leader proposes a no-op only in a gap');
    const earlierIds = new Set(scenario.listFlights().map(({ id }) => id));
    for (const request of scenario.write(`command ${command} to ${spellNode(leader + 1)}`)) scenario.awaitArrival(request);
    if (hasProposed(command)) return;
    const usesOtherSlot = scenario.listFlights().some(({ id, message }) => !earlierIds.has(id) && message.type === 'Accept');
    throw toError(usesOtherSlot ? ', because Synod’s leader gives a command the next free slot' : '');
  }

  /** A new leader fetches the slots that a Promise calls chosen (rule L2). */
  private letLeaderCatchUp(leader: number): void {
    const request = this.listDeliverable().find(({ from, message }) => from === leader && message.type === 'CatchUpRequest');
    if (request === undefined) return;
    const replies = this.scenario
      .deliver(request)
      .filter(({ message }) => message.type === 'CatchUpReply' || message.type === 'InstallCheckpoint');
    for (const reply of replies) this.scenario.deliver(reply);
    this.notes.add('A new leader also fetches the chosen entries that it lacks.');
    // The entries after a checkpoint need another request.
    if (replies.some(({ message }) => message.type === 'InstallCheckpoint')) this.letLeaderCatchUp(leader);
  }

  private listDeliverable(): AnyInFlightMessage[] {
    return this.scenario.listFlights().filter(({ to, waits }) => waits === true && this.scenario.holds(`up ${spellNode(to)}`));
  }

  private findFlight(
    { from, to, message }: SentEvent,
    type = message.type,
    flights = this.scenario.listFlights(),
  ): AnyInFlightMessage | undefined {
    return flights.find(
      (flight) =>
        flight.from === from + 1 &&
        flight.to === to + 1 &&
        flight.message.type === type &&
        sameBallot(messageBallotOf(flight.message)!, this.plan.ballotOf(message.ballot)) &&
        (!('slot' in message) || ('slot' in flight.message && flight.message.slot === toRunSlot(this.plan, message.slot))),
    );
  }

  private transmit(event: SentEvent, later: readonly LogEvent[]): void {
    const { scenario, history } = this;
    const { from, to, delivery, message } = event;
    if (from === to || delivery === 'delayed' || to >= this.plan.nodeCount) return;
    const flight = this.findFlight(event);
    if (flight === undefined) {
      if (delivery === 'lost') return;
      const label = describeLogMessage(history.log, message);
      if (isMessage(event, 'Prepare', 'Accept')) throw new PlaybackError(`It has no ${label} to deliver there.`);
      this.notes.add(`The run omits ${label} on line ${event.line}, which Synod’s acceptor does not send.`);
      return;
    }
    const isRepeated =
      isMessage(event, 'Prepare', 'Accept') &&
      listMessages(later, 'Prepare', 'Accept').some((other) => other.to === to && isSameExchange(other, event));
    if (isRepeated) {
      scenario.duplicate(flight);
      this.notes.add('A request that is sent again appears as a duplicate.');
    }
    if (delivery === 'lost') scenario.drop(flight);
    else scenario.deliver(flight);
  }

  private deliverOmittedReplies(requests: readonly RequestEvent[]): void {
    for (const request of requests.filter((each) => listGrants(this.history.log.events, each).every(({ to }) => to !== each.from))) {
      const type = request.message.type === 'Prepare' ? 'Promise' : 'Accepted';
      const reply = this.findFlight({ ...request, from: request.to, to: request.from }, type, this.listDeliverable());
      if (reply !== undefined) this.scenario.deliver(reply);
    }
  }

  private checkChosenEntries(): void {
    const { history, scenario } = this;
    for (const slot of new Set(history.proposals.map((proposal) => proposal.slot))) {
      const value = history.chosenValueOf(slot);
      const chosen = `chosen ${toRunSlot(this.plan, slot)}`;
      if (value !== undefined) scenario.write(`expect ${chosen} ${toCommand(value)} in fact`);
      else if (scenario.holds(`${chosen} in fact`))
        throw new PlaybackError(
          `With the leader’s own copy, ${nameEntry(history.log, { slot, ballot: null, value: null })} would be chosen.`,
        );
    }
  }

  private noteUndrawnProposals(): void {
    const { history, plan } = this;
    const slots = this.scenario.listFlights().flatMap(({ message }) => {
      if (message.type !== 'Accept') return [];
      const isDrawn = history.proposals.some(
        ({ slot, ballot }) => toRunSlot(plan, slot) === message.slot && sameBallot(plan.ballotOf(ballot), message.ballot),
      );
      return isDrawn ? [] : nameSlot(history.log, message.slot - plan.slotShift);
    });
    if (slots.length > 0)
      this.notes.add(`A new leader also proposes in ${formatWordList([...new Set(slots)])}. Those Accepts are not delivered.`);
  }
}
