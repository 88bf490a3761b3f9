// Weakly branded number types. A plain number is assignable to each of them, but different units are not assignable to each other.

/** A virtual time or duration, in integer microseconds. */
export type Micros = number & { readonly unit?: 'micros' };
/** A log position, starting at 1. */
export type Slot = number & { readonly unit?: 'slot' };
/** A node ID from 1 to 99, displayed as `n3`. */
export type NodeId = number & { readonly unit?: 'address' };
/** A client ID, starting at 100 (the user). Displayed as `you`, `c1`, `c2` and so on. */
export type ClientId = number & { readonly unit?: 'address' };
/** The sender or recipient of a message: a node or a client. */
export type Address = number & { readonly unit?: 'address' };
/** A client session: one sequence of requests, at most one outstanding. */
export type SessionId = number & { readonly unit?: 'session' };
/** The index of an event in its run, starting at 0. */
export type EventNumber = number & { readonly unit?: 'event' };
/** Log sequence number: a record's position in its node's write-ahead log. Increases and is never reused. */
export type Lsn = number & { readonly unit?: 'lsn' };

/** Client ID for the commands that the user sends manually. */
export const USER_CLIENT_ID: ClientId = 100;

export const isClient = (address: Address): boolean => address >= USER_CLIENT_ID;

/** Formats an integer with thousands separators: `12,345`. */
export const formatInteger = (n: number): string => String(n).replace(/\B(?=(\d{3})+$)/g, ',');

/** Every sentence counts events from 1, so that “event 60” is also the position after that event, as in URLs and bookmarks. */
export const formatEventNumber = (event: EventNumber): string => formatInteger(event + 1);

/** Formats a time in milliseconds with three decimals, so that decimal points align: `1,204.000`. */
export const formatTime = (at: Micros): string =>
  `${formatInteger(Math.floor(at / 1000))}.${String(Math.floor(at % 1000)).padStart(3, '0')}`;

export const MICROS_PER_MILLI = 1000;

/** Converts milliseconds to integer microseconds. */
export const ms = (millis: number): Micros => Math.round(millis * MICROS_PER_MILLI);
