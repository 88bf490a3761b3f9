export const FAILURE_CASE_SCENARIOS = {
  // Rule D5: unlike in the `phantom` scenario, the client gets no early reply, and its retried command runs exactly once.
  'phantom-right': `
title Phantom write, by the rules
group Failure stories
about The leader is cut off with x=7 proposed and nobody else’s vote. Rule D5 is on: the client is told nothing, retries elsewhere, and x=7 takes effect once.
try Go on: n1 never answers; the client’s outcome is unknown until the new leader has it chosen.
try Heal the network, and watch n1 find out that its ballot is over.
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
title The sync bottleneck
group Failure stories
about Commands come at 150 a second, and each record needs a sync of its own, which takes 8 ms. So a disk can do about 120 a second. The queue grows until clients time out.
try Watch the records that wait in each write cache, and the outcomes that become unknown.
try Set the sync policy to group: one sync for all that waits, and the queue is gone.
try Or give the disks a battery-backed cache, or the latency of an SSD: 1 ms.
cluster 3 seed=31 sync=8ms sync-policy=each delay=5ms load=open rate=50 clients=3 client-timeout=200ms window=64 alpha=64 think=0
run until acknowledged 20
expect leader and unsynced
`,

  // (rule R5) A follower lags so far that the other nodes' checkpoints already cover the next slot that it needs.
  'slow-follower': `
title The slow follower and the compacted log
group Failure stories
about n5 was down while the others went past a checkpoint and cut their logs. Entry by entry is no longer possible: it needs the checkpoint.
try Go on: n5 asks for its next slot, is given the checkpoint instead, and asks for the rest entry by entry.
try Pin the message “Checkpoint” and read what it holds.
cluster 5 seed=12 checkpoint=12 clients=3 think=5ms
run until acknowledged 3
crash n5
run until truncated n1 24 and truncated n2 24 and truncated n3 24
restart n5
expect up n5 and truncated 24 on n1
`,

  // The same request reaches two leaders with different ballots. Ballot order and request deduplication resolve the conflict.
  'retried-request': `
title The retried request
group Failure stories
about n1 has proposed x=1. It has one vote besides its own, and is cut off. n2 starts an election with a higher ballot, and the client will retry there. Ballots, not sequence numbers, decide what becomes of the two proposals.
try Go on: n2’s quorum reports n1’s vote, so n2 proposes x=1 again; the retry finds it applied, and is answered without a second effect.
try Heal, and see that n1’s proposals are refused: 1.n1 is below 2.n2.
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
