// General statements. Each is a claim too: it may appear only where its condition holds, and only once in a stretch of a run.
// The story's captions use the same sentences, so they need the story's plain words.
// A "safe run" has no rule switch, replies only after syncs, and quorums that intersect.
import { formatBallot, type Ballot } from '../../consensus/index.ts';
import type { Vocabulary } from './parts.ts';
import { nodeName, phrase, byVocabulary, articleAOr, explainSingleNumberBallots } from '../../base/index.ts';

const describeBallotParts = (): string =>
  explainSingleNumberBallots() ?? `${articleAOr('Each')} ${phrase('ballot')} is a round and a node.`;

/** Says how to read this ballot. */
export const explainBallot = (ballot: Ballot): string =>
  explainSingleNumberBallots() ??
  `${articleAOr('Each')} ${phrase('ballot:attempt')} is one attempt: ${formatBallot(ballot)} is round ${ballot.round}, by ${nodeName(ballot.node)}.`;

const nameProposer = (t: Vocabulary): string => (t.oneValue ? 'proposer' : 'leader');

export const explainPrepare = (t: Vocabulary): string =>
  `Prepare asks each node for a promise to reject all lower ${t.ballot.plural} from now on.`;

export const IDEAS = {
  /** The run is in Basic Paxos mode. */
  basic: () => `This run uses Basic Paxos: it has no stable leader, so a node needs a new ${phrase('ballot')} for each new command.`,
  /** A request makes a node start a pre-vote or an election, in lazy mode. */
  lazy: () => 'In lazy mode, a timeout alone starts no election.',
  /** A leader proposes or resends an entry, in a run with thrifty quorums. */
  thrifty: () => `${articleAOr('The')} thrifty leader asks only a quorum at first, and the other members if a reply is late.`,
  /** A standing loss of heartbeats begins. */
  'no-heartbeats': () => `${articleAOr('Any')} follower that hears nothing from the leader times out, even if the leader is running.`,
  /** A node crashes, and cannot lose synced records. */
  crash: () => `${articleAOr('Any')} crash erases a node’s memory, but not what fsync has written to its disk.`,
  /** The leader crashes or is paused, and other nodes run, outside Basic Paxos mode. */
  'silent-leader': () => 'The other nodes notice only when its heartbeats stop.',
  /** Only heartbeats or their replies were dropped. */
  'lost-heartbeat': () => 'Heartbeats repeat, so a follower acts only if it hears none for a whole election timeout.',
  /** A message was dropped or lost. */
  'lost-message': () => `${articleAOr('The')} sender cannot tell a lost message from a slow one.`,
  /** A node restarts, and its commit index is below the end of its log. */
  'lost-commit-index': (t) =>
    `${articleAOr('The')} restarted node does not know whether the last entries on its disk are ${t.choose.participle}, and must find that out.`,
  /** A node starts a pre-vote. */
  'pre-vote': () => 'It first asks the others, “Would you elect me?” If too few say yes, it starts no election.',
  /** A node starts a pre-vote, and cannot reach a quorum. */
  'futile-pre-vote': (t) => `Pre-vote keeps its ${t.ballot.singular} from rising: it starts no election until a quorum says yes.`,
  /** A node that timed out while it could not reach a quorum deposes a leader, in a run without pre-vote. */
  'no-pre-vote': (t) =>
    `Pre-vote is off in this run. With it, a node that times out raises its ${t.ballot.singular} only if a quorum would elect it.`,
  /** A follower's election timer fires, and it starts an election. No running leader reaches a quorum. */
  timeout: () => 'Each timer has a random length, so one usually runs out first.',
  /** A Paxos node starts a ballot, whose round it picks itself. */
  ballot: () => `${describeBallotParts()} The round is higher than any that the node has seen.`,
  /** A Paxos node starts a ballot with any round. */
  'ballot-parts': describeBallotParts,
  /** A Raft server starts an election. */
  term: () => `${articleAOr('The')} candidate moves to a new term and votes for itself.`,
  /** A candidate sends Prepare. For one value, the run is safe. */
  prepare: (t) =>
    t.oneValue
      ? `This is Phase 1: each of them is asked to promise to reject lower ${phrase('ballots')}, and to report its ${phrase('vote')}.`
      : `${explainPrepare(t)} This is called Phase 1.`,
  /** A candidate sends RequestVote or is refused for its log, in a run in which voters compare logs as rule RE4 says. */
  'log-check': () => `${articleAOr('Each')} node votes only for a candidate whose log is at least as up to date as its own.`,
  /** A Raft server is elected in a safe run. */
  'complete-log': () => 'Any two majorities share a node, and no voter’s log was more up to date. So the leader has every committed entry.',
  /** Another candidate or proposer is up, in a safe run. */
  rivals: (t) =>
    `Competing ${t.oneValue ? 'proposers' : 'candidates'} can delay progress, but cannot get two different ${t.oneValue ? 'values chosen' : `entries ${t.choose.participle} ${t.slotPreposition} ${t.slot.withArticle}`}.`,
  /** The node backs off after a higher ballot of another node displaced it, and one of its own ballots had displaced that node before. */
  livelock: () => 'The two have now displaced each other. Waiting a random time before the next try breaks such a livelock.',
  /** A Raft vote has split, and some node reaches a quorum. */
  'split-vote': () => 'The next term starts when a random timeout ends, which makes another split unlikely.',
  /** A leader adopts an entry that was reported in the promises that elected it, and every adopted entry has the highest reported ballot of its slot. */
  adopt: () => `${articleAOr('The')} reported command may already be chosen, so the leader proposes it again in the same slot.`,
  /** Each entry that a leader adopts has the highest reported ballot of its slot, in a safe run. */
  'adoption-rule': () =>
    `One rule covers these cases: in each slot, the leader takes the reported value with the highest ${phrase('ballot')}. It need not know which values are chosen.`,
  /** A leader or proposer prefers a reported vote to one for another entry with a lower ballot, in a safe run. */
  'highest-ballot': (t) =>
    `The highest ${phrase('ballot')} wins, because its ${nameProposer(t)} had already taken all lower ${phrase('ballots')} into account.`,
  /** A leader fills a slot for which no promise reported a vote, in a safe run. */
  'empty-slot': () =>
    `${articleAOr('The')} no-op is a command that does nothing. It is safe here: a chosen command would be in at least one promise.`,
  /** A Multi-Paxos leader proposes adopted entries or no-ops after Phase 1, or an acceptor votes in a safe run for one value. */
  'phase-2': (t) =>
    `${t.oneValue ? 'This is Phase 2' : 'Sending Accept is called Phase 2'}: a node ${byVocabulary('votes', 'accepts the value')} unless it has promised a higher ${phrase('ballot')}.`,
  /** A Multi-Paxos leader that ran Phase 1 proposes a new entry, outside Basic Paxos mode. */
  'one-phase': (t) =>
    `Accept asks each node to ${t.voteFor.base} the command there. The promises cover all later slots, so no new Prepare is needed.`,
  /** A Raft leader appends a new entry, in a run with the consistency check. */
  'log-matching': () => `${articleAOr('Each')} follower accepts an entry only if its log matches the leader’s log just before that entry.`,
  /** A new Raft leader appends its no-op, in a run without the switch `commit-earlier-terms`. */
  'own-term': () =>
    `${articleAOr('The')} new leader must first commit an entry of its own term. It uses a no-op, a log entry that does nothing.`,
  /** A Raft entry of an earlier term is committed together with a later entry of the leader's term, in a safe run. */
  'commit-prefix': () => 'Committing an entry of the leader’s own term also commits all entries before it.',
  /** A Raft leader appends a configuration that is not joint and follows one that is not joint, in a safe run. */
  'single-change': () =>
    `${articleAOr('Any')} change of one server needs no joint configuration, because any old majority overlaps any new one.`,
  /** A leader learns that it is no longer a member, and still leads. */
  handover: () => `${articleAOr('The')} removed leader must keep running until the handover ends, when the new members know of the change.`,
  /** A node starts an election on a timer, in Basic Paxos mode. */
  'basic-timeout': () => 'In Basic Paxos, a node does that only if it still holds a client’s command.',
  /** A leader proposes a read. */
  'log-read': () => 'This read goes through the log, which orders it with the writes.',
  /** A leader that has restarted learns of chosen entries. */
  rebuild: () => 'After a restart, a node rebuilds its state by applying its log again.',
  /** The same, for a leader that has a checkpoint. */
  'rebuild-from-checkpoint': (t) =>
    `After a restart, a node rebuilds its state from its ${t.checkpoint.singular} and the entries after it.`,
  /** A node stops because its fsync fails. */
  'failed-fsync': () => 'Trying again would be unsafe: a second fsync can report success for data that the first has discarded.',
  /** A node stops because its disk is full, in a safe run. */
  'full-disk': () => `${articleAOr('Each')} node must store a record before it acknowledges it, so it cannot continue without free space.`,
  /** A reply is held until a sync, without rule code. For one value, the run is safe. */
  fsync: () => 'fsync makes a write safe on disk. Until it ends, a crash could erase the write, so the reply must wait.',
  /** A reply is held until a sync. The run may break that rule elsewhere. */
  unsynced: () => 'Until fsync ends, a crash could erase the write.',
  /** An acknowledgment is sent before its record is synced. */
  'no-fsync': (t) =>
    `The record is only in the write cache, so a crash could erase ${t.oneValue ? phrase('a vote') : 'an entry'} that the ${nameProposer(t)} has counted.`,
  /** A leader learns of a chosen entry, or the one value becomes chosen, in a safe run in which the members have not changed. */
  overlap: (t) =>
    `The quorum of any later ${nameProposer(t)} includes one of ${t.oneValue ? 'these acceptors' : 'them'}, so a ${t.choose.participle} ${t.oneValue ? 'value' : 'entry'} never changes.`,
  /** A node applies entries, in a safe run. */
  'apply-order': (t) => `Every node applies ${t.choose.participle} entries in log order, so all reach the same state.`,
  /** A leader applies entries, and another node that is up has not applied them. */
  'commit-index': (t) =>
    `Only the leader counts the replies. Its later messages tell the other nodes how far the log is ${t.choose.participle}.`,
  /** A Multi-Paxos node copies chosen entries, in a safe run. */
  'catch-up': () =>
    `${articleAOr('The')} chosen value never changes, so a node can copy it without ${byVocabulary('another vote', 'another Phase 2')}.`,
  /** A checkpoint is saved, in a run without the switch `forget-sessions`. */
  checkpoint: (t) =>
    `${articleAOr('Each')} ${t.checkpoint.singular} also holds each client’s last reply, so that a retry is not executed twice.`,
  /** A checkpoint is installed. */
  install: () => 'It copies the variables, so it need not apply the commands that it missed.',
  /** The user sends a command that uses the log to a running leader. */
  'leader-orders': () => 'The leader puts all commands in order.',
  /** A client retries a command that uses the log, in a run without the switch `no-dedup`. */
  retry: () => 'The retry has the same sequence number, so the cluster can tell if it has already executed the command.',
  /** A leader holds a read for a quorum. */
  'read-check': () => `${articleAOr('Some')} newer leader could have completed writes that this node has not seen.`,
  /** A leader answers a read that a quorum has confirmed, in a safe run. */
  'quorum-read': () =>
    'Such a read is linearizable: it sees every write that was acknowledged before it began, though not always one that overlaps it.',
  /** A client gets an outdated value for a read in the mode `stale`. */
  'stale-mode': () => 'In the stale read mode, a node answers from its own state without any check, so the read is not linearizable.',
  /** A leader answers a read under its lease, in a safe run. */
  'leader-lease': () => 'While the lease lasts, no other node can be elected, so the leader needs no messages.',
  /** A leader holds a read for which the client allows a lease, in a run with leases. */
  'lease-renewal': () => `${articleAOr('Each')} lease lasts only a fixed time from the last heartbeat that a quorum has answered.`,
  /** A leader tells its successor to start an election, in a safe run with leases. */
  'lease-transfer': () => `${articleAOr('The')} leader gives up its lease in a transfer, so the successor need not wait for it to end.`,
  /** A lease keeps a node from starting or supporting an election. */
  'lease-grant': () => `${articleAOr('Each')} node grants the leader a lease each time that it answers a heartbeat.`,
  /** The same, for a node that only assumes the lease, because it has restarted. */
  'lease-restart': () => `${articleAOr('The')} restarted node has forgotten its leases, so it must assume that it has just granted one.`,
  /** There are two leaders, in a safe run with leases. */
  'old-lease': () =>
    `${articleAOr('Each')} lease ends before a new leader can be elected, so the old leader cannot use one for a read either.`,
  /** A follower answers a read under its lease, in a safe run. */
  'follower-lease': () => 'While the lease lasts, no write completes without this follower.',
} as const satisfies Readonly<Record<string, (t: Vocabulary) => string>>;

export type IdeaName = keyof typeof IDEAS;
