// The user's glossary. Help, the user guide and the command palette all read it.
import type { ProtocolName } from '../core/sim/protocol/protocol-registry.ts';
import { notateProse, phrase, byVocabulary, perNotation } from '../base/index.ts';

export interface GlossaryEntry {
  readonly term: string;
  readonly definition: string;
  /** The protocol that the definition applies to. Absent if it applies to every protocol. */
  readonly protocol?: ProtocolName;
}

const SHARED_TERMS: Readonly<Record<string, string>> = {
  applied:
    'Executed by the state machine. Every node applies the same entries in log order. An entry is committed first and applied later, so the last applied position can differ from the commit index, but never exceeds it.',
  'asynchronous network':
    'A network with no bound on message delays, in which a slow node looks the same as a crashed one. Consensus stays safe there, but needs periods of timely delivery to make progress.',
  availability:
    'The ability to answer requests. The cluster is unavailable while a quorum is down or unreachable. After a leader crash, the downtime is about as long as the election timeout plus one election.',
  batching: 'Replicating several commands together, so that they share messages and disk writes.',
  branch: 'An alternative history of a run. An action in the past starts a new branch and keeps the old one.',
  'Byzantine fault':
    'A fault in which a node lies or behaves arbitrarily. The protocols in Synod do not tolerate it: they assume that every running node follows the rules.',
  candidate: 'A node that has started an election and is waiting for a quorum.',
  'CAP theorem':
    'During a partition, a system cannot be both consistent (linearizable) and available on every side. Consensus keeps consistency: the majority continues, and a minority cannot make progress.',
  'check quorum': 'A rule that makes a leader step down when it stops hearing from a quorum.',
  'commit index': 'The position in the log up to which a node knows that every entry is final.',
  consensus: 'Agreement among several nodes on one value, or on one sequence of commands, despite crashes and lost messages.',
  crash:
    'A fault in which a node stops, and loses its memory and possibly its unsynced writes. If a follower crashes, the rest continue while they form a quorum. If all nodes crash, they recover every committed entry from their disks.',
  'election churn':
    'Elections that repeat over and over, so that the term or round number keeps increasing. Either no candidate wins, because it cannot reach a quorum or competes with another, or the timeout is too short for a leader to last.',
  'election timeout': 'How long a follower waits without hearing from a leader before it starts an election.',
  epoch:
    'The word has two meanings. In batching, it is the period in which a leader collects one batch, up to a size limit or a time limit. In Zab, it is a numbered period of leadership, which other protocols call a round or a term.',
  'eventual consistency':
    'A guarantee that replicas converge once writes stop. Reads can be stale until then. It is weaker than strong consistency (linearizability), which consensus can provide.',
  failover:
    'The replacement of a failed leader. A follower times out, wins an election, and completes the old leader’s unfinished entries.',
  'fault tolerance':
    'How many nodes can fail while the cluster keeps working. With majority quorums, 2f + 1 nodes tolerate f crashes: one of three, or two of five. Clusters usually have an odd number of nodes, because an even number adds no tolerance: four nodes tolerate one crash, as three do.',
  follower: 'A node that stores the entries that the leader sends.',
  fsync:
    'The system call that flushes written data to disk. A crash can lose data that is not yet synced, so a node waits for the fsync before it acknowledges a write.',
  'group commit': 'Making several log records durable with one fsync.',
  heartbeat: 'A periodic message that tells the followers that the leader is alive.',
  invariant: 'A safety property that must hold at all times. Synod checks its invariants after every event.',
  latency:
    'The time from a client’s request to its reply. With a stable leader, a write takes a round trip to the leader, and a round trip and an fsync at the fastest quorum.',
  leader:
    'The node that puts client commands in order and replicates them to the other nodes. With a single leader, proposals do not compete, and a command needs only one round trip.',
  learner: 'A node that receives the log but does not count toward a quorum, such as a new node that is catching up.',
  lease: 'A time-limited right to serve reads without contacting a quorum. Leases are safe only if clock drift is bounded.',
  linearizability:
    'The guarantee that every operation appears to take effect at one instant between its request and its reply. It rules out stale reads.',
  livelock:
    'A state in which nodes keep working but make no progress, as when dueling candidates keep preempting each other. Randomized timeouts end it.',
  liveness:
    'The property that the cluster eventually makes progress. Consensus provides it only while a quorum can communicate in time. Without any bound on delays, no deterministic protocol can guarantee it if a node may crash (the FLP result).',
  log: 'The ordered list of entries that the nodes replicate. A log entry usually holds a client’s command. Logs can differ between nodes for a while, but never in a committed entry.',
  'log compaction': 'Truncating old log entries once the state that they produced is saved on disk.',
  partition: 'A network failure that prevents some nodes from reaching others.',
  'pre-vote':
    'A poll before an election. A node starts the election only if a quorum has also lost the leader, so one disconnected node cannot depose a healthy leader.',
  quorum:
    'A set of nodes that is large enough to make a decision, usually a majority: two of three, or three of five. Any two majorities share a node.',
  reconfiguration: 'Adding, removing or replacing the members of a running cluster. Also called a membership change.',
  redirect:
    'A follower’s reply to a client’s write, which names the leader if it is known. A client can therefore contact any server to find the leader. After a timeout, it tries the next server.',
  run: 'One execution of the simulator. The same settings, seed and actions always produce the same run.',
  safety:
    'The property that nothing bad ever happens, such as two nodes applying different commands at one position. Unlike liveness, it must hold however many messages are lost or delayed.',
  scenario: 'A script that sets up a cluster and runs it to a starting point.',
  session:
    'A client’s series of numbered requests, sent one at a time. Nodes store each session’s last applied number and its reply, so that a retried command executes at most once. A client with several outstanding requests uses several sessions.',
  'slow follower':
    'A replica that lags behind, also called a straggler. One slow node normally does not slow down the cluster or add latency, because the leader waits only for the fastest quorum. It does once the quorum needs that node.',
  'split brain':
    'Two nodes act as the leader at the same time, usually after a partition. Intersecting quorums keep this safe, because only one of the two can commit new entries.',
  'stale read':
    'A read that returns an old value after a newer write was acknowledged. It can come from a follower that lags, or from a leader that does not know that it was replaced.',
  'state machine': 'The deterministic program that executes the commands of the log. In Synod, it is a key-value store.',
  'state machine replication': 'Keeping copies of a service identical by applying the same commands in the same order on every node.',
  throughput: 'The number of commands that the cluster completes per second.',
  'torn write': 'A log record that a crash left partly written. Recovery detects it by its checksum and discards it.',
  'write-ahead log': 'The append-only file in which a node records its state changes, so that it can recover them after a crash.',
};

