// Claims about the replication of the log: proposals, votes, choices and repairs.
import {
  capitalize,
  formatDuration,
  nodeName,
  pluralize,
  USER_CLIENT_ID,
  phrase,
  type Micros,
  type NodeId,
  type Slot,
  formatWordList,
} from '../../base/index.ts';
import { clientOfSession, type Ballot } from '../../consensus/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { MAX_NAMED_COMMANDS, nameCommand } from './client-claims.ts';
import {
  isQuorum,
  agree,
  captionEachNode,
  captionQuorum,
  describeQuorum,
  describeShortfall,
  describeDurabilityRisks,
  draw,
  inSlots,
  nameBallot,
  nameEntries,
  nameQuorum,
  nameSlots,
  nodesAndVerb,
  sentenceCase,
  slotsOf,
  wordMissingReplies,
  nameOtherBallot,
  type LossReason,
  type MessageRef,
  type MissingReply,
  type Round,
  type SlotEntry,
  type SlotVote,
  type DurabilityRisks,
  type Tally,
} from './parts.ts';
import { nameEntry } from './entry-names.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { ELECTION_EPISODE } from './episodes.ts';

export interface LogClaims {
  /**
   * The leader proposes these entries, and sends these messages with them. `isRecovery` marks those that complete an earlier log.
   * `isPartial` if the leader is thrifty, and leaves out a member.
   */
  propose: {
    leader: NodeId;
    ballot: Ballot;
    entries: readonly SlotEntry[];
    isRecovery: boolean;
    isPartial?: boolean;
    messages: readonly MessageRef[];
  };
  /** The node writes this vote. If `waits`, its reply is held until a sync, and the running sync ends in `micros`. */
  vote: SlotVote & { node: NodeId; waits: boolean; micros: Micros | null; messages: readonly MessageRef[] };
  /** The receiver refuses this Accept, because it has promised this higher ballot, and sends these replies. */
  'accept-refused': { message: MessageRef; promised: Ballot; messages: readonly MessageRef[] };
  /** A quorum has synced each of these votes, and no running node knows the first of them to be chosen. `isEarlier` if that is no news. */
  'chosen-unknown': {
    votes: readonly SlotVote[];
    isEarlier?: boolean;
    /** Set if the step's `on-disk` claim has doubts. */
    isSyncDoubtful?: true;
  };
  /** The nodes of `tally` have synced this vote, and are a quorum for its slot. */
  'on-disk': SlotVote & DurabilityRisks & { tally: Tally };
  /** The entry becomes chosen in the slot in this event. A leader has treated it as chosen before. */
  'chosen-late': SlotEntry;
  /** The entry is chosen in the slot. */
  chosen: SlotEntry;
  /**
   * The leader now treats all these entries as chosen, and did not before. `isChosen` tells whether all really are. If `replies` is not
   * null, it also applies them in this event, and sends these replies.
   */
  learned: { leader: NodeId; entries: readonly SlotEntry[]; isChosen: boolean; replies: readonly MessageRef[] | null };
  /** The round's node has handled these acknowledgments from the nodes of `tally`, which are a quorum. */
  acknowledged: Round & { tally: Tally; replies: readonly MessageRef[] };
  /** The round's node has handled acknowledgments from these nodes, which do not have that vote on disk. */
  'not-on-disk': Round & { nodes: readonly NodeId[] };
  /** The round has the replies of `tally`, which are no quorum. */
  short: Round & { tally: Tally };
  /** The round lacks the replies of these members. It may lack others, for reasons that are not established. */
  missing: Round & { missing: readonly MissingReply[] };
  /** The round has a quorum without the replies of these members. */
  'not-awaited': Round & { missing: readonly MissingReply[] };
  /** The node no longer runs this round: it has a quorum, or has left the ballot or its role, or is down. */
  'round-over': Round;
  /**
   * The nodes of `tally` are those whose reply the round has counted, or whose request or reply is in flight, is held or waits for fsync,
   * except those that are bound to another ballot or candidate before the request arrives.
   */
  prospect: Round & { tally: Tally };
  /** The proposal has a quorum, and the leader waits because it has granted these nodes a lease that it does not know to have expired. */
  'lease-wait': { leader: NodeId; slot: Slot; holders: readonly NodeId[] };
  /** The leader's lease timer fires, and the leader ends the wait of `lease-wait`. */
  'lease-expired': { leader: NodeId };
  /** The node applies these slots, and sends these replies to their clients. It knew before the event that those in `waited` are chosen. */
  applied: { node: NodeId; slots: readonly Slot[]; waited: readonly Slot[]; isCumulative?: boolean; replies: readonly MessageRef[] };
  /** The leader has just begun to treat `chosen` as chosen, and not the lower slot `open`. `isChosen` if `chosen` really is. */
  gap: { leader: NodeId; chosen: Slot; open: Slot; isChosen: boolean };
  /** `open` is the first slot that the node does not know to be chosen. */
  blocked: { node: NodeId; open: Slot };
  /** The leader sends entries for these slots some time after it proposed them. If `isRepeat`, it has sent each receiver the first before. */
  resend: { leader: NodeId; slots: readonly Slot[]; isRepeat: boolean; messages: readonly MessageRef[] };
  /** The node asks `from` for the chosen entries from `first` to `last`. `unchosen` is one of those slots that is not chosen. */
  'catch-up-request': { node: NodeId; from: NodeId; first: Slot; last: Slot; unchosen?: Slot; messages: readonly MessageRef[] };
  /** The receiver has handled this message, whose commit index is at least `slot`. `isSenderDown` if its sender is now crashed. */
  'commit-heard': { message: MessageRef; slot: Slot; isSenderDown: boolean };
  /**
   * This message, with an entry or a part of a checkpoint, did not reach its receiver. `down` takes precedence. It is the latest attempt
   * before this event, or another claim of the step is about a later one.
   */
  'entry-missed': { message: MessageRef; why: LossReason };
  /** The node is not one of the members that decide the slot, and no Accept for it was sent to the node. */
  'not-asked': { node: NodeId; slot: Slot };
  /** The node has no entry in the slot. It refused this message with that entry, because its log did not match at that time. */
  'entry-refused': { message: MessageRef; slot: Slot };
  /** The leader has truncated its log beyond the end of the node's log. */
  'needs-checkpoint': { node: NodeId; leader: NodeId };
  /** The node has this vote, from a ballot below its promise or its leader's ballot, and does not know what is chosen in the slot. */
  'vote-unconfirmed': SlotVote & { node: NodeId };
  /**
   * The node gets these entries from a message: chosen entries in Multi-Paxos, and the leader's entries in Raft. If `gap` is set, the
   * node still lacks that earlier slot. The message also has the entries of `alreadyHeld`, which the node had as votes or chosen entries.
   */
  'catch-up': { node: NodeId; gap?: Slot; alreadyHeld?: readonly Slot[]; entries: readonly SlotEntry[]; messages: readonly MessageRef[] };
  /** The node had the vote `old`, and now has the other entry `entry` in that slot, as a vote or as a chosen entry. */
  replaced: { node: NodeId; old: SlotVote; entry: SlotEntry['entry']; messages: readonly MessageRef[] };
  /** The running node has had this vote. It now has another entry in the slot, or none if `isDeleted`. */
  overwritten: { node: NodeId; old: SlotVote; isDeleted: boolean };
  /** The run has started with each of these entries on some disk. Another entry is chosen in its slot. */
  'initial-entries-lost': { lost: readonly SlotEntry[] };
  /** A Raft server deletes this many entries after one that conflicts with the leader's. */
  'suffix-deleted': { node: NodeId; count: number };
  /** The entry is not the one that is chosen in the slot, if any is. `isSafe` if no rule is switched off. */
  'not-chosen': SlotEntry & { isSafe: boolean };
  /** A Raft server refuses its leader's message, because it has no entry at `slot` (`term` is null) or one of this other term. */
  mismatch: { node: NodeId; slot: Slot; term: number | null; messages: readonly MessageRef[] };
  /** A Raft server deletes its entries in these slots, although the message conflicts with none of its entries. */
  truncated: { node: NodeId; slots: readonly Slot[]; messages: readonly MessageRef[] };
  /** A Raft server takes its entry of `term` as committed, although its leader has an entry of `leadersTerm` there. */
  'unchecked-commit': { node: NodeId; slot: Slot; term: number; leadersTerm: number; messages: readonly MessageRef[] };
}

