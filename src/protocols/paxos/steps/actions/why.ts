// Answers "Why?" in a run for one value or with rule code. The causes are claims of its steps.
import type { NodeId } from '../../../../base/index.ts';
import {
  isSameCommand,
  compareBallots,
  ONE_VALUE_SLOT,
  oneValueRoleOf,
  sameBallot,
  sameEntry,
  type Ballot,
  type Vote,
} from '../../../../consensus/index.ts';
import type { Claim, ClaimFields } from '../../../../core/claims/claim.ts';
import type { MessageRef } from '../../../../core/claims/parts.ts';
import type { NodeCall } from '../../../../core/claims/rule-code-claims.ts';
import { commandsOf } from '../../../../core/steps/step-context.ts';
import type { WhyQuestion } from '../../../../core/steps/why/answer-why.ts';
import {
  answerVocabularyOf,
  findNodeStopCause,
  lastCauseIn,
  recentSteps,
  type Findings,
  type Inquiry,
} from '../../../../core/steps/why/inquiry.ts';
import { asPaxosWorld } from '../../simulation/paxos-world.ts';
import { actionsOf, isAnswer, type Action, type ActionType } from './action.ts';
import { isNeutralIn } from './neutral-claims.ts';
import {
  acceptorsOf,
  chosenVoteOf,
  claimDecisions,
  claimFinalOutcome,
  claimHeldMessages,
  claimAtLatestEvent,
  claimOutcome,
  claimProgress,
  claimProposerState,
  claimUnreachableQuorum,
  hasVolatileState,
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
  const steps = [...inquiry.steps.between(choice, choice), ...recentSteps(inquiry, 'whole')];
  return filters.map((matches) => lastCauseIn(steps, matches));
}

/** Matches the claims that have such an action. */
const withAction =
  (type: ActionType, matches: (action: Action) => boolean = () => true): ClaimFilter =>
  (c) =>
    actionsOf(c).some((action) => action.type === type && matches(action));

function lostMessagesOf(c: Claim): readonly MessageRef[] {
  if (c.kind === 'messages-lost') return c.losses.map(({ message }) => message);
  return c.kind === 'dropped' ? c.messages : c.kind === 'message-lost' ? [c.message] : [];
}

const isForVote = ({ ballot, entries }: Action, vote: Vote): boolean =>
  sameBallot(ballot, vote.ballot) && entries.some(({ entry }) => sameEntry(entry, vote.entry));

const selectionOf = (vote: Vote): ClaimFilter => withAction('propose', (a) => isForVote(a, vote));

const obstaclesOf = (ballot: Ballot): ClaimFilter[] => [
  withAction('reject', (a) => sameBallot(a.ballot, ballot)),
  (c) => lostMessagesOf(c).some((message) => sameBallot(message.ballot!, ballot)),
];

function acceptorHistoryOf({ node, promised, vote }: ClaimFields['acceptor-state']): ClaimFilter[] {
  const isOwnPromise = (a: Action): boolean => a.node === node && promised !== null && sameBallot(a.ballot, promised);
  const isAfterVote = (ballot: Ballot): boolean => vote === null || compareBallots(ballot, vote.ballot) > 0;
  return [
    withAction('promise', isOwnPromise),
    withAction('start', isOwnPromise),
    withAction('reject', (a) => a.node === node && isAfterVote(a.ballot)),
    (c) => lostMessagesOf(c).some((m) => m.to === node && m.type === 'Accept' && isAfterVote(m.ballot!)),
    ...(vote === null ? [] : [selectionOf(vote), withAction('vote', (a) => a.node === node && isForVote(a, vote))]),
  ];
}

export function explainNode(inquiry: Inquiry, id: NodeId): Findings {
  const run = runStateOf(inquiry);
  const simNode = run.world.node(id);
  const { node, status } = simNode;
  const role = oneValueRoleOf(run.world.config, id);
  const claims: Claim[] = [claimAtLatestEvent(run, 'node-status', { node: id, role, status })];
  const filters: ClaimFilter[] = [];
  if (role === 'acceptor') {
    const acceptor = readAcceptor(simNode);
    claims.push(claimAtLatestEvent(run, 'acceptor-state', acceptor));
    filters.push(...acceptorHistoryOf(acceptor));
  }
  if (hasVolatileState(simNode)) {
    const { wanted, decision } = node.oneValue!;
    const entry = decision?.entry ?? null;
    claims.push(...claimProposerState(run, node));
    claims.push(claimAtLatestEvent(run, 'node-decision', { node: id, entry, isChosen: entry !== null && isChosenValue(run, entry) }));
    if (decision !== null) filters.push(withAction('learn', (a) => a.node === id));
    if (wanted !== null)
      for (const type of ['start', 'propose', 'abandon'] as const) filters.push(withAction(type, (a) => sameBallot(a.ballot, node.ballot)));
    if (wanted !== null && decision === null) {
      claims.push(...claimUnreachableQuorum(run, id), ...claimHeldMessages(run));
      filters.push(...obstaclesOf(node.ballot));
    }
  }
  return { claims, causes: [...findCauses(inquiry, filters), findNodeStopCause(inquiry, id)] };
}

