// Claims about checkpoints: how they are saved, coordinated, sent and lost.
import { capitalize, nodeName, phrase, type NodeId, type Slot } from '../../base/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import { nameCheckpoint } from './disk-claims.ts';
import { agree, describeValues, draw, inSlots, nameSlots, nodesAndVerb, type MessageRef, type SlotEntry } from './parts.ts';
import { nameEntry } from './entry-names.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';

export interface CheckpointClaims {
  /** The node's checkpoint of `slot` is on disk. `values` are the keys and values after that slot, or null if they are not shown. */
  checkpoint: {
    node: NodeId;
    slot: Slot;
    values: readonly (readonly [string, string])[] | null;
    isTruncated: boolean;
    /** Members that have not synced such a checkpoint, although the node has truncated its log. */
    notAwaited?: readonly NodeId[];
    /** The node's last applied slot, if that is below `slot`. */
    appliedIndex?: Slot;
  };
  /** The node sends `to` its checkpoint of `slot`. If `isAsked`, it handles a request of `to` for entries. */
  'checkpoint-sent': { node: NodeId; to: NodeId; slot: Slot; isAsked: boolean; messages: readonly MessageRef[] };
  /** The node installs the checkpoint of `slot` that it got from `from`. */
  'checkpoint-installed': { node: NodeId; from: NodeId; slot: Slot; isWitness: boolean; messages: readonly MessageRef[] };
  /**
   * In the claim's first event, `to` installed the node's checkpoint of `slot`, and it has applied nothing since. The node has truncated
   * later entries since it sent that checkpoint. It now handles a message that `to` had sent by the time that it saved the checkpoint.
   */
  'truncated-during-install': { node: NodeId; to: NodeId; slot: Slot };
  /** The node handles a checkpoint of `slot`, and does not install it. It had already applied the log up to `appliedIndex`, which covers the slot. */
  'checkpoint-outdated': { node: NodeId; slot: Slot; appliedIndex: Slot };
  /** The node handles a checkpoint of `slot`. Its log had entries after that slot, and still has them all. */
  'later-entries-kept': { node: NodeId; slot: Slot };
  /** The event stops these nodes after they have begun a checkpoint of the slot, and before they have written it. */
  'checkpoint-interrupted': { nodes: readonly NodeId[]; slot: Slot };
  /** In the claim's event, the node crashed and lost its checkpoint of the slot. */
  'checkpoint-erased': { node: NodeId; slot: Slot };
  /** These Multi-Paxos nodes lose a checkpoint in a crash, and their disks have none of the records that it covers. */
  'truncated-records-lost': { nodes: readonly NodeId[] };
  /** The node handles a message of `to`, which lacks the checkpoint that the node has sent it before. The node does not send it again. */
  'checkpoint-withheld': { node: NodeId; to: NodeId; messages: readonly MessageRef[] };
  /** The entry is chosen. The node treats the slot as applied because of its checkpoint, but its state lacks a command of the entry. */
  'entry-skipped': SlotEntry & { node: NodeId };
  /** The leader begins a coordinated checkpoint of the slot with these messages. */
  'checkpoint-round': { leader: NodeId; slot: Slot; messages: readonly MessageRef[] };
  /**
   * The leader truncates its log up to the slot, and sends Truncate. Of the receivers, the replicas in `lacking` have not synced such a
   * checkpoint. If there are any, `witnesses` are the witnesses that have not truncated the slot.
   */
  'checkpoint-round-ended': {
    leader: NodeId;
    slot: Slot;
    lacking: readonly NodeId[];
    witnesses: readonly NodeId[];
    messages: readonly MessageRef[];
  };
}

