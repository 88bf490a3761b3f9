// The Raft narrator: describes log, snapshot and read notes, and events that have no notes.
import { joinWords, plural } from '../../../base/words.ts';
import { commandName } from '../../common/entry.ts';
import type { RaftNote } from '../algorithm/effects.ts';
import type { Flight } from '../../../core/sim/events.ts';
import type { Raft } from '../simulation/raft.ts';
import type { EventTopic } from '../../../core/narration/described.ts';
import { aboutOf, messageNamed, topicOf, topicOfType } from '../../../core/narration/say-message.ts';
import {
  sayChange,
  sayElected,
  sayHandOver,
  sayHear,
  sayResign,
  sayStartElection,
  sayUseConfiguration,
  sayVoteCounted,
  sayVoteGiven,
  type RaftNoteOf,
} from './say-raft-election.ts';
import { commandOf, entryNamed, names, routine, type Context, type Narrator, type Wording } from '../../../core/narration/wording.ts';

type Say<K extends RaftNote['kind']> = (notes: readonly RaftNoteOf<K>[], c: Context<Raft>) => Wording | readonly Wording[];

const each =
  <N>(say: (n: N, c: Context<Raft>) => Wording) =>
  (notes: readonly N[], c: Context<Raft>): readonly Wording[] =>
    notes.map((n) => say(n, c));

/** Builds a sentence with the server as its subject, followed by `phrase`. */
const act = (weight: number, topic: EventTopic, rules: readonly string[], does: string, more: Partial<Wording> = {}): Wording => ({
  weight,
  topics: [topic],
  rules,
  interest: 'routine',
  text: (s) => `${s.start} ${does}.`,
  ...more,
});

const NOTABLE = { interest: 'notable' } as const;
const entries = (n: number): string => plural(n, 'entry', 'entries');

/** One describer per note kind, enforced by the type. */
const SAY: { readonly [K in RaftNote['kind']]: Say<K> } = {
  restart: sayRestart,
  'start-election': each(sayStartElection),
  ballot: each(sayVoteGiven),
  voted: (notes, c) => (c.record.notes.some((n) => n.kind === 'lead') ? [] : each(sayVoteCounted)(notes, c)),
  lead: each(sayElected),
  resign: each(sayResign),
  hear: each(sayHear),
  'hand-over': each(sayHandOver),
  'use-configuration': each(sayUseConfiguration),
  change: each(sayChange),
  append: sayAppended,
  mismatch: each((n) =>
    act(70, 'catch-up', ['RL3', 'RL4'], `refuses: at index ${n.prevIndex} its log does not match the leader’s`, {
      ...NOTABLE,
      slot: n.prevIndex,
    }),
  ),
  'back-up': each((n) =>
    act(70, 'catch-up', ['RL4'], `goes back in its log for n${n.to}, and sends the entries from index ${n.next} on`, {
      ...NOTABLE,
      slot: n.next,
    }),
  ),
  resend: (notes) => act(50, 'phase2', ['RL2'], `sends entries again to ${names(notes.map((n) => n.to))}: no answer has come`),
  commit: each(({ index, how }) =>
    how === 'majority'
      ? act(78, 'chosen', ['RC1', 'RC2'], `commits the log up to index ${index}: a majority has that entry on disk`, {
          ...NOTABLE,
          slot: index,
        })
      : act(48, 'chosen', ['RC3'], `learns from the leader that the log is committed up to index ${index}`, { slot: index }),
  ),
  apply: sayApplied,
  checkpoint: each((n) =>
    act(
      42,
      'checkpoint',
      ['RS1'],
      `${{ begun: 'begins', written: 'writes', saved: 'has synced' }[n.stage]} a snapshot of index ${n.index}`,
    ),
  ),
  truncate: each((n) => act(41, 'checkpoint', ['RS1'], `cuts its log up to index ${n.index}`)),
  offer: each((n) =>
    act(72, 'checkpoint', ['RS2'], `sends n${n.to} its snapshot of index ${n.index}: the entries that n${n.to} needs are cut`, NOTABLE),
  ),
  install: each((n) => act(80, 'checkpoint', ['RS2'], `installs n${n.from}’s snapshot of index ${n.index}`, { interest: 'landmark' })),
  queue: each((n) =>
    ofRequest(n, 'client', 'RL1', (it) => `cannot append ${it} yet: ${plural(n.length, 'request waits', 'requests wait')}`),
  ),
  known: each((n) =>
    ofRequest(
      n,
      'client',
      'RQ2',
      (it) => `${n.why === 'answered' ? 'has applied' : 'has taken'} ${it} already, and does not append it again`,
    ),
  ),
  read: each(sayReadStage),
  ignore: each((n) => act(30, topicOfType(n.what), [n.why === 'damaged' ? 'RP2' : 'RE3'], `ignores the ${n.what}: ${IGNORED[n.why]}`)),
};

const IGNORED = { stale: 'it comes too late', damaged: 'the server takes no part', 'not-leading': 'it does not lead that term' } as const;

function ofRequest(
  n: { readonly session: number; readonly sequence: number },
  topic: EventTopic,
  rule: string,
  does: (name: string) => string,
): Wording {
  const command = commandName(n.session, n.sequence);
  return act(52, topic, [rule], does(command), { command });
}

