// Checks reads using only requests, replies and applied commands. Invariant I10: a reply shows a state that the log produced, and is no
// older than any state returned before the request was sent. (The full linearizability check is in `linearizability/` and runs on demand.)
// I11: no read is confirmed under a lease after the members that granted it, or later members, have elected another node
// with a higher ballot.
import type { EventNumber, NodeId, SessionId, Slot } from '../../base/units.ts';
import { compareBallots, formatBallot, sameBallot, type Ballot } from '../../protocols/common/ballot.ts';
import type { AppliedCommandOutcome } from '../../protocols/common/effects.ts';
import type { ClientReply } from '../../protocols/common/client-messages.ts';
import type { SimulatorNote } from '../sim/events.ts';
import { formatCommandId, type Command, type OperationResult } from '../../protocols/common/entry.ts';
import {
  formatEventPrefix,
  makeInvariantFinding,
  formatOperationResult,
  type InvariantFinding,
  type InvariantCheckCounts,
} from './findings.ts';
import type { AnyProtocol } from '../sim/protocol.ts';

/** A key's value and version from log slot `slot` onward. Immutable. */
interface KeyVersion {
  readonly slot: Slot;
  readonly version: number;
  readonly value: string | undefined;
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

/** Maximum versions retained per key. A reply that shows an older version is not checked. */
const MAX_VERSIONS = 128;

/** An unanswered client request, with the oldest log slot that its reply may reflect. Immutable. */
interface OutstandingRequest {
  readonly sequence: number;
  readonly key: string;
  /** Log slot of the newest version of the key that any client had seen when this request was sent. */
  readonly since: Slot;
  readonly sinceEvent: EventNumber;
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

/** Mutable; copy with `clone()`. */
export class ReadChecker {
  private versions = new Map<string, readonly KeyVersion[]>();
  private asked = new Map<SessionId, OutstandingRequest>();
  private told = new Map<string, { readonly slot: Slot; readonly event: EventNumber }>();
  private outlived = new Map<SessionId, ExpiredLeaseRead>();
  /** The elections that each node has won, newest last. */
  private led = new Map<NodeId, readonly LeadershipRecord[]>();

  /** Records a slot's writes the first time that any node applies it. */
  onEffect(slot: Slot, commands: readonly Command[], results: readonly AppliedCommandOutcome[]): void {
    commands.forEach(({ operation: o }, i) => {
      const r = results[i];
      if (r === undefined || r.repeated || o.op === 'get' || r.result.ok === false) return;
      const list = this.versions.get(o.key) ?? [];
      const state = { slot, version: r.result.version, value: o.op === 'delete' ? undefined : o.value };
      this.versions.set(o.key, [...list.slice(-MAX_VERSIONS + 1), state]);
    });
  }

  /** Initializes each key's value and version from a checkpoint that was on disk before the run started. */
  assumeState(slot: Slot, items: readonly (readonly [string, string | null, number])[]): void {
    for (const [key, value, version] of items) {
      const list = this.versions.get(key) ?? [];
      if (list.at(-1)?.version === version) continue;
      this.versions.set(key, [...list.slice(-MAX_VERSIONS + 1), { slot, version, value: value ?? undefined }]);
    }
  }

  onWorldNote(n: SimulatorNote<AnyProtocol>, event: EventNumber): void {
    if (n.kind === 'invoke' && n.attempt === 1) {
      const acknowledged = this.told.get(n.operation.key);
      this.asked.set(n.session, {
        sequence: n.sequence,
        key: n.operation.key,
        since: acknowledged?.slot ?? 0,
        sinceEvent: acknowledged?.event ?? -1,
      });
    } else if (n.kind === 'answered' && n.mode !== 'stale') this.recordSeenState(n.operation.key, n.result, event);
  }

