export const UNSAFE_SCENARIOS = {
  // (rule D5) is disabled: the client gets a reply before any other node has voted.
  phantom: `
title Phantom write (reply early)
group Broken on purpose
about Rule D5 is off: the leader answers as soon as it has proposed. It is cut off from the others, and a command is on its way to it.
try Go on: the answer leaves before any quorum has voted, and the check I9 stops the run there.
try Read the two facts that disagree.
try Go on anyway: the client hears “done”. Send x? to n3 once another leads: what was acknowledged is nowhere.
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
title Stale checkpoint (past what is chosen)
group Broken on purpose
about Rule C1 is off: n1 takes checkpoints that also hold what it has only voted for. Its vote in slot 2 reaches nobody, and slot 1 is about to be applied.
try Go on: the check I12 stops the run where the checkpoint holds a slot that is not chosen.
try Open a new world with the rule on: the checkpoint waits for what is applied.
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
title A leader that ignores what was reported
group Broken on purpose
about Rule L3 is off: the old leader got x=1 chosen and crashed; n2 has the reports of its quorum, and will propose entries of its own instead of what was reported.
try Go on: a second entry is proposed in a slot that has one, and the check I5 stops the run there.
try Look at the log, row In fact: what the votes had made chosen.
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
title Quorums that do not intersect
group Broken on purpose
about Of five nodes, three elect a leader and two choose an entry. n1 and n2 have chosen x=1. n3, n4 and n5 know nothing of it, and they are enough to elect n3.
try Go on: n3 proposes x=2 in the same slot, and the check I5 stops the run.
try Begin a new world with a Phase 1 quorum of 4 (Cluster, Quorums). Two nodes can still choose, but three cannot elect.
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
group Broken on purpose
about Rule S2 is off: a request that comes again is run again. x=1 took effect and its answer was lost; the client is about to send it once more.
try Go on: the retry is chosen in a slot of its own, and the check I8 stops the run where it takes effect a second time.
try Open “A client retries”: with the session table the second one only gets the stored answer.
cluster 3 seed=18 clients=0 client-timeout=120ms break=no-dedup
timeout n1
run until leader n1
run 60ms
command x=1 to n1
drop next Reply n1 -> you
expect leader n1 and applied 1 on n1
`,

  'read-asks-nobody': `
title A read that asks nobody
group Broken on purpose
about Rule Q2 is off: a leader answers reads without asking a quorum whether it still leads. n1 is cut off, and its client never heard of x=2; n2 leads, has found x=2 on its own disk, and has shown it to a reader. Another read is on its way to n1.
try Go on: n1 answers with the older state, and the check I10 stops the run.
try Go on anyway, until the reader has its answer; then check the whole history (Checks): three operations that no order explains, drawn on the run’s own time.
try Ask the same in a world with the rule on: n1 gets no quorum, and no answer leaves it.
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
title A lease without a bound
group Broken on purpose
about The drift bound of rule Q3 is off. n3 leads with a slow clock and is cut off; n2 leads already, and a read is on its way to n3, which still believes in its lease.
try Go on: n3 answers alone, and the check I11 stops the run.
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
title Answers before the sync (unsafe)
group Broken on purpose
about The sync policy is “early”: votes leave before they are safe. Commands are fast, and a crash can take what clients were told is done.
try Go on, and pull the plug: the check I4 finds a vote that was sent and is on no disk.
try Set the policy to group and do the same: nothing that was answered is lost.
cluster 3 seed=29 checkpoint=0 sync=40ms sync-policy=early clients=3 think=5ms
run until acknowledged 12
expect leader and unsynced
`,
};
