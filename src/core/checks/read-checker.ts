// Checks reads using only requests, replies and applied commands. Invariant I10: a reply shows a state that the log produced, and is no
// older than any state returned before the request was sent. (The full linearizability check is in `linearizability/` and runs on demand.)
// I11: no read is confirmed under a lease after the members that granted it, or later members, have elected another node
// with a higher ballot.
import { nodeName, phrase, type EventNumber, type NodeId, type SessionId, type Slot } from '../../base/index.ts';
import {
  compareBallots,
  formatBallot,
  sameBallot,
  formatCommandId,
  type Ballot,
  type AppliedCommandOutcome,
  type ClientReply,
  type Command,
  type CommandId,
  type OperationResult,
} from '../../consensus/index.ts';
import type { SimulatorNote, AnyProtocol } from '../sim/types.ts';
import {
  formatEventPrefix,
  makeInvariantFinding,
  formatOperationResult,
  type InvariantFinding,
  type InvariantCheckCounts,
} from './findings.ts';

/** A key's value and version from log slot `slot` onward. A deleted key has no value, but still gets a new version. Immutable. */
interface KeyVersion {
  readonly slot: Slot;
  readonly version: number;
  readonly value: string | undefined;
  /** The command that wrote this version, unless it ran before the run started. */
  readonly command?: CommandId;
}

/** The newest version of a key that any client has seen, and the event at which one first saw it. Immutable. */
interface SeenVersion {
  readonly state: KeyVersion;
  readonly event: EventNumber;
}

/** A node's progress on a read that bypasses the log. */
interface ReadProgress {
  readonly session: SessionId;
  readonly sequence: number;
  readonly stage: 'asked' | 'confirmed' | 'answered';
  readonly by?: 'quorum' | 'lease' | 'nothing';
  /** The ballot in which the read was confirmed. */
  readonly ballot?: Ballot;
}

/** Maximum versions retained per key. A reply that shows an older version is checked only for staleness. */
const MAX_VERSIONS = 128;

/** An unanswered client request, with the oldest version that its reply may show. Immutable. */
interface OutstandingRequest {
  readonly sequence: number;
  readonly key: string;
  readonly since: SeenVersion | undefined;
}

/** A read that a leader confirmed using a lease that was no longer valid. Immutable. */
interface ExpiredLeaseRead {
  readonly node: NodeId;
  readonly sequence: number;
  readonly finding: InvariantFinding;
}

/** An election. `configuration` is the slot of the configuration whose members elected the node. Immutable. */
interface Election {
  readonly ballot: Ballot;
  readonly configuration: Slot;
  readonly event: EventNumber;
}

/** A ballot in which a node was elected, and the first later election of another node in the newest configuration. Immutable. */
interface LeadershipRecord {
  readonly ballot: Ballot;
  readonly over: Election | null;
}

/** Maximum election wins remembered per node. No lease lasts through this many elections. */
const MAX_REMEMBERED_BALLOTS = 4;

const IMPOSSIBLE_READ = 'A read returns a state that the log never produced.';
const STALE_READ = 'A read returns stale data. A client had already seen a newer state before the read was sent.';

/** Mutable; copy with `clone()`. */
export class ReadChecker {
  private versions = new Map<string, KeyVersion[]>();
  /** Each session's unanswered request. */
  private asked = new Map<SessionId, OutstandingRequest>();
  /** By key, the newest version that any client has seen. */
  private seen = new Map<string, SeenVersion>();
  /** Each session's read that was confirmed under an expired lease. It becomes a violation when the node answers it. */
  private outlived = new Map<SessionId, ExpiredLeaseRead>();
  /** The elections that each node has won, newest last. */
  private led = new Map<NodeId, readonly LeadershipRecord[]>();

  /** Records a slot's writes the first time that any node applies it. */
  onEffect(slot: Slot, commands: readonly Command[], results: readonly AppliedCommandOutcome[]): void {
    commands.forEach((command, i) => {
      const o = command.operation;
      const r = results[i];
      if (r === undefined || r.repeated || o.op === 'get' || r.result.ok === false) return;
      const version = o.op === 'delete' ? (this.versionsOf(o.key).at(-1)?.version ?? 0) + 1 : r.result.version;
      this.addVersion(o.key, { slot, version, value: o.op === 'delete' ? undefined : o.value, command });
    });
  }

