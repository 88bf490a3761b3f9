// Text alternative of the cluster diagram, for screen readers and accessible names. Contains exactly the information that the diagram
// shows.
import {
  capitalize,
  formatDuration,
  formatWordList,
  formatNodeList,
  nodeName,
  pluralize,
  formatAddress,
  USER_CLIENT_ID,
  type Address,
  type Micros,
  type Terms,
} from '../../base/index.ts';
import { termsOf } from '../sim/protocol/protocol-catalog.ts';
import { TIME_KINDS, totalMicrosOf, type TimeKind } from '../metrics/command-times/time-segments.ts';
import type {
  AnswerViewModel,
  ClientViewModel,
  DiskRecordViewModel,
  MessageViewModel,
  Frame,
  HeldMessageViewModel,
  NodeViewModel,
  QuorumStatus,
  SideViewModel,
} from './frame.ts';
import type { AnswerHarm } from './harm-view-model.ts';
import { nameMessage } from './labels.ts';
import { formatStandingLoss } from '../sim/cluster/standing-loss.ts';
import { describeChosenValues, describeOneValueMemory, describeOneValueRole } from './one-value/describe-state.ts';

/** Maximum number of messages listed individually. */
const MAX_LISTED_FLIGHTS = 12;
const MAX_LISTED_RECORDS = 3;

/** Describes the current leader or election, for the panel header. Paxos for one value has neither, and names the chosen value. */
export function describeLeadership(frame: Frame): string {
  if (frame.chosenValues !== undefined) return describeChosenValues(frame.chosenValues);
  const t = termsOf(frame.config);
  const down = frame.nodes.filter((n) => n.status === 'crashed').length;
  if (frame.leader !== null)
    return `${nodeName(frame.leader.node)} leads ${t.nameBallot(frame.leader.ballot.text)}${describeStaleLeaders(frame)}`;
  if (down === frame.nodes.length) return frame.nodes.length === 1 ? 'The node is down' : 'All nodes are down';
  const candidates = frame.nodes.filter((n) => n.role === 'candidate' && n.status !== 'crashed');
  if (candidates.length === 0) return 'No leader';
  if (candidates.length > 1) return `${formatNodeList(candidates.map((n) => n.id))} are candidates`;
  const [c] = candidates;
  return `${nodeName(c!.id)} asks for ${t.promise.plural} in ${c!.ballot?.text ?? `a ${t.ballot.singular}`}${promiseCount(c!, t)}`;
}

/** Whether the node still considers itself leader although another node leads a higher ballot. */
export const isStaleLeader = (n: NodeViewModel, { leader }: Frame): boolean =>
  n.role === 'leader' && n.status !== 'crashed' && leader !== null && n.id !== leader.node && n.ballot?.text !== leader.ballot.text;

function describeStaleLeaders(frame: Frame): string {
  const staleLeaders = frame.nodes.filter((n) => isStaleLeader(n, frame)).map((n) => n.id);
  if (staleLeaders.length === 0) return '';
  return `; ${formatNodeList(staleLeaders)} still ${staleLeaders.length === 1 ? 'thinks it is the leader' : 'think they are the leader'}`;
}

const promiseCount = (n: NodeViewModel, t: Terms): string =>
  n.promises === null
    ? ''
    : `: ${n.promises.needed === null ? '' : `${n.promises.from.length} of `}${pluralize(n.promises.needed ?? n.promises.from.length, t.promise.singular, t.promise.plural)}`;

export function describeClusterDiagram(frame: Frame): string[] {
  return [
    `${describeLeadership(frame)}.`,
    ...frame.nodes.map((n) => describeNodeFrame(n, frame.at)),
    ...(frame.sides ?? []).map(
      (side) => `The side of ${formatNodeList(side.nodes)} has ${[side.size, ...describeSideQuorums(side)].join(', ')}.`,
    ),
    ...describeCuts(frame),
    flightsSentence(frame),
    ...frame.clients.map((c) => describeClientFrame(c, frame.at)),
    ...frame.answers.filter((a) => a.client === USER_CLIENT_ID || a.isStale).map(describeAnswer),
  ];
}

