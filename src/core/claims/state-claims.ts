// Claims about the state of a log cell, a node or a client, which the answers to "Why?" need besides those of steps.
import { formatDuration, nodeName, type ClientId, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import type { Ballot, Entry } from '../../consensus/index.ts';
import { formatClientAndVerb, formatNodeNames } from '../narration/narration-helpers.ts';
import { nameCommand, type SentCommand } from './client-claims.ts';
import {
  describeDurabilityRisks,
  inBallot,
  inSlots,
  nameBallot,
  nameOtherBallot,
  nameReceivedMessage,
  nameSlots,
  nodesAndVerb,
  sentenceCase,
  type ClientCommand,
  type MessageRef,
  type SlotEntry,
  type SlotVote,
  type DurabilityRisks,
  type Vocabulary,
} from './parts.ts';
import { nameEntry, nameOperation } from './entry-names.ts';
import { wordWait, type Wait } from './wait-claims.ts';
import { lasting, type ClaimRows } from './claim-row.ts';

/**
 * Why a leader did not keep a vote of a lower ballot. In Multi-Paxos, it proposed another entry in the slot, and its promises reported that
 * entry from a higher ballot than any vote for the old one (`outvoted`), or did not report the old entry. In Raft, it was elected without it.
 */
export type DropReason =
  | { readonly why: 'outvoted'; readonly by: SlotVote & { readonly node: NodeId } }
  | { readonly why: 'unreported'; readonly promised: readonly NodeId[] }
  | { readonly why: 'not-in-log' };

/** A node that has crashed, or stopped on a full disk, has only what its disk has. */
export interface StateClaims {
  /** The node has no vote in the slot and knows no chosen entry there. If `isTruncated`, its checkpoint covers the slot. */
  'no-entry': { node: NodeId; slot: Slot; isTruncated: boolean };
  /** This is the latest vote of each of these nodes in the slot, and none that runs has a chosen entry there. All have synced it, or none has. */
  stored: SlotVote & DurabilityRisks & { nodes: readonly NodeId[]; isSynced: boolean };
  /**
   * The node treats the entry as chosen, and has applied it or not (a witness never does). `isChosen` tells whether the node is right,
   * unless `isUncertain`.
   */
  known: SlotEntry & { node: NodeId; isApplied: boolean; isChosen: boolean; isUncertain?: true };
  /** This entry is chosen in the slot, or none is. `knownBy` are the nodes that have their memory and treat the slot as chosen. */
  outcome: { slot: Slot; entry: Entry | null; knownBy: readonly NodeId[] };
  /** The leader dropped this vote's entry in the claim's event. Another entry is chosen in the slot, or none is and that leader still leads. */
  'value-dropped': { old: SlotVote; leader: NodeId; ballot: Ballot; reason: DropReason };
  /** No node has a vote or a chosen entry in the slot. */
  unused: { slot: Slot };
  /** In this event, the Raft entry at `later` is committed in its own term, which commits the entry of an earlier term at `slot`. */
  'committed-with': { slot: Slot; later: Slot };
  /** The node handles this message, and begins to treat the slot as chosen. It does not count replies for that. */
  told: { slot: Slot; message: MessageRef };
  /** The node is up and has this role. `ballot` is its own or, on a follower, its promise or term. It believes in `leader`, unless 0. */
  role: { node: NodeId; role: 'leader' | 'candidate' | 'follower'; ballot: Ballot; leader: NodeId };
  /** See the comment on the wait's reason. */
  waiting: { node: NodeId; wait: Wait };
  /** In this event, the client sends the command in this message, for the first time or again. */
  sent: SentCommand & { isFirst: boolean };
  /** The client has sent no command. */
  'client-idle': { client: ClientId };
  /** The client has the reply to this command, which took this long. */
  replied: ClientCommand & { micros: Micros };
  /** The node handles this message, which raises its promise or term to `ballot`. */
  'promise-raised': { message: MessageRef; ballot: Ballot };
  /** These nodes treat this entry as chosen, although another entry was chosen in the slot first. */
  conflicting: SlotEntry & { nodes: readonly NodeId[] };
}

function describeDrop({ leader, ballot, reason }: StateClaims['value-dropped'], t: Vocabulary): string {
  switch (reason.why) {
    case 'outvoted':
      return `the new leader ${nodeName(leader)} found ${nameEntry(reason.by.entry)} from ${nameOtherBallot('higher', reason.by.ballot, t)} in the promise of ${nodeName(reason.by.node)}`;
    case 'unreported':
      return `no promise reported it: ${nodeName(leader)} took over ${inBallot(ballot, t)} with the promises of ${formatNodeNames(reason.promised)}`;
    case 'not-in-log':
      return `${nodeName(leader)} was elected ${inBallot(ballot, t)} without it, and a leader’s log replaces any entry that differs`;
  }
}

export const STATE_CLAIMS = {
  'no-entry': lasting('reason', 'neutral', ({ node, slot, isTruncated }, t) => ({
    text: isTruncated
      ? `The ${t.checkpoint.singular} of ${nodeName(node)} covers ${nameSlots([slot], t)}, so ${nodeName(node)} needs no entry there.`
      : `${nodeName(node)} has no entry ${inSlots([slot], t)}.`,
    nodes: [node],
    slots: [slot],
  })),
  stored: lasting('reason', 'neutral', (claim, t) => {
    const { nodes, slot, entry, ballot, isSynced } = claim;
    const doubts = describeDurabilityRisks(claim);
    const synced = doubts === '' ? 'on disk' : `and fsync has reported it as durable, but ${doubts}`;
    return {
      text: `${nodesAndVerb(nodes, 'has', 'have')} ${nameEntry(entry)} from ${nameBallot(ballot, t)} ${inSlots([slot], t)}, ${isSynced ? synced : 'but not yet on disk'}.`,
      nodes,
      slots: [slot],
    };
  }),
  known: lasting('reason', 'neutral', ({ node, slot, entry, isApplied, isChosen, isUncertain }, t) => ({
    text: `${nodeName(node)} ${isChosen ? 'knows' : isUncertain ? 'believes' : 'wrongly believes'} that ${nameEntry(entry)} is ${t.choose.participle} ${inSlots([slot], t)}, ${isApplied ? 'and has' : 'but has not'} applied it.`,
    nodes: [node],
    slots: [slot],
  })),
  outcome: lasting('reason', 'neutral', ({ slot, entry, knownBy }, t) => ({
    text:
      entry === null
        ? `Nothing is ${t.choose.participle} ${inSlots([slot], t)} yet.`
        : sentenceCase(
            `${nameEntry(entry)} is ${t.choose.participle} ${inSlots([slot], t)}, and ${knownBy.length === 0 ? 'no running node knows' : nodesAndVerb(knownBy, 'knows', 'know')} it.`,
          ),
    slots: [slot],
  })),
  'value-dropped': lasting('reason', 'built-in', (claim, t) => ({
    text: sentenceCase(`${nameEntry(claim.old.entry)} was dropped, because ${describeDrop(claim, t)}.`),
  })),
  unused: lasting('reason', 'neutral', ({ slot }, t) => ({ text: `No node has an entry ${inSlots([slot], t)}.`, slots: [slot] })),
  'committed-with': lasting('reason', 'built-in', ({ slot, later }) => ({
    text: `That commits index ${later}, and with it the entry of an earlier term at index ${slot}.`,
  })),
  told: lasting('reason', 'built-in', ({ slot, message }, t) => ({
    text: `${nodeName(message.to)} learns from the ${message.type} of ${nodeName(message.from)} that ${nameSlots([slot], t)} is ${t.choose.participle}.`,
  })),
  role: lasting('reason', 'neutral', ({ node, role, ballot, leader }, t) => {
    const named = nameBallot(ballot, t);
    const follows = `${leader === 0 ? 'is a follower without a leader' : `follows ${nodeName(leader)}`}${ballot.round === 0 ? '' : `, and has ${t.describePromiseMade(named)}`}`;
    return {
      text: `${nodeName(node)} ${role === 'follower' ? follows : `is ${role === 'leader' ? 'the' : 'a'} ${role} ${t.ballotPreposition} ${named}`}.`,
      nodes: [node],
    };
  }),
  waiting: lasting('reason', 'built-in', ({ node, wait }, t) => ({ text: wordWait(node, wait, t), nodes: [node] })),
  sent: lasting('reason', 'neutral', ({ client, operation, message, isFirst }) => ({
    text: `${formatClientAndVerb(client, 'sends', 'send')} ${nameOperation(operation)}${isFirst ? '' : ' again,'} to ${nodeName(message.to)}.`,
  })),
  'client-idle': lasting('reason', 'neutral', ({ client }) => ({
    text: `${formatClientAndVerb(client, 'has', 'have')} not sent a command yet.`,
  })),
  replied: lasting('reason', 'neutral', (claim) => ({
    text: sentenceCase(`${nameCommand(claim)} got its reply after ${formatDuration(claim.micros)}.`),
  })),
  'promise-raised': lasting('reason', 'built-in', ({ message, ballot }, t) => ({
    text: `${nodeName(message.to)} receives ${nameReceivedMessage(message)}, and has now ${t.describePromiseMade(nameBallot(ballot, t))}.`,
  })),
  conflicting: lasting('reason', 'neutral', ({ nodes, slot, entry }, t) => ({
    text: `${nodesAndVerb(nodes, 'treats', 'treat')} ${nameEntry(entry)} as ${t.choose.participle} there instead.`,
    nodes,
    slots: [slot],
  })),
} satisfies ClaimRows<StateClaims>;
