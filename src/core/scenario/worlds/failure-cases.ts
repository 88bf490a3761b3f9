export const FAILURE_CASE_SCENARIOS = {
  // Rule D5: unlike in the `phantom` scenario, the client gets no early reply, and its retried command runs exactly once.
  'phantom-right': `
title Phantom write prevented
group Case studies
about The leader has proposed x=7 but is isolated, so no other node has voted. Rule D5 forbids a reply before the entry is chosen. The client retries at another node, and x=7 executes once.
try Press Play. n1 never replies, so the outcome is unknown to the client until the new leader gets x=7 chosen.
try Heal the network, and watch n1 discover the higher ballot.
cluster 5 seed=20 clients=0
timeout n1
run until leader n1
run 60ms
cut n1 -> n2
cut n1 -> n3
cut n1 -> n4
cut n1 -> n5
command x=7 to n1
run until open 1
expect leader n1 and voted 1 on n1
`,

  // Without group commit, every command pays for a full sync.
  'sync-bottleneck': `
title The fsync bottleneck
group Case studies
about Clients send 150 commands per second. Each record needs its own 8 ms fsync, so a disk handles only about 120 per second. The queue grows until clients time out.
try Watch records pile up in the write caches, and requests time out with an unknown outcome.
try Set the fsync policy to group commit (Disks). One fsync then covers all waiting records, and the queue drains.
try Alternatively, enable the battery-backed cache, or lower the fsync latency to the 1 ms of an SSD.
cluster 3 seed=31 sync=8ms sync-policy=each delay=5ms load=open rate=50 clients=3 client-timeout=200ms window=64 alpha=64 think=0
run until acknowledged 20
expect leader and unsynced
`,

  // (rule R5) A follower lags so far that the other nodes' checkpoints already cover the next slot that it needs.
  'slow-follower': `
title Installing a snapshot after log compaction
group Case studies
about n5 was down while the other nodes took a checkpoint and truncated their logs. The entries that n5 needs are gone, so this slow follower must install the checkpoint.
try Press Play. n5 requests its next slot, receives the checkpoint instead, and then requests the remaining entries.
try Select the checkpoint message to see its contents.
cluster 5 seed=12 checkpoint=12 clients=3 think=5ms
run until acknowledged 3
crash n5
run until truncated n1 24 and truncated n2 24 and truncated n3 24
restart n5
expect up n5 and truncated 24 on n1
`,

  // The same request reaches two leaders with different ballots. Ballot order and request deduplication resolve the conflict.
  'retried-request': `
title A retry that reaches a new leader
group Case studies
about n1 proposed x=1, got one vote besides its own, and was then isolated. n2 starts an election with a higher ballot, and the client will retry at n2. Ballots, not sequence numbers, decide between the two proposals.
try Press Play. n2’s quorum reports the vote for x=1, so n2 proposes x=1 again. The retry gets the stored reply and does not execute twice.
try Heal the network. n1’s proposals are rejected, because ballot 1.n1 is lower than 2.n2.
cluster 3 seed=9 clients=0 client-timeout=250ms election=eager
timeout n1
run until leader n1
run 60ms
command x=1 to n1
run until open 1
drop all Accept 1 n1 -> n3
run until synced 1 on n2
isolate n1
timeout n2
expect candidate n2 and leader n1
`,
};
