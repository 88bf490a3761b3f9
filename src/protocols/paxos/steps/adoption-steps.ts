// The step in which a new leader adopts reported values (rule L3). If their slots have different cases, each case is a substep.
import type { EventNumber, NodeId, Slot } from '../../../base/index.ts';
import { compareBallots, sameBallot, sameEntry } from '../../../consensus/index.ts';
import { isQuorum, makeTally, type MessageRef, type Phase1, type SlotEntry, type SlotVote } from '../../../core/claims/parts.ts';
import type { AdoptionCase } from '../../../core/claims/takeover-claims.ts';
import { isUnsafeConfig, nodeStateReaderOf, syncedVotes } from '../../../core/sim/index.ts';
import { electoratesOf } from '../../../core/steps/delays/waits.ts';
import { claim, claimIdeaOnce, withSubsteps, type Claims, type NoteOfKind, type StepContext } from '../../../core/steps/step-context.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

type Context = StepContext<MultiPaxos>;
type Proposal = NoteOfKind<MultiPaxos, 'propose'>;
type VoteReport = SlotVote & { readonly node: NodeId };

interface Adoption {
  readonly phase1: Phase1;
  readonly adopted: readonly Proposal[];
  /** The events in which the leader handled the promises. */
  readonly events: readonly EventNumber[];
  /** The promise that causes the adoption, if it arrives after the election. */
  readonly late: MessageRef | null;
}

/** The order of the substeps. A slot without a report is the last case, and has a step of its own. */
const CASES: readonly AdoptionCase[] = ['chosen', 'open', 'reported', 'competing'];

export const toSlotEntry = ({ slot, entry }: SlotEntry): SlotEntry => ({ slot, entry });

export const reportsIn = ({ promises }: Phase1, slot: Slot): VoteReport[] =>
  promises.flatMap(({ message, votes }) => votes.filter((v) => v.slot === slot).map((v) => ({ ...v, node: message.from })));

/** Returns the highest reported vote for another entry. */
const findRival = (phase1: Phase1, { slot, entry }: SlotEntry): VoteReport | undefined =>
  reportsIn(phase1, slot)
    .sort((a, b) => compareBallots(b.ballot, a.ballot))
    .find((v) => !sameEntry(v.entry, entry));

/** Returns the event that has made the entry chosen, if one has. */
function findChoiceEvent(c: Context, { slot, entry }: SlotEntry): EventNumber | null {
  const chosen = c.checks.chosen(slot);
  return chosen !== undefined && sameEntry(chosen.entry, entry) ? chosen.event : null;
}

/** Whether the leader knows of no choice in the slot, and no truncated log hides one from the viewer. */
const isChoiceNews = ({ world, record }: Context, slot: Slot): boolean =>
  world.nodes.every(({ node }) => node.log.floor < slot) && world.node(record.actor).node.log.chosen(slot) === undefined;

function caseOf(c: Context, phase1: Phase1, proposal: Proposal): AdoptionCase {
  if (findRival(phase1, proposal) !== undefined) return 'competing';
  if (!isChoiceNews(c, proposal.slot)) return 'reported';
  if (findChoiceEvent(c, proposal) !== null) return 'chosen';
  return c.checks.chosen(proposal.slot) === undefined ? 'open' : 'reported';
}

export function explainAdoption(c: Context, adoption: Adoption): Claims {
  const { phase1, adopted } = adoption;
  const events = [...adoption.events, c.record.number];
  const headline = claim(c, 'adopt', { ...phase1, entries: adopted.map(toSlotEntry) }, events);
  const groups = CASES.map((kind) => ({ kind, proposals: adopted.filter((p) => caseOf(c, phase1, p) === kind) })).filter(
    ({ proposals }) => proposals.length > 0,
  );
  if (groups.length === 1) return [headline, ...explainOneSlot(c, adoption)];
  const substeps = groups.map(({ kind, proposals }, i) => {
    const earlier = groups.slice(0, i).flatMap((group) => group.proposals.map(toSlotEntry));
    return [
      claim(c, 'adopt-case', { ...phase1, case: kind, entries: proposals.map(toSlotEntry), earlier }, events),
      ...explainCase(c, adoption, kind, proposals[0]!),
    ];
  });
  const isPlayed = c.world.header.subject === 'takeover';
  // If Play skips the substeps, the viewer sees only the whole step. That step must then give a reason for the adoption itself.
  if (!isPlayed || isUnsafeConfig(c.world.config)) return withSubsteps([headline, ...explainOneSlot(c, adoption)], substeps, { isPlayed });
  // "Why?" looks for the source of a slot's value in the whole step.
  const sources = groups.flatMap(({ proposals }) => claimSource(c, adoption, proposals[0]!));
  const conclusion = [
    headline,
    ...sources.map((source) => ({ ...source, isImplied: true }) as const),
    claim(c, 'idea', { name: 'adoption-rule' }),
  ];
  return withSubsteps(conclusion, substeps, { isPlayed });
}

