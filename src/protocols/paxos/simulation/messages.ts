import { formatDuration, formatNodeList, formatMembers, pluralize, phrase } from '../../../base/index.ts';
import { formatBallot, formatShortEntry, formatEntry, type Ballot, type ClientMessage } from '../../../consensus/index.ts';
import type { Checkpoint } from '../algorithm/checkpoint.ts';
import type { Message, PromiseMessage } from '../algorithm/messages.ts';
import {
  formatSlotProgress,
  describeLogEntry,
  MAX_LISTED_ENTRIES,
  formatAndMoreSuffix,
  type MessageFields,
  type MessageTable,
} from '../../../core/sim/messages/spec.ts';
import { checkpointDetail, entriesDetail, votesDetail } from '../../../core/sim/messages/content.ts';
import { BALLOT_AND_VALUE, PROMISE_WITH_ONE_VOTE } from './one-value-messages.ts';

const ballotField = (m: { readonly ballot: Ballot }): MessageFields[number] => [phrase('Ballot'), formatBallot(m.ballot)];

export const PAXOS_MESSAGE_METADATA: MessageTable<Exclude<Message, ClientMessage>> = {
  PreVote: {
    kind: 'phase1',
    name: (m) => `Pre-vote request for ${phrase('ballot')} ${formatBallot(m.ballot)}`,
    line: (m) => `PreVote ${formatBallot(m.ballot)}`,
    fields: (m) => [[`Proposed ${phrase('ballot')}`, formatBallot(m.ballot)]],
  },
  PreVoteReply: {
    kind: 'phase1',
    isReply: true,
    name: (m) => `Pre-vote reply (${m.granted ? 'yes' : 'no'}) for ${phrase('ballot')} ${formatBallot(m.ballot)}`,
    detail: (m) => ({ kind: 'answer', isGranted: m.granted }),
    line: (m) =>
      `PreVoteReply ${formatBallot(m.ballot)} ${m.granted ? 'yes' : 'no'}${m.promised.round === 0 ? '' : `, promised ${formatBallot(m.promised)}`}`,
    fields: (m) => [
      [`Proposed ${phrase('ballot')}`, formatBallot(m.ballot)],
      ['Answer', m.granted ? 'yes' : 'no'],
      ['Last promise', formatBallot(m.promised)],
    ],
  },
  TakeOver: {
    kind: 'phase1',
    line: (m) => `TakeOver ${formatBallot(m.ballot)}`,
    fields: (m) => [
      [`Resigned ${phrase('ballot')}`, formatBallot(m.ballot)],
      ['Commit index', String(m.commitIndex)],
    ],
  },
  Prepare: {
    kind: 'phase1',
    forOneValue: BALLOT_AND_VALUE,
    startsElection: true,
    name: (m) => `Prepare for ${phrase('ballot')} ${formatBallot(m.ballot)}`,
    line: (m) => `Prepare ${formatBallot(m.ballot)} from slot ${m.firstSlot}`,
    fields: (m) => [ballotField(m), ['First slot', `${m.firstSlot}, the first that the candidate does not know to be chosen`]],
  },
  Promise: {
    kind: 'phase1',
    forOneValue: PROMISE_WITH_ONE_VOTE,
    isReply: true,
    voteReport: (m) => m,
    name: (m) => `Promise for ${phrase('ballot')} ${formatBallot(m.ballot)}`,
    detail: (m) => votesDetail(m.votes),
    line: (m) => {
      const votes = m.votes.map((v) => `${v.slot} ${formatBallot(v.ballot)} ${formatEntry(v.entry)}`).join(', ');
      return `Promise ${formatBallot(m.ballot)} [${votes}]${m.chosenUpTo === 0 ? '' : ` chosen up to ${m.chosenUpTo}`}${m.checkpointIndex === 0 ? '' : ` checkpoint ${m.checkpointIndex}`}`;
    },
    fields: promiseFields,
  },
  // Reject can also answer an Accept or a heartbeat. The message does not record which type it answers.
  Reject: {
    kind: 'phase1',
    isReply: true,
    inheritsKind: true,
    detail: (m) => ({ kind: 'promised', ballot: m.promised }),
    line: (m) => `Reject ${formatBallot(m.refused)}, promised ${formatBallot(m.promised)}`,
    fields: (m) => [
      [`Rejected ${phrase('ballot')}`, formatBallot(m.refused)],
      ['Last promise', formatBallot(m.promised)],
    ],
    ballot: (m) => m.refused,
  },
  Accept: {
    kind: 'phase2',
    forOneValue: BALLOT_AND_VALUE,
    name: (m) => `Accept (${m.slot}, ${formatBallot(m.ballot)}, ${formatShortEntry(m.entry)})`,
    detail: (m) => entriesDetail(m.slot, [m.entry]),
    line: (m) => `Accept ${m.slot} ${formatBallot(m.ballot)} ${formatEntry(m.entry)}`,
    fields: (m) => [
      ballotField(m),
      ['Slot', String(m.slot)],
      ['Entry', describeLogEntry(m.entry)],
      ['Chosen up to', formatSlotProgress(m.commitIndex)],
    ],
    slot: (m) => m.slot,
    entry: (m) => m.entry,
  },
  Accepted: {
    kind: 'phase2',
    forOneValue: BALLOT_AND_VALUE,
    isReply: true,
    name: (m) => `Accepted for slot ${m.slot} (${phrase('ballot')} ${formatBallot(m.ballot)})`,
    line: (m) => `Accepted ${m.slot} ${formatBallot(m.ballot)}`,
    fields: (m) => [ballotField(m), ['Slot', String(m.slot)]],
    slot: (m) => m.slot,
  },
  Heartbeat: {
    kind: 'heartbeat',
    name: (m) => `heartbeat (${phrase('ballot')} ${formatBallot(m.ballot)})`,
    line: (m) =>
      `Heartbeat ${formatBallot(m.ballot)} commit ${m.commitIndex}${m.checkpointAt === 0 ? '' : ` checkpoint at ${m.checkpointAt}`}`,
    fields: (m) => [
      ballotField(m),
      ['Chosen up to', formatSlotProgress(m.commitIndex)],
      ['Round', String(m.round)],
      ...(m.checkpointAt === 0 ? [] : ([['Checkpoint at', `slot ${m.checkpointAt}`]] as const)),
    ],
  },
  HeartbeatAck: {
    kind: 'heartbeat',
    isReply: true,
    name: () => 'heartbeat reply',
    line: (m) => `HeartbeatAck ${formatBallot(m.ballot)}`,
    fields: (m) => [ballotField(m), ['Applied up to', formatSlotProgress(m.appliedIndex)], ['Round', String(m.round)]],
  },
  Probe: {
    kind: 'heartbeat',
    line: () => 'Probe',
    fields: () => [],
  },
  ProbeReply: {
    kind: 'heartbeat',
    isReply: true,
    line: (m) => `ProbeReply ${formatBallot(m.ballot)}${m.connected ? ' connected' : ''}`,
    fields: (m) => {
      if (m.ballot.round === 0) return [];
      return [
        [`Own ${phrase('ballot')}`, formatBallot(m.ballot)],
        ['Quorum-connected', m.connected ? 'yes' : 'no'],
        ['Has a leader', m.hasLeader ? 'yes' : 'no'],
      ];
    },
  },
  LeaseRequest: {
    kind: 'lease',
    line: (m) => `LeaseRequest ${formatBallot(m.ballot)}`,
    fields: (m) => [ballotField(m), ['Sent at', `${formatDuration(m.sentAt)} on the follower’s clock`]],
  },
  LeaseGrant: {
    kind: 'lease',
    isReply: true,
    detail: (m) => ({ kind: 'answer', isGranted: m.lastsMicros > 0 }),
    line: (m) =>
      m.lastsMicros === 0 ? `LeaseGrant ${formatBallot(m.ballot)} refused` : `LeaseGrant ${formatBallot(m.ballot)} up to ${m.upTo}`,
    fields: (m) => [
      ballotField(m),
      ['Duration', m.lastsMicros === 0 ? 'none (denied)' : formatDuration(m.lastsMicros)],
      ['Starts at', `${formatDuration(m.sentAt)} on the follower’s clock, when it sent the request`],
      ['Valid after applying slot', String(m.upTo)],
    ],
  },
  CatchUpRequest: {
    kind: 'catch-up',
    detail: (m) => ({ kind: 'from-slot', slot: m.fromSlot }),
    line: (m) => `CatchUpRequest from slot ${m.fromSlot}`,
    fields: (m) => [['From slot', String(m.fromSlot)]],
    slot: (m) => m.fromSlot,
  },
  CatchUpReply: {
    kind: 'catch-up',
    isReply: true,
    copiedEntries: (m) => m.entries,
    detail: (m) => entriesDetail(m.fromSlot, m.entries),
    line: (m) => `CatchUpReply from slot ${m.fromSlot} [${m.entries.map(formatEntry).join(', ')}]`,
    fields: (m) => [
      ['From slot', String(m.fromSlot)],
      ['Entries', m.entries.slice(0, MAX_LISTED_ENTRIES).map(formatEntry).join(', ') + formatAndMoreSuffix(m.entries.length)],
      ['Chosen up to', formatSlotProgress(m.commitIndex)],
    ],
    slot: (m) => m.fromSlot,
  },
  InstallCheckpoint: {
    kind: 'checkpoint',
    name: (m) => `checkpoint at slot ${m.checkpoint.index}`,
    detail: (m) => checkpointDetail(m.checkpoint),
    line: (m) => `InstallCheckpoint ${formatCheckpointSummary(m.checkpoint)}`,
    fields: (m) => checkpointFields(m.checkpoint),
    slot: (m) => m.checkpoint.index,
  },
  Installed: {
    kind: 'checkpoint',
    isReply: true,
    name: (m) => `Installed for slot ${m.index}`,
    line: (m) => `Installed ${m.index}`,
    fields: (m) => [['Checkpoint', `slot ${m.index}`]],
    slot: (m) => m.index,
  },
  CheckpointAt: {
    kind: 'checkpoint',
    name: (m) => `CheckpointAt for slot ${m.index}`,
    line: (m) => `CheckpointAt ${m.index} ${formatBallot(m.ballot)}`,
    fields: (m) => [ballotField(m), ['Checkpoint at', `slot ${m.index}`]],
    slot: (m) => m.index,
  },
  CheckpointDone: {
    kind: 'checkpoint',
    isReply: true,
    name: (m) => `CheckpointDone for slot ${m.index}`,
    line: (m) => `CheckpointDone ${m.index}`,
    fields: (m) => [['Checkpoint', `slot ${m.index}`]],
    slot: (m) => m.index,
  },
  CheckpointSaved: {
    kind: 'checkpoint',
    toSelf: true,
    name: (m) => `checkpoint at slot ${m.checkpoint.index}`,
    line: (m) => `CheckpointSaved ${m.checkpoint.index}`,
    fields: (m) => checkpointFields(m.checkpoint),
    slot: (m) => m.checkpoint.index,
  },
  Truncate: {
    kind: 'checkpoint',
    name: (m) => `Truncate for slot ${m.index}`,
    detail: (m) => ({ kind: 'up-to-slot', slot: m.index }),
    line: (m) => `Truncate ${m.index} ${formatBallot(m.ballot)}`,
    fields: (m) => [ballotField(m), ['Truncate up to', `slot ${m.index}`]],
    slot: (m) => m.index,
  },
  Members: {
    kind: 'membership',
    isReply: true,
    inheritsKind: true,
    line: (m) => `Members ${formatMembers(m.members)} of slot ${m.slot}`,
    fields: (m) => [
      ['Members', formatNodeList(m.members)],
      ['Configuration in', `slot ${m.slot}`],
    ],
    slot: (m) => m.slot,
  },
  Decided: { kind: 'phase2', ...BALLOT_AND_VALUE },
};

