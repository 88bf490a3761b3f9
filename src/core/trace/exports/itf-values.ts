// Encodes values in the Informal Trace Format (Apalache ADR-015; see docs/reference/exports.md). Encoders return JSON text rather than
// objects, so that states can reuse unchanged strings.
import { nameOf } from '../../../base/units.ts';
import type { Ballot } from '../../../protocols/paxos/algorithm/ballot.ts';
import { printEntry, printOperation, printSession, type Entry } from '../../../protocols/common/entry.ts';
import type { Flight } from '../../sim/events.ts';

export const int = (n: number): string => `{"#bigint":"${n}"}`;
export const str = (s: string): string => JSON.stringify(s);
export const set = (of: Iterable<string>): string => `{"#set":[${[...new Set(of)].join()}]}`;
export const tup = (...of: readonly string[]): string => `{"#tup":[${of.join()}]}`;
export const fun = (pairs: Iterable<readonly [string, string]>): string => `{"#map":[${[...pairs].map(([k, v]) => `[${k},${v}]`).join()}]}`;
const record = (fields: Readonly<Record<string, string>>): string =>
  `{${Object.entries(fields)
    .map(([k, v]) => `${str(k)}:${v}`)
    .join()}}`;

/** The "no ballot" value, -1, as in Lamport's specification. */
export const NONE = int(-1);
/** Encodes a ballot as the order-preserving integer `100 * round + node`. */
export const bal = (b: Ballot): string => (b.round === 0 ? NONE : int(100 * b.round + b.node));

/** Encodes an entry as a string that identifies it uniquely. */
export function val(e: Entry): string {
  if (e.type === 'noop') return str('no-op');
  if (e.type === 'configuration') return str(printEntry(e));
  return str(e.commands.map((c) => `${printSession(c.session)}#${c.sequence} ${printOperation(c.operation)}`).join('; '));
}

const link = ({ from, to }: Flight) => ({ from: str(nameOf(from)), to: str(nameOf(to)) });

/** Encodes a Phase 1 or Phase 2 message. Returns null for other messages. */
export function msg(f: Flight): string | null {
  const { message: m } = f;
  const variant = (fields: Readonly<Record<string, string>>): string => `{"tag":"${m.type}","value":${record({ ...link(f), ...fields })}}`;
  switch (m.type) {
    case 'Prepare':
      return variant({ bal: bal(m.ballot), slot: int(m.firstSlot) });
    case 'Promise':
      return variant({ bal: bal(m.ballot), votes: set(m.votes.map((v) => tup(int(v.slot), bal(v.ballot), val(v.entry)))) });
    case 'Accept':
      return variant({ bal: bal(m.ballot), slot: int(m.slot), val: val(m.entry) });
    case 'Accepted':
      return variant({ bal: bal(m.ballot), slot: int(m.slot) });
    default:
      return null;
  }
}

const LINK = 'from: Str, to: Str, bal: Int';
const VOTES = 'Set(<<Int, Int, Str>>)';

/** The state variables and their Apalache types. */
export const VARIABLES = {
  ballots: 'Set(Int)',
  promises: 'Str -> Int',
  votes: `Str -> ${VOTES}`,
  leaders: 'Str -> Int',
  chosen: 'Set(<<Int, Str>>)',
  messages: `Set(Prepare({ ${LINK}, slot: Int }) | Promise({ ${LINK}, votes: ${VOTES} }) | Accept({ ${LINK}, slot: Int, val: Str }) | Accepted({ ${LINK}, slot: Int }))`,
  up: 'Set(Str)',
} as const;
export type Variable = keyof typeof VARIABLES;
