// Claims about elections.
import { formatDuration, nodeName, phrase, byVocabulary, perNotation, type Micros, type NodeId, type Slot } from '../../base/index.ts';
import { formatBallot, type Ballot } from '../../consensus/index.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import {
  agree,
  captionEachNode,
  captionQuorum,
  describeShortfall,
  draw,
  nameBallot,
  nameMessage,
  nameQuorumBriefly,
  nodesAndVerb,
  inBallot,
  joinClauses,
  nameOtherBallot,
  type MessageRef,
  type Tally,
} from './parts.ts';
import { lasting, temporary, type ClaimRows } from './claim-row.ts';
import { TWO_LEADERS_EPISODE, STEP_DOWN_EPISODE, includesElection, episodeOfElection } from './episodes.ts';

export type ElectionTrigger = 'timeout' | 'retry' | 'request' | 'asked' | 'transfer' | 'elected' | 'pre-vote' | 'forced' | 'basic';

/** What the event is: the node's timer, an input that fires the timer (`forced`) or asks for an election, a client's request, or none of these. */
export type ElectionEventCause = 'timeout' | 'forced' | 'asked' | 'request' | null;

/** The end of a Raft log. An empty log has index 0 and term 0. */
export interface LogEnd {
  readonly index: Slot;
  readonly term: number;
}

/** The state of a voter for which it refuses. Within an election timeout, it has `heard` a leader or promised a candidate. */
export type VoteRefusal =
  | { readonly reason: 'leads' | 'heard' | 'lease' | 'not-member' }
  | { readonly reason: 'higher-ballot'; readonly ballot: Ballot }
  | { readonly reason: 'voted'; readonly votedFor: NodeId; readonly ballot: Ballot }
  | { readonly reason: 'log'; readonly own: LogEnd; readonly candidates: LogEnd };

interface LeaseKnowledge {
  /** Set if the reason is a lease. It is true if the node only assumes one, because it has restarted, and false if it has granted one. */
  readonly isLeaseAssumed?: boolean;
}

