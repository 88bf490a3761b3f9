// Registers what a first visit needs: Multi-Paxos on the current engine.
import './definitions.ts';
import { PROTOCOL_SIMULATIONS } from '../../core/sim/protocol.ts';
import { PROTOCOL_STEPS } from '../../core/steps/step-context.ts';
import { registerPresentation } from '../../core/trace/protocol-presentation.ts';
import { PAXOS_PRESENTATION } from '../paxos/presentation.ts';
import { PAXOS_SIMULATION } from '../paxos/simulation.ts';
import { PAXOS_STEPS } from '../paxos/steps/paxos-steps.ts';

PROTOCOL_SIMULATIONS.register('multi-paxos', PAXOS_SIMULATION);
registerPresentation('multi-paxos', PAXOS_PRESENTATION);
PROTOCOL_STEPS.register('multi-paxos', PAXOS_STEPS);