/** Explains the first slot of a case. The reasons why an adoption is right hold only in a safe run. */
function explainCase(c: Context, adoption: Adoption, kind: AdoptionCase, proposal: Proposal): Claims {
  const source = claimSource(c, adoption, proposal);
  const late = claimLatePromise(c, adoption, source);
  if (late.length > 0 || isUnsafeConfig(c.world.config) || kind === 'reported') return [...source, ...late];
  if (kind === 'competing') {
    const { slot, ballot, entry } = findRival(adoption.phase1, proposal)!;
    const isLower = compareBallots(ballot, proposal.from!) < 0;
    return [...source, ...(isLower ? [claim(c, 'outvoted', { loser: { slot, ballot, entry }, winner: proposal.from! })] : [])];
  }
  const views = contrastViews(c, adoption.phase1, proposal, kind === 'chosen');
  return views.length > 0 ? views : source;
}

/** Says what the viewer sees on all disks, and then what the leader sees in its promises. */
function contrastViews(c: Context, phase1: Phase1, proposal: Proposal, isChosen: boolean): Claims {
  const { leader, ballot, promises } = phase1;
  const adopted = toSlotEntry(proposal);
  const electorates = electoratesOf(c, { node: leader, ballot, slot: adopted.slot });
  const tally = makeTally(electorates, (id) =>
    syncedVotes(c.world.node(id).disk, adopted.slot, nodeStateReaderOf(c.world)).some(
      (vote) => sameEntry(vote.entry, adopted.entry) && compareBallots(vote.ballot, ballot) < 0,
    ),
  );
  const reporters = reportsIn(phase1, adopted.slot)
    .map(({ node }) => node)
    .sort((a, b) => a - b);
  const unheard = makeTally(electorates, (id) => promises.every(({ message }) => message.from !== id)).nodes;
  const isUndecidable = !isQuorum({ nodes: reporters, electorates }) && isQuorum({ nodes: [...reporters, ...unheard], electorates });
  if (!isChosen && !isUndecidable) return [];
  return [
    ...(tally.nodes.length > 0 && isQuorum(tally) === isChosen ? [claim(c, 'adopted-copies', { ...adopted, tally })] : []),
    claim(c, 'must-adopt', { ...adopted, leader, reporters, unheard: isChosen ? null : unheard }),
  ];
}

function claimSource(c: Context, { phase1, events }: Adoption, p: Proposal): Claims {
  const nodes = reportsIn(phase1, p.slot).flatMap((v) => (sameBallot(v.ballot, p.from!) && sameEntry(v.entry, p.entry) ? [v.node] : []));
  const fields = { adopted: { ...toSlotEntry(p), ballot: p.from! }, nodes, rejected: findRival(phase1, p) ?? null };
  return nodes.length === 0 ? [] : [claim(c, 'adopted-vote', fields, events)];
}

/** Says so if only the late promise has reported the vote of the `source`. */
const claimLatePromise = (c: Context, { late }: Adoption, [source]: Claims): Claims =>
  late !== null && source?.kind === 'adopted-vote' && source.nodes.join() === String(late.from)
    ? [claim(c, 'late-promise', { message: late })]
    : [];

/** Explains the most instructive slot: one with competing reports, or else one that the leader itself had never voted in. */
function explainOneSlot(c: Context, adoption: Adoption): Claims {
  const { phase1, adopted, events } = adoption;
  const { leader } = phase1;
  const isSafe = !isUnsafeConfig(c.world.config);
  const hasOwnPromise = phase1.promises.some((p) => p.message.from === leader);
  const isNews = (p: Proposal): boolean => hasOwnPromise && !reportsIn(phase1, p.slot).some((v) => v.node === leader);
  const chosen = adopted.filter((p) => findChoiceEvent(c, p) !== null);
  const shown = adopted.find((p) => findRival(phase1, p)) ?? chosen.find(isNews) ?? adopted.find(isNews) ?? adopted[0]!;
  const [vote] = claimSource(c, adoption, shown);
  if (vote?.kind !== 'adopted-vote') return [];
  const late = claimLatePromise(c, adoption, [vote]);
  if (late.length > 0) return [vote, ...late];
  const { rejected } = vote;
  const rule = claimIdeaOnce(c, 'highest-ballot', isSafe && rejected !== null && compareBallots(shown.from!, rejected.ballot) > 0);
  if (rule.length > 0) return [vote, ...rule];
  const chosenEvent = findChoiceEvent(c, shown);
  const hasStatus = isSafe && adopted.length > 1 && adopted.every(({ slot }) => isChoiceNews(c, slot));
  const isMixed = hasStatus && chosen.length < adopted.length;
  if (rejected === null && isNews(shown) && chosenEvent !== null && !isMixed)
    return [vote, claim(c, 'never-seen', { leader, ...toSlotEntry(shown) }, [chosenEvent, ...events])];
  if (!hasStatus) return [vote, ...claimIdeaOnce(c, 'adopt', isSafe && rejected === null && c.record.notes.some((n) => n.kind === 'lead'))];
  const open = adopted.filter((p) => !chosen.includes(p));
  return [
    ...(adopted.length === 2 ? adopted.flatMap((p) => claimSource(c, adoption, p)) : [vote]),
    claim(c, 'adopted-status', { leader, chosen: chosen.map(toSlotEntry), open: open.map(toSlotEntry) }),
  ];
}
