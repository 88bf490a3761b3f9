// The replicated state machine: a versioned key-value store, plus a session table that makes each command take effect once (rules S1–S4).
// The digest covers both and is updated incrementally, so that replicas can be compared at every index (invariant I7).
import {
  assertNever,
  cloneDigest,
  digestValue,
  makeDigest,
  addIntegerToDigest,
  addTextToDigest,
  type SessionId,
  type Digest,
} from '../base/index.ts';
import type { Command, Operation, OperationResult } from './entry.ts';

/** A key's value and version. A deleted key has no value but keeps its version, so that versions are never reused. */
interface Item {
  readonly value: string | undefined;
  readonly version: number;
  readonly part: Digest;
}
interface SessionEntry {
  readonly sequence: number;
  readonly result: OperationResult;
  readonly part: Digest;
}

export interface CommandOutcome {
  readonly result: OperationResult;
  /** Rule S2: true for a duplicate that was answered from the session table without changing state. */
  readonly repeated: boolean;
}

/** The state and sessions as plain data, for checkpoints (rules C2, S3). Sorted, so that equal states serialize identically. */
export interface StateMachineDump {
  /** Tuples of key, value (null for a deleted key) and version. */
  readonly items: readonly (readonly [string, string | null, number])[];
  /** Tuples of session, last sequence number and last reply. */
  readonly sessions: readonly (readonly [SessionId, number, OperationResult])[];
}

/** Mutable; copy with `clone()`. */
export class StateMachine {
  private readonly items = new Map<string, Item>();
  private readonly sessions = new Map<SessionId, SessionEntry>();
  /** XOR of the digests of all items and sessions, so the order of changes does not matter. */
  private sum: Digest = { high: 0, low: 0 };

  get(key: string): { readonly value: string; readonly version: number } | undefined {
    const item = this.items.get(key);
    return item?.value === undefined ? undefined : { value: item.value, version: item.version };
  }

  /** Returns the existing keys with their values and versions, sorted by key. */
  contents(): readonly (readonly [string, string, number])[] {
    const present = [...this.items].filter(([, i]) => i.value !== undefined);
    return present.map(([k, i]) => [k, i.value!, i.version] as const).sort((a, b) => (a[0] < b[0] ? -1 : 1));
  }

  /** Returns the session's last applied sequence number and its reply. */
  session(session: SessionId): { readonly sequence: number; readonly result: OperationResult } | undefined {
    return this.sessions.get(session);
  }

  digest(): number {
    return digestValue(this.sum);
  }

  /** Rule S2: a command whose sequence number was already applied returns the stored reply and changes nothing, unless `dedup` is false. */
  apply(command: Command, dedup: boolean): CommandOutcome {
    const last = this.sessions.get(command.session);
    if (dedup && last !== undefined && command.sequence <= last.sequence) return { result: last.result, repeated: true };
    const result = this.run(command.operation);
    this.recordReply(command.session, command.sequence, result);
    return { result, repeated: false };
  }

  /** Returns the result that the operation would have, without changing state. */
  peek(operation: Operation): OperationResult {
    return operation.op === 'get' ? this.run(operation) : this.clone().run(operation);
  }

  /** Exports the state as plain data. Passing false omits the sessions, which disables rule S3. */
  dump(sessions = true): StateMachineDump {
    const items = [...this.items].map(([k, i]) => [k, i.value ?? null, i.version] as const).sort((a, b) => (a[0] < b[0] ? -1 : 1));
    const table = [...this.sessions].map(([id, s]) => [id, s.sequence, s.result] as const).sort((a, b) => a[0] - b[0]);
    return { items, sessions: sessions ? table : [] };
  }

  load(dump: StateMachineDump): void {
    this.items.clear();
    this.sessions.clear();
    this.sum = { high: 0, low: 0 };
    for (const [key, value, version] of dump.items) this.put(key, value ?? undefined, version);
    for (const [session, sequence, result] of dump.sessions) this.recordReply(session, sequence, result);
  }

  clone(): StateMachine {
    const copy = new StateMachine();
    for (const [k, i] of this.items) copy.items.set(k, i);
    for (const [id, s] of this.sessions) copy.sessions.set(id, s);
    copy.sum = cloneDigest(this.sum);
    return copy;
  }

  private run(o: Operation): OperationResult {
    const item = this.items.get(o.key);
    const present = item?.value !== undefined;
    const version = present ? item.version : 0;
    switch (o.op) {
      case 'get':
        return present ? { version, value: item.value! } : { version: 0 };
      case 'put':
        return { version: this.store(o.key, o.value) };
      case 'delete':
        if (present) this.store(o.key, undefined);
        return { version: 0, ok: present };
      case 'cas':
        return version === o.expect ? { version: this.store(o.key, o.value), ok: true } : { version, ok: false };
      default:
        return assertNever(o);
    }
  }

  private store(key: string, value: string | undefined): number {
    const version = (this.items.get(key)?.version ?? 0) + 1;
    this.put(key, value, version);
    return version;
  }

  private put(key: string, value: string | undefined, version: number): void {
    const old = this.items.get(key);
    const part = makeDigest();
    addTextToDigest(part, key);
    addTextToDigest(part, value ?? '\u0000absent');
    addIntegerToDigest(part, version);
    if (old) this.xorIntoDigest(old.part);
    this.xorIntoDigest(part);
    this.items.set(key, { value, version, part });
  }

  private recordReply(session: SessionId, sequence: number, result: OperationResult): void {
    const part = makeDigest();
    addIntegerToDigest(part, session);
    addIntegerToDigest(part, sequence);
    addIntegerToDigest(part, result.version * 4 + (result.ok === undefined ? 0 : result.ok ? 1 : 2));
    addTextToDigest(part, result.value ?? '');
    const old = this.sessions.get(session);
    if (old) this.xorIntoDigest(old.part);
    this.xorIntoDigest(part);
    this.sessions.set(session, { sequence, result, part });
  }

  private xorIntoDigest(part: Digest): void {
    this.sum.high ^= part.high;
    this.sum.low ^= part.low;
  }
}

/** Fixed overhead per checkpoint and per row (excluding key and value), in bytes. */
const HEADER_BYTES = 256;
const ROW_BYTES = 24;

export function checkpointBytes(state: StateMachineDump): number {
  let bytes = HEADER_BYTES;
  for (const [key, value] of state.items) bytes += ROW_BYTES + key.length + (value?.length ?? 0);
  return bytes + state.sessions.length * ROW_BYTES;
}
