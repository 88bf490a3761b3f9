// Checks I3 (no vote or promise below a sent promise), I4 (sent promises and votes are durable) and the second half of I2 (a node never
// reuses a ballot after a restart). Observes sent messages and disks, never node memory.
import { ChunkedArray } from '../../../base/chunked-array.ts';
import { nodeName, phrase, byVocabulary, type EventNumber, type NodeId, type Slot } from '../../../base/index.ts';
import { compareBallots, NO_BALLOT, formatBallot, sameBallot, type Ballot } from '../../../consensus/index.ts';
import { intactRecords, type SimDisk } from '../../../core/sim/cluster/disk.ts';
import {
  formatEventPrefix,
  encodeBallot,
  makeInvariantFinding,
  formatEncodedBallot,
  ownerOfEncodedBallot,
  type InvariantFinding,
  type InvariantCheckCounts,
} from '../../../core/checks/findings.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { logFloorOf } from '../algorithm/checkpoint.ts';
import { slotWords, type SlotWords } from './slot-words.ts';
import type { Accepted } from '../algorithm/messages.ts';

type Commitment = 'promise' | 'vote';

/** The promises and votes that one node has sent. Mutable; copied by `clone`. */
interface NodeCommitments {
  /** The highest ballot in a sent promise or vote, and the event that sent it. */
  ballot: Ballot;
  event: EventNumber;
  what: Commitment;
  /** For each slot, the encoded highest ballot in a sent Accepted. */
  votes: ChunkedArray<number>;
  /** The highest own ballot that the node has used, with the node's start count and the event number at that time. */
  used: Ballot;
  usedIn: number;
  usedAt: EventNumber;
  /** Number of times that the node has started. */
  life: number;
  /** Rule D8: the event at which the disk was lost or damaged. The node must not promise or vote afterward. */
  harmedAt: EventNumber | null;
}

const emptyCommitments = (): NodeCommitments => ({
  ballot: NO_BALLOT,
  event: -1,
  what: 'promise',
  votes: new ChunkedArray(),
  used: NO_BALLOT,
  usedIn: 1,
  usedAt: -1,
  life: 1,
  harmedAt: null,
});

/** Mutable; copy with `clone()`. */
export class AcceptorPromiseChecker {
  private words: NodeCommitments[];
  private readonly isOneValue: boolean;
  private readonly hasRuleCode: boolean;

  constructor(nodes: number, isOneValue = false, hasRuleCode = false) {
    this.hasRuleCode = hasRuleCode;
    this.isOneValue = isOneValue;
    this.words = Array.from({ length: nodes + 1 }, emptyCommitments);
  }

  clone(): AcceptorPromiseChecker {
    const copy = new AcceptorPromiseChecker(0, this.isOneValue, this.hasRuleCode);
    copy.words = this.words.map((w) => ({ ...w, votes: w.votes.clone() }));
    return copy;
  }

