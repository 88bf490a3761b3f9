// Registers the texts and data formats of all protocols. Modules build schemas and tables from them while they load, so an entry point's
// first import must be a module of this folder. For the same reason, a definition cannot import `core/sim/index.ts`.
import { PROTOCOL_DEFINITIONS } from '../../core/sim/protocol-catalog.ts';
import { PAXOS_DEFINITION } from '../paxos/definition.ts';
import { RAFT_DEFINITION } from '../raft/definition.ts';

PROTOCOL_DEFINITIONS.register('multi-paxos', PAXOS_DEFINITION);
PROTOCOL_DEFINITIONS.register('raft', RAFT_DEFINITION);
