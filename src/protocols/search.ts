// Registry of each protocol's support for the random search and the model checker. Only those tools load it.
import type { ProtocolSearchSupport } from '../core/search/protocol-search.ts';
import type { AnyProtocol } from '../core/sim/protocol.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type ProtocolSource } from './catalog.ts';
import { PAXOS_SEARCH_SUPPORT } from './paxos/search.ts';
import { RAFT_SEARCH_SUPPORT } from './raft/search.ts';

const PROTOCOL_SEARCHES: Readonly<Record<ProtocolName, ProtocolSearchSupport<AnyProtocol>>> = {
  'multi-paxos': PAXOS_SEARCH_SUPPORT,
  raft: RAFT_SEARCH_SUPPORT,
};

export const searchSupportOf = ({ protocol = DEFAULT_PROTOCOL }: ProtocolSource): ProtocolSearchSupport<AnyProtocol> =>
  PROTOCOL_SEARCHES[protocol];
