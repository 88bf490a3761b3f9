// Follows the writes of one run with the steps' history of commands, and adds how each survived a change of leader.
import { USER_CLIENT_ID, type Micros, type NodeId } from '../../../../base/index.ts';
import { formatCommandId, sameBallot, type Ballot, type Entry, type Operation } from '../../../../consensus/index.ts';
import type { Moment } from '../../../../core/history/moment.ts';
import { nodeStateReaderOf, type AnyEventRecord } from '../../../../core/sim/index.ts';
import { CommandHistory } from '../../../../core/steps/commands/command-history.ts';
import { isSuccessfulWrite } from '../../../../core/steps/commands/facts.ts';
import { WriteFates, type WriteFate } from '../../../../core/steps/commands/write-fate.ts';

/** A new leader took over an entry: from its own log, or because `reporters` reported a vote for it. */
export interface Rescue {
  readonly at: Micros;
  readonly leader: NodeId;
  readonly reporters: readonly NodeId[];
}

export interface WriteOutcome {
  /** The command's ID. */
  readonly name: string;
  readonly operation: Operation;
  /** True if the user sent the write. */
  readonly own: boolean;
  readonly answeredAt: Micros | null;
  readonly fate: WriteFate;
  /** Set only for a write that is kept. */
  readonly rescue: Rescue | null;
}

/** Mutable; do not share. */
export class WriteTracker {
  private readonly moment: Moment;
  private readonly history: CommandHistory;
  /** Entries are shared, so each proposal is one object on all nodes. */
  private readonly rescues = new Map<Entry, Rescue>();

  /** `moment` is the state before the first event, on which the run is executed. */
  constructor(moment: Moment) {
    this.moment = moment;
    this.history = new CommandHistory(moment.world, moment.checks);
  }

  observe(record: AnyEventRecord): void {
    const { at, actor: leader } = record;
    const notes = record.noteActors === null ? nodeStateReaderOf(this.moment.world).common(record).notes : [];
    this.history.observe(record, notes);
    for (const note of notes) {
      if (note.kind === 'elected') this.rescueOwnEntries({ at, leader, reporters: [] }, note.ballot);
      if (note.kind === 'propose' && note.why === 'adopted') this.rescues.set(note.entry, { at, leader, reporters: note.reporters ?? [] });
    }
  }

  /** Returns the present outcome of each write that a client has sent. A compare-and-set counts only if its client knows that it succeeded. */
  listOutcomes(): WriteOutcome[] {
    const { world } = this.moment;
    const fates = new WriteFates(world, this.history);
    const writes = this.history.commands().filter((record) => record.sent.length > 0 && isSuccessfulWrite(record) === true);
    return writes
      .sort((a, b) => a.sent[0]!.event - b.sent[0]!.event)
      .map((write) => {
        const { client, session, sequence, operation } = write.command;
        const fate = fates.of(write);
        return {
          name: formatCommandId(session, sequence),
          operation,
          own: client === USER_CLIENT_ID,
          answeredAt: write.acknowledgment?.at ?? null,
          fate,
          rescue: fate.kind === 'kept' ? (this.rescues.get(write.entries[0]!.entry) ?? null) : null,
        };
      });
  }

  /**
   * A new leader can keep an entry of its own log that is not chosen yet, without proposing it again. The entries of its new `ballot` are
   * requests that have waited for the election.
   */
  private rescueOwnEntries(rescue: Rescue, ballot: Ballot): void {
    const { world, checks } = this.moment;
    const { node } = world.node(rescue.leader);
    for (let slot = node.commitIndex + 1; slot <= node.log.last(); slot++) {
      const vote = nodeStateReaderOf(world).vote(node, slot);
      if (vote !== undefined && !sameBallot(vote.ballot, ballot) && checks.chosen(slot) === undefined) this.rescues.set(vote.entry, rescue);
    }
  }
}
