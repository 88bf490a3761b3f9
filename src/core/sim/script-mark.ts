// The record that a script leaves on its inputs. It has no effect on the simulation. The story's progress and the place at which an
// interrupted script continues are derived from these marks, so both follow branches, undo and reloads.
import type { EventNumber, NodeId, Slot } from '../../base/units.ts';

/** The scripts that have a button. */
export const SCRIPT_IDS = ['send', 'crash-leader', 'gap', 'checkpoint', 'partition'] as const;
export type ScriptId = (typeof SCRIPT_IDS)[number];

export const SCRIPT_NAMES = ['election', ...SCRIPT_IDS, 'three-writes', 'failover'] as const;
export type ScriptName = (typeof SCRIPT_NAMES)[number];

/** A `setup` input repairs the cluster for the script. A `touch` is the user's own input, which opens the script or after which it continues. */
export const SCRIPT_ROLES = ['setup', 'main', 'touch'] as const;

/** The plan of a script, as it was when the marked input was recorded. The mark of a later input replaces it. */
export interface ScriptMark {
  readonly name: ScriptName;
  readonly isChapter: boolean;
  readonly role: (typeof SCRIPT_ROLES)[number];
  /** The number of events before the script began. */
  readonly start: EventNumber;
  /** The number of events after each stage. The first stage prepares the cluster, and the last waits until it is quiet. */
  readonly stageEnds: readonly EventNumber[];
  /** The event of the next planned input, or null. On a branch that lacks that input, the script ends there. */
  readonly nextInput: EventNumber | null;
  /** The node and the slot that the script targets, or 0. */
  readonly node: NodeId;
  readonly slot: Slot;
}

export const scriptEndOf = ({ stageEnds }: ScriptMark): EventNumber => stageEnds.at(-1)!;

/** Returns the event count at which the script reaches its goal, before the last stage waits for the cluster to become idle. */
export const scriptGoalOf = ({ stageEnds }: ScriptMark): EventNumber => stageEnds.at(-2)!;
