// Brings a cluster into the state that a demonstration needs. Every repair is an ordinary input, and so becomes a visible step.
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS, DEFAULT_CONFIG, isConfiguredWitness, isHeartbeat, nodeStateReaderOf } from '../sim/index.ts';
import type { AnySimNode, AnyWorld, SimulationInput } from '../sim/types.ts';
import { canExchangeMessages } from '../steps/delays/connectivity.ts';
import { findWorkingLeader } from '../sim/working-leader.ts';
import { currentMembers, findElectableNodes, isSimulatedClientWaiting, isUserWaiting } from './cluster-state.ts';
import type { Rehearsal } from './rehearsal.ts';
import { isCrashedByDemonstration } from './user-faults.ts';

/** An election timer runs for at most two timeouts. A third leaves time for the election itself. */
const TIMEOUTS_PER_ELECTION = 3;
/** A command whose retry is far away must not use up the events that the script itself needs. */
const MAX_EVENTS_UNTIL_REPLY = 1_000;
/** A change that cannot complete must not use up those events either. Adding a node to nine takes about 1,300, most for its no-ops. */
const MAX_EVENTS_OF_MEMBERSHIP_CHANGE = 2_000;

function listNodeRepairs({ id: node, status, disk }: AnySimNode): SimulationInput[] {
  const repairs: SimulationInput[] = disk.full ? [{ kind: 'free-disk', node }] : [];
  if (status === 'paused') repairs.push({ kind: 'resume', node });
  if (status === 'crashed') repairs.push({ kind: 'restart', node });
  return repairs;
}

/** Removes message loss and slow disks. A chapter also returns to the other settings with which the story began. */
function listSettingRepairs({ config, header }: AnyWorld, isChapter: boolean): SimulationInput[] {
  const syncMicros = Math.min(config.syncMicros, DEFAULT_CONFIG.syncMicros);
  const wanted = { ...(isChapter ? header.config : config), byHand: false, lossPpm: 0, syncMicros };
  const fields = CONFIG_FIELD_NAMES.filter((field) => CONFIG_FIELDS[field].live && config[field] !== wanted[field]);
  const slowNodes = config.nodeSyncMicros.flatMap((micros, i) => (micros !== null && micros > syncMicros ? [i + 1] : []));
  return [
    ...fields.map((field): SimulationInput => ({ kind: 'set', field, value: wanted[field]! })),
    ...slowNodes.map((node): SimulationInput => ({ kind: 'set-node-sync', node, micros: null })),
  ];
}

/** Stops the simulated clients, and turns group commit back on if the user has turned it off, so that their queue drains quickly. */
function stopLoad(rehearsal: Rehearsal): void {
  const { config, header } = rehearsal.world;
  rehearsal.apply({ kind: 'set', field: 'clients', value: 0 });
  if (config.syncPolicy === 'each' && header.config.syncPolicy === 'group')
    rehearsal.apply({ kind: 'set', field: 'syncPolicy', value: 'group' });
}

/** Undoes the crashes of earlier demonstrations first, because that may leave the user's faults in place. */
function repairCluster(rehearsal: Rehearsal, spareNodes: number): void {
  const { world, options } = rehearsal;
  const needsRepair = (): boolean => {
    if (options.repairs === 'faults' || options.repairs === 'settings') return true;
    return findElectableNodes(world, spareNodes).length === 0 && (spareNodes > 0 || findWorkingLeader(world) === undefined);
  };
  if (world.config.byHand) rehearsal.apply({ kind: 'set', field: 'byHand', value: false });
  if (options.repairs === 'settings') for (const input of listSettingRepairs(world, options.isChapter)) rehearsal.apply(input);
  for (const node of currentMembers(world)) {
    if (isCrashedByDemonstration(rehearsal.earlierInputs, node) && needsRepair()) rehearsal.apply({ kind: 'restart', node });
  }
  if (world.network.hasFaults && needsRepair()) rehearsal.apply({ kind: 'heal' });
  for (const id of currentMembers(world)) {
    if (needsRepair()) for (const input of listNodeRepairs(world.node(id))) rehearsal.apply(input);
  }
}

