// Remembers which of the latest reads have missed a write that was acknowledged before they were sent.
import { USER_CLIENT_ID, type Micros, type NodeId, type SessionId } from '../../../base/index.ts';
import { isSameCommand, type CommandId, type OperationResult } from '../../../consensus/index.ts';
import { keepLatestAnswers } from '../../sim/cluster/clients.ts';
import { listNewCommands } from '../../sim/event-facts.ts';
import type { AnyInFlightMessage, AnyWorld, NormalizedEventRecord } from '../../sim/types.ts';
import type { ClientReplyNote } from '../totals.ts';

/** What a write has stored. A delete has no value. */
interface WrittenState {
  readonly value: string | undefined;
  readonly version: number;
}

/** Immutable. */
interface AcknowledgedWrite extends WrittenState {
  readonly at: Micros;
}

/** Immutable. */
interface PendingRead {
  readonly sequence: number;
  readonly key: string;
  readonly write: WrittenState;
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

/** Mutable; copy with `clone()`. */
export class StaleReads {
  /** The newest acknowledged write to each key. */
  private writes = new Map<string, AcknowledgedWrite>();
  private reads = new Map<SessionId, PendingRead>();
  private staleUserReads: readonly (CommandId & { readonly since: Micros })[] = [];
  /** The sequence number of the latest stale read in each session of a simulated client. */
  private staleClientReads = new Map<SessionId, number>();

  has(command: CommandId): boolean {
    return (
      this.staleClientReads.get(command.session) === command.sequence || this.staleUserReads.some((read) => isSameCommand(read, command))
    );
  }

  /** Under heavy load, only the user's commands are followed. */
  observe(record: NormalizedEventRecord, world: AnyWorld, isHeavyLoad: boolean): void {
    if (isHeavyLoad && record.actor !== USER_CLIENT_ID && this.reads.size === 0) return;
    if (this.reads.size > 0) for (const flight of record.sent) this.observeMessage(flight, record, world);
    for (const note of record.worldNotes) {
      if (note.kind === 'answered') {
        if (note.operation.op === 'get') this.observeRead(note, record.at);
        else this.observeWrite(note, record.at);
      } else if (note.kind === 'invoke' && note.operation.op === 'get' && (!isHeavyLoad || note.client === USER_CLIENT_ID))
        this.observeNewReads(record);
    }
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

  private observeRead({ client, session, sequence, result, afterMicros }: ClientReplyNote, at: Micros): void {
    const read = this.reads.get(session);
    this.reads.delete(session);
    if (read === undefined || !isOlderThanWrite(result, read.absentKeyVersion, read.write)) return;
    if (client === USER_CLIENT_ID)
      this.staleUserReads = keepLatestAnswers([...this.staleUserReads, { session, sequence, since: at - afterMicros }]);
    else this.staleClientReads.set(session, sequence);
  }

  private observeWrite({ operation, result, afterMicros }: ClientReplyNote, at: Micros): void {
    if (result.ok === false) return;
    const previous = this.writes.get(operation.key);
    const followsPrevious = previous !== undefined && previous.at <= at - afterMicros;
    if ('value' in operation) {
      const isNewest = previous === undefined || followsPrevious || result.version > previous.version;
      if (isNewest) this.writes.set(operation.key, { value: operation.value, version: result.version, at });
    } else if (followsPrevious) {
      // The result of a delete has no version. Every value up to the previous write is older than the delete.
      this.writes.set(operation.key, { value: undefined, version: previous.version, at });
    }
  }
}
