// The liveness check, modeled on the liveness mode of TigerBeetle's simulator. After a fault phase, only a core of nodes is repaired. The
// other nodes keep or get permanent faults, and the cluster must make progress under load, also after each further disturbance.
import {
  makeRandomStream,
  pickRandom,
  randomBelow,
  randomChance,
  randomBetween,
  formatAddress,
  type RandomStream,
  type NodeId,
} from '../../../base/index.ts';
import { bugSearchAdapterOf, type LivenessGuarantees } from '../protocol-search.ts';
import { configuredQuorumSize, type SimulationInput } from '../../sim/index.ts';
import type { CheckedRun } from '../checked-run.ts';
import { newestAppliedConfiguration } from '../configurations.ts';
import { MAX_SEARCH_NODES } from '../fault-injector.ts';
import {
  existingCutInputs,
  hubCutInputs,
  permanentFaultInputs,
  repairInputs,
  stableSettingInputs,
  TIMEOUT_MICROS,
  type FaultClass,
} from './environment.ts';
import { isMembershipKnown, isViableCore, possibleConfigurations, repairableNodes, replicasOf, shrinkCore } from './healthy-core.ts';
import { awaitConvergence, awaitProgress, RECOVERY_TIMEOUTS, requireProgressBeforeRepair, runFor, workingLeader } from './progress.ts';

/** Deadline after a disturbance of a working cluster, in election timeouts. */
const DISTURBANCE_TIMEOUTS = 50;
/** Length of the required window, in election timeouts. Every election timer and quorum check fires within the shorter window. */
const WINDOW_TIMEOUTS = { normal: 3, thorough: 6 } as const;
/** The window if the preferred leader is faulty. It exceeds the first retry delay of 10T, so the delay must grow (rules H3, RT4). */
const PREFERRED_WINDOW_TIMEOUTS = 14;
const THOROUGH_DISTURBANCES = 4;

