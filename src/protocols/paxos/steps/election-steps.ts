// Steps of a Multi-Paxos election, up to the point at which a candidate wins or gives up.
import { formatBallot, compareBallots, sameBallot, type Ballot } from '../../common/ballot.ts';
import type { NodeId } from '../../../base/units.ts';
import { formatNodeNames } from '../../../core/narration/narration-helpers.ts';
import { hasQuorum, quorumReachOf } from '../../../core/steps/connectivity.ts';
import {
  makeRule,
  onePerLink,
  ran,
  ranIf,
  stepFromNarration,
  toStepMessage,
  type StepContext,
} from '../../../core/steps/protocol-steps.ts';
import type { StepContent } from '../../../core/view/board/step.ts';
import type { CandidacyReason, PaxosDecision, PaxosDecisionOfKind } from '../algorithm/effects.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

type Context = StepContext<MultiPaxos>;

export function findElectionStep(c: Context, note: PaxosDecision): StepContent | null {
  if (note.kind === 'pre-vote') return describePreVote(c, note);
  if (note.kind === 'candidate') return describeCandidacy(c, note);
  if (note.kind === 'step-down') return describeStepDown(c, note);
  if (note.kind === 'back-off' && !c.record.notes.some((n) => n.kind === 'step-down')) return describeGivingUp(c);
  const isBlocked = note.kind === 'lease' && note.what === 'refused' && c.memory.isNewTopic('lease blocks');
  return isBlocked ? stepFromNarration(c, { kind: 'election-reply', label: 'Lease', headline: 'A lease delays the election.' }) : null;
}

function describePreVote({ record, memory }: Context, note: PaxosDecisionOfKind<'pre-vote'>): StepContent | null {
  const node = record.actor;
  const rule = (isRefused: boolean): StepContent['rule'] =>
    makeRule(
      ['E5'],
      ranIf(!isRefused, 'on election timeout: send PreVote to all', `n${node}`),
      ranIf(isRefused, 'on PreVote:', `from n${note.node}`),
      ranIf(isRefused, '  if a leader or candidate was heard recently: answer no'),
      ranIf(false, '  otherwise: answer yes, and promise nothing'),
    );
  if (note.stage === 'asked' && memory.isNewTopic('pre-vote')) {
    memory.expect(`pre-vote answer ${node}`);
    return {
      kind: 'pre-vote',
      label: 'Pre-vote',
      headline: `n${node} hears no leader and asks for pre-votes.`,
      sentences: [
        'A pre-vote asks whether the others would support an election, and binds no node.',
        'It keeps a node with a bad connection from deposing a working leader.',
      ],
      nodes: [node],
      messages: record.sent.filter((f) => f.message.type === 'PreVote').map((f) => toStepMessage(f, 'sent')),
      captions: { [node]: 'timed out' },
      rule: rule(false),
    };
  }
  if (
    (note.stage !== 'granted' && note.stage !== 'refused') ||
    !memory.wasExpected(`pre-vote answer ${note.node}`) ||
    note.stage === 'granted'
  )
    return null;
  return {
    kind: 'pre-vote',
    label: 'Refused',
    headline: `n${node} refuses the pre-vote of n${note.node}.`,
    sentences: [`n${node} has a reason to believe that there is a leader, or that another election is under way.`],
    nodes: [node, note.node],
    messages: record.sent.map((f) => toStepMessage(f, 'sent', 'no', 'PreVote reply')),
    rule: rule(true),
  };
}

const TRIGGERS: Readonly<Record<CandidacyReason, string>> = {
  timeout: 'has heard no leader for a whole election timeout',
  retry: 'still has no leader after its last attempt',
  request: 'has a client’s command and knows no leader',
  asked: 'is told to start an election',
  transfer: 'is asked by the leader to take over',
  elected: 'has won the ballot leader election',
};

function describeCandidacy({ record, world, memory }: Context, { ballot, why }: PaxosDecisionOfKind<'candidate'>): StepContent | null {
  const node = record.actor;
  // A node without a quorum repeats its election forever.
  if (!hasQuorum(quorumReachOf(world, node)) && !memory.isNewTopic('election without a quorum')) return null;
  memory.expect(`prepare ${formatBallot(ballot)}`);
  memory.expect(`outcome ${node}`);
  const rival = world.nodes.find(
    (n) =>
      n.id !== node &&
      n.status === 'up' &&
      (n.node.role === 'candidate' || (n.node.leadership !== null && n.node.commitIndex < n.node.leadership.recoverTo)),
  );
  const own = formatBallot(ballot);
  const afterPreVote = record.notes.some((n) => n.kind === 'pre-vote');
  const trigger = afterPreVote ? 'has pre-votes from a quorum' : TRIGGERS[why];
  const step = {
    nodes: [node],
    captions: { [node]: `ballot ${own}` },
    rule: makeRule(
      ['E1', 'D1'],
      ran('to start an election:', `n${node} ${trigger}`),
      ran('  ballot = (highest round seen + 1, own name)', own),
      ran('  promise that ballot, and wait for fsync'),
      ranIf(false, '  send Prepare(ballot) to all'),
    ),
  };
  if (rival !== undefined) {
    const winner = compareBallots(ballot, rival.node.ballot) > 0 ? ballot : rival.node.ballot;
    return {
      ...step,
      kind: 'duel',
      label: 'Duel',
      headline: `n${node} starts an election while n${rival.id} is still taking over.`,
      sentences: [
        `Ballots ${own} and ${formatBallot(rival.node.ballot)} now compete, and a node that promises ${formatBallot(winner)} rejects the other.`,
        'A duel delays progress, but cannot make two values chosen.',
      ],
      nodes: [node, rival.id],
    };
  }
  const isTimeout = (why === 'timeout' || why === 'retry') && !afterPreVote;
  return {
    ...step,
    kind: 'timeout',
    label: isTimeout ? 'Timeout' : 'Election',
    headline: `n${node} ${isTimeout ? 'times out and starts' : 'starts'} an election.`,
    sentences: [
      `n${node} ${trigger}.`,
      `It picks ballot ${own} (round ${ballot.round}, node n${node}), higher than any ballot that it has seen.`,
    ],
  };
}

