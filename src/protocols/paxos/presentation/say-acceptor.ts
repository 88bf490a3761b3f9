// Describes acceptor events: promises, votes and rejections (A1–A5, D2–D4).
import { nameOf } from '../../../base/units.ts';
import { printBallot, sameBallot } from '../algorithm/ballot.ts';
import type { Note, NoteKind } from '../algorithm/effects.ts';
import type { PromiseMessage } from '../algorithm/messages.ts';
import { topicOfType } from '../../../core/narration/say-message.ts';
import { commandOf, entryNamed, slotsNamed, type Context, type Wording } from '../../../core/narration/wording.ts';

/** All notes of one kind from an event, in order. Never empty. */
export type Notes<K extends NoteKind> = readonly [Extract<Note, { kind: K }>, ...Extract<Note, { kind: K }>[]];

/** A1, A2, D2. A candidate's own promise is described with its candidacy. */
export function sayPromise([n]: Notes<'promise'>, c: Context): Wording | null {
  if (c.record.notes.some((x) => x.kind === 'candidate')) return null;
  const ballot = printBallot(n.ballot);
  const reported = outgoing(c, 'Promise')?.votes ?? [];
  return {
    weight: 60,
    text: (s) => {
      if (sameBallot(n.ballot, n.previous)) return `${s.start} promises ${ballot} again: it had promised it already.${waits(c, 'Promise')}`;
      const why = n.previous.round === 0 ? 'it has promised nothing before' : `${ballot} > ${printBallot(n.previous)}`;
      return `${s.start} promises ${ballot}: ${why}. ${reports(n.votes, reported, c)}${waits(c, 'Promise')}`;
    },
    rules: ['A1', 'A2', 'D2'],
    topics: ['phase1'],
    interest: 'notable',
  };
}

function reports(count: number, votes: PromiseMessage['votes'], c: Context): string {
  const h = c.record.happening;
  const from =
    h.kind === 'deliver' && h.flight.message.type === 'Prepare' && h.flight.message.firstSlot > 1
      ? ` from slot ${h.flight.message.firstSlot} on`
      : '';
  if (count === 0) return `It has no vote to report${from}.`;
  if (votes.length === 0) return `It reports ${count} votes.`;
  return `It reports a vote in ${slotsNamed(votes.map((v) => v.slot))}.`;
}

/** A3, D3. A leader's own vote is described with its proposal. */
export function sayVote(notes: Notes<'vote'>, c: Context): Wording | null {
  const n = notes[0];
  if (c.record.notes.some((x) => x.kind === 'propose')) return null;
  const vote = `for ${entryNamed(n.entry)} in slot ${n.slot}, in ballot ${printBallot(n.ballot)}`;
  return {
    weight: 60,
    text: (s) =>
      `${n.again ? `${s.start} has voted ${vote}, and answers again.` : `${s.start} writes its vote ${vote}.`}${waits(c, 'Accepted')}`,
    rules: ['A3', 'D3'],
    topics: ['phase2', 'disk'],
    interest: 'routine',
    slot: n.slot,
    command: commandOf(n.entry),
  };
}

/** Describes a rejection under A1, A3 or A5. It does not wait for a sync (D4). */
export function sayRefuse([n]: Notes<'refuse'>, c: Context): Wording {
  const rule = n.what === 'Prepare' ? 'A1' : n.what === 'Accept' ? 'A3' : 'A5';
  const h = c.record.happening;
  const whose = h.kind === 'deliver' ? `${nameOf(h.flight.from)}’s ${n.what}` : `the ${n.what}`;
  const where = n.slot === undefined ? '' : ` in slot ${n.slot}`;
  return {
    weight: 62,
    text: (s) => `${s.start} refuses ${whose}${where}: it has promised ${printBallot(n.promised)}, and ${printBallot(n.ballot)} is lower.`,
    rules: [rule, 'D4'],
    topics: [topicOfType(n.what)],
    interest: 'notable',
    ...(n.slot === undefined ? {} : { slot: n.slot }),
  };
}