export interface ElectionClaims {
  /** The node starts a pre-vote. */
  'pre-vote': { node: NodeId; occasion: ElectionEventCause; messages: readonly MessageRef[] };
  /** The node sent requests for pre-votes in the claim's event, and has started no election since, before this one. */
  'pre-vote-before': { node: NodeId };
  /** The event handles this granted pre-vote, and its receiver starts an election. */
  'pre-vote-granted': { message: MessageRef };
  /** The node handles this message, and begins to take its sender for the leader. */
  follows: { message: MessageRef };
  /** In ballot leader election, a probe round ends in which the owner of `elected` has not reported a quorum. The node moves to `ballot`. */
  'ballot-raised': { node: NodeId; ballot: Ballot; elected: Ballot };
  /** The node starts an election. The trigger is `forced` if an input fires its timer, and `basic` for a request in Basic Paxos mode. */
  campaign: { node: NodeId; ballot: Ballot; trigger: ElectionTrigger };
  /** The node has an occasion to start an election, and starts none. The reason is null unless it is one of these. */
  'no-campaign': {
    node: NodeId;
    occasion: ElectionEventCause;
    reason: 'leader' | 'not-member' | 'witness' | 'lease' | null;
  } & LeaseKnowledge;
  /** These nodes are up, and are candidates with these ballots. For each, a quorum has supported it or has not refused it yet. */
  rival: { rivals: readonly { readonly node: NodeId; readonly ballot: Ballot }[] };
  /** The candidate sends these requests. A Prepare covers `firstSlot` and all later slots. A RequestVote reports `logEnd`. */
  'election-request': { node: NodeId; ballot: Ballot; messages: readonly MessageRef[]; firstSlot?: Slot; logEnd?: LogEnd };
  /** The node refuses the candidate's request, which it handles in this event. */
  'vote-refused': { node: NodeId; candidate: NodeId; isPreVote: boolean; messages: readonly MessageRef[] } & VoteRefusal & LeaseKnowledge;
  /** No node that is up leads or is a candidate. */
  'no-leader-now': { node: NodeId };
  /** No node that is up has the role of leader. */
  leaderless: object;
  /** A candidate in `ballot` handles a promise for an earlier ballot, and ignores it or, by a rule switch, counts it. */
  'old-promise': { message: MessageRef; ballot: Ballot; isCounted: boolean };
  /** The candidate's timer ends its election. It had counted the replies of `tally`, which are no quorum. */
  'election-failed': { node: NodeId; ballot: Ballot; tally: Tally };
  /**
   * These servers have voted for these candidates in the term, and no candidate can get a majority, even with all the remaining votes
   * of servers other than those that are `down`.
   */
  'split-vote': {
    ballot: Ballot;
    down: readonly NodeId[];
    candidates: readonly { readonly node: NodeId; readonly voters: readonly NodeId[] }[];
  };
  /**
   * The node becomes the leader, having counted the replies of `tally`, which is empty if they are no quorum. `late` are replies that are still in flight.
   * Unless `countsOldPromise`, all counted replies are for this ballot.
   */
  elected: {
    leader: NodeId;
    ballot: Ballot;
    tally: Tally;
    countsOldPromise: boolean;
    replies: readonly MessageRef[];
    late: readonly MessageRef[];
  };
  /** The node leaves its role. `seen` is the higher ballot of which it has learned. */
  'step-down': {
    node: NodeId;
    was: 'leader' | 'candidate';
    ballot: Ballot;
    why: 'higher-ballot' | 'no-quorum' | 'overtaken' | 'cannot-learn';
    seen: Ballot | null;
    messages: readonly MessageRef[];
  };
  /**
   * The leader steps down for the node's ballot, although it reaches a quorum and no other node leads in a higher ballot. In the claim's
   * first event, the node started an election above the leader's ballot, while the link from the leader was cut.
   */
  disrupted: { node: NodeId; leader: NodeId };
  /** The leader steps down in this event because of the setting `check-quorum`, under which it waits this long for a quorum's replies. */
  'check-quorum': { node: NodeId; micros: Micros };
  /** The node has resumed from a pause at this instant, in the claim's first event. */
  'just-resumed': { node: NodeId };
  /** The node reaches the members of `tally` for a write, in the sense of `reach`, and they are a quorum. */
  reconnected: { node: NodeId; tally: Tally };
  /** This request of the election that the event wins, or this reply if `isReply`, did not arrive. That member's reply to a later request was counted. */
  'asked-again': { message: MessageRef; isReply?: true };
  /** A lease refused the node an election in the claim's first event, and the node now starts an election or a pre-vote. */
  'lease-over': { node: NodeId };
  /** The node gives up its ballot in Basic Paxos mode. */
  abdicate: { node: NodeId; ballot: Ballot };
  /** Both nodes are up or paused and have the role of leader. */
  'two-leaders': { leader: NodeId; ballot: Ballot; old: NodeId; oldBallot: Ballot };
  /** `node` has the role of leader, and `leader`, which is up, leads in this higher ballot. */
  outranked: { node: NodeId; leader: NodeId; ballot: Ballot };
  /**
   * The members in `tally` have promised, or moved to, a ballot above that of `old`. The other members are no quorum for a proposal.
   * `isSafe` only in a safe run.
   */
  fenced: { old: NodeId; tally: Tally; isSafe: boolean };
  /** A Raft server votes for `candidate`, although it has voted for `earlier` in this term. */
  'second-vote': { node: NodeId; candidate: NodeId; earlier: NodeId; ballot: Ballot };
  /** A Raft server votes for a candidate whose log is less up to date than its own. */
  'vote-for-old-log': { node: NodeId; candidate: NodeId; own: LogEnd; candidates: LogEnd };
  /** A restarted Raft server is in the term in which it voted for `candidate`, and has no vote. */
  'vote-forgotten': { node: NodeId; candidate: NodeId; ballot: Ballot };
}