  /** Invariant I10: checks the reply to a read that bypassed the log. `position` is the protocol's word for a log position. */
  onReply(node: NodeId, m: ClientReply, event: EventNumber, tried: InvariantCheckCounts, position = 'slot'): InvariantFinding | null {
    if (m.mode === 'log') return null;
    const pendingRead = this.asked.get(m.session);
    if (pendingRead === undefined || pendingRead.sequence !== m.sequence) return null;
    tried.I10!++;
    const list = this.versions.get(pendingRead.key) ?? [];
    const shown = stateAt(list, m.appliedIndex);
    if (shown !== 'forgotten' && !matchesState(m.result, shown)) return impossibleState(node, m, event, pendingRead.key, shown, position);
    if (m.mode === 'stale' || shown === 'forgotten' || (shown?.slot ?? 0) >= pendingRead.since) return null;
    return staleRead(node, replyFact(node, m, event, position), pendingRead, list, position);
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
      `n${node} answers a read under its lease although another node has been elected.`,
      `${formatEventPrefix(other.event)} n${other.ballot.node} became the leader of ballot ${newerBallot}.`,
      `${formatEventPrefix(event)} n${node} confirms ${formatCommandId(note.session, note.sequence)} under its lease in ballot ${leaseBallot}.`,
    );
    this.outlived.set(note.session, { node, sequence: note.sequence, finding: found });
    return null;
  }

  clone(): ReadChecker {
    const copy = new ReadChecker();
    copy.versions = new Map(this.versions);
    copy.asked = new Map(this.asked);
    copy.told = new Map(this.told);
    copy.outlived = new Map(this.outlived);
    copy.led = new Map(this.led);
    return copy;
  }

  // Records that a client has seen this state of the key. Later reads must not return an older state.
  private recordSeenState(key: string, result: OperationResult, event: EventNumber): void {
    const list = this.versions.get(key) ?? [];
    const state = result.version === 0 ? undefined : list.findLast((v) => v.version === result.version);
    const known = this.told.get(key);
    if (state !== undefined && state.slot > (known?.slot ?? 0)) this.told.set(key, { slot: state.slot, event });
  }
}

const isSupersededBy = ({ ballot, over }: LeadershipRecord, by: Election): boolean =>
  (over === null || over.configuration < by.configuration) && compareBallots(ballot, by.ballot) < 0;

/** Returns the key's state after a slot: undefined if it was never written, or 'forgotten' if the slot predates the retained versions. */
function stateAt(list: readonly KeyVersion[], slot: Slot): KeyVersion | undefined | 'forgotten' {
  const state = list.findLast((v) => v.slot <= slot);
  return state === undefined && list.length >= MAX_VERSIONS ? 'forgotten' : state;
}

const matchesState = (r: OperationResult, state: KeyVersion | undefined): boolean =>
  state === undefined || state.value === undefined ? r.version === 0 : r.version === state.version && r.value === state.value;

const replyFact = (node: NodeId, m: ClientReply, event: EventNumber, position: string): string =>
  `${formatEventPrefix(event)} n${node} answers ${formatCommandId(m.session, m.sequence)} with ${formatOperationResult(m.result)}, from its state at ${position} ${m.appliedIndex}.`;

function impossibleState(
  node: NodeId,
  m: ClientReply,
  event: EventNumber,
  key: string,
  shown: KeyVersion | undefined,
  position: string,
): InvariantFinding {
  const state = shown?.value === undefined ? 'is absent' : `is ${shown.value}, version ${shown.version}`;
  const says = 'A read returns a state that the log never produced.';
  return makeInvariantFinding(
    'I10',
    [node],
    m.appliedIndex,
    says,
    replyFact(node, m, event, position),
    `After ${position} ${m.appliedIndex}, ${key} ${state}.`,
  );
}

function staleRead(
  node: NodeId,
  reply: string,
  request: OutstandingRequest,
  list: readonly KeyVersion[],
  position: string,
): InvariantFinding {
  const { key, since, sinceEvent } = request;
  const newer = list.findLast((v) => v.slot === since);
  const state =
    newer === undefined ? `${key} as of ${position} ${since}` : `version ${newer.version} of ${key} (${position} ${newer.slot})`;
  const says = 'A read returns stale data. A client had already seen a newer state before the read was sent.';
  return makeInvariantFinding('I10', [node], since, says, `${formatEventPrefix(sinceEvent)} a client saw ${state}.`, reply);
}
