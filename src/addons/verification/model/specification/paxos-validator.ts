// Translates the event lines of a Multi-Paxos run to actions of the voting rules, and reports the illegal ones. A promise or a vote is
// checked when the node makes it. It counts only once it cannot be lost: a promise when it is sent, and a vote when it is durable.
// A file may omit kinds of lines, so a precondition applies only if the file shows what it needs.
import { compareBallots, higherBallot, type Ballot } from './ballots.ts';
import type { EventLogEntry, EventLogHeader, EventLogLine, EventLogLineOfKind, Message } from './event-file.ts';
import type { Findings, NumberedLine } from './findings.ts';
import {
  highestOf,
  isSameProposal,
  VOTING_PRECONDITIONS,
  PaxosVoting,
  type Entry,
  type VotingPrecondition,
  type PromiseAction,
  type Proposal,
  type Vote,
} from './paxos-voting.ts';
import type { ShownFacts } from './shown-facts.ts';
import { appendImmutably } from './slot-maps.ts';
import { StopTheWorldChanges } from './stop-the-world.ts';
import { initialRows, SyncTracker } from './sync-tracker.ts';

type NodeLine = NumberedLine & { readonly node: string };
type VoteFields = Pick<EventLogLineOfKind<'vote'>, 'ballot' | 'slot' | 'entry'>;

/** `synod check` reports these preconditions under the names of its rules. */
const RULES: Partial<Record<VotingPrecondition, string>> = {
  'promise-not-lower': 'promise-order',
  'vote-not-lower': 'promise-order',
  'promise-quorum': 'quorum',
  'vote-quorum': 'quorum',
  'highest-vote': 'adoption',
};

const toEntry = (entry: EventLogEntry): Entry => ({ value: JSON.stringify(entry), ...(entry.type === 'configuration' && entry) });
const toProposal = ({ ballot, slot, entry }: VoteFields): Proposal => ({ ballot, slot, entry: toEntry(entry) });

export interface PaxosFileTraits {
  readonly shown: ShownFacts;
  /** Null if disk lines show when votes become durable. Otherwise every `vote` line is durable, except those with these event numbers. */
  readonly volatileVotes: ReadonlySet<number> | null;
  /** Whether a membership change may take effect less than α slots after its own. */
  readonly allowsEarlyChanges: boolean;
  readonly votesNameConfiguration: boolean;
}

export class PaxosValidator {
  readonly specification: PaxosVoting;
  readonly findings: Findings;
  readonly syncs: SyncTracker<EventLogLineOfKind<'write'>['record']>;
  private readonly changes: StopTheWorldChanges;
  /** The highest ballot in each node's sent promises and votes. A crash can undo only a higher promise. */
  private readonly announced = new Map<string, Ballot>();
  private readonly promisesInFlight = new Map<number, { readonly node: string; readonly ballot: Ballot }>();
  /** The nodes whose promises have reached each ballot's owner. */
  private readonly heard = new Map<Ballot, readonly string[]>();
  /** The ballots with a `lead` line and a complete Phase 1 in the lines. */
  private readonly led = new Set<Ballot>();
  /** The last slot on the initial disks. The votes that chose the slots up to it may be gone. */
  private lastInitialSlot = 0;
  private readonly startsFromDisks: boolean;
  private readonly file: PaxosFileTraits;
  /** The votes that a restart may have lost, by slot. Such a vote counts once a later line relies on it. */
  private readonly uncertainVotes = new Map<number, readonly Vote[]>();

