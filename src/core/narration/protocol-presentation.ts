import type { EventRecord } from '../sim/events.ts';
import type { DiskRow, RunHeader } from '../sim/inputs.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import type { SimNode } from '../sim/sim-node.ts';
import type { ExportId } from '../trace/exports/formats.ts';
import type { ExecutedEvent } from '../trace/exports/replay-events.ts';
import type { ExportWriter } from '../trace/exports/writer.ts';
import type { ProtocolFrameBuilder } from '../view/protocol-view.ts';
import type { ProtocolNarrator } from './narration-helpers.ts';
import type { RecoveryStep } from './recovery.ts';

/** Everything needed to describe, draw and export a protocol's runs. Each protocol exports one from its `presentation.ts`. */
export interface ProtocolPresentation<P extends AnyProtocol> {
  readonly narrator: ProtocolNarrator<P>;
  readonly view: ProtocolFrameBuilder<P>;
  /** Formats a state change reported by a node as compact text, for the golden files of scenario tests. */
  formatNote(note: P['note']): string;
  /** Explains a restart step by step, from the disk records before it (including torn ones) and the node's state after it. */
  describeRecovery(rows: readonly DiskRow<P>[], node: SimNode<P>, record: EventRecord<P>): readonly RecoveryStep[];
  /** Factories for the protocol-specific exporters, which read node and disk state. */
  readonly exporters?: { readonly [Id in ExportId]?: (header: RunHeader) => ExportWriter<ExecutedEvent<P>> };
}
