// The part of the protocol that a message is counted under.
import { messageKindOf, type AnyEventRecord, type AnyInFlightMessage, type MessageKind } from '../sim/index.ts';

export type MessageMetricsCategory = 'phase1' | 'phase2' | 'client' | 'learning' | 'heartbeat';

const CLASS_BY_KIND: Readonly<Record<MessageKind, MessageMetricsCategory>> = {
  phase1: 'phase1',
  phase2: 'phase2',
  heartbeat: 'heartbeat',
  lease: 'heartbeat',
  'catch-up': 'learning',
  checkpoint: 'learning',
  membership: 'learning',
  client: 'client',
};

/** Returns null unless this event sent the message over the network. */
export function classifySentMessage(
  f: AnyInFlightMessage,
  { number, happening }: Pick<AnyEventRecord, 'number' | 'happening'>,
): MessageMetricsCategory | null {
  if (f.from === f.to || f.sentBy !== number) return null;
  return CLASS_BY_KIND[messageKindOf(f.message, happening.kind === 'deliver' ? happening.flight.message : undefined)];
}