const triggers = perNotation((): Readonly<Record<ElectionTrigger, string>> => ({
  timeout: 'times out and starts',
  retry: 'tries again and starts',
  request: 'has a command and no leader, so it starts',
  asked: 'is told to start',
  transfer: 'gets a request to take over, and starts',
  elected: `has the highest ${phrase('ballot')} of the nodes that answer its probes and reach a quorum, so it starts`,
  'pre-vote': 'wins its pre-vote and starts',
  forced: 'has its election timer fired manually, and starts',
  basic: 'has a command to propose, so it starts',
}));

const OCCASIONS = {
  timeout: 'times out',
  forced: 'has its election timer fired manually',
  asked: 'is told to start an election',
  request: 'has a command and no leader',
} as const;

const NO_CAMPAIGN_REASONS = {
  leader: 'it is already the leader',
  'not-member': 'it is not a member',
  witness: 'it is a witness',
} as const;

const describeLease = ({ isLeaseAssumed }: LeaseKnowledge): string =>
  isLeaseAssumed === true ? 'it may have granted a lease before its restart' : 'it has granted a lease that has not expired';

const stepDownReasons = perNotation(() => ({
  'no-quorum': 'it has not heard from enough nodes in time',
  overtaken: `another ${phrase('ballot:attempt')} has chosen a slot that it needs`,
  'cannot-learn': 'it cannot get the chosen entries that it lacks',
  'higher-ballot': 'it is outranked',
}));

const nameLogEnd = ({ index, term }: LogEnd, hidesTerm = false): string =>
  index === 0 ? 'is empty' : `ends at index ${index}${hidesTerm ? '' : ` in term ${term}`}`;
const nameCandidate = (voter: NodeId, candidate: NodeId): string => (candidate === voter ? 'itself' : nodeName(candidate));

