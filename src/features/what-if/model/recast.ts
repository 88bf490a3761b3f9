// Maps nodes and slots between two runs. An action on the leader of one run applies to the leader of the other, whatever its ID, and slots
// are shifted to the same relative log position.
import { isClient, type NodeId } from '../../../base/units.ts';
import type { Pattern } from '../../../core/scenario/pattern.ts';

/** Maps node IDs in the original run to IDs in the alternative run. Unlisted nodes keep their IDs. */
export type Cast = ReadonlyMap<NodeId, NodeId>;

/** The fields of inputs, patterns and conditions that contain node IDs. */
const NAMES: readonly string[] = ['node', 'to', 'from', 'who', 'where', 'members', 'groups'];

export const playedBy = (cast: Cast, node: NodeId): NodeId => cast.get(node) ?? node;

/** Returns the input, pattern or condition with node IDs mapped and message slots offset by `shift`. */
export const recast = <T>(data: T, cast: Cast, shift = 0): T =>
  cast.size === 0 && shift === 0 ? data : (rename(data, cast, shift, false) as T);

function rename(data: unknown, cast: Cast, shift: number, named: boolean): unknown {
  if (typeof data === 'number') return named && !isClient(data) ? playedBy(cast, data) : data;
  if (Array.isArray(data)) return data.map((one) => rename(one, cast, shift, named));
  if (typeof data !== 'object' || data === null) return data;
  const moved = 'pattern' in data ? { ...data, pattern: moveOn(data.pattern as Pattern | null, shift) } : data;
  return Object.fromEntries(Object.entries(moved).map(([key, value]) => [key, rename(value, cast, shift, NAMES.includes(key))]));
}

function moveOn(p: Pattern | null, shift: number): Pattern | null {
  if (p === null || p.slot === null) return p;
  const slot = Math.max(1, p.slot + shift);
  return p.lastSlot === undefined ? { ...p, slot } : { ...p, slot, lastSlot: Math.max(1, p.lastSlot + shift) };
}

/** Maps the node that would map to `missing`, which the alternative run lacks, to the existing node `by`. */
export function withUnderstudy(cast: Cast, missing: NodeId, by: NodeId): Cast {
  const node = [...cast].find(([, name]) => name === missing)?.[0] ?? missing;
  return new Map(cast).set(node, by);
}

/** Maps `node` to `by`, swapping with the node that was mapped to `by`. */
export function withPart(cast: Cast, node: NodeId, by: NodeId): Cast {
  const before = playedBy(cast, node);
  if (before === by) return cast;
  const next = new Map(cast);
  const other = [...cast].find(([, name]) => name === by)?.[0] ?? by;
  next.set(node, by);
  next.set(other, before);
  return next;
}