  constructor(header: EventLogHeader, findings: Findings, file: PaxosFileTraits) {
    this.file = file;
    const { members, quorums, configuration } = header;
    const alpha = configuration === undefined ? Infinity : Math.max(configuration.alpha, configuration.window);
    const specification = new PaxosVoting({ members, quorums, alpha });
    this.specification = specification;
    this.findings = findings;
    this.syncs = new SyncTracker(header);
    this.changes = new StopTheWorldChanges(file.allowsEarlyChanges, file.votesNameConfiguration);
    this.startsFromDisks = header.disks?.some((rows) => rows.length > 1) ?? false;
    const votes: Vote[] = [];
    for (const { node, record } of initialRows(header)) {
      if (record.type === 'vote') votes.push({ node, ...toProposal(record) });
      if (record.type !== 'checkpoint') continue;
      specification.chosenThrough = Math.max(specification.chosenThrough, record.checkpoint.index);
      for (const c of record.checkpoint.configurations ?? []) specification.setConfiguration(c.slot ?? c.from - 1, c.from, c.members);
    }
    votes.sort((a, b) => a.slot - b.slot);
    this.lastInitialSlot = Math.max(specification.chosenThrough, votes.at(-1)?.slot ?? 0);
    for (const vote of votes) this.countVote({ event: 0 }, vote);
  }

  /** Returns the records that the line makes durable. */
  take(line: EventLogLine): EventLogLineOfKind<'write'>['record'][] {
    this.changes.take(line);
    if (line.kind !== 'write' && line.kind !== 'sync' && line.kind !== 'crash') {
      this.translate(line);
      return [];
    }
    const records = this.syncs.take(line);
    const durable = this.file.volatileVotes !== null && line.kind === 'write' && !this.file.shown.has('vote') ? [line.record] : records;
    for (const record of durable) {
      if (record.type !== 'vote') continue;
      const vote = { node: line.node, ...toProposal(record) };
      if (!this.changes.isVoid(vote)) this.countVote(line, vote);
    }
    return records;
  }

  private translate(line: EventLogLine): void {
    const { specification } = this;
    switch (line.kind) {
      case 'promise':
        return this.raisePromise(line, { kind: 'promise', node: line.node, ballot: line.ballot, firstSlot: Infinity, votes: new Map() });
      case 'send':
        if (line.message.type === 'Promise') this.sendPromise(line, line.message);
        if (line.message.type === 'Promise' || line.message.type === 'Accepted')
          this.announced.set(line.from, higherBallot(this.announced.get(line.from) ?? 'none', line.message.ballot));
        return;
      case 'deliver': {
        const sent = this.promisesInFlight.get(line.id);
        if (sent !== undefined) this.heard.set(sent.ballot, [...new Set(this.heard.get(sent.ballot)).add(sent.node)]);
        return;
      }
      case 'lead':
        return this.lead(line);
      case 'propose':
        return this.propose(line, toProposal(line), line.node);
      case 'vote': {
        const vote = { node: line.node, ...toProposal(line) };
        this.raisePromise(line, { kind: 'vote', ...vote });
        if (specification.violations({ kind: 'vote', ...vote }).includes('proposed')) this.propose(line, vote, null);
        if (this.file.volatileVotes === null || this.changes.isVoid(vote)) return;
        if (this.file.volatileVotes.has(line.event)) appendImmutably(this.uncertainVotes, vote.slot, vote);
        else this.countVote(line, vote);
        return;
      }
      case 'chosen':
      case 'apply':
        return this.learn(line);
      case 'configuration':
        if (this.changes.areAllowed || line.slot <= this.lastInitialSlot)
          specification.setConfiguration(line.slot, line.from, line.members);
        return;
      case 'restart':
        specification.promised.set(line.node, higherBallot(line.promised, this.announced.get(line.node) ?? 'none'));
        return;
      case 'fault':
        if (line.what === 'disk-lost') this.syncs.loseDisk(line.node ?? '');
    }
  }

  private reject(line: NumberedLine, name: VotingPrecondition, message: string): void {
    this.findings.report(RULES[name] ?? name, line, message, { name, description: VOTING_PRECONDITIONS[name] });
  }

  private get showsVotes(): boolean {
    return this.file.shown.has('vote') || this.file.shown.has('write vote');
  }

  private confirmVotes(line: NumberedLine, slot: number, isConfirmed: (vote: Vote) => boolean): void {
    const uncertain = this.uncertainVotes.get(slot);
    if (uncertain === undefined) return;
    const remaining = uncertain.filter((vote) => !isConfirmed(vote));
    this.uncertainVotes.set(slot, remaining);
    for (const vote of uncertain) if (isConfirmed(vote) && !this.changes.isVoid(vote)) this.countVote(line, vote);
  }

