export const THROUGHPUT_SCENARIOS = {
  // (rules B1, B2) Batching puts many commands in one entry.
  epochs: `
title Batching in 10 ms epochs
group Throughput
about The leader collects up to 16 commands, for at most 10 ms, into one entry. The batch needs only one round of Accepts and one fsync per node.
try Look for “+5” after an entry, which means six commands in one slot.
try Set the batch size to 1, and compare the messages per command and the latency.
cluster 5 seed=21 batch=16 batch-time=10ms clients=16 think=0
run until acknowledged 60
expect leader
`,

  // The leader's CPU is the bottleneck: it sends n - 1 Accepts per command, sequentially.
  'leader-busy': `
title Leader CPU bottleneck
group Throughput
about Sending or handling a message costs 300 µs of CPU time. For each command, the leader sends eight Accepts and receives eight votes, while the followers are almost idle.
try Watch messages queue at the leader and nowhere else.
try Batch up to 8 commands for at most 3 ms. The messages per command drop to a quarter.
cluster 9 seed=23 receive=300us send=300us delay=2ms jitter=0 clients=12 think=0 heartbeat=100ms window=32 alpha=32
run until acknowledged 20
expect leader
`,

  // The leader's network card is the bottleneck: it carries n - 1 Accepts per command.
  'card-full': `
title Leader bandwidth bottleneck
group Throughput
about Each node’s network card sends at most 150 KiB/s across all its links. The leader sends every command to eight followers, so its card is saturated while theirs are almost idle.
try Open Metrics to see the backlog of the leader’s network card.
try Remove the node bandwidth limit and set the link bandwidth to 150 KiB/s (Network). Each link now has that rate, and replies come eight times as fast.
try Start a new run with three nodes. The leader then sends each command to two followers instead of eight.
cluster 9 seed=23 card=150 delay=2ms jitter=0 clients=12 think=0 resend=100ms window=32 alpha=32
run until acknowledged 20
expect leader
`,

  // Open-loop load that exceeds the leader's capacity.
  'past-capacity': `
title Overload and a retry storm
group Throughput
about Clients send 400 commands per second without waiting for replies, but the leader’s CPU handles only about 280. The queue grows, clients time out, and retries consume half of the capacity.
try Watch the leader’s queue grow, followed by timeouts and then retries.
try Halve the rate. The retries keep the leader overloaded until you also raise the client timeout to 5 s.
try Batch up to 8 commands for at most 5 ms. The leader then handles 400 commands per second easily.
cluster 5 seed=27 receive=400us send=200us delay=3ms jitter=500us load=open rate=100 clients=4 client-timeout=150ms window=64 alpha=64
run until acknowledged 20
expect leader
`,
};
