// Checks ballot rules from the event log alone: promises never decrease, a ballot proposes one entry per slot, a leader has a quorum of
// promises and re-proposes the entries they report, and a chosen entry has a quorum of synced votes and is the same everywhere. A quorum of
// synced votes in one ballot makes an entry chosen, even if no node knows it.
import {
  compareBallots,
  higherBallot,
  serializeEntry,
  type Ballot,
  type EventLogMembership,
  type DiskRecord,
  type EventLogEntry,
  type EventLogHeader,
  type EventLogLine,
  type EventLogLineOfKind,
  type Message,
  type ViolationReporter,
} from './event-file.ts';

type PromiseMessage = Extract<Message, { type: 'Promise' }>;

interface Votes {
  readonly entry: EventLogEntry;
  /** Nodes that have synced this vote at any time. */
  readonly who: Set<string>;
}

export class BallotChecker {
  private readonly promised = new Map<string, Ballot>();
  private readonly promisesInFlight = new Map<number, { readonly from: string; readonly message: PromiseMessage }>();
  /** Promises delivered to each ballot's owner, keyed by ballot and then by sender. */
  private readonly promises = new Map<Ballot, Map<string, PromiseMessage>>();
  /** Entries that each ballot's leader must re-propose, keyed by ballot and then by slot. */
  private readonly reported = new Map<Ballot, Map<number, { readonly ballot: Ballot; readonly entry: string }>>();
  private readonly proposed = new Map<string, string>();
  /** Synced votes, keyed by slot and then by ballot. */
  private readonly votes = new Map<number, Map<Ballot, Votes>>();
  private readonly chosen = new Map<number, string>();
  private readonly configurations: EventLogMembership[];
  /** True if the nodes start with nonempty disks. Earlier promises, and entries chosen in truncated slots, are then unknown. */
  private readonly startsFromDisks: boolean;
  private readonly report: ViolationReporter;
  private readonly header: EventLogHeader;
  /** The word used in reports: "majority" or "quorum". */
  private readonly quorum: string;

  constructor(header: EventLogHeader, report: ViolationReporter) {
    this.report = report;
    this.header = header;
    this.quorum = header.quorums === undefined ? 'majority' : 'quorum';
    this.configurations = [{ from: 1, members: header.members }];
    this.startsFromDisks = header.disks?.some((rows) => rows.length > 1) ?? false;
  }

  /** Called when a record becomes durable. Records on the initial disks are evaluated later, by `begin`. */
  onDurable(node: string, record: DiskRecord, line: Pick<EventLogLine, 'event'> | null): void {
    if (record.type === 'checkpoint' && line === null) this.configurations.push(...(record.checkpoint.configurations ?? []));
    if (record.type !== 'vote') return;
    const { slot, ballot, entry } = record;
    const slotVotes = this.votes.get(slot) ?? new Map<Ballot, Votes>();
    this.votes.set(slot, slotVotes);
    const votes = slotVotes.get(ballot) ?? { entry, who: new Set() };
    slotVotes.set(ballot, votes);
    votes.who.add(node);
    if (line !== null) this.count(slot, votes, line);
  }

  /** Finds the entries already chosen by votes on the initial disks. Call after loading the disks and before the first event. */
  begin(): void {
    for (const slot of [...this.votes.keys()].sort((a, b) => a - b))
      for (const votes of this.votes.get(slot)!.values()) {
        const { entry } = votes;
        if (this.count(slot, votes, { event: 0 }) && entry.type === 'configuration')
          this.configurations.push({ from: slot + entry.after, members: entry.members });
      }
  }

  take(line: EventLogLine): void {
    switch (line.kind) {
      case 'send':
        if (line.message.type === 'Promise') this.promisesInFlight.set(line.id, { from: line.from, message: line.message });
        return;
      case 'deliver':
        return this.deliver(line);
      case 'restart':
        this.promised.set(line.node, line.promised);
        return;
      case 'promise':
        return this.promise(line);
      case 'lead':
        return this.lead(line);
      case 'propose':
        this.checkAdoption(line);
        return this.checkSingleProposal(line);
      case 'vote':
        this.promise(line);
        return this.checkSingleProposal(line);
      case 'chosen':
        this.checkVoteQuorum(line);
        return this.checkAgreement(line);
      case 'apply':
        return this.checkAgreement(line);
      case 'configuration':
        this.configurations.push({ from: line.from, members: line.members });
        return;
      default:
        return;
    }
  }

