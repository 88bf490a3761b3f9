export const INTRODUCTORY_SCENARIOS = {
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