/** The Prepare leaves after the candidate's fsync, in an event in which the node reports nothing. */
export function findPrepareStep({ record, memory }: Context): StepContent | null {
  const first = record.sent.find((f) => f.message.type === 'Prepare')?.message;
  if (first?.type !== 'Prepare' || !memory.wasExpected(`prepare ${formatBallot(first.ballot)}`)) return null;
  const prepares = onePerLink(record.sent.filter((f) => f.message === first));
  const ballot = formatBallot(first.ballot);
  const node = record.actor;
  return {
    kind: 'election-request',
    label: 'Prepare',
    headline: `n${node} sends Prepare to ${formatNodeNames(prepares.map((f) => f.to))}.`,
    sentences: [
      `This is Phase 1: n${node} asks each node to promise to reject ballots below ${ballot}.`,
      `Each promise must also report the node’s votes from slot ${first.firstSlot} on.`,
    ],
    nodes: [node],
    messages: prepares.map((f) => toStepMessage(f, 'sent', `ballot ${ballot}`)),
    captions: { [node]: `ballot ${ballot}` },
    rule: makeRule(
      ['D1', 'A1', 'A2'],
      ran('candidate: send Prepare(ballot, first open slot) to all', `Prepare(${ballot}, ${first.firstSlot})`),
      ranIf(false, 'acceptor, on Prepare(b, s):'),
      ranIf(false, '  if b ≥ promised: promised = b; fsync; send Promise(votes from s on)'),
      ranIf(false, '  otherwise: send Reject'),
    ),
  };
}

function describeStepDown(c: Context, { ballot, seen, was, why }: PaxosDecisionOfKind<'step-down'>): StepContent | null {
  const { record, memory } = c;
  const node = record.actor;
  if (why === 'transfer' || (was === 'candidate' && !memory.wasExpected(`outcome ${node}`))) return null;
  const headline = was === 'leader' ? `n${node} steps down as leader.` : `n${node} abandons its election.`;
  if (why === 'overtaken' || why === 'cannot-learn') return stepFromNarration(c, { kind: 'step-down', label: 'Step down', headline });
  const isOutranked = why === 'higher-ballot';
  const trigger = record.happening.kind === 'deliver' ? onePerLink([record.happening.flight]) : [];
  return {
    kind: isOutranked ? 'step-down' : 'no-quorum',
    label: 'Step down',
    headline,
    sentences: isOutranked
      ? [
          `n${node} learns of ballot ${formatBallot(seen)}, which is higher than its own ${formatBallot(ballot)}.`,
          'It waits a random time before it tries again, which breaks a livelock.',
        ].slice(0, record.notes.some((n) => n.kind === 'back-off') ? 2 : 1)
      : [`No quorum has answered n${node} for two election timeouts, so it cannot get any value chosen.`],
    nodes: [node],
    messages: trigger.map((f) => toStepMessage(f, 'arrived', isOutranked ? `ballot ${formatBallot(seen)}` : '')),
    captions: { [node]: 'stepped down' },
    rule: makeRule(
      isOutranked ? ['L7', 'E2'] : ['E6'],
      ran('as leader or candidate:', `ballot ${formatBallot(ballot)}`),
      ranIf(isOutranked, '  on seeing a higher ballot: step down', `${formatBallot(seen)} > ${formatBallot(ballot)}`),
      ranIf(!isOutranked, '  if no quorum answers for two timeouts: step down'),
    ),
  };
}

function describeGivingUp({ record, world, memory }: Context): StepContent | null {
  const node = record.actor;
  if (!memory.wasExpected(`outcome ${node}`)) return null;
  const { ballot } = world.node(node).node;
  const promised = promisersOf({ record, world, memory }, node, ballot);
  return {
    kind: 'no-quorum',
    label: 'Election fails',
    headline: `The election of n${node} fails.`,
    sentences: [
      `Ballot ${formatBallot(ballot)} did not get promises from a quorum in time.`,
      `n${node} waits a random time before it tries a higher ballot.`,
    ],
    nodes: [node],
    captions: { ...Object.fromEntries(promised.map((n) => [n, `promised ${formatBallot(ballot)}`])), [node]: 'backs off' },
    rule: makeRule(
      ['E2'],
      ran('as candidate:', `ballot ${formatBallot(ballot)}`),
      ranIf(false, '  on promises from a quorum: lead'),
      ran('  on timeout: become a follower, and wait a random, growing time'),
    ),
  };
}

const promisersOf = ({ memory }: Context, candidate: NodeId, ballot: Ballot): NodeId[] =>
  memory
    .messages('arrived', ({ to, message: m }) => to === candidate && m.type === 'Promise' && sameBallot(m.ballot, ballot))
    .map((f) => f.from);
