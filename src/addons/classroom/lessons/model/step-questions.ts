/**
 * By lesson ID and stop ID, the question that a lesson's step answers. A step describes one run, such as "n3 proposes x=4 again", so its
 * text often lacks the general words that a student searches for.
 */
export const STEP_QUESTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'one-log': {
    copies: 'Why replicate data on several servers?',
    equal: 'What is Paxos, and what problem does consensus solve?',
    log: 'What if messages are lost, delayed or arrive out of order?',
  },
  majority: {
    'one-down': 'How many nodes must store a write, and why can’t the leader decide by itself?',
    two: 'When is a value chosen, and why not wait for all nodes?',
    share: 'Why must quorums overlap?',
    alone: 'What happens if a majority of the nodes is down?',
    right: 'Which side stays available during a network partition, and what happens to the minority?',
  },
  'one-value': {
    roles: 'What are the roles of the proposer, acceptor and learner?',
    chosen: 'What is the difference between accepted, chosen and learned?',
    learned: 'How do the nodes learn that a value is chosen?',
    other: 'Why does Paxos need two phases, with Prepare before Accept?',
    again: 'Why must a proposer adopt another proposer’s value instead of its own?',
  },
  ballots: {
    two: 'How are ballot numbers ordered and made unique?',
    taken: 'When does an acceptor reject a proposal, and can it promise twice?',
    refused: 'What if two proposers keep interrupting each other?',
    highest: 'Why can a chosen value never change?',
  },
  'phase-one': {
    open: 'Why can the leader skip the Prepare phase?',
    one: 'How many round trips and messages does a command take?',
    'two-leaders': 'Can two nodes both think that they are the leader?',
    'steps-down': 'How does an old leader find out that it was replaced?',
    larger: 'Does the cluster size matter: do more nodes make it faster or slower, and does it scale?',
  },
  'leader-dies': {
    crash: 'How do the followers detect that the leader has crashed?',
    candidate: 'How does a new leader find out what the old leader proposed?',
    leads: 'Why does a new leader fill empty slots with no-ops?',
    gap: 'Why is a chosen entry not applied yet?',
    applied: 'Is committed or uncommitted data lost when the leader crashes?',
    back: 'What happens when the old leader comes back?',
  },
  phantom: {
    stopped: 'When may the leader tell the client that its write is done?',
    read: 'How can an acknowledged write be lost?',
  },
  retries: {
    open: 'How does a client find the leader, and what if it sends to a follower?',
    unknown: 'If a client times out without a reply, did its write succeed?',
    once: 'What keeps a retried request from being executed twice?',
  },
  race: {
    lost: 'What if two clients write the same key at the same time?',
    both: 'Does Paxos provide transactions, locks or isolation?',
  },
  'persist-first': {
    held: 'Which persistent state must an acceptor write to disk before it replies?',
    forgotten: 'What if an acceptor restarts and forgets its promise?',
  },
  'sync-bottleneck': {
    'one-by-one': 'What limits throughput, and why are writes slow?',
    pipelined: 'How does pipelining make the cluster faster?',
    queue: 'Why does latency grow under heavy load?',
    plug: 'Does group commit lose data?',
    background: 'What does a power failure lose with a periodic background sync?',
  },
  gaps: {
    open: 'What are pipelining and the window?',
    above: 'Can slots be chosen or applied out of order?',
    gap: 'How does a follower find out that an entry is committed?',
    copied: 'How does a follower get the entries that it missed?',
  },
  checkpoints: {
    open: 'What keeps the log from growing forever?',
    content: 'When can old log entries be deleted?',
    alone: 'Must all nodes take a checkpoint at the same time?',
  },
  'slow-follower': {
    open: 'How does a node catch up after it was offline for a long time?',
    offer: 'What if a follower needs entries that were already deleted?',
  },
  recovery: {
    back: 'How does a node, such as a follower, recover its state after a crash and a restart?',
    lost: 'What if a node loses its disk?',
  },
  elections: {
    open: 'How is the leader elected, and why are timeouts random?',
    higher: 'Who wins if two candidates start an election at once?',
    duelling: 'Does Paxos always terminate, given the FLP impossibility result?',
    learned: 'Can a node with an outdated log become the leader?',
  },
  stability: {
    alarm: 'Can a follower tell a slow leader from a crashed one?',
    churn: 'Why does the leader keep changing?',
    restored: 'How long should the election timeout be?',
    lease: 'Does Paxos depend on synchronized clocks?',
  },
  membership: {
    open: 'How is a node added to a running cluster?',
    removed: 'How is a node removed from the cluster?',
  },
  reads: {
    five: 'Must reads go through the log, or can a follower answer them?',
    silent: 'Can a read from the leader return stale data?',
  },
  relatives: {
    kin: 'Who uses these protocols in practice, and which do ZooKeeper and etcd use?',
    spanner: 'How does Paxos differ from two-phase commit?',
  },
  'side-by-side': {
    'raft-command': 'What is Raft, and is its term the same as a ballot?',
    effort: 'Is Raft simpler or easier to implement than Paxos?',
  },
};
