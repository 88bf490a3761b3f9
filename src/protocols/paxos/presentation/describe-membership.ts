// Describes the stages of a membership change (rules M1–M7, A4).
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { type DecisionsOfKind, type PaxosEventContext, actingNode, isActingNodeLeader } from './narration.ts';
import { formatNodeNames, type EventDescriptionPart } from '../../../core/narration/narration-helpers.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';

/** Describes an applied configuration entry (rule M1). Recovery may apply several, and only the last is described. */
export function describeConfigApplied(notes: DecisionsOfKind<'configuration'>, c: PaxosEventContext): EventDescriptionPart {
  const n = notes[notes.length - 1]!;
  const soon = n.from === n.slot + 1;
  const first = c.record.notes.some((x) => x.kind === 'chosen' && x.how === 'quorum');
  return {
    weight: 38,
    note: n,
    text: () =>
      `From slot ${n.from} on ${formatNodeNames(n.members)} ${n.members.length === 1 ? 'is the only member' : 'are the members'}, ${soon ? 'right after' : `${n.from - n.slot} slots after`} the entry in slot ${n.slot} that says so.`,
    rules: ['M1', soon ? 'M2' : 'M3'],
    topics: ['membership'],
    interest: first ? 'landmark' : 'notable',
    slot: n.slot,
  };
}

type MembershipNote = PaxosDecisionOfKind<'membership'>;

export function describeMembershipProgress(notes: DecisionsOfKind<'membership'>, c: PaxosEventContext): EventDescriptionPart[] {
  return notes.map((n) => {
    const { text, rules, weight = 62 } = STAGE_SENTENCES[n.stage](n, c);
    return { weight, note: n, text, rules, topics: ['membership'], interest: LANDMARKS.has(n.stage) ? 'landmark' : 'notable' };
  });
}

const LANDMARKS: ReadonlySet<MembershipNote['stage']> = new Set<MembershipNote['stage']>(['removed', 'handed-over']);

/** Formats `n1 and n2 are` or `n1 is`. */
const namesWithVerb = (members: readonly number[]): string => `${formatNodeNames(members)} ${members.length === 1 ? 'is' : 'are'}`;

type StageSentence = Pick<EventDescriptionPart, 'text' | 'rules'> & { readonly weight?: number };

/** One sentence per step of a membership change. */
const STAGE_SENTENCES: Readonly<Record<MembershipNote['stage'], (n: MembershipNote, c: PaxosEventContext) => StageSentence>> = {
  asked: (n, c) => ({
    text: (s) => `${s.start} is asked to make ${formatNodeNames(n.members)} the members. ${describeLearners(c)}`,
    rules: ['M1', 'M5'],
    weight: 63,
  }),
  refused: (n, c) => ({
    text: (s) =>
      isActingNodeLeader(c)
        ? `${s.start} does not make ${formatNodeNames(n.members)} the members: ${n.members.every((m) => isConfiguredWitness(c.world.config, m)) ? 'witnesses cannot lead' : 'the last change is not in force yet'}.`
        : `${s.start} does not make ${formatNodeNames(n.members)} the members: it does not lead.`,
    rules: ['M7'],
  }),
  cancelled: (n) => ({
    text: (s) => `${s.start} gives the change up: ${formatNodeNames(n.members)} do not become the members.`,
    rules: ['M7'],
    weight: 63,
  }),
  'not-cancelled': (_, c) => ({
    text: (s) =>
      `${s.start} ${isActingNodeLeader(c) ? 'cancels nothing: no membership change is pending, and a proposed change cannot be cancelled' : 'cancels nothing: it is not the leader'}.`,
    rules: ['M7'],
  }),
  'caught-up': (n) => ({
    text: (s) => `${formatNodeNames(n.members)} ${n.members.length === 1 ? 'has' : 'have'} caught up as far as ${s.inner} knows.`,
    rules: ['M5'],
  }),
  draining: (n) => ({
    text: (s) => `${s.start} takes no new command until no slot is open. Then it proposes ${formatNodeNames(n.members)} as the members.`,
    rules: ['M2'],
  }),
  proposed: (n, c) => ({
    text: (s) => `${s.start} proposes ${formatNodeNames(n.members)} as the members${describeEffectiveSlot(c)}.`,
    rules: ['M1', ...policyRule(c)],
  }),
  resumed: (n) => ({
    text: (s) => `${s.start} takes new commands again: a quorum of ${formatNodeNames(n.members)} has promised its ballot.`,
    rules: ['M2', 'M4'],
    weight: 57,
  }),
  promises: (n) => ({
    text: (s) =>
      `A quorum of ${formatNodeNames(n.members)} has promised ${s.own === 'Its' ? 'its' : s.own} ballot: it may propose in the slots that they govern.`,
    rules: ['M4'],
  }),
  removed: (n, c) => ({
    text: (s) => `${s.start} is no member any more: ${namesWithVerb(n.members)}.`,
    rules: c.record.happening.kind === 'deliver' && c.record.happening.flight.message.type === 'Members' ? ['A4'] : ['M1', 'M6'],
    weight: 36,
  }),
  'handed-over': (n) => ({
    text: (s) => `${s.start} stops leading: it is no member any more, and a quorum of ${formatNodeNames(n.members)} has applied that.`,
    rules: ['M6'],
    weight: 36,
  }),
};

// Describes the nodes that must catch up as learners first (rule M5).
function describeLearners(c: PaxosEventContext): string {
  const learners = actingNode(c)?.leadership?.learners ?? [];
  if (learners.length === 0) return 'All of them are members already.';
  return `${formatNodeNames(learners)} ${learners.length === 1 ? 'catches' : 'catch'} up first, as ${learners.length === 1 ? 'a learner' : 'learners'}.`;
}

const proposalOf = (c: PaxosEventContext): PaxosDecisionOfKind<'propose'> | undefined =>
  c.record.notes.find((x): x is PaxosDecisionOfKind<'propose'> => x.kind === 'propose' && x.entry.type === 'configuration');

function describeEffectiveSlot(c: PaxosEventContext): string {
  const p = proposalOf(c);
  return p === undefined || p.entry.type !== 'configuration'
    ? ''
    : `: chosen in slot ${p.slot}, they govern from slot ${p.slot + p.entry.after} on`;
}

function policyRule(c: PaxosEventContext): string[] {
  const p = proposalOf(c);
  return p === undefined || p.entry.type !== 'configuration' ? [] : [p.entry.after === 1 ? 'M2' : 'M3'];
}
