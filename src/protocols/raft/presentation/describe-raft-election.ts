// Describes Raft elections, leadership transfers and membership changes.
import { formatMembers, nodeName } from '../../../base/index.ts';
import {
  actorSentence,
  formatNodeNames,
  type EventDescriptionPart,
  type NarrationContext,
} from '../../../core/narration/narration-helpers.ts';
import type { EventRecord, World, WorldConfig } from '../../../core/sim/types.ts';
import type { RaftDecision, RaftRefusalReason } from '../algorithm/effects.ts';
import type { RequestVote } from '../algorithm/messages.ts';
import { raftAlgorithmOf, type Raft } from '../simulation/raft.ts';

export type RaftEventContext = NarrationContext<Raft>;
export type RaftDecisionOfKind<K extends RaftDecision['kind']> = Extract<RaftDecision, { kind: K }>;

/** Functions that describe one state change each, by its kind. */
export type SingleNoteDescribers = {
  readonly [K in RaftDecision['kind']]?: (note: RaftDecisionOfKind<K>, c: RaftEventContext) => EventDescriptionPart | null;
};

/** Builds a sentence with the server as its subject, followed by `phrase`. */
function electionSentence(
  weight: number,
  interest: EventDescriptionPart['interest'],
  rules: readonly string[],
  phrase: string,
): EventDescriptionPart {
  return actorSentence(`${phrase}.`, { weight, interest, rules, topics: ['election', 'phase1'] });
}

const membershipSentence = (rule: string, phrase: string): EventDescriptionPart =>
  actorSentence(`${phrase}.`, { weight: 75, interest: 'notable', rules: [rule], topics: ['membership'] });

const STEP_DOWN_REASONS = {
  'higher-term': ['RE3', 'it has seen a higher term'],
  'no-quorum': ['RE7', 'no majority has responded in time'],
  removed: ['RM7', 'it is no longer a member'],
} as const;

const REFUSAL_REASONS: Readonly<Record<RaftRefusalReason, string>> = {
  'not-leader': 'only the leader can do that',
  transfer: 'a leadership transfer is in progress',
  membership: 'a membership change is in progress',
  'same-members': 'the membership would not change',
  'no-members': 'a cluster needs at least one member',
  leads: 'that server is already the leader',
  'not-member': 'that server is not a member or is being removed',
};

const refusalSuffix = (refusal: RaftRefusalReason | undefined): string =>
  refusal === undefined ? '' : `, because ${REFUSAL_REASONS[refusal]}`;

