// Claims about what a new Multi-Paxos leader takes over.
import { capitalize, nodeName, phrase, byVocabulary, type NodeId, type Slot } from '../../base/index.ts';
import { compareBallots, formatBallot, sameEntry, type Ballot } from '../../consensus/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import {
  agree,
  draw,
  inSlots,
  isQuorum,
  nameBallot,
  nameEntries,
  nameQuorumBriefly,
  nameSlots,
  nodesAndVerb,
  slotsOf,
  type MessageRef,
  type Phase1,
  type SlotEntry,
  type SlotVote,
  type Tally,
  type Wording,
} from './parts.ts';
import { nameEntry } from './entry-names.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';

/**
 * What a new leader finds in a slot for which a promise reports a vote. `competing`: the promises report different entries. Otherwise the
 * entry is `chosen`, or nothing is and the slot is `open`, and the leader knows of no choice there. `reported` says nothing about that.
 */
export type AdoptionCase = 'chosen' | 'open' | 'competing' | 'reported';

export interface TakeoverClaims {
  /** The promises of a new leader. The highest commit index or checkpoint in them is `chosenUpTo`, if that is above the leader's own. */
  reports: Phase1 & { chosenUpTo: Slot | null };
  /** The leader proposes these entries, each of which a promise reported in its slot. */
  adopt: Phase1 & { entries: readonly SlotEntry[] };
  /** The leader adopts `entries`, whose slots all have this case, and the `earlier` entries of other cases. */
  'adopt-case': Phase1 & { case: AdoptionCase; entries: readonly SlotEntry[]; earlier: readonly SlotEntry[] };
  /** The members in `tally` have a synced vote for the entry from an earlier ballot than the leader's. They are a quorum just if it is chosen. */
  'adopted-copies': SlotEntry & { tally: Tally };
  /**
   * In a safe run, the leader adopts the entry, which just the `reporters` reported. If it is not chosen, the reporters are no quorum for the
   * slot, but would be one with the `unheard` members, whose promises the leader lacks.
   */
  'must-adopt': SlotEntry & { leader: NodeId; reporters: readonly NodeId[]; unheard: readonly NodeId[] | null };
  /** In a safe run, the leader adopts the entry that a promise reported from the ballot `winner`, over this reported vote of a lower ballot. */
  outvoted: { loser: SlotVote; winner: Ballot };
  /** In one slot, `nodes` reported the `adopted` vote. `rejected` is a reported vote for another entry. */
  'adopted-vote': { adopted: SlotVote; nodes: readonly NodeId[]; rejected: (SlotVote & { readonly node: NodeId }) | null };
  /** Of the entries that the leader adopts, those in `chosen` are chosen, and those in `open` are not. It knows none of them as chosen. */
  'adopted-status': { leader: NodeId; chosen: readonly SlotEntry[]; open: readonly SlotEntry[] };
  /** The leader handles this promise in this event, and was elected without it. */
  'late-promise': { message: MessageRef };
  /** The entry is chosen in the slot. The leader, which now proposes it there, had no vote for it there and did not know it as chosen. */
  'never-seen': SlotEntry & { leader: NodeId };
  /** The leader proposes no-ops in `slots`, after the `adopted` entries. */
  fill: Phase1 & { slots: readonly Slot[]; adopted: readonly SlotEntry[] };
  /**
   * Because of the switch `skip-no-op`, the leader has passed `slots` without a proposal, and does not know them to be chosen. `blocked` are
   * the chosen slots after the first of them that it knows of and has not applied.
   */
  'gap-skipped': { leader: NodeId; slots: readonly Slot[]; blocked: readonly Slot[] };
  /** These nodes, whose promises the leader did not count, have this vote. Nothing is chosen in the slot. */
  'unreported-vote': SlotVote & { nodes: readonly NodeId[] };
}

const reportsIn = ({ promises }: Phase1, slot: Slot): SlotVote[] => promises.flatMap((p) => p.votes.filter((v) => v.slot === slot));

function reasonToAdopt(phase1: Phase1, { slot, entry }: SlotEntry): string {
  const [highest, ...others] = reportsIn(phase1, slot).sort((a, b) => compareBallots(b.ballot, a.ballot));
  if (highest !== undefined && !sameEntry(highest.entry, entry)) return 'not the highest';
  return others.some((v) => !sameEntry(v.entry, entry)) ? byVocabulary('highest ballot', 'highest number') : 'reported';
}

