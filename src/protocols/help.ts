// Registry of each protocol's long texts, rule switches and invariant titles. Only lazily loaded modules may import it, to keep the first
// page load small.
import type { ProtocolHelp } from '../core/narration/protocol-texts.ts';
import { formatInvariantName } from '../core/view/labels.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type HasProtocolName } from './catalog.ts';
import type { PaxosRuleSwitch } from './paxos/algorithm/switches.ts';
import { PAXOS_HELP } from './paxos/presentation/paxos-help.ts';
import type { RaftRuleSwitch } from './raft/algorithm/settings.ts';
import { RAFT_HELP } from './raft/presentation/raft-help.ts';

export type AnyRuleSwitch = PaxosRuleSwitch | RaftRuleSwitch;

export const PROTOCOL_HELP: Readonly<Record<ProtocolName, ProtocolHelp>> = { 'multi-paxos': PAXOS_HELP, raft: RAFT_HELP };

/** Names an invariant of any protocol, such as `Agreement (I1)`. An ID has the same meaning in every protocol. */
export const invariantNameOf = (id: string): string =>
  formatInvariantName(id, Object.values(PROTOCOL_HELP).find(({ checkTitles }) => id in checkTitles)?.checkTitles[id]);

export const protocolHelpOf = (source?: HasProtocolName): ProtocolHelp => PROTOCOL_HELP[source?.protocol ?? DEFAULT_PROTOCOL];