export const ELECTION_DESCRIBERS = {
  'start-election'({ term, pre, why }) {
    const because = {
      timeout: 'it has not heard from a leader within its election timeout',
      asked: 'the election was requested manually',
      transfer: 'the leader sent it TimeoutNow',
    }[why];
    if (pre) return electionSentence(70, 'notable', ['RE6'], `starts a pre-vote for term ${term}, because ${because}`);
    return electionSentence(85, 'landmark', ['RE1', 'RP1'], `starts an election for term ${term} and votes for itself, because ${because}`);
  },

  ballot({ term, pre, candidate, why }, { world, record }) {
    const { log, votedFor, term: own } = world.node(record.actor).node;
    if (why === 'granted' && !pre && repeatsVoteRecord(record, world))
      return electionSentence(
        65,
        'routine',
        ['RE4', 'RP1'],
        `repeats its vote for ${nodeName(candidate)} in term ${term}, and writes the same record again`,
      );
    const comparison = logComparisonOf(world.config);
    const grantedReason = {
      'up-to-date': `${nodeName(candidate)}’s log is at least as up to date as its own`,
      length: `${nodeName(candidate)}’s log is at least as long as its own`,
      none: 'the log comparison is disabled',
    }[comparison];
    const behindReason =
      comparison === 'length'
        ? `${nodeName(candidate)}’s log is shorter than its own, which ends at index ${log.last()}`
        : `${nodeName(candidate)}’s log is behind its own, which ends at index ${log.last()} with term ${log.lastTerm()}`;
    const [rule, because] = (
      {
        granted: ['RE4', grantedReason],
        'old-term': ['RE3', `it is already in term ${own}`],
        voted: ['RE3', `it has already voted for ${nodeName(votedFor)} in this term`],
        'log-behind': ['RE4', behindReason],
        'hears-leader': [pre ? 'RE6' : 'RE8', 'the current leader may still be alive'],
        'not-member': ['RM8', `${nodeName(candidate)} is not a member`],
      } as const
    )[why];
    const phrase =
      why === 'granted'
        ? pre
          ? `grants ${nodeName(candidate)} a pre-vote`
          : `votes for ${nodeName(candidate)}`
        : `denies ${nodeName(candidate)} a ${pre ? 'pre-vote' : 'vote'}`;
    const sentences = [`${phrase} ${pre ? 'for' : 'in'} term ${term}, because ${because}`];
    const outdated = why === 'granted' && comparison === 'length' ? findOutdatedVoteRequest(record, world) : null;
    if (outdated !== null)
      sentences.push(
        `It ignores the terms of the last entries: ${outdated.lastTerm} on ${nodeName(candidate)}, and ${log.lastTerm()} in its own log`,
      );
    const isVolatile = why === 'granted' && !pre && world.config.switches.includes('forget-vote');
    if (isVolatile) sentences.push('The vote is not written to disk');
    return electionSentence(65, pre ? 'routine' : 'notable', isVolatile ? [rule, 'RP1'] : [rule], sentences.join('. '));
  },

  voted({ term, pre, by, count, needed }, { record }) {
    if (record.notes.some((n) => n.kind === 'lead')) return null;
    const [whose, vote] = [by === record.actor ? 'its own' : `${nodeName(by)}’s`, pre ? 'pre-vote' : 'vote'];
    const phrase = `counts ${whose} ${vote} for term ${term}. It has ${count} of the ${needed} ${vote}s that it needs`;
    return electionSentence(55, 'routine', [pre ? 'RE6' : 'RE5'], phrase);
  },

  lead: ({ term, quorum }) =>
    electionSentence(
      90,
      'landmark',
      ['RE5'],
      `becomes the leader of term ${term}, with votes from a majority (${formatNodeNames(quorum)})`,
    ),

  resign({ term, why }) {
    const [rule, because] = STEP_DOWN_REASONS[why];
    return electionSentence(88, 'landmark', [rule], `steps down as the leader of term ${term}, because ${because}`);
  },

  hear: ({ leader, term }) => electionSentence(45, 'routine', ['RE1'], `now follows ${nodeName(leader)}, the leader of term ${term}`),

  'hand-over'({ stage, to, why, refusal }) {
    const phrase = {
      begun: `starts to transfer leadership to ${nodeName(to)}${why === 'preferred' ? ', the preferred leader' : ''}. New commands are queued`,
      sent: `sends ${nodeName(to)} TimeoutNow, because ${nodeName(to)} has the whole log and can start an election`,
      'timed-out': `aborts the transfer to ${nodeName(to)}, because the transfer timed out`,
      refused: `refuses to transfer leadership to ${nodeName(to)}${refusalSuffix(refusal)}`,
    }[stage];
    return electionSentence(80, 'notable', [why === 'preferred' ? 'RT4' : 'RT1'], phrase);
  },

  /** Rule RM1: a server reports a new configuration at the end of its step, but uses it as soon as its log changes. */
  'use-configuration': (n, { record }) => ({
    ...describeConfiguration(n),
    note: record.notes.find(({ kind }) => kind === 'append' || kind === 'install') ?? n,
  }),

  change({ stage, members, refusal }, { record }) {
    const to = formatNodeNames(members);
    const [rule, phrase] = (
      {
        asked: ['RM6', `is asked to change the members to ${to}`],
        refused: ['RM4', `refuses to change the members to ${to}${refusalSuffix(refusal)}`],
        'caught-up': ['RM6', `can change the members to ${to}, because no new server needs to catch up`],
        cancelled: ['RM6', `cancels the membership change to ${to}`],
        'not-cancelled': ['RM6', 'has no pending membership change to cancel. A change cannot be canceled once it is in the log'],
        aborted: [
          'RM6',
          `aborts the membership change to ${to}, because ${record.notes.some((n) => n.kind === 'resign') ? 'it is stepping down' : 'a new server did not catch up in time'}`,
        ],
        done: ['RM4', `has committed the membership change to ${to}`],
        removed: ['RM8', `learns that it is no longer a member. The cluster now consists of ${to}`],
      } as const
    )[stage];
    return membershipSentence(rule, phrase);
  },
} satisfies SingleNoteDescribers;

/** A server writes its vote for every copy of a request that it grants. */
function repeatsVoteRecord({ actor, written }: EventRecord<Raft>, world: World<Raft>): boolean {
  const { disk, node } = world.node(actor);
  for (let i = disk.rows.length - written.length - 1; i >= 0; i--) {
    const { record } = disk.rows.get(i)!;
    if ('votedFor' in record) return record.term === node.term && record.votedFor === node.votedFor;
  }
  return false;
}

function describeConfiguration({ members, old, reverted }: RaftDecisionOfKind<'use-configuration'>): EventDescriptionPart {
  if (old !== null)
    return membershipSentence(
      'RM3',
      `uses a joint configuration. Each decision needs a majority of ${formatMembers(old)} and a majority of ${formatMembers(members)}`,
    );
  const why = reverted ? 'the newer configuration was removed from its log' : 'a configuration takes effect as soon as it is in the log';
  return membershipSentence('RM1', `now uses the configuration ${formatMembers(members)}, because ${why}`);
}

// Facts about a vote that event descriptions and steps share. They account for the rule switches that change how a server votes.

/** Rule RE4: how voters compare logs. */
export type LogComparison = 'up-to-date' | 'length' | 'none';

export const logComparisonOf = ({ switches }: WorldConfig): LogComparison =>
  switches.includes('any-log') ? 'none' : switches.includes('longest-log-wins') ? 'length' : 'up-to-date';

/** Returns the RequestVote that the event delivers if rule RE4 requires the receiver to refuse it, and null otherwise. */
export function findOutdatedVoteRequest({ actor, happening }: EventRecord<Raft>, world: World<Raft>): RequestVote | null {
  const request = happening.kind === 'deliver' ? happening.flight.message : null;
  return request?.type === 'RequestVote' && raftAlgorithmOf(world.config).isCandidateBehind(world.node(actor).node, request)
    ? request
    : null;
}
