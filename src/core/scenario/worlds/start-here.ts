export const INTRODUCTORY_SCENARIOS = {
  // The opening run of the guided view. The seed gives one candidate, whose quorum reports slots 3 and 5 but not slot 4.
  failover: `
title A leader failover, step by step
group Start here
about Multi-Paxos keeps five servers in agreement on one log. The leader has just crashed with three commands under way, and a new leader must finish its work.
try Press Next to follow the failover: Prepare, Promise, a no-op for the gap, and Accept.
try Restart n5 and watch it catch up.
try Raise the fsync latency, then send a command.
cluster 5 seed=109 clients=0 pre-vote=no client-timeout=1s
timeout n5
run until leader n5
command x=1 to n5
run until acknowledged 1
command y=2 to n5
run until applied 2 everywhere
command x=3 to n5
command y=4 to n5
command z=5 to n5
run until open 3
drop all Accept 4
drop Accept 5 n5 -> n1
drop Accept 5 n5 -> n2
run 2ms
crash n5
expect no leader and in flight 2 Accept 5
`,

  // Normal operation without failures.
  calm: `
title Three nodes, calm
group Start here
about Normal operation: three nodes elect a leader, which then replicates the commands of two clients, one log slot at a time.
try Step by message to follow one command from its client to the log and back.
try Crash the leader to see a failover.
try Raise the fsync latency and watch the commit latency grow.
cluster 3 seed=3
run until candidacy
expect candidate
`,

  // The largest supported cluster. Shows the leader's message cost per command.
  'nine-nodes': `
title Nine nodes
group Start here
about With nine nodes, a quorum is five. The cluster tolerates four failures, but the leader sends eight Accepts for each command.
try Crash four nodes, then a fifth. Without a quorum, the cluster stops making progress but stays safe.
try Restart one node to restore the quorum.
cluster 9 seed=2 clients=3
run until acknowledged 4
run until open 2
expect leader and in flight 8 Accept
`,
};
