// The liveness check, modeled on the liveness mode of TigerBeetle's simulator. After a fault phase, only a core of nodes is repaired. The
// other nodes keep or get permanent faults, and the cluster must make progress under load, also after each further disturbance.
import {
  makeRandomStream,
  nodeName,
  pickRandom,
  randomBelow,
  randomChance,
  randomBetween,
  formatAddress,
  type RandomStream,
  type NodeId,
} from '../../../../../base/index.ts';
import { bugSearchAdapterOf, type LivenessGuarantees } from '../protocol-search.ts';
import { configuredQuorumSize, type SimulationInput } from '../../../../../core/sim/index.ts';
import type { AnyWorld } from '../../../../../core/sim/types.ts';
import type { CheckedRun } from '../checked-run.ts';
import { newestAppliedConfiguration } from '../configurations.ts';
import { MAX_SEARCH_NODES } from '../fault-injector.ts';
import {
  existingCutInputs,
  hubCutInputs,
  permanentFaultInputs,
  listRepairInputs,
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
  return new LivenessCheck(run, thorough).findStall();
}

/** The repair and each disturbance return a description of the stall that followed, or null. */
class LivenessCheck {
  private readonly run: CheckedRun;
  private readonly world: AnyWorld;
  /** Selects more disturbances and a longer window. */
  private readonly thorough: boolean;
  private readonly stream: RandomStream;
  private readonly guarantees: LivenessGuarantees;
  /** The class of permanent faults that the nodes outside the core get. */
  private readonly faults: FaultClass;
  /** The healthy nodes, which must make progress. */
  private core: readonly NodeId[];
  /** The configurations of which the core must contain a quorum. */
  private configurations: readonly (readonly NodeId[])[];

  constructor(run: CheckedRun, thorough: boolean) {
    const { world } = run;
    this.run = run;
    this.world = world;
    this.thorough = thorough;
    this.stream = makeRandomStream(world.config.seed, `liveness ${world.events}`);
    this.guarantees = bugSearchAdapterOf(world.config).liveness;
    this.faults = this.guarantees.requiredLinks(world.config) !== 'all' && randomChance(this.stream, 600_000) ? 'links' : 'disks';
    this.core = repairableNodes(world);
    this.configurations = possibleConfigurations(run);
  }

  findStall(): string | null {
    const { stream } = this;
    if (!isViableCore(this.world, this.core, this.configurations)) return null;
    let stall = this.repairCore();
    const disturbances = ['failNodes', 'failNodes', 'transferLeadership', 'changeMembers', 'briefOutage', 'briefOutage'] as const;
    for (let left = this.thorough ? THOROUGH_DISTURBANCES : randomBelow(stream, 2); left > 0; left--)
      stall ??= this[pickRandom(stream, disturbances)]();
    // These disturbances come last, because they leave a core that cannot survive another.
    if (this.thorough || randomChance(stream, 250_000)) stall ??= this.faults === 'links' ? this.keepOnlyHub() : this.keepOnlyWriteQuorum();
    return stall ?? this.repairAndDrain();
  }

  private repairCore(): string | null {
    const { world } = this;
    const outside = randomChance(this.stream, 500_000) ? this.removeFromCore() : [];
    const cuts = this.faults === 'links' ? existingCutInputs(world, this.core) : [];
    this.run.applyAll([...stableSettingInputs(world, this.stream), ...listRepairInputs(world, this.core), ...cuts]);
    this.addFaults(outside);
    return this.requireProgress('the repair', RECOVERY_TIMEOUTS);
  }

  private failNodes(): string | null {
    const failed = this.removeFromCore();
    if (failed.length === 0) return null;
    this.addFaults(failed);
    return this.requireProgress(`the failure of ${formatNodes(failed)}`);
  }

  private transferLeadership(mayInterrupt = true): string | null {
    const to = pickRandom(this.stream, newestAppliedConfiguration(this.world).members);
    this.run.apply({ kind: 'transfer', to });
    return this.requireProgress(`a transfer to ${nodeName(to)}${mayInterrupt ? this.maybeInterrupt([to]) : ''}`);
  }

  private changeMembers(): string | null {
    const { world, stream } = this;
    if (world.config.rules !== undefined) return null;
    const kept = randomChance(stream, 400_000) ? [] : this.core.filter(() => randomChance(stream, 700_000));
    const length = Math.min(randomBelow(stream, 4), MAX_SEARCH_NODES - world.nodes.length);
    const added = Array.from({ length }, (_, i) => world.nodes.length + 1 + i);
    const members = [...kept, ...added];
    if (replicasOf(world, members).length === 0) return null;
    this.core = [...this.core, ...added];
    this.configurations = [...this.configurations, members];
    const policy = pickRandom(stream, ['stop-the-world', 'alpha-window'] as const);
    this.run.applyAll([...added.map((): SimulationInput => ({ kind: 'add-node' })), { kind: 'reconfigure', members, policy }]);
    return this.requireProgress(`a change of the members to ${formatNodes(members)}${this.maybeInterrupt(members)}`);
  }

