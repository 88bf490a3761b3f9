// Registers what any run without rule code needs. It adds the rest of the Multi-Paxos presentation, Raft, the table solvers for
// scenarios with `holds` lines, the parser of assignments, and the diagnosis of the clients' load.
import './default-protocol.ts';
import { PROTOCOL_SIMULATIONS } from '../../core/sim/protocol/protocol.ts';
import { PROTOCOL_STEPS } from '../../core/steps/step-context.ts';
import { registerPresentation } from '../../core/trace/protocol-presentation.ts';
import { PAXOS_PRESENTATION } from '../paxos/presentation.ts';
import { RAFT_PRESENTATION } from '../raft/presentation.ts';
import { RAFT_SIMULATION } from '../raft/simulation.ts';
import { RAFT_STEPS } from '../raft/steps/raft-steps.ts';
import { TABLE_SOLVERS } from '../../core/table/table-solver.ts';
import { PAXOS_TABLE_SOLVER } from '../paxos/table/paxos-table-solver.ts';
import { RAFT_TABLE_SOLVER } from '../raft/table/raft-table-solver.ts';
import { ONE_VALUE_STEPS } from '../../core/steps/consensus/one-value-steps.ts';
import { PAXOS_ONE_VALUE_STEPS } from '../paxos/steps/actions/index.ts';
import { parseAssignment } from '../../core/scenario/assignment.ts';
import { ASSIGNMENT_PARSER } from '../../core/scenario/find-assignment.ts';
import { LOAD_WORDINGS } from '../../core/claims/load-claims.ts';
import { wordReport, wordUnchangedLoad } from '../../core/claims/load-wordings.ts';
import { judgeLoad } from '../../core/metrics/load/judge-load.ts';
import { LOAD_JUDGE } from '../../core/metrics/load/load-judgment.ts';

registerPresentation('multi-paxos', PAXOS_PRESENTATION);
ONE_VALUE_STEPS.register('multi-paxos', PAXOS_ONE_VALUE_STEPS);

PROTOCOL_SIMULATIONS.register('raft', RAFT_SIMULATION);
registerPresentation('raft', RAFT_PRESENTATION);
PROTOCOL_STEPS.register('raft', RAFT_STEPS);

TABLE_SOLVERS.register('multi-paxos', PAXOS_TABLE_SOLVER);
TABLE_SOLVERS.register('raft', RAFT_TABLE_SOLVER);

ASSIGNMENT_PARSER.register(parseAssignment);
LOAD_JUDGE.register(judgeLoad);
LOAD_WORDINGS.register({ wordReport, wordUnchangedLoad });
