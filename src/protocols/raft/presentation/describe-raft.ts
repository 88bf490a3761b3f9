// Describes Raft events in English: log changes, snapshots, reads, and events in which a server reports no state change.
import { formatWordList, nodeName, pluralize, type NodeId } from '../../../base/index.ts';
import { formatCommandId, type CommandId } from '../../../consensus/index.ts';
import type { AnyWorld, Flight } from '../../../core/sim/types.ts';
import type { Raft } from '../simulation/raft.ts';
import type { EventFilterCategory } from '../../../core/narration/described-event.ts';
import {
  ELECTION_DESCRIBERS,
  type SingleNoteDescribers,
  type RaftEventContext,
  type RaftDecisionOfKind,
} from './describe-raft-election.ts';
import {
  actorSentence,
  describeOutdatedRequest,
  repliesTo,
  eventFilterForMessage,
  eventFilterForMessageType,
  firstCommandName,
  formatEntryPhrase,
  formatMessageWithSender,
  formatNodeNames,
  makeRoutineDescription,
  messageSlotAndCommand,
  type ProtocolNarrator,
  type EventDescriptionPart,
} from '../../../core/narration/narration-helpers.ts';
import type { RaftDecision, RaftTimer } from '../algorithm/effects.ts';
import { describeNoElection } from '../../../core/narration/describe-input.ts';
import { summarizeDamage } from '../../../core/narration/recovery.ts';
import { canLoseSyncedRows } from '../../../core/narration/durability.ts';
import { repliesBeforeSync } from '../../../core/sim/config/config.ts';

/** Builds a sentence with the server as its subject, followed by `phrase`. */
const serverSentence = (
  weight: number,
  topic: EventFilterCategory,
  rules: readonly string[],
  phrase: string,
  more: Partial<EventDescriptionPart> = {},
): EventDescriptionPart => actorSentence(`${phrase}.`, { weight, topics: [topic], rules, ...more });

const NOTABLE = { interest: 'notable' } as const;
const LANDMARK = { interest: 'landmark' } as const;
const entries = (n: number): string => pluralize(n, 'entry', 'entries');

const describeKeptEntries = ({ log }: Raft['node'], snapshotIndex: number): string =>
  log.last() > snapshotIndex ? '. It keeps its later entries' : '';

const SINGLE_NOTE_DESCRIBERS = {
  ...ELECTION_DESCRIBERS,
  mismatch: ({ prevIndex }) => {
    const phrase = `rejects AppendEntries, because its log does not match the leader’s at index ${prevIndex}`;
    return serverSentence(70, 'catch-up', ['RL3', 'RL4'], phrase, { ...NOTABLE, slot: prevIndex });
  },
  'back-up': ({ to, next }) => {
    const phrase = `lowers the next index for ${nodeName(to)} to ${next} and retries from there`;
    return serverSentence(70, 'catch-up', ['RL4'], phrase, { ...NOTABLE, slot: next });
  },
  commit: describeCommit,
  checkpoint: (n) => {
    const verb = { begun: 'starts', written: 'writes', saved: 'completes the fsync of' }[n.stage];
    return serverSentence(42, 'checkpoint', ['RS1'], `${verb} a snapshot at index ${n.index}`);
  },
  truncate: (n) => serverSentence(41, 'checkpoint', ['RS1'], `truncates its log up to index ${n.index}`),
  offer: (n) => {
    const phrase = `sends ${nodeName(n.to)} InstallSnapshot (index ${n.index}), because it has truncated the entries that ${nodeName(n.to)} needs`;
    return serverSentence(72, 'checkpoint', ['RS2'], phrase, NOTABLE);
  },
  install: (n, { world, record }) => {
    const phrase = `replaces its state with ${nodeName(n.from)}’s snapshot up to index ${n.index}`;
    return serverSentence(80, 'checkpoint', ['RS2'], phrase + describeKeptEntries(world.node(record.actor).node, n.index), LANDMARK);
  },
  queue: (n, { world, record }) => {
    const reason = world.node(record.actor).node.leadership?.transfer
      ? 'a leadership transfer is in progress'
      : `its window of ${pluralize(world.config.window, 'entry', 'entries')} past the commit index is full`;
    const waiting = `${pluralize(n.length, 'request is', 'requests are')} waiting`;
    return requestSentence(n, 'client', 'RL1', (id) => `queues ${id}, because ${reason}. ${waiting}`);
  },
  known: (n, { record }) => {
    if (n.why === 'answered' && !repliesTo(record, n)) return requestSentence(n, 'client', 'RQ2', describeOutdatedRequest);
    const verb = n.why === 'answered' ? 'applied' : 'received';
    return requestSentence(n, 'client', 'RQ2', (id) => `has already ${verb} ${id}, so it does not append it again`);
  },
  read: describeReadStage,
  ignore: (n, { world, record: { happening: h } }) =>
    serverSentence(
      30,
      eventFilterForMessageType(n.what),
      [n.why === 'damaged' ? 'RP2' : n.why === 'backing-off' ? 'RT4' : 'RE3'],
      `ignores ${h.kind === 'deliver' && h.flight.from !== h.flight.to ? formatMessageWithSender(h.flight.message, h.flight.from).replace(/^Your/, 'your') : `its own ${n.what}`}, because ${(h.kind === 'deliver' ? explainIgnoredRefusal(h.flight, world) : null) ?? IGNORE_REASONS[n.why]}`,
    ),
} satisfies SingleNoteDescribers;

