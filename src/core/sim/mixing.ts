// The running digest of a run: what of each event goes into it (T7). A change here changes every golden digest.
import { mix, type Digest } from '../../base/digest.ts';
import type { EventRecord } from './events.ts';
import type { AnyProtocol } from './protocol.ts';

/** Mixes one event in: when, who, what kind, what it sent and wrote. How it left the node that acted, its protocol knows. */
export function mixRecord(d: Digest, r: EventRecord<AnyProtocol>): void {
  const { kind } = r.happening;
  mix(d, r.at);
  // The two most common kinds are spared the look-up.
  mix(d, r.actor * 8 + (kind === 'deliver' ? KIND.deliver : kind === 'sync' ? KIND.sync : KIND[kind]));
  for (const f of r.sent) mix(d, f.arrivesAt * 128 + f.to);
  for (const w of r.written) mix(d, w.lsn);
}

const KIND = { deliver: 1, lose: 2, group: 3, sync: 4, timer: 5, client: 6, input: 7 } as const;
