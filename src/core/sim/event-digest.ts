// Defines how each event contributes to the run digest (rule T6). Any change here changes every golden digest.
import { addIntegerToDigest, type Digest } from '../../base/digest.ts';
import type { EventRecord } from './events.ts';
import type { AnyProtocol } from './protocol.ts';

/** Hashes an event's time, actor, kind, messages and writes. The protocol hashes the resulting node state (`mixNode`). */
export function mixEventIntoDigest(d: Digest, r: EventRecord<AnyProtocol>): void {
  const { kind } = r.happening;
  addIntegerToDigest(d, r.at);
  // For speed, use direct property access instead of a dynamic lookup for the two most common event kinds.
  addIntegerToDigest(d, r.actor * 8 + (kind === 'deliver' ? KIND.deliver : kind === 'sync' ? KIND.sync : KIND[kind]));
  for (const f of r.sent) addIntegerToDigest(d, f.arrivesAt * 128 + f.to);
  for (const w of r.written) addIntegerToDigest(d, w.lsn);
}

const KIND = { deliver: 1, lose: 2, group: 3, sync: 4, timer: 5, client: 6, input: 7 } as const;