/** Continues a run after its fault phase. Returns a description of the stall, or null if the cluster made progress or has no quorum left. */
export function checkLiveness(run: CheckedRun, thorough = false): string | null {
  requireProgressBeforeRepair(run);
  const { world } = run;
  const s = makeRandomStream(world.config.seed, `liveness ${world.events}`);
  const guarantees = bugSearchAdapterOf(world.config).liveness;
  const faults: FaultClass = guarantees.requiredLinks(world.config) !== 'all' && randomChance(s, 600_000) ? 'links' : 'disks';
  let core = repairableNodes(world);
  /** The configurations of which the core must contain a quorum. */
  let configurations = possibleConfigurations(run);

  if (!isViableCore(world, core, configurations)) return null;
  let stall = repairCore();
  const disturbances = [failNodes, failNodes, transferLeadership, changeMembers, briefOutage, briefOutage];
  for (let left = thorough ? THOROUGH_DISTURBANCES : randomBelow(s, 2); left > 0; left--) stall ??= pickRandom(s, disturbances)();
  // These disturbances come last, because they leave a core that cannot survive another.
  if (thorough || randomChance(s, 250_000)) stall ??= faults === 'links' ? keepOnlyHub() : keepOnlyWriteQuorum();
  return stall ?? repairAndDrain();

  function repairCore(): string | null {
    const outside = randomChance(s, 500_000) ? removeFromCore() : [];
    const cuts = faults === 'links' ? existingCutInputs(world, core) : [];
    run.applyAll([...stableSettingInputs(world, s), ...repairInputs(world, core), ...cuts]);
    addFaults(outside);
    return requireProgress('the repair', RECOVERY_TIMEOUTS);
  }

  function failNodes(): string | null {
    const failed = removeFromCore();
    if (failed.length === 0) return null;
    addFaults(failed);
    return requireProgress(`the failure of ${formatNodes(failed)}`);
  }

  function transferLeadership(mayInterrupt = true): string | null {
    const to = pickRandom(s, newestAppliedConfiguration(world).members);
    run.apply({ kind: 'transfer', to });
    return requireProgress(`a transfer to n${to}${mayInterrupt ? maybeInterrupt([to]) : ''}`);
  }

  function changeMembers(): string | null {
    const kept = randomChance(s, 400_000) ? [] : core.filter(() => randomChance(s, 700_000));
    const length = Math.min(randomBelow(s, 4), MAX_SEARCH_NODES - world.nodes.length);
    const added = Array.from({ length }, (_, i) => world.nodes.length + 1 + i);
    const members = [...kept, ...added];
    if (replicasOf(world, members).length === 0) return null;
    core = [...core, ...added];
    configurations = [...configurations, members];
    const policy = pickRandom(s, ['stop-the-world', 'alpha-window'] as const);
    run.applyAll([...added.map((): SimulationInput => ({ kind: 'add-node' })), { kind: 'reconfigure', members, policy }]);
    return requireProgress(`a change of the members to ${formatNodes(members)}${maybeInterrupt(members)}`);
  }

  function briefOutage(): string | null {
    const side = core.filter(() => randomChance(s, 500_000));
    return requireProgress(runBriefOutage(run, core, side, s));
  }

  /** Interrupts half of the operator's actions with an outage. A partition cuts off the action's targets. Returns a text to append. */
  function maybeInterrupt(targets: readonly NodeId[]): string {
    if (randomChance(s, 500_000)) return '';
    if (randomChance(s, 700_000)) runUntilNextStage(run, guarantees);
    else runFor(run, randomBelow(s, TIMEOUT_MICROS));
    return ` and ${runBriefOutage(run, core, targets, s)}`;
  }

  function keepOnlyHub(): string | null {
    if (guarantees.requiredLinks(world.config) !== 'hub' || configurations.length > 1) return null;
    const hubs = replicasOf(world, configurations[0]!).filter((id) => core.includes(id));
    const hub = pickRandom(s, hubs);
    run.applyAll(hubCutInputs(world, hub, s));
    return requireProgress(`cutting links other than those of n${hub}`);
  }

  // Rule F1: a leader needs only a Phase 2 quorum. If that quorum is too small to elect a leader, a transfer must not depose the leader.
  function keepOnlyWriteQuorum(): string | null {
    const leader = workingLeader(world)?.id ?? 0;
    const size = configurations[0]!.length;
    const isSmaller = configuredQuorumSize(world.config, 'phase2', size) < configuredQuorumSize(world.config, 'phase1', size);
    const mayResign = ![0, leader].includes(world.config.preferredLeader) || !guarantees.hasStableLeader(world.config);
    if (!isSmaller || mayResign || configurations.length > 1 || !core.includes(leader)) return null;
    const isViable = (rest: readonly NodeId[]): boolean => rest.includes(leader) && isViableCore(world, rest, configurations, 'phase2');
    core = shrinkCore(core, Infinity, isViable, s);
    const failed = world.nodes.map((n) => n.id).filter((id) => !core.includes(id));
    addFaults(failed, 'down');
    return requireProgress(`the failure of ${formatNodes(failed)}`) ?? transferLeadership(false);
  }

  function repairAndDrain(): string | null {
    core = repairableNodes(world);
    run.applyAll(repairInputs(world, core));
    return describeStall(awaitConvergence(run, core, RECOVERY_TIMEOUTS), 'the end of the load');
  }

  /** Removes one node or as many as possible from the core, and returns the removed nodes. */
  function removeFromCore(): readonly NodeId[] {
    const before = core;
    const count = pickRandom(s, [1, Infinity, Infinity]);
    core = shrinkCore(before, count, (rest) => isViableCore(world, rest, configurations), s);
    return before.filter((id) => !core.includes(id));
  }

  function addFaults(nodes: readonly NodeId[], faultClass = faults): void {
    for (const node of nodes) run.applyAll(permanentFaultInputs(world, node, faultClass, s));
  }

  function requireProgress(cause: string, timeouts = DISTURBANCE_TIMEOUTS): string | null {
    const { preferredLeader } = world.config;
    const usualWindow = WINDOW_TIMEOUTS[thorough ? 'thorough' : 'normal'];
    const isPreferredFaulty = preferredLeader !== 0 && !core.includes(preferredLeader);
    // Competing candidates can reach the maximum backoff at any time, and failed takeovers must double their delay several times.
    const deadline = guarantees.hasStableLeader(world.config) && !isPreferredFaulty ? timeouts : RECOVERY_TIMEOUTS;
    const problem = awaitProgress(run, core, deadline, isPreferredFaulty ? PREFERRED_WINDOW_TIMEOUTS : usualWindow);
    if (isMembershipKnown(world, core)) configurations = [newestAppliedConfiguration(world).members];
    return describeStall(problem, cause);
  }

  function describeStall(problem: string | null, cause: string): string | null {
    return problem === null ? null : `${problem} since ${cause} (healthy nodes: ${formatNodes(core)})`;
  }
}

