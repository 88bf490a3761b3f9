// Describes Raft events in English: log changes, snapshots, reads, and events in which a server reports no state change.
import { formatWordList, pluralize } from '../../../base/format.ts';
import { formatCommandId, type CommandId } from '../../common/entry.ts';
import type { Flight } from '../../../core/sim/events.ts';
import type { Raft } from '../simulation/raft.ts';
import type { EventFilterCategory } from '../../../core/narration/described-event.ts';
import {
  describeRaftMemberChange,
  describeRaftLeaderElected,
  describeRaftTransfer,
  describeRaftNewLeaderSeen,
  describeRaftStepDown,
  describeRaftElectionStart,
  describeRaftConfiguration,
  describeRaftVoteCounted,
  describeRaftVoteDecision,
  type RaftEventContext,
  type RaftDecisionOfKind,
} from './describe-raft-election.ts';
import {
  firstCommandName,
  formatEntryPhrase,
  formatNodeNames,
  makeRoutineDescription,
  messageSlotAndCommand,
  formatMessageWithSender,
  eventFilterForMessage,
  eventFilterForMessageType,
  type ProtocolNarrator,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import type { RaftDecision, RaftTimer } from '../algorithm/effects.ts';
import { describeNoElection } from '../../../core/narration/describe-input.ts';

type NoteDescriber<K extends RaftDecision['kind']> = (
  notes: readonly RaftDecisionOfKind<K>[],
  c: RaftEventContext,
) => EventDescriptionPart | readonly EventDescriptionPart[];

const perNote =
  <N extends RaftDecision>(toSentence: (n: N, c: RaftEventContext) => EventDescriptionPart) =>
  (notes: readonly N[], c: RaftEventContext): readonly EventDescriptionPart[] =>
    notes.map((note) => ({ note, ...toSentence(note, c) }));

/** Builds a sentence with the server as its subject, followed by `phrase`. */
const serverSentence = (
  weight: number,
  topic: EventFilterCategory,
  rules: readonly string[],
  phrase: string,
  more: Partial<EventDescriptionPart> = {},
): EventDescriptionPart => ({
  weight,
  topics: [topic],
  rules,
  interest: 'routine',
  text: (s) => `${s.start} ${phrase}.`,
  ...more,
});

const NOTABLE = { interest: 'notable' } as const;
const LANDMARK = { interest: 'landmark' } as const;
const entries = (n: number): string => pluralize(n, 'entry', 'entries');

const NOTE_DESCRIBERS: { readonly [K in RaftDecision['kind']]: NoteDescriber<K> } = {
  restart: describeRestart,
  'start-election': perNote(describeRaftElectionStart),
  ballot: perNote(describeRaftVoteDecision),
  voted: (notes, c) => (c.record.notes.some((n) => n.kind === 'lead') ? [] : perNote(describeRaftVoteCounted)(notes, c)),
  lead: perNote(describeRaftLeaderElected),
  resign: perNote(describeRaftStepDown),
  hear: perNote(describeRaftNewLeaderSeen),
  'hand-over': perNote(describeRaftTransfer),
  'use-configuration': perNote(describeRaftConfiguration),
  change: perNote(describeRaftMemberChange),
  append: describeAppend,
  mismatch: perNote((n) =>
    serverSentence(70, 'catch-up', ['RL3', 'RL4'], `refuses: at index ${n.prevIndex} its log does not match the leader’s`, {
      ...NOTABLE,
      slot: n.prevIndex,
    }),
  ),
  'back-up': perNote((n) =>
    serverSentence(70, 'catch-up', ['RL4'], `goes back in its log for n${n.to}, and sends the entries from index ${n.next} on`, {
      ...NOTABLE,
      slot: n.next,
    }),
  ),
  resend: (notes) =>
    serverSentence(50, 'phase2', ['RL2'], `sends entries again to ${formatNodeNames(notes.map((n) => n.to))}: no answer has come`),
  commit: perNote(({ index, how }) =>
    how === 'majority'
      ? serverSentence(78, 'chosen', ['RC1', 'RC2'], `commits the log up to index ${index}: a majority has that entry on disk`, {
          ...NOTABLE,
          slot: index,
        })
      : serverSentence(48, 'chosen', ['RC3'], `learns from the leader that the log is committed up to index ${index}`, { slot: index }),
  ),
  apply: describeApply,
  checkpoint: perNote((n) =>
    serverSentence(
      42,
      'checkpoint',
      ['RS1'],
      `${{ begun: 'begins', written: 'writes', saved: 'has synced' }[n.stage]} a snapshot of index ${n.index}`,
    ),
  ),
  truncate: perNote((n) => serverSentence(41, 'checkpoint', ['RS1'], `cuts its log up to index ${n.index}`)),
  offer: perNote((n) =>
    serverSentence(
      72,
      'checkpoint',
      ['RS2'],
      `sends n${n.to} its snapshot of index ${n.index}: the entries that n${n.to} needs are cut`,
      NOTABLE,
    ),
  ),
  install: perNote((n) => serverSentence(80, 'checkpoint', ['RS2'], `installs n${n.from}’s snapshot of index ${n.index}`, LANDMARK)),
  queue: perNote((n, { world, record }) => {
    const reason = world.node(record.actor).node.leadership?.transfer
      ? 'a leadership transfer is in progress'
      : `the window of ${pluralize(world.config.window, 'entry', 'entries')} beyond the commit index is full`;
    return requestSentence(
      n,
      'client',
      'RL1',
      (id) => `cannot append ${id} yet: ${reason}. ${pluralize(n.length, 'request is', 'requests are')} waiting`,
    );
  }),
  known: perNote((n) =>
    requestSentence(
      n,
      'client',
      'RQ2',
      (id) => `${n.why === 'answered' ? 'has applied' : 'has taken'} ${id} already, and does not append it again`,
    ),
  ),
  read: perNote(describeReadStage),
  'known-fault': () => [],
  ignore: perNote((n) =>
    serverSentence(
      30,
      eventFilterForMessageType(n.what),
      [n.why === 'damaged' ? 'RP2' : n.why === 'backing-off' ? 'RT4' : 'RE3'],
      `ignores the ${n.what}: ${IGNORE_REASONS[n.why]}`,
    ),
  ),
};

const IGNORE_REASONS = {
  stale: 'it comes too late',
  damaged: 'the server takes no part',
  'not-leading': 'it does not lead that term',
  'backing-off': 'its last takeover failed, so it waits before the next',
} as const;

function requestSentence(n: CommandId, topic: EventFilterCategory, rule: string, phrase: (id: string) => string): EventDescriptionPart {
  const command = formatCommandId(n.session, n.sequence);
  return serverSentence(52, topic, [rule], phrase(command), { command });
}

function describeRestart(notes: readonly RaftDecisionOfKind<'restart'>[], { record }: RaftEventContext): readonly EventDescriptionPart[] {
  if (record.noteActors !== null) return [makeRoutineDescription('Every server restarts from its disk.', ['fault', 'disk'], ['RP1'])];
  if (record.worldNotes.some((n) => n.kind === 'added')) return [];
  return notes.map(({ damage, replayed, term }) =>
    damage === null
      ? serverSentence(
          91,
          'fault',
          ['RP1'],
          `restarts in term ${term} from ${pluralize(replayed, 'record')}, and must learn again how far the log is committed`,
          LANDMARK,
        )
      : serverSentence(91, 'fault', ['RP2'], `takes no part: ${damage}`, LANDMARK),
  );
}

function describeAppend(notes: readonly RaftDecisionOfKind<'append'>[]): readonly EventDescriptionPart[] {
  const { index, term, entry, why, removed } = notes[0]!;
  const about = { slot: index, command: firstCommandName(entry) };
  const what =
    notes.length === 1
      ? `${formatEntryPhrase(entry)} of term ${term} at index ${index}`
      : `${entries(notes.length)} from index ${index} on`;
  if (why === 'first')
    return [serverSentence(60, 'phase2', ['RC2'], `appends ${what}: only an entry of its own term can commit the older ones`, about)];
  if (why === 'new') return [serverSentence(60, 'phase2', ['RL1'], `appends ${what}`, about)];
  const copied = serverSentence(60, 'phase2', ['RL3', 'RP1'], `appends ${what}, and answers after the sync`, about);
  if (removed === 0) return [copied];
  const removal = `removes ${entries(removed)} from index ${index} on: the leader’s entry there has another term`;
  return [serverSentence(74, 'catch-up', ['RL3'], removal, NOTABLE), copied];
}

function describeApply(notes: readonly RaftDecisionOfKind<'apply'>[]): EventDescriptionPart {
  const { slot, entry } = notes[0]!;
  const repeated = notes.some((n) => n.results.some((r) => r.repeated));
  const what = notes.length === 1 ? formatEntryPhrase(entry) : `the entries ${slot} to ${notes.at(-1)!.slot}`;
  return serverSentence(
    46,
    'applied',
    repeated ? ['RC3', 'RQ2'] : ['RC3'],
    `applies ${what}${repeated ? '; a repeated request changes nothing' : ''}`,
    { slot, command: firstCommandName(entry) },
  );
}

const CONFIRMATION_REASONS = {
  quorum: 'a majority has confirmed that it leads',
  lease: 'it holds a lease',
  nothing: 'it asks nobody whether it still leads',
} as const;

function describeReadStage(n: RaftDecisionOfKind<'read'>, { record }: RaftEventContext): EventDescriptionPart {
  if (n.stage === 'asked')
    return requestSentence(
      n,
      'read',
      'RR1',
      (id) => `notes index ${n.index} for the read ${id}, and asks a majority whether it still leads`,
    );
  if (n.by !== undefined)
    return requestSentence(
      n,
      'read',
      n.by === 'lease' ? 'RR2' : 'RR1',
      (id) => `will answer the read ${id}: ${CONFIRMATION_REASONS[n.by!]}`,
    );
  const stale = record.sent.some(({ message: m }) => m.type === 'Reply' && m.mode === 'stale');
  return requestSentence(n, 'read', stale ? 'RR3' : 'RR1', (id) => `answers the read ${id} from its state at index ${n.index}`);
}

function describeDelivery({ from, to, message: m }: Flight<Raft>, { world }: RaftEventContext): EventDescriptionPart {
  const { term, commitIndex } = world.node(to).node;
  const toSentence = (rule: string, phrase: string): EventDescriptionPart =>
    serverSentence(20, eventFilterForMessage(m), [rule], phrase, messageSlotAndCommand(m));
  const stored = (who: string, index: number): EventDescriptionPart =>
    toSentence(
      'RC1',
      `knows that ${who} has the log up to index ${index}: it is ${index <= commitIndex ? 'committed already' : 'not committed yet'}`,
    );
  const name = formatMessageWithSender(m, from);
  if ((m.type === 'AppendEntries' || m.type === 'InstallSnapshot') && m.term < term)
    return toSentence('RE3', `refuses ${name}: it is in term ${term} already`);
  if (m.type === 'AppendEntries')
    return m.entries.length === 0
      ? toSentence('RE1', `hears ${name}: its time-out starts again`)
      : toSentence('RL3', `has the entries of ${name} already`);
  if (m.type === 'Appended') return stored('its own disk', m.index);
  if (m.type === 'AppendReply' && m.match > 0) return stored(`n${from}`, m.match);
  if (m.type === 'AppendReply' && m.refused === null) return toSentence('RE7', `has n${from}’s answer to its heartbeat`);
  return serverSentence(20, eventFilterForMessage(m), [], `has ${name}`);
}

/** Maps the Multi-Paxos rule IDs cited by shared client and disk sentences to their Raft equivalents. */
const SHARED_RULES: Readonly<Record<string, string>> = {
  S1: 'RQ2',
  S2: 'RQ2',
  R4: 'RC3',
  D5: 'RC1',
  L7: 'RQ1',
  D2: 'RP1',
  D3: 'RP1',
  D7: 'RP1',
  M5: 'RM6',
  Q2: 'RR1',
  Q3: 'RR2',
  Q4: 'RR2',
  Q5: 'RR3',
};

export const RAFT_NARRATOR: ProtocolNarrator<Raft> = {
  timerCause: (timer) => TIMER_CAUSES[timer],
  notes: (notes, c) => (NOTE_DESCRIBERS[notes[0]!.kind] as ProtocolNarrator<Raft>['notes'])(notes, c),
  delivered: describeDelivery,
  sync({ node, rows }, { record }) {
    const leaving = record.sent.filter((f) => f.to !== node);
    const types = formatWordList([...new Set(leaving.map((f) => f.message.type))]);
    const releasedText =
      leaving.length === 0 ? '' : ` What waited for it leaves: ${types} to ${formatNodeNames([...new Set(leaving.map((f) => f.to))])}.`;
    return makeRoutineDescription(
      `n${node}’s sync is complete: ${pluralize(rows, 'record is', 'records are')} safe.${releasedText}`,
      ['disk'],
      ['RP1'],
    );
  },
  timer({ node, timer }, { world, record }) {
    const { term, commitIndex, role } = world.node(node).node;
    if (timer === 'heartbeat' && role === 'leader')
      return serverSentence(
        20,
        'heartbeat',
        ['RE1', 'RC3'],
        `tells the others that it leads term ${term}; its commit index is ${commitIndex}`,
      );
    if (record.sent.some((f) => f.message.type === 'RequestVote'))
      return serverSentence(20, 'phase1', ['RE2'], `asks ${formatNodeNames(record.sent.map((f) => f.to))} again for a vote`);
    if (timer === 'election') return makeRoutineDescription(describeNoElection(node, world), ['election'], ['RE1']);
    return timer === 'resend'
      ? serverSentence(20, 'phase2', ['RL2'], 'has nothing to send again')
      : makeRoutineDescription(`A timer of n${node} ends without effect.`, []);
  },
  rulesFor: (code) => [SHARED_RULES[code] ?? code],
};

const TIMER_CAUSES: Readonly<Record<RaftTimer, string>> = {
  election: 'its election time-out',
  heartbeat: 'its heartbeat timer',
  resend: 'its resend timer',
  checkpoint: 'the snapshot that it began',
};
