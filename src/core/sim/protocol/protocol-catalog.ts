// The protocols' texts, capabilities and data formats. Every thread has them for all protocols from its start. The texts depend on the
// current notation.
import type { Terms } from '../../../base/index.ts';
import type { ConfigFieldName } from '../config/fields.ts';
import type { MessageSpec } from '../messages/spec.ts';
import type { AnyMessageType } from '../messages/table.ts';
import { ProtocolRegistry, type HasProtocolName } from './protocol-registry.ts';
import type { MessageRole, ProtocolHelp, ProtocolInfo } from './protocol-texts.ts';
import type { AnyProtocol } from './protocol.ts';
import type { DiskRecordFormat } from './record-format.ts';
import type { Mode } from './mode.ts';

/** All that is needed to read a protocol's traces and to display its frames, without running it. */
export interface ProtocolDefinition<P extends AnyProtocol> {
  readonly info: ProtocolInfo;
  readonly modes: { readonly log: Mode; readonly oneValue?: Mode };
  /** The messages between nodes, by type. Types must be unique across protocols, because scenarios name them without a protocol. */
  readonly messages: Readonly<Record<string, MessageSpec<P['message']>>>;
  readonly records: DiskRecordFormat<P['record']>;
}

export const PROTOCOL_DEFINITIONS = new ProtocolRegistry<ProtocolDefinition<AnyProtocol>>('definition');

export const protocolInfoOf = (source?: HasProtocolName): ProtocolInfo => PROTOCOL_DEFINITIONS.get(source?.protocol).info;

export function modeOf(source?: HasProtocolName): Mode {
  const { log, oneValue = log } = PROTOCOL_DEFINITIONS.get(source?.protocol).modes;
  return source?.oneValue ? oneValue : log;
}

export const oneValueMode = (): Mode => modeOf({ oneValue: true });

export const protocolHelpOf = (source?: HasProtocolName): ProtocolHelp => modeOf(source).help;

export const termsOf = (source?: HasProtocolName): Terms => modeOf(source).terms;

export const messageTypesWithRole = (role: MessageRole): readonly AnyMessageType[] =>
  PROTOCOL_DEFINITIONS.values().flatMap(({ info }) => info.messageRoles[role] ?? []);

/** Whether the setting applies to the protocol and mode. If `source.oneValue` is undefined, only the protocol is considered. */
export function protocolUsesSetting(source: HasProtocolName, name: ConfigFieldName): boolean {
  const info = protocolInfoOf(source);
  if (source.oneValue !== undefined && modeOf(source).unusedSettings.includes(name)) return false;
  return info.ownSettings.includes(name) || !PROTOCOL_DEFINITIONS.values().some((other) => other.info.ownSettings.includes(name));
}
