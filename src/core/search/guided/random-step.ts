// One step of a guided search. A step picks a node, connects that node to some peers, makes it the leader and gives it a task. Any protocol
// event can end the step, so the next partition falls between two parts of an election, a commit or a membership change.
import { pickRandom, randomBelow, randomChance, type RandomStream, type Micros, type NodeId } from '../../../base/index.ts';
import { compareBallots, type ReadMode } from '../../../consensus/index.ts';
import { configuredQuorumSize, isConfiguredWitness, nodeStateReaderOf, type SimulationInput, type NodeEvent } from '../../sim/index.ts';
import type { CheckedRun } from '../checked-run.ts';
import { MAX_SEARCH_NODES } from '../fault-injector.ts';
import { ROUND_TRIP_MICROS } from './quiet-config.ts';

const PROTOCOL_EVENTS: ReadonlySet<NodeEvent['kind']> = new Set(['campaigned', 'elected', 'propose', 'chosen', 'followed', 'installed']);
const MAX_CAMPAIGNS = 3;

/** The weights from which a seed draws each task's frequency. Each seed omits some tasks, so that the others occur more often. */
const TASK_WEIGHT_CHOICES = {
  write: [8],
  writeWithLoss: [0, 3, 8],
  reconfigure: [0, 4, 6, 8],
  read: [0, 1],
  transfer: [0, 0, 3],
  restart: [0, 0, 1],
  wait: [2, 4],
};
type Task = keyof typeof TASK_WEIGHT_CHOICES;

/** The choices that stay fixed for all steps of a seed. */
export interface StepMix {
  /** Each task is repeated according to its weight. */
  readonly tasks: readonly Task[];
  /** Probability that a new partition holds the messages that cross it instead of losing them. */
  readonly holdPpm: number;
  /** If false, a node that has applied one membership change requests no other. */
  readonly repeatsChanges: boolean;
  /** An upper bound on the time for a request, a sync and the reply. */
  readonly roundTripMicros: Micros;
}

export const randomStepMix = (s: RandomStream): StepMix => ({
  tasks: Object.entries(TASK_WEIGHT_CHOICES).flatMap(([task, weights]) => Array<Task>(pickRandom(s, weights)).fill(task as Task)),
  holdPpm: pickRandom(s, [100_000, 600_000, 900_000]),
  repeatsChanges: randomChance(s, 300_000),
  roundTripMicros: ROUND_TRIP_MICROS,
});

type DrivenRun = Pick<CheckedRun, 'world' | 'violation' | 'step' | 'apply'>;

