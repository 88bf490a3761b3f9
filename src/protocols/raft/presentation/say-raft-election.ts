// Describes Raft elections, leadership transfers and membership changes.
import { membersText } from '../../../base/words.ts';
import type { RaftNote } from '../algorithm/effects.ts';
import type { Raft } from '../simulation/raft.ts';
import { names, type Context, type Subject, type Wording } from '../../../core/narration/wording.ts';

export type RaftNoteOf<K extends RaftNote['kind']> = Extract<RaftNote, { kind: K }>;

const ofElection = (weight: number, interest: Wording['interest'], rules: readonly string[], text: (s: Subject) => string): Wording => ({
  weight,
  interest,
  rules,
  text,
  topics: ['election', 'phase1'],
});

export function sayStartElection({ term, pre, why }: RaftNoteOf<'start-election'>): Wording {
  const because = { timeout: 'it has heard no leader in time', asked: 'it was asked to', transfer: 'the leader has told it to' }[why];
  return pre
    ? ofElection(70, 'notable', ['RE6'], (s) => `${s.start} asks whether it would get the votes for term ${term}: ${because}.`)
    : ofElection(85, 'landmark', ['RE1', 'RP1'], (s) => `${s.start} starts an election for term ${term} and votes for itself: ${because}.`);
}

export function sayVoteGiven({ term, pre, candidate, why }: RaftNoteOf<'ballot'>, { world, record }: Context<Raft>): Wording {
  const { log, votedFor, term: own } = world.node(record.actor).node;
  const [rule, because] = (
    {
      granted: ['RE4', `n${candidate}’s log is not behind its own`],
      'old-term': ['RE3', `it is in term ${own} already`],
      voted: ['RE3', `it has voted for n${votedFor} in this term`],
      'log-behind': ['RE4', `n${candidate}’s log is behind its own, which ends at index ${log.last()} with term ${log.lastTerm()}`],
      'hears-leader': [pre ? 'RE6' : 'RE8', 'a leader may still be at work'],
      'not-member': ['RM8', `n${candidate} is no member`],
    } as const
  )[why];
  const does = why === 'granted' ? (pre ? 'would vote' : 'votes') : pre ? 'would not vote' : 'does not vote';
  const reason = why === 'granted' && world.config.switches.includes('any-log') ? 'it does not compare the logs' : because;
  return ofElection(65, pre ? 'routine' : 'notable', [rule], (s) => `${s.start} ${does} for n${candidate} in term ${term}: ${reason}.`);
}

export function sayVoteCounted({ term, pre, by, count, needed }: RaftNoteOf<'voted'>, { record }: Context<Raft>): Wording {
  const whose = by === record.actor ? 'its own' : `n${by}’s`;
  return ofElection(
    55,
    'routine',
    [pre ? 'RE6' : 'RE5'],
    (s) => `${s.start} has ${whose} ${pre ? 'pre-vote' : 'vote'} for term ${term}: ${count} of ${needed}.`,
  );
}

export const sayElected = ({ term, quorum }: RaftNoteOf<'lead'>): Wording =>
  ofElection(90, 'landmark', ['RE5'], (s) => `${s.start} leads term ${term}: ${names(quorum)} voted for it.`);

const RESIGNS = {
  'higher-term': ['RE3', 'it has heard of a higher term'],
  'no-quorum': ['RE7', 'no majority has answered it for a time-out'],
  removed: ['RM7', 'it is no member any more'],
} as const;

export const sayResign = ({ term, why }: RaftNoteOf<'resign'>): Wording =>
  ofElection(88, 'landmark', [RESIGNS[why][0]], (s) => `${s.start} stops leading term ${term}: ${RESIGNS[why][1]}.`);

export const sayHear = ({ leader, term }: RaftNoteOf<'hear'>): Wording =>
  ofElection(45, 'routine', ['RE1'], (s) => `${s.start} follows n${leader}, the leader of term ${term}.`);

export function sayHandOver({ stage, to, why }: RaftNoteOf<'hand-over'>): Wording {
  const does = {
    begun: `begins to transfer the leadership to n${to}${why === 'preferred' ? ', the preferred leader' : ''}: new commands wait`,
    sent: `tells n${to} to start an election now: n${to} has the whole log`,
    'timed-out': `gives up the transfer to n${to}: it took longer than a time-out`,
    refused: `cannot transfer the leadership to n${to} now`,
  }[stage];
  return ofElection(80, 'notable', [why === 'preferred' ? 'RT4' : 'RT1'], (s) => `${s.start} ${does}.`);
}

const ofMembers = (rule: string, does: string): Wording => ({
  weight: 75,
  interest: 'notable',
  rules: [rule],
  topics: ['membership'],
  text: (s) => `${s.start} ${does}.`,
});

export function sayUseConfiguration({ members, old, reverted }: RaftNoteOf<'use-configuration'>): Wording {
  if (old !== null)
    return ofMembers(
      'RM3',
      `uses a joint configuration: a decision needs a majority of ${membersText(old)} and one of ${membersText(members)}`,
    );
  const why = reverted ? 'the newer configuration is gone from its log' : 'a configuration counts as soon as it is in the log';
  return ofMembers('RM1', `takes ${names(members)} for the members: ${why}`);
}

export function sayChange({ stage, members }: RaftNoteOf<'change'>): Wording {
  const to = names(members);
  const [rule, does] = (
    {
      asked: ['RM6', `is asked to make ${to} the members`],
      refused: ['RM4', `refuses to change the members to ${to}: they are the members already, or another change is under way`],
      'caught-up': ['RM6', `can change the members to ${to}: no new server is behind`],
      cancelled: ['RM6', `cancels the change of members to ${to}`],
      'not-cancelled': ['RM6', 'cancels nothing: no change of members waits'],
      aborted: ['RM6', `gives up the change of members to ${to}`],
      done: ['RM4', `has changed the members to ${to}: the configuration is committed`],
      removed: ['RM8', `learns that it is no member: the members are ${to}`],
    } as const
  )[stage];
  return ofMembers(rule, does);
}
