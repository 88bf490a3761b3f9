// Registry of each protocol's long texts. Only lazily loaded modules may import it, to keep the first page load small.
import type { ProtocolHelp } from '../core/narration/protocol-texts.ts';
import type { ProtocolName } from '../core/sim/config.ts';
import { PAXOS_HELP } from './paxos/presentation/paxos-help.ts';
import { RAFT_HELP } from './raft/presentation/raft-help.ts';

const PROTOCOL_HELP: Readonly<Record<ProtocolName, ProtocolHelp>> = { 'multi-paxos': PAXOS_HELP, raft: RAFT_HELP };

/** Data from engine 3 names no protocol and is Multi-Paxos. */
export const helpOf = (source?: { readonly protocol?: ProtocolName | undefined }): ProtocolHelp =>
  PROTOCOL_HELP[source?.protocol ?? 'multi-paxos'];