/** Describes all state changes of one kind. Only restarts, appends, applied entries and resends share a sentence. */
function describeNotes(notes: readonly RaftDecision[], c: RaftEventContext): EventDescriptionPart | readonly EventDescriptionPart[] {
  const { kind } = notes[0]!;
  if (kind === 'restart') return describeRestart(notes as RaftDecisionOfKind<'restart'>[], c);
  if (kind === 'append') return describeAppend(notes as RaftDecisionOfKind<'append'>[]);
  if (kind === 'apply') return describeApply(notes as RaftDecisionOfKind<'apply'>[]);
  if (kind === 'resend') {
    const receivers = formatNodeNames((notes as RaftDecisionOfKind<'resend'>[]).map((n) => n.to));
    return serverSentence(50, 'phase2', ['RL2'], `resends entries to ${receivers}, because no acknowledgment has arrived`);
  }
  return notes.flatMap((note) => {
    const sentence = SINGLE_NOTE_DESCRIBERS[kind](note as never, c);
    return sentence === null ? [] : { note, ...sentence };
  });
}

const IGNORE_REASONS = {
  stale: 'the message is outdated',
  damaged: 'a server with a lost or corrupted disk must not participate',
  'not-leading': 'it is not the leader of that term',
  'backing-off': 'it is backing off after a failed takeover',
} as const;

/** A leader takes a refusal at or below its matchIndex for outdated. It is not, if the follower has lost the entry since. */
function explainIgnoredRefusal({ from, to, message: m }: Flight<Raft>, world: RaftEventContext['world']): string | null {
  if (m.type !== 'AppendReply' || m.refused === null) return null;
  const { term, leadership } = world.node(to).node;
  const match = leadership?.followers.get(from)?.match ?? 0;
  return m.term === term && m.refused.prevIndex <= match ? `${nodeName(from)} has already acknowledged index ${match}` : null;
}

function requestSentence(n: CommandId, topic: EventFilterCategory, rule: string, phrase: (id: string) => string): EventDescriptionPart {
  const command = formatCommandId(n.session, n.sequence);
  return serverSentence(52, topic, [rule], phrase(command), { command });
}

function describeRestart(
  notes: readonly RaftDecisionOfKind<'restart'>[],
  { record, world }: RaftEventContext,
): readonly EventDescriptionPart[] {
  if (record.noteActors !== null) return [makeRoutineDescription('Every server restarts from its disk.', ['fault', 'disk'], ['RP1'])];
  if (record.worldNotes.some((n) => n.kind === 'added')) return [];
  const forgotten = world.config.switches.includes('forget-vote') ? ', and any vote that it has cast is lost' : '';
  return notes.map(({ damage, replayed, term }) =>
    damage === null
      ? serverSentence(
          91,
          'fault',
          ['RP1'],
          `restarts in term ${term} and replays ${pluralize(replayed, 'record')} from its disk. It must relearn the commit index${forgotten}`,
          LANDMARK,
        )
      : serverSentence(91, 'fault', ['RP2'], `restarts but cannot participate, because ${summarizeDamage(damage)}`, LANDMARK),
  );
}

