// Encodes values in the Informal Trace Format (Apalache ADR-015; see docs/reference/exports.md). Encoders return JSON text rather than
// objects, so that states can reuse unchanged strings.
import { formatAddress, type Address, type NodeId } from '../../../base/index.ts';
import { spellEntry, spellOperation, formatSession, type Entry } from '../../../consensus/index.ts';
import type { AnyInFlightMessage, EventRecord, Flight, AnySimNode, World, AnyProtocol } from '../../sim/types.ts';

export const itfInt = (n: number): string => `{"#bigint":"${n}"}`;
export const itfString = (s: string): string => JSON.stringify(s);
export const itfBool = (b: boolean): string => String(b);
export const itfList = (items: readonly string[]): string => `[${items.join()}]`;
export const itfSet = (items: Iterable<string>): string => `{"#set":[${[...new Set(items)].join()}]}`;
export const itfTuple = (...items: readonly string[]): string => `{"#tup":[${items.join()}]}`;
export const itfMap = (pairs: Iterable<readonly [string, string]>): string =>
  `{"#map":[${[...pairs].map(([k, v]) => `[${k},${v}]`).join()}]}`;
export const itfRecord = (fields: Readonly<Record<string, string>>): string =>
  `{${Object.entries(fields)
    .map(([k, v]) => `${itfString(k)}:${v}`)
    .join()}}`;

/** Encodes an entry as a string that identifies it uniquely. */
export function itfEntry(e: Entry): string {
  if (e.type === 'noop') return itfString('no-op');
  if (e.type === 'configuration') return itfString(spellEntry(e));
  return itfString(e.commands.map((c) => `${formatSession(c.session)}#${c.sequence} ${spellOperation(c.operation)}`).join('; '));
}

/** Encodes a message as a variant whose tag is the message type. Its fields are `from` and `to`, followed by `fields`. */
export const itfMessage = ({ from, to, message }: AnyInFlightMessage, fields: Readonly<Record<string, string>>): string =>
  `{"tag":"${message.type}","value":${itfRecord({ from: itfNode(from), to: itfNode(to), ...fields })}}`;

export const itfNode = (address: Address): string => itfString(formatAddress(address));

/** Encodes a function from node names to values. */
export const itfByNode = <N extends { readonly id: NodeId }>(nodes: readonly N[], encode: (node: N) => string): string =>
  itfMap(nodes.map((n) => [itfNode(n.id), encode(n)]));

/** Whether the node belongs to the variable `up`. */
export const isRunning = ({ status }: Pick<AnySimNode, 'status'>): boolean => status === 'up' || status === 'paused';

/** The protocol-specific variables of an ITF trace. Stateful; use one instance per run. */
export interface ItfModel<P extends AnyProtocol> {
  /** The Apalache type of each variable that `variables` returns, and of `messages`. */
  readonly types: Readonly<Record<string, string>>;
  /** Returns the encoded variables. Called with a null `record` for the initial state, and then after every event. */
  variables(world: World<P>, record: EventRecord<P> | null): Readonly<Record<string, string>>;
  /** Encodes a message in flight, or returns null to leave it out. */
  encodeMessage(flight: Flight<P>): string | null;
}
