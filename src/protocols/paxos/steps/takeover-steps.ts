// Steps of a new leader: the promises that elect it, the values that it adopts, and the gaps that it fills (rules L1 to L3).
import type { NodeId, EventNumber } from '../../../base/index.ts';
import { makeTally, slotsOf, type MessageRef, type Phase1, type SlotVote } from '../../../core/claims/parts.ts';
import { isUnsafeConfig } from '../../../core/sim/config/config.ts';
import { explainElected } from '../../../core/steps/consensus/election-steps.ts';
import { explainProposal } from '../../../core/steps/consensus/proposal-steps.ts';
import {
  claim,
  deliveredMessages,
  claimIdeaOnce,
  toMessageRef,
  type Claims,
  type NoteOfKind,
  type StepContext,
} from '../../../core/steps/step-context.ts';
import { compareBallots, sameBallot, sameEntry, nodeBit, type Ballot } from '../../../consensus/index.ts';
import { claimSkippedGap } from '../../../core/steps/faults/skipped-gap.ts';
import { electoratesOf, findHandledRequests, findMissingReplies } from '../../../core/steps/delays/waits.ts';
import { buildPromiseMessage } from '../algorithm/acceptor.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { explainAdoption, reportsIn, toSlotEntry } from './adoption-steps.ts';
import { isOfKind } from '../../../core/steps/memory-keys.ts';

type Context = StepContext<MultiPaxos>;
type Proposal = NoteOfKind<MultiPaxos, 'propose'>;

interface FoundPhase1 {
  readonly phase1: Phase1;
  readonly chosenUpTo: number;
  readonly events: readonly EventNumber[];
}

/** Returns the promises that the acting leader has counted, or null if some of them lie before the memory. */
export function findPhase1({ record, world, memory }: Context, ballot: Ballot): FoundPhase1 | null {
  const leader = record.actor;
  const quorum = record.notes.find((n) => n.kind === 'lead')?.quorum;
  const promised = world.node(leader).node.leadership?.promised ?? 0;
  const counted = quorum ?? world.nodes.map((n) => n.id).filter((id) => (promised & nodeBit(id)) !== 0);
  // A rule switch lets a node use a ballot again after a restart, which has erased the earlier promises.
  const restart = memory.restarts.get(leader) ?? -1;
  const messages = memory.messages.filter(({ event }) => event > restart);
  const found = counted.flatMap((from: NodeId) => {
    const handled = messages.find(
      ({ flight: f, fate }) =>
        fate !== 'lost' && f.from === from && f.to === leader && f.message.type === 'Promise' && sameBallot(f.message.ballot, ballot),
    );
    return handled?.flight.message.type === 'Promise' ? [{ ...handled, promise: handled.flight.message }] : [];
  });
  if (found.length === 0 || found.length < counted.length) return null;
  const promises = found.map(({ flight, promise }) => ({
    message: toMessageRef(flight),
    votes: promise.votes.map(({ slot, ballot, entry }) => ({ slot, ballot, entry })),
  }));
  const phase1: Phase1 = { leader, ballot, firstSlot: found[0]!.promise.firstSlot, promises };
  const chosenUpTo = Math.max(...found.flatMap(({ promise }) => [promise.chosenUpTo, promise.checkpointIndex]));
  return { phase1, chosenUpTo, events: found.map((m) => m.event) };
}

export function explainLead(c: Context, { ballot, quorum }: NoteOfKind<MultiPaxos, 'lead'>): Claims {
  const found = findPhase1(c, ballot);
  const elected = explainElected(c, ballot, quorum);
  if (found === null || elected.some((e) => e.kind === 'elected' && (e.countsOldPromise || e.tally.nodes.length === 0))) return elected;
  const { phase1, chosenUpTo, events } = found;
  const isAhead = chosenUpTo >= phase1.firstSlot;
  return [
    ...elected,
    claim(c, 'reports', { ...phase1, chosenUpTo: isAhead ? chosenUpTo : null }, events),
    ...claimUnheardPromise(c, found),
  ];
}