const nameRound = ({ slot }: Round, t: Parameters<typeof nameSlots>[1]): string => (slot === null ? 'the election' : nameSlots([slot], t));

const clientsOf = (replies: readonly MessageRef[]): string => formatNodeNames([...new Set(replies.map((m) => m.to))]);

const isRead = ({ entry }: SlotEntry): boolean => entry.type === 'commands' && entry.commands.every((c) => c.operation.op === 'get');

export const LOG_CLAIMS = {
  propose: lasting('proposal', 'built-in', ({ leader, entries, isRecovery, isPartial = false, messages }, t) => {
    const slots = slotsOf(entries);
    const first = entries[0]!;
    const type = messages[0]?.type;
    const commands = entries.length === 1 && !isRecovery && first.entry.type === 'commands' ? first.entry.commands : [];
    const client = commands.length === 1 ? clientOfSession(commands[0]!.session) : USER_CLIENT_ID;
    const what = client === USER_CLIENT_ID ? nameEntries(entries) : nameCommand({ ...commands[0]!, client });
    return {
      label: type ?? 'Proposal',
      episode: (current) => (current === ELECTION_EPISODE && !isRecovery ? (entries.every(isRead) ? 'Read' : 'Write') : current),
      text: `${nodeName(leader)} ${t.proposes} ${what} ${inSlots(slots, t)}${type === undefined ? '' : `, and sends ${type}${isPartial ? ` only to ${formatNodeNames(messages.map((m) => m.to))}` : ''}`}${isRecovery && type === 'Accept' ? ` ${phrase('in:ballot')} its own ${phrase('ballot')}` : ''}.`,
      nodes: [leader],
      slots,
      messages: draw(messages, 'sent'),
    };
  }),
  vote: temporary(
    'vote',
    'built-in',
    ({ node }, now) => now.syncedRecords(node),
    ({ node, slot, entry, waits, micros, messages }, t) => ({
      label: waits ? 'fsync' : 'No fsync',
      text: waits
        ? `${nodeName(node)} writes ${nameEntry(entry)} to its log ${inSlots([slot], t)}, and waits${micros === null ? '' : ` ${formatDuration(micros)}`} for fsync.`
        : `${nodeName(node)} acknowledges ${nameEntry(entry)} before fsync.`,
      nodes: [node],
      slots: [slot],
      messages: draw(messages, 'arrived'),
      captions: { [node]: waits ? 'waits for fsync' : 'does not wait' },
    }),
  ),
  'accept-refused': lasting('event', 'built-in', ({ message, promised, messages }, t) => ({
    label: 'Refused',
    text: `${nodeName(message.to)} rejects the Accept of ${nodeName(message.from)}, because it has promised ${nameOtherBallot('higher', promised, t)}.`,
    nodes: [message.to],
    slots: [message.slot],
    messages: [...draw([message], 'arrived'), ...draw(messages, 'sent')],
  })),
  'chosen-unknown': temporary(
    'vote',
    'built-in',
    ({ votes }, now) => votes.map(({ slot }) => now.isKnownAsChosen(slot)),
    ({ votes, isEarlier = false, isSyncDoubtful }, t) => ({
      label: isSyncDoubtful ? capitalize(t.choose.participle) : 'On disk',
      // More of a crashed leader's entries can become chosen while the caption is shown, so the sentence names its moment.
      text: sentenceCase(
        `${isEarlier ? `At the crash, ${nameEntries(votes)} ${agree(votes, 'was', 'were')} already` : `${nameEntries(votes)} ${agree(votes, 'is', 'are')} now`} ${t.choose.participle} ${inSlots(slotsOf(votes), t)}, and no running node knows it yet.`,
      ),
      slots: slotsOf(votes),
    }),
  ),
  'on-disk': lasting('reason', 'built-in', (claim, t) => {
    const { entry, ballot, tally, unwritten = [], unprotected = [] } = claim;
    const quorum = `${formatNodeNames(tally.nodes)}, ${nameQuorum(tally.electorates)}`;
    const vote = `${nameEntry(entry)} from ${nameBallot(ballot, t)}`;
    const doubts = describeDurabilityRisks(claim);
    const safe = tally.nodes.filter((id) => !unwritten.includes(id) && !unprotected.includes(id));
    return {
      text:
        doubts === ''
          ? `${quorum}, ${agree(tally.nodes, 'has', 'have')} ${vote} on disk.`
          : [
              `On ${quorum}, fsync has reported ${vote} as durable, so it counts as ${t.choose.participle}.`,
              `${safe.length === 0 ? 'But' : `${nodesAndVerb(safe, 'has', 'have')} it on disk, but`} ${doubts}.`,
            ],
      captions: {
        ...captionEachNode(safe, `${t.shortVote} on disk`),
        ...captionEachNode(unwritten, 'not on disk'),
        ...captionEachNode(unprotected, 'battery failed'),
      },
    };
  }),
  'chosen-late': lasting('event', 'built-in', ({ slot, entry }, t) => ({
    label: 'On disk',
    text: `The entry ${inSlots([slot], t)}, ${nameEntry(entry)}, is ${t.choose.participle} only now that a quorum has completed its fsync.`,
    slots: [slot],
  })),
  chosen: lasting('reason', 'built-in', ({ slot, entry }, t) => ({
    text: `But ${nameEntry(entry)} is already ${t.choose.participle} ${inSlots([slot], t)}.`,
    slots: [slot],
  })),
  learned: temporary(
    'choice',
    'built-in',
    ({ entries }, now) => entries.map(({ slot }) => now.isChosen(slot)),
    ({ leader, entries, isChosen, replies }, t) => {
      const slots = slotsOf(entries);
      const what = entries.length <= MAX_NAMED_COMMANDS ? `${nameEntries(entries)} ${inSlots(slots, t)}` : nameSlots(slots, t);
      const applies = `applies ${agree(slots, 'it', 'them')}`;
      const then = replies === null ? '' : replies.length === 0 ? `, and ${applies}` : `, ${applies} and replies to ${clientsOf(replies)}`;
      return {
        label: capitalize(t.choose.participle),
        text: isChosen
          ? `${nodeName(leader)} learns that ${what} ${agree(slots, 'is', 'are')} ${t.choose.participle}${then}.`
          : [
              `${nodeName(leader)} treats ${what} as ${t.choose.participle}${then}.`,
              `At this moment, ${entries.length === 1 ? 'that entry is not' : 'not all of those entries are'} ${t.choose.participle}.`,
            ],
        nodes: [leader],
        slots,
        messages: draw(replies ?? [], 'sent'),
      };
    },
  ),
  acknowledged: lasting('detail', 'built-in', ({ node, slot, tally, replies }, t) => ({
    text:
      tally.electorates.length > 1
        ? `It needs both majorities: ${describeQuorum(tally)}.`
        : `${formatNodeNames(tally.nodes)}, ${nameQuorum(tally.electorates)}, ${agree(tally.nodes, 'has', 'have')} acknowledged ${nameSlots([slot!], t)}.`,
    messages: draw(replies, 'arrived'),
    captions: { ...captionEachNode(tally.nodes, t.voted), [node]: captionQuorum(tally) },
  })),
  'not-on-disk': temporary(
    'reason',
    'built-in',
    ({ nodes }, now) => nodes.map((id) => now.syncedRecords(id)),
    ({ nodes, slot }, t) => ({
      text: `${formatNodeNames(nodes)} acknowledged ${nameSlots([slot!], t)} without having it on disk.`,
      captions: captionEachNode(nodes, 'not on disk'),
    }),
  ),
  short: temporary(
    'reason',
    'built-in',
    (round, now) => now.countedReplies(round),
    (claim, t) => ({
      text: `${nodeName(claim.node)} has ${describeShortfall(claim.tally, claim.slot === null ? t.promise.plural : 'acknowledgments')} for ${nameRound(claim, t)}.`,
      slots: claim.slot === null ? [] : [claim.slot],
    }),
  ),
  missing: temporary(
    'reason',
    'built-in',
    (round, now) => [now.countedReplies(round), round.missing.map((missing) => now.obstacle(missing))],
    ({ missing }) => wordMissingReplies(missing),
  ),
  'not-awaited': temporary(
    'detail',
    'built-in',
    (round, now) => round.missing.map((missing) => now.obstacle(missing)),
    ({ missing }) => {
      const ending = `, but the leader has enough replies without ${agree(missing, nodeName(missing[0]!.node), 'them')}`;
      const { captions = {}, text } = wordMissingReplies(missing, ending);
      return { captions, text };
    },
  ),
  'round-over': lasting('reason', 'built-in', (claim, t) => ({
    text: `That changes nothing for ${nameRound(claim, t)}, for which ${nodeName(claim.node)} needs no more replies.`,
  })),
  prospect: temporary(
    'reason',
    'built-in',
    (round, now) => [now.countedReplies(round), now.messagesOf(round.node), now.nodes.map(now.heldReplies)],
    (claim, t) => ({
      text: isQuorum(claim.tally)
        ? `For ${nameRound(claim, t)}, ${nodeName(claim.node)} may still get ${nameQuorum(claim.tally.electorates)}, from ${formatNodeNames(claim.tally.nodes)}.`
        : `For ${nameRound(claim, t)}, ${nodeName(claim.node)} can get ${describeShortfall(claim.tally, claim.slot === null ? t.promise.plural : 'acknowledgments', { addsOnly: true })}, unless it tries again.`,
    }),
  ),
  'lease-wait': temporary(
    'event',
    'built-in',
    ({ leader, slot }, now) => now.knowsChosen(leader, slot),
    ({ leader, slot, holders }) => ({
      label: 'Lease',
      text: [
        `Slot ${slot} has its quorum, but ${nodeName(leader)} waits for ${formatNodeNames(holders)}.`,
        `${nodesAndVerb(holders, 'holds a lease', 'hold leases')} and may answer reads from the old state until the lease ends.`,
      ],
      nodes: [leader],
      slots: [slot],
      captions: captionEachNode(holders, 'holds a lease'),
    }),
  ),
  'lease-expired': lasting('reason', 'built-in', ({ leader }) => ({
    text: `The lease for which ${nodeName(leader)} was waiting has expired.`,
  })),
  applied: lasting('reply', 'built-in', ({ node, slots, waited, isCumulative = false, replies }, t) => ({
    label: 'Apply',
    text: [
      `${nodeName(node)} ${isCumulative ? `has now applied the log up to ${nameSlots(slots.slice(-1), t)}` : `applies ${nameSlots(slots, t)}`}${replies.length === 0 ? '' : ` and replies to ${clientsOf(replies)}`}.`,
      ...(waited.length === 0
        ? []
        : [
            `It already knew that ${nameSlots(waited, t)} ${agree(waited, 'is', 'are')} ${t.choose.participle}, but must apply the log in order.`,
          ]),
    ],
    nodes: [node],
    slots,
    messages: draw(replies, 'sent'),
    captions: { [node]: `applied ${nameSlots(slots, t)}` },
  })),
  gap: temporary(
    'recurring',
    'built-in',
    ({ leader, open }, now) => now.knowsChosen(leader, open),
    ({ leader, chosen, open, isChosen }) => ({
      label: 'Gap',
      text: `${nodeName(leader)} ${isChosen ? `learns that slot ${chosen} is` : `treats slot ${chosen} as`} chosen, but cannot apply it before slot ${open}.`,
      nodes: [leader],
      slots: [open],
    }),
  ),
  blocked: temporary(
    'recurring',
    'built-in',
    ({ node, open }, now) => now.knowsChosen(node, open),
    ({ node, open }) => ({
      text: `${nodeName(node)} applies the log in order, so it must wait for the open slots, of which the first is slot ${open}.`,
    }),
  ),
  resend: lasting('recurring', 'built-in', ({ leader, slots, isRepeat, messages }, t) => ({
    label: 'Resend',
    text: `${nodeName(leader)} ${isRepeat ? 'tries again, and ' : ''}sends ${messages[0]!.type} ${messages[0]!.type === 'Accept' ? 'for' : `with the ${agree(slots, 'entry', 'entries')} at`} ${nameSlots(slots, t)} to ${formatNodeNames(messages.map((m) => m.to))}.`,
    nodes: [leader],
    slots,
    messages: draw(messages, 'sent'),
  })),
  'catch-up-request': temporary(
    'exchange',
    'built-in',
    ({ node }, now) => now.applied(node),
    ({ node, from, first, last, unchosen, messages }) => ({
      label: unchosen === undefined ? 'Behind' : 'Not chosen',
      text:
        unchosen !== undefined
          ? `${nodeName(node)} wrongly believes that slot ${unchosen} is chosen, and asks ${nodeName(from)} for ${last > first ? `the entries in slots ${first}–${last}` : 'its entry'}.`
          : `${nodeName(node)} is behind, and asks ${nodeName(from)} for the chosen ${last > first ? `entries in slots ${first}–${last}` : `entry in slot ${first}`}.`,
      nodes: [node],
      slots: [first],
      messages: draw(messages, 'sent'),
      captions: { [node]: unchosen === undefined ? 'behind' : 'misinformed' },
    }),
  ),
  'commit-heard': lasting('reason', 'built-in', ({ message: { type, from, to }, slot, isSenderDown }) => ({
    text: isSenderDown
      ? `Before ${nodeName(from)} crashed, it sent the ${type} that told ${nodeName(to)} that slot ${slot} is chosen. ${nodeName(to)} does not know of the crash.`
      : `The ${type} from ${nodeName(from)} said that slot ${slot} is chosen, but not which entry.`,
  })),
  'entry-missed': lasting('reason', 'built-in', ({ message: { type, slot, from, to }, why }) => {
    const what = type === 'Accept' ? `the Accept for slot ${slot}` : `an ${type} from ${nodeName(from)}`;
    return {
      text: `${nodeName(to)} missed ${what}, ${why === 'down' ? 'because it was down' : `which was lost${why === 'cut' ? ' on a cut link' : ''}`}${type === 'InstallSnapshot' ? ', and a leader repeats a snapshot only after a timeout' : ''}.`,
    };
  }),
  'not-asked': lasting('reason', 'built-in', ({ node, slot }) => ({
    text: `${nodeName(node)} is not a member for slot ${slot}, so it got no Accept for it.`,
  })),
  'entry-refused': lasting('reason', 'built-in', ({ message: { to }, slot }) => ({
    text: `${nodeName(to)} had to refuse index ${slot} earlier, because it did not yet have the entry before it.`,
  })),
  'needs-checkpoint': temporary(
    'reason',
    'built-in',
    ({ node }, now) => now.applied(node),
    ({ node, leader }, t) => ({
      text: `${nodeName(leader)} has truncated the entries that ${nodeName(node)} lacks, so ${nodeName(node)} needs a ${t.checkpoint.singular}.`,
    }),
  ),
  'vote-unconfirmed': temporary(
    'reason',
    'built-in',
    ({ node, slot }, now) => now.knowsChosen(node, slot),
    ({ node, slot, ballot, entry }, t) => ({
      text: `${nodeName(node)} ${phrase('voted for')} ${nameEntry(entry)} in slot ${slot}, but ${t.ballotPreposition} ${nameOtherBallot('earlier', ballot, t)}, so it cannot tell whether that is the chosen entry.`,
    }),
  ),
  'catch-up': temporary(
    'event',
    'built-in',
    ({ node, gap }, now) => gap !== undefined && now.knowsChosen(node, gap),
    ({ node, entries, gap, alreadyHeld, messages }, t) => ({
      label: 'Catch up',
      text: `${nodeName(node)} ${gap === undefined ? 'catches up: it ' : ''}copies ${nameSlots(slotsOf(entries), t)}${messages.length === 0 ? '' : ` from ${nodeName(messages[0]!.from)}`}${alreadyHeld === undefined ? '' : ` (it already had ${nameSlots(alreadyHeld, t)})`}${gap === undefined ? '' : `, but cannot apply ${agree(entries, 'it', 'them')} while it lacks ${nameSlots([gap], t)}`}.`,
      nodes: [node],
      slots: slotsOf(entries),
      messages: draw(messages, 'arrived'),
      captions: { [node]: gap === undefined ? 'catches up' : 'behind' },
    }),
  ),
  replaced: lasting('event', 'built-in', ({ node, old, entry, messages }, t) => ({
    label: 'Replace',
    text: `${nodeName(node)} had ${nameEntry(old.entry)} from ${nameBallot(old.ballot, t)} ${inSlots([old.slot], t)}, and replaces it with ${nameEntry(entry)}.`,
    nodes: [node],
    slots: [old.slot],
    messages: draw(messages, 'arrived'),
  })),
  overwritten: lasting('reason', 'built-in', ({ node, old, isDeleted }, t) => ({
    text: `${nodeName(node)} had ${nameEntry(old.entry)} from ${nameBallot(old.ballot, t)} there, and has ${isDeleted ? 'deleted' : 'overwritten'} it.`,
  })),
  'initial-entries-lost': lasting('reason', 'built-in', ({ lost }, t) => {
    const entries = lost.map(({ slot, entry }) => `${nameEntry(entry)} ${inSlots([slot], t)}`);
    return { text: `The run started with ${formatWordList(entries, MAX_NAMED_COMMANDS)}, which ${agree(lost, 'is', 'are')} now lost.` };
  }),
  'suffix-deleted': lasting('reason', 'built-in', ({ node, count }) => ({
    text: `A conflict discards the rest of the log, so ${nodeName(node)} also deletes the ${count === 1 ? 'entry' : `${count} entries`} after it.`,
  })),
  'not-chosen': lasting('reason', 'built-in', ({ slot, entry, isSafe }, t) => ({
    text: `${isSafe ? 'That is safe, because ' : 'In this case, '}${nameEntry(entry, 'that')} was never ${t.choose.participle} ${inSlots([slot], t)}.`,
  })),
  mismatch: lasting('event', 'built-in', ({ node, slot, term, messages }) => ({
    label: 'Mismatch',
    text: `${nodeName(node)} tells the leader that their logs do not match: it has ${term === null ? 'no entry' : `an entry of another term (${term})`} at index ${slot}.`,
    nodes: [node],
    slots: [slot],
    messages: draw(messages, 'sent'),
    captions: { [node]: 'log differs' },
  })),
  truncated: lasting('event', 'built-in', ({ node, slots, messages }, t) => ({
    label: 'Truncate',
    text: [
      `An outdated AppendEntries makes ${nodeName(node)} delete ${nameSlots(slots, t)}.`,
      'Raft deletes entries only after a conflict, because the leader may have counted them toward a commit.',
    ],
    nodes: [node],
    slots,
    messages: draw(messages, 'arrived'),
    captions: { [node]: `loses ${pluralize(slots.length, 'entry', 'entries')}` },
  })),
  'unchecked-commit': lasting('event', 'built-in', ({ node, slot, term, leadersTerm, messages }) => ({
    label: 'Unchecked',
    text: [
      `${nodeName(node)} believes a heartbeat, and takes its own entry at index ${slot} as committed.`,
      `That entry is from term ${term}, but the leader’s entry there is from term ${leadersTerm}.`,
    ],
    nodes: [node],
    slots: [slot],
    messages: draw(messages, 'arrived'),
  })),
} satisfies ClaimRows<LogClaims>;
