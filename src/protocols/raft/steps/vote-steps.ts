// Steps of a Raft voter: refusing a vote, and granting or forgetting a vote in a way that only a rule switch allows.
import type { NodeId } from '../../../base/units.ts';
import { isUnsafeConfig, type WorldConfig } from '../../../core/sim/config.ts';
import type { Flight } from '../../../core/sim/events.ts';
import { makeRule, onePerLink, ran, ranIf, toStepMessage, type StepContext } from '../../../core/steps/protocol-steps.ts';
import type { StepContent, StepRule } from '../../../core/view/board/step.ts';
import type { RaftDecision } from '../algorithm/effects.ts';
import { findOutdatedVoteRequest, logComparisonOf } from '../presentation/vote-reasons.ts';
import type { Raft } from '../simulation/raft.ts';

type Context = StepContext<Raft>;
type VoteNote = Extract<RaftDecision, { kind: 'ballot' }>;

/** Returns the RequestVote handler as this run executes it. */
export function voteRule(config: WorldConfig, why: VoteNote['why'], values: string): StepRule {
  const comparison = logComparisonOf(config);
  const termCheck = config.switches.includes('vote-twice') ? 'the term is old' : 'the term is old, or this server has voted in it';
  const logCheck = `  if the candidate’s log is ${comparison === 'length' ? 'shorter' : 'less up to date'}: refuse`;
  const grant = config.switches.includes('forget-vote') ? 'vote, in memory only; reply' : 'vote; fsync; reply';
  return makeRule(
    ['RE3', 'RE4', 'RE5'],
    ran('on RequestVote:'),
    ranIf(why === 'hears-leader' || why === 'not-member', '  if a leader was heard recently: refuse', values),
    ranIf(why === 'old-term' || why === 'voted', `  if ${termCheck}: refuse`, values),
    ...(comparison === 'none' ? [] : [ranIf(why === 'log-behind', logCheck, values)]),
    ranIf(why === 'granted', `  otherwise: ${grant}`, values),
  );
}

export function describeVote(c: Context, note: VoteNote): StepContent | null {
  if (note.why !== 'granted') return describeRefusal(c, note);
  return note.pre || c.world.config.switches.length === 0 ? null : (describeSecondVote(c, note) ?? describeVoteForOutdatedLog(c, note));
}

function describeRefusal({ record, world, memory }: Context, { candidate, why, pre, term }: VoteNote): StepContent | null {
  if (why === 'granted' || !memory.wasExpected(`refusal ${candidate}`)) return null;
  const node = record.actor;
  const { log, votedFor, term: ownTerm } = world.node(node).node;
  const byLength = logComparisonOf(world.config) === 'length';
  const reasons: Readonly<Record<typeof why, string>> = {
    'old-term': `n${node} is already in term ${ownTerm}, which is higher than ${term}.`,
    voted: `n${node} has already voted for ${nameCandidate(node, votedFor)} in term ${term}.`,
    'log-behind': byLength
      ? `The log of n${node} ends at index ${log.last()}, so it is longer than that of n${candidate}.`
      : `The log of n${node} ends at index ${log.last()} in term ${log.lastTerm()}, so it is more up to date than that of n${candidate}.`,
    'hears-leader': `n${node} has heard from a leader recently, or may still be bound by a lease.`,
    'not-member': `n${candidate} is not a member, and n${node} has a leader.`,
  };
  return {
    kind: 'election-reply',
    label: 'Refused',
    headline: `n${node} refuses n${candidate} its ${pre ? 'pre-vote' : 'vote'}.`,
    sentences: [
      reasons[why],
      ...(why === 'log-behind' && !isUnsafeConfig(world.config) ? ['This check ensures that every leader has all committed entries.'] : []),
    ],
    nodes: [node, candidate],
    slots: why === 'log-behind' ? [log.last()] : [],
    messages: record.sent
      .filter((f) => f.message.type === 'Vote')
      .map((f) => toStepMessage(f, 'sent', 'no', pre ? 'PreVote reply' : 'Vote')),
    rule: voteRule(world.config, why, `n${node} refuses n${candidate}`),
  };
}