function drawPhase1(phase1: Phase1, adopted: readonly SlotEntry[], filled: readonly Slot[]): Omit<Wording, 'text'> {
  const { leader, ballot, firstSlot, promises } = phase1;
  const noops = filled.map((slot) => ({
    slot,
    entry: { type: 'noop' } as const,
    reason: reportsIn(phase1, slot).length === 0 ? 'none reported' : 'report ignored',
  }));
  const proposals = [...adopted.map((e) => ({ ...e, reason: reasonToAdopt(phase1, e) })), ...noops].sort((a, b) => a.slot - b.slot);
  return {
    nodes: [leader],
    messages: promises.flatMap((p) => draw([p.message], 'arrived')),
    takeover: { leader, ballot, firstSlot, promises, proposals },
  };
}

const describeFreeChoice = ({ leader, firstSlot }: Phase1): string =>
  firstSlot === 1
    ? `The promises report no ${phrase('votes')}, so ${nodeName(leader)} may propose anything.`
    : `The promises report no ${phrase('votes')} after slot ${firstSlot - 1}, so ${nodeName(leader)} may propose anything there.`;

/** Returns the label, and the headline after the slots. */
function describeCase({ case: kind, leader, entries }: TakeoverClaims['adopt-case']): readonly [label: string, clause: string] {
  const [values, them] = [nameEntries(entries), agree(entries, 'it', 'them')];
  switch (kind) {
    case 'chosen':
      return ['Already chosen', `${values} ${agree(entries, 'is', 'are')} already chosen, but ${nodeName(leader)} does not know that`];
    case 'open':
      return ['Never chosen', `${values} ${agree(entries, 'was', 'were')} never chosen, but ${nodeName(leader)} rescues ${them}`];
    case 'competing':
      return ['Competing values', `different ${phrase('votes')} compete, and ${nodeName(leader)} adopts ${values}`];
    case 'reported':
      return ['Reported', `the promises report only ${values}, so ${nodeName(leader)} adopts ${them}`];
  }
}