const protocolTerms = perNotation((): Readonly<Record<ProtocolName, Readonly<Record<string, string>>>> => ({
  'multi-paxos': {
    Accept: `The Phase 2 request, in which the leader asks the nodes to ${phrase('vote for')} an entry in a slot. The reply is Accepted.`,
    acceptor: `The role that makes promises and ${byVocabulary('casts votes', 'accepts values')}. In Synod, each member is both an acceptor and a potential leader.`,
    [phrase('ballot')]:
      `${byVocabulary('A numbered', 'The number of an')} attempt to become the leader. ${notateProse('3.n2 is round 3 of node n2.')} ${phrase('Ballots')} ${notateProse('are ordered by round, then by node, so 3.n2 is higher than 3.n1 and 2.n5.')}`,
    'Basic Paxos': 'The consensus protocol that chooses a single value, in two phases. Each further value needs both phases again.',
    checkpoint:
      'A snapshot of the state machine at a slot. It replaces the log up to that slot, and a follower that is far behind installs one from another node.',
    chosen: `An entry is chosen when a quorum has ${phrase('voted for')} it ${phrase('in:ballot')} one ${phrase('ballot')}, even if no node knows that yet. A chosen entry never changes.`,
    election: `How Multi-Paxos chooses a leader. A follower times out, and sends Prepare with a higher ${phrase('ballot')}. With promises from a quorum, it wins and becomes the leader.`,
    gap: `A slot that has no entry, although a later slot has one. A gap can be in a node’s log, among the chosen entries, or in the ${phrase('votes')} that are reported to a new leader. No entry after a gap can be applied until the gap is filled.`,
    'Multi-Paxos':
      'Paxos for a log of commands. A leader runs Phase 1 once for all later slots, so each command needs only Phase 2: one round trip instead of the two of Basic Paxos.',
    'no-op': `An entry that does nothing. A new leader proposes a no-op to fill a gap for which its quorum reported no ${phrase('vote')}. Events and data exports abbreviate it as ∅.`,
    'Phase 1': `The exchange of Prepare and Promise. It stops lower ${phrase('ballots')}, and tells the proposer which values may already be chosen.`,
    'Phase 2': `The exchange of Accept and Accepted. The proposer must propose the value with the highest ${phrase('ballot')} that Phase 1 reported, and may use its own value only if there was none.`,
    Prepare: `The Phase 1 request, in which a candidate asks the nodes to promise its ${phrase('ballot')} and to report their ${phrase('votes')}.`,
    promise: `An acceptor’s commitment not to ${phrase('vote:verb')} ${phrase('in:ballot')} any lower ${phrase('ballot')}, in any slot. The Promise message also reports its earlier ${phrase('votes')}.`,
    proposer:
      'The role that runs both phases to get a value chosen by the acceptors. In Multi-Paxos, candidates and the leader are the proposers.',
    slot: 'A position in the replicated log.',
    [phrase('vote')]:
      `${byVocabulary('A node’s acceptance of an entry', 'An entry that a node has accepted')} for one slot ${phrase('in:ballot')} one ${phrase('ballot')}. ${phrase('A vote:counted')} counts only after the fsync.`,
    witness: `A node that stores ${phrase('votes')} but has no state machine. A witness counts toward a quorum but cannot lead.`,
  },
  raft: {
    AppendEntries:
      'The request by which the leader replicates entries. A follower rejects it if its term is outdated, or if the follower lacks the preceding entry (prevLogIndex and prevLogTerm). After such a mismatch, the leader retries from an earlier index, and the follower overwrites its conflicting entries.',
    committed:
      'An entry is committed when a majority has stored it on disk during the entry’s own term. All earlier entries are then committed too. A committed entry never changes.',
    election:
      'How Raft chooses a leader. A follower times out, increments its term, votes for itself and asks the others for votes. The candidate that gets a majority wins and becomes the leader.',
    index: 'A position in the replicated log. A Raft log has no gaps.',
    'joint consensus': 'A transitional configuration in which decisions need a majority of both the old and the new members.',
    'leader completeness':
      'The property that a leader has every entry that was committed in an earlier term. The election restriction ensures it: a node votes only for a candidate whose log is at least as up to date as its own.',
    'log conflict':
      'Two entries with the same index but different terms. To repair its log, the follower deletes its entry and all later ones, and takes the leader’s. Only uncommitted entries can be overwritten.',
    'log matching': 'The property that two logs with an entry of the same index and term are identical up to that entry.',
    'log replication':
      'The leader appends a command to its log and sends it to the followers. Once the entry is committed, the leader applies it and replies to the client.',
    matchIndex: 'The highest index up to which the leader knows that a follower’s log matches its own.',
    nextIndex: 'The index of the next entry that the leader will send to a follower. The leader lowers it after a log mismatch.',
    'no-op':
      'An entry that does nothing. A new leader appends a no-op, so that the entries of earlier terms are committed with it. Events and data exports abbreviate it as ∅.',
    'persistent state':
      'What a server must store on disk before it replies: its current term, its vote and its log. The commit index is volatile, and is learned again after a restart.',
    RequestVote: 'The request by which a candidate asks for votes. It has the candidate’s term, and the index and term of its last entry.',
    role: 'One of a server’s three states: follower, candidate or leader. A server that sees a higher term adopts it, and steps down to follower.',
    snapshot:
      'A copy of the state machine at an index. It replaces the log up to that index, and a follower that is far behind installs the leader’s snapshot.',
    'split vote':
      'An election in which several candidates share the votes, so that none has a majority. Randomized timeouts make another tie unlikely in the next term.',
    term: 'A numbered period that begins with an election. t3 is term 3. A term has at most one leader.',
    'up to date':
      'Of two logs, the one whose last entry has the higher term is more up to date. If the terms are equal, the longer log is.',
    vote: 'A node’s support for one candidate in one term. A node cannot vote for two candidates in a term. The candidate’s log must be at least as up to date as the voter’s.',
  },
}));

/** All entries in alphabetical order. */
export const glossaryEntries = perNotation((): readonly GlossaryEntry[] =>
  [
    ...Object.entries(SHARED_TERMS).map(([term, definition]) => ({ term, definition })),
    ...Object.entries(protocolTerms()).flatMap(([protocol, terms]) =>
      Object.entries(terms).map(([term, definition]) => ({ term, definition, protocol: protocol as ProtocolName })),
    ),
  ].toSorted((a, b) => Number(a.term.toLowerCase() > b.term.toLowerCase()) - Number(a.term.toLowerCase() < b.term.toLowerCase())),
);

export const glossaryOf = (name: ProtocolName): readonly GlossaryEntry[] =>
  glossaryEntries().filter(({ protocol = name }) => protocol === name);