/** Runs one step. `onProtocolEvent` is called after each event that may have changed the abstract state. */
export function runRandomStep(run: DrivenRun, mix: StepMix, stream: RandomStream, onProtocolEvent: () => void): void {
  const { world } = run;
  const reader = nodeStateReaderOf(world);
  /** Probability that a protocol event ends the step. */
  const interruptPpm = pickRandom(stream, [0, 0, 0, 250_000]);
  let ended = false;
  let lastEvent = -1;
  let answeredWrites = 0;
  const isActive = (): boolean => !ended && run.violation === null;
  const leads = (id: NodeId): boolean => world.node(id).node.role === 'leader';
  const leaderCount = (): number => world.nodes.filter((n) => leads(n.id)).length;
  const actor = pickActor();
  const actorsMembers = (): readonly NodeId[] => reader.members(world.node(actor).node);

  if (randomChance(stream, 900_000)) connect();
  // A deposed leader campaigns again only after it has stepped down.
  if (leads(actor) && leaderCount() > 1 && randomChance(stream, 250_000)) restart(actor);
  if (randomChance(stream, 100_000)) deliverHeld();
  if (randomChance(stream, 950_000)) elect();
  if (leaderCount() > 1 && randomChance(stream, 600_000)) read();
  if (randomChance(stream, 500_000)) deliverHeld();
  if (leads(actor) || world.config.election !== 'eager') runTask(pickRandom(stream, mix.tasks));

  function runTask(task: Task): void {
    if (task === 'restart') restart(pickRandom(stream, world.nodes).id);
    else if (task === 'wait') runFor(world.config.heartbeatMicros * pickRandom(stream, [1, 1, 3]) + mix.roundTripMicros);
    else ({ write, writeWithLoss, reconfigure, read, transfer })[task]();
  }

  /** Picks a node that considers itself a member, even if its configuration is outdated. */
  function pickActor(): NodeId {
    const members = world.nodes.filter((n) => reader.membership(n.node) === 'member' && !isConfiguredWitness(world.config, n.id));
    const leaders = world.nodes.filter((n) => leads(n.id));
    const preferred = randomChance(stream, 300_000) && leaders.length > 0 ? leaders : members;
    return pickRandom(stream, preferred.length > 0 ? preferred : world.nodes).id;
  }

  /** Connects the actor to a minimal quorum of its own configuration, to a random group, or to all nodes. */
  function connect(): void {
    if (randomChance(stream, 80_000)) return apply({ kind: 'heal' });
    const all = world.nodes.map((n) => n.id);
    const members = actorsMembers();
    const group = randomChance(stream, 800_000) ? pickQuorum() : all.filter((id) => id === actor || randomChance(stream, 500_000));
    if (randomChance(stream, 200_000)) group.push(...all.filter((id) => !members.includes(id) && !group.includes(id)));
    group.sort((a, b) => a - b);
    const rest = all.filter((id) => !group.includes(id));
    const separates = (a: NodeId, b: NodeId): boolean => all.includes(a) && all.includes(b) && rest.includes(a) !== rest.includes(b);
    if (randomChance(stream, mix.holdPpm))
      for (const f of world.flights())
        if (f.waits !== true && f.fate === 'arrive' && separates(f.from, f.to)) apply({ kind: 'hold', flight: f.id });
    apply({ kind: 'partition', groups: rest.length > 0 && randomChance(stream, 600_000) ? [group, rest] : [group] });
  }

  /** Often picks the peers that know least, because they are the least likely to correct the actor. */
  function pickQuorum(): NodeId[] {
    const members = actorsMembers();
    const size = configuredQuorumSize(world.config, leads(actor) ? 'phase2' : 'both', members.length) - 1;
    const peers = members.filter((id) => id !== actor);
    if (randomChance(stream, 500_000)) return [actor, ...sample(peers, size)];
    const byKnowledge = (a: NodeId, b: NodeId): number =>
      compareBallots(reader.promised(world.node(a).node), reader.promised(world.node(b).node)) || Number(leads(a)) - Number(leads(b));
    return [actor, ...sample(peers, peers.length).sort(byKnowledge).slice(0, size)];
  }

  /** A campaign can fail because the actor's ballot is too low or because a lease is still valid, so the actor retries. */
  function elect(): void {
    for (let attempt = 1; attempt <= MAX_CAMPAIGNS && !leads(actor) && !ended; attempt++) {
      if (attempt === 2) runFor(world.config.leaseMicros + mix.roundTripMicros, () => leads(actor));
      apply({ kind: 'campaign', node: actor });
      runFor(2 * mix.roundTripMicros, () => leads(actor));
    }
  }

  function write(): void {
    const answered = answeredWrites;
    sendWrite();
    runFor(pickRandom(stream, [1, 3]) * world.config.heartbeatMicros + mix.roundTripMicros, () => answeredWrites > answered);
    if (answeredWrites > answered) runFor(mix.roundTripMicros);
  }

  /** Sends two writes, and loses the first write's messages to other nodes. */
  function writeWithLoss(): void {
    const before = world.node(actor).node.log.last();
    sendWrite();
    runFor(mix.roundTripMicros, () => world.node(actor).node.log.last() > before);
    for (const f of world.flights())
      if (f.from === actor && f.sentBy === lastEvent && f.fate === 'arrive') apply({ kind: 'drop', flight: f.id });
    sendWrite();
    runFor(2 * mix.roundTripMicros);
  }

  function sendWrite(): void {
    apply({ kind: 'command', operation: { op: 'put', key: 'x', value: `v${world.events}` }, to: actor });
  }

  function read(): void {
    sendReads();
    runFor(mix.roundTripMicros);
  }

  /** Reads at every node that considers itself the leader, including deposed leaders, and at followers if they can hold leases. */
  function sendReads(): void {
    const { leaseMicros, followerLeaseMicros, readMode } = world.config;
    const leaderModes: readonly ReadMode[] = leaseMicros > 0 ? ['leader-lease', 'leader-lease', 'quorum'] : ['quorum'];
    for (const { id } of world.nodes) {
      if (!leads(id) && (followerLeaseMicros === 0 || randomChance(stream, 300_000))) continue;
      const mode = !leads(id) ? 'follower-lease' : randomChance(stream, 150_000) ? readMode : pickRandom(stream, leaderModes);
      apply({ kind: 'command', operation: { op: 'get', key: 'x' }, to: id, mode });
    }
  }

  /** Adds, removes or replaces members, up to all of them. */
  function reconfigure(): void {
    const before = world.rules.membersBy(world.node(actor).node).slot;
    if (before > 0 && !mix.repeatsChanges) return write();
    const members = actorsMembers();
    const all = members.length;
    const [removed, added] = pickRandom<readonly [number, number]>(stream, [
      [1, 1],
      [1, 1],
      [2, 2],
      [all, Math.min(3, all)],
      [0, 1],
      [0, 2],
      [1, 0],
      [2, 0],
    ]);
    while (world.nodes.length < Math.min(MAX_SEARCH_NODES, all + added) && isActive()) apply({ kind: 'add-node' });
    const spares = world.nodes.map((n) => n.id).filter((id) => !members.includes(id));
    const ranked = sample(members, all);
    // An operator often removes the nodes that the leader cannot reach.
    const distance = (id: NodeId): number => (id === actor ? 0 : world.isCut(actor, id) ? 2 : 1);
    if (randomChance(stream, 500_000)) ranked.sort((a, b) => distance(a) - distance(b));
    const next = [...ranked.slice(0, Math.max(0, all - removed)), ...sample(spares, added)].sort((a, b) => a - b);
    if (next.length === 0) return;
    if (added > 0 && randomChance(stream, 700_000)) apply({ kind: 'heal' });
    apply({ kind: 'reconfigure', members: next, policy: pickRandom(stream, ['stop-the-world', 'alpha-window'] as const) });
    if (randomChance(stream, 30_000)) apply({ kind: 'cancel-reconfigure' });
    runFor(3 * world.config.heartbeatMicros, () => world.rules.membersBy(world.node(actor).node).slot > before);
  }

  function transfer(): void {
    apply({ kind: 'transfer', to: pickRandom(stream, actorsMembers()) });
    runFor(3 * mix.roundTripMicros);
  }

  function restart(node: NodeId): void {
    apply({ kind: 'crash', node });
    apply({ kind: 'restart', node });
  }

  /** Restores one link and delivers the messages that were held on it, however late they are. */
  function deliverHeld(): void {
    const held = world.agenda.held();
    const actorsHeld = held.filter((f) => f.from === actor || f.to === actor);
    if (held.length === 0) return;
    const { from, to } = pickRandom(stream, actorsHeld.length > 0 && randomChance(stream, 700_000) ? actorsHeld : held);
    if (world.isCut(from, to)) apply({ kind: 'mend', from, to });
    if (world.isCut(to, from) && randomChance(stream, 800_000)) apply({ kind: 'mend', from: to, to: from });
    for (const f of held) if (f.from === from && f.to === to && randomChance(stream, 700_000)) apply({ kind: 'deliver', flight: f.id });
    runFor(mix.roundTripMicros >> 1);
  }

  /** Advances the simulation by `micros` of virtual time. Stops early if `isDone` returns true or the search step ends. */
  function runFor(micros: Micros, isDone?: () => boolean): void {
    const deadline = world.now + micros;
    while (isActive() && (world.nextAt() ?? Infinity) <= deadline && isDone?.() !== true) {
      const record = run.step()!;
      lastEvent = record.number;
      if (record.worldNotes.some((n) => n.kind === 'answered' && n.operation.op !== 'get')) onWriteAnswered();
      if (record.notes.length === 0 || !reader.common(record).notes.some((note) => PROTOCOL_EVENTS.has(note.kind))) continue;
      onProtocolEvent();
      ended = randomChance(stream, interruptPpm);
    }
  }

  /** A read that follows an answered write exposes every node that still serves the old value. */
  function onWriteAnswered(): void {
    answeredWrites++;
    if (leaderCount() > 1 || world.config.followerLeaseMicros > 0) sendReads();
  }

  function apply(input: SimulationInput): void {
    if (isActive()) run.apply(input);
  }

  function sample<T>(items: readonly T[], count: number): T[] {
    const remaining = [...items];
    return items.slice(0, Math.max(0, count)).flatMap(() => remaining.splice(randomBelow(stream, remaining.length), 1));
  }
}
