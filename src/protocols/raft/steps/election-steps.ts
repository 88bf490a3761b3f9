// Steps of a Raft election, and of a leader that steps down.
import { formatNodeNames } from '../../../core/narration/narration-helpers.ts';
import { hasQuorum, quorumReachOf } from '../../../core/steps/connectivity.ts';
import {
  captionAll,
  formatQuorum,
  makeRule,
  onePerLink,
  ran,
  ranIf,
  toStepMessage,
  type StepContext,
} from '../../../core/steps/protocol-steps.ts';
import type { StepContent } from '../../../core/view/board/step.ts';
import { votersOf } from '../algorithm/configuration.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import { logComparisonOf, type LogComparison } from '../presentation/vote-reasons.ts';
import type { Raft } from '../simulation/raft.ts';
import { describeForgottenVote, describeVote, voteRule } from './vote-steps.ts';

type Context = StepContext<Raft>;
type Note<Kind extends RaftDecision['kind']> = Extract<RaftDecision, { kind: Kind }>;

export function findElectionStep(c: Context, note: RaftDecision): StepContent | null {
  if (note.kind === 'start-election') return note.pre ? describePreVote(c) : describeCandidacy(c, note);
  if (note.kind === 'ballot') return describeVote(c, note);
  if (note.kind === 'restart') return describeForgottenVote(c);
  if (note.kind === 'lead') return describeElection(c, note);
  return note.kind === 'resign' && note.why !== 'removed' ? describeStepDown(c, note) : null;
}

function describePreVote({ record, memory }: Context): StepContent | null {
  const node = record.actor;
  if (record.sent.length === 0 || !memory.isNewTopic('pre-vote')) return null;
  memory.expect(`refusal ${node}`);
  return {
    kind: 'pre-vote',
    label: 'Pre-vote',
    headline: `n${node} hears no leader and asks for pre-votes.`,
    sentences: [
      'A pre-vote asks whether the others would vote, without starting a new term.',
      'It keeps a server with a bad connection from deposing a working leader.',
    ],
    nodes: [node],
    messages: onePerLink(record.sent).map((f) => toStepMessage(f, 'sent', '', 'PreVote')),
    captions: { [node]: 'timed out' },
    rule: makeRule(
      ['RE6'],
      ran('on election timeout: ask all for a pre-vote', `n${node}`),
      ranIf(false, 'on pre-votes from a majority: start an election'),
    ),
  };
}

const TRIGGERS: Readonly<Record<Note<'start-election'>['why'], string>> = {
  timeout: 'has heard no leader for a whole election timeout',
  asked: 'is told to start an election',
  transfer: 'is asked by the leader to take over',
};

function describeCandidacy({ record, world, memory }: Context, { term, why }: Note<'start-election'>): StepContent | null {
  const node = record.actor;
  // A server without a majority repeats its election forever.
  if (!hasQuorum(quorumReachOf(world, node)) && !memory.isNewTopic('election without a quorum')) return null;
  memory.expect(`request ${node} ${term}`);
  memory.expect(`refusal ${node}`);
  const rival = world.nodes.find((n) => n.id !== node && n.status === 'up' && n.node.role === 'candidate');
  const afterPreVote = record.notes.some((n) => n.kind === 'voted' && n.pre);
  const trigger = afterPreVote ? 'has pre-votes from a majority' : TRIGGERS[why];
  const isTimeout = why === 'timeout' && !afterPreVote;
  const step = {
    nodes: [node],
    captions: { [node]: `term ${term}` },
    rule: makeRule(
      ['RE1', 'RP1'],
      ran('to start an election:', `n${node} ${trigger}`),
      ran('  term = term + 1', String(term)),
      ran(
        world.config.switches.includes('forget-vote')
          ? '  vote for itself, and fsync only the term'
          : '  vote for itself, and wait for fsync',
      ),
      ranIf(false, '  send RequestVote to all'),
    ),
  };
  if (rival === undefined)
    return {
      ...step,
      kind: 'timeout',
      label: isTimeout ? 'Timeout' : 'Election',
      headline: `n${node} ${isTimeout ? 'times out and starts' : 'starts'} an election.`,
      sentences: [`n${node} ${trigger}.`, `It moves to term ${term} and votes for itself.`],
    };
  return {
    ...step,
    kind: 'duel',
    label: 'Two candidates',
    headline: `n${node} starts an election while n${rival.id} is also a candidate.`,
    sentences: [
      rival.node.term === term
        ? `Both want term ${term}, and each server has one vote per term, so the vote may split.`
        : `n${node} wants term ${term} and n${rival.id} wants term ${rival.node.term}; the higher term prevails.`,
      'Random timeouts make it unlikely that this repeats.',
    ],
    nodes: [node, rival.id],
  };
}

