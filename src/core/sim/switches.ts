// Rule switches of all protocols. Each switch disables one protocol rule.
import { protocolNames, type ProtocolName } from '../../protocols/catalog.ts';
import { helpOf, type AnySwitch } from '../../protocols/help.ts';

export const switchesOf = (protocol: ProtocolName): readonly AnySwitch[] => Object.keys(helpOf({ protocol }).switches) as AnySwitch[];

/** Describes the bug that a rule switch introduces, in one sentence. Two protocols may use the same switch name. */
export const describeSwitch = (protocol: ProtocolName, name: AnySwitch): string => helpOf({ protocol }).switches[name] ?? '';

export const ALL_SWITCHES: readonly AnySwitch[] = [...new Set(protocolNames().flatMap(switchesOf))];
