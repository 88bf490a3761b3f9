import type { ProtocolTexts } from '../narration/protocol-texts.ts';
import type { ConfigFieldName } from './fields.ts';

/** A protocol's short texts and capabilities. Each protocol exports one from its `catalog.ts`, which is part of the first page load. */
export interface ProtocolInfo {
  readonly texts: ProtocolTexts;
  /** The settings that this protocol uses and some other protocol does not. A setting that no protocol lists applies to all. */
  readonly ownSettings: readonly ConfigFieldName[];
  /** Whether the protocol supplies writers for the export formats that inspect node and disk state. */
  readonly supportsStateExports: boolean;
  /** Whether the performance model predicts its latency and throughput. */
  readonly supportsPerformanceModel: boolean;
  /** Whether a slot can be chosen before a lower slot. */
  readonly supportsLogGaps: boolean;
}