export function sayFollow([n]: Notes<'follow'>): Wording {
  return {
    weight: 20,
    text: (s) => `${s.start} follows n${n.leader} from now on, the leader in ballot ${printBallot(n.ballot)}.`,
    rules: ['A5'],
    topics: ['election'],
    interest: 'routine',
  };
}

export function sayIgnore([n]: Notes<'ignore'>, c: Context): Wording {
  const h = c.record.happening;
  const what =
    h.kind === 'deliver' ? `${h.flight.from === h.flight.to ? 'its own' : `${nameOf(h.flight.from)}’s`} ${n.what}` : `the ${n.what}`;
  const damaged = n.why === 'damaged';
  return {
    weight: 30,
    text: (s) => `${s.start} ignores ${what}: ${ignored(n, c)}.`,
    rules: damaged ? ['D7', 'D8'] : n.why === 'removed' ? ['A4'] : n.why === 'witness' ? ['W3'] : [],
    topics: [topicOfType(n.what)],
    interest: 'routine',
  };
}

function ignored(n: Notes<'ignore'>[0], c: Context): string {
  switch (n.why) {
    case 'damaged':
      return 'its disk cannot be trusted, so it takes no part';
    case 'witness':
      return 'it has cut these slots, and as a witness it has no state to send instead';
    case 'not-leading':
      return 'it does not lead';
    case 'proposing':
      return 'it proposes in slots that the checkpoint covers, and could not tell whether its own entries were chosen there';
    case 'repeated':
      if (n.what === 'CatchUpRequest') return 'a checkpoint is on its way there';
      return n.what === 'CatchUpReply' ? 'it has all of these entries' : n.what === 'Accepted' ? repeatedVote(c) : 'it is counted already';
    case 'removed':
      return 'its sender is no member any more, and is told who the members are';
    case 'stale':
      if (n.what === 'InstallCheckpoint') return 'it has applied as much already';
      if (n.what === 'LeaseGrant') return 'that lease is over, or it was another leader’s';
      if (n.what === 'Promise' && leadsNow(c)) return 'a quorum has promised, and it leads already';
      return n.what === 'CatchUpRequest' ? 'it knows no chosen entry that is asked for' : `it belongs to ${staleBallot(c)}`;
  }
}

function repeatedVote(c: Context): string {
  const h = c.record.happening;
  const slot = h.kind === 'deliver' && h.flight.message.type === 'Accepted' ? h.flight.message.slot : 0;
  const chosen = c.world.nodes[c.record.actor - 1]?.node.log.chosen(slot) !== undefined;
  return chosen ? `slot ${slot} is chosen already` : 'that vote is counted already';
}

const leadsNow = (c: Context): boolean => c.world.nodes[c.record.actor - 1]?.node.role === 'leader';

function staleBallot(c: Context): string {
  const h = c.record.happening;
  const m = h.kind === 'deliver' ? h.flight.message : null;
  const ballot = m === null ? null : m.type === 'Reject' ? m.refused : 'ballot' in m ? m.ballot : null;
  return ballot === null ? 'an attempt that is over' : `${printBallot(ballot)}, an attempt that is over`;
}

// Describes whether the reply waits for a sync or was sent immediately, because all is synced or the rule is disabled.
function waits(c: Context, type: 'Promise' | 'Accepted'): string {
  if (c.record.held > 0) return ` Its ${type} waits for the sync.`;
  if (!c.record.sent.some((f) => f.message.type === type)) return '';
  return c.record.written.length > 0
    ? ` Its ${type} leaves before the sync: that rule is switched off.`
    : ` Its ${type} leaves at once: all is synced.`;
}

/** Returns the message of this type that the event sent or held for a sync. */
function outgoing(c: Context, type: 'Promise'): PromiseMessage | undefined {
  const held = c.record.held > 0 ? (c.world.nodes[c.record.actor - 1]?.disk.held ?? []) : [];
  const messages = [...held.flatMap((h) => h.sends.map((o) => o.message)), ...c.record.sent.map((f) => f.message)];
  return messages.reverse().find((m): m is PromiseMessage => m.type === type);
}