export const ELECTION_CLAIMS = {
  'pre-vote': lasting('event', 'built-in', ({ node, occasion, messages }) => ({
    label: 'Pre-vote',
    episode: episodeOfElection,
    text: `${nodeName(node)} ${occasion === null ? '' : `${OCCASIONS[occasion]}, and `}asks for pre-votes.`,
    nodes: [node],
    messages: draw(messages, 'sent'),
    captions: { [node]: 'asks first' },
  })),
  'pre-vote-before': lasting('reason', 'built-in', ({ node }) => ({
    text: `${nodeName(node)} had started another pre-vote in the meantime.`,
  })),
  'pre-vote-granted': lasting('reason', 'built-in', ({ message }) => ({
    text: `The pre-vote of ${nodeName(message.from)} completes its quorum, so the refusal does not matter.`,
    messages: draw([message], 'arrived'),
  })),
  follows: lasting('event', 'built-in', ({ message }) => ({
    label: 'Follow',
    text: `${nodeName(message.to)} handles the ${message.type} of ${nodeName(message.from)}, and now follows ${nodeName(message.from)}.`,
    nodes: [message.to],
    messages: draw([message], 'arrived'),
  })),
  'ballot-raised': lasting('event', 'built-in', ({ node, ballot, elected }, t) => ({
    label: 'Probe',
    text: [
      `The elected node, ${nodeName(elected.node)}, has not told ${nodeName(node)} in this probe round that it reaches a quorum, so ${nodeName(node)} moves to ${nameOtherBallot('higher', ballot, t)}.`,
      `Each node answers a probe only with its own ${t.ballot.singular}, so a node that cannot reach ${nodeName(node)} does not try to outbid it.`,
    ],
    nodes: [node],
  })),
  campaign: lasting('event', 'built-in', ({ node, ballot, trigger }, t) => ({
    label: trigger === 'timeout' || trigger === 'retry' ? 'Timeout' : 'Election',
    episode: episodeOfElection,
    text: `${nodeName(node)} ${triggers()[trigger]} an election ${inBallot(ballot, t)}.`,
    nodes: [node],
  })),
  'no-campaign': lasting('event', 'built-in', ({ node, occasion, reason, ...lease }) => ({
    label: reason === 'lease' ? 'Lease' : 'No election',
    text: `${nodeName(node)} ${occasion === null ? '' : `${OCCASIONS[occasion]}, but `}${occasion === 'asked' ? 'does not' : 'starts no election'}${reason === null ? '' : `, because ${reason === 'lease' ? describeLease(lease) : NO_CAMPAIGN_REASONS[reason]}`}.`,
    nodes: [node],
  })),
  rival: lasting('reason', 'built-in', ({ rivals }, t) => ({
    text:
      rivals.length === 1
        ? `${nodeName(rivals[0]!.node)} is also a candidate, ${inBallot(rivals[0]!.ballot, t)}.`
        : `${formatNodeNames(rivals.map((r) => r.node))} are also candidates.`,
    nodes: rivals.map((r) => r.node),
  })),
  'election-request': lasting('event', 'built-in', ({ node, messages, firstSlot, logEnd }, t) => ({
    label: messages[0]!.type,
    text:
      `${nodeName(node)} sends ${messages[0]!.type} to ${formatNodeNames(messages.map((m) => m.to))}` +
      (logEnd === undefined
        ? `, for ${t.slot.singular} ${firstSlot!} and all later slots.`
        : `, and reports that its log ${nameLogEnd(logEnd, t.hidesBallots)}.`),
    nodes: [node],
    messages: draw(messages, 'sent'),
  })),
  'vote-refused': lasting('event', 'built-in', (claim, t) => {
    const { node, candidate } = claim;
    const refuses = `${nodeName(node)} ${claim.isPreVote ? 'says no to the pre-vote of' : t.rejectsCandidate} ${nodeName(candidate)}`;
    const shown = { label: 'Refused', nodes: [node, candidate], messages: draw(claim.messages, 'sent') };
    if (claim.reason === 'higher-ballot')
      return { ...shown, text: `${refuses}, because it has ${t.describePromiseMade(nameBallot(claim.ballot, t))}.` };
    if (claim.reason === 'voted')
      return {
        ...shown,
        text: `${refuses}, because it has voted for ${nameCandidate(node, claim.votedFor)} ${inBallot(claim.ballot, t)}.`,
      };
    if (claim.reason === 'log')
      return {
        ...shown,
        text: [
          `${refuses}, after comparing their logs.`,
          `Its own log ${nameLogEnd(claim.own)}, and that of ${nodeName(candidate)} ${nameLogEnd(claim.candidates)}.`,
        ],
        slots: [claim.own.index],
      };
    const reason = {
      leads: 'it is the leader',
      heard: `it has heard from ${t.electionBlockerPhrase} within its election timeout`,
      lease: describeLease(claim),
      'not-member': `${nodeName(candidate)} is not a member`,
    }[claim.reason];
    return { ...shown, text: `${refuses}, because ${reason}.` };
  }),
  'no-leader-now': temporary(
    'reason',
    'built-in',
    (_claim, now) => now.nodes.map(now.role),
    ({ node }) => ({ text: `In fact no running node leads any more, but ${nodeName(node)} cannot know that.` }),
  ),
  leaderless: lasting('reason', 'neutral', () => ({ text: 'No running node is a leader.' })),
  'old-promise': lasting('event', 'built-in', ({ message, ballot, isCounted }, t) => ({
    label: 'Old promise',
    text: [
      `${nodeName(message.to)} ${isCounted ? 'counts' : 'ignores'} a promise from ${nodeName(message.from)} for its earlier ${t.hidesBallots ? t.ballot.singular : nameBallot(message.ballot!, t)}.`,
      `That promise says nothing about ${phrase('votes:short')} that ${nodeName(message.from)} has ${byVocabulary('cast', 'accepted')} since, which ${phrase('ballot:attempt')} ${formatBallot(ballot)} must know.`,
    ],
    nodes: [message.to],
    messages: draw([message], 'arrived'),
  })),
  'election-failed': lasting('major', 'built-in', ({ node, tally }, t) => ({
    label: 'Election fails',
    text: `The election of ${nodeName(node)} times out with ${describeShortfall(tally, t.promise.plural)}.`,
    nodes: [node],
    captions: { ...captionEachNode(tally.nodes, `${t.promise.singular} counted`), [node]: 'election failed' },
  })),
  'split-vote': temporary(
    'major',
    'built-in',
    (_claim, now) => now.nodes.map(now.writtenRecords),
    ({ ballot, down, candidates }, t) => ({
      label: 'Split vote',
      text: [
        `The vote splits ${candidates.map((c) => c.voters.length).join(' to ')}, so ${down.length === 0 ? `${nameBallot(ballot, t)} has no leader` : `no candidate can win ${nameBallot(ballot, t)} while ${nodesAndVerb(down, 'is', 'are')} down`}.`,
        `${joinClauses(candidates.map((c) => `${nodeName(c.node)} has the ${agree(c.voters, 'vote', 'votes')} of ${formatNodeNames(c.voters)}`))}.`,
      ],
      nodes: candidates.map((c) => c.node),
      captions: Object.fromEntries(candidates.flatMap((c) => c.voters.map((v) => [v, `voted for ${nodeName(c.node)}`]))),
    }),
  ),
  elected: lasting('election', 'built-in', ({ leader, ballot, tally, countsOldPromise, replies, late }, t) =>
    tally.nodes.length === 0
      ? { label: 'No Phase 1', text: `${nodeName(leader)} leads ${inBallot(ballot, t)} without promises from a quorum.`, nodes: [leader] }
      : {
          label: replies[0]?.type ?? 'Elected',
          text: [
            `${nodeName(leader)} has ${t.promise.plural} from ${nameQuorumBriefly(tally.electorates)}, and becomes the leader.`,
            `${formatNodeNames(tally.nodes)} ${t.describeElectionSupport(nodeName(leader), `${nameBallot(ballot, t)}${countsOldPromise ? ' or an earlier one' : ''}`)}.`,
          ],
          nodes: [leader],
          messages: [...draw(replies, 'arrived'), ...draw(late, 'late')],
          captions: { [leader]: captionQuorum(tally) },
        },
  ),
  'step-down': lasting('major', 'built-in', ({ node, was, why, seen, messages }, t) => ({
    label: 'Step down',
    episode: (current) => (was === 'leader' && !includesElection(current) ? STEP_DOWN_EPISODE : current),
    text: `${nodeName(node)} ${was === 'leader' ? 'steps down as leader' : 'abandons its election'}, because ${seen === null ? stepDownReasons()[why] : `it learns of ${nameOtherBallot('higher', seen, t)}${messages.length === 0 ? '' : ` from the ${messages[0]!.type} of ${nodeName(messages[0]!.from)}`}`}.`,
    nodes: [node],
    messages: draw(messages, 'arrived'),
    captions: { [node]: 'stepped down' },
  })),
  disrupted: lasting('reason', 'built-in', ({ node, leader }, t) => ({
    text: `${nodeName(node)} raised its ${t.ballot.singular} while it was cut off, and now deposes ${nodeName(leader)}, which can still reach enough nodes.`,
    nodes: [node],
  })),
  'check-quorum': lasting('reason', 'built-in', ({ node, micros }, t) => ({
    text: `The setting check-quorum makes a leader step down after ${formatDuration(micros)} without replies from a quorum. With it off, ${nodeName(node)} would lead until it learns of a higher ${t.ballot.singular}.`,
  })),
  'just-resumed': lasting('reason', 'built-in', ({ node }) => ({
    text: `${nodeName(node)} sent and handled nothing during its pause, and its timer was overdue when it resumed.`,
  })),
  reconnected: lasting('reason', 'built-in', ({ node }) => ({
    text: `${nodeName(node)} can reach enough nodes at this moment, but has not heard from them yet.`,
  })),
  'asked-again': lasting('reason', 'built-in', ({ message, isReply }) => ({
    text: `${nodeName(isReply ? message.to : message.from)} had to ask again, because ${nameMessage(message)} was lost.`,
  })),
  'lease-over': lasting('reason', 'built-in', ({ node }) => ({ text: `The lease that held ${nodeName(node)} back has ended.` })),
  abdicate: lasting('event', 'built-in', ({ node, ballot }, t) => ({
    label: 'Done',
    text: `${nodeName(node)} gives up ${nameBallot(ballot, t)}, because Basic Paxos has no stable leader.`,
    nodes: [node],
  })),
  'two-leaders': lasting('event', 'built-in', ({ leader, ballot, old, oldBallot }, t) => ({
    label: 'Two leaders',
    episode: TWO_LEADERS_EPISODE,
    text: `There are two leaders: ${nodeName(old)} ${inBallot(oldBallot, t)}, and ${nodeName(leader)} ${inBallot(ballot, t)}.`,
    nodes: [leader, old],
  })),
  outranked: temporary(
    'reason',
    'built-in',
    ({ node, leader }, now) => [now.role(node), now.role(leader)],
    ({ node, leader, ballot }, t) => ({
      text: `${nodeName(node)} does not know that ${nodeName(leader)} leads ${t.ballotPreposition} ${nameOtherBallot('higher', ballot, t)}.`,
    }),
  ),
  fenced: temporary(
    'reason',
    'built-in',
    ({ old }, now) => [now.role(old), now.nodes.map(now.promise)],
    ({ old, tally, isSafe }, t) => ({
      text: `${isSafe ? 'That is safe: ' : ''}${nodesAndVerb(tally.nodes, 'has', 'have')} ${t.describePromiseMade(`a higher ${t.ballot.singular}${isSafe ? '' : ` than that of ${nodeName(old)}, which has not stepped down`}`)}${isSafe ? `, and without ${agree(tally.nodes, 'it', 'them')} ${nodeName(old)} cannot get a new entry ${t.choose.participle}` : ''}.`,
      captions: captionEachNode(tally.nodes, isSafe ? `rejects ${nodeName(old)}` : `higher ${t.ballot.singular}`),
    }),
  ),
  'second-vote': lasting('event', 'built-in', ({ node, candidate, earlier, ballot }, t) => ({
    label: 'Second vote',
    text: [
      `${nodeName(node)} votes for ${nodeName(candidate)}, although it has voted for ${nameCandidate(node, earlier)} ${inBallot(ballot, t)}.`,
      'Two majorities can now both count this server, so the term can have two leaders.',
    ],
    nodes: [node, candidate],
    captions: { [node]: `votes for ${nodeName(candidate)}` },
  })),
  'vote-for-old-log': lasting('event', 'built-in', ({ node, candidate, own, candidates }) => ({
    label: 'Unsafe vote',
    text: [
      `${nodeName(node)} votes for ${nodeName(candidate)}, although its own log is more up to date.`,
      `Its own log ${nameLogEnd(own)}, and that of ${nodeName(candidate)} ${nameLogEnd(candidates)}.`,
    ],
    nodes: [node, candidate],
    slots: [own.index],
    captions: { [node]: `votes for ${nodeName(candidate)}` },
  })),
  'vote-forgotten': lasting('event', 'built-in', ({ node, candidate, ballot }, t) => ({
    label: 'Vote lost',
    text: `${nodeName(node)} has forgotten that it voted for ${nameCandidate(node, candidate)}, so it can vote again ${inBallot(ballot, t)}.`,
    captions: { [node]: 'vote lost' },
  })),
} satisfies ClaimRows<ElectionClaims>;
