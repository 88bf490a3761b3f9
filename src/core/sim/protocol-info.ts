import type { ProtocolTexts } from '../narration/protocol-texts.ts';
import type { ConfigFieldName } from './fields.ts';
import type { AnyMessageType } from './messages/table.ts';

/** Purposes that messages have in more than one protocol. */
export const MESSAGE_ROLES = ['electionRequest', 'electionReply', 'replicate', 'replicateReply', 'installSnapshot', 'transfer'] as const;
export type MessageRole = (typeof MESSAGE_ROLES)[number];

/** A protocol's short texts and capabilities. Each protocol exports one from its `catalog.ts`, which is part of the first page load. */
export interface ProtocolInfo {
  readonly texts: ProtocolTexts;
  /** The protocol's message type for each role that it has. */
  readonly messageRoles: Readonly<Partial<Record<MessageRole, AnyMessageType>>>;
  /** The settings that this protocol uses and some other protocol does not. A setting that no protocol lists applies to all. */
  readonly ownSettings: readonly ConfigFieldName[];
  /** Whether the protocol supplies writers for the export formats that inspect node and disk state. */
  readonly supportsStateExports: boolean;
  /** Whether the performance model predicts its latency and throughput. */
  readonly supportsPerformanceModel: boolean;
  /** Whether a slot can be chosen before a lower slot. */
  readonly supportsLogGaps: boolean;
}