function describeAppend(notes: readonly RaftDecisionOfKind<'append'>[]): readonly EventDescriptionPart[] {
  const { index, term, entry, why, removed, rewritten } = notes[0]!;
  const about = { slot: index, command: firstCommandName(entry) };
  const what =
    notes.length === 1
      ? `${formatEntryPhrase(entry)} at index ${index} (term ${term})`
      : `${entries(notes.length)}, starting at index ${index}`;
  const reason = 'earlier entries are committed only together with an entry of its own term';
  if (why === 'first') return [serverSentence(60, 'phase2', ['RC2'], `appends ${what}, because ${reason}`, about)];
  if (why === 'new') return [serverSentence(60, 'phase2', ['RL1'], `appends ${what}`, about)];
  const copied = serverSentence(60, 'phase2', ['RL3', 'RP1'], `appends ${what}. It will send AppendReply after the fsync`, about);
  if (removed === 0) return [copied];
  const cause = rewritten
    ? 'although its entry at that index matches the leader’s'
    : 'because the leader’s entry at that index has a different term';
  const removal = `deletes ${entries(removed)} starting at index ${index}, ${cause}`;
  return [serverSentence(74, 'catch-up', ['RL3'], removal, NOTABLE), copied];
}

const acknowledgesOnlyDurableEntries = (world: AnyWorld, server: NodeId): boolean =>
  !repliesBeforeSync(world.config) && !canLoseSyncedRows(world, server);

function describeCommit({ index, how, matched }: RaftDecisionOfKind<'commit'>, { world }: RaftEventContext): EventDescriptionPart {
  if (how === 'majority') {
    const isOnDisk = world.nodes.every(({ id }) => acknowledgesOnlyDurableEntries(world, id));
    const phrase = `commits the log up to index ${index}, because a majority has ${isOnDisk ? 'that entry on disk' : 'acknowledged that entry'}`;
    return serverSentence(78, 'chosen', ['RC1', 'RC2'], phrase, { ...NOTABLE, slot: index });
  }
  if (matched === undefined)
    return serverSentence(48, 'chosen', ['RC3'], `learns from the leader that the log is committed up to index ${index}`, { slot: index });
  const confirmed = matched === 0 ? 'none of them' : `them only up to index ${matched}`;
  const phrase = `takes its own entries up to index ${index} as committed, although the heartbeat confirms ${confirmed}`;
  return serverSentence(78, 'chosen', ['RC3'], phrase, { slot: index });
}

function describeApply(notes: readonly RaftDecisionOfKind<'apply'>[]): EventDescriptionPart {
  const { slot, entry } = notes[0]!;
  const repeated = notes.some((n) => n.results.some((r) => r.repeated));
  const what = notes.length === 1 ? formatEntryPhrase(entry) : `entries ${slot} to ${notes.at(-1)!.slot}`;
  const phrase = `applies ${what}${repeated ? '. A duplicate request is not executed again' : ''}`;
  return serverSentence(46, 'applied', repeated ? ['RC3', 'RQ2'] : ['RC3'], phrase, { slot, command: firstCommandName(entry) });
}

const CONFIRMATION_REASONS = {
  quorum: 'because a majority has confirmed its leadership',
  lease: 'because it holds a lease',
  nothing: 'although it has not confirmed its leadership',
} as const;

function describeReadStage(n: RaftDecisionOfKind<'read'>, { record }: RaftEventContext): EventDescriptionPart {
  const confirmation = 'asks a majority to confirm that it is still the leader';
  if (n.stage === 'asked') return requestSentence(n, 'read', 'RR1', (id) => `records read index ${n.index} for ${id}, and ${confirmation}`);
  if (n.by !== undefined) {
    const reason = CONFIRMATION_REASONS[n.by];
    return requestSentence(n, 'read', n.by === 'lease' ? 'RR2' : 'RR1', (id) => `will answer the read ${id}, ${reason}`);
  }
  const stale = record.sent.some(({ message: m }) => m.type === 'Reply' && m.mode === 'stale');
  return requestSentence(n, 'read', stale ? 'RR3' : 'RR1', (id) => `answers the read ${id} from its state at index ${n.index}`);
}

