// Registers what a first visit needs: Multi-Paxos, with only the narrator and the view of its presentation.
import './definitions.ts';
import { PROTOCOL_SIMULATIONS } from '../../core/sim/protocol/protocol.ts';
import { PROTOCOL_STEPS } from '../../core/steps/step-context.ts';
import { PROTOCOL_NARRATORS } from '../../core/narration/narration-helpers.ts';
import { FRAME_BUILDERS } from '../../core/view/protocol-view.ts';
import { PAXOS_NARRATOR } from '../paxos/presentation/describe-paxos.ts';
import { PAXOS_FRAME_BUILDER } from '../paxos/presentation/paxos-view.ts';
import { PAXOS_SIMULATION } from '../paxos/simulation.ts';
import { PAXOS_STEPS } from '../paxos/steps/paxos-steps.ts';

PROTOCOL_SIMULATIONS.register('multi-paxos', PAXOS_SIMULATION);
PROTOCOL_NARRATORS.register('multi-paxos', PAXOS_NARRATOR);
FRAME_BUILDERS.register('multi-paxos', PAXOS_FRAME_BUILDER);
PROTOCOL_STEPS.register('multi-paxos', PAXOS_STEPS);
