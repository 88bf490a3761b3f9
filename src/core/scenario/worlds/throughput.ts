export const THROUGHPUT_SCENARIOS = {
  // (rules B1, B2) Batching puts many commands in one entry.
  epochs: `
title Batches: epochs of 10 ms
group Throughput
about The leader collects commands for 10 ms, or 16 of them, into one entry: one Accept and one sync for all.
try Watch “+5” behind an entry: six commands in one slot.
try Set the batch to 1 command, and compare messages per command and latency.
cluster 5 seed=21 batch=16 batch-time=10ms clients=16 think=0
run until acknowledged 60
expect leader
`,

  // The leader's CPU is the bottleneck: it sends n - 1 Accepts per command, sequentially.
  'leader-busy': `
title The leader’s processor
group Throughput
about Handling or sending a message costs 300 µs. For each command the leader sends eight Accepts and receives eight votes; its followers do almost nothing.
try Watch what waits for the leader, and for nobody else.
try Batch 8 commands, or those of 3 ms, into an entry: a quarter of the messages for each command.
cluster 9 seed=23 receive=300us send=300us delay=2ms jitter=0 clients=12 think=0 heartbeat=100ms window=32 alpha=32
run until acknowledged 20
expect leader
`,

  // The leader's network card is the bottleneck: it carries n - 1 Accepts per command.
  'card-full': `
title The leader’s network card
group Throughput
about Every node can send 150 KiB a second over all its links together. The leader sends each command to eight others, so its card is busy all the time. The cards of its followers have little to do.
try Look at the leader in Numbers: what its card still has to send.
try Set “Network card” to “no limit” and “Bandwidth” to 150 (Network): now each link has that much for itself, and answers come eight times as fast.
try Begin it again with 3 nodes: a command is sent to two others, not to eight.
cluster 9 seed=23 card=150 delay=2ms jitter=0 clients=12 think=0 resend=100ms window=32 alpha=32
run until acknowledged 20
expect leader
`,

  // Open-loop load that exceeds the leader's capacity.
  'past-capacity': `
title Past capacity
group Throughput
about Commands come at 400 a second, answered or not; the leader’s processor can do about 280. The queue grows, clients time out, and their retries take half of what it can do.
try Watch the leader’s queue, then the unknown outcomes, then the retries.
try Halve the rate: the retries keep it overloaded. Raise the client time-out to 5 s as well, and it recovers.
try Batch 8 commands, or those of 5 ms: now 400 a second are no trouble.
cluster 5 seed=27 receive=400us send=200us delay=3ms jitter=500us load=open rate=100 clients=4 client-timeout=150ms window=64 alpha=64
run until acknowledged 20
expect leader
`,
};