function describeDelivery({ from, to, message: m }: Flight<Raft>, { world }: RaftEventContext): EventDescriptionPart {
  const server = world.node(to).node;
  const { term, commitIndex } = server;
  const toSentence = (rule: string, phrase: string): EventDescriptionPart =>
    serverSentence(20, eventFilterForMessage(m), [rule], phrase, messageSlotAndCommand(m));
  const stored = (action: string, index: number): EventDescriptionPart =>
    toSentence('RC1', `${action} up to index ${index}, which is ${index <= commitIndex ? 'already committed' : 'not committed yet'}`);
  const name = formatMessageWithSender(m, from);
  if ((m.type === 'AppendEntries' || m.type === 'InstallSnapshot') && m.term < term)
    return toSentence('RE3', `rejects ${name}, because it is already in term ${term}`);
  if (m.type === 'InstallSnapshot')
    return toSentence(
      'RS2',
      `ignores ${name}, because it has already committed those entries${describeKeptEntries(server, m.snapshot.index)}`,
    );
  if (m.type === 'AppendEntries')
    return m.entries.length === 0
      ? toSentence('RE1', `receives ${name} and resets its election timer`)
      : toSentence('RL3', `already has the entries in ${name}`);
  if (m.type === 'Appended')
    return stored(acknowledgesOnlyDurableEntries(world, to) ? 'now has its own log on disk' : 'now treats its own log as durable', m.index);
  if (m.type === 'AppendReply' && m.match > 0)
    return stored(`receives ${nodeName(from)}’s AppendReply. ${nodeName(from)} has the log`, m.match);
  if (m.type === 'AppendReply' && m.refused === null) return toSentence('RE7', `receives ${nodeName(from)}’s AppendReply to its heartbeat`);
  return serverSentence(20, eventFilterForMessage(m), [], `receives ${name}`);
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
  D9: 'RP3',
  M5: 'RM6',
  Q2: 'RR1',
  Q3: 'RR2',
  Q4: 'RR2',
  Q5: 'RR3',
};

export const RAFT_NARRATOR: ProtocolNarrator<Raft> = {
  timerCause: (timer) => TIMER_CAUSES[timer],
  notes: describeNotes,
  delivered: describeDelivery,
  sync({ node, rows }, { record }) {
    const leaving = record.sent.filter((f) => f.to !== node);
    const types = formatWordList([...new Set(leaving.map((f) => f.message.type))]);
    const releasedText =
      leaving.length === 0 ? '' : ` It now sends ${types} to ${formatNodeNames([...new Set(leaving.map((f) => f.to))])}.`;
    return makeRoutineDescription(
      `${nodeName(node)} completes an fsync of ${pluralize(rows, 'record')}.${releasedText}`,
      ['disk'],
      ['RP1'],
    );
  },
  timer({ node, timer }, { world, record }) {
    const { term, commitIndex, role } = world.node(node).node;
    if (timer === 'heartbeat' && role === 'leader')
      return serverSentence(20, 'heartbeat', ['RE1', 'RC3'], `sends heartbeats (term ${term}, commit index ${commitIndex})`);
    if (record.sent.some((f) => f.message.type === 'RequestVote'))
      return serverSentence(20, 'phase1', ['RE2'], `resends RequestVote to ${formatNodeNames(record.sent.map((f) => f.to))}`);
    if (timer === 'election') return makeRoutineDescription(describeNoElection(node, world), ['election'], ['RE1']);
    return timer === 'resend'
      ? serverSentence(20, 'phase2', ['RL2'], 'has nothing to resend')
      : makeRoutineDescription(`A timer of ${nodeName(node)} expires without effect.`, []);
  },
  rulesFor: (code) => [SHARED_RULES[code] ?? code],
};

const TIMER_CAUSES: Readonly<Record<RaftTimer, string>> = {
  election: 'its election timeout',
  heartbeat: 'its heartbeat timer',
  resend: 'its resend timer',
  checkpoint: 'the start of its snapshot',
};
