// Rule switches of all protocols. Each switch disables one protocol rule.
import { PAXOS_SWITCHES, type PaxosSwitchName } from '../../protocols/paxos/algorithm/switches.ts';
import { RAFT_SWITCHES, type RaftSwitchName } from '../../protocols/raft/algorithm/settings.ts';
import type { ProtocolName } from './config.ts';

export type AnySwitch = PaxosSwitchName | RaftSwitchName;

const TABLES: Readonly<Record<ProtocolName, Readonly<Partial<Record<AnySwitch, string>>>>> = {
  'multi-paxos': PAXOS_SWITCHES,
  raft: RAFT_SWITCHES,
};

export const PROTOCOLS = Object.keys(TABLES) as readonly ProtocolName[];

export const switchesOf = (protocol: ProtocolName): readonly AnySwitch[] => Object.keys(TABLES[protocol]) as AnySwitch[];

/** Returns a one-sentence description of the bug that a switch introduces. Two protocols may have switches with the same name. */
export const describeSwitch = (protocol: ProtocolName, name: AnySwitch): string => TABLES[protocol][name] ?? '';

export const ALL_SWITCHES: readonly AnySwitch[] = [...new Set(Object.values(TABLES).flatMap((table) => Object.keys(table) as AnySwitch[]))];