export function explainValue(inquiry: Inquiry, id: NodeId | null): Findings {
  const run = runStateOf(inquiry);
  if (id === null) return explainOutcome(inquiry, run);
  if (oneValueRoleOf(run.world.config, id) !== 'acceptor') return explainNode(inquiry, id);
  const acceptor = readAcceptor(run.world.node(id));
  return {
    claims: [
      claimAtLatestEvent(run, 'acceptor-state', acceptor),
      acceptor.vote === null ? claimOutcome(run) : claimProgress(run, acceptor.vote),
    ],
    causes: [...findCauses(inquiry, acceptorHistoryOf(acceptor)), findNodeStopCause(inquiry, id)],
  };
}

function explainOutcome(inquiry: Inquiry, run: RunState): Findings {
  const chosen = chosenVoteOf(run);
  if (chosen !== null)
    return {
      claims: [claimFinalOutcome(run), ...claimDecisions(run)],
      causes: findCauses(inquiry, [selectionOf(chosen), withAction('choose')]),
    };
  const votes = acceptorsOf(run).flatMap((acceptor) => readAcceptor(acceptor).vote ?? []);
  const [latest] = votes.sort((a, b) => compareBallots(b.ballot, a.ballot));
  const filters: ClaimFilter[] = latest === undefined ? [withAction('reject')] : [selectionOf(latest), ...obstaclesOf(latest.ballot)];
  return {
    claims: [latest === undefined ? claimOutcome(run) : claimProgress(run, latest), ...claimDecisions(run), ...claimHeldMessages(run)],
    causes: findCauses(inquiry, [...filters, withAction('start')]),
  };
}

/** Rule code can leave any state, so an answer also names the latest action of each of these types, and the latest answer of an acceptor. */
const CODE_CAUSES: Readonly<Record<WhyQuestion['kind'], readonly ActionType[]>> = {
  node: ['start', 'end-phase-1', 'abandon'],
  slot: ['propose', 'choose', 'learn'],
  client: ['propose', 'apply'],
};

function isActionAbout({ type, node, entries }: Action, question: WhyQuestion, { commands = [] }: Findings): boolean {
  if (question.kind === 'node') return node === question.node;
  if (question.kind === 'client') return commandsOf(entries).some((a) => commands.some((b) => b.isAsked && isSameCommand(a, b)));
  const concernsNode = type === 'propose' || type === 'choose' || question.node === null || node === question.node;
  return concernsNode && entries.some(({ slot }) => slot === question.slot);
}

const isCallAbout = ({ node, slot }: NodeCall, question: WhyQuestion): boolean =>
  question.kind === 'node' ? node === question.node : question.kind === 'slot' && slot === question.slot;

/** Removes from an answer what assumes the built-in rules, and adds what the code did. */
export function reviseFindings(inquiry: Inquiry, asked: WhyQuestion, findings: Findings): Findings {
  const { world, event } = inquiry.moment;
  const question = asked.kind === 'slot' && world.config.oneValue ? { ...asked, slot: ONE_VALUE_SLOT } : asked;
  const steps = recentSteps(inquiry, 'whole');
  const loaded = answerVocabularyOf(world.config);
  const claims = findings.claims.flatMap((claim): Claim | [] => {
    if (claim.kind === 'vote-count') return { kind: 'value-outcome', chosen: null, events: [event - 1] };
    return isNeutralIn(loaded, claim) ||
      (claim.kind === 'waiting' && (claim.wait.reason === 'rule-code' || world.node(claim.node).status !== 'up'))
      ? claim
      : [];
  });
  const isAbout = (action: Action): boolean => isActionAbout(action, question, findings);
  const filters: ClaimFilter[] = [
    (c) => actionsOf(c).some((action) => isAnswer(action) && isAbout(action)),
    ...CODE_CAUSES[question.kind].map((type) => withAction(type, isAbout)),
    (c) => c.kind === 'rule-broken' && isCallAbout(c, question),
    (c) => c.kind === 'rule-broken-again' && isCallAbout(c, question),
  ];
  const kept = findings.causes.filter((cause) => cause?.claims.every((c) => isNeutralIn(loaded, c) || actionsOf(c).length > 0));
  const causes = [...kept, ...filters.map((matches) => lastCauseIn(steps, matches))];
  // An answer and the choice that it causes can share a step.
  return {
    ...findings,
    claims,
    causes: causes.filter((cause) => cause !== undefined).sort((a, b) => a.claims[0]!.events[0]! - b.claims[0]!.events[0]!),
  };
}