const TIME_PLACES: Readonly<Record<TimeKind, string>> = { network: 'on the network', fsync: 'in fsync', waiting: 'waiting' };

const HARM_CLAUSES: Readonly<Record<AnswerHarm, string>> = {
  lost: ', but lost',
  missed: ', which wrongly misses an earlier write',
  'ran-twice': ', but it ran twice',
  'read-repetition': ', from a write that ran twice',
};

/** Says what a command's bar shows. */
function describeAnswer({ client, operation, outcome, micros, retries, segments, isStale, harm }: AnswerViewModel): string {
  const owner = client === USER_CLIENT_ID ? 'Your' : `${formatAddress(client)}’s`;
  const duration = formatDuration(micros) + (retries === 0 ? '' : ` and ${pluralize(retries, 'retry', 'retries')}`);
  const parts = TIME_KINDS.flatMap((kind) => {
    const total = totalMicrosOf(segments ?? [], kind);
    return total === 0 ? [] : `${formatDuration(total)} ${TIME_PLACES[kind]}`;
  });
  const breakdown = parts.length === 0 ? '' : ` It spent ${formatWordList(parts)}.`;
  return `${owner} command ${operation}: ${outcome}${harm ? HARM_CLAUSES[harm] : isStale ? ', which is stale' : ''}, after ${duration}.${breakdown}`;
}

/** Returns a short description that rarely changes, used as the accessible name of a focused node during playback. */
export const summarizeNode = (n: NodeViewModel): string => `${nodeName(n.id)}, ${describeNodeStatus(n)}.`;

/** Describes a node in full, such as `n2, follower, has promised 3.n3. Chosen up to slot 12, applied up to slot 12.` */
export function describeNodeFrame(n: NodeViewModel, at: Micros | null = null): string {
  const t = termsOf(n);
  const parts = [summarizeNode(n)];
  if (n.region !== undefined) parts.push(`It is in ${n.region}.`);
  if (n.oneValue !== undefined) return [...parts, ...describeOneValueMemory(n, n.oneValue), ...diskSentences(n)].join(' ');
  const applied = n.witness === true ? '' : `, applied up to ${t.slot.singular} ${n.appliedIndex}`;
  if (n.status !== 'crashed') parts.push(`${capitalize(t.choose.participle)} up to ${t.slot.singular} ${n.commitIndex}${applied}.`);
  if (n.configuration !== undefined) parts.push(`It is a member of the ${n.configuration} configuration.`);
  const { first = [], count = 0 } = n.values ?? {};
  if (count > 0) parts.push(`It has applied ${formatWordList(count > first.length ? [...first, `${count - first.length} more`] : first)}.`);
  if (at !== null && n.timeout !== null) parts.push(`Its election timer expires in ${formatDuration(Math.max(0, n.timeout.dueAt - at))}.`);
  parts.push(...checkpointSentences(n), ...(at === null ? [] : leaseSentences(n, at)), ...diskSentences(n), ...describeDiskRecords(n));
  if (n.disk.battery === 'failed') parts.push('Its write cache battery has failed.');
  if (n.cutTo.length > 0) parts.push(`Its links to ${formatNodeList(n.cutTo)} are cut.`);
  parts.push(...describeQueue(n));
  if (n.waitsFor !== '') parts.push(n.waitsFor);
  return parts.join(' ');
}

function describeQueue({ queued, firstQueued: first }: NodeViewModel): string[] {
  if (first === undefined) return [];
  const listed = queued > first.length ? [...first, `${queued - first.length} more`] : first;
  return [`It has queued ${pluralize(queued, 'request')}: ${formatWordList(listed)}.`];
}

