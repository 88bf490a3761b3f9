// One source runs engines 4 and 5. A run must replay unchanged, so a run of engine 4 keeps the faults that engine 5 fixed. Each fix is
// guarded by `usesEngine4` or `keepsKnownFault`.
import { hasKnownFault, knownFaultNote, type KnownFault, type KnownFaultNote } from '../../consensus/known-faults.ts';
import type { CommonSettings } from '../../consensus/settings.ts';

export interface NodeWithKnownFaults {
  readonly settings: Pick<CommonSettings, 'engine'>;
  /** The faults that this node has reported since it started. They do not affect its behavior. */
  knownFaults: readonly KnownFault[];
}

/** Whether the run follows the rules of engine 4. */
export const usesEngine4 = ({ settings }: Pick<NodeWithKnownFaults, 'settings'>): boolean => settings.engine <= 4;

/** Returns whether the run keeps the fault, and reports the first occurrence. Call this only when the fix would change the outcome. */
export function keepsKnownFault(node: NodeWithKnownFaults, fault: KnownFault, out: { push(note: KnownFaultNote): unknown }): boolean {
  const isKept = hasKnownFault(node.settings, fault);
  if (isKept) reportKnownFault(node, fault, out);
  return isKept;
}

/** Reports the fault, unless the node has done so since it started. */
export function reportKnownFault(node: NodeWithKnownFaults, fault: KnownFault, out: { push(note: KnownFaultNote): unknown }): void {
  if (node.knownFaults.includes(fault)) return;
  node.knownFaults = [...node.knownFaults, fault];
  out.push(knownFaultNote(fault));
}