  private deliver(line: EventLogLineOfKind<'deliver'>): void {
    const sent = this.promisesInFlight.get(line.id);
    if (sent === undefined) return;
    const { ballot } = sent.message;
    const bySender = this.promises.get(ballot) ?? new Map<string, PromiseMessage>();
    this.promises.set(ballot, bySender.set(sent.from, sent.message));
  }

  private promise(line: EventLogLineOfKind<'promise' | 'vote'>): void {
    const node = line.node;
    const before = this.promised.get(node) ?? 'none';
    const verb = line.kind === 'vote' ? 'votes in' : 'promises';
    if (compareBallots(line.ballot, before) < 0)
      this.report('promise-order', line, `${node} ${verb} ${line.ballot} after it promised ${before}.`);
    this.promised.set(node, higherBallot(before, line.ballot));
  }

  private lead(line: EventLogLineOfKind<'lead'>): void {
    const promises = this.promises.get(line.ballot) ?? new Map<string, PromiseMessage>();
    const who = new Set(promises.keys());
    if (!this.startsFromDisks && !this.configurations.some((c) => this.isQuorum('phase1', who, c.members)))
      this.report(
        'quorum',
        line,
        `${line.node} leads in ${line.ballot} with promises from ${who.size} nodes, which is not a ${this.quorum}.`,
      );
    const best = new Map<number, { readonly ballot: Ballot; readonly entry: string }>();
    for (const { votes } of promises.values())
      for (const v of votes) {
        const known = best.get(v.slot);
        if (known === undefined || compareBallots(v.ballot, known.ballot) > 0)
          best.set(v.slot, { ballot: v.ballot, entry: serializeEntry(v.entry) });
      }
    this.reported.set(line.ballot, best);
  }

  private checkAdoption(line: EventLogLineOfKind<'propose'>): void {
    const found = this.reported.get(line.ballot)?.get(line.slot);
    if (found !== undefined && found.entry !== serializeEntry(line.entry))
      this.report(
        'adoption',
        line,
        `${line.node} proposes an entry for slot ${line.slot} that differs from the entry reported in ${found.ballot}.`,
      );
  }

  private checkSingleProposal(line: EventLogLineOfKind<'propose' | 'vote'>): void {
    const key = `${line.slot}@${line.ballot}`;
    const text = serializeEntry(line.entry);
    const before = this.proposed.get(key);
    if (before !== undefined && before !== text)
      this.report('one-proposal', line, `Slot ${line.slot} has two entries in ballot ${line.ballot}.`);
    this.proposed.set(key, text);
  }

  // When a slot is first reported as chosen, a quorum of votes in one ballot must be durable.
  private checkVoteQuorum(line: EventLogLineOfKind<'chosen'>): void {
    if (this.startsFromDisks || this.chosen.has(line.slot)) return;
    const members = this.membersFor(line.slot);
    const votes = this.votes.get(line.slot)?.values() ?? [];
    if (![...votes].some(({ who }) => this.isQuorum('phase2', who, members)))
      this.report('quorum', line, `${line.node} treats slot ${line.slot} as chosen, but no ${this.quorum} has synced votes for it.`);
  }

  // The event log header's quorum sizes apply only to clusters of the initial size. Other sizes use a majority.
  private isQuorum(phase: 'phase1' | 'phase2', who: ReadonlySet<string>, members: readonly string[]): boolean {
    const size = members.length === this.header.members.length ? this.header.quorums?.[phase] : undefined;
    return members.filter((m) => who.has(m)).length >= (size ?? Math.floor(members.length / 2) + 1);
  }

  private membersFor(slot: number): readonly string[] {
    let { members } = this.configurations[0]!;
    let from = 0;
    for (const c of this.configurations) if (c.from <= slot && c.from >= from) ({ members, from } = c);
    return members;
  }

  // If the votes form a quorum, records the entry as chosen and returns true.
  private count(slot: number, { entry, who }: Votes, line: Pick<EventLogLine, 'event'>): boolean {
    if (!this.isQuorum('phase2', who, this.membersFor(slot))) return false;
    const text = serializeEntry(entry);
    const before = this.chosen.get(slot);
    if (before === undefined) this.chosen.set(slot, text);
    else if (before !== text)
      this.report('agreement', line, `A ${this.quorum} votes for an entry in slot ${slot} that differs from the chosen entry.`);
    return true;
  }

  private checkAgreement(line: EventLogLineOfKind<'chosen' | 'apply'>): void {
    const text = serializeEntry(line.entry);
    const before = this.chosen.get(line.slot);
    if (before !== undefined && before !== text)
      this.report('agreement', line, `${line.node} has an entry in slot ${line.slot} that differs from the chosen entry.`);
    else this.chosen.set(line.slot, text);
  }
}