/** Waits for a leader. Starts an election if no timer does, as with lazy elections. */
export function waitForLeader(rehearsal: Rehearsal): boolean {
  const { world } = rehearsal;
  const hasLeader = (): boolean => findWorkingLeader(world) !== undefined;
  if (hasLeader()) return true;
  const [node] = findElectableNodes(world);
  if (node === undefined) return false;
  if (rehearsal.waitFor(hasLeader, TIMEOUTS_PER_ELECTION * world.config.electionTimeoutMicros + world.config.leaseMicros)) return true;
  if (world.config.election === 'lazy') rehearsal.apply({ kind: 'campaign', node });
  return rehearsal.waitFor(hasLeader);
}

function hasLeaderWithSettledMembers(world: AnyWorld): boolean {
  const leader = findWorkingLeader(world);
  return leader !== undefined && nodeStateReaderOf(world).isChangingMembers?.(world.node(leader).node) !== true;
}

/**
 * Waits until the user has every reply, a membership change is in effect, and the leader's followers have applied its log. Gives up if that
 * takes too long.
 */
export function waitForQuiet(rehearsal: Rehearsal): void {
  const { world } = rehearsal;
  if (findWorkingLeader(world) === undefined && findElectableNodes(world).length === 0) return;
  const lastEvent = world.events + MAX_EVENTS_UNTIL_REPLY;
  rehearsal.waitFor(() => world.events >= lastEvent || (!isUserWaiting(world) && findWorkingLeader(world) !== undefined));
  if (findWorkingLeader(world) === undefined) return;
  const lastEventOfChange = world.events + MAX_EVENTS_OF_MEMBERSHIP_CHANGE;
  rehearsal.waitFor(() => world.events >= lastEventOfChange || hasLeaderWithSettledMembers(world));
  const leader = findWorkingLeader(world);
  if (leader === undefined) return;
  const lastSlot = world.node(leader).node.log.last();
  const replicas = currentMembers(world).filter((id) => canExchangeMessages(world, leader, id) && !isConfiguredWitness(world.config, id));
  const isCurrent = ({ node }: AnySimNode): boolean => node.appliedIndex >= lastSlot && node.leader !== 0;
  rehearsal.waitFor(() => replicas.every((id) => isCurrent(world.node(id))), TIMEOUTS_PER_ELECTION * world.config.electionTimeoutMicros);
  const isIdle = (): boolean =>
    replicas.every((id) => world.node(id).disk.sync === null) &&
    world.flights().every(({ to, message }) => isHeartbeat(message) || !replicas.includes(to));
  if (world.config.clients === 0) rehearsal.waitFor(isIdle, world.config.electionTimeoutMicros);
}

/** Makes sure that the cluster has a leader, and `spareNodes` more running nodes than a quorum. */
export function setUpCluster(rehearsal: Rehearsal, spareNodes: number): boolean {
  const { world, inputs, options } = rehearsal;
  const needsIdleCluster = options.isChapter || options.repairs === 'load' || options.repairs === 'settings';
  if (needsIdleCluster && world.config.clients > 0) stopLoad(rehearsal);
  repairCluster(rehearsal, spareNodes);
  if (spareNodes > 0 && findElectableNodes(world, spareNodes).length === 0) return false;
  if (options.attempt > 0) rehearsal.wait(options.attempt * world.config.heartbeatMicros);
  const isReady = inputs.length === 0 && findWorkingLeader(world) !== undefined;
  if (!waitForLeader(rehearsal)) return false;
  if (world.config.clients === 0) rehearsal.waitFor(() => !isSimulatedClientWaiting(world));
  if (!isReady || options.isChapter) waitForQuiet(rehearsal);
  return waitForLeader(rehearsal);
}
