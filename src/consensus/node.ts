import type { NodeId, Slot, Micros } from '../base/index.ts';
import type { CommonSettings } from './settings.ts';
import type { StateMachine } from './state-machine.ts';

/** The fields that every protocol's node has. Shared code reads everything else through the protocol's `NodeStateReader`. */
export interface CommonNodeState {
  readonly id: NodeId;
  settings: CommonSettings;
  /** The reason why the disk cannot be trusted, or null. A damaged node does not participate. */
  readonly damage: string | null;
  role: 'follower' | 'candidate' | 'leader';
  /** The last known leader, or 0 if none. */
  leader: NodeId;
  /** Slots up to `floor` are covered by a checkpoint and have been discarded. */
  readonly log: { readonly floor: Slot; last(): Slot };
  commitIndex: Slot;
  appliedIndex: Slot;
  readonly machine: StateMachine;
  /** The checkpoint that is being serialized or written. */
  taking: { readonly index: Slot } | null;
}

/** Identifies a disk's owner. Always the first record, so a disk without it is lost or wiped, never new (rules D8, RP2). */
export interface DiskIdentityRecord {
  readonly type: 'identity';
  readonly node: NodeId;
  readonly incarnation: number;
}

/** Time to serialize or install a checkpoint, proportional to its size (rules C5, C6). */
export const checkpointCostMicros = ({ settings }: CommonNodeState, { bytes }: { readonly bytes: number }): Micros =>
  Math.max(1, Math.ceil((bytes * settings.serialiseMicrosPerKib) / 1024));
