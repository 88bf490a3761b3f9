import { nameOf } from '../../../base/units.ts';
import { formatSpan, listNodes, membersText, plural } from '../../../base/words.ts';
import { printBallot } from '../algorithm/ballot.ts';
import type { Checkpoint } from '../algorithm/checkpoint.ts';
import { entryText, printEntry } from '../../common/entry.ts';
import type { Message, PromiseMessage } from '../algorithm/messages.ts';
import type { ClientMessage } from '../../../core/sim/messages/client.ts';
import { chosenWords, entryWords, MAX_LISTED, more, type MessageFields, type MessageTable } from '../../../core/sim/messages/spec.ts';

export const PAXOS_MESSAGES: MessageTable<Exclude<Message, ClientMessage>> = {
  PreVote: {
    kind: 'phase1',
    answers: false,
    label: (m) => `Pre-vote ${printBallot(m.ballot)}`,
    name: (m) => `PreVote of ${printBallot(m.ballot)}`,
    line: (m) => `PreVote ${printBallot(m.ballot)}`,
    fields: (m) => [['Would be', printBallot(m.ballot)]],
  },
  PreVoteReply: {
    kind: 'phase1',
    answers: true,
    label: (m) => (m.granted ? 'Pre-vote: yes' : 'Pre-vote: no'),
    name: (m) => `${m.granted ? 'yes' : 'no'} to ${printBallot(m.ballot)}`,
    line: (m) =>
      `PreVoteReply ${printBallot(m.ballot)} ${m.granted ? 'yes' : 'no'}${m.promised.round === 0 ? '' : `, promised ${printBallot(m.promised)}`}`,
    fields: (m) => [
      ['Would be', printBallot(m.ballot)],
      ['Answer', m.granted ? 'yes' : 'no'],
      ['Promised already', printBallot(m.promised)],
    ],
  },
  TakeOver: {
    kind: 'phase1',
    answers: false,
    label: () => 'Take over',
    line: (m) => `TakeOver ${printBallot(m.ballot)}`,
    fields: (m) => [
      ['Has stopped leading', printBallot(m.ballot)],
      ['Commit index', String(m.commitIndex)],
    ],
  },
  Prepare: {
    kind: 'phase1',
    answers: false,
    label: (m) => `Prepare ${printBallot(m.ballot)}`,
    name: (m) => `Prepare of ${printBallot(m.ballot)}`,
    line: (m) => `Prepare ${printBallot(m.ballot)} from slot ${m.firstSlot}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['First slot', `${m.firstSlot}, the first that the candidate does not know to be chosen`],
    ],
  },
  Promise: {
    kind: 'phase1',
    answers: true,
    label: (m) => (m.votes.length === 0 ? 'Promise' : `Promise, ${plural(m.votes.length, 'vote')}`),
    name: (m) => `Promise of ${printBallot(m.ballot)}`,
    line: (m) => {
      const votes = m.votes.map((v) => `${v.slot} ${printBallot(v.ballot)} ${printEntry(v.entry)}`).join(', ');
      return `Promise ${printBallot(m.ballot)} [${votes}]${m.chosenUpTo === 0 ? '' : ` chosen up to ${m.chosenUpTo}`}${m.checkpointIndex === 0 ? '' : ` checkpoint ${m.checkpointIndex}`}`;
    },
    fields: (m) => promiseFields(m),
  },
  // Reject can also answer an Accept or a heartbeat. The message does not record which type it answers.
  Reject: {
    kind: 'phase1',
    answers: true,
    label: (m) => `Reject ${printBallot(m.refused)}`,
    line: (m) => `Reject ${printBallot(m.refused)}, promised ${printBallot(m.promised)}`,
    fields: (m) => [
      ['Refused', printBallot(m.refused)],
      ['Promised already', printBallot(m.promised)],
    ],
    ballot: (m) => m.refused,
  },
  Accept: {
    kind: 'phase2',
    answers: false,
    label: (m) => `Accept ${m.slot} ${printEntry(m.entry)}`,
    name: (m) => `Accept (${m.slot}, ${printBallot(m.ballot)}, ${entryText(m.entry)})`,
    line: (m) => `Accept ${m.slot} ${printBallot(m.ballot)} ${printEntry(m.entry)}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Slot', String(m.slot)],
      ['Entry', entryWords(m.entry)],
      ['Chosen up to', chosenWords(m.commitIndex)],
    ],
    slot: (m) => m.slot,
    entry: (m) => m.entry,
  },
  Accepted: {
    kind: 'phase2',
    answers: true,
    label: (m) => `Accepted ${m.slot}`,
    name: (m) => `Accepted for slot ${m.slot} in ${printBallot(m.ballot)}`,
    line: (m) => `Accepted ${m.slot} ${printBallot(m.ballot)}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Slot', String(m.slot)],
    ],
    slot: (m) => m.slot,
  },
  Heartbeat: {
    kind: 'heartbeat',
    answers: false,
    label: () => 'Heartbeat',
    name: (m) => `Heartbeat of ${printBallot(m.ballot)}`,
    line: (m) =>
      `Heartbeat ${printBallot(m.ballot)} commit ${m.commitIndex}${m.checkpointAt === 0 ? '' : ` checkpoint at ${m.checkpointAt}`}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Chosen up to', chosenWords(m.commitIndex)],
      ['Round', String(m.round)],
      ...(m.checkpointAt === 0 ? [] : ([['Checkpoint at', `slot ${m.checkpointAt}`]] as const)),
    ],
  },
  HeartbeatAck: {
    kind: 'heartbeat',
    answers: true,
    label: () => 'Heartbeat heard',
    line: (m) => `HeartbeatAck ${printBallot(m.ballot)}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Applied up to', chosenWords(m.appliedIndex)],
      ['Round', String(m.round)],
    ],
  },
  Probe: {
    kind: 'heartbeat',
    answers: false,
    label: () => 'Probe',
    line: () => 'Probe',
    fields: () => [],
  },
  ProbeReply: {
    kind: 'heartbeat',
    answers: true,
    label: () => 'Probe heard',
    line: (m) => `ProbeReply ${printBallot(m.ballot)}${m.connected ? ' connected' : ''}`,
    fields: (m) => {
      if (m.ballot.round === 0) return [];
      return [
        ['Own ballot', printBallot(m.ballot)],
        ['Quorum-connected', m.connected ? 'yes' : 'no'],
        ['Has a leader', m.hasLeader ? 'yes' : 'no'],
      ];
    },
  },
  LeaseRequest: {
    kind: 'lease',
    answers: false,
    label: () => 'Lease asked',
    line: (m) => `LeaseRequest ${printBallot(m.ballot)}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Sent at', `${formatSpan(m.sentAt)} on the follower’s clock`],
    ],
  },
  LeaseGrant: {
    kind: 'lease',
    answers: true,
    label: () => 'Lease granted',
    line: (m) =>
      m.lastsMicros === 0 ? `LeaseGrant ${printBallot(m.ballot)} refused` : `LeaseGrant ${printBallot(m.ballot)} up to ${m.upTo}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Lasts', m.lastsMicros === 0 ? 'not at all: none is granted now' : formatSpan(m.lastsMicros)],
      ['Counts from', `${formatSpan(m.sentAt)} on the follower’s clock, when it asked`],
      ['Holds for slots above', String(m.upTo)],
    ],
  },
  CatchUpRequest: {
    kind: 'catch-up',
    answers: false,
    label: (m) => `Ask from ${m.fromSlot}`,
    line: (m) => `CatchUpRequest from slot ${m.fromSlot}`,
    fields: (m) => [['From slot', String(m.fromSlot)]],
    slot: (m) => m.fromSlot,
  },
  CatchUpReply: {
    kind: 'catch-up',
    answers: true,
    label: (m) => (m.entries.length === 1 ? `Chosen ${m.fromSlot}` : `Chosen ${m.fromSlot}–${m.fromSlot + m.entries.length - 1}`),
    line: (m) => `CatchUpReply from slot ${m.fromSlot} [${m.entries.map(printEntry).join(', ')}]`,
    fields: (m) => [
      ['From slot', String(m.fromSlot)],
      ['Entries', m.entries.slice(0, MAX_LISTED).map(printEntry).join(', ') + more(m.entries.length)],
      ['Chosen up to', chosenWords(m.commitIndex)],
    ],
    slot: (m) => m.fromSlot,
  },
  InstallCheckpoint: {
    kind: 'checkpoint',
    answers: false,
    label: (m) => `Checkpoint ${m.checkpoint.index}`,
    name: (m) => `checkpoint of slot ${m.checkpoint.index}`,
    line: (m) => `InstallCheckpoint ${printCheckpoint(m.checkpoint)}`,
    fields: (m) => checkpointFields(m.checkpoint),
    slot: (m) => m.checkpoint.index,
  },
  Installed: {
    kind: 'checkpoint',
    answers: true,
    label: (m) => `Installed ${m.index}`,
    name: (m) => `Installed of slot ${m.index}`,
    line: (m) => `Installed ${m.index}`,
    fields: (m) => [['Checkpoint', `slot ${m.index}`]],
    slot: (m) => m.index,
  },
  CheckpointAt: {
    kind: 'checkpoint',
    answers: false,
    label: (m) => `Checkpoint at ${m.index}`,
    name: (m) => `CheckpointAt of slot ${m.index}`,
    line: (m) => `CheckpointAt ${m.index} ${printBallot(m.ballot)}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Checkpoint at', `slot ${m.index}`],
    ],
    slot: (m) => m.index,
  },
  CheckpointDone: {
    kind: 'checkpoint',
    answers: true,
    label: (m) => `Checkpoint ${m.index} done`,
    name: (m) => `CheckpointDone of slot ${m.index}`,
    line: (m) => `CheckpointDone ${m.index}`,
    fields: (m) => [['Checkpoint', `slot ${m.index}`]],
    slot: (m) => m.index,
  },
  CheckpointSaved: {
    kind: 'checkpoint',
    answers: false,
    label: (m) => `Checkpoint ${m.checkpoint.index} saved`,
    name: (m) => `checkpoint of slot ${m.checkpoint.index}`,
    line: (m) => `CheckpointSaved ${m.checkpoint.index}`,
    fields: (m) => checkpointFields(m.checkpoint),
    slot: (m) => m.checkpoint.index,
  },
  Truncate: {
    kind: 'checkpoint',
    answers: false,
    label: (m) => `Cut up to ${m.index}`,
    name: (m) => `Truncate of slot ${m.index}`,
    line: (m) => `Truncate ${m.index} ${printBallot(m.ballot)}`,
    fields: (m) => [
      ['Ballot', printBallot(m.ballot)],
      ['Cut the log up to', `slot ${m.index}`],
    ],
    slot: (m) => m.index,
  },
  Members: {
    kind: 'membership',
    answers: true,
    label: (m) => membersText(m.members),
    line: (m) => `Members {${m.members.map(nameOf).join(' ')}} of slot ${m.slot}`,
    fields: (m) => [
      ['Members', listNodes(m.members)],
      ['Configuration in', `slot ${m.slot}`],
    ],
    slot: (m) => m.slot,
  },
};