/** Says why the leader lacks a Promise that has been made, if that Promise would have changed what the leader proposes. */
function claimUnheardPromise(c: Context, { phase1, chosenUpTo }: FoundPhase1): Claims {
  const round = { node: phase1.leader, ballot: phase1.ballot, slot: null };
  const counted = makeTally(electoratesOf(c, round), (id) => phase1.promises.some(({ message }) => message.from === id));
  const isDecisive = ({ slot, ballot, entry }: SlotVote): boolean =>
    slot > chosenUpTo &&
    compareBallots(ballot, round.ballot) < 0 &&
    reportsIn(phase1, slot).every((report) => !sameEntry(report.entry, entry) && compareBallots(report.ballot, ballot) < 0);
  for (const { missing } of findMissingReplies(c, round, counted)) {
    const prepare = findHandledRequests(c, round, missing.node).find(({ fate }) => fate === 'handled')?.flight.message;
    const vote =
      prepare?.type === 'Prepare' ? buildPromiseMessage(c.world.node(missing.node).node, prepare).votes.find(isDecisive) : undefined;
    if (vote !== undefined)
      return [claim(c, 'promise-unheard', { ...round, vote: { ...toSlotEntry(vote), ballot: vote.ballot }, missing })];
  }
  return [];
}

/** Returns the promise that the event delivers to a node that leads already. */
function findLatePromise(c: Context): MessageRef | null {
  const [message] = deliveredMessages(c);
  return message?.type === 'Promise' && c.memory.roleBefore(c.record.actor)?.role === 'leader' ? message : null;
}

/** Explains the proposals with which a leader completes the log of earlier ballots. */
export function explainRecovery(c: Context, proposals: readonly Proposal[]): Claims[] {
  const { ballot } = proposals[0]!;
  const found = findPhase1(c, ballot);
  const adopted = proposals.filter((p) => p.why === 'adopted');
  const filled = proposals.filter((p) => p.why === 'filled');
  const steps: Claims[] = [];
  const late = findLatePromise(c);
  if (late !== null) c.memory.forgetTopics(isOfKind('adoption', 'recovery'));
  if (found !== null) {
    const { phase1 } = found;
    const events = [...found.events, c.record.number];
    const entries = adopted.map(toSlotEntry);
    if (adopted.length > 0 && c.memory.takeTopic({ kind: 'adoption', ballot }))
      steps.push(explainAdoption(c, { phase1, adopted, events: found.events, late }));
    if (filled.length > 0)
      steps.push([claim(c, 'fill', { ...phase1, slots: slotsOf(filled), adopted: entries }, events), ...explainGap(c, phase1, filled[0]!)]);
  }
  const accept = explainProposal(c, ballot, proposals.map(toSlotEntry), true);
  return [...steps, claimSkippedGap(c, c.record.actor), accept.length === 1 ? [...accept, ...claimIdeaOnce(c, 'phase-2')] : accept];
}

function explainGap(c: Context, phase1: Phase1, { slot, ballot }: Proposal): Claims {
  if (reportsIn(phase1, slot).length > 0) return [];
  const unheard = c.world.nodes.flatMap(({ id, node, status }) => {
    const vote = status === 'damaged' || phase1.promises.some((p) => p.message.from === id) ? undefined : node.log.vote(slot);
    return vote !== undefined && compareBallots(vote.ballot, ballot) < 0 ? [{ id, vote }] : [];
  });
  const overlap = claimIdeaOnce(c, 'empty-slot', !isUnsafeConfig(c.world.config) && c.checks.chosen(slot) === undefined);
  if (unheard.length === 0 || c.checks.chosen(slot) !== undefined) return overlap;
  const { vote } = unheard[0]!;
  const nodes = unheard.filter((u) => sameBallot(u.vote.ballot, vote.ballot)).map((u) => u.id);
  return [claim(c, 'unreported-vote', { slot, ballot: vote.ballot, entry: vote.entry, nodes }), ...overlap];
}
