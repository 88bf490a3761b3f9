// Registers every part of every protocol. It adds the adapters of the searches.
import './current-engine.ts';
import { PROTOCOL_SEARCHES } from '../../addons/verification/model/search/protocol-search.ts';
import { PAXOS_BUG_SEARCH_ADAPTER } from '../../addons/verification/model/paxos/search.ts';
import { RAFT_BUG_SEARCH_ADAPTER } from '../../addons/verification/model/raft/search.ts';

PROTOCOL_SEARCHES.register('multi-paxos', PAXOS_BUG_SEARCH_ADAPTER);
PROTOCOL_SEARCHES.register('raft', RAFT_BUG_SEARCH_ADAPTER);