export function describeNodeStatus(n: NodeViewModel): string {
  const t = termsOf(n);
  const ballot = n.ballot === null ? '' : ` ${n.ballot.text}`;
  if (n.status === 'crashed') return n.disk.lost > 0 ? `crashed, ${pluralize(n.disk.lost, 'record')} lost` : 'crashed';
  if (n.status === 'damaged') return n.disk.full === true ? 'its disk is full' : 'its disk is damaged';
  if (n.oneValue !== undefined) return `${n.status === 'paused' ? 'paused, ' : ''}${describeOneValueRole(n, n.oneValue)}`;
  const role =
    n.role === 'leader'
      ? `leads ${t.ballot.singular}${ballot}`
      : n.role === 'candidate'
        ? `candidate ${t.ballotPreposition} ${t.ballot.singular}${ballot}${promiseCount(n, t)}`
        : `${followerLabel(n)}, ${n.ballot === null ? t.promised.noneStatus : t.promised.status}${ballot}`;
  return n.status === 'paused' ? `paused, ${role}` : role;
}

// Returns a follower's role label, which depends on its cluster membership (rules M5, A4).
function followerLabel(n: NodeViewModel): string {
  if (n.unaware === true) return 'follower, removed but not yet informed';
  if (n.membership === 'learner') return 'learner, not a member yet';
  if (n.membership === 'proposer' || n.membership === 'idle') return `${n.membership}, not an acceptor`;
  if (n.membership === 'removed') return 'removed from the cluster';
  return n.witness === true ? 'witness' : 'follower';
}

function checkpointSentences(n: NodeViewModel): string[] {
  const t = termsOf(n);
  const c = n.checkpoint;
  if (c === undefined) return [];
  const truncated = n.logFloor === c.index ? ', and its log is truncated up to there' : '';
  const sentences = c.index === 0 ? [] : [`Its ${t.checkpoint.singular} is at ${t.slot.singular} ${c.index}${truncated}.`];
  if (c.taking !== null) sentences.push(`It is taking a ${t.checkpoint.singular} at ${t.slot.singular} ${c.taking.index}.`);
  if (c.installingFrom !== 0) sentences.push(`It is installing a ${t.checkpoint.singular} from ${nodeName(c.installingFrom)}.`);
  return sentences;
}

// Describes the time left on each lease at `at`, in global simulation time (rules Q3, Q4).
function leaseSentences(n: NodeViewModel, at: Micros): string[] {
  return (n.leases ?? []).map((l) => {
    const left = formatDuration(Math.max(0, l.until - at));
    if (l.what === 'holder') return `The lease of ${nodeName(l.node)} is valid for another ${left}.`;
    if (l.what !== 'bound') return `It may serve reads locally for another ${left}.`;
    return `It rejects ${l.node === 0 ? 'every candidate' : `candidates other than ${nodeName(l.node)}`} for another ${left}.`;
  });
}

/** Describes what the drawing of the node's disk shows. */
export function describeDiskRecords({ id, disk }: NodeViewModel, hidesUnsynced = false): string[] {
  const list = (title: string, records: readonly DiskRecordViewModel[]): string[] =>
    records.length === 0 ? [] : [`${title}: ${records.map((r) => r.label + (r.isDamaged ? ', damaged' : '')).join('; ')}.`];
  const synced = disk.records.synced.filter(({ kind }) => kind !== 'identity').slice(-MAX_LISTED_RECORDS);
  return [
    `An fsync of ${nodeName(id)} takes ${formatDuration(disk.syncMicros)}.`,
    ...list('Last synced', synced),
    ...list('Not synced', hidesUnsynced ? [] : disk.records.unsynced),
    ...list('Lost in the crash', disk.records.lost),
    ...(disk.replay === undefined ? [] : ['It is replaying its disk.']),
  ];
}

function diskSentences({ disk }: NodeViewModel): string[] {
  const sentences = [];
  const unsynced = disk.written - disk.synced;
  if (unsynced > 0)
    sentences.push(
      `${pluralize(unsynced, 'record is', 'records are')} written but not synced${disk.sync === null ? '' : '; an fsync is in progress'}.`,
    );
  if (disk.heldCount > 0)
    sentences.push(
      `${pluralize(disk.heldCount, 'message is', 'messages are')} waiting for fsync: ${formatWordList(disk.held.slice(0, 3).map(describeHeldMessage))}${disk.heldCount > 3 ? ' and more' : ''}.`,
    );
  return sentences;
}