function sayRestart(notes: readonly RaftNoteOf<'restart'>[], { record }: Context<Raft>): readonly Wording[] {
  if (record.noteActors !== null) return [routine('Every server restarts from its disk.', ['fault', 'disk'], ['RP1'])];
  if (record.worldNotes.some((n) => n.kind === 'added')) return [];
  return notes.map(({ damage, replayed, term }) =>
    damage === null
      ? act(
          91,
          'fault',
          ['RP1'],
          `restarts in term ${term} from ${plural(replayed, 'record')}, and must learn again how far the log is committed`,
          { interest: 'landmark' },
        )
      : act(91, 'fault', ['RP2'], `takes no part: ${damage}`, { interest: 'landmark' }),
  );
}

function sayAppended(notes: readonly RaftNoteOf<'append'>[]): readonly Wording[] {
  const { index, term, entry, why, removed } = notes[0]!;
  const about = { slot: index, command: commandOf(entry) };
  const what =
    notes.length === 1 ? `${entryNamed(entry)} of term ${term} at index ${index}` : `${entries(notes.length)} from index ${index} on`;
  if (why === 'first')
    return [act(60, 'phase2', ['RC2'], `appends ${what}: only an entry of its own term can commit the older ones`, about)];
  if (why === 'new') return [act(60, 'phase2', ['RL1'], `appends ${what}`, about)];
  const copied = act(60, 'phase2', ['RL3', 'RP1'], `appends ${what}, and answers after the sync`, about);
  return removed === 0
    ? [copied]
    : [
        act(
          74,
          'catch-up',
          ['RL3'],
          `removes ${entries(removed)} from index ${index} on: the leader’s entry there has another term`,
          NOTABLE,
        ),
        copied,
      ];
}

function sayApplied(notes: readonly RaftNoteOf<'apply'>[]): Wording {
  const { slot, entry } = notes[0]!;
  const repeated = notes.some((n) => n.results.some((r) => r.repeated));
  const what = notes.length === 1 ? entryNamed(entry) : `the entries ${slot} to ${notes.at(-1)!.slot}`;
  return act(
    46,
    'applied',
    repeated ? ['RC3', 'RQ2'] : ['RC3'],
    `applies ${what}${repeated ? '; a repeated request changes nothing' : ''}`,
    { slot, command: commandOf(entry) },
  );
}

const CONFIRMED = {
  quorum: 'a majority has confirmed that it leads',
  lease: 'it holds a lease',
  nothing: 'it asks nobody whether it still leads',
} as const;

function sayReadStage(n: RaftNoteOf<'read'>, { record }: Context<Raft>): Wording {
  if (n.stage === 'asked')
    return ofRequest(n, 'read', 'RR1', (it) => `notes index ${n.index} for the read ${it}, and asks a majority whether it still leads`);
  if (n.by !== undefined)
    return ofRequest(n, 'read', n.by === 'lease' ? 'RR2' : 'RR1', (it) => `will answer the read ${it}: ${CONFIRMED[n.by!]}`);
  const stale = record.sent.some(({ message: m }) => m.type === 'Reply' && m.mode === 'stale');
  return ofRequest(n, 'read', stale ? 'RR3' : 'RR1', (it) => `answers the read ${it} from its state at index ${n.index}`);
}

function sayDelivered({ from, to, message: m }: Flight<Raft>, { world }: Context<Raft>): Wording {
  const { term, commitIndex } = world.node(to).node;
  const say = (rule: string, does: string): Wording => act(20, topicOf(m), [rule], does, aboutOf(m));
  const stored = (who: string, index: number): Wording =>
    say(
      'RC1',
      `knows that ${who} has the log up to index ${index}: it is ${index <= commitIndex ? 'committed already' : 'not committed yet'}`,
    );
  const name = messageNamed(m, from);
  if ((m.type === 'AppendEntries' || m.type === 'InstallSnapshot') && m.term < term)
    return say('RE3', `refuses ${name}: it is in term ${term} already`);
  if (m.type === 'AppendEntries')
    return m.entries.length === 0
      ? say('RE1', `hears ${name}: its time-out starts again`)
      : say('RL3', `has the entries of ${name} already`);
  if (m.type === 'Appended') return stored('its own disk', m.index);
  if (m.type === 'AppendReply' && m.match > 0) return stored(`n${from}`, m.match);
  if (m.type === 'AppendReply' && m.refused === null) return say('RE7', `has n${from}’s answer to its heartbeat`);
  return act(20, topicOf(m), [], `has ${name}`);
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

export const RAFT_NARRATOR: Narrator<Raft> = {
  notes: (notes, c) => (SAY[notes[0]!.kind] as Narrator<Raft>['notes'])(notes, c),
  delivered: sayDelivered,
  sync({ node, rows }, { record }) {
    const leaving = record.sent.filter((f) => f.to !== node);
    const types = joinWords([...new Set(leaving.map((f) => f.message.type))]);
    const leaves = leaving.length === 0 ? '' : ` What waited for it leaves: ${types} to ${names([...new Set(leaving.map((f) => f.to))])}.`;
    return routine(`n${node}’s sync is complete: ${plural(rows, 'record is', 'records are')} safe.${leaves}`, ['disk'], ['RP1']);
  },
  timer({ node, timer }, { world, record }) {
    const { term, commitIndex, role } = world.node(node).node;
    if (timer === 'heartbeat' && role === 'leader')
      return act(20, 'heartbeat', ['RE1', 'RC3'], `tells the others that it leads term ${term}; its commit index is ${commitIndex}`);
    if (record.sent.some((f) => f.message.type === 'RequestVote'))
      return act(20, 'phase1', ['RE2'], `asks ${names(record.sent.map((f) => f.to))} again for a vote`);
    return timer === 'resend'
      ? act(20, 'phase2', ['RL2'], 'has nothing to send again')
      : routine(`A timer of n${node} ends without effect.`, []);
  },
  rulesFor: (code) => [SHARED_RULES[code] ?? code],
};
