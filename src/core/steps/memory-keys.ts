// The keys under which `StepMemory` records what the steps have explained, and what they still have to explain.
import type { Micros, NodeId, Slot } from '../../base/index.ts';
import type { Ballot, CommandId, ReadMode } from '../../consensus/index.ts';
import type { ClaimFields, ClaimKind } from '../claims/claim.ts';
import type { Electorate, MissingReply } from '../claims/parts.ts';

/** Something that can happen repeatedly. It gets a step when it begins, and no other while it keeps happening. */
export type Topic = Readonly<
  // Most topics are a kind of claim, with the fields that tell one occasion from another.
  | { kind: ClaimKind; node?: NodeId | null; ballot?: Ballot; slot?: Slot; command?: CommandId }
  // Elections. All nodes that cannot reach a quorum share one topic, whose `node` is null.
  | { kind: 'futile-election'; node: NodeId | null }
  | { kind: 'election-blocked-by-lease' }
  | { kind: 'adoption'; ballot: Ballot }
  | { kind: 'rejection'; request: 'Prepare' | 'Accept'; ballot: Ballot }
  | { kind: 'recovery'; node: NodeId; ballot: Ballot }
  // Replication.
  | { kind: 'queued-loss' }
  | { kind: 'absent-member'; node: NodeId; reason: MissingReply['reason'] }
  | { kind: 'replaced-vote'; node: NodeId; ballot: Ballot }
  // The repair of a log, and checkpoints.
  | { kind: 'catch-up'; node: NodeId; reason: ClaimKind | null; configurationCount: number }
  | { kind: 'catch-up-after-loss' }
  | { kind: 'checkpoint-round-ended'; isComplete: boolean }
  | { kind: 'futile-catch-up' | 'catch-up-by-checkpoint' | 'checkpoint-offer' | 'checkpoint-install'; node: NodeId; slot: Slot }
  | { kind: 'mismatch'; node: NodeId; isLogShort: boolean }
  | { kind: 'checkpoint-begun'; deferral: ClaimFields['checkpoint-begun']['deferral']; blocksLeader: boolean }
  // Membership.
  | { kind: 'change-stage'; node: NodeId; stage: ClaimFields['change']['stage'] }
  // One command of the user.
  | { kind: 'queued-command' | 'read'; command: CommandId }
  | { kind: 'redirect' | 'request-to-leader'; command: CommandId; leader: NodeId }
  // The reads of all other clients.
  | { kind: 'background-stale-read' | 'background-read-check' }
  | { kind: 'background-read'; mode: ReadMode }
>;

export const isOfKind =
  (...kinds: readonly Topic['kind'][]): ((topic: Topic) => boolean) =>
  (topic) =>
    kinds.includes(topic.kind);

export const isElectionTopic = isOfKind('pre-vote', 'futile-election', 'election-blocked-by-lease', 'old-promise', 'ballot-raised');

export const isCommandTopic = (topic: Topic): boolean => 'command' in topic;

export const isCatchUpOf = (topic: Topic, node: NodeId): boolean =>
  (topic.kind === 'catch-up' || topic.kind === 'catch-up-by-checkpoint') && topic.node === node;

/** Something that gets a step only the first time. */
export type Milestone = Readonly<
  | { kind: 'first-vote' | 'first-choice' | 'first-apply' | 'first-commit-index' }
  | { kind: 'slow-leader-sync' | 'lease-margin' | 'first-lease-wait' | 'quorum-sizes' }
  | { kind: 'remote-quorum'; leader: NodeId; region: string }
  | { kind: 'quorum'; electorates: readonly Electorate[] }
  | { kind: 'configuration-chosen' | 'configuration-applied' | 'configuration-in-effect'; slot: Slot }
  | { kind: 'round-rejected'; ballot: Ballot }
  | { kind: 'decisive-loss'; node: NodeId; ballot: Ballot }
  | { kind: 'prepare-new-members'; ballot: Ballot; slot: Slot }
  | { kind: 'write-lost'; command: CommandId }
  | { kind: 'too-few-copies'; slot: Slot; ballot: Ballot }
  | { kind: 'entry-skipped'; node: NodeId; checkpoint: Slot }
  | { kind: 'split-vote'; term: number }
  | { kind: 'mismatch'; node: NodeId; slot: Slot; entryTerm: number | null; term: number }
>;

/** Something that a later step has to show or mention, because of an earlier event. */
export type FollowUp = Readonly<
  // The effects of an input, or of the start of a run.
  | { kind: 'next-command' | 'next-fsync' | 'first-promise' | 'standing-loss' | 'end-of-standing-loss' }
  | { kind: 'slow-disk'; node: NodeId }
  | { kind: 'resumed'; node: NodeId; at: Micros }
  | { kind: 'checkpoint'; node: NodeId; slot: Slot }
  // The parts of the story's write.
  | { kind: 'next-acknowledgment' }
  | { kind: 'follower-learns'; slot: Slot }
  // A message that waits at a paused node, or whose loss would need a step.
  | { kind: 'queued-message' | 'message-loss'; messageId: number }
  // The outcome of a problem that a step has shown.
  | { kind: 'resend'; slot: Slot }
  | { kind: 'late-choice'; slot: Slot; entryJson: string }
  | { kind: 'catch-up'; node: NodeId }
  | { kind: 'repair'; node: NodeId; slot: Slot }
  // The node has overwritten its vote for a user's command, and no step has shown that yet.
  | { kind: 'unshown-overwrite'; node: NodeId; slot: Slot }
  // The reply to a command whose proposal a step has shown.
  | { kind: 'reply'; command: CommandId }
  // The answer to a read that a step has shown to wait for a follower lease.
  | { kind: 'held-read'; command: CommandId }
  // A request to `node` that the step of a redirect has announced, or that no step has shown.
  | { kind: 'announced-request' | 'unshown-request'; command: CommandId; node: NodeId }
  | { kind: 'confirmed-read'; command: CommandId; node: NodeId; by: ClaimFields['local-read']['by'] }
>;
