// Gives each write that the user sends by hand a step for its Accept, a follower's fsync and its Accepted, wherever the other steps have
// none. These details are found apart from the other steps and follow those of their event, so that they change no stored position.
import { USER_CLIENT_ID, type EventNumber, type NodeId } from '../../../base/index.ts';
import { isSameCommand, clientOfSession, sameBallot, type Command, type CommandId } from '../../../consensus/index.ts';
import type { CoreClaim } from '../../claims/claim.ts';
import type { MessageRef, SlotVote, Vocabulary } from '../../claims/parts.ts';
import { countAppliedInputs } from '../../history/running-script.ts';
import { isUnsafeConfig, nodeStateReaderOf, type AnyEventRecord, type AnyWorld } from '../../sim/index.ts';
import type { Step } from '../../view/board/step.ts';
import { isOutcome } from '../detector.ts';
import { renderStep } from '../display/render-step.ts';
import { claim, commandsOf, deliveredMessages, oneFlightPerLink, protocolStepsOf, toMessageRef } from '../step-context.ts';
import type { StepSource } from '../step-index.ts';
import { NORMAL_OPERATION_EPISODE } from '../../claims/episodes.ts';

/** A proposed write that no follower has acknowledged yet. */
interface OpenWrite extends SlotVote {
  /** The leader. */
  readonly node: NodeId;
  isVoteShown: boolean;
}

interface Detail extends Pick<Step, 'event' | 'at'> {
  readonly claim: CoreClaim;
}

export class WriteDetails {
  /** The object on which the events are executed. */
  private readonly world: AnyWorld;
  private readonly details: Detail[] = [];
  /** The commands that a scenario or a demonstration has sent in the user's name. */
  private readonly scriptedCommands: CommandId[] = [];
  private openWrites: OpenWrite[] = [];

  constructor(world: AnyWorld) {
    this.world = world;
  }

  observe(record: AnyEventRecord, source: StepSource): void {
    const { happening, sent, noteActors } = record;
    if (happening.kind === 'input' && !this.isByHand(source, record.number))
      for (const { message } of sent) if (message.type === 'Request') this.scriptedCommands.push(message);
    if (noteActors !== null || this.world.nodes[record.actor - 1]?.status !== 'up') return;
    const claims = [...this.claimProposal(record), ...this.claimVote(record), ...this.claimAcknowledgment(record)];
    for (const found of claims) this.details.push({ claim: found, event: this.world.events, at: record.at });
  }

  /** Returns the steps with the details that lie before the event `end`. */
  addTo(steps: readonly Step[], end: EventNumber, vocabulary: Vocabulary): Step[] {
    const merged = [...steps];
    for (const { claim: headline, event, at } of this.details) {
      const siblings = merged.filter((step) => step.event === event);
      if (event >= end || siblings.some((step) => step.kind === headline.kind || isOutcome(step))) continue;
      const position = merged.findLastIndex((step) => step.event <= event) + 1;
      const episode = merged[position - 1]?.episode ?? NORMAL_OPERATION_EPISODE;
      const index = (siblings.at(-1)?.index ?? -1) + 1;
      merged.splice(position, 0, { ...renderStep([headline], vocabulary), episode, event, index, at, foldedInto: event });
    }
    return merged;
  }

  private isByHand({ journal, scenarioInputCount = this.world.header.scripted ?? 0 }: StepSource, event: EventNumber): boolean {
    const position = countAppliedInputs(journal, event);
    const { script } = journal[position]!;
    return position >= scenarioInputCount && (script === undefined || script.name === 'send' || script.role === 'touch');
  }

  private isUsersWrite(command: Command): boolean {
    if (clientOfSession(command.session) !== USER_CLIENT_ID || command.operation.op === 'get') return false;
    return !this.scriptedCommands.some((other) => isSameCommand(other, command));
  }

  private isUnanswered({ session, sequence }: Command): boolean {
    const client = this.world.session(session);
    return client?.sequence === sequence && client.state !== 'idle';
  }

  /** Returns the event's requests or replies for these writes, one for each link. */
  private listSent({ sent }: AnyEventRecord, writes: readonly OpenWrite[], role: 'request' | 'reply'): MessageRef[] {
    const protocol = protocolStepsOf(this.world.config);
    const flights = sent.filter(({ message }) => writes.some((write) => protocol.messageRoleIn(write, message) === role));
    return oneFlightPerLink(flights).map(toMessageRef);
  }

  private claimProposal(record: AnyEventRecord): CoreClaim[] {
    const { world } = this;
    const leader = record.actor;
    const proposals = nodeStateReaderOf(world)
      .common(record)
      .notes.filter((note) => note.kind === 'propose')
      .filter((note) => commandsOf([note]).some((c) => this.isUsersWrite(c) && (note.why === 'new' || this.isUnanswered(c))));
    const toWrite = ({ ballot, slot, entry }: SlotVote): OpenWrite => ({ node: leader, ballot, slot, entry, isVoteShown: false });
    this.openWrites.push(...proposals.map(toWrite));
    // The detector has a step for the entries that a new leader proposes again.
    const writes = proposals.filter(({ why }) => why === 'new').map(toWrite);
    if (writes.length === 0) return [];
    const messages = this.listSent(record, writes, 'request');
    const { isThrifty } = protocolStepsOf(world.config).modes(world.config);
    const isPartial = isThrifty && messages.length < world.node(leader).node.settings.members.length - 1;
    const entries = writes.map(({ slot, entry }) => ({ slot, entry }));
    const fields = { leader, ballot: writes[0]!.ballot, entries, isRecovery: false, ...(isPartial && { isPartial }), messages };
    return [claim({ record }, 'propose', fields)];
  }

  private claimVote(record: AnyEventRecord): CoreClaim[] {
    if (this.openWrites.length === 0) return [];
    const { world } = this;
    const messages = deliveredMessages({ record });
    for (const row of record.written) {
      const vote = nodeStateReaderOf(world).voteIn(row.record);
      const write = this.openWrites.find(({ slot, ballot }) => slot === vote?.slot && sameBallot(ballot, vote.ballot));
      if (write === undefined || write.isVoteShown || messages[0]?.from !== write.node) continue;
      write.isVoteShown = true;
      const { sync } = world.node(record.actor).disk;
      const waits = record.held > 0;
      const micros = waits && sync !== null && sync.upTo >= row.lsn ? sync.dueAt - world.now : null;
      return [claim({ record }, 'vote', { ...vote!, node: record.actor, waits, micros, messages })];
    }
    return [];
  }

  private claimAcknowledgment(record: AnyEventRecord): CoreClaim[] {
    if (this.openWrites.length === 0) return [];
    const [message] = this.listSent(record, this.openWrites, 'reply');
    if (message === undefined) return [];
    this.openWrites = this.openWrites.filter((write) => this.listSent(record, [write], 'reply').length === 0);
    // A reply that waits for no sync leaves in the step of the vote. With an unsafe setting, a sync may not have stored the entry.
    return record.happening.kind === 'sync' && !isUnsafeConfig(this.world.config)
      ? [claim({ record }, 'acknowledgment-sent', { message })]
      : [];
  }
}
