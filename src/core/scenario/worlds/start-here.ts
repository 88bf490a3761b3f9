export const INTRODUCTORY_SCENARIOS = {
  // Normal operation without failures.
  calm: `
title Three nodes, calm
group Start here
about Three nodes elect a leader, and two clients have their commands chosen one slot after another.
try Step by message, and follow one command from its client to the log and back.
try Crash the leader.
try Turn the sync latency up, and see commits slow down.
cluster 3 seed=3
run until candidacy
expect candidate
`,

  // The largest supported cluster. Shows the leader's message cost per command.
  'nine-nodes': `
title Nine nodes
group Start here
about Nine nodes, of which five are a quorum: each command costs the leader eight Accepts, and four nodes may be down.
try Crash four nodes, then a fifth: with four left nothing more is chosen, and nothing wrong is.
try Restart one of them.
cluster 9 seed=2 clients=3
run until acknowledged 4
run until open 2
expect leader and in flight 8 Accept
`,
};
