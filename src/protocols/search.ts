// Registry of each protocol's support for the randomized bug search and the model checker. Only those tools load it.
import type { ModelCheckerAdapter, ProtocolVerificationHooks } from '../core/search/protocol-search.ts';
import type { AnyProtocol, AnyWorld } from '../core/sim/types.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type HasProtocolName } from './catalog.ts';
import { PAXOS_BUG_SEARCH_ADAPTER } from './paxos/search.ts';
import { RAFT_BUG_SEARCH_ADAPTER } from './raft/search.ts';

const PROTOCOL_SEARCHES: Readonly<Record<ProtocolName, ProtocolVerificationHooks<AnyProtocol>>> = {
  'multi-paxos': PAXOS_BUG_SEARCH_ADAPTER,
  raft: RAFT_BUG_SEARCH_ADAPTER,
};

export const bugSearchAdapterOf = ({ protocol = DEFAULT_PROTOCOL }: HasProtocolName): ProtocolVerificationHooks<AnyProtocol> =>
  PROTOCOL_SEARCHES[protocol];

export const modelCheckerAdapterFor = (world: AnyWorld): ModelCheckerAdapter => bugSearchAdapterOf(world.config).explorer;
