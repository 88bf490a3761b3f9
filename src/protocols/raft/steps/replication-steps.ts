// Steps of Raft's log replication: appending, committing, and repairing a follower's log.
import { formatWordList, pluralize } from '../../../base/format.ts';
import type { Slot } from '../../../base/units.ts';
import { formatNodeNames } from '../../../core/narration/narration-helpers.ts';
import type { Flight } from '../../../core/sim/events.ts';
import { canExchangeMessages } from '../../../core/steps/connectivity.ts';
import { formatPositions } from '../../../core/steps/proposal-steps.ts';
import {
  describeEntry,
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
import type { StepContent, StepMessage, StepRule } from '../../../core/view/board/step.ts';
import { votersOf } from '../algorithm/configuration.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import type { Raft } from '../simulation/raft.ts';
import { isUnsafeConfig } from '../../../core/sim/config.ts';
import { majorityOf } from '../../../base/majority.ts';

type Context = StepContext<Raft>;
type Note<Kind extends RaftDecision['kind']> = Extract<RaftDecision, { kind: Kind }>;

const carriesEntries = ({ message: m }: Flight<Raft>): boolean => m.type === 'AppendEntries' && m.entries.length > 0;

function toAppendMessage(flight: Flight<Raft>, fate: StepMessage['fate']): StepMessage {
  const { message: m } = flight;
  if (m.type !== 'AppendEntries' || m.entries.length === 0) return toStepMessage(flight, fate);
  const [first, last] = [m.prevIndex + 1, m.prevIndex + m.entries.length];
  return toStepMessage(flight, fate, first === last ? `index ${first}` : `indexes ${first}–${last}`);
}

export function describeAppend({ record, world }: Context, { leader, ballot, entries, isRecovery }: FollowedProposal): StepContent {
  const slots = entries.map((e) => e.slot);
  const where = formatPositions(world, slots);
  const values = formatWordList(
    entries.map((e) => describeEntry(e.entry)),
    4,
  );
  const isInherited = world.node(leader).node.commitIndex < slots[0]! - 1;
  return {
    kind: isRecovery ? 'no-op' : 'propose',
    label: isRecovery ? 'No-op' : 'Append',
    headline: `n${leader} appends ${values} at ${where} and sends AppendEntries.`,
    sentences: isRecovery
      ? [
          'A leader counts copies only for entries of its own term.',
          isInherited
            ? `Committing the no-op will also commit the earlier entries that n${leader} does not know to be committed.`
            : `The no-op gives n${leader} such an entry without waiting for a client.`,
        ]
      : ['A follower accepts an entry only if its log matches the leader’s log just before that entry.'],
    nodes: [leader],
    slots,
    messages: onePerLink(record.sent.filter(carriesEntries)).map((f) => toAppendMessage(f, 'sent')),
    rule: makeRule(
      isRecovery ? ['RC2', 'RL1'] : ['RL1', 'RL3'],
      ranIf(isRecovery, 'on becoming leader: entry = no-op'),
      ranIf(!isRecovery, 'on a command: entry = the command', values),
      ran('append (term, entry) to the log', `term ${ballot.round}, ${where}`),
      ran('send AppendEntries(previous index, previous term, entries)'),
    ),
  };
}

export function describeCommit({ world, memory }: Context, { leader, ballot, entries }: FollowedProposal): StepContent {
  const slots = entries.map((e) => e.slot);
  const index = Math.max(...slots);
  const { leadership, log } = world.node(leader).node;
  const replies = memory.messages(
    'arrived',
    ({ to, message: m }) => to === leader && m.type === 'AppendReply' && m.term === ballot.round && m.match >= index,
  );
  const members = votersOf(log.configuration());
  const holders = members.filter((m) =>
    m === leader ? (leadership?.synced ?? 0) >= index : (leadership?.followers.get(m)?.match ?? 0) >= index,
  );
  const isCounted = holders.length >= majorityOf(members.length);
  return {
    kind: 'chosen',
    label: 'Committed',
    headline: `n${leader} commits the log up to index ${index}.`,
    sentences: [
      isCounted
        ? `${formatNodeNames(holders)} ${holders.length === 1 ? 'has' : 'have'} the entry on disk, which is a majority.`
        : 'A majority has the entry on disk.',
      ...(isUnsafeConfig(world.config)
        ? []
        : ['A later leader needs a vote from one of these servers, so its log must contain the entry.']),
    ],
    nodes: [leader],
    slots,
    messages: onePerLink(replies).map((f) => toStepMessage(f, 'arrived', `has index ${index}`)),
    captions: isCounted ? { ...captionAll(holders, 'stored'), [leader]: formatQuorum(holders.length, members.length) } : {},
    rule: makeRule(
      ['RC1', 'RC2'],
      ran('n = the highest index that a majority has on disk', `n ≥ ${index}`),
      ran('if the entry at n is from the current term: commit up to n', `term ${ballot.round}`),
      ranIf(false, 'otherwise: wait'),
    ),
  };
}

export function findRepairStep(c: Context, note: RaftDecision): StepContent | null {
  if (note.kind === 'mismatch') return describeMismatch(c, note);
  if (note.kind === 'resend') return describeResend(c, note);
  if (note.kind === 'commit' && note.matched !== undefined) return describeUncheckedCommit(c, note.index, note.matched);
  if (note.kind !== 'append' || note.why !== 'copied') return null;
  const lastBefore = note.index + note.removed - 1;
  if (note.rewritten && lastBefore > c.world.node(c.record.actor).node.log.last()) return describeNeedlessTruncation(c, note, lastBefore);
  const conflicts = note.rewritten ? 0 : note.removed;
  return c.memory.wasExpected(`repair ${c.record.actor}`) || conflicts > 0 ? describeRepair(c, note.index, conflicts) : null;
}

const alwaysTruncates = (world: Context['world']): boolean => world.config.switches.includes('always-truncate');

const followerRule = (world: Context['world'], outcome: 'refuse' | 'replace' | 'append', values: string): StepRule =>
  makeRule(
    ['RL3', 'RL4'],
    ran('on AppendEntries(previous index, previous term, entries):'),
    ranIf(outcome === 'refuse', '  if the previous entry does not match: refuse', values),
    ranIf(
      outcome === 'replace',
      alwaysTruncates(world) ? '  remove all entries after the previous entry' : '  if an entry conflicts: remove it and all later entries',
      values,
    ),
    ranIf(outcome !== 'refuse', '  append the new entries; fsync; reply', outcome === 'append' ? values : ''),
  );

function describeMismatch({ record, world, memory }: Context, { prevIndex }: Note<'mismatch'>): StepContent | null {
  const node = record.actor;
  const { log } = world.node(node).node;
  const ownTerm = log.termAt(prevIndex);
  // A message that merely overtook an earlier one is routine.
  const isOvertaking = world
    .flights()
    .some(
      (f) =>
        f.to === node &&
        f.fate === 'arrive' &&
        f.message.type === 'AppendEntries' &&
        carriesEntries(f) &&
        f.message.prevIndex <= log.last(),
    );
  if ((ownTerm === undefined && isOvertaking) || !memory.isNewTopic(ownTerm === undefined ? 'mismatch' : `conflict ${node}`)) return null;
  memory.expect(`repair ${node}`);
  const problem =
    ownTerm === undefined ? `has no entry at index ${prevIndex}` : `has an entry of another term (${ownTerm}) at index ${prevIndex}`;
  return {
    kind: 'gap',
    label: 'Mismatch',
    headline: `n${node} refuses new entries, because its log does not match.`,
    sentences: [
      `n${node} ${problem}, just before the new entries.`,
      'A Raft log has no gaps, so the leader must go back and send earlier entries.',
    ],
    nodes: [node],
    slots: [prevIndex],
    messages: record.sent.map((f) => toStepMessage(f, 'sent', `no match at ${prevIndex}`)),
    captions: { [node]: 'log differs' },
    rule: followerRule(world, 'refuse', `n${node} ${problem}`),
  };
}

function describeResend({ record, world, memory }: Context, { to, from }: Note<'resend'>): StepContent | null {
  const leader = record.actor;
  const sent = onePerLink(record.sent.filter((f) => f.to === to && carriesEntries(f)));
  if (sent.length === 0 || !canExchangeMessages(world, leader, to) || !memory.isNewTopic('resend')) return null;
  memory.expect(`repair ${to}`);
  return {
    kind: 'resend',
    label: 'Resend',
    headline: `n${leader} sends n${to} the entries from index ${from} again.`,
    sentences: [
      `n${to} has not acknowledged them in time.`,
      alwaysTruncates(world)
        ? 'In this run, a repeated AppendEntries makes a follower delete its later entries.'
        : 'A repeated AppendEntries is harmless, because a follower keeps entries that match.',
    ],
    nodes: [leader, to],
    slots: [from],
    messages: sent.map((f) => toAppendMessage(f, 'sent')),
    rule: makeRule(
      ['RL2'],
      ran('on the resend timer, for each follower that has not acknowledged:', `n${to}`),
      ran('  send its entries again', `from index ${from}`),
    ),
  };
}

function describeNeedlessTruncation({ record, world }: Context, { index }: Note<'append'>, lastBefore: Slot): StepContent {
  const { actor: node, happening } = record;
  const last = world.node(node).node.log.last();
  const slots = Array.from({ length: lastBefore - last }, (_, i) => last + 1 + i);
  const where = formatPositions(world, slots);
  return {
    kind: 'catch-up',
    label: 'Truncate',
    headline: `An outdated AppendEntries makes n${node} delete ${where}.`,
    sentences: [
      `n${node} already has the leader’s entry at index ${index}, but it replaces its log from that index on with the entries in the message.`,
      'Raft deletes entries only after a conflict, because the leader may have counted them toward a commit.',
    ],
    nodes: [node],
    slots,
    messages: happening.kind === 'deliver' ? [toAppendMessage(happening.flight, 'arrived')] : [],
    captions: { [node]: `loses ${pluralize(slots.length, 'entry', 'entries')}` },
    rule: followerRule(world, 'replace', where),
  };
}

// Most unchecked entries match anyway, so only one that differs from the leader's gets a step.
function describeUncheckedCommit({ record, world }: Context, index: Slot, matched: Slot): StepContent | null {
  const { actor: node, happening } = record;
  const { log, leader } = world.node(node).node;
  const [own, leaders] = [log.termAt(index), world.node(leader).node.log.termAt(index)];
  if (leaders === undefined || own === leaders) return null;
  return {
    kind: 'chosen',
    label: 'Unchecked',
    headline: `n${node} believes a heartbeat, and takes its own entry at index ${index} as committed.`,
    sentences: [
      `That entry is from term ${own}, but the leader’s entry there is from term ${leaders}.`,
      'A Raft follower commits only entries that the message shows to match the leader’s log.',
    ],
    nodes: [node],
    slots: [index],
    messages: happening.kind === 'deliver' ? [toStepMessage(happening.flight, 'arrived', 'commit index', 'Heartbeat')] : [],
    rule: makeRule(
      ['RC3'],
      ranIf(false, 'commit no further than the last entry known to match', `index ${matched}`),
      ran('commit up to the leader’s commit index', `index ${index}`),
    ),
  };
}

function describeRepair({ record, world }: Context, index: Slot, removed: number): StepContent {
  const { actor: node, happening, notes } = record;
  const slots = notes.flatMap((n) => (n.kind === 'append' ? [n.index] : []));
  const where = formatPositions(world, slots);
  return {
    kind: 'catch-up',
    label: removed > 0 ? 'Overwrite' : 'Catch up',
    headline:
      removed > 0
        ? `n${node} replaces ${pluralize(removed, 'entry', 'entries')} from index ${index} on.`
        : `n${node} catches up on ${where}.`,
    sentences: [
      removed > 0
        ? `The leader has an entry of another term at index ${index}, and the leader’s log always wins.`
        : `The log of n${node} matches the leader’s log before index ${index}, so it can append the entries.`,
    ],
    nodes: [node],
    slots,
    messages: happening.kind === 'deliver' ? [toAppendMessage(happening.flight, 'arrived')] : [],
    captions: { [node]: removed > 0 ? 'log repaired' : 'catches up' },
    rule:
      removed > 0
        ? followerRule(world, 'replace', `${pluralize(removed, 'entry', 'entries')} from index ${index}`)
        : followerRule(world, 'append', where),
  };
}
