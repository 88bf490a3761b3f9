// Times one write with two sets of fsync latencies, in copies of a cluster. Crashes, pauses, cuts and standing losses stay in force.
import { USER_CLIENT_ID, type Micros, type NodeId } from '../../base/index.ts';
import type { DiskSpeeds } from '../sim/config/disk-speeds.ts';
import type { AnyEventRecord, AnyWorld, WorldConfig } from '../sim/types.ts';

/** The limits of each wait, for a reply or for an idle cluster. */
const MAX_EVENTS = 10_000;
const MAX_WAIT_MICROS: Micros = 60_000_000;
/** A leader that is about to be replaced can still answer the warm-up write. */
const MAX_ATTEMPTS = 3;

/** Random draws depend on the order of events, which the disks change. Only without them do two trials have the same delays. */
const TRIAL_SETTINGS: Partial<WorldConfig> = {
  jitterMicros: 0,
  delayShape: 'uniform',
  lossPpm: 0,
  duplicatePpm: 0,
  syncJitterPercent: 0,
  stallPpm: 0,
  clients: 0,
};

interface WriteTrial {
  readonly totalMicros: Micros;
  /** The node that has replied. */
  readonly node: NodeId;
}

export type TrialFailure = 'no-reply' | 'by-hand' | 'leader-changes';

export type DiskComparison =
  | { readonly outcome: 'timed'; readonly before: Micros; readonly after: Micros }
  | { readonly outcome: TrialFailure };

function copyWithDisks(world: AnyWorld, { syncMicros, nodeSyncMicros }: DiskSpeeds, clientTimeoutMicros: Micros): AnyWorld {
  const copy = world.clone();
  copy.config = { ...world.config, ...TRIAL_SETTINGS, syncMicros, nodeSyncMicros, clientTimeoutMicros };
  // The clients give up their commands, because a retry could delay just one of the trials.
  copy.sessions = copy.sessions.map((session) => ({ ...session, state: 'idle', operation: null }));
  return copy;
}

function* runWithinLimits(world: AnyWorld): Generator<AnyEventRecord> {
  const deadline = world.now + MAX_WAIT_MICROS;
  for (let i = 0; i < MAX_EVENTS && (world.nextAt() ?? Infinity) <= deadline; i++) yield world.step()!;
}

function sendWrite(world: AnyWorld, to?: NodeId): WriteTrial | null {
  world.apply({ kind: 'command', operation: { op: 'put', key: 'x', value: '0' }, ...(to && { to }) }, world.now);
  for (const { actor, happening, worldNotes } of runWithinLimits(world)) {
    const answer = worldNotes.find((note) => note.kind === 'answered');
    if (actor === USER_CLIENT_ID && answer !== undefined && happening.kind === 'deliver')
      return { totalMicros: answer.afterMicros, node: happening.flight.from };
  }
  return null;
}

/** Runs until the nodes that `leader` reaches have its entries and idle disks. A node that never gets the entries only delays this. */
function waitUntilIdle(world: AnyWorld, leader: NodeId): void {
  const peers = world.nodes.filter(({ id }) => !world.isCut(leader, id) && !world.isCut(id, leader));
  const { commitIndex } = world.node(leader).node;
  const catchUpDeadline = world.now + 2 * world.config.electionTimeoutMicros;
  const isIdle = ({ status, disk, node }: AnyWorld['nodes'][number]): boolean =>
    status !== 'up' || (disk.sync === null && !disk.wanted && (node.commitIndex >= commitIndex || world.now > catchUpDeadline));
  const events = runWithinLimits(world);
  while (!peers.every(isIdle)) if (events.next().done === true) return;
}

/**
 * A warm-up write with the disks of `after` first completes any election or recovery. Both trials start from the resulting state, and
 * count only if the same leader serves them. `world` is not changed.
 */
export function compareDisks(world: AnyWorld, before: DiskSpeeds, after: DiskSpeeds): DiskComparison {
  const start = copyWithDisks(world, after, world.config.clientTimeoutMicros);
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    const leader = sendWrite(start)?.node;
    if (leader === undefined) return { outcome: world.config.byHand ? 'by-hand' : 'no-reply' };
    const reignIn = (state: AnyWorld): number => state.rules.reign(state.node(leader).node);
    const reign = reignIn(start);
    waitUntilIdle(start, leader);
    const [first, second] = [before, after].map((disks) => {
      const copy = copyWithDisks(start, disks, MAX_WAIT_MICROS);
      const trial = sendWrite(copy, leader);
      return trial?.node === leader && reignIn(copy) === reign ? trial : null;
    });
    if (first && second) return { outcome: 'timed', before: first.totalMicros, after: second.totalMicros };
  }
  return { outcome: 'leader-changes' };
}
