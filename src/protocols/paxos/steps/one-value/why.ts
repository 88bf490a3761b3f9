// Answers "Why?" in a run for one value. The causes are claims of its steps.
import type { NodeId } from '../../../../base/index.ts';
import {
  compareBallots,
  ONE_VALUE_SLOT,
  oneValueRoleOf,
  sameBallot,
  sameEntry,
  type Ballot,
  type Vote,
} from '../../../../consensus/index.ts';
import type { Claim, ClaimFields } from '../../../../core/claims/claim.ts';
import { findStop, lastCauseIn, recentSteps, type Findings, type Inquiry } from '../../../../core/steps/why/inquiry.ts';
import { asPaxosWorld } from '../../simulation/paxos-world.ts';
import {
  acceptorsOf,
  chosenVoteOf,
  claimDecisions,
  claimFinalOutcome,
  claimHeldMessages,
  claimNow,
  claimOutcome,
  claimProgress,
  claimProposerState,
  claimUnreachableQuorum,
  hasMemory,
  isChosenValue,
  readAcceptor,
  type RunState,
} from './state-claims.ts';

type ClaimFilter = (claim: Claim) => boolean;

const runStateOf = ({ moment, source }: Inquiry): RunState => ({
  world: asPaxosWorld(moment.world),
  checks: moment.checks,
  journal: source.journal,
});

/** Returns the latest claim that each filter matches, from the recent steps and the step that chose the value. */
function findCauses(inquiry: Inquiry, filters: readonly ClaimFilter[]): Findings['causes'] {
  const choice = (inquiry.moment.checks.chosen(ONE_VALUE_SLOT)?.event ?? -1) + 1;
  const steps = [...inquiry.steps.between(choice, choice), ...recentSteps(inquiry, 'all')];
  return filters.map((matches) => lastCauseIn(steps, matches));
}

const isSameVote = (a: Vote, b: Vote): boolean => sameBallot(a.ballot, b.ballot) && sameEntry(a.entry, b.entry);

const selectionOf =
  (vote: Vote): ClaimFilter =>
  (c) =>
    c.kind === 'value-selected' && isSameVote(c, vote);

const obstaclesOf = (ballot: Ballot): ClaimFilter[] => [
  (c) => c.kind === 'requests-rejected' && sameBallot(c.ballot, ballot),
  (c) => c.kind === 'messages-lost' && c.losses.some(({ message }) => sameBallot(message.ballot!, ballot)),
];

function acceptorHistoryOf({ node, promised, vote }: ClaimFields['acceptor-state']): ClaimFilter[] {
  const isPromised = (ballot: Ballot): boolean => promised !== null && sameBallot(ballot, promised);
  const isAfterVote = (ballot: Ballot): boolean => vote === null || compareBallots(ballot, vote.ballot) > 0;
  return [
    (c) => c.kind === 'promises-made' && isPromised(c.ballot) && c.reports.some((report) => report.node === node),
    (c) => c.kind === 'attempt' && c.node === node && isPromised(c.ballot),
    (c) => c.kind === 'requests-rejected' && isAfterVote(c.ballot) && c.rejections.some(({ message }) => message.to === node),
    (c) => c.kind === 'messages-lost' && c.losses.some(({ message: m }) => m.to === node && m.type === 'Accept' && isAfterVote(m.ballot!)),
    ...(vote === null ? [] : [selectionOf(vote)]),
    (c) => c.kind === 'votes-cast' && vote !== null && isSameVote(c, vote) && c.nodes.includes(node),
  ];
}

export function explainNode(inquiry: Inquiry, id: NodeId): Findings {
  const run = runStateOf(inquiry);
  const simNode = run.world.node(id);
  const { node, status } = simNode;
  const role = oneValueRoleOf(run.world.config, id);
  const claims = [claimNow(run, 'node-status', { node: id, role, status })];
  const filters: ClaimFilter[] = [];
  if (role === 'acceptor') {
    const acceptor = readAcceptor(simNode);
    claims.push(claimNow(run, 'acceptor-state', acceptor));
    filters.push(...acceptorHistoryOf(acceptor));
  }
  if (hasMemory(simNode)) {
    const { wanted, decision } = node.oneValue!;
    const entry = decision?.entry ?? null;
    claims.push(...claimProposerState(run, node));
    claims.push(claimNow(run, 'node-decision', { node: id, entry, isChosen: entry !== null && isChosenValue(run, entry) }));
    if (decision !== null) filters.push((c) => c.kind === 'decision-learned' && c.learners.some((learner) => learner.node === id));
    if (wanted !== null)
      for (const kind of ['attempt', 'value-selected', 'attempt-ended'] as const)
        filters.push((c) => c.kind === kind && sameBallot(c.ballot, node.ballot));
    if (wanted !== null && decision === null) {
      claims.push(...claimUnreachableQuorum(run, id), ...claimHeldMessages(run));
      filters.push(...obstaclesOf(node.ballot));
    }
  }
  return { claims, causes: [...findCauses(inquiry, filters), findStop(inquiry, id)] };
}

export function explainValue(inquiry: Inquiry, id: NodeId | null): Findings {
  const run = runStateOf(inquiry);
  if (id === null) return explainOutcome(inquiry, run);
  if (oneValueRoleOf(run.world.config, id) !== 'acceptor') return explainNode(inquiry, id);
  const acceptor = readAcceptor(run.world.node(id));
  return {
    claims: [claimNow(run, 'acceptor-state', acceptor), acceptor.vote === null ? claimOutcome(run) : claimProgress(run, acceptor.vote)],
    causes: [...findCauses(inquiry, acceptorHistoryOf(acceptor)), findStop(inquiry, id)],
  };
}

function explainOutcome(inquiry: Inquiry, run: RunState): Findings {
  const chosen = chosenVoteOf(run);
  if (chosen !== null)
    return {
      claims: [claimFinalOutcome(run), ...claimDecisions(run)],
      causes: findCauses(inquiry, [selectionOf(chosen), (c) => c.kind === 'value-chosen']),
    };
  const votes = acceptorsOf(run).flatMap((acceptor) => readAcceptor(acceptor).vote ?? []);
  const [latest] = votes.sort((a, b) => compareBallots(b.ballot, a.ballot));
  const filters: ClaimFilter[] =
    latest === undefined ? [(c) => c.kind === 'requests-rejected'] : [selectionOf(latest), ...obstaclesOf(latest.ballot)];
  return {
    claims: [latest === undefined ? claimOutcome(run) : claimProgress(run, latest), ...claimDecisions(run), ...claimHeldMessages(run)],
    causes: findCauses(inquiry, [...filters, (c) => c.kind === 'attempt']),
  };
}