  /** Invariant I3: checks a sent `Promise`. */
  onPromise(node: NodeId, ballot: Ballot, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | null {
    return this.checkCommitment(node, ballot, 'promise', 0, event, tried);
  }

  /** Invariant I3: checks a sent `Accepted`. */
  onVote(node: NodeId, ballot: Ballot, slot: Slot, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | null {
    const found = this.checkCommitment(node, ballot, 'vote', slot, event, tried);
    if (found !== null) return found;
    const { votes } = this.words[node]!;
    const code = encodeBallot(ballot);
    const before = votes.get(slot);
    if (before === undefined || before < code) votes.set(slot, code);
    return null;
  }

  /** Rule code may promise a lower ballot, as long as it keeps the higher promise (rule U6). */
  onPromiseOfCode(node: NodeId, ballot: Ballot, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | null {
    return compareBallots(ballot, this.words[node]!.ballot) < 0 ? null : this.onPromise(node, ballot, event, tried);
  }

  /** Rule code may acknowledge its last vote again. If it guards each slot, its vote is a promise only in that slot (rule U6). */
  onVoteOfCode(
    node: NodeId,
    { ballot, slot }: Accepted,
    guardsEachSlot: boolean,
    event: EventNumber,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    const w = this.words[node]!;
    const last = w.votes.get(slot) ?? 0;
    if (encodeBallot(ballot) === last) return null;
    tried.I3!++;
    if (compareBallots(ballot, w.ballot) < 0) return acceptedBelowPromiseFinding(node, slotWords(slot, this.isOneValue), w, ballot, event);
    if (encodeBallot(ballot) < last) return lowerVoteFinding(node, slotWords(slot, this.isOneValue), last, ballot, event);
    w.votes.set(slot, encodeBallot(ballot));
    if (!guardsEachSlot && compareBallots(ballot, w.ballot) > 0) Object.assign(w, { ballot, event, what: 'vote' });
    return null;
  }

  /** Treats the votes on a disk as sent, because rule code may acknowledge them at any time. */
  assumeVotesSent(node: NodeId, disk: SimDisk<MultiPaxos>): void {
    const { votes } = this.words[node]!;
    for (const [slot, ballot] of summarizeDisk(disk).votes) votes.set(slot, Math.max(ballot, votes.get(slot) ?? 0));
  }

  /** Invariant I2: checks the ballot of a sent `Prepare` or `Accept`. */
  onOwnBallot(node: NodeId, ballot: Ballot, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | null {
    tried.I2!++;
    const w = this.words[node]!;
    if (sameBallot(ballot, w.used) && w.usedIn === w.life && ballot.node === node) return null;
    if (ballot.node !== node) return foreignBallotFinding(node, ballot, event);
    if (compareBallots(ballot, w.used) > 0) {
      w.used = ballot;
      w.usedIn = w.life;
      w.usedAt = event;
      return null;
    }
    return w.usedIn === w.life ? null : reusedBallotFinding(node, ballot, event, w);
  }

  onAdded(node: NodeId): void {
    while (this.words.length <= node) this.words.push(emptyCommitments());
  }

  /** Discards the node's votes through `index`, which a durable checkpoint covers. */
  onTruncate(node: NodeId, index: Slot): void {
    const { votes } = this.words[node]!;
    votes.forget(Math.min(index + 1, votes.length));
  }

  onRestart(node: NodeId): void {
    this.words[node]!.life++;
  }

  /** Rule D8: records that the node's disk was lost or damaged. */
  onDiskDamaged(node: NodeId, event: EventNumber): void {
    this.words[node]!.harmedAt ??= event;
  }

  isDiskDamaged(node: NodeId): boolean {
    return this.words[node]!.harmedAt !== null;
  }

  /** Records a ballot that the node promised or used before the run, as found on its initial disk. */
  seed(node: NodeId, ballot: Ballot, what: Commitment): void {
    const w = this.words[node]!;
    if (compareBallots(ballot, w.ballot) > 0) Object.assign(w, { ballot, what });
    if (ballot.node === node && compareBallots(ballot, w.used) > 0) Object.assign(w, { used: ballot, usedIn: 0 });
  }

  /**
   * Invariant I4: compares the node's sent promises and votes with its disk at a crash or restart. Linear in the log size, like the restart
   * itself.
   */
  onCrash(node: NodeId, disk: SimDisk<MultiPaxos>, event: EventNumber, tried: InvariantCheckCounts): InvariantFinding | null {
    const w = this.words[node]!;
    if (w.harmedAt !== null) return null;
    tried.I4!++;
    const { promised, votes, covered } = summarizeDisk(disk);
    // Rule code can reply without ever writing the record, so the crash need not have lost it.
    const loss = this.hasRuleCode ? 'crashed, and its disk lacks' : 'crashed and lost';
    if (promised < encodeBallot(w.ballot)) return lostPromiseFinding(node, loss, w, promised, event);
    for (let slot = covered + 1; slot < w.votes.length; slot++) {
      const sent = w.votes.get(slot) ?? 0;
      const stored = votes.get(slot) ?? 0;
      if (stored < sent) return lostVoteFinding(node, loss, slotWords(slot, this.isOneValue), sent, stored, event);
    }
    return null;
  }

  private checkCommitment(
    node: NodeId,
    ballot: Ballot,
    what: Commitment,
    slot: Slot,
    event: EventNumber,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    tried.I3!++;
    const w = this.words[node]!;
    const order = compareBallots(ballot, w.ballot);
    if (order < 0) {
      // The node may have voted earlier. This event only makes its vote count.
      const vote = `${ballot.node === node ? 'counts its own' : 'sends its'} ${phrase('vote:counted')}`;
      const summary = `${nodeName(node)} ${what === 'vote' ? vote : 'promises'} ${phrase('in:ballot')} a ${phrase('ballot')} lower than a promise that it has sent.`;
      const action = `${what === 'vote' ? `${vote}${slotWords(slot, this.isOneValue).forSlot} ${phrase('in:ballot')}` : 'promises'} ${phrase('ballot')} ${formatBallot(ballot)}`;
      const fact = `${formatEventPrefix(event)} it ${action}, which is lower than ${formatBallot(w.ballot)}.`;
      return makeInvariantFinding('I3', [node], what === 'vote' ? slot : null, summary, sentFact(node, w), fact);
    }
    if (w.harmedAt !== null) return lostDiskFinding(node, ballot, what, event, w.harmedAt);
    if (order > 0) {
      w.ballot = ballot;
      w.event = event;
      w.what = what;
    }
    return null;
  }
}

export interface DiskSummary {
  readonly promised: number;
  readonly votes: ReadonlyMap<Slot, number>;
  readonly covered: Slot;
}

/** Returns the highest promise, the highest vote per slot (both as encoded ballots) and the log floor in a disk's readable rows. */
export function summarizeDisk(disk: SimDisk<MultiPaxos>): DiskSummary {
  const votes = new Map<Slot, number>();
  let promised = 0;
  let covered = 0;
  for (const record of intactRecords(disk)) {
    if (record.type === 'identity' || record.type === 'learned') continue;
    const code = encodeBallot(record.ballot);
    if (code > promised) promised = code;
    if (record.type === 'vote' && (votes.get(record.slot) ?? 0) < code) votes.set(record.slot, code);
    if (record.type === 'checkpoint') covered = Math.max(covered, logFloorOf(record.checkpoint));
  }
  return { promised, votes, covered };
}

const sentFact = (node: NodeId, w: NodeCommitments): string =>
  w.what === 'promise'
    ? `${formatEventPrefix(w.event)} ${nodeName(node)} sent its promise for ${phrase('ballot')} ${formatBallot(w.ballot)}.`
    : `${formatEventPrefix(w.event)} ${nodeName(node)} sent its ${phrase('vote:counted')} ${phrase('in ballot')} ${formatBallot(w.ballot)}, which also counts as a promise.`;

/** Rule code may send Accepted without voting. */
function acceptedBelowPromiseFinding(
  node: NodeId,
  words: SlotWords,
  w: NodeCommitments,
  ballot: Ballot,
  event: EventNumber,
): InvariantFinding {
  return makeInvariantFinding(
    'I3',
    [node],
    words.slot,
    `${nodeName(node)} sends Accepted for a lower ${phrase('ballot')} than it has promised.`,
    sentFact(node, w),
    `${formatEventPrefix(event)} it sends Accepted${words.forSlot} ${phrase('in ballot')} ${formatBallot(ballot)}.`,
  );
}

function lowerVoteFinding(node: NodeId, words: SlotWords, last: number, ballot: Ballot, event: EventNumber): InvariantFinding {
  return makeInvariantFinding(
    'I3',
    [node],
    words.slot,
    `${nodeName(node)} sends Accepted for a lower ${phrase('ballot')} than it has already accepted${words.inSlot}.`,
    `${nodeName(node)} has accepted ${phrase('ballot')} ${formatEncodedBallot(last)}${words.inSlot}.`,
    `${formatEventPrefix(event)} it sends Accepted${words.forSameSlot} ${phrase('in ballot')} ${formatBallot(ballot)}.`,
  );
}

function lostDiskFinding(node: NodeId, ballot: Ballot, what: Commitment, event: EventNumber, harmedAt: EventNumber): InvariantFinding {
  return makeInvariantFinding(
    'I4',
    [node],
    null,
    `${nodeName(node)} participates under its old identity, although its disk has lost its promises.`,
    `${formatEventPrefix(harmedAt)} ${nodeName(node)}’s disk was lost or corrupted.`,
    `${formatEventPrefix(event)} it sends ${what === 'vote' ? phrase('a vote:counted') : 'a promise'} for ${phrase('ballot')} ${formatBallot(ballot)}.`,
  );
}

function lostPromiseFinding(node: NodeId, loss: string, w: NodeCommitments, promised: number, event: EventNumber): InvariantFinding {
  return makeInvariantFinding(
    'I4',
    [node],
    null,
    `${nodeName(node)} ${loss} a promise that it had already sent.`,
    sentFact(node, w),
    `${formatEventPrefix(event)} ${promised === 0 ? 'its disk has no promise' : `the highest ${phrase('ballot')} on its disk is ${formatEncodedBallot(promised)}`}.`,
  );
}

function lostVoteFinding(node: NodeId, loss: string, words: SlotWords, sent: number, stored: number, event: EventNumber): InvariantFinding {
  const isOwn = ownerOfEncodedBallot(sent) === node;
  return makeInvariantFinding(
    'I4',
    [node],
    words.slot,
    `${nodeName(node)} ${loss} ${phrase('a vote:counted')}${words.inSlot} that it had already ${isOwn ? 'counted' : 'sent'}.`,
    `${nodeName(node)} ${isOwn ? `counted its own ${phrase('vote:counted')}` : 'sent Accepted'}${words.forSlot} ${phrase('in ballot')} ${formatEncodedBallot(sent)}.`,
    `${formatEventPrefix(event)} its disk has ${stored === 0 ? `no ${phrase('vote')}${words.inThatSlot}` : `only ${byVocabulary('a vote', 'a value accepted')} ${phrase('in ballot')} ${formatEncodedBallot(stored)}${words.there}`}.`,
  );
}

function foreignBallotFinding(node: NodeId, ballot: Ballot, event: EventNumber): InvariantFinding {
  return makeInvariantFinding(
    'I2',
    [node, ballot.node],
    null,
    `${nodeName(node)} uses a ${phrase('ballot')} that belongs to ${nodeName(ballot.node)}.`,
    `${phrase('Ballot')} ${formatBallot(ballot)} belongs to ${nodeName(ballot.node)}.`,
    `${formatEventPrefix(event)} ${nodeName(node)} sends a message with that ${phrase('ballot')} as its own.`,
  );
}

function reusedBallotFinding(node: NodeId, ballot: Ballot, event: EventNumber, w: NodeCommitments): InvariantFinding {
  return makeInvariantFinding(
    'I2',
    [node],
    null,
    `${nodeName(node)} reuses ${phrase('ballot')} ${formatBallot(ballot)} after a crash.`,
    `${formatEventPrefix(w.usedAt)} before the crash, ${nodeName(node)} used ${phrase('ballot')} ${formatBallot(w.used)}.`,
    `${formatEventPrefix(event)} after the restart, it uses ${phrase('ballot')} ${formatBallot(ballot)}, which is not higher.`,
  );
}
