// Checks state machine application from the event log alone: slots are applied in order and once, results match the checker's reference
// machine, digests agree per slot, each command takes effect once, and no reply precedes its command's application.
import type { Findings } from '../../../addons/verification/model/specification/findings.ts';
import { findResultViolation, ReferenceStateMachine } from '../reference-machine.ts';
import type {
  AppliedCommandResult,
  EventLogCommand,
  EventLogHeader,
  EventLogLine,
} from '../../../addons/verification/model/specification/event-file.ts';
import type { RaftEventHeader, RaftEventLine } from '../../../addons/verification/model/specification/raft-event-file.ts';
import type { ShownFacts } from '../../../addons/verification/model/specification/shown-facts.ts';

type Line = EventLogLine | RaftEventLine;
type LineOfKind<K extends Line['kind']> = Extract<Line, { readonly kind: K }>;

interface AppliedCommand {
  readonly command: EventLogCommand;
  /** Null if the `apply` line has no results. */
  readonly result: AppliedCommandResult['result'] | null;
}

type InitialRecord = NonNullable<(EventLogHeader | RaftEventHeader)['disks']>[number][number]['record'];

function lastSlotOf(record: InitialRecord): number {
  if (record.type === 'vote') return record.slot;
  if (record.type === 'checkpoint') return record.checkpoint.index;
  if (record.type === 'append') return record.index;
  return record.type === 'snapshot' ? record.snapshot.index : 0;
}

export class AppliedLogChecker {
  private readonly nextSlots = new Map<string, number>();
  private readonly digests = new Map<number, string>();
  private readonly members = new Map<number, string>();
  /** For each session, the highest sequence number that any node has applied. */
  private readonly applied = new Map<number, number>();
  private readonly machine = new ReferenceStateMachine();
  private readonly expected = new Map<number, readonly AppliedCommandResult[]>();
  private readonly witnesses: readonly string[];
  private readonly isRaft: boolean;
  /** The protocol's word for a position in the log. */
  private readonly position: string;
  /** Whether the run starts from disks with earlier records, whose entries a node may recover without an `apply` line. */
  readonly startsFromDisks: boolean;
  /** The highest slot on the initial disks, or 0. */
  private readonly lastInitialSlot: number;
  /** If the run starts from disks, the first application of each command, by session and sequence number. */
  private readonly firstApplications = new Map<string, AppliedCommand>();
  private readonly findings: Findings;
  private readonly showsApplying: boolean;

  constructor(header: EventLogHeader | RaftEventHeader, findings: Findings, shown: ShownFacts) {
    this.showsApplying = shown.has('apply');
    this.findings = findings;
    this.witnesses = ('witnesses' in header ? header.witnesses : undefined) ?? [];
    this.isRaft = header.protocol === 'raft';
    this.position = this.isRaft ? 'index' : 'slot';
    this.startsFromDisks = header.disks?.some((rows) => rows.length > 1) ?? false;
    this.lastInitialSlot = (header.disks ?? []).flat().reduce((last, { record }) => Math.max(last, lastSlotOf(record)), 0);
    if (!this.startsFromDisks) for (const node of header.nodes) this.nextSlots.set(node, 1);
  }

  take(line: Line): void {
    if ((line.kind === 'install' || line.kind === 'checkpoint') && this.witnesses.includes(line.node)) return; // A witness node has no state machine.
    if (line.kind === 'apply') this.apply(line);
    else if (line.kind === 'restart') this.nextSlots.set(line.node, line.checkpoint + 1);
    else if (line.kind === 'install') this.nextSlots.set(line.node, line.index + 1);
    else if (line.kind === 'checkpoint' && this.showsApplying) this.checkCheckpoint(line);
    else if (line.kind === 'configuration') this.checkConfiguration(line);
    else if (line.kind === 'send' && this.showsApplying) this.checkReply(line);
    if (line.kind === 'install' || line.kind === 'checkpoint') this.checkDigest(line, line.index, line.digest);
  }

  /** Whether the command may have taken effect. Always true if the event log has no `apply` events. */
  mayHaveExecuted(session: number, sequence: number): boolean {
    return this.applied.size === 0 || this.hasApplied(session, sequence);
  }

