// The inputs of the buttons that act at once. They repair nothing, so the user sees what the cluster does in the state that it is in.
import { errorResult, groupBy, nodeName, ok, type NodeId, type Result } from '../../base/index.ts';
import type { Operation } from '../../consensus/index.ts';
import { isConfiguredWitness, type AnyWorld, type SimulationInput } from '../sim/index.ts';
import type { ScriptId } from '../sim/script-mark.ts';
import { runningLeaders } from '../steps/delays/connectivity.ts';
import { findElectableNodes, splitOffLeader } from './cluster-state.ts';
import { makeDistinctWrite } from './distinct-write.ts';
import { numberedWrite } from './numbered-write.ts';
import { appliedInputsOf, type ScriptOrigin } from './rehearsal.ts';

/** A write or a read that the user sends to a particular node. */
export interface DirectedCommand {
  readonly to: NodeId;
  readonly kind: 'write' | 'read';
}

const findLeader = (world: AnyWorld): NodeId | undefined =>
  runningLeaders(world)[0] ?? world.nodes.find(({ status, node }) => status === 'paused' && node.role === 'leader')?.id;

/** Returns the running leader, or else the node that is most likely to lead next. */
function findLikelyLeader(world: AnyWorld): NodeId {
  const running = world.nodes.filter(({ id, status }) => status === 'up' && !isConfiguredWitness(world.config, id));
  const electable = findElectableNodes(world);
  return (
    runningLeaders(world)[0] ?? electable.find((id) => world.node(id).node.role === 'candidate') ?? electable[0] ?? running[0]?.id ?? 1
  );
}

/** Reads the key that the user has written last. */
function makeRead(origin: ScriptOrigin): Operation {
  const writes = appliedInputsOf(origin).flatMap(({ input }) =>
    input.kind === 'command' && input.operation.op === 'put' ? [input.operation] : [],
  );
  return { op: 'get', key: (writes.at(-1) ?? numberedWrite(1)).key };
}

/** Cuts the node off from the majority. The input `partition` sets every link, so it is used only if it heals none. */
function cutOff(world: AnyWorld, node: NodeId): Result<SimulationInput[]> {
  const ids = world.nodes.map(({ id }) => id);
  const [minority] = splitOffLeader(world, node);
  const crosses = (from: NodeId, to: NodeId): boolean => minority!.includes(from) !== minority!.includes(to);
  const cuts = ids.flatMap((from) =>
    ids.filter((to) => crosses(from, to) && !world.isCut(from, to)).map((to): SimulationInput => ({ kind: 'cut', from, to })),
  );
  if (cuts.length === 0) return errorResult(`${nodeName(node)} is already cut off from the majority.`);
  const reachedBy = (from: NodeId): string => ids.filter((to) => !crosses(from, to) && !world.isCut(from, to)).join();
  const sides = [...groupBy([...new Set([...minority!, ...ids])], reachedBy)];
  const isPartition = sides.every(([reached, side]) => reached === side.join());
  return ok(isPartition ? [{ kind: 'partition', groups: sides.map(([, side]) => side) }] : cuts);
}

export function findSingleAction(script: ScriptId, origin: ScriptOrigin, command?: DirectedCommand): Result<SimulationInput[]> {
  const { world } = origin;
  const node = command?.to ?? findLikelyLeader(world);
  switch (script) {
    case 'send': {
      const operation = command?.kind === 'read' ? makeRead(origin) : makeDistinctWrite(world, appliedInputsOf(origin));
      return ok([{ kind: 'command', operation, to: node }]);
    }
    case 'crash-leader': {
      const leader = findLeader(world);
      return leader === undefined ? errorResult('There is no leader at this moment.') : ok([{ kind: 'crash', node: leader, keeps: 0 }]);
    }
    case 'checkpoint':
      return ok([{ kind: 'checkpoint', node }]);
    case 'partition':
      return world.nodes.length > 1 ? cutOff(world, findLeader(world) ?? node) : errorResult('A partition needs at least two nodes.');
    case 'gap':
      return errorResult('This takes several actions. In an assignment, you take each action yourself.');
  }
}
