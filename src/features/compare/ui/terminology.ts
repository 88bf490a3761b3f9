// Corresponding Multi-Paxos and Raft terms, and how they differ.
import type { ComparisonTable } from '../model/comparison.ts';

const ROWS = [
  ['ballot', 'term', 'A ballot belongs to one node. Several candidates can share a term; at most one wins it.'],
  ['Phase 1, Prepare', 'election, RequestVote', 'Any Multi-Paxos node can win. A Raft candidate needs an up-to-date log.'],
  ['promise', 'vote', 'A promise reports the entries that the node has accepted. A vote carries no entries.'],
  ['Phase 2, Accept', 'log replication, AppendEntries', 'Slots are accepted in any order. Entries are appended in order.'],
  ['vote, Accepted', 'stored entry, AppendReply', 'A Multi-Paxos vote is for an entry, and a Raft vote is for a candidate.'],
  ['chosen', 'committed', 'A slot is chosen independently. An entry is committed with all entries before it.'],
  ['slot', 'log index', 'A Multi-Paxos log can have gaps. A Raft log cannot.'],
  ['Heartbeat', 'AppendEntries without entries', 'Raft’s heartbeat also checks that the logs match.'],
  ['checkpoint', 'snapshot', 'No difference. Both save the state up to an entry, so that the log can be truncated.'],
  ['quorum read', 'ReadIndex', 'No difference. The leader confirms that it is still the leader, then replies.'],
  ['node, acceptor', 'server', 'Paxos names the roles of a node: proposer, acceptor and learner.'],
];

export const TERMINOLOGY_TABLE: ComparisonTable = {
  title: 'Corresponding terms',
  head: ['Multi-Paxos', 'Raft', 'Difference'],
  rows: ROWS.map((row) => row.map((text) => ({ text }))),
};
