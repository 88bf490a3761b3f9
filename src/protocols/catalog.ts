// Registry of the protocols' names, short texts and capabilities. The page imports it at startup, so it must not import the other
// registries.
import { currentNotation, notate, verbatim, type AppliedNotation, type Notation } from '../base/index.ts';
import type { MessageRole, ProtocolInfo, ProtocolUiStrings } from '../core/narration/protocol-texts.ts';
import type { ConfigFieldName } from '../core/sim/fields.ts';
import type { AnyMessageType } from '../core/sim/messages/table.ts';
import { PAXOS_CATALOG_ENTRY } from './paxos/catalog.ts';
import { RAFT_CATALOG_ENTRY } from './raft/catalog.ts';

export type ProtocolName = 'multi-paxos' | 'raft';

export const PROTOCOL_CATALOG: Readonly<Record<ProtocolName, ProtocolInfo>> = {
  'multi-paxos': PAXOS_CATALOG_ENTRY,
  raft: RAFT_CATALOG_ENTRY,
};

export const protocolNames = (): readonly ProtocolName[] => Object.keys(PROTOCOL_CATALOG) as ProtocolName[];

/** The protocol of a new run. Also assumed for data from engine version 3, which does not name a protocol. */
export const DEFAULT_PROTOCOL: ProtocolName = 'multi-paxos';

/** Any object with an optional protocol name, such as a configuration. */
export interface HasProtocolName {
  readonly protocol?: ProtocolName | undefined;
}

export const protocolInfoOf = (source?: HasProtocolName): ProtocolInfo => PROTOCOL_CATALOG[source?.protocol ?? DEFAULT_PROTOCOL];

export const protocolUiTextsOf = (source?: HasProtocolName): ProtocolUiStrings => protocolInfoOf(source).texts;

export const messageTypesWithRole = (role: MessageRole): readonly AnyMessageType[] =>
  Object.values(PROTOCOL_CATALOG).flatMap((info) => info.messageRoles[role] ?? []);

export const protocolUsesSetting = (source: HasProtocolName, name: ConfigFieldName): boolean =>
  protocolInfoOf(source).ownSettings.includes(name) || !Object.values(PROTOCOL_CATALOG).some((p) => p.ownSettings.includes(name));

export const notationForProtocol = (notation: Notation, protocol: ProtocolName | undefined): AppliedNotation => ({
  ...notation,
  keepsWords: !protocolInfoOf({ protocol }).supportsProposalWords,
});

/** Converts a text about a protocol that may differ from the open run's. */
export const notateAbout = (protocol: ProtocolName | undefined, text: string): string =>
  verbatim(notate(text, notationForProtocol(currentNotation(), protocol)));
