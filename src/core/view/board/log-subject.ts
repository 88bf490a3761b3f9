// Decides which part of the log a step, a lesson or the user's selection is about. Only that part has full color.
import type { NodeId, Slot } from '../../../base/index.ts';
import { focusOfStep } from './board-frame.ts';
import type { BoardScene } from './board-scene.ts';
import { isRoutineStep } from './step.ts';

interface LogSubject {
  readonly slots: readonly Slot[];
  /** The rows whose cells in `slots` get a ring. Null is the global view. */
  readonly rows: readonly (NodeId | null)[];
  /** The nodes whose checkpoint, or whose unsynced promise, gets a ring. */
  readonly checkpoints: readonly NodeId[];
  readonly promises: readonly NodeId[];
  /** The nodes at whose whole disk a lesson or the user points. */
  readonly disks: readonly NodeId[];
}

const NO_SUBJECT: LogSubject = { slots: [], rows: [], checkpoints: [], promises: [], disks: [] };

/** Rings around more slots than this would point at nothing. */
export const MAX_RINGED_SLOTS = 3;

export function findLogSubject({ frame, step, highlight }: Pick<BoardScene, 'frame' | 'step' | 'highlight'>): LogSubject {
  if (highlight) {
    const { nodes, slots, part } = highlight;
    if (slots.length > 0) return { ...NO_SUBJECT, slots, rows: nodes };
    return { ...NO_SUBJECT, disks: part === 'disk' && nodes.length === 0 ? frame.nodes.map(({ id }) => id) : nodes };
  }
  if (step === null || isRoutineStep(step)) return NO_SUBJECT;
  if (step.kind.startsWith('checkpoint')) return { ...NO_SUBJECT, checkpoints: step.nodes };
  const slots = focusOfStep(step);
  if (slots.length === 0) return { ...NO_SUBJECT, promises: step.nodes };
  if (slots.length > MAX_RINGED_SLOTS) return { ...NO_SUBJECT, slots };
  // At a takeover, the last row has the new leader's proposals.
  return { ...NO_SUBJECT, slots, rows: step.nodes.length === 0 || step.takeover !== undefined ? [null] : step.nodes };
}

/** Nothing is faded unless the subject is a slot or a checkpoint. */
export const isFadedSlot = ({ slots, checkpoints }: LogSubject, slot: Slot): boolean =>
  slots.length + checkpoints.length > 0 && !slots.includes(slot);

export const isRingedCell = ({ slots, rows }: LogSubject, row: NodeId | null, slot: Slot): boolean =>
  rows.includes(row) && slots.includes(slot);