const describeHeldMessage = (h: HeldMessageViewModel): string => `${h.label} (to ${formatAddress(h.to)})`;

export function describeCuts(frame: Frame): string[] {
  const has = (a: Address, b: Address): boolean => frame.cuts.some(([from, to]) => from === a && to === b);
  const twoWay = frame.cuts.filter(([a, b]) => a < b && has(b, a)).map(([a, b]) => `${formatAddress(a)} and ${formatAddress(b)}`);
  const oneWay = frame.cuts.filter(([a, b]) => !has(b, a)).map(([a, b]) => `${formatAddress(a)} to ${formatAddress(b)}`);
  return [
    twoWay.length === 0 ? '' : `Links cut in both directions: ${twoWay.join('; ')}.`,
    oneWay.length === 0 ? '' : `Links cut in one direction: ${oneWay.join('; ')}.`,
    describeStandingLosses(frame),
  ].filter((sentence) => sentence !== '');
}

/** Returns '' if there is no standing loss. */
export const describeStandingLosses = ({ standingLosses }: Frame): string =>
  standingLosses.length === 0 ? '' : `Every ${standingLosses.map(formatStandingLoss).join(' and every ')} is dropped.`;

/** Whether healing the network would change anything. */
export const hasNetworkFault = ({ cuts, standingLosses }: Frame): boolean => cuts.length + standingLosses.length > 0;

function flightsSentence(frame: Frame): string {
  if (frame.flightCount === 0) return 'No messages are in flight.';
  const listed = frame.flights.slice(0, MAX_LISTED_FLIGHTS).map(describeInFlightMessage);
  return `${pluralize(frame.flightCount, 'message is', 'messages are')} in flight: ${listed.join('; ')}${frame.flightCount > listed.length ? '; and more' : ''}.`;
}

/** Describes a message, such as `Accept 2.n3, slot 14: no-op, from n3 to n2`. */
export const describeInFlightMessage = (f: MessageViewModel): string =>
  `${nameMessage(f)} from ${formatAddress(f.from)} to ${formatAddress(f.to)}${f.duplicate ? ', a duplicate' : ''}${f.waits === undefined ? '' : ', waiting for you to deliver it'}`;

/** Describes a client. Pass null for `t` to omit the constantly changing wait time. */
export function describeClientFrame(c: ClientViewModel, t: Micros | null): string {
  const isUser = c.name === formatAddress(c.id) && c.id === USER_CLIENT_ID;
  const clientName = isUser ? 'You' : c.name;
  const request = `request ${c.sequence} (${c.operation})`;
  if (c.state === 'idle')
    return c.last === ''
      ? `${clientName}: no requests yet.`
      : `${clientName}: last reply: ${c.last}. ${pluralize(c.acknowledged, 'command')} acknowledged.`;
  const since = t === null ? '' : formatDuration(Math.max(0, t - c.since));
  if (c.state === 'waiting')
    return `${clientName} ${isUser ? 'are' : 'is'} waiting for a reply to ${request}, sent to ${nodeName(c.to)}${since === '' ? '' : ` ${since} ago`}.`;
  return `${clientName}: ${request} has no reply${since === '' ? '' : ` after ${since}`}, so its outcome is unknown. The client resent it to ${nodeName(c.to)} with the same request number (attempt ${c.attempt}).`;
}

const QUORUM_WORDS: Readonly<Record<QuorumStatus, string>> = {
  reached: 'enough',
  'too-few-nodes': 'too few',
  'too-few-links': 'too few links',
};

/** Says what a side of a partition has the nodes for. It mentions elections only if flexible quorums make their answer differ. */
export function describeSideQuorums({ quorums }: SideViewModel): string[] {
  if (quorums === null) return [];
  const { election, write } = quorums;
  const forWrites = `${QUORUM_WORDS[write]} for writes`;
  return (election === 'reached') === (write === 'reached') ? [forWrites] : [forWrites, `${QUORUM_WORDS[election]} for elections`];
}
