// Encodes values in the Informal Trace Format (Apalache ADR-015; see docs/reference/exports.md). Encoders return JSON text rather than
// objects, so that states can reuse unchanged strings.
import { formatAddress } from '../../../base/units.ts';
import type { Ballot } from '../../common/ballot.ts';
import { formatEntry, formatOperation, formatSession, type Entry } from '../../common/entry.ts';
import type { Flight } from '../../../core/sim/events.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

export const itfInt = (n: number): string => `{"#bigint":"${n}"}`;
export const itfString = (s: string): string => JSON.stringify(s);
export const itfSet = (items: Iterable<string>): string => `{"#set":[${[...new Set(items)].join()}]}`;
export const itfTuple = (...items: readonly string[]): string => `{"#tup":[${items.join()}]}`;
export const itfMap = (pairs: Iterable<readonly [string, string]>): string =>
  `{"#map":[${[...pairs].map(([k, v]) => `[${k},${v}]`).join()}]}`;
const record = (fields: Readonly<Record<string, string>>): string =>
  `{${Object.entries(fields)
    .map(([k, v]) => `${itfString(k)}:${v}`)
    .join()}}`;

/** The "no ballot" value, -1, as in Lamport's specification. */
const ITF_NO_BALLOT = itfInt(-1);
/** Encodes a ballot as the order-preserving integer `100 * round + node`. */
export const itfBallot = (b: Ballot): string => (b.round === 0 ? ITF_NO_BALLOT : itfInt(100 * b.round + b.node));

/** Encodes an entry as a string that identifies it uniquely. */
export function itfEntry(e: Entry): string {
  if (e.type === 'noop') return itfString('no-op');
  if (e.type === 'configuration') return itfString(formatEntry(e));
  return itfString(e.commands.map((c) => `${formatSession(c.session)}#${c.sequence} ${formatOperation(c.operation)}`).join('; '));
}

const link = ({ from, to }: Flight<MultiPaxos>) => ({ from: itfString(formatAddress(from)), to: itfString(formatAddress(to)) });

/** Encodes a Phase 1 or Phase 2 message. Returns null for other messages. */
export function itfMessage(f: Flight<MultiPaxos>): string | null {
  const { message: m } = f;
  const variant = (fields: Readonly<Record<string, string>>): string => `{"tag":"${m.type}","value":${record({ ...link(f), ...fields })}}`;
  switch (m.type) {
    case 'Prepare':
      return variant({ bal: itfBallot(m.ballot), slot: itfInt(m.firstSlot) });
    case 'Promise':
      return variant({
        bal: itfBallot(m.ballot),
        votes: itfSet(m.votes.map((v) => itfTuple(itfInt(v.slot), itfBallot(v.ballot), itfEntry(v.entry)))),
      });
    case 'Accept':
      return variant({ bal: itfBallot(m.ballot), slot: itfInt(m.slot), val: itfEntry(m.entry) });
    case 'Accepted':
      return variant({ bal: itfBallot(m.ballot), slot: itfInt(m.slot) });
    default:
      return null;
  }
}

const LINK = 'from: Str, to: Str, bal: Int';
const VOTES = 'Set(<<Int, Int, Str>>)';

/** The state variables and their Apalache types. */
export const ITF_VARIABLES = {
  ballots: 'Set(Int)',
  promises: 'Str -> Int',
  votes: `Str -> ${VOTES}`,
  leaders: 'Str -> Int',
  chosen: 'Set(<<Int, Str>>)',
  messages: `Set(Prepare({ ${LINK}, slot: Int }) | Promise({ ${LINK}, votes: ${VOTES} }) | Accept({ ${LINK}, slot: Int, val: Str }) | Accepted({ ${LINK}, slot: Int }))`,
  up: 'Set(Str)',
} as const;
export type ItfVariable = keyof typeof ITF_VARIABLES;
