// Rule switches of all protocols. Each switch disables one protocol rule.
import { protocolNames, type ProtocolName } from '../../protocols/catalog.ts';
import { helpOf, type AnySwitch } from '../../protocols/help.ts';

export const switchesOf = (protocol: ProtocolName): readonly AnySwitch[] => Object.keys(helpOf({ protocol }).switches) as AnySwitch[];

/** Returns a one-sentence description of the bug that a switch introduces. Two protocols may have switches with the same name. */
export const describeSwitch = (protocol: ProtocolName, name: AnySwitch): string => helpOf({ protocol }).switches[name] ?? '';

export const ALL_SWITCHES: readonly AnySwitch[] = [...new Set(protocolNames().flatMap(switchesOf))];