function promiseFields(m: PromiseMessage): MessageFields {
  const votes = m.votes.slice(0, MAX_LISTED_ENTRIES).map((v) => `slot ${v.slot}: ${formatEntry(v.entry)} in ${formatBallot(v.ballot)}`);
  const reported = m.votes.length === 0 ? `none at or above slot ${m.firstSlot}` : votes.join('; ') + formatAndMoreSuffix(m.votes.length);
  return [
    ballotField(m),
    [`${phrase('Votes')} reported`, reported],
    ['Chosen up to', formatSlotProgress(m.chosenUpTo)],
    ...(m.checkpointIndex === 0 ? [] : ([['Checkpoint', `slot ${m.checkpointIndex}; the log is truncated up to that slot`]] as const)),
  ];
}

// Inspector fields for the contents of a checkpoint (rule C2).
function checkpointFields(c: Checkpoint): MessageFields {
  const keys = c.state.items.filter(([, value]) => value !== null).length;
  return [
    ['Up to', `slot ${c.index}`],
    ['Contents', `${pluralize(keys, 'key')} and ${pluralize(c.state.sessions.length, 'session')}`],
    ['Members', formatNodeList(c.configurations.at(-1)!.members)],
    ['Size', `${c.bytes} bytes`],
    ['Digest', c.digest.toString(16)],
  ];
}

/** Formats a checkpoint as `50 (340 bytes)`, followed by the members if they differ from the initial ones. */
export function formatCheckpointSummary(c: Checkpoint): string {
  const members = c.configurations.map((k) => (k.slot === 0 ? '' : ` ${formatMembers(k.members)} from ${k.from}`)).join('');
  return `${c.index} (${c.bytes} bytes)${members}`;
}
