// Adapts the Multi-Paxos implementation in `algorithm/` to the simulator's `Protocol` interface.
import { addIntegerToDigest, type Digest } from '../../../base/digest.ts';
import type { Micros, NodeId, SessionId, Slot } from '../../../base/units.ts';
import type { Configuration } from '../../common/members.ts';
import { newestConfiguration } from '../algorithm/configuration.ts';
import type { PaxosNodeEffect, NodeInput, PaxosDecision, TimerName } from '../algorithm/effects.ts';
import type { Message } from '../algorithm/messages.ts';
import type { PaxosNode } from '../algorithm/node.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import type { PaxosSettings } from '../algorithm/settings.ts';
import type { Protocol } from '../../../core/sim/protocol.ts';
import { messageBytes, recordBytes } from './sizes.ts';
import { paxosAlgorithmOf } from './paxos-algorithm.ts';

export interface MultiPaxos {
  readonly node: PaxosNode;
  readonly message: Message;
  readonly note: PaxosDecision;
  readonly record: DiskRecord;
  readonly timer: TimerName;
}

declare module '../../../core/sim/protocol.ts' {
  interface ProtocolTypes {
    readonly multiPaxos: MultiPaxos;
  }
}

/** Multi-Paxos implementation of `Protocol`. It is a class because worlds are serialized, and plain functions cannot be. */
export class MultiPaxosProtocol implements Protocol<MultiPaxos> {
  readonly name = 'multi-paxos';

  recover(id: NodeId, settings: PaxosSettings, records: Iterable<DiskRecord>, damage: string | null): PaxosNode {
    return paxosAlgorithmOf(settings).recover(id, settings, records, damage);
  }

  step(node: PaxosNode, input: NodeInput, now: Micros): readonly PaxosNodeEffect[] {
    return paxosAlgorithmOf(node.settings).step(node, input, now);
  }

  clone(node: PaxosNode): PaxosNode {
    return paxosAlgorithmOf(node.settings).clone(node);
  }

  reign(node: PaxosNode): number {
    return node.role === 'leader' ? node.ballot.round : 0;
  }

  membersBy(node: PaxosNode): Configuration {
    return newestConfiguration(node);
  }

  // Changing this hash changes every digest in the golden test files.
  mixNode(d: Digest, node: PaxosNode): void {
    addIntegerToDigest(d, node.promised.round * 128 + node.promised.node);
    addIntegerToDigest(d, node.log.last() * 65_536 + node.commitIndex);
    addIntegerToDigest(d, node.machine.digest());
  }

  messageBytes(message: Message): number {
    return messageBytes(message);
  }

  recordBytes(record: DiskRecord): number {
    return recordBytes(record);
  }

  isOwnCheckpoint(message: Message): boolean {
    return message.type === 'CheckpointSaved';
  }

  checkpointIn(record: DiskRecord): Slot {
    return record.type === 'checkpoint' ? record.checkpoint.index : 0;
  }

  // A checkpoint supersedes votes and learned entries up to its index, older checkpoints, and promises (it includes the promise).
  isCovered(record: DiskRecord, index: Slot): boolean {
    return record.type === 'vote' || record.type === 'learned' ? record.slot <= index : record.type !== 'identity';
  }

  sessionsIn(record: DiskRecord): readonly SessionId[] {
    if (record.type === 'checkpoint') return record.checkpoint.state.sessions.map(([session]) => session);
    return (record.type === 'vote' || record.type === 'learned') && record.entry.type === 'commands'
      ? record.entry.commands.map((c) => c.session)
      : [];
  }
}

export const MULTI_PAXOS = new MultiPaxosProtocol();
