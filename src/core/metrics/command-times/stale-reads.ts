// Remembers which of the latest reads have missed a write that a client knew of before they were sent.
import { USER_CLIENT_ID, type Micros, type NodeId, type SessionId } from '../../../base/index.ts';
import { isSameCommand, type Command, type CommandId, type OperationResult, type ReadMode } from '../../../consensus/index.ts';
import { keepLatestAnswers } from '../../sim/cluster/clients.ts';
import { listNewCommands } from '../../sim/event-facts.ts';
import type { AnyInFlightMessage, AnyWorld, NormalizedEventRecord } from '../../sim/types.ts';
import type { ClientReplyNote } from '../totals.ts';

/** What a write has stored. A delete has no value. */
interface WrittenState {
  readonly value: string | undefined;
  readonly version: number;
}

/** A read whose result is older than what the client of `earlier` was told before the read was sent. */
export interface StaleRead {
  readonly read: Command;
  readonly mode: ReadMode;
  readonly result: OperationResult;
  /** The acknowledged write, or else a read that has returned the write's value. */
  readonly earlier: Command;
  /** Null for a delete. */
  readonly missedValue: string | null;
  readonly missedVersion: number;
}

/** A write that a client knows of from the reply to `command`. Immutable. */
interface KnownWrite extends WrittenState {
  readonly command: Command;
  readonly at: Micros;
}

/** Immutable. */
interface PendingRead {
  readonly sequence: number;
  readonly key: string;
  readonly write: KnownWrite;
  /** The highest version of the key on a node that has replied that it is absent. */
  readonly absentKeyVersion: number | null;
}

/** Returns the version of a key on a node. A deleted key keeps its version, although a result does not show it. */
export const storedVersionOf = (world: AnyWorld, node: NodeId, key: string): number =>
  world
    .node(node)
    .node.machine.dump(false)
    .items.find(([name]) => name === key)?.[2] ?? 0;

/** A lost write's version is given to the next write, so an equal version with another value misses the write too. */
export function isOlderThanWrite({ value, version }: OperationResult, absentKeyVersion: number | null, write: WrittenState): boolean {
  const seenVersion = value === undefined ? (absentKeyVersion ?? Infinity) : version;
  return value !== write.value && seenVersion <= write.version;
}

/** Whether only a read has shown this write so far. */
const isReadOf = (known: KnownWrite, value: string, { version }: OperationResult): boolean =>
  known.command.operation.op === 'get' && known.value === value && known.version === version;

/** Mutable; copy with `clone()`. */
export class StaleReads {
  /** The newest known write to each key. */
  private writes = new Map<string, KnownWrite>();
  private reads = new Map<SessionId, PendingRead>();
  private staleUserReads: readonly (CommandId & { readonly since: Micros })[] = [];
  /** The sequence number of the latest stale read in each session of a simulated client. */
  private staleClientReads = new Map<SessionId, number>();

  has(command: CommandId): boolean {
    return (
      this.staleClientReads.get(command.session) === command.sequence || this.staleUserReads.some((read) => isSameCommand(read, command))
    );
  }

  /** Returns the stale result that a client receives in the event. Under heavy load, only the user's commands are followed. */
  observe(record: NormalizedEventRecord, world: AnyWorld, isHeavyLoad: boolean): StaleRead | null {
    if (isHeavyLoad && record.actor !== USER_CLIENT_ID && this.reads.size === 0) return null;
    if (this.reads.size > 0) for (const flight of record.sent) this.observeMessage(flight, record, world);
    let staleRead: StaleRead | null = null;
    for (const note of record.worldNotes) {
      if (note.kind === 'answered') {
        if (note.operation.op === 'get') staleRead = this.observeRead(note, record.at);
        else this.observeWrite(note, record.at);
      } else if (note.kind === 'invoke' && note.operation.op === 'get' && (!isHeavyLoad || note.client === USER_CLIENT_ID))
        this.observeNewReads(record);
    }
    return staleRead;
  }

  clone(): StaleReads {
    const copy = new StaleReads();
    copy.writes = new Map(this.writes);
    copy.reads = new Map(this.reads);
    copy.staleUserReads = this.staleUserReads;
    copy.staleClientReads = new Map(this.staleClientReads);
    return copy;
  }

  private observeNewReads(record: NormalizedEventRecord): void {
    for (const { session, sequence, operation } of listNewCommands(record)) {
      const write = operation.op === 'get' ? this.writes.get(operation.key) : undefined;
      if (write !== undefined) this.reads.set(session, { sequence, key: operation.key, write, absentKeyVersion: null });
    }
  }

  private observeMessage({ from, message, sentBy }: AnyInFlightMessage, { number }: NormalizedEventRecord, world: AnyWorld): void {
    if (message.type !== 'Reply' || message.result.version > 0 || sentBy !== number) return;
    const read = this.reads.get(message.session);
    if (read?.sequence !== message.sequence) return;
    const absentKeyVersion = Math.max(read.absentKeyVersion ?? 0, storedVersionOf(world, from, read.key));
    this.reads.set(message.session, { ...read, absentKeyVersion });
  }

  private observeRead({ client, session, sequence, operation, mode, result, afterMicros }: ClientReplyNote, at: Micros): StaleRead | null {
    const read = this.reads.get(session);
    this.reads.delete(session);
    const { value, version } = result;
    if (mode !== 'stale' && version > (this.writes.get(operation.key)?.version ?? 0))
      this.writes.set(operation.key, { value, version, at, command: { session, sequence, operation } });
    if (read === undefined || !isOlderThanWrite(result, read.absentKeyVersion, read.write)) return null;
    if (client === USER_CLIENT_ID)
      this.staleUserReads = keepLatestAnswers([...this.staleUserReads, { session, sequence, since: at - afterMicros }]);
    else this.staleClientReads.set(session, sequence);
    return {
      read: { session, sequence, operation },
      mode,
      result,
      earlier: read.write.command,
      missedValue: read.write.value ?? null,
      missedVersion: read.write.version,
    };
  }

  private observeWrite({ session, sequence, operation, result, afterMicros }: ClientReplyNote, at: Micros): void {
    if (result.ok === false) return;
    const previous = this.writes.get(operation.key);
    const command = { session, sequence, operation };
    const followsPrevious = previous !== undefined && previous.at <= at - afterMicros;
    if ('value' in operation) {
      const isNewest =
        previous === undefined || followsPrevious || result.version > previous.version || isReadOf(previous, operation.value, result);
      if (isNewest) this.writes.set(operation.key, { value: operation.value, version: result.version, at, command });
    } else if (followsPrevious) {
      // The result of a delete has no version. Every value up to the previous write is older than the delete.
      this.writes.set(operation.key, { value: undefined, version: previous.version, at, command });
    }
  }
}