  /** Initializes each key's value and version from a checkpoint that was on disk before the run started. */
  assumeState(slot: Slot, items: readonly (readonly [string, string | null, number])[]): void {
    for (const [key, value, version] of items)
      if (this.versionsOf(key).at(-1)?.version !== version) this.addVersion(key, { slot, version, value: value ?? undefined });
  }

  onWorldNote(n: SimulatorNote<AnyProtocol>, event: EventNumber): void {
    if (n.kind === 'invoke' && n.attempt === 1 && this.asked.get(n.session)?.sequence !== n.sequence)
      this.asked.set(n.session, { sequence: n.sequence, key: n.operation.key, since: this.seen.get(n.operation.key) });
    if (n.kind !== 'answered' || n.mode === 'stale') return;
    const state = this.findSeenVersion(n);
    const { key } = n.operation;
    if (state !== undefined && state.version > (this.seen.get(key)?.state.version ?? 0)) this.seen.set(key, { state, event });
  }

  /**
   * Invariant I10: checks the reply to a read that bypassed the log. `position` is the protocol's word for a log position. The states
   * before `firstKnown` are unknown.
   */
  onReply(
    node: NodeId,
    m: ClientReply,
    event: EventNumber,
    tried: InvariantCheckCounts,
    position = 'slot',
    firstKnown = 0,
  ): InvariantFinding | null {
    if (m.mode === 'log') return null;
    const request = this.asked.get(m.session);
    if (request === undefined || request.sequence !== m.sequence) return null;
    tried.I10!++;
    const { key, since } = request;
    const list = this.versionsOf(key);
    const shown = m.appliedIndex < firstKnown ? 'forgotten' : stateAt(list, m.appliedIndex);
    const describeReply = (): string =>
      `${formatEventPrefix(event)} ${nodeName(node)} answers ${formatCommandId(m.session, m.sequence)} with ${formatOperationResult(m.result)}, from its state at ${position} ${m.appliedIndex}.`;
    if (shown !== 'forgotten' && !matchesState(m.result, shown)) {
      const state = shown?.value === undefined ? 'absent' : `${shown.value}, version ${shown.version}`;
      const fact = `After ${position} ${m.appliedIndex}, ${key} is ${state}.`;
      return makeInvariantFinding('I10', [node], m.appliedIndex, IMPOSSIBLE_READ, describeReply(), fact);
    }
    if (m.mode === 'stale' || since === undefined || m.appliedIndex >= since.state.slot || m.result.version >= since.state.version)
      return null;
    // A key that was absent in an old state may be absent again, and then the result is correct.
    if (m.result.version === 0 && findDeleteSince(list, since) !== undefined) return null;
    const { value, version, slot } = since.state;
    const seen = value === undefined ? `that ${key} is deleted` : `version ${version} of ${key}`;
    const fact = `${formatEventPrefix(since.event)} a client saw ${seen} (${position} ${slot}).`;
    return makeInvariantFinding('I10', [node], slot, STALE_READ, fact, describeReply());
  }

  /**
   * Records an election, which invalidates other nodes' existing leases in lower ballots. Leases of later leaders stay valid: after a
   * membership change, a new leader's ballot may be lower than a ballot promised by former members (rule M4).
   */
  onLead(election: Election): void {
    const { ballot } = election;
    for (const [node, all] of this.led)
      if (node !== ballot.node && all.some((l) => isSupersededBy(l, election)))
        this.led.set(
          node,
          all.map((l) => (isSupersededBy(l, election) ? { ...l, over: election } : l)),
        );
    this.led.set(ballot.node, [...(this.led.get(ballot.node) ?? []).slice(1 - MAX_REMEMBERED_BALLOTS), { ballot, over: null }]);
  }

