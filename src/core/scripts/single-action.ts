// The one input that stands for a script where the user must take every step: in an assignment, or with manual delivery.
import { errorResult, ok, type Result } from '../../base/index.ts';
import type { SimulationInput } from '../sim/index.ts';
import type { ScriptId } from '../sim/script-mark.ts';
import { runningLeaders } from '../steps/connectivity.ts';
import { splitOffLeader } from './cluster-state.ts';
import { makeDistinctWrite } from './distinct-write.ts';
import type { ScriptOrigin } from './rehearsal.ts';
import { ONE_NODE_MESSAGE } from './scripts.ts';

export function findSingleAction(script: ScriptId, { world, journal }: ScriptOrigin): Result<SimulationInput> {
  const [leader] = runningLeaders(world);
  const node = leader ?? world.nodes.find(({ status }) => status === 'up')?.id ?? 1;
  switch (script) {
    case 'send': {
      const earlierInputs = journal.filter(({ event }) => event < world.events);
      return ok({ kind: 'command', operation: makeDistinctWrite(world, earlierInputs), to: node });
    }
    case 'crash-leader':
      return leader === undefined ? errorResult('There is no leader at this moment.') : ok({ kind: 'crash', node: leader, keeps: 0 });
    case 'checkpoint':
      return ok({ kind: 'checkpoint', node });
    case 'partition':
      return world.nodes.length > 1 ? ok({ kind: 'partition', groups: splitOffLeader(world, node) }) : errorResult(ONE_NODE_MESSAGE);
    case 'gap':
      return errorResult('This takes several actions. In an assignment, you take each action yourself.');
  }
}
