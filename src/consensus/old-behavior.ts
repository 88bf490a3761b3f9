// The named switches with which the current simulator and algorithms replay the runs of earlier engines. `old-runs` turns them on.

export type OldBehavior =
  /** A sync to a battery-backed cache takes one microsecond. */
  | 'instant-battery-sync'
  /** A vote names the configuration under which it was proposed, and chooses nothing if a later one governs its slot. */
  | 'votes-name-configuration'
  /** A witness that installs a checkpoint discards entries that a replica may lack. */
  | 'witness-discards-entries'
  /** After a battery failure, a crash loses a checkpoint but keeps the later truncation, which leaves a gap in the log. */
  | 'lose-checkpoint-keep-truncation'
  /** After a change of policy or an install, a coordinated round misses the leader's checkpoint. */
  | 'keep-checkpoint-round'
  /** A node loses the deadline of a deferred checkpoint, so it takes no checkpoint while it is busy. */
  | 'lose-checkpoint-deadline'
  /** A restarted node keeps the records that its checkpoint covers. */
  | 'skip-recovery-truncation'
  /** A candidate queues copies of its Prepare behind the fsync that the first copy waits for. */
  | 'resend-before-sync'
  /** After a bandwidth limit is raised, the queued messages are still sent at the old rate. */
  | 'keep-bandwidth-backlog';

/** By engine version. The current engine has no entry. */
export const OLD_BEHAVIORS = new Map<number, readonly OldBehavior[]>();

export const hasOldBehavior = ({ engine }: { readonly engine: number }, name: OldBehavior): boolean =>
  OLD_BEHAVIORS.get(engine)?.includes(name) === true;