  /**
   * Invariant I11: checks a lease read on confirmation, but reports a violation only on reply, because a leader that learns of a membership
   * change in between never replies (rules Q3, M4). `configuration` governs the slot after the read's index. An election by earlier members
   * does not end a lease that the members of that configuration granted.
   */
  onLeaseRead(
    node: NodeId,
    note: ReadProgress,
    configuration: Slot,
    event: EventNumber,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    if (note.stage === 'answered') {
      const o = this.outlived.get(note.session);
      return o?.node === node && o.sequence === note.sequence ? o.finding : null;
    }
    if (note.stage !== 'confirmed') return null;
    this.outlived.delete(note.session);
    if (note.by !== 'lease') return null;
    tried.I11!++;
    // A re-elected node remembers the leases that it granted, so only the election of another node is a violation.
    const other = this.led.get(note.ballot!.node)?.find((l) => sameBallot(l.ballot, note.ballot!))?.over ?? null;
    if (other === null || other.configuration < configuration) return null;
    const leaseBallot = formatBallot(note.ballot!);
    const newerBallot = formatBallot(other.ballot);
    const found = makeInvariantFinding(
      'I11',
      [node, other.ballot.node],
      null,
      `${nodeName(node)} answers a read under its lease although another node has been elected.`,
      `${formatEventPrefix(other.event)} ${nodeName(other.ballot.node)} became the leader ${phrase('of ballot')} ${newerBallot}.`,
      `${formatEventPrefix(event)} ${nodeName(node)} confirms ${formatCommandId(note.session, note.sequence)} under its lease ${phrase('in ballot')} ${leaseBallot}.`,
    );
    this.outlived.set(note.session, { node, sequence: note.sequence, finding: found });
    return null;
  }

  clone(): ReadChecker {
    const copy = new ReadChecker();
    for (const [key, list] of this.versions) copy.versions.set(key, list.slice());
    copy.asked = new Map(this.asked);
    copy.seen = new Map(this.seen);
    copy.outlived = new Map(this.outlived);
    copy.led = new Map(this.led);
    return copy;
  }

  private versionsOf(key: string): readonly KeyVersion[] {
    return this.versions.get(key) ?? NO_VERSIONS;
  }

  private addVersion(key: string, state: KeyVersion): void {
    const list = this.versions.get(key);
    if (list === undefined) this.versions.set(key, [state]);
    else if (list.push(state) > MAX_VERSIONS) list.shift();
  }

  // A result has version 0 if the key is absent. Unless the operation deleted the key itself, it saw at least the next delete.
  private findSeenVersion(n: Extract<SimulatorNote<AnyProtocol>, { kind: 'answered' }>): KeyVersion | undefined {
    const list = this.versionsOf(n.operation.key);
    if (n.result.version > 0) return list.findLast((v) => v.version === n.result.version);
    if (n.result.ok === true) return list.findLast(({ command: c }) => c?.session === n.session && c.sequence === n.sequence);
    const since = this.asked.get(n.session)?.since;
    return since === undefined || list[0]!.version > since.state.version + 1 ? undefined : findDeleteSince(list, since);
  }
}

const NO_VERSIONS: readonly KeyVersion[] = [];

/** Returns the first retained version without a value that is no older than the seen version. */
const findDeleteSince = (list: readonly KeyVersion[], { state }: SeenVersion): KeyVersion | undefined =>
  state.value === undefined ? state : list.find((v) => v.version > state.version && v.value === undefined);

const isSupersededBy = ({ ballot, over }: LeadershipRecord, by: Election): boolean =>
  (over === null || over.configuration < by.configuration) && compareBallots(ballot, by.ballot) < 0;

/** Returns the key's state after a slot: undefined if it was never written, or 'forgotten' if the slot predates the retained versions. */
function stateAt(list: readonly KeyVersion[], slot: Slot): KeyVersion | undefined | 'forgotten' {
  const state = list.findLast((v) => v.slot <= slot);
  return state === undefined && list.length >= MAX_VERSIONS ? 'forgotten' : state;
}

const matchesState = (r: OperationResult, state: KeyVersion | undefined): boolean =>
  state === undefined || state.value === undefined ? r.version === 0 : r.version === state.version && r.value === state.value;
