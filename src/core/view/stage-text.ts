// Text alternative of the stage, for screen readers and accessible names. Contains exactly the information that the stage shows.
import { formatSpan, joinWords, listNodes, plural } from '../../base/words.ts';
import { nameOf, YOU, type Address, type Micros } from '../../base/units.ts';
import { termsOf } from '../sim/terms.ts';
import type { ClientFrame, FlightFrame, Frame, HeldFrame, NodeFrame } from './frame.ts';
import { ballotName } from './words.ts';

/** Maximum number of messages listed individually. */
const MAX_TOLD = 12;

/** Describes the current leader or election, for the panel header. */
export function leaderSentence(frame: Frame): string {
  const down = frame.nodes.filter((n) => n.status === 'crashed').length;
  if (frame.leader !== null) return `n${frame.leader.node} leads ${ballotName(frame.leader.ballot.text)}${sayDeposed(frame)}`;
  if (down === frame.nodes.length) return frame.nodes.length === 1 ? 'The node is down' : 'All nodes are down';
  const candidates = frame.nodes.filter((n) => n.role === 'candidate' && n.status !== 'crashed');
  if (candidates.length === 0) return 'Nobody leads';
  if (candidates.length > 1) return `${listNodes(candidates.map((n) => n.id))} start an election`;
  const [c] = candidates;
  return termsOf(c)(`n${c!.id} asks for promises in ${c!.ballot?.text ?? 'a ballot'}${promiseCount(c!)}`);
}

/** Whether the node still considers itself leader although another node leads a higher ballot. */
export const isDeposed = (n: NodeFrame, { leader }: Frame): boolean =>
  n.role === 'leader' && n.status !== 'crashed' && leader !== null && n.id !== leader.node;

export function sayDeposed(frame: Frame): string {
  const still = frame.nodes.filter((n) => isDeposed(n, frame)).map((n) => n.id);
  if (still.length === 0) return '';
  return `; ${listNodes(still)} still ${still.length === 1 ? 'believes that it leads' : 'believe that they lead'}`;
}

const promiseCount = (n: NodeFrame): string =>
  n.promises === null ? '' : `: ${n.promises.from.length} of ${plural(n.promises.needed, 'promise')}`;

/** Describes the whole stage as a list of sentences. */
export function stageText(frame: Frame): string[] {
  return [
    `${leaderSentence(frame)}.`,
    ...frame.nodes.map((n) => nodeSentence(n, frame.at)),
    ...cutSentences(frame),
    flightsSentence(frame),
    ...frame.clients.map((c) => clientSentence(c, frame.at)),
  ].filter((s) => s !== '');
}

/** Returns a short description that rarely changes, used as the accessible name of a focused node during playback. */
export const nodeBriefly = (n: NodeFrame): string => `n${n.id}, ${stateWords(n)}.`;

/** Describes a node in full, such as `n2, follower, has promised 3.n3. Chosen up to slot 12, applied up to slot 12.` */
export function nodeSentence(n: NodeFrame, at: Micros | null = null): string {
  const parts = [nodeBriefly(n)];
  if (n.region !== undefined) parts.push(`It is in ${n.region}.`);
  if (n.status !== 'crashed' && n.witness === true) parts.push(`Chosen up to slot ${n.commitIndex}.`);
  else if (n.status !== 'crashed') parts.push(termsOf(n)`Chosen up to slot ${n.commitIndex}, applied up to slot ${n.appliedIndex}.`);
  parts.push(...checkpointSentences(n), ...(at === null ? [] : leaseSentences(n, at)), ...diskSentences(n));
  if (n.disk.battery === 'failed') parts.push('The battery behind its cache has failed.');
  if (n.cutTo.length > 0) parts.push(`Its links to ${listNodes(n.cutTo)} are cut.`);
  if (n.waitsFor !== '') parts.push(n.waitsFor);
  return parts.join(' ');
}

export function stateWords(n: NodeFrame): string {
  const ballot = n.ballot === null ? '' : ` ${n.ballot.text}`;
  if (n.status === 'crashed') return n.disk.lost > 0 ? `crashed, ${plural(n.disk.lost, 'unsynced record')} lost` : 'crashed';
  if (n.status === 'damaged') return n.disk.full === true ? 'its disk is full' : 'its disk is damaged';
  const role =
    n.role === 'leader'
      ? `leads ballot${ballot}`
      : n.role === 'candidate'
        ? `candidate in ballot${ballot}${promiseCount(n)}`
        : `${followerWord(n)}, has promised${n.ballot === null ? ' nothing' : ballot}`;
  return termsOf(n)(n.status === 'paused' ? `paused, ${role}` : role);
}

// M5, A4: names a follower by its membership status.
const followerWord = (n: NodeFrame): string =>
  n.unaware === true
    ? 'follower, removed without having heard of it'
    : n.membership === 'learner'
      ? 'learner, not a member yet'
      : n.membership === 'removed'
        ? 'removed, no member any more'
        : n.witness === true
          ? 'witness'
          : 'follower';

