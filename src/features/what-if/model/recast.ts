// Who plays whose part: what was done to the leader of one run is done to the leader of the other, whatever its name there; and a slot that was next in
// one log is next in the other, whatever its number.
import { isClient, type NodeId } from '../../../base/units.ts';
import type { Pattern } from '../../../core/scenario/pattern.ts';

/** By the names of the first run, the names in the other; who is not in it keeps its name. */
export type Cast = ReadonlyMap<NodeId, NodeId>;

/** The fields of inputs, patterns and conditions that name nodes. */
const NAMES: readonly string[] = ['node', 'to', 'from', 'who', 'where', 'members', 'groups'];

export const playedBy = (cast: Cast, node: NodeId): NodeId => cast.get(node) ?? node;

/** The input, pattern or condition with the nodes’ other names, and with messages for slots so much further on. */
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

/** The cast in which a node that the other run does not have, by the name that it would have there, is played by one that it has. */
export function withUnderstudy(cast: Cast, missing: NodeId, by: NodeId): Cast {
  const node = [...cast].find(([, name]) => name === missing)?.[0] ?? missing;
  return new Map(cast).set(node, by);
}

/** The cast in which `node` is played by `by`; whoever was played by that one changes places with it. */
export function withPart(cast: Cast, node: NodeId, by: NodeId): Cast {
  const before = playedBy(cast, node);
  if (before === by) return cast;
  const next = new Map(cast);
  const other = [...cast].find(([, name]) => name === by)?.[0] ?? by;
  next.set(node, by);
  next.set(other, before);
  return next;
}