export const CHECKPOINT_CLAIMS = {
  checkpoint: lasting('recurring', 'built-in', ({ node, slot, values, isTruncated, notAwaited, appliedIndex }, t) => {
    const independence = notAwaited && `, without waiting for ${formatNodeNames(notAwaited)}: each node truncates independently`;
    return {
      label: capitalize(t.checkpoint.singular),
      episode: capitalize(t.checkpoint.singular),
      text: [
        appliedIndex !== undefined
          ? `${nodeName(node)} has applied the log only up to ${t.slot.singular} ${appliedIndex}, but saves a ${t.checkpoint.singular} of ${t.slot.singular} ${slot}${describeValues(values, ':')}.`
          : `${nodeName(node)} saves a ${t.checkpoint.singular} of its state after ${t.slot.singular} ${slot}${describeValues(values, ':')}.`,
        ...(isTruncated ? [`The ${t.checkpoint.singular} replaces the log up to there${independence ?? ''}.`] : []),
      ],
      nodes: [node],
      slots: [slot],
      captions: { [node]: `${t.checkpoint.singular} at ${slot}` },
    };
  }),
  'checkpoint-sent': lasting('exchange', 'built-in', ({ node, to, slot, isAsked, messages }, t) => ({
    label: 'Too far behind',
    text: [
      `${nodeName(node)} sends ${nodeName(to)} its ${t.checkpoint.singular} of ${t.slot.singular} ${slot}.`,
      `${nodeName(to)} ${isAsked ? 'has asked for' : 'needs'} entries that ${nodeName(node)} has only in that ${t.checkpoint.singular}.`,
    ],
    nodes: [node, to],
    slots: [slot],
    messages: draw(messages, 'sent'),
  })),
  'checkpoint-installed': lasting('event', 'built-in', ({ node, from, slot, isWitness, messages }, t) => ({
    label: 'Install',
    text: isWitness
      ? `The witness ${nodeName(node)} learns from the checkpoint of ${nodeName(from)} that the log is chosen up to slot ${slot}, but gets no state.`
      : `${nodeName(node)} installs the ${t.checkpoint.singular} from ${nodeName(from)}, and so has the state after ${t.slot.singular} ${slot}.`,
    nodes: [node],
    slots: [slot],
    messages: draw(messages, 'arrived'),
    captions: { [node]: `${t.checkpoint.singular} at ${slot}` },
  })),
  'truncated-during-install': temporary(
    'reason',
    'built-in',
    ({ to }, now) => now.applied(to),
    ({ node, to, slot }, t) => ({
      text: [
        `While ${nodeName(to)} installed the ${t.checkpoint.singular} of ${nameSlots([slot], t)}, ${nodeName(node)} truncated its log again.`,
        `${nodeName(to)} cannot catch up as long as that happens during each install.`,
      ],
    }),
  ),
  'checkpoint-outdated': lasting('reason', 'built-in', ({ node, slot, appliedIndex }, t) => ({
    text: `The ${t.checkpoint.singular} ends at ${nameSlots([slot], t)}, and ${nodeName(node)} has already applied the log up to ${appliedIndex === slot ? 'there' : nameSlots([appliedIndex], t)}.`,
  })),
  'later-entries-kept': lasting('reason', 'built-in', ({ node, slot }, t) => ({
    text: `${nodeName(node)} keeps its entries after ${nameSlots([slot], t)}, which the ${t.checkpoint.singular} does not cover.`,
  })),
  'checkpoint-interrupted': lasting('detail', 'built-in', ({ nodes, slot }, t) => ({
    text: `${formatNodeNames(nodes)} had begun ${nameCheckpoint(slot, t)} but not written it, so that work is lost.`,
  })),
  'checkpoint-erased': lasting('reason', 'built-in', ({ node, slot }, t) => ({
    text: `${nodeName(node)} had ${nameCheckpoint(slot, t)}, but lost it in a crash.`,
  })),
  'truncated-records-lost': lasting('detail', 'built-in', ({ nodes }, t) => ({
    text: `${nodesAndVerb(nodes, 'had already truncated its log', 'had already truncated their logs')}, so the ${t.promise.plural} and ${phrase('votes')} that the ${t.checkpoint.singular} replaced are gone too.`,
  })),
  'checkpoint-withheld': temporary(
    'event',
    'built-in',
    ({ to }, now) => now.applied(to),
    ({ node, to, messages }, t) => ({
      label: 'Wait',
      text: [
        `${nodeName(to)} still needs the ${t.checkpoint.singular}, but ${nodeName(node)} does not send it again yet.`,
        `${nodeName(node)} assumes that its last copy is still in flight, and repeats ${t.checkpoint.withArticle} only after a timeout.`,
      ],
      nodes: [node, to],
      messages: draw(messages, 'arrived'),
    }),
  ),
  'entry-skipped': lasting('event', 'built-in', ({ node, slot, entry }, t) => ({
    label: 'Skipped',
    text: [
      `${nodeName(node)} skips ${nameEntry(entry)}, which is ${t.choose.participle} ${inSlots([slot], t)}.`,
      `Its ${t.checkpoint.singular} covers that ${t.slot.singular} with another entry, so ${nodeName(node)} treats the ${t.slot.singular} as applied.`,
    ],
    nodes: [node],
    slots: [slot],
  })),
  'checkpoint-round': lasting('recurring', 'built-in', ({ leader, slot, messages }, t) => ({
    label: capitalize(t.checkpoint.singular),
    episode: capitalize(t.checkpoint.singular),
    text: `${nodeName(leader)} starts a coordinated ${t.checkpoint.singular} of ${nameSlots([slot], t)}, and asks ${formatNodeNames(messages.map(({ to }) => to))} to take one too.`,
    nodes: [leader],
    slots: [slot],
    messages: draw(messages, 'sent'),
  })),
  'checkpoint-round-ended': lasting('event', 'built-in', ({ leader, slot, lacking, witnesses, messages }, t) => {
    const text = [
      `${nodeName(leader)} ends the coordinated ${t.checkpoint.singular}: it truncates its log up to ${nameSlots([slot], t)}, and sends Truncate.`,
    ];
    if (lacking.length > 0)
      text.push(
        `It no longer waits for ${formatNodeNames(lacking)}, which ${agree(lacking, 'lacks', 'lack')} the ${t.checkpoint.singular}.`,
      );
    if (witnesses.length > 0)
      text.push(
        `The ${agree(witnesses, 'witness', 'witnesses')} ${nodesAndVerb(witnesses, 'keeps its', 'keep their')} entries until every replica has the ${t.checkpoint.singular}.`,
      );
    return { label: 'Truncate', text, nodes: [leader], slots: [slot], messages: draw(messages, 'sent') };
  }),
} satisfies ClaimRows<CheckpointClaims>;
