export const UNSAFE_SCENARIOS = {
  // (rule D5) is disabled: the client gets a reply before any other node has voted.
  phantom: `
title Phantom write (reply early)
group Safety violations
about Rule D5 is disabled, so the leader replies as soon as it has proposed. The leader is isolated from the other nodes, and a command is on its way.
try Press Play. The leader replies before a quorum has voted, which violates invariant I9 and stops the run.
try Open Invariants to read the two conflicting facts.
try Continue past the violation. Once another node leads, send x? to n3. The acknowledged write is lost.
cluster 5 seed=20 break=reply-early clients=0
timeout n1
run until leader n1
run 60ms
cut n1 -> n2
cut n1 -> n3
cut n1 -> n4
cut n1 -> n5
command x=7 to n1
expect leader n1 and in flight 1 Request
`,

  // (rule C1) is disabled: a checkpoint contains an entry that was never chosen.
  'stale-checkpoint': `
title A checkpoint of unchosen entries
group Safety violations
about Rule C1 is disabled, so n1’s checkpoints include entries that may not be chosen. n1’s Accepts for slot 2 were lost, and slot 1 is about to be applied.
try Press Play. The checkpoint includes a slot that is not chosen, which violates invariant I12 and stops the run.
try Start a new run with the rule enabled. The checkpoint then covers only applied slots.
cluster 3 seed=6 clients=0 checkpoint=1 break=checkpoint-past-chosen
timeout n1
run until leader n1
run 40ms
command x=1 to n1
run until open 1
command y=2 to n1
run until open 2
drop all Accept 2
expect voted 2 on n1 and in flight 1 Accept 1
`,

  // (rule L3) is disabled: a new leader ignores the votes that its quorum reported.
  'own-value': `
title A leader that ignores reported votes
group Safety violations
about Rule L3 is disabled. The old leader got x=1 chosen and crashed. n2 will ignore the votes that its quorum reports, and propose its own entries instead.
try Press Play. n2 proposes a different entry in a chosen slot, which violates invariant I5 and stops the run.
try Look at the log’s global view to see which entry was already chosen.
cluster 3 seed=21 break=own-value clients=0
timeout n1
run until leader n1
command x=1 to n1
run until voted 1 everywhere
cut n2 -> n1
cut n3 -> n1
run until chosen 1 in fact
crash n1
timeout n2
run until in flight 1 Promise n3 -> n2
expect candidate n2 and chosen 1 in fact
`,

  'disjoint-quorums': `
title Split brain: quorums that do not intersect
group Safety violations
about Of five nodes, three can elect a leader and two can choose an entry. n1 and n2 have chosen x=1. n3, n4 and n5 do not know that, and they are enough to elect n3.
try Press Play. n3 proposes x=2 in the same slot, which violates invariant I5 and stops the run.
try Start a new run with a Phase 1 quorum of 4 (Cluster, Quorums). Two nodes can still choose an entry, but three cannot elect a leader.
cluster 5 seed=3 clients=0 quorum1=3 quorum2=2
timeout n1
run until leader n1
partition n1 n2 | n3 n4 n5
command x=1 to n1
run until acknowledged x=1
timeout n3
command x=2 to n3
expect chosen 1 x=1 in fact
`,

  // Request deduplication (rule S2) is disabled: the unsafe counterpart of the `retried-request` scenario.
  'runs-twice': `
title A retry that runs twice
group Safety violations
about Rule S2 is disabled, so nodes do not deduplicate requests. x=1 was executed but its reply was lost, and the client is about to retry.
try Press Play. The retry is chosen in a new slot and executes again, which violates invariant I8 and stops the run.
try Compare “A client retries”, where the session table answers the retry with the stored reply.
cluster 3 seed=18 clients=0 client-timeout=120ms break=no-dedup
timeout n1
run until leader n1
run 60ms
command x=1 to n1
drop next Reply n1 -> you
expect leader n1 and applied 1 on n1
`,

  'read-asks-nobody': `
title A stale read violates linearizability
group Safety violations
about Rule Q2 is disabled, so a leader serves reads without confirming that it still leads. n1 is isolated and has not applied x=2. The new leader, n2, has already returned x=2 to a reader. Another read is on its way to n1.
try Press Play. n1 returns the old value, which violates invariant I10 and stops the run.
try Continue until the reader gets its reply, then check linearizability (Invariants). The diagram shows three operations that have no valid order.
try Repeat the read in a run with the rule enabled. n1 cannot reach a quorum, so it does not reply.
cluster 5 seed=23 clients=0 client-timeout=5s break=read-without-quorum
timeout n1
run until leader n1
command x=1 to n1
run until acknowledged 1
run 60ms
command x=2 to n1
run until open 1
drop all Accept 2 n1 -> n3
drop all Accept 2 n1 -> n4
drop all Accept 2 n1 -> n5
run until synced 2 on n2
partition n1 | n2 n3 n4 n5
crash n5
timeout n2
run until election n2
run until applied 2 on n2
command x? quorum to n2
run until acknowledged 2
command x? quorum to n1
expect leader n1 and leader n2 and in flight 1 Request
`,

  // (rule Q3) is disabled: leases assume that no clock drifts.
  'lease-no-bound': `
title A lease that ignores clock drift
group Safety violations
about The drift bound of rule Q3 is disabled. n3 has a slow clock and is isolated, so it still considers its lease valid after n2 has become the leader. A read is on its way to n3.
try Press Play. n3 serves the read locally, which violates invariant I11 and stops the run.
try Compare the clocks of n2 and n3.
cluster n1 n2 n3 exact election=lazy lease=400ms drift=20% seed=3 break=no-drift-bound
timeout n3
run until leader n3
run 40ms
command x=1 to n3
run until acknowledged 1
run 40ms
partition n3 | n1 n2
run 377ms
timeout n2
run until election n2
command x? leader-lease to n3
expect leader n2 and lease n3
`,

  // Unsafe configuration: nodes reply before the sync.
  'early-answers': `
title Replying before fsync
group Safety violations
about Votes are sent before they are on disk. Commits are fast, but a crash can lose acknowledged writes.
try Press Play, then cause a power failure. A vote that was sent is on no disk, which violates invariant I4.
try Set the fsync policy to group commit (Disks) and try again. No acknowledged write is lost.
cluster 3 seed=29 checkpoint=0 sync=40ms sync-policy=early clients=3 think=5ms
run until acknowledged 12
expect leader and unsynced
`,
};