  /** Empty unless the run starts from disks. Those of the commands that no client invokes come from the disks. */
  listAppliedCommands(): readonly AppliedCommand[] {
    return [...this.firstApplications.values()];
  }

  /** Whether `apply` lines show every slot of the initial disks. */
  showsInitialSlots(): boolean {
    return this.machine.slot >= this.lastInitialSlot;
  }

  private hasApplied(session: number, sequence: number): boolean {
    return (this.applied.get(session) ?? 0) >= sequence;
  }

  private apply(line: LineOfKind<'apply'>): void {
    const node = line.node;
    const next = this.nextSlots.get(node) ?? line.slot;
    if (line.slot !== next) this.findings.report('order', line, `${node} applies ${this.position} ${line.slot}; expected ${next}.`);
    this.nextSlots.set(node, line.slot + 1);
    const commands = line.results ?? (line.entry.type === 'commands' ? line.entry.commands : []);
    for (const r of commands) this.applied.set(r.session, Math.max(this.applied.get(r.session) ?? 0, r.sequence));
    if (this.startsFromDisks) this.recordCommands(line);
    this.checkResults(line);
    this.checkDigest(line, line.slot, line.digest);
  }

  private recordCommands({ entry, results }: LineOfKind<'apply'>): void {
    if (entry.type !== 'commands') return;
    for (const [i, command] of entry.commands.entries()) {
      const id = `${command.session}#${command.sequence}`;
      if (!this.firstApplications.has(id)) this.firstApplications.set(id, { command, result: results?.[i]?.result ?? null });
    }
  }

  private checkResults(line: LineOfKind<'apply'>): void {
    if (line.slot === this.machine.slot + 1)
      this.expected.set(line.slot, this.machine.run(line.entry.type === 'commands' ? line.entry : { type: 'noop' }));
    const expected = this.expected.get(line.slot);
    const violatedRule =
      expected === undefined || line.results === undefined || line.entry.type === 'other'
        ? null
        : findResultViolation(expected, line.results);
    if (violatedRule === null) return;
    const results = `${JSON.stringify(line.results)}; expected ${JSON.stringify(expected)}`;
    this.findings.report(violatedRule, line, `${line.node} applies ${this.position} ${line.slot} with ${results}.`);
  }

  private checkDigest(line: Pick<EventLogLine, 'event' | 'node'>, slot: number, digest: string | undefined): void {
    if (digest === undefined) return;
    const before = this.digests.get(slot);
    if (before === undefined) this.digests.set(slot, digest);
    else if (before !== digest)
      this.findings.report(
        'digest',
        line,
        `${line.node}’s digest after ${this.position} ${slot} is ${digest}, but another node’s was ${before}.`,
      );
  }

  private checkCheckpoint(line: LineOfKind<'checkpoint'>): void {
    const last = (this.nextSlots.get(line.node) ?? Infinity) - 1;
    if (line.index > last)
      this.findings.report(
        'checkpoint',
        line,
        `${line.node} has a ${this.isRaft ? 'snapshot' : 'checkpoint'} at ${this.position} ${line.index}, but has applied only up to ${last}.`,
      );
  }

  private checkConfiguration(line: LineOfKind<'configuration'>): void {
    const text = JSON.stringify([line.from, line.members]);
    const before = this.members.get(line.slot);
    if (before !== undefined && before !== text)
      this.findings.report('agreement', line, `Slot ${line.slot} results in two different configurations.`);
    this.members.set(line.slot, text);
  }

  // Checks that a command is applied before its reply is sent. Reads that bypass the log are never applied, so are exempt.
  private checkReply({ message: m, ...line }: LineOfKind<'send'>): void {
    if (m.type !== 'Reply' || m.mode !== 'log' || this.startsFromDisks || this.hasApplied(m.session, m.sequence)) return;
    if (this.isRaft && this.applied.size === 0) return; // The entries of another Raft implementation need not name their requests.
    this.findings.report(
      'answered-early',
      line,
      `Request ${m.sequence} of session ${m.session} is answered before any node has applied it.`,
    );
  }
}
