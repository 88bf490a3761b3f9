// Steps of Phase 2 and of learning: Accept, chosen, resends, gaps and catch-up.
import { capitalize, formatWordList } from '../../../base/format.ts';
import type { NodeId, Slot } from '../../../base/units.ts';
import { formatNodeNames, formatSlotRanges, formatSlotSpan } from '../../../core/narration/narration-helpers.ts';
import type { Flight } from '../../../core/sim/events.ts';
import { hasQuorum, quorumReachOf } from '../../../core/steps/connectivity.ts';
import {
  describeEntry,
  agree,
  captionAll,
  formatQuorum,
  makeRule,
  onePerLink,
  ran,
  ranIf,
  toStepMessage,
  type FollowedProposal,
  type StepContext,
} from '../../../core/steps/protocol-steps.ts';
import type { StepContent } from '../../../core/view/board/step.ts';
import { formatBallot, sameBallot } from '../../common/ballot.ts';
import { configurationForSlot } from '../../common/members.ts';
import type { PaxosDecision, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { isUnsafeConfig, repliesBeforeSync } from '../../../core/sim/config.ts';

type Context = StepContext<MultiPaxos>;

const isAcceptFor = ({ message: m }: Flight<MultiPaxos>, slots: readonly Slot[]): boolean => m.type === 'Accept' && slots.includes(m.slot);

export function describeAccept({ record }: Context, { leader, ballot, entries, isRecovery }: FollowedProposal): StepContent {
  const slots = entries.map((e) => e.slot);
  const where = formatSlotRanges(slots);
  const values = formatWordList(
    entries.map((e) => describeEntry(e.entry)),
    4,
  );
  const name = formatBallot(ballot);
  const detail =
    entries.length === 1 && entries[0]!.entry.type !== 'configuration' ? `${slots[0]!}: ${values.replace(/^an? /, '')}` : where;
  return {
    kind: 'propose',
    label: 'Accept',
    headline: isRecovery ? `n${leader} sends Accept for ${where}.` : `n${leader} proposes ${values} in ${where}.`,
    sentences: isRecovery
      ? [
          `This is Phase 2: n${leader} asks every node to vote for ${values} in ballot ${name}.`,
          'A node votes unless it has promised a higher ballot.',
        ]
      : [`Phase 1 of ballot ${name} covered all later slots, so n${leader} goes straight to Phase 2 and sends Accept.`],
    nodes: [leader],
    slots,
    messages: onePerLink(record.sent.filter((f) => isAcceptFor(f, slots))).map((f) => toStepMessage(f, 'sent', detail)),
    rule: makeRule(
      ['L5', 'A3'],
      ran('leader: send Accept(ballot, slot, value), and vote itself', `${name}, ${where}, ${values}`),
      ranIf(false, 'acceptor, on Accept(b, s, v):'),
      ranIf(false, '  if b ≥ promised: vote for v in s; fsync; send Accepted'),
      ranIf(false, '  otherwise: send Reject'),
    ),
  };
}

export function describeChosen({ record, world, memory }: Context, { leader, ballot, entries }: FollowedProposal): StepContent {
  const slots = entries.map((e) => e.slot);
  const where = formatSlotRanges(slots);
  const last = record.notes.filter((n) => n.kind === 'chosen').find((n) => slots.includes(n.slot))!.slot;
  const votesIn = (slot: Slot): readonly Flight<MultiPaxos>[] =>
    memory.messages(
      'arrived',
      ({ to, message: m }) => to === leader && m.type === 'Accepted' && m.slot === slot && sameBallot(m.ballot, ballot),
    );
  const votes = votesIn(last);
  const slotsVotedBy = (node: NodeId): string => formatSlotRanges(slots.filter((slot) => votesIn(slot).some((f) => f.from === node)));
  const voters = [...new Set(votes.map((f) => f.from))];
  // The leader forgets a configuration as soon as the next one takes effect.
  const { from, members } = configurationForSlot(world.node(leader).node, last);
  const count = record.notes.filter((n) => n.kind === 'count').find((n) => n.slot === last);
  const name = formatBallot(ballot);
  const countsUnsyncedVotes = repliesBeforeSync(world.config) || world.config.switches.includes('vote-before-sync');
  return {
    kind: 'chosen',
    label: 'Chosen',
    headline: countsUnsyncedVotes
      ? `n${leader} treats ${where} as chosen, although the votes may not be on disk.`
      : `n${leader} learns that ${where} ${agree(slots, 'is', 'are')} chosen.`,
    sentences: [
      slots.length === 1 && voters.length === count?.count
        ? `${formatNodeNames(voters)} voted for ${describeEntry(entries[0]!.entry)} in ballot ${name}, which is a quorum.`
        : `A quorum has voted in ${agree(slots, 'this slot', 'each of these slots')} in ballot ${name}.`,
      ...(isUnsafeConfig(world.config)
        ? []
        : ['The quorum of any later leader includes one of these voters, so a chosen value never changes.']),
    ],
    nodes: [leader],
    slots,
    messages: onePerLink(votes).map((f) => toStepMessage(f, 'arrived', slotsVotedBy(f.from))),
    captions: {
      ...captionAll(voters, 'voted'),
      ...(count && { [leader]: from <= last ? formatQuorum(count.count, members.length) : 'has a quorum' }),
    },
    rule: makeRule(
      ['R1'],
      ran('leader, on Accepted(ballot, slot):', `${name}, slot ${last}`),
      ran('  count the vote', formatNodeNames(voters)),
      ran('  if a quorum has voted: the slot is chosen', count === undefined ? '' : `${count.count} ≥ ${count.needed}`),
      ranIf(false, '  otherwise: wait'),
    ),
  };
}

export function findRepairStep(c: Context, note: PaxosDecision): StepContent | null {
  if (note.kind === 'resend' && note.what === 'Accept') return describeResend(c, note);
  if (note.kind === 'ask') return describeCatchUpRequest(c, note);
  if (note.kind !== 'chosen') return null;
  if (note.how === 'quorum') return describeGap(c, note.slot);
  return note.how === 'catch-up' && c.memory.wasExpected(`catch-up ${c.record.actor}`) ? describeCatchUp(c) : null;
}

// Reordering causes brief gaps all the time. A gap gets a step only if a lost message caused it.
function describeGap({ record, world, memory }: Context, chosen: Slot): StepContent | null {
  const leader = record.actor;
  const slot = world.node(leader).node.commitIndex + 1;
  if (slot >= chosen) return null;
  const lost = memory.messages('lost', ({ message: m }) => (m.type === 'Accept' || m.type === 'Accepted') && m.slot === slot);
  if (lost.length === 0 || !memory.isNewTopic('gap')) return null;
  memory.expect(`resend ${slot}`);
  return {
    kind: 'gap',
    label: 'Gap',
    headline: `Slot ${chosen} is chosen, but slot ${slot} is still open.`,
    sentences: [
      `A message for slot ${slot} was lost, and n${leader} has too few votes there.`,
      `Slots are applied in order, so slot ${chosen} must wait.`,
    ],
    nodes: [leader],
    slots: [slot],
    messages: onePerLink(lost).map((f) => toStepMessage(f, 'lost', `slot ${slot}`)),
    rule: makeRule(
      ['R3'],
      ran('next = last applied slot + 1', `slot ${slot}`),
      ranIf(false, 'if next is known to be chosen: apply it'),
      ran('otherwise: wait', `slot ${chosen} waits too`),
    ),
  };
}

function describeResend({ record, world, memory }: Context, { slots, to }: PaxosDecisionOfKind<'resend'>): StepContent | null {
  const leader = record.actor;
  const isExpected = slots.some((slot) => memory.wasExpected(`resend ${slot}`));
  if (!memory.isNewTopic('resend') && !isExpected) return null;
  const where = formatSlotRanges(slots);
  const reach = quorumReachOf(world, leader);
  return {
    kind: 'resend',
    label: 'Resend',
    headline: `n${leader} sends Accept for ${where} again.`,
    sentences: [
      `${formatNodeNames(to)} ${agree(to, 'has', 'have')} not answered, and n${leader} needs more votes.`,
      hasQuorum(reach)
        ? 'A repeated Accept is harmless, because it carries the same ballot and value.'
        : `n${leader} cannot reach a quorum, so the resend will not help.`,
    ],
    nodes: [leader],
    slots,
    messages: onePerLink(record.sent.filter((f) => isAcceptFor(f, slots))).map((f) => toStepMessage(f, 'sent', where)),
    rule: makeRule(
      ['L6'],
      ran('on the resend timer, for each open slot:', where),
      ran('  send Accept to the nodes that have not voted', formatNodeNames(to)),
    ),
  };
}

function describeCatchUpRequest({ record, memory }: Context, { from, fromSlot, upTo }: PaxosDecisionOfKind<'ask'>): StepContent | null {
  const node: NodeId = record.actor;
  if (!memory.isNewTopic('catch-up')) return null;
  memory.expect(`catch-up ${node}`);
  const where = formatSlotSpan(fromSlot, upTo);
  return {
    kind: 'catch-up',
    label: 'Behind',
    headline: `n${node} is behind and asks n${from} for ${where}.`,
    sentences: [`n${node} has heard that the log is chosen up to slot ${upTo}, but does not know the chosen value of slot ${fromSlot}.`],
    nodes: [node],
    slots: [fromSlot],
    messages: record.sent
      .filter((f) => f.message.type === 'CatchUpRequest')
      .map((f) => toStepMessage(f, 'sent', `from slot ${fromSlot}`, 'Catch up')),
    captions: { [node]: 'behind' },
    rule: makeRule(
      ['R2'],
      ran('on hearing that the log is chosen up to k:', `k = ${upTo}`),
      ranIf(false, '  if the own vote is from the leader’s ballot: it is the chosen value'),
      ran('  otherwise: ask for the value', `${where}, from n${from}`),
    ),
  };
}

function describeCatchUp({ record }: Context): StepContent {
  const { actor: node, happening, notes } = record;
  const slots = notes.flatMap((n) => (n.kind === 'chosen' ? [n.slot] : []));
  const where = formatSlotRanges(slots);
  return {
    kind: 'catch-up',
    label: 'Catch up',
    headline: `n${node} catches up on ${where}.`,
    sentences: [`A chosen value never changes, so n${node} can copy it from any node without another vote.`],
    nodes: [node],
    slots,
    messages: happening.kind === 'deliver' ? [toStepMessage(happening.flight, 'arrived', where, 'Chosen values')] : [],
    captions: { [node]: 'catches up' },
    rule: makeRule(
      ['R2', 'R3'],
      ran('on receiving chosen values:', capitalize(where)),
      ran('  store them'),
      ran('  apply them in slot order'),
    ),
  };
}
