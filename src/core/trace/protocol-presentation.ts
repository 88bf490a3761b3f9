import type { AnyProtocol } from '../sim/types.ts';
import type { ProtocolEventLines } from './exports/event-line-data.ts';
import type { ItfModel } from './exports/itf-values.ts';
import { ProtocolRegistry, type HasProtocolName, type ProtocolName } from '../sim/protocol/protocol-registry.ts';
import { PROTOCOL_NARRATORS, type ProtocolNarrator } from '../narration/narration-helpers.ts';
import { FRAME_BUILDERS, type ProtocolFrameBuilder } from '../view/protocol-view.ts';

/** Everything needed to describe, draw and export a protocol's runs. Each protocol exports one from its `presentation.ts`. */
export interface ProtocolPresentation<P extends AnyProtocol> {
  readonly narrator: ProtocolNarrator<P>;
  readonly view: ProtocolFrameBuilder<P>;
  /** Formats a state change reported by a node as compact text, for the golden files of scenario tests. */
  formatNote(note: P['note'], run: HasProtocolName): string;
  readonly eventLines: ProtocolEventLines<P>;
  makeItfModel(): ItfModel<P>;
}

const PROTOCOL_PRESENTATIONS = new ProtocolRegistry<ProtocolPresentation<AnyProtocol>>('presentation');

export const protocolPresentationOf = ({ protocol }: HasProtocolName): ProtocolPresentation<AnyProtocol> =>
  PROTOCOL_PRESENTATIONS.get(protocol);

/** The narrator and the view also have registries of their own, because lower folders use them. */
export function registerPresentation(protocol: ProtocolName, presentation: ProtocolPresentation<AnyProtocol>): void {
  PROTOCOL_PRESENTATIONS.register(protocol, presentation);
  PROTOCOL_NARRATORS.register(protocol, presentation.narrator);
  FRAME_BUILDERS.register(protocol, presentation.view);
}