function promiseFields(m: PromiseMessage): MessageFields {
  const votes = m.votes.slice(0, MAX_LISTED).map((v) => `slot ${v.slot}: ${printEntry(v.entry)} in ${printBallot(v.ballot)}`);
  const reported = m.votes.length === 0 ? `none at or above slot ${m.firstSlot}` : votes.join('; ') + more(m.votes.length);
  return [
    ['Ballot', printBallot(m.ballot)],
    ['Votes reported', reported],
    ['Chosen up to', chosenWords(m.chosenUpTo)],
    ...(m.checkpointIndex === 0 ? [] : ([['Checkpoint', `slot ${m.checkpointIndex}; its log before that is gone`]] as const)),
  ];
}

// Inspector fields for the contents of a checkpoint (C2).
function checkpointFields(c: Checkpoint): MessageFields {
  const keys = c.state.items.filter(([, value]) => value !== null).length;
  return [
    ['Up to', `slot ${c.index}`],
    ['Holds', `${plural(keys, 'key')} and ${plural(c.state.sessions.length, 'session')}`],
    ['Members', listNodes(c.configurations.at(-1)!.members)],
    ['Size', `${c.bytes} bytes`],
    ['Digest', c.digest.toString(16)],
  ];
}

/** Formats a checkpoint as `50 (340 bytes)`, followed by the members if they differ from the initial ones. */
export function printCheckpoint(c: Checkpoint): string {
  const members = c.configurations.map((k) => (k.slot === 0 ? '' : ` {${k.members.map(nameOf).join(' ')}} from ${k.from}`)).join('');
  return `${c.index} (${c.bytes} bytes)${members}`;
}
