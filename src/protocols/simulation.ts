// Registry of each protocol's implementation, checks, messages and disk records.
import type { ProtocolSimulation, AnyProtocol } from '../core/sim/types.ts';
import { DEFAULT_PROTOCOL, type ProtocolName, type HasProtocolName } from './catalog.ts';
import { PAXOS_SIMULATION } from './paxos/simulation.ts';
import { RAFT_SIMULATION } from '#on-demand/protocols/raft/simulation.ts';

export const PROTOCOL_SIMULATIONS: Readonly<Record<ProtocolName, ProtocolSimulation<AnyProtocol>>> = {
  'multi-paxos': PAXOS_SIMULATION,
  raft: RAFT_SIMULATION,
};

export const protocolSimulationOf = ({ protocol = DEFAULT_PROTOCOL }: HasProtocolName): ProtocolSimulation<AnyProtocol> =>
  PROTOCOL_SIMULATIONS[protocol];
