// Immutable log entries and their short text forms.
import {
  assert,
  assertNever,
  currentNotation,
  formatAddress,
  nodeName,
  nodeNameIn,
  truncateText,
  type Notation,
  type NodeId,
  type SessionId,
} from '../base/index.ts';

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: string }
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'delete'; readonly key: string }
  /** Compare-and-set: writes `value` if the key's version equals `expect` (0 if the key is absent). */
  | { readonly op: 'cas'; readonly key: string; readonly expect: number; readonly value: string };

/** Rule S1: a command is identified by its session and its sequence number, which starts at 1. */
export interface CommandId {
  readonly session: SessionId;
  readonly sequence: number;
}

export const isSameCommand = (a: CommandId, b: CommandId): boolean => a.session === b.session && a.sequence === b.sequence;

export interface Command extends CommandId {
  readonly operation: Operation;
}

export type Entry =
  | { readonly type: 'noop' }
  | { readonly type: 'commands'; readonly commands: readonly Command[] }
  /**
   * In Multi-Paxos, `members` take effect `after` = α slots later (rule M1). A stop-the-world change of engines 4 and 5 has `after` = 1.
   * In Raft they apply at once, and `old` marks a joint configuration (rule RM3).
   */
  | { readonly type: 'configuration'; readonly members: readonly NodeId[]; readonly after: number; readonly old?: readonly NodeId[] };

export const NOOP: Entry = { type: 'noop' };

/** The key's version after the operation, its value (for get), and whether the operation succeeded (for cas). */
export interface OperationResult {
  readonly version: number;
  readonly value?: string;
  readonly ok?: boolean;
}

/**
 * A session ID encodes a client ID and the session's index for that client. IDs are allocated in blocks with 1,000 indices per client. A
 * client can need more when a run continues from earlier runs' disks; those sessions use the next block, so IDs never collide (rule S1).
 */
const SESSIONS_PER_CLIENT_BLOCK = 1000;
const SESSION_BLOCK_SIZE = 1_000_000;
/** The highest client ID that can be encoded in a session ID. */
const MAX_CLIENT_ID = SESSION_BLOCK_SIZE / SESSIONS_PER_CLIENT_BLOCK - 1;

export function makeSessionId(client: number, nth: number): SessionId {
  const session =
    Math.floor(nth / SESSIONS_PER_CLIENT_BLOCK) * SESSION_BLOCK_SIZE +
    client * SESSIONS_PER_CLIENT_BLOCK +
    (nth % SESSIONS_PER_CLIENT_BLOCK);
  assert(client <= MAX_CLIENT_ID && Number.isSafeInteger(session), 'a session has a number of its own', { client, nth });
  return session;
}
export const clientOfSession = (session: SessionId): number => Math.floor((session % SESSION_BLOCK_SIZE) / SESSIONS_PER_CLIENT_BLOCK);
/** Returns the zero-based index of the session among its client's sessions. */
export const sessionIndexOf = (session: SessionId): number =>
  Math.floor(session / SESSION_BLOCK_SIZE) * SESSIONS_PER_CLIENT_BLOCK + (session % SESSIONS_PER_CLIENT_BLOCK);

/** Formats a session as its client: `c1`, or `c1/2` for the client's second session. */
export function formatSession(session: SessionId): string {
  const nth = sessionIndexOf(session);
  return nth === 0 ? formatAddress(clientOfSession(session)) : `${formatAddress(clientOfSession(session))}/${nth + 1}`;
}

/** Spells an operation for a file or a comparison, as `x=4` (put), `x?` (get), `del x`, or `x=4 if v2` (compare-and-set). */
export function spellOperation(o: Operation): string {
  switch (o.op) {
    case 'put':
      return `${o.key}=${o.value}`;
    case 'get':
      return `${o.key}?`;
    case 'delete':
      return `del ${o.key}`;
    case 'cas':
      return `${o.key}=${o.value} if v${o.expect}`;
    default:
      return assertNever(o);
  }
}

/** The key under which a run stores a plain value, such as `add`. */
export const BARE_VALUE_KEY = 'v';

