// The protocols' texts, capabilities and data formats. Every thread has them for all protocols from its start, so a module may read the
// capabilities and formats while it loads. The texts depend on the current notation.
import { currentNotation, type Notation, type Terms } from '../../base/index.ts';
import type { ConfigFieldName } from './fields.ts';
import type { MessageSpec } from './messages/spec.ts';
import type { AnyMessageType } from './messages/table.ts';
import { ProtocolRegistry, type HasProtocolName, type ProtocolName } from './protocol-registry.ts';
import type { MessageRole, ProtocolHelp, ProtocolInfo, ProtocolUiStrings } from './protocol-texts.ts';
import type { AnyProtocol } from './protocol.ts';
import type { DiskRecordFormat } from './record-format.ts';

/** All that is needed to read a protocol's traces and to display its frames, without running it. */
export interface ProtocolDefinition<P extends AnyProtocol> {
  readonly info: ProtocolInfo;
  readonly help: ProtocolHelp;
  /** The messages between nodes, by type. Types must be unique across protocols, because scenarios name them without a protocol. */
  readonly messages: Readonly<Record<string, MessageSpec<P['message']>>>;
  readonly records: DiskRecordFormat<P['record']>;
}

export const PROTOCOL_DEFINITIONS = new ProtocolRegistry<ProtocolDefinition<AnyProtocol>>('definition');

export const protocolNames = (): readonly ProtocolName[] => PROTOCOL_DEFINITIONS.names();

export const protocolInfoOf = (source?: HasProtocolName): ProtocolInfo => PROTOCOL_DEFINITIONS.get(source?.protocol).info;

export const protocolHelpOf = (source?: HasProtocolName): ProtocolHelp => PROTOCOL_DEFINITIONS.get(source?.protocol).help;

export const protocolUiTextsOf = (source?: HasProtocolName): ProtocolUiStrings => protocolInfoOf(source).texts;

/** Returns the protocol's terms in a notation. */
export function termsOf(source?: HasProtocolName, notation: Notation = currentNotation()): Terms {
  const { terms, proposalTerms = terms } = protocolInfoOf(source);
  return notation.words === 'proposal' ? proposalTerms : terms;
}

export const messageTypesWithRole = (role: MessageRole): readonly AnyMessageType[] =>
  PROTOCOL_DEFINITIONS.values().flatMap(({ info }) => info.messageRoles[role] ?? []);

export const protocolUsesSetting = (source: HasProtocolName, name: ConfigFieldName): boolean =>
  protocolInfoOf(source).ownSettings.includes(name) || !PROTOCOL_DEFINITIONS.values().some(({ info }) => info.ownSettings.includes(name));
