// The Multi-Paxos narrator: dispatches each note kind to its describer, and describes events that have no notes.
import { joinWords, plural } from '../../../base/words.ts';
import { nameOf } from '../../../base/units.ts';
import type { NoteKind } from '../algorithm/effects.ts';
import type { Message } from '../algorithm/messages.ts';
import { printBallot } from '../algorithm/ballot.ts';
import type { EventRecord, Flight, Happening } from '../../../core/sim/events.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { isWitnessIn } from '../../../core/sim/quorums.ts';
import { sayFollow, sayIgnore, sayPromise, sayRefuse, sayVote, type Notes } from './say-acceptor.ts';
import { sayBallotElection } from './say-ballot-election.ts';
import { sayCheckpoint, sayInstall, sayNameCheckpoint, sayOffer, sayTruncate } from './say-checkpoint.ts';
import {
  sayAbdicate,
  sayBackOff,
  sayCandidate,
  sayLead,
  sayLoseLeader,
  sayPromised,
  sayPropose,
  sayStepDown,
  sayThrifty,
} from './say-election.ts';
import { sayApply, sayAsk, sayChosen, sayCount, sayKnown, sayQueue, sayRecover, sayResend } from './say-learning.ts';
import { sayConfiguration, sayMembership } from './say-membership.ts';
import { aboutOf, topicOfType } from '../../../core/narration/say-message.ts';
import { sayPreVote } from './say-pre-vote.ts';
import { sayLease, sayRead } from './say-reads.ts';
import { sayTransfer } from './say-transfer.ts';
import { countsIn, names, routine, slotsNamed, type Context, type Narrator, type Wording } from '../../../core/narration/wording.ts';

/** One describer per note kind, enforced by the type. Notes of the same kind are described together. */
const SAY: { readonly [K in NoteKind]: (notes: Notes<K>, c: Context) => Wording | readonly Wording[] | null } = {
  recover: sayRecover,
  promise: sayPromise,
  refuse: sayRefuse,
  'pre-vote': sayPreVote,
  candidate: sayCandidate,
  promised: sayPromised,
  lead: sayLead,
  'step-down': sayStepDown,
  transfer: sayTransfer,
  ble: sayBallotElection,
  thrifty: sayThrifty,
  abdicate: sayAbdicate,
  'lose-leader': sayLoseLeader,
  'back-off': sayBackOff,
  follow: sayFollow,
  propose: sayPropose,
  vote: sayVote,
  count: sayCount,
  chosen: sayChosen,
  apply: sayApply,
  checkpoint: sayCheckpoint,
  'name-checkpoint': sayNameCheckpoint,
  truncate: sayTruncate,
  offer: sayOffer,
  install: sayInstall,
  configuration: sayConfiguration,
  membership: sayMembership,
  read: sayRead,
  lease: sayLease,
  queue: sayQueue,
  known: sayKnown,
  ask: sayAsk,
  resend: sayResend,
  ignore: sayIgnore,
};

export const WORDED_NOTES = Object.keys(SAY) as readonly NoteKind[];

export const PAXOS_NARRATOR: Narrator<MultiPaxos> = {
  notes: (notes, c) => (SAY[notes[0]!.kind] as Narrator<MultiPaxos>['notes'])(notes, c),
  delivered: sayDelivered,
  sync: saySync,
  timer: sayTimer,
  rulesFor: (code) => [code],
};

function sayDelivered({ from, to, message: m }: Flight, c: Context): Wording {
  const [me, peer] = [nameOf(to), nameOf(from)];
  switch (m.type) {
    case 'Heartbeat':
      return routine(`${me} hears ${peer}’s heartbeat of ${printBallot(m.ballot)}: its time-out starts anew.`, ['heartbeat'], ['A5', 'E1']);
    case 'HeartbeatAck':
      return routine(
        `${me} has ${peer}’s answer to its heartbeat: ${isWitnessIn(c.world.config, from) ? 'learned' : 'applied'} up to slot ${m.appliedIndex}.`,
        ['heartbeat'],
        ['A5'],
      );
    case 'Probe':
    case 'ProbeReply':
      return routine(
        m.type === 'Probe' ? `${me} answers ${peer}’s probe.` : `${me} has ${peer}’s answer to its probe: the link works both ways.`,
        ['heartbeat'],
        [c.world.config.election === 'ble' ? 'E7' : 'H3'],
      );
    case 'CheckpointAt':
      return routine(`${me} is to take a checkpoint at slot ${m.index}: it will when it has applied that.`, ['checkpoint'], ['C4']);
    case 'CheckpointDone':
    case 'Installed':
      return routine(
        `${me} hears that ${peer} has a checkpoint of slot ${m.index}.`,
        ['checkpoint'],
        [m.type === 'Installed' ? 'R5' : isWitnessIn(c.world.config, to) ? 'W2' : 'C4'],
      );
    case 'Truncate':
      return routine(
        `${me} cuts nothing: its log is cut already, or it has no checkpoint of slot ${m.index}.`,
        ['checkpoint'],
        ['C4', 'D6'],
      );
    case 'Members':
      return routine(
        `${me} knows ${knowsNewer(c.record) ? `of newer members, and tells ${peer}` : 'already who the members are'}.`,
        ['membership'],
        ['A4'],
      );
    case 'CatchUpRequest':
      return sayCatchUp(me, peer, m, c.record);
    default:
      return routine(`${me} has ${peer}’s ${m.type}: it changes nothing.`, [topicOfType(m.type)]);
  }
}