/** A value that keeps its key in every notation, because it could be mistaken for a node, a ballot, a no-op or a configuration. */
const AMBIGUOUS_VALUE = /^(?:(?:\d+\.)?n\d|no-?op|[\s={∅]|$)/;

function writeOperation(o: Operation, { values }: Notation): string {
  const isPlain = values === 'plain' && o.op === 'put' && o.key === BARE_VALUE_KEY && !AMBIGUOUS_VALUE.test(o.value);
  return isPlain ? o.value : spellOperation(o);
}

/** Writes `x=4`, `x=4 +2` (batch of three), `∅` (no-op), `{n1 n2 n3}` (configuration) or `{n1 n2}+{n3 n4}` (joint configuration). */
function writeEntry(entry: Entry, notation: Notation): string {
  switch (entry.type) {
    case 'noop':
      return '∅';
    case 'commands': {
      const first = writeOperation(entry.commands[0]!.operation, notation);
      return entry.commands.length === 1 ? first : `${first} +${entry.commands.length - 1}`;
    }
    case 'configuration':
      return (entry.old === undefined ? [entry.members] : [entry.old, entry.members])
        .map((side) => `{${side.map((node) => nodeNameIn(notation, node)).join(' ')}}`)
        .join('+');
    default:
      return assertNever(entry);
  }
}

/** Spells an entry for a file or a comparison. */
export const spellEntry = (entry: Entry): string => writeEntry(entry, {});

/** Formats an entry for display. A notation renames the members of a configuration, but no key or value. */
export const formatEntry = (entry: Entry): string => writeEntry(entry, currentNotation());

/** Formats an operation for display. With `values=plain`, `v=add` becomes `add`. */
export const formatOperation = (operation: Operation): string => writeOperation(operation, currentNotation());

/** Formats an item of a node's state for display, as `x=4`. */
export const formatStateItem = (key: string, value: string): string => formatOperation({ op: 'put', key, value });

/** Formats a result of `spellEntry` or `spellOperation` for display, where only that text is kept, as in a condition. */
export function formatSpelledEntry(text: string): string {
  const isConfiguration = /^\{[^=]*\}$/.test(text);
  if (isConfiguration) return text.replace(/n(\d+)/g, (_, node: string) => nodeName(Number(node)));
  const [, key, value, batchSuffix = ''] = /^([^\s=]+)=(\S+)( \+\d+)?$/.exec(text) ?? [];
  return key === undefined ? text : formatStateItem(key, value!) + batchSuffix;
}

/** Compares entries by value. Checks identity first, because entries are usually shared. */
export function sameEntry(a: Entry, b: Entry): boolean {
  if (a === b) return true;
  if (a.type === 'noop' || b.type === 'noop') return a.type === b.type;
  if (a.type === 'configuration' || b.type === 'configuration')
    return a.type === 'configuration' && b.type === 'configuration' && a.after === b.after && spellEntry(a) === spellEntry(b);
  return (
    a.commands.length === b.commands.length &&
    a.commands.every((c, i) => {
      const d = b.commands[i]!;
      return c.session === d.session && c.sequence === d.sequence && sameOperation(c.operation, d.operation);
    })
  );
}

function sameOperation(a: Operation, b: Operation): boolean {
  if (a.op !== b.op || a.key !== b.key) return false;
  if (a.op === 'put') return a.value === (b as typeof a).value;
  return a.op !== 'cas' || (a.value === (b as typeof a).value && a.expect === (b as typeof a).expect);
}

const MAX_ENTRY_CHARS = 28;

const clip = (text: string): string => truncateText(text, MAX_ENTRY_CHARS);

/** Formats an entry, truncated to 28 characters. */
export const formatShortEntry = (entry: Entry): string => clip(formatEntry(entry));

export const formatShortOperation = (operation: Operation): string => clip(formatOperation(operation));

/** Formats a command's identifier, such as `c1#7`. */
export const formatCommandId = (session: SessionId, sequence: number): string => `${formatSession(session)}#${sequence}`;