const formatNodes = (nodes: readonly NodeId[]): string => nodes.map(formatAddress).join(' ');

/**
 * Runs a temporary fault of up to 4T that also affects the core: message loss, or a partition between `side` and the other nodes, or a
 * crash of the leader, which may also end the other two. Returns a description of the fault.
 */
function runBriefOutage(run: CheckedRun, core: readonly NodeId[], side: readonly NodeId[], s: RandomStream): string {
  const { world } = run;
  const leader = workingLeader(world)?.id;
  const fault = pickRandom(s, ['message loss', 'message loss', 'partition', 'partition', 'leader crash'] as const);
  const links = fault === 'partition' ? linksAcrossPartition(run, side) : [];
  for (const link of links) run.apply({ kind: 'cut', ...link });
  if (fault === 'message loss') run.apply({ kind: 'set', field: 'lossPpm', value: pickRandom(s, [100_000, 300_000, 600_000]) });
  if (fault !== 'leader crash') runFor(run, randomBetween(s, TIMEOUT_MICROS / 2, 4 * TIMEOUT_MICROS));
  const crashesLeader = leader !== undefined && (fault === 'leader crash' || randomChance(s, fault === 'partition' ? 500_000 : 200_000));
  if (crashesLeader) {
    run.apply({ kind: 'crash', node: leader });
    if (core.includes(leader)) run.apply({ kind: 'restart', node: leader });
  }
  if (fault === 'message loss') run.apply({ kind: 'set', field: 'lossPpm', value: 0 });
  for (const link of links) run.apply({ kind: 'mend', ...link });
  return `a brief ${fault}${crashesLeader && fault !== 'leader crash' ? ' with a leader crash' : ''}`;
}

// Returns only working links, so that restoring them keeps the permanent cuts.
function linksAcrossPartition({ world }: CheckedRun, side: readonly NodeId[]): readonly { readonly from: NodeId; readonly to: NodeId }[] {
  const ids = world.nodes.map((n) => n.id);
  const crosses = (from: NodeId, to: NodeId): boolean => side.includes(from) !== side.includes(to) && !world.isCut(from, to);
  return ids.flatMap((from) => ids.filter((to) => crosses(from, to)).map((to) => ({ from, to })));
}

/** Runs until the leader's transfer or membership change reaches its next stage, for at most 2T. A random moment rarely hits that step. */
function runUntilNextStage(run: CheckedRun, guarantees: LivenessGuarantees): void {
  const leader = workingLeader(run.world);
  const stage = (): string | undefined => leader && guarantees.openOperation(leader.node)?.kind;
  const initial = stage();
  const end = run.world.now + 2 * TIMEOUT_MICROS;
  while (initial !== undefined && stage() === initial && run.world.now < end && run.step() !== null);
}
