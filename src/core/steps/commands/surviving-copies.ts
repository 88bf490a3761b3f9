// Finds where a write still exists. It reads the whole present state, so its answers do not depend on how far the history reaches.
import type { SessionId, Slot } from '../../../base/index.ts';
import { isSameCommand, type CommandId, type Entry } from '../../../consensus/index.ts';
import type { StateMachineDump } from '../../../consensus/state-machine.ts';
import { diskRowsBetween } from '../../sim/cluster/disk.ts';
import { nodeStateReaderOf, type AnyMessage, type AnySimNode, type AnyWorld, type DiskRow } from '../../sim/index.ts';
import { commandsOf } from '../step-context.ts';
import { listMessagesQueuedAt } from '../delays/waits.ts';
import type { CommandRecord } from './facts.ts';
import { contentsOf } from './log-tracker.ts';
import { entriesInMessage } from './message-entries.ts';

/** What the intact records of all disks hold, including those in a write cache. */
interface DiskContents {
  /** The sequence numbers of each session's commands in the logs. */
  readonly logged: Map<SessionId, Set<number>>;
  readonly checkpoints: StateMachineDump[];
}

const lastSequenceIn = ({ sessions }: StateMachineDump, session: SessionId): number => sessions.find(([id]) => id === session)?.[1] ?? 0;

const hasCommand = (entry: Entry | undefined, command: CommandId): boolean =>
  entry !== undefined && commandsOf([{ entry }]).some((other) => isSameCommand(other, command));

/** Valid until the world's next event. */
export class SurvivingCopies {
  /** The nodes that are up or paused. */
  readonly running: readonly AnySimNode[];
  private readonly world: AnyWorld;
  private readonly runningStates: readonly StateMachineDump[];
  /** Read on first use, because a log without checkpoints can be long. */
  private disks: DiskContents | null = null;

  constructor(world: AnyWorld) {
    this.world = world;
    this.running = world.nodes.filter(({ status }) => status === 'up' || status === 'paused');
    this.runningStates = this.running.map(({ node }) => node.machine.dump());
  }

  /** Whether it is established that no disk, no running node and no message has the write. */
  isLost(write: CommandRecord): boolean {
    return !this.mayBeInMemory(write) && !this.mayBeOnDisk(write) && !this.mayBeInMessage(write);
  }

  mayBeOnDisk(write: CommandRecord): boolean {
    return this.isLogged(write.command) || this.readDisks().checkpoints.some((state) => this.mayInclude(state, write));
  }

  /** Whether any intact record has the command, even one that a later record replaces. */
  hasRecordOf(command: CommandId): boolean {
    const hasIt = (row: DiskRow): boolean => row.flaw === undefined && hasCommand(contentsOf(this.world, row).stored?.entry, command);
    return this.world.nodes.some(({ disk }) => diskRowsBetween(disk, 0, disk.rows.length).some(hasIt));
  }

  isLogged({ session, sequence }: CommandId): boolean {
    return this.readDisks().logged.get(session)?.has(sequence) === true;
  }

  /** The session's last command in any checkpoint. Until an invariant is violated, that checkpoint includes its earlier writes too. */
  lastCheckpointedSequence(session: SessionId): number {
    return Math.max(0, ...this.readDisks().checkpoints.map((state) => lastSequenceIn(state, session)));
  }

  /** A state that includes a write has the write's session and key at least as far as the write left them. */
  private mayInclude(state: StateMachineDump, { command: { session, sequence, operation }, acknowledgment }: CommandRecord): boolean {
    const { switches } = this.world.config;
    const tracksSessions = !switches.includes('forget-sessions') && !switches.includes('no-dedup');
    if (tracksSessions && lastSequenceIn(state, session) < sequence) return false;
    if (!('value' in operation)) return true;
    const [, value, version = 0] = state.items.find(([key]) => key === operation.key) ?? [];
    // After a loss, a retry can execute the write again with another version, so the value alone also counts.
    return value === operation.value || version > (acknowledgment?.result.version ?? 0);
  }

  private mayBeInMemory(write: CommandRecord): boolean {
    const reader = nodeStateReaderOf(this.world);
    const isInLog = ({ node }: AnySimNode): boolean =>
      write.entries.some(({ slot }) => hasCommand(reader.chosen(node, slot) ?? reader.vote(node, slot)?.entry, write.command));
    return this.runningStates.some((state) => this.mayInclude(state, write)) || this.running.some(isInLog);
  }

  private mayBeInMessage(write: CommandRecord): boolean {
    const carriesWrite = (message: AnyMessage): boolean => {
      if (message.type === 'Request') return isSameCommand(message, write.command);
      if ('checkpoint' in message) return this.mayInclude(message.checkpoint.state, write);
      if ('snapshot' in message) return this.mayInclude(message.snapshot.state, write);
      return entriesInMessage(message).some(({ entry }) => hasCommand(entry, write.command));
    };
    const queued = this.running.flatMap(({ id }) => listMessagesQueuedAt(this.world, id));
    return [...this.world.flights(), ...queued].some(({ message }) => carriesWrite(message));
  }

  private readDisks(): DiskContents {
    if (this.disks !== null) return this.disks;
    const logged = new Map<SessionId, Set<number>>();
    const checkpoints: StateMachineDump[] = [];
    for (const node of this.world.nodes) {
      const { entries, states } = readDisk(this.world, node);
      checkpoints.push(...states);
      for (const { session, sequence } of commandsOf(entries.map((entry) => ({ entry }))))
        logged.set(session, (logged.get(session) ?? new Set<number>()).add(sequence));
    }
    this.disks = { logged, checkpoints };
    return this.disks;
  }
}

/** Returns the entries that no later record has replaced, and the states of the checkpoints. */
function readDisk(world: AnyWorld, { disk }: AnySimNode): { entries: Entry[]; states: StateMachineDump[] } {
  const entries: Entry[] = [];
  const states: StateMachineDump[] = [];
  const replacedSlots = new Set<Slot>();
  let lastKeptSlot = Infinity;
  for (const row of diskRowsBetween(disk, 0, disk.rows.length).reverse()) {
    if (row.flaw !== undefined) continue;
    const { stored, checkpoint, deletesAfter = Infinity } = contentsOf(world, row);
    if (checkpoint !== undefined) states.push(checkpoint.state);
    if (stored !== undefined) {
      const isLearned = stored.ballot === null;
      if (isLearned || (stored.slot <= lastKeptSlot && !replacedSlots.has(stored.slot))) entries.push(stored.entry);
      replacedSlots.add(stored.slot);
    }
    lastKeptSlot = Math.min(lastKeptSlot, deletesAfter);
  }
  return { entries, states };
}
