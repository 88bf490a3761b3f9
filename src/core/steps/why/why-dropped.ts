// Why a value has lost its slot to another. The answer names the leader's decision, and is left out if the replay has not seen it.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import { compareBallots, sameBallot, sameEntry, type Ballot, type Entry } from '../../../consensus/index.ts';
import type { Phase1, SlotVote } from '../../claims/parts.ts';
import type { DropReason } from '../../claims/state-claims.ts';
import { nodeStateReaderOf, type NodeEvent } from '../../sim/index.ts';
import { runningLeaders } from '../delays/connectivity.ts';
import { claimOverwritten, latestPerEntry, listVotesOf } from '../faults/overwritten-votes.ts';
import { ballotOf, claim, mayBeForgotten, type StepContext } from '../step-context.ts';
import type { AnswerClaims } from './inquiry.ts';

/** A leader's decision about a slot: its proposal in Multi-Paxos, or its election in Raft. */
export interface SlotDecision {
  readonly event: EventNumber;
  readonly leader: NodeId;
  readonly ballot: Ballot;
  /** The proposed entry, or the one in the elected leader's log. */
  readonly entry: Entry | undefined;
  /** Null in Raft. */
  readonly promises: Phase1['promises'] | null;
}

/** An answer about a whole slot names this many dropped values. */
const MAX_DROPPED_VALUES = 2;

export function findSlotDecisions(c: StepContext, events: readonly NodeEvent[], slot: Slot): SlotDecision[] {
  const { number: event, actor: leader } = c.record;
  return events.flatMap((e): SlotDecision[] => {
    if (e.kind === 'propose' && e.slot === slot) {
      const promises = c.protocol.findPromises?.(c, e.ballot);
      return promises === undefined ? [] : [{ event, leader, ballot: e.ballot, entry: e.entry, promises }];
    }
    if (e.kind !== 'elected' || !c.protocol.choosesPrefix) return [];
    const { node } = c.world.node(leader);
    const entry = nodeStateReaderOf(c.world).vote(node, slot)?.entry;
    return node.log.floor >= slot ? [] : [{ event, leader, ballot: e.ballot, entry, promises: null }];
  });
}

/** Returns the decision that has made the value lose, unless a later leader may still adopt it. */
function findDrop(c: StepContext, decisions: readonly SlotDecision[], old: SlotVote): SlotDecision | undefined {
  const chosen = c.checks.chosen(old.slot);
  const isOld = (entry: Entry | undefined): boolean => entry !== undefined && sameEntry(entry, old.entry);
  if (isOld(chosen?.entry) || mayBeForgotten(c, old.slot)) return undefined;
  const later = decisions.filter(({ ballot, event }) => compareBallots(ballot, old.ballot) > 0 && event <= (chosen?.event ?? Infinity));
  const without = later.slice(later.findLastIndex(({ entry }) => isOld(entry)) + 1);
  if (chosen !== undefined) return without.find(({ entry, promises }) => promises === null || sameEntry(entry!, chosen.entry));
  const [leader] = runningLeaders(c.world);
  return without.find((decision) => decision.leader === leader && sameBallot(decision.ballot, ballotOf(c.world, leader)));
}

function findReason({ entry, promises }: SlotDecision, old: SlotVote): DropReason | undefined {
  if (promises === null) return { why: 'not-in-log' };
  const reports = promises.flatMap(({ message, votes }) =>
    votes.filter((v) => v.slot === old.slot).map((v) => ({ ...v, node: message.from })),
  );
  const own = reports.filter((report) => sameEntry(report.entry, old.entry));
  if (own.length === 0) return { why: 'unreported', promised: promises.map(({ message }) => message.from).sort((a, b) => a - b) };
  const by = reports.find(
    (report) => sameEntry(report.entry, entry!) && own.every(({ ballot }) => compareBallots(ballot, report.ballot) < 0),
  );
  return by && { why: 'outvoted', by };
}

function claimDrop(c: StepContext, decisions: readonly SlotDecision[], old: SlotVote): AnswerClaims {
  const decision = findDrop(c, decisions, old);
  const reason = decision && findReason(decision, old);
  if (decision === undefined || reason === undefined) return [];
  return [claim(c, 'value-dropped', { old, leader: decision.leader, ballot: decision.ballot, reason }, [decision.event])];
}

/** Explains the last value that the node has had in vain, or for a `node` of null those of all nodes. */
export function explainDroppedValues(c: StepContext, decisions: readonly SlotDecision[], slot: Slot, node: NodeId | null): AnswerClaims {
  if (c.world.config.rules !== undefined) return [];
  if (node === null) {
    const votes = latestPerEntry(c.world.nodes.flatMap(({ id }) => listVotesOf(c, id, slot)));
    return votes.flatMap((old) => claimDrop(c, decisions, old)).slice(-MAX_DROPPED_VALUES);
  }
  const explanations = listVotesOf(c, node, slot).map((old) => [...claimOverwritten(c, node, old), ...claimDrop(c, decisions, old)]);
  return explanations.findLast((claims) => claims.length > 0) ?? [];
}
