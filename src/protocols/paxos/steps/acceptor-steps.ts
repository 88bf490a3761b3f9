// Steps of an acceptor: a promise that shuts out another proposer, and the rejections that follow from it (rules A1 to A3).
import type { NodeId } from '../../../base/index.ts';
import { compareBallots, sameBallot, type Ballot } from '../../../consensus/index.ts';
import { isQuorum, makeTally, type Round } from '../../../core/claims/parts.ts';
import {
  claim,
  deliveredMessages,
  sentMessages,
  toMessageRef,
  type Claims,
  type NoteOfKind,
  type StepContext,
} from '../../../core/steps/step-context.ts';
import { electoratesOf, findHandledRequests } from '../../../core/steps/delays/waits.ts';
import { buildPromiseMessage } from '../algorithm/acceptor.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';
import { isForOpenElection } from '../../../core/steps/consensus/election-steps.ts';

type Context = StepContext<MultiPaxos>;

/** Says what the acting node promises and reports, if the event makes it promise another node's ballot. */
export function claimPromise(c: Context): Claims {
  const { happening, notes, actor } = c.record;
  if (happening.kind !== 'deliver' || happening.flight.message.type !== 'Prepare' || happening.flight.from === actor) return [];
  if (!notes.some((n) => n.kind === 'promise' && !sameBallot(n.ballot, n.previous))) return [];
  const { firstSlot, votes, chosenUpTo } = buildPromiseMessage(c.world.node(actor).node, happening.flight.message);
  return [claim(c, 'promise', { message: toMessageRef(happening.flight), firstSlot, votes, chosenUpTo })];
}

/** Returns the ballots that the acting node may still be asked to support, highest first. */
function listActiveBallots({ world, record }: Context): Ballot[] {
  const proposers = world.nodes.filter((n) => (n.status === 'up' || n.status === 'paused') && n.node.role !== 'follower');
  const requested = world
    .flights()
    .flatMap(({ to, fate, message: m }) =>
      to === record.actor && fate === 'arrive' && (m.type === 'Prepare' || m.type === 'Accept') ? [m.ballot] : [],
    );
  return [...proposers.map((n) => n.node.ballot), ...requested].sort((a, b) => compareBallots(b, a));
}

const isCampaignShown = ({ memory }: Context, ballot: Ballot): boolean =>
  memory.electionOf(ballot.node).shownBallots.some((shown) => sameBallot(shown, ballot));

/** The first promise of a ballot that shuts out another proposer gets a step. A proposer's own promise is part of its stepping down. */
export function explainPromise(c: Context, { ballot, previous }: NoteOfKind<MultiPaxos, 'promise'>): Claims {
  const node = c.record.actor;
  if (c.memory.roleBefore(node) !== undefined || !isCampaignShown(c, ballot)) return [];
  const excluded = listActiveBallots(c).find(
    (b) => b.node !== ballot.node && compareBallots(b, previous) >= 0 && compareBallots(b, ballot) < 0,
  );
  if (excluded === undefined) return [];
  const promise = claimPromise(c);
  if (promise.length === 0 || !c.memory.takeTopic({ kind: 'promise', ballot })) return [];
  const keepsPromises = !c.world.config.switches.includes('ignore-promise');
  return [...promise, ...(keepsPromises ? [claim(c, 'promise-excludes', { node, ballot: excluded })] : [])];
}

/** Says so if the acting node's rejection is the one that leaves the round without a quorum. */
function claimRoundRejected(c: Context, round: Round): Claims {
  // After a membership change, a former proposer's state no longer tells whose replies it needed.
  if (c.memory.configurations.some(({ slot }) => slot > 0) || !isCampaignShown(c, round.ballot)) return [];
  const electorates = electoratesOf(c, round);
  const hasRejected = (node: NodeId): boolean => {
    const requests = findHandledRequests(c, round, node);
    return requests.length > 0 && requests.every(({ fate }) => fate === 'refused');
  };
  const tally = makeTally(electorates, hasRejected);
  const hadQuorum = isQuorum(makeTally(electorates, (id) => id === c.record.actor || !tally.nodes.includes(id)));
  const hasQuorum = isQuorum(makeTally(electorates, (id) => !tally.nodes.includes(id)));
  const isNews = hadQuorum && !hasQuorum && c.memory.takeMilestone({ kind: 'round-rejected', ballot: round.ballot });
  return isNews ? [claim(c, 'round-rejected', { ...round, tally })] : [];
}

/** A ballot's first rejection in each phase gets a step, and so does the decisive one. An Accept can still be chosen after its leader has stepped down. */
export function explainRejection(c: Context, { what, ballot, promised, slot }: NoteOfKind<MultiPaxos, 'refuse'>): Claims {
  const [message] = deliveredMessages(c);
  if (message === undefined || (what !== 'Prepare' && what !== 'Accept') || compareBallots(promised, ballot) <= 0) return [];
  if (what === 'Prepare' && !isCampaignShown(c, ballot)) return [];
  const { from: candidate, to: node } = message;
  // A rejection changes nothing for an election that is over.
  if (what === 'Prepare' && !isForOpenElection(c) && !c.memory.changedDeliveries.has(message.id)) return [];
  const isFirst = c.memory.takeTopic({ kind: 'rejection', request: what, ballot });
  const outcome = claimRoundRejected(c, { node: candidate, ballot, slot: slot ?? null });
  if (!isFirst && outcome.length === 0) return [];
  const messages = sentMessages(c, (f) => f.to === candidate && f.message.type === 'Reject');
  if (what === 'Accept') return [claim(c, 'accept-refused', { message, promised, messages }), ...outcome];
  return [claim(c, 'vote-refused', { node, candidate, isPreVote: false, messages, reason: 'higher-ballot', ballot: promised }), ...outcome];
}