function checkpointSentences(n: NodeFrame): string[] {
  const c = n.checkpoint;
  if (c === undefined) return [];
  const said =
    c.index === 0
      ? []
      : [termsOf(n)`Its checkpoint is at slot ${c.index}${n.logFloor === c.index ? ', and its log is cut up to there' : ''}.`];
  if (c.taking !== null) said.push(termsOf(n)`It takes one at slot ${c.taking.index}.`);
  return said;
}

// Q3, Q4: describes the true time left on each lease at time `at`.
function leaseSentences(n: NodeFrame, at: Micros): string[] {
  return (n.leases ?? []).map((l) => {
    const left = formatSpan(Math.max(0, l.until - at));
    if (l.what === 'holder') return `The lease of n${l.node} counts for another ${left}.`;
    if (l.what !== 'bound') return `It may answer reads alone for another ${left}.`;
    return `It holds off ${l.node === 0 ? 'every candidate' : `candidates other than n${l.node}`} for another ${left}.`;
  });
}

function diskSentences(n: NodeFrame): string[] {
  const { disk } = n;
  const said = [];
  const unsynced = disk.written - disk.synced;
  if (unsynced > 0)
    said.push(
      `${plural(unsynced, 'record is', 'records are')} written and not synced${disk.sync === null ? '' : '; a sync is under way'}.`,
    );
  if (disk.heldCount > 0)
    said.push(
      `Its disk holds back ${plural(disk.heldCount, 'message')}: ${joinWords(disk.held.slice(0, 3).map(heldWords))}${disk.heldCount > 3 ? ' and more' : ''}.`,
    );
  return said;
}

export const heldWords = (h: HeldFrame): string => `${h.label} to ${nameOf(h.to)}`;

function cutSentences(frame: Frame): string[] {
  const has = (a: Address, b: Address): boolean => frame.cuts.some(([from, to]) => from === a && to === b);
  const both = frame.cuts.filter(([a, b]) => a < b && has(b, a)).map(([a, b]) => `${nameOf(a)} and ${nameOf(b)}`);
  const one = frame.cuts.filter(([a, b]) => !has(b, a)).map(([a, b]) => `${nameOf(a)} to ${nameOf(b)}`);
  return [both.length === 0 ? '' : `Cut, both ways: ${both.join('; ')}.`, one.length === 0 ? '' : `Cut, one way: ${one.join('; ')}.`];
}

function flightsSentence(frame: Frame): string {
  if (frame.flightCount === 0) return 'No message is under way.';
  const told = frame.flights.slice(0, MAX_TOLD).map(flightWords);
  return `${plural(frame.flightCount, 'message is', 'messages are')} under way: ${told.join('; ')}${frame.flightCount > told.length ? '; and more' : ''}.`;
}

/** Describes a message, such as `Accept 14 ∅ from n3 to n2`. */
export const flightWords = (f: FlightFrame): string =>
  `${f.label}${f.ballot !== null && !f.label.includes(f.ballot.text) ? ` in ${f.ballot.text}` : ''} from ${nameOf(f.from)} to ${nameOf(f.to)}${f.duplicate ? ', a copy' : ''}${f.waits === undefined ? '' : ', waits to be delivered'}`;

/** Formats a client's status, such as `waiting 31 ms`, `unknown · try 2` or `answered`. */
export function clientState(c: ClientFrame, t: Micros): string {
  const waited = Math.floor((t - c.since) / 1000) * 1000;
  if (c.state === 'waiting') return `waiting ${waited < 1000 ? '0 ms' : formatSpan(waited)}`;
  if (c.state === 'unknown') return `unknown · try ${c.attempt}`;
  return c.last === '' ? 'has asked nothing' : 'answered';
}

/** Describes a client. Pass null for `t` to omit the constantly changing wait time. */
export function clientSentence(c: ClientFrame, t: Micros | null): string {
  const you = c.name === nameOf(c.id) && c.id === YOU;
  const who = you ? 'You' : c.name;
  const asks = `${c.operation}, request ${c.sequence}`;
  if (c.state === 'idle')
    return c.last === ''
      ? `${who}: nothing asked yet.`
      : `${who}: last answer: ${c.last}. ${plural(c.acknowledged, 'command')} acknowledged.`;
  const since = t === null ? '' : formatSpan(Math.max(0, t - c.since));
  if (c.state === 'waiting') return `${who} ${you ? 'wait' : 'waits'} for ${asks}, sent to n${c.to}${since === '' ? '' : ` ${since} ago`}.`;
  return `${who}: ${asks} has no answer${since === '' ? '' : ` after ${since}`}; its outcome is unknown. It was sent again, under the same number, to n${c.to}: attempt ${c.attempt}.`;
}