  private get quorumName(): string {
    return this.specification.parameters.quorums === undefined ? 'majority' : 'quorum';
  }

  private raisePromise(line: NodeLine, action: PromiseAction | ({ readonly kind: 'vote' } & Vote)): void {
    const { node, ballot, kind } = action;
    const before = this.specification.promiseOf(node);
    const name = `${kind}-not-lower` as const;
    if (this.specification.violations(action).includes(name))
      this.reject(line, name, `${node} ${kind === 'vote' ? 'votes in' : 'promises'} ${ballot} after it promised ${before}.`);
    this.specification.promised.set(node, higherBallot(before, ballot));
  }

  private sendPromise(line: EventLogLineOfKind<'send'>, message: Extract<Message, { type: 'Promise' }>): void {
    const { specification } = this;
    const [node, { ballot }] = [line.from, message];
    const firstSlot = Math.max(message.firstSlot ?? 1, (message.checkpointIndex ?? 0) + 1);
    const reported = message.votes.filter((vote) => vote.slot >= firstSlot && !this.changes.isVoid(vote));
    const action: PromiseAction = {
      kind: 'promise',
      node,
      ballot,
      firstSlot,
      votes: new Map(reported.map((v) => [v.slot, toProposal(v)])),
    };
    for (const [slot, report] of action.votes) this.confirmVotes(line, slot, (vote) => vote.node === node && isSameProposal(vote, report));
    // The message waited for a sync, which may have covered later votes. These are in `ballot` or above, and the promise preceded them.
    const lastEarlierVote = (slot: number): Proposal | undefined =>
      highestOf(specification.votesIn(slot).filter((vote) => vote.node === node && compareBallots(vote.ballot, ballot) < 0));
    const isInOwnBallot = (slot: number): boolean =>
      specification.proposalsIn(slot).some((proposal) => proposal.ballot === ballot && isSameProposal(proposal, action.votes.get(slot)));
    const isWrong = (slot: number): boolean => !isInOwnBallot(slot) && !isSameProposal(action.votes.get(slot), lastEarlierVote(slot));
    const slot = message.firstSlot === undefined || !this.showsVotes ? undefined : specification.misreportedSlots(action).find(isWrong);
    if (slot !== undefined) {
      const [said, actual] = [action.votes.get(slot), lastEarlierVote(slot)].map((vote) => (vote ? `a vote in ${vote.ballot}` : 'no vote'));
      const truth = said === actual ? 'a vote for another entry' : actual;
      this.reject(line, 'report-last-vote', `${node} promises ${ballot} and reports ${said} for slot ${slot}, but has synced ${truth}.`);
    }
    specification.perform(action);
    this.promisesInFlight.set(line.id, { node, ballot });
  }

  // Leading is no action, because only proposals affect safety. A leader without a quorum still violates the rule `quorum`.
  private lead(line: EventLogLineOfKind<'lead'>): void {
    if (!this.file.shown.has('send Promise') || !this.file.shown.has('deliver')) return;
    const { specification } = this;
    const heard = this.heard.get(line.ballot) ?? [];
    const configurations = [specification.parameters, ...specification.configurations];
    const hasQuorum = configurations.some(({ members }) => specification.isQuorum('phase1', heard, members));
    if (hasQuorum || !this.startsFromDisks) this.led.add(line.ballot);
    if (hasQuorum || this.startsFromDisks) return;
    const message = `${line.node} leads in ${line.ballot} with promises from ${heard.length} nodes, which is not a ${this.quorumName}.`;
    this.findings.report('quorum', line, message);
  }

