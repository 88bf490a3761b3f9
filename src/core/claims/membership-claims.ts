// Claims about changes of the members and transfers of the leadership.
import { formatDuration, nodeName, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { agree, captionEachNode, draw, inSlots, isQuorum, makeTally, nodesAndVerb, type Electorate, type MessageRef } from './parts.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { NEW_MEMBERS_EPISODE } from './episodes.ts';

type ChangeStage =
  | 'asked'
  | 'refused'
  | 'cancelled'
  | 'not-cancelled'
  | 'aborted'
  | 'caught-up'
  | 'done'
  | 'holding'
  | 'resumed'
  | 'promises'
  | 'removed'
  | 'handed-over';

/** Why a node refuses or abandons a change or a transfer. `it` is the node, and the successor is the target of a transfer. */
const OBSTACLES = {
  'not-leader': 'it is not the leader',
  transfer: 'a transfer of the leadership is in progress',
  membership: 'a change of the members is in progress',
  'same-members': 'those are already the members',
  'no-members': 'no member would be left',
  leads: 'it is already the leader',
  'not-member': 'the successor is not a member',
  witness: 'the successor is a witness',
  'no-quorum': 'too few nodes respond for an election',
  'too-slow': 'the transfer has not finished in time',
} as const;

export type MembershipChangeObstacle = keyof typeof OBSTACLES;

const SOURCES: Readonly<Partial<Record<MessageRef['type'], string>>> = {
  Promise: 'the Promise of',
  Members: 'the list of members sent by',
  InstallCheckpoint: 'the configuration in the checkpoint of',
  InstallSnapshot: 'the configuration in the snapshot of',
  CatchUpReply: 'the entries sent by',
};

const because = (why: MembershipChangeObstacle | null): string => (why === null ? '' : `, because ${OBSTACLES[why]}`);

export interface MembershipClaims {
  /** The node reports this stage of a change to `members`. In the stage `done`, it has committed the configuration. */
  change: { node: NodeId; stage: ChangeStage; members: readonly NodeId[]; why: MembershipChangeObstacle | null };
  /** The node resumes commands in this event. It has led, and held them back for a change, for exactly this long. */
  'pause-length': { node: NodeId; micros: Micros };
  /** The change adds these nodes. Of the entries up to the leader's commit index, each has the first `copied`, and not the next. */
  'learner-progress': { leader: NodeId; nodes: readonly NodeId[]; copied: Slot; commitIndex: Slot };
  /** The Multi-Paxos leader sends these Prepare messages. The promises that it has counted are no quorum of its newest `members`. */
  'prepare-new-members': { leader: NodeId; members: readonly NodeId[]; messages: readonly MessageRef[] };
  /** The node is a member of its own configuration, and not among the `members` of `leader`, which is up and has a higher commit index. */
  'unaware-of-removal': { node: NodeId; leader: NodeId; members: readonly NodeId[] };
  /**
   * The node is up, and counts these `electorates` in an election. They include the `removed` nodes, which `informed`, a node with a
   * higher commit index, knows to be no members any more. The node itself is still a member there.
   */
  'change-unlearned': { node: NodeId; informed: NodeId; removed: readonly NodeId[]; electorates: readonly Electorate[] };
  /** The node handles this message in this event. */
  'informed-by': { message: MessageRef };
  /**
   * The Multi-Paxos configuration entry in `slot` is chosen. Its `members` decide from slot `from` on, and `old` decide the slots before.
   * With `followsPending`, `old` themselves take over only after `slot`.
   */
  'takes-effect': { slot: Slot; from: Slot; members: readonly NodeId[]; old: readonly NodeId[]; followsPending?: true };
  /** The leader proposes no-ops in these slots, which lie before the slot `from` at which a chosen configuration takes effect. */
  window: { leader: NodeId; slots: readonly Slot[]; from: Slot; messages: readonly MessageRef[] };
  /** The Raft leader's latest configuration has these members, and is joint with `old` unless that is null. */
  joint: { leader: NodeId; old: readonly NodeId[] | null; members: readonly NodeId[] };
  /** `members` alone decide slot `from` and the later ones, and the node knows all earlier slots as chosen. They replace `old`. */
  'in-effect': { node: NodeId; from: Slot; members: readonly NodeId[]; old: readonly NodeId[] };
  /** The node, which led, is now a follower. */
  'stood-down': { node: NodeId };
  /** The node reports this stage of a transfer of the leadership to `to`. */
  transfer: {
    node: NodeId;
    to: NodeId;
    stage: 'asked' | 'sent' | 'refused' | 'given-up';
    why: MembershipChangeObstacle | null;
    messages: readonly MessageRef[];
  };
}

export const MEMBERSHIP_CLAIMS = {
  change: lasting('event', 'built-in', ({ node, stage, members, why }) => {
    const names = formatNodeNames(members);
    const stages: Readonly<Record<ChangeStage, readonly [label: string, text: string]>> = {
      asked: ['Reconfigure', `${nodeName(node)} is asked to change the members to ${names}.`],
      refused: ['No change', `${nodeName(node)} refuses to change the members to ${names}${because(why)}.`],
      done: ['Complete', `The change is complete: ${nodesAndVerb(members, 'is the only member', 'are the members')}.`],
      cancelled: ['No change', `${nodeName(node)} cancels the change of the members.`],
      'not-cancelled': ['No effect', `${nodeName(node)} has no change that it can still cancel.`],
      aborted: ['No change', `${nodeName(node)} gives up the change to ${names}.`],
      'caught-up': [
        'Close enough',
        `The change may begin: ${nodeName(node)} finds that the log of each new node is close enough to its own.`,
      ],
      holding: ['Hold', `The change uses the stop-the-world method, so ${nodeName(node)} holds back commands until it is in effect.`],
      resumed: ['Resume', `${nodeName(node)} no longer holds back commands.`],
      promises: ['New quorum', `${nodeName(node)} has promises from a quorum of ${names}, so it may propose in their slots.`],
      removed: ['Removed', `${nodeName(node)} learns that it is no longer a member.`],
      'handed-over': ['Removed', `${nodeName(node)} steps down, now that the change that removes it is complete.`],
    };
    const [label, text] = stages[stage];
    return { label, ...(stage !== 'handed-over' && { episode: NEW_MEMBERS_EPISODE }), text, nodes: [node] };
  }),
  'pause-length': lasting('reason', 'built-in', ({ node, micros }) => ({
    text: `The pause lasted ${formatDuration(micros)}, in which ${nodeName(node)} proposed no new command.`,
  })),
  'learner-progress': lasting('reason', 'built-in', ({ leader, nodes, copied, commitIndex }, t) => ({
    text:
      copied === commitIndex
        ? `${nodesAndVerb(nodes, 'has', 'have')} every entry that ${nodeName(leader)} knows to be ${t.choose.participle}.`
        : `${nodesAndVerb(nodes, 'has', 'have')} ${copied} of the ${commitIndex} entries that ${nodeName(leader)} knows to be ${t.choose.participle}, and can copy the rest during the change.`,
    nodes,
  })),
  'prepare-new-members': lasting('event', 'built-in', ({ leader, members, messages }) => ({
    label: 'Prepare',
    text: [
      `${nodeName(leader)} sends Prepare to ${formatNodeNames(messages.map((m) => m.to))}, although it already leads.`,
      `It needs promises from a quorum of ${formatNodeNames(members)} before it may propose in their slots.`,
    ],
    nodes: [leader],
    messages: draw(messages, 'sent'),
  })),
  'unaware-of-removal': lasting('reason', 'built-in', ({ node, leader, members }) => ({
    text: `${nodeName(node)} does not know that its removal has taken effect: the leader ${nodeName(leader)} counts only ${formatNodeNames(members)} as members.`,
  })),
  'change-unlearned': temporary(
    'reason',
    'built-in',
    (_claim, now) => now.nodes.map(now.progress),
    ({ node, removed, electorates }) => {
      const needed = removed.filter((id) => !isQuorum(makeTally(electorates, (member) => member !== id)));
      return {
        text: `${nodeName(node)} has not learned that the change of the members is in effect, so it still needs ${needed.length > 0 ? formatNodeNames(needed) : 'a quorum of the old members'}.`,
      };
    },
  ),
  'informed-by': lasting('reason', 'built-in', ({ message }) => ({
    text: `It finds that out from ${SOURCES[message.type] ?? 'a message from'} ${nodeName(message.from)}.`,
    messages: draw([message], 'arrived'),
  })),
  'takes-effect': lasting('event', 'built-in', ({ slot, from, members, old, followsPending }) => {
    const [removed, added] = [old.filter((m) => !members.includes(m)), members.filter((m) => !old.includes(m))];
    return {
      label: 'New members',
      text: [
        `The change to ${formatNodeNames(members)} is chosen in slot ${slot}, and takes effect at slot ${from}.`,
        ...(from > slot + 1
          ? [
              `That is α = ${from - slot} slots later, because a leader may propose that far ahead before it learns of the change.`,
              followsPending ? 'An earlier change takes effect first.' : `Until then, ${formatNodeNames(old)} still decide.`,
            ]
          : []),
      ],
      slots: [slot],
      captions: { ...captionEachNode(removed, `member until ${from - 1}`), ...captionEachNode(added, `member from ${from}`) },
    };
  }),
  window: lasting('event', 'built-in', ({ leader, slots, from, messages }, t) => ({
    label: 'Fill the window',
    text: `${nodeName(leader)} proposes ${agree(slots, 'a no-op', 'no-ops')} ${inSlots(slots, t)}, to reach slot ${from} without waiting for commands.`,
    nodes: [leader],
    slots,
    messages: draw(messages, 'sent'),
  })),
  joint: lasting('reason', 'built-in', ({ leader, old, members }) => ({
    text:
      old === null
        ? `A configuration counts as soon as it is in the log, so ${nodeName(leader)} now needs a majority of ${formatNodeNames(members)}.`
        : `A decision of ${nodeName(leader)} now needs a majority of the old members ${formatNodeNames(old)}, and a majority of the new members ${formatNodeNames(members)}.`,
  })),
  'in-effect': lasting('event', 'built-in', ({ node, from, members, old }, t) => {
    const removed = old.filter((m) => !members.includes(m));
    return {
      label: 'In effect',
      text: [
        `The change takes effect: from ${t.slot.singular} ${from} on, ${nodesAndVerb(members, 'is the only member', 'are the members')}.`,
        `${nodeName(node)} has learned that all earlier slots are chosen.`,
        ...(removed.length === 0 ? [] : [`${nodesAndVerb(removed, 'counts', 'count')} toward no quorum for the later slots.`]),
      ],
      nodes: members,
    };
  }),
  'stood-down': lasting('reason', 'built-in', ({ node }) => ({ text: `${nodeName(node)} steps down.` })),
  transfer: lasting('exchange', 'built-in', ({ node, to, stage, why, messages }) => {
    const text = {
      asked: `${nodeName(node)} starts to transfer the leadership to ${nodeName(to)}.`,
      sent: `${nodeName(node)} has seen that ${nodeName(to)} is up to date, and tells it to start an election.`,
      refused: `${nodeName(node)} refuses to transfer the leadership to ${nodeName(to)}${because(why)}.`,
      'given-up': `${nodeName(node)} gives up the transfer to ${nodeName(to)}${because(why)}.`,
    }[stage];
    return {
      label: stage === 'asked' || stage === 'sent' ? 'Transfer' : 'No transfer',
      episode: 'Transfer',
      text,
      nodes: [node],
      messages: draw(messages, 'sent'),
    };
  }),
} satisfies ClaimRows<MembershipClaims>;