/** Returns the candidates to which the event's server has recently sent its vote in `term`. */
function earlierVotes({ record, world, memory }: Context, term: number): NodeId[] {
  const isVote = ({ from, message: m }: Flight<Raft>): boolean =>
    from === record.actor && m.type === 'Vote' && m.granted && !m.pre && m.election === term;
  return [...memory.messages('arrived', isVote), ...world.flights().filter(isVote)].map((f) => f.to);
}

const nameCandidate = (voter: NodeId, candidate: NodeId): string => (candidate === voter ? 'itself' : `n${candidate}`);

export function describeForgottenVote(c: Context): StepContent | null {
  const node = c.record.actor;
  const { term, votedFor, damage } = c.world.node(node).node;
  const candidate = c.world.config.switches.includes('forget-vote') ? earlierVotes(c, term).at(-1) : undefined;
  if (candidate === undefined || votedFor !== 0 || damage !== null) return null;
  return {
    kind: 'restart',
    label: 'Vote lost',
    headline: `n${node} has forgotten that it voted for ${nameCandidate(node, candidate)}.`,
    sentences: [`The disk of n${node} has term ${term}, but not the vote.`, `n${node} can therefore vote again in term ${term}.`],
    nodes: [node],
    captions: { [node]: 'vote lost' },
    rule: makeRule(
      ['RP1'],
      ran('on restart:', `n${node}`),
      ran('  currentTerm = the term on disk', String(term)),
      ran('  votedFor = none'),
    ),
  };
}

function describeSecondVote(c: Context, { candidate, term }: VoteNote): StepContent | null {
  const node = c.record.actor;
  const first = earlierVotes(c, term).find((other) => other !== candidate);
  if (first === undefined) return null;
  return describeUnsafeVote(c, candidate, {
    label: 'Second vote',
    headline: `n${node} votes a second time in term ${term}.`,
    sentences: [
      `n${node} has voted for ${nameCandidate(node, first)}, and now votes for n${candidate}.`,
      'Two majorities can both count this server, so the term can have two leaders.',
    ],
  });
}

function describeVoteForOutdatedLog(c: Context, { candidate }: VoteNote): StepContent | null {
  const node = c.record.actor;
  const request = findOutdatedVoteRequest(c.record, c.world);
  if (request === null) return null;
  const { log } = c.world.node(node).node;
  const theirs = request.lastIndex === 0 ? 'is empty' : `ends at index ${request.lastIndex} in term ${request.lastTerm}`;
  return describeUnsafeVote(c, candidate, {
    label: 'Unsafe vote',
    headline: `n${node} votes for n${candidate}, although its own log is more up to date.`,
    sentences: [
      `The log of n${candidate} ${theirs}, and that of n${node} ends at index ${log.last()} in term ${log.lastTerm()}.`,
      logComparisonOf(c.world.config) === 'length'
        ? `Raft compares the last terms first, but n${node} compares only the lengths.`
        : `Raft would refuse the vote, but n${node} does not compare logs.`,
    ],
    slots: [log.last()],
  });
}

function describeUnsafeVote(
  { record, world }: Context,
  candidate: NodeId,
  text: Pick<StepContent, 'label' | 'headline' | 'sentences' | 'slots'>,
): StepContent {
  const { actor: node, happening } = record;
  return {
    ...text,
    kind: 'election-reply',
    nodes: [node, candidate],
    messages: onePerLink(happening.kind === 'deliver' ? [happening.flight] : []).map((f) => toStepMessage(f, 'arrived')),
    captions: { [node]: `votes for n${candidate}` },
    rule: voteRule(world.config, 'granted', `n${node} votes for n${candidate}`),
  };
}