  /** `leader` is null if a vote implies the proposal. */
  private propose(line: NodeLine, proposal: Proposal, leader: string | null): void {
    const { specification, changes } = this;
    const { ballot, slot } = proposal;
    if (specification.proposalsIn(slot).some((other) => isSameProposal(other, proposal))) return;
    const action = { kind: 'propose', ...proposal, heard: this.findJustifyingPromises(proposal) } as const;
    const highest = highestOf(action.heard.map((node) => specification.reportedVote(ballot, node, slot)));
    const { shown } = this.file;
    const showsPhase1 = this.led.has(ballot);
    const violated = specification.violations(action).filter((name) => {
      if (name === 'highest-vote') return showsPhase1 && !changes.mayDiscard(specification, highest!, ballot);
      if (name === 'known-prefix') return showsPhase1 && (this.showsVotes || shown.has('chosen') || shown.has('apply'));
      return name === 'one-proposal' || showsPhase1;
    });
    if (changes.voidIfOutdated(proposal, leader, violated.length === 0)) return;
    const proposes = `${line.node} ${leader === null ? 'votes for' : 'proposes'} an entry for slot ${slot}`;
    const members = specification.membersOf(slot).join(' ');
    for (const name of violated)
      if (name === 'one-proposal') this.reject(line, name, `Slot ${slot} has two entries in ballot ${ballot}.`);
      else if (name === 'known-prefix') this.reject(line, name, `${proposes} before slot ${specification.chosenThrough + 1} is chosen.`);
      else if (name === 'highest-vote') this.reject(line, name, `${proposes} that differs from the entry reported in ${highest!.ballot}.`);
      else this.reject(line, name, `${proposes} in ${ballot} without promises for that slot from a ${this.quorumName} of ${members}.`);
    specification.perform(action);
  }

  // A leader may use any quorum of the promises that it has received. Returns all of them if no quorum justifies the entry.
  private findJustifyingPromises({ ballot, slot, entry }: Proposal): readonly string[] {
    const { specification } = this;
    const heard = this.heard.get(ballot) ?? [];
    const votes = heard.map((node) => specification.reportedVote(ballot, node, slot));
    const adopted = highestOf(votes.filter((vote) => vote?.entry.value === entry.value))?.ballot ?? 'none';
    const notHigher = heard.filter((_, i) => compareBallots(votes[i]?.ballot ?? 'none', adopted) <= 0);
    if (notHigher.length === heard.length) return heard;
    return specification.violations({ kind: 'propose', ballot, slot, entry, heard: notHigher }).includes('promise-quorum')
      ? heard
      : notHigher;
  }

  // A quorum of durable votes chooses an entry, even if no node knows it.
  private countVote(line: NumberedLine, vote: Vote): void {
    const { specification } = this;
    const { node, slot, entry } = vote;
    const promised = specification.promiseOf(node);
    specification.perform({ kind: 'vote', ...vote });
    specification.promised.set(node, promised); // The `vote` line raises the promise.
    if (specification.chosen.get(slot)?.value === entry.value || specification.violations({ kind: 'choose', slot, entry }).length > 0)
      return;
    this.choose(line, slot, entry, `A ${this.quorumName} votes for`);
  }

  private learn(line: EventLogLineOfKind<'chosen' | 'apply'>): void {
    const { node, slot } = line;
    const entry = toEntry(line.entry);
    const isChosen = (): boolean => this.specification.chosen.get(slot)?.value === entry.value;
    if (!isChosen()) this.confirmVotes(line, slot, (vote) => vote.entry.value === entry.value);
    if (isChosen()) return;
    const needsQuorum = line.kind === 'chosen' && this.showsVotes && !this.startsFromDisks;
    if (needsQuorum && this.specification.violations({ kind: 'choose', slot, entry }).length > 0)
      this.reject(line, 'vote-quorum', `${node} treats slot ${slot} as chosen, but no ${this.quorumName} has synced votes for it.`);
    this.choose(line, slot, entry, `${node} has`);
  }

  private choose(line: NumberedLine, slot: number, entry: Entry, subject: string): void {
    const { specification, changes } = this;
    if (specification.chosen.has(slot))
      return this.findings.report('agreement', line, `${subject} an entry in slot ${slot} that differs from the chosen entry.`);
    specification.perform({ kind: 'choose', slot, entry });
    const overruled = changes.onChosen(specification, slot, entry);
    if (overruled !== undefined && slot > this.lastInitialSlot)
      this.reject(line, 'known-prefix', `The change in slot ${slot} replaces the members that have already chosen slot ${overruled}.`);
  }
}
