// Describes Raft elections, leadership transfers and membership changes.
import { formatMembers } from '../../../base/format.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import type { Raft } from '../simulation/raft.ts';
import { formatNodeNames, type NarrationContext, type EventDescriptionPart } from '../../../core/narration/narration-helpers.ts';
import type { RaftRefusalReason } from '../algorithm/effects.ts';

export type RaftEventContext = NarrationContext<Raft>;
export type RaftDecisionOfKind<K extends RaftDecision['kind']> = Extract<RaftDecision, { kind: K }>;

/** Builds a sentence with the server as its subject, followed by `phrase`. */
function electionSentence(
  weight: number,
  interest: EventDescriptionPart['interest'],
  rules: readonly string[],
  phrase: string,
): EventDescriptionPart {
  return { weight, interest, rules, text: (s) => `${s.start} ${phrase}.`, topics: ['election', 'phase1'] };
}

export function describeRaftElectionStart({ term, pre, why }: RaftDecisionOfKind<'start-election'>): EventDescriptionPart {
  const because = { timeout: 'it has heard no leader in time', asked: 'it was asked to', transfer: 'the leader has told it to' }[why];
  if (pre) return electionSentence(70, 'notable', ['RE6'], `asks whether it would get the votes for term ${term}: ${because}`);
  return electionSentence(85, 'landmark', ['RE1', 'RP1'], `starts an election for term ${term} and votes for itself: ${because}`);
}

export function describeRaftVoteDecision(
  { term, pre, candidate, why }: RaftDecisionOfKind<'ballot'>,
  { world, record }: RaftEventContext,
): EventDescriptionPart {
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
  const phrase = why === 'granted' ? (pre ? 'would vote' : 'votes') : pre ? 'would not vote' : 'does not vote';
  const reason = why === 'granted' && world.config.switches.includes('any-log') ? 'it does not compare the logs' : because;
  return electionSentence(65, pre ? 'routine' : 'notable', [rule], `${phrase} for n${candidate} in term ${term}: ${reason}`);
}

export function describeRaftVoteCounted(
  { term, pre, by, count, needed }: RaftDecisionOfKind<'voted'>,
  { record }: RaftEventContext,
): EventDescriptionPart {
  const whose = by === record.actor ? 'its own' : `n${by}’s`;
  return electionSentence(
    55,
    'routine',
    [pre ? 'RE6' : 'RE5'],
    `has ${whose} ${pre ? 'pre-vote' : 'vote'} for term ${term}: ${count} of ${needed}`,
  );
}

export const describeRaftLeaderElected = ({ term, quorum }: RaftDecisionOfKind<'lead'>): EventDescriptionPart =>
  electionSentence(90, 'landmark', ['RE5'], `leads term ${term}: ${formatNodeNames(quorum)} voted for it`);

const STEP_DOWN_REASONS = {
  'higher-term': ['RE3', 'it has heard of a higher term'],
  'no-quorum': ['RE7', 'no majority has answered it for a time-out'],
  removed: ['RM7', 'it is no member any more'],
} as const;

export const describeRaftStepDown = ({ term, why }: RaftDecisionOfKind<'resign'>): EventDescriptionPart =>
  electionSentence(88, 'landmark', [STEP_DOWN_REASONS[why][0]], `stops leading term ${term}: ${STEP_DOWN_REASONS[why][1]}`);

export const describeRaftNewLeaderSeen = ({ leader, term }: RaftDecisionOfKind<'hear'>): EventDescriptionPart =>
  electionSentence(45, 'routine', ['RE1'], `follows n${leader}, the leader of term ${term}`);

const REFUSAL_REASONS: Readonly<Record<RaftRefusalReason, string>> = {
  'not-leader': 'only the leader can do that',
  transfer: 'a leadership transfer is in progress',
  membership: 'a membership change is in progress',
  'same-members': 'they are the members already',
  'no-members': 'a cluster needs at least one member',
  leads: 'that server is the leader already',
  'not-member': 'that server is not a member, or is being removed',
};

const refusalSuffix = (refusal: RaftRefusalReason | undefined): string => (refusal === undefined ? '' : `: ${REFUSAL_REASONS[refusal]}`);

export function describeRaftTransfer({ stage, to, why, refusal }: RaftDecisionOfKind<'hand-over'>): EventDescriptionPart {
  const phrase = {
    begun: `begins to transfer the leadership to n${to}${why === 'preferred' ? ', the preferred leader' : ''}: new commands wait`,
    sent: `tells n${to} to start an election now: n${to} has the whole log`,
    'timed-out': `gives up the transfer to n${to}: it took longer than a time-out`,
    refused: `refuses to transfer the leadership to n${to}${refusalSuffix(refusal)}`,
  }[stage];
  return electionSentence(80, 'notable', [why === 'preferred' ? 'RT4' : 'RT1'], phrase);
}

const membershipSentence = (rule: string, phrase: string): EventDescriptionPart => ({
  weight: 75,
  interest: 'notable',
  rules: [rule],
  topics: ['membership'],
  text: (s) => `${s.start} ${phrase}.`,
});

/** Rule RM1: a server reports a new configuration at the end of its step, but uses it as soon as its log changes. */
export const describeRaftConfiguration = (
  n: RaftDecisionOfKind<'use-configuration'>,
  { record }: RaftEventContext,
): EventDescriptionPart => ({
  ...describeConfiguration(n),
  note: record.notes.find(({ kind }) => kind === 'append' || kind === 'install') ?? n,
});

function describeConfiguration({ members, old, reverted }: RaftDecisionOfKind<'use-configuration'>): EventDescriptionPart {
  if (old !== null)
    return membershipSentence(
      'RM3',
      `uses a joint configuration: a decision needs a majority of ${formatMembers(old)} and one of ${formatMembers(members)}`,
    );
  const why = reverted ? 'the newer configuration is gone from its log' : 'a configuration counts as soon as it is in the log';
  return membershipSentence('RM1', `takes ${formatNodeNames(members)} for the members: ${why}`);
}

export function describeRaftMemberChange(
  { stage, members, refusal }: RaftDecisionOfKind<'change'>,
  { record }: RaftEventContext,
): EventDescriptionPart {
  const to = formatNodeNames(members);
  const [rule, phrase] = (
    {
      asked: ['RM6', `is asked to make ${to} the members`],
      refused: ['RM4', `refuses to change the members to ${to}${refusalSuffix(refusal)}`],
      'caught-up': ['RM6', `can change the members to ${to}: no new server is behind`],
      cancelled: ['RM6', `cancels the change of members to ${to}`],
      'not-cancelled': ['RM6', 'cancels nothing: no membership change is pending, and a change in the log cannot be cancelled'],
      aborted: [
        'RM6',
        `gives up the change of members to ${to}: ${record.notes.some((n) => n.kind === 'resign') ? 'it is stepping down' : 'a new server did not catch up in time'}`,
      ],
      done: ['RM4', `has changed the members to ${to}: the configuration is committed`],
      removed: ['RM8', `learns that it is no member: the members are ${to}`],
    } as const
  )[stage];
  return membershipSentence(rule, phrase);
}
