// Steps of a new leader: the promises that elect it, the values that it adopts, and the gaps that it fills (rules L1 to L3).
import type { NodeId, EventNumber, Address, Slot } from '../../../base/index.ts';
import { makeTally, slotsOf, type MessageRef, type Phase1, type SlotEntry, type SlotVote } from '../../../core/claims/parts.ts';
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
import { compareBallots, sameBallot, sameEntry, nodeBit, type Ballot, type Entry } from '../../../consensus/index.ts';
import { claimSkippedGap } from '../../../core/steps/faults/skipped-gap.ts';
import { electoratesOf, findHandledRequests, findMissingReplies } from '../../../core/steps/delays/waits.ts';
import { buildPromiseMessage } from '../algorithm/acceptor.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { isOfKind } from '../../../core/steps/memory-keys.ts';

type Context = StepContext<MultiPaxos>;
type Proposal = NoteOfKind<MultiPaxos, 'propose'>;

export const toSlotEntry = ({ slot, entry }: SlotEntry): SlotEntry => ({ slot, entry });

interface FoundPhase1 {
  readonly phase1: Phase1;
  readonly chosenUpTo: number;
  readonly events: readonly EventNumber[];
}

/** Returns the promises that the acting leader has counted, or null if some of them lie before the memory. */
function findPhase1({ record, world, memory }: Context, ballot: Ballot): FoundPhase1 | null {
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
      steps.push([claim(c, 'adopt', { ...phase1, entries }, events), ...explainAdoption(c, phase1, adopted, found.events, late)]);
    if (filled.length > 0)
      steps.push([claim(c, 'fill', { ...phase1, slots: slotsOf(filled), adopted: entries }, events), ...explainGap(c, phase1, filled[0]!)]);
  }
  const accept = explainProposal(c, ballot, proposals.map(toSlotEntry), true);
  return [...steps, claimSkippedGap(c, c.record.actor), accept.length === 1 ? [...accept, ...claimIdeaOnce(c, 'phase-2')] : accept];
}

interface VoteReport {
  readonly node: Address;
  readonly slot: Slot;
  readonly entry: Entry;
  readonly ballot: Ballot;
  readonly configuration?: Slot;
}

const reportsIn = ({ promises }: Phase1, slot: number): VoteReport[] =>
  promises.flatMap(({ message, votes }) => votes.filter((v) => v.slot === slot).map((v) => ({ ...v, node: message.from })));

// Explains the most instructive slot: one with competing reports, or else one that the leader itself had never voted in.
function explainAdoption(
  c: Context,
  phase1: Phase1,
  adopted: readonly Proposal[],
  events: readonly number[],
  late: MessageRef | null,
): Claims {
  const { leader } = phase1;
  const isSafe = !isUnsafeConfig(c.world.config);
  const rivalOf = (p: Proposal) => reportsIn(phase1, p.slot).find((v) => !sameEntry(v.entry, p.entry));
  const hasOwnPromise = phase1.promises.some((p) => p.message.from === leader);
  const isNews = (p: Proposal): boolean => hasOwnPromise && !reportsIn(phase1, p.slot).some((v) => v.node === leader);
  const chosenAt = (p: Proposal) => {
    const chosen = c.checks.chosen(p.slot);
    return chosen !== undefined && sameEntry(chosen.entry, p.entry) ? chosen.event : null;
  };
  const shown = adopted.find(rivalOf) ?? adopted.find((p) => isNews(p) && chosenAt(p) !== null) ?? adopted.find(isNews) ?? adopted[0]!;
  const { slot, entry } = shown;
  const claimSource = (p: Proposal): Claims => {
    const nodes = reportsIn(phase1, p.slot).flatMap((v) => (sameBallot(v.ballot, p.from!) && sameEntry(v.entry, p.entry) ? [v.node] : []));
    const fields = { adopted: { ...toSlotEntry(p), ballot: p.from! }, nodes, rejected: rivalOf(p) ?? null };
    return nodes.length === 0 ? [] : [claim(c, 'adopted-vote', fields, events)];
  };
  const [vote] = claimSource(shown);
  if (vote?.kind !== 'adopted-vote') return [];
  if (late !== null && vote.nodes.join() === String(late.from)) return [vote, claim(c, 'late-promise', { message: late })];
  const { rejected } = vote;
  const rule = claimIdeaOnce(c, 'highest-ballot', isSafe && rejected !== null && compareBallots(shown.from!, rejected.ballot) > 0);
  if (rule.length > 0) return [vote, ...rule];
  const chosenEvent = chosenAt(shown);
  const chosen = adopted.filter((p) => chosenAt(p) !== null);
  const status = isSafe && adopted.length > 1 ? claimAdoptedStatus(c, adopted, chosen) : [];
  const isMixed = status.length > 0 && chosen.length < adopted.length;
  if (rejected === null && isNews(shown) && chosenEvent !== null && !isMixed)
    return [vote, claim(c, 'never-seen', { leader, slot, entry }, [chosenEvent, ...events])];
  if (status.length > 0) return [...(adopted.length === 2 ? adopted.flatMap(claimSource) : [vote]), ...status];
  return [vote, ...claimIdeaOnce(c, 'adopt', isSafe && rejected === null && c.record.notes.some((n) => n.kind === 'lead'))];
}

/** Says which of the adopted entries are chosen already, unless a truncated log leaves that open, or the leader knows it. */
function claimAdoptedStatus(c: Context, adopted: readonly Proposal[], chosen: readonly Proposal[]): Claims {
  const { id: leader, node } = c.world.node(c.record.actor);
  const floor = Math.max(...c.world.nodes.map((n) => n.node.log.floor));
  if (adopted.some(({ slot }) => slot <= floor || node.log.chosen(slot) !== undefined)) return [];
  const open = adopted.filter((p) => !chosen.includes(p));
  return [claim(c, 'adopted-status', { leader, chosen: chosen.map(toSlotEntry), open: open.map(toSlotEntry) })];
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
