// The protocols' texts, capabilities and data formats. Every thread has them for all protocols from its start. The texts depend on the
// current notation.
import { currentNotation, type Notation, type Terms } from '../../base/index.ts';
import type { ConfigFieldName } from './fields.ts';
import type { MessageSpec } from './messages/spec.ts';
import type { AnyMessageType } from './messages/table.ts';
import { ProtocolRegistry, type HasProtocolName } from './protocol-registry.ts';
import type { MessageRole, ProtocolHelp, ProtocolInfo, ProtocolUiStrings } from './protocol-texts.ts';
import type { AnyProtocol } from './protocol.ts';
import type { DiskRecordFormat } from './record-format.ts';

/** All that is needed to read a protocol's traces and to display its frames, without running it. */
export interface ProtocolDefinition<P extends AnyProtocol> {
  readonly info: ProtocolInfo;
  readonly help: ProtocolHelp;
  /** Set if the protocol has a mode for one value. */
  readonly oneValue?: {
    readonly texts: ProtocolUiStrings;
    readonly help: ProtocolHelp;
    /** The settings that only this mode reads, and those that it does not read. */
    readonly ownSettings: readonly ConfigFieldName[];
    readonly unusedSettings: readonly ConfigFieldName[];
  };
  /** The messages between nodes, by type. Types must be unique across protocols, because scenarios name them without a protocol. */
  readonly messages: Readonly<Record<string, MessageSpec<P['message']>>>;
  readonly records: DiskRecordFormat<P['record']>;
}

export const PROTOCOL_DEFINITIONS = new ProtocolRegistry<ProtocolDefinition<AnyProtocol>>('definition');

export const protocolInfoOf = (source?: HasProtocolName): ProtocolInfo => PROTOCOL_DEFINITIONS.get(source?.protocol).info;

const modeOf = (source?: HasProtocolName): ProtocolDefinition<AnyProtocol>['oneValue'] =>
  source?.oneValue ? PROTOCOL_DEFINITIONS.get(source.protocol).oneValue : undefined;

export const protocolHelpOf = (source?: HasProtocolName): ProtocolHelp =>
  (modeOf(source) ?? PROTOCOL_DEFINITIONS.get(source?.protocol)).help;

export const protocolUiTextsOf = (source?: HasProtocolName): ProtocolUiStrings => (modeOf(source) ?? protocolInfoOf(source)).texts;

/** Returns the protocol's terms in a notation. */
export function termsOf(source?: HasProtocolName, notation: Notation = currentNotation()): Terms {
  const { terms, proposalTerms = terms } = protocolInfoOf(source);
  return notation.words === 'proposal' ? proposalTerms : terms;
}

export const messageTypesWithRole = (role: MessageRole): readonly AnyMessageType[] =>
  PROTOCOL_DEFINITIONS.values().flatMap(({ info }) => info.messageRoles[role] ?? []);

/** A source without `oneValue` stands for both modes of its protocol. */
export function protocolUsesSetting(source: HasProtocolName, name: ConfigFieldName): boolean {
  const { info, oneValue } = PROTOCOL_DEFINITIONS.get(source.protocol);
  if (source.oneValue !== undefined && oneValue?.[source.oneValue ? 'unusedSettings' : 'ownSettings'].includes(name)) return false;
  return info.ownSettings.includes(name) || !PROTOCOL_DEFINITIONS.values().some((other) => other.info.ownSettings.includes(name));
}