const knowsNewer = (record: EventRecord): boolean => record.sent.some((f) => f.message.type === 'Members');

function sayCatchUp(me: string, peer: string, m: Extract<Message, { type: 'CatchUpRequest' }>, record: EventRecord): Wording {
  const reply = record.sent.find((f) => f.message.type === 'CatchUpReply')?.message;
  const slots = reply?.type === 'CatchUpReply' ? reply.entries.map((_, i) => m.fromSlot + i) : [];
  return routine(
    `${me} sends ${peer} the ${slots.length === 1 ? 'entry' : 'entries'} of ${slotsNamed(slots)}: what is known to be chosen may be copied freely.`,
    ['catch-up'],
    ['R2'],
    { slot: m.fromSlot },
  );
}

/** Describes the records that a sync made durable and the messages that it released (D2, D3). */
function saySync(h: Extract<Happening, { kind: 'sync' }>, c: Context): Wording {
  const { record } = c;
  const leaves = released(c);
  const types = new Set(record.sent.map((f) => f.message.type));
  const rules = [
    ...(types.has('Prepare') ? ['D1'] : []),
    ...(types.has('Promise') ? ['D2'] : []),
    ...(types.has('Accepted') ? ['D3'] : []),
    ...(types.has('CheckpointSaved') ? ['D6'] : []),
  ];
  const first = record.sent[0]?.message;
  return routine(
    `${nameOf(h.node)}’s sync is complete: ${plural(h.rows, 'record')} ${h.rows === 1 ? 'is' : 'are'} safe${checkpointIn(record)}.${leaves}`,
    ['disk'],
    rules,
    first === undefined ? {} : aboutOf(first),
  );
}

function checkpointIn(record: EventRecord): string {
  const saved = record.sent.map((f) => f.message).find((m) => m.type === 'CheckpointSaved');
  return saved?.type === 'CheckpointSaved' ? `, its checkpoint of slot ${saved.checkpoint.index} among them` : '';
}

function released(c: Context): string {
  const { record } = c;
  const own = record.sent.filter((f) => f.to === record.actor);
  const out = record.sent.filter((f) => f.to !== record.actor);
  const parts: string[] = [];
  for (const type of new Set(out.map((f) => f.message.type))) {
    const flights = out.filter((f) => f.message.type === type);
    parts.push(`${type}${slotsOf(flights)} to ${names([...new Set(flights.map((f) => f.to))])}`);
  }
  const leave = parts.length === 0 ? '' : ` What waited for it leaves: ${joinWords(parts, 4)}.`;
  return leave + countsNow(own, c);
}

// Describes the node's own promise and votes, which count once they are synced.
function countsNow(own: readonly Flight[], c: Context): string {
  const of = (type: Message['type']): Flight[] => own.filter((f) => f.message.type === type);
  const votes = of('Accepted').filter(({ message: m }) => m.type === 'Accepted' && countsIn(c, m.slot));
  const parts = [
    ...(of('Promise').length > 0 ? [' Its own promise can be counted now.'] : []),
    ...(votes.length > 0 ? [` Its own ${votes.length === 1 ? 'vote' : 'votes'}${slotsOf(votes)} can be counted now.`] : []),
  ];
  return parts.join('');
}

function slotsOf(flights: readonly Flight[]): string {
  const slots = flights.flatMap((f) => ('slot' in f.message ? [f.message.slot] : []));
  return slots.length === 0 ? '' : ` for ${slotsNamed([...new Set(slots)])}`;
}

function sayTimer(h: Extract<Happening, { kind: 'timer' }>, c: Context): Wording {
  const me = nameOf(h.node);
  const node = c.world.nodes[h.node - 1]?.node;
  switch (h.timer) {
    case 'heartbeat':
      return routine(
        `${me} tells the others that it leads${node?.leadership ? ` ${printBallot(node.leadership.ballot)}` : ''}; its commit index is ${node?.commitIndex ?? 0}.`,
        ['heartbeat'],
        ['E1', 'R2'],
      );
    case 'resend':
      return routine(`${me} looks for messages to send again: none has been open for long enough.`, ['phase2'], ['L6']);
    case 'catch-up':
      return routine(`${me} has the entries by now, and need not ask for them.`, ['catch-up'], ['R2']);
    case 'probe':
      return routine(`${me} ends a round of probes, and starts the next.`, ['heartbeat'], ['E7']);
    case 'learn':
      return routine(`${me} has learned every slot that its quorum knew to be chosen.`, ['catch-up'], ['L2']);
    case 'batch':
      return routine(`${me} has waited for a batch to fill: nothing waits any more.`, ['phase2'], ['B1']);
    case 'checkpoint':
      return routine(`${me} has serialised a checkpoint that a newer one has replaced.`, ['checkpoint'], ['C5']);
    case 'checkpoint-idle':
    case 'checkpoint-bound':
      return routine(
        node?.leadership?.checkpointRound
          ? `${me} waits on: no quorum has a checkpoint of slot ${node.leadership.checkpointRound.index} yet.`
          : `${me} takes no checkpoint: one is being written, or nothing was applied since the last.`,
        ['checkpoint'],
        [node?.leadership?.checkpointRound ? 'C4' : 'C5'],
      );
    case 'lease':
      return routine(`A lease that ${me} had granted is over: no slot waits for its holder any more.`, ['read'], ['Q4']);
    case 'election':
    case 'candidacy':
      return routine(
        `${me}’s ${h.timer === 'election' ? 'election time-out' : 'time-out as a candidate'} ends without effect.`,
        ['election'],
        ['E1'],
      );
  }
}
