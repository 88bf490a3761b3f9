// Registry of each protocol's support for the random search and the model checker. Only those tools load it.
import type { ProtocolSearch } from '../core/search/protocol-search.ts';
import type { AnyProtocol } from '../core/sim/protocol.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type ProtocolSource } from './catalog.ts';
import { PAXOS_SEARCH } from './paxos/search.ts';
import { RAFT_SEARCH } from './raft/search.ts';

const PROTOCOL_SEARCHES: Readonly<Record<ProtocolName, ProtocolSearch<AnyProtocol>>> = {
  'multi-paxos': PAXOS_SEARCH,
  raft: RAFT_SEARCH,
};

export const searchOf = ({ protocol = DEFAULT_PROTOCOL }: ProtocolSource): ProtocolSearch<AnyProtocol> => PROTOCOL_SEARCHES[protocol];
