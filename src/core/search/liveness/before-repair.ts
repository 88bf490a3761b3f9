// A repair can hide a stall: a restarted node may be the one that a leader is waiting for. This check therefore repairs nothing if the
// cluster has a healthy quorum, and otherwise one thing at a time, until it has one.
import { makeRandomStream, randomBelow } from '../../../base/prng.ts';
import type { NodeId } from '../../../base/units.ts';
import { bugSearchAdapterOf } from '../../../protocols/search.ts';
import type { AnyWorld } from '../../sim/world.ts';
import type { CheckedRun } from '../checked-run.ts';
import { newestAppliedConfiguration } from '../configurations.ts';
import { idleSettingInputs, repairInputs } from './environment.ts';
import { isMembershipKnown, isViableCore, repairableNodes } from './healthy-core.ts';
import { StallError } from './leader-progress.ts';
import {
  awaitLeaderCommit,
  findIdleOperation,
  findUnansweredRequest,
  RECOVERY_TIMEOUTS,
  sendTestWrite,
  waitUntilSolved,
} from './progress.ts';

/** The first engine that completes a membership change without client commands (rule M3). */
const FIRST_ENGINE_WITH_IDLE_CHANGES = 6;

/** Requires progress from the cluster as the faults, including `injectLastFaults`, left it. The run stays unchanged unless the check fails. */
export const requireProgressBeforeRepair = (original: CheckedRun, injectLastFaults?: (copy: CheckedRun) => void): void =>
  original.checkOnCopy((run) => {
    const { world } = run;
    for (const input of idleSettingInputs(world)) run.apply(input);
    injectLastFaults?.(run);
    const core = repairUntilViable(run);
    if (core === null) return;
    const requireSolved = (findProblem: () => string | null): void => {
      // A change that was already under way may take the quorum away.
      const problem = waitUntilSolved(run, core, RECOVERY_TIMEOUTS, () => (hasQuorums(world, core) ? findProblem() : null));
      if (problem !== null && findCore(world) !== null)
        throw new StallError(`${problem} without further repairs (healthy nodes: n${core.join(' n')})`);
    };
    if (world.config.engine >= FIRST_ENGINE_WITH_IDLE_CHANGES) requireSolved(() => findIdleOperation(world, core));
    sendTestWrite(run, core.find((id) => world.node(id).node.role === 'leader') ?? core[0]!);
    requireSolved(() => findUnansweredRequest(world, Infinity));
  });

/** Restores the links, resumes nodes, and then restarts nodes in random order. Returns the core as soon as there is one, or null if there is none. */
function repairUntilViable(run: CheckedRun): readonly NodeId[] | null {
  const { world } = run;
  const stream = makeRandomStream(world.config.seed, `repairs ${world.events}`);
  if (findCore(world) === null) awaitLeaderCommit(run);
  if (findCore(world) === null) run.apply({ kind: 'heal' });
  for (const { id, status } of world.nodes) if (status === 'paused' && findCore(world) === null) run.apply({ kind: 'resume', node: id });
  const nodes = [...repairableNodes(world)];
  while (findCore(world) === null && nodes.length > 0)
    for (const input of repairInputs(world, nodes.splice(randomBelow(stream, nodes.length), 1))) run.apply(input);
  return findCore(world);
}

/** Returns healthy nodes that reach each other and the clients, and from which the specification promises progress. */
function findCore(world: AnyWorld): readonly NodeId[] | null {
  const intact = repairableNodes(world);
  const up = world.nodes.filter((n) => n.status === 'up').map((n) => n.id);
  const cuts = world.network.cuts();
  const isIsolated = (id: NodeId): boolean => up.every((other) => other === id || (world.isCut(id, other) && world.isCut(other, id)));
  const isPartial = cuts.some((ends) => ends.every((id) => up.includes(id) && !isIsolated(id)));
  if (isPartial && bugSearchAdapterOf(world.config).liveness.requiredLinks(world.config) === 'all') return null;
  const isCutFromClients = (id: NodeId): boolean => world.sessions.some((s) => world.isCut(id, s.client));
  // A node that reaches other nodes but no client can become the leader, and then no command completes.
  if (up.some((id) => isCutFromClients(id) && !isIsolated(id))) return null;
  const healthy = up.filter((id) => intact.includes(id) && !world.node(id).disk.full && !isCutFromClients(id));
  const joinIfConnected = (core: readonly NodeId[], id: NodeId): readonly NodeId[] =>
    core.every((other) => other !== id && !world.isCut(id, other) && !world.isCut(other, id)) ? [...core, id] : core;
  return healthy.map((first) => healthy.reduce(joinIfConnected, [first])).find((core) => hasQuorums(world, core)) ?? null;
}

/** Whether the core has a quorum of each configuration that its nodes use. Former members count until the current ones know better. */
function hasQuorums(world: AnyWorld, core: readonly NodeId[]): boolean {
  const { members } = newestAppliedConfiguration(world);
  const { liveness } = bugSearchAdapterOf(world.config);
  const nodes = new Set(isMembershipKnown(world, core) ? core.filter((id) => members.includes(id)) : core);
  const configurations = [members];
  // Also require a quorum of each configuration that these nodes still use. After a restart, a change can be committed although no node
  // knows it.
  for (const id of nodes)
    for (const inForce of liveness.configurationsInForce(world.node(id).node)) {
      configurations.push(inForce);
      for (const member of inForce) if (core.includes(member)) nodes.add(member);
    }
  return isViableCore(world, core, configurations);
}