export const TAKEOVER_CLAIMS = {
  reports: lasting('reason', 'built-in', (claim, t) => {
    const { promises, chosenUpTo } = claim;
    const slots = [...new Set(promises.flatMap((p) => slotsOf(p.votes)))].filter((slot) => slot > (chosenUpTo ?? 0)).sort((a, b) => a - b);
    const chosen = chosenUpTo === null ? [] : [`that the log is chosen up to slot ${chosenUpTo}`];
    const reported = [...(slots.length === 0 ? [] : [`${phrase('votes')} ${inSlots(slots, t)}`]), ...chosen];
    return {
      ...drawPhase1(claim, [], []),
      text: reported.length === 0 ? describeFreeChoice(claim) : `The promises report ${reported.join(', and ')}.`,
      slots,
    };
  }),
  adopt: lasting('event', 'built-in', (claim, t) => ({
    ...drawPhase1(claim, claim.entries, []),
    label: 'Adopt values',
    text: `${nodeName(claim.leader)} adopts ${nameEntries(claim.entries)} ${inSlots(slotsOf(claim.entries), t)}.`,
    slots: slotsOf(claim.entries),
  })),
  'adopt-case': temporary(
    'event',
    'built-in',
    ({ leader, entries }, now) => entries.map(({ slot }) => [now.isChosen(slot), now.knowsChosen(leader, slot)]),
    (claim, t) => {
      const [label, clause] = describeCase(claim);
      const slots = slotsOf(claim.entries);
      return {
        ...drawPhase1(claim, [...claim.earlier, ...claim.entries], []),
        label,
        text: `${capitalize(inSlots(slots, t))}, ${clause}.`,
        slots,
      };
    },
  ),
  'adopted-copies': lasting('reason', 'built-in', ({ entry, tally }) => {
    const holders = `${nodesAndVerb(tally.nodes, 'has', 'have')} ${nameEntry(entry)} on disk`;
    return {
      text: `You can see that ${isQuorum(tally) ? `${holders}, which is ${nameQuorumBriefly(tally.electorates)}` : `only ${holders}, which is too few`}.`,
    };
  }),
  'must-adopt': lasting('reason', 'built-in', ({ leader, entry, reporters, unheard }) => {
    const heard = `${nodeName(leader)} hears of it ${reporters.length === 1 ? 'only ' : ''}from ${formatNodeNames(reporters)}`;
    return {
      text:
        unheard === null
          ? `${heard}, and must adopt ${nameEntry(entry)}: any other value would overwrite a chosen one.`
          : `${heard}. Without an answer from ${formatNodeNames(unheard)}, it cannot tell this case from a chosen value, so it must adopt ${nameEntry(entry)}.`,
    };
  }),
  outvoted: lasting('reason', 'built-in', ({ loser, winner }, t) => ({
    text: `The higher ${phrase('ballot')} wins: if ${nameEntry(loser.entry)} had been chosen in ${nameBallot(loser.ballot, t)}, the leader of ${nameBallot(winner, t)} would have adopted it too.`,
  })),
  'adopted-vote': lasting('reason', 'built-in', ({ adopted, nodes, rejected }) => {
    const reported = `In slot ${adopted.slot}, ${formatNodeNames(nodes)} reported ${nameEntry(adopted.entry)} from ${phrase('ballot')} ${formatBallot(adopted.ballot)}`;
    if (rejected === null) return { text: `${reported}.` };
    const order = compareBallots(adopted.ballot, rejected.ballot);
    const ballot = `the ${order > 0 ? 'lower' : order < 0 ? 'higher' : 'same'} ${phrase('ballot')} ${formatBallot(rejected.ballot)}`;
    return { text: `${reported}, and ${nodeName(rejected.node)} reported ${nameEntry(rejected.entry)} from ${ballot}.` };
  }),
  'adopted-status': temporary(
    'reason',
    'built-in',
    ({ leader, open, chosen }, now) => [...open, ...chosen].map(({ slot }) => [now.isChosen(slot), now.knowsChosen(leader, slot)]),
    ({ leader, chosen, open }, t) => {
      const all = chosen.length + open.length === 2 ? 'both' : 'all of them';
      if (open.length === 0)
        return { text: `These values are already chosen, but ${nodeName(leader)} has not learned that, so it proposes ${all} again.` };
      if (chosen.length === 0)
        return { text: `None of these values is chosen yet, but ${nodeName(leader)} does not know that, so it proposes ${all}.` };
      const name = (entries: readonly SlotEntry[]): string =>
        `${nameEntries(entries)} ${inSlots(slotsOf(entries), t)} ${agree(entries, 'is', 'are')}`;
      return {
        text: `In fact ${name(chosen)} already chosen, and ${name(open)} not. ${nodeName(leader)} has not learned that, so it proposes ${all}.`,
      };
    },
  ),
  'late-promise': lasting('reason', 'built-in', ({ message }) => ({
    text: `The promise of ${nodeName(message.from)} arrives only now, after the election, but ${nodeName(message.to)} has not used that slot yet.`,
  })),
  'never-seen': lasting('reason', 'built-in', ({ leader, slot, entry }) => ({
    text: `${nodeName(leader)} had ${byVocabulary('no vote for', 'not accepted')} ${nameEntry(entry)}, which is already chosen in slot ${slot}: only the promises keep ${nodeName(leader)} from overwriting it.`,
  })),
  'gap-skipped': lasting('event', 'built-in', ({ leader, slots, blocked }, t) => ({
    label: blocked.length === 0 ? 'Gap left open' : 'Stalled',
    text:
      blocked.length === 0
        ? [
            `${nodeName(leader)} proposes nothing ${inSlots(slots, t)}, and so leaves a gap.`,
            'With the missing rule, it would propose a no-op there.',
          ]
        : `${capitalize(nameSlots(blocked, t))} ${agree(blocked, 'is', 'are')} chosen, but ${nodeName(leader)} cannot apply ${agree(blocked, 'it', 'them')}, because it never fills the gap ${inSlots(slots, t)}.`,
    nodes: [leader],
    slots,
  })),
  fill: lasting('event', 'built-in', (claim, t) => {
    const { leader, slots, adopted } = claim;
    const votes = slots.flatMap((slot) => reportsIn(claim, slot).slice(0, 1));
    return {
      ...drawPhase1(claim, adopted, slots),
      label: 'Fill the gap',
      text:
        votes.length > 0
          ? `${nodeName(leader)} ignores ${nameEntries(votes)}, which the promises reported ${inSlots(slotsOf(votes), t)}.`
          : `No promise reported ${phrase('a vote')} ${inSlots(slots, t)}, so ${nodeName(leader)} fills ${agree(slots, 'that gap with a no-op', 'those gaps with no-ops')}.`,
      slots,
    };
  }),
  'unreported-vote': temporary(
    'reason',
    'built-in',
    ({ slot }, now) => now.isChosen(slot),
    ({ nodes, slot, entry }, t) => ({
      text: `${formatNodeNames(nodes)} ${phrase('voted for')} ${nameEntry(entry)} in ${nameSlots([slot], t)}, but that was not enough to choose it.`,
    }),
  ),
} satisfies ClaimRows<TakeoverClaims>;