const VOTE_CONDITIONS: Readonly<Record<LogComparison, string>> = {
  'up-to-date': 'A server votes only for a log that is at least as up to date as its own.',
  length: 'In this run, a server votes for any log that is at least as long as its own.',
  none: 'In this run, a server votes without comparing logs.',
};

/** RequestVote leaves after the candidate's fsync, in an event in which the server reports nothing. */
export function findVoteRequestStep({ record, world, memory }: Context): StepContent | null {
  const requests = onePerLink(record.sent.filter(({ message: m }) => m.type === 'RequestVote' && !m.pre));
  const first = requests[0]?.message;
  const node = record.actor;
  if (first?.type !== 'RequestVote' || !memory.wasExpected(`request ${node} ${first.term}`)) return null;
  const log = first.lastIndex === 0 ? 'an empty log' : `its last entry: index ${first.lastIndex}, term ${first.lastTerm}`;
  return {
    kind: 'election-request',
    label: 'RequestVote',
    headline: `n${node} sends RequestVote to ${formatNodeNames(requests.map((f) => f.to))}.`,
    sentences: [`n${node} asks for votes in term ${first.term} and reports ${log}.`, VOTE_CONDITIONS[logComparisonOf(world.config)]],
    nodes: [node],
    slots: first.lastIndex === 0 ? [] : [first.lastIndex],
    messages: requests.map((f) => toStepMessage(f, 'sent', `term ${first.term}`)),
    captions: { [node]: `term ${first.term}` },
    rule: makeRule(
      ['RE1', 'RE4'],
      ran('send RequestVote(term, last index, last term) to all', `${first.term}, ${first.lastIndex}, ${first.lastTerm}`),
      ranIf(false, 'on votes from a majority: lead'),
    ),
  };
}

function describeElection({ record, world, memory }: Context, { term, quorum }: Note<'lead'>): StepContent {
  const leader = record.actor;
  memory.forgetTopic('pre-vote');
  const votes = memory.messages(
    'arrived',
    ({ to, from, message: m }) => to === leader && quorum.includes(from) && m.type === 'Vote' && m.granted && !m.pre && m.election === term,
  );
  const members = votersOf(world.node(leader).node.log.configuration()).length;
  return {
    kind: 'elected',
    label: 'Votes',
    headline: `n${leader} has votes from a majority and becomes the leader.`,
    sentences: [
      `${formatNodeNames(quorum)} voted for n${leader} in term ${term}.`,
      {
        'up-to-date': `No voter’s log was more up to date, so n${leader} fetches no entries: its log is now the reference.`,
        length: `The voters compared only the lengths of the logs, so n${leader} may lack committed entries.`,
        none: `The voters did not compare logs, so n${leader} may lack committed entries.`,
      }[logComparisonOf(world.config)],
    ],
    nodes: [leader],
    messages: onePerLink(votes).map((f) => toStepMessage(f, 'arrived', 'yes')),
    captions: { ...captionAll(quorum, 'vote received'), [leader]: formatQuorum(quorum.length, members) },
    rule: voteRule(world.config, 'granted', formatNodeNames(quorum)),
  };
}

function describeStepDown({ record, world }: Context, { term, why }: Note<'resign'>): StepContent {
  const node = record.actor;
  const isOutranked = why === 'higher-term';
  const newTerm = world.node(node).node.term;
  const trigger = record.happening.kind === 'deliver' ? onePerLink([record.happening.flight]) : [];
  return {
    kind: isOutranked ? 'step-down' : 'no-quorum',
    label: 'Step down',
    headline: `n${node} steps down as leader.`,
    sentences: [
      isOutranked
        ? `n${node} learns of term ${newTerm}, so its own term ${term} is over.`
        : `No majority has answered n${node} recently, so it cannot commit any entry.`,
    ],
    nodes: [node],
    messages: trigger.map((f) => toStepMessage(f, 'arrived', `term ${newTerm}`)),
    captions: { [node]: 'stepped down' },
    rule: makeRule(
      isOutranked ? ['RE3'] : ['RE7'],
      ran('as leader:', `term ${term}`),
      ranIf(isOutranked, '  on seeing a higher term: become a follower', `${newTerm} > ${term}`),
      ranIf(!isOutranked, '  if no majority answers in time: become a follower'),
    ),
  };
}
