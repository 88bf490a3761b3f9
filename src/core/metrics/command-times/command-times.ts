// Follows the user's commands, and keeps where the time of the latest ones went. It does nothing while the user waits for no reply.
import { USER_CLIENT_ID, type Micros, type NodeId, type SessionId } from '../../../base/index.ts';
import { isSameCommand, type CommandId } from '../../../consensus/index.ts';
import { keepLatestAnswers } from '../../sim/cluster/clients.ts';
import { isHandled, listNewCommands } from '../../sim/event-facts.ts';
import type { AnyWorld, NormalizedEventRecord } from '../../sim/types.ts';
import type { ClientReplyNote } from '../totals.ts';
import { CausalPaths, type CausalPath } from './causal-paths.ts';
import { findCommandIntervals, sliceFromRequest, splitLatency, type ProcessingStart } from './split-latency.ts';
import type { TimeSegment } from './time-segments.ts';

/** Immutable. */
interface PendingCommand extends CommandId {
  /** The latest request that each node has handled. */
  readonly requests: ReadonlyMap<NodeId, ProcessingStart>;
  /** Each node's latest proposal of the command. */
  readonly proposals: ReadonlyMap<NodeId, ProcessingStart>;
}

interface TimedCommand extends CommandId {
  readonly since: Micros;
  readonly segments: readonly TimeSegment[];
}

/** Mutable; copy with `clone()`. */
export class CommandTimes {
  private pending = new Map<SessionId, PendingCommand>();
  /** Null while no command is pending. */
  private paths: CausalPaths | null = null;
  private timed: readonly TimedCommand[] = [];

  /** Returns null if the breakdown is unknown, as for a simulated client or under heavy load. */
  segmentsOf(command: CommandId): readonly TimeSegment[] | null {
    return this.timed.find((each) => isSameCommand(each, command))?.segments ?? null;
  }

  observe(record: NormalizedEventRecord, world: AnyWorld, isHeavyLoad: boolean): void {
    if (record.happening.kind === 'input') this.observeInput(record);
    if (this.paths === null) return;
    if (isHeavyLoad) this.pending.clear();
    else this.follow(record, this.paths.observe(record, world));
    if (this.pending.size === 0) this.paths = null;
  }

  clone(): CommandTimes {
    const copy = new CommandTimes();
    copy.pending = new Map(this.pending);
    copy.paths = this.paths?.clone() ?? null;
    copy.timed = this.timed;
    return copy;
  }

  private observeInput(record: NormalizedEventRecord): void {
    for (const { client, session, sequence } of listNewCommands(record)) {
      if (client !== USER_CLIENT_ID) continue;
      this.pending.set(session, { session, sequence, requests: new Map(), proposals: new Map() });
      this.paths ??= new CausalPaths();
    }
  }

  private findPending({ session, sequence }: CommandId): PendingCommand | undefined {
    const command = this.pending.get(session);
    return command?.sequence === sequence ? command : undefined;
  }

  private follow(record: NormalizedEventRecord, path: CausalPath): void {
    const { happening, notes, worldNotes, actor, at } = record;
    if (happening.kind === 'deliver' && isHandled(record)) {
      const { from, message } = happening.flight;
      if (message.type === 'Request') this.observeRequest(message, actor, at, path);
      for (const note of worldNotes) if (note.kind === 'answered') this.observeReply(note, from, at, path);
    }
    for (const note of notes)
      if (note.kind === 'propose' && note.entry.type === 'commands')
        for (const command of note.entry.commands) this.observeProposal(command, actor, at);
  }

  private observeRequest(id: CommandId, node: NodeId, at: Micros, path: CausalPath): void {
    const command = this.findPending(id);
    if (command === undefined) return;
    const requests = new Map(command.requests).set(node, { at, request: sliceFromRequest(path, id)! });
    this.pending.set(id.session, { ...command, requests });
  }

  private observeProposal(id: CommandId, node: NodeId, at: Micros): void {
    const command = this.findPending(id);
    if (command === undefined) return;
    const proposals = new Map(command.proposals).set(node, { at, request: command.requests.get(node)?.request ?? [] });
    this.pending.set(id.session, { ...command, proposals });
  }

  private observeReply(reply: ClientReplyNote, node: NodeId, at: Micros, path: CausalPath): void {
    const command = this.findPending(reply);
    if (command === undefined) return;
    const { session, sequence, proposals, requests } = command;
    this.pending.delete(session);
    const intervals = findCommandIntervals(path, command, proposals.get(node) ?? requests.get(node));
    if (intervals === null) return;
    const since = at - reply.afterMicros;
    this.timed = keepLatestAnswers([...this.timed, { session, sequence, since, segments: splitLatency(intervals, since, at) }]);
  }
}