  private briefOutage(): string | null {
    const side = this.core.filter(() => randomChance(this.stream, 500_000));
    return this.requireProgress(runBriefOutage(this.run, this.core, side, this.stream));
  }

  /** Interrupts half of the operator's actions with an outage. A partition cuts off the action's targets. Returns a text to append. */
  private maybeInterrupt(targets: readonly NodeId[]): string {
    const { run, stream } = this;
    if (randomChance(stream, 500_000)) return '';
    if (randomChance(stream, 700_000)) runUntilNextStage(run, this.guarantees);
    else runFor(run, randomBelow(stream, TIMEOUT_MICROS));
    return ` and ${runBriefOutage(run, this.core, targets, stream)}`;
  }

  private keepOnlyHub(): string | null {
    const { world } = this;
    if (this.guarantees.requiredLinks(world.config) !== 'hub' || this.configurations.length > 1) return null;
    const hubs = replicasOf(world, this.configurations[0]!).filter((id) => this.core.includes(id));
    const hub = pickRandom(this.stream, hubs);
    this.run.applyAll(hubCutInputs(world, hub, this.stream));
    return this.requireProgress(`cutting links other than those of ${nodeName(hub)}`);
  }

  // Rule F1: a leader needs only a Phase 2 quorum. If that quorum is too small to elect a leader, a transfer must not depose the leader.
  private keepOnlyWriteQuorum(): string | null {
    const { world } = this;
    const leader = workingLeader(world)?.id ?? 0;
    const size = this.configurations[0]!.length;
    const isSmaller = configuredQuorumSize(world.config, 'phase2', size) < configuredQuorumSize(world.config, 'phase1', size);
    const mayResign = ![0, leader].includes(world.config.preferredLeader) || !this.guarantees.hasStableLeader(world.config);
    if (!isSmaller || mayResign || this.configurations.length > 1 || !this.core.includes(leader)) return null;
    const isViable = (rest: readonly NodeId[]): boolean =>
      rest.includes(leader) && isViableCore(world, rest, this.configurations, 'phase2');
    this.core = shrinkCore(this.core, Infinity, isViable, this.stream);
    const failed = world.nodes.map((n) => n.id).filter((id) => !this.core.includes(id));
    this.addFaults(failed, 'down');
    return this.requireProgress(`the failure of ${formatNodes(failed)}`) ?? this.transferLeadership(false);
  }

  private repairAndDrain(): string | null {
    this.core = repairableNodes(this.world);
    this.run.applyAll(listRepairInputs(this.world, this.core));
    return this.describeStall(awaitConvergence(this.run, this.core, RECOVERY_TIMEOUTS), 'the end of the load');
  }

  /** Removes one node or as many as possible from the core, and returns the removed nodes. */
  private removeFromCore(): readonly NodeId[] {
    const before = this.core;
    const count = pickRandom(this.stream, [1, Infinity, Infinity]);
    this.core = shrinkCore(before, count, (rest) => isViableCore(this.world, rest, this.configurations), this.stream);
    return before.filter((id) => !this.core.includes(id));
  }

  private addFaults(nodes: readonly NodeId[], faultClass = this.faults): void {
    for (const node of nodes) this.run.applyAll(permanentFaultInputs(this.world, node, faultClass, this.stream));
  }

  private requireProgress(cause: string, timeouts = DISTURBANCE_TIMEOUTS): string | null {
    const { world } = this;
    const { preferredLeader } = world.config;
    const usualWindow = WINDOW_TIMEOUTS[this.thorough ? 'thorough' : 'normal'];
    const isPreferredFaulty = preferredLeader !== 0 && !this.core.includes(preferredLeader);
    // Competing candidates can reach the maximum backoff at any time, and failed takeovers must double their delay several times.
    const deadline = this.guarantees.hasStableLeader(world.config) && !isPreferredFaulty ? timeouts : RECOVERY_TIMEOUTS;
    const problem = awaitProgress(this.run, this.core, deadline, isPreferredFaulty ? PREFERRED_WINDOW_TIMEOUTS : usualWindow);
    if (isMembershipKnown(world, this.core)) this.configurations = [newestAppliedConfiguration(world).members];
    return this.describeStall(problem, cause);
  }

  private describeStall(problem: string | null, cause: string): string | null {
    return problem === null ? null : `${problem} since ${cause} (healthy nodes: ${formatNodes(this.core)})`;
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
