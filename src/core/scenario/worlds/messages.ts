export const NETWORK_SCENARIOS = {
  // A gap in the log: a later slot is chosen before an earlier one.
  'lost-accept': `
title A lost Accept leaves a gap
group Network
about All Accepts for one slot were lost, so the next slot is chosen first. No entry past the gap can be applied.
try Find the gap in the log. The entries after it are chosen but not applied.
try Press Play. About 100 ms later, the leader resends the Accepts and the gap closes.
try Drop the Accepts again, or crash the leader before it resends them. The next leader fills the slot with a no-op.
cluster 5 seed=9 clients=3 think=15ms resend=80ms timeout=300ms
run until acknowledged 5
run until open 1 and sent Accept 8
run until sent Accept 9
drop all Accept 8
run until gap 8
expect gap 8 and leader
`,

  // Each side of the partition has a leader, but only the majority side can choose entries.
  minority: `
title Split brain: a leader in a minority partition
group Network
about A partition leaves the leader with only one follower, and the other three nodes have elected a new leader. Both nodes believe that they lead, but only the majority side can get entries chosen.
try Send a command to each of the two leaders.
try Heal the partition. The old leader sees the higher ballot and steps down.
cluster 5 seed=8 timeout=120ms heartbeat=40ms client-timeout=200ms
timeout n1
run until acknowledged 6
partition n1 n2 | n3 n4 n5
run until election
expect leader n1 and in flight 1 Accept
`,

  // An asymmetric link: the leader receives a node's messages, but the node does not receive the leader's.
  'one-way': `
title An asymmetric partition
group Network
about Messages from the leader, n1, to n2 are dropped, but n2 can still reach every node. n2 suspects n1, starts an election and will win, although n1 is healthy.
try Watch n1 step down when n2’s Prepare arrives. n1’s Promise is lost, but n2 and two other nodes are a quorum.
try Heal the link from n1 to n2 now. It is too late: n2 is still elected.
try Enable pre-vote (Cluster), heal the link, and cut it again. n2 now polls the other nodes first, and they decline.
try Cut the link from n2 to n1 instead. n1 never receives n2’s votes, but has a quorum without them.
cluster 5 seed=8 clients=2 pre-vote=no
timeout n1
run until acknowledged 6
cut n1 -> n2
run until candidacy n2
expect candidate n2 and leader n1
`,

  // Partial connectivity: the leader has lost its quorum, but every node is still connected to some other node.
  'quorum-loss': `
title The leader has lost its quorum
group Network
about Every node can reach only n1. The leader, n5, has lost its quorum. n1 could win an election, but still gets n5’s heartbeats. After two timeouts without a quorum, n5 steps down and n1 takes over.
try Measure the time from the partition to the next reply. It is less than eight timeouts.
try Disable check quorum (Cluster) before n5 steps down. n5 then leads forever, and no command completes.
cluster 5 seed=3 clients=2
timeout n5
run until acknowledged 6
cut n2 -> n3
cut n3 -> n2
cut n2 -> n4
cut n4 -> n2
cut n2 -> n5
cut n5 -> n2
cut n3 -> n4
cut n4 -> n3
cut n3 -> n5
cut n5 -> n3
cut n4 -> n5
cut n5 -> n4
expect leader n5
`,

  // Partial connectivity: the only electable node is missing the latest chosen entries.
  'constrained-election': `
title The only electable node is behind
group Network
about The leader, n5, is isolated, and the other nodes can reach only n1. n1 has missed the latest commands but can still be elected, because the promises report the missing entries.
try Compare n1’s log before and after the election.
try Compare Raft, where a node votes only for a candidate whose log is at least as up to date as its own. No node could win here.
cluster 5 seed=4 clients=2
timeout n5
run until acknowledged 4
cut n5 -> n1
run until acknowledged 6
isolate n5
cut n2 -> n3
cut n3 -> n2
cut n2 -> n4
cut n4 -> n2
cut n3 -> n4
cut n4 -> n3
expect leader n5
`,

  // Partial connectivity: without pre-vote, two nodes that cannot reach each other would depose each other indefinitely.
  chain: `
title Pre-vote in a partial partition
group Network
about n1 and n2 can reach n3, but not each other. n2 gets no heartbeats and sends a pre-vote request. n3 still hears from n1 and declines, so n1 remains the leader.
try Send a command to n2. n2 knows of no leader, so the client has to find n1 itself.
try Disable pre-vote (Cluster). n1 and n2 then keep deposing each other.
cluster 3 seed=3 clients=2
timeout n1
run until acknowledged 6
cut n1 -> n2
cut n2 -> n1
expect leader n1
`,

  // (rule R2) Entries that are known to be chosen can be copied without a vote.
  'catch-up': `
title A follower catches up
group Network
about n4 was down while the cluster continued. It now sees a commit index far past the end of its log, and requests the missing entries.
try Inspect the reply. It contains chosen entries, which n4 learns without voting.
try Compare n4’s disk with another node’s. n4 stores learned entries instead of votes.
cluster 5 seed=12 clients=3 think=5ms
timeout n1
run until acknowledged 4
crash n4
run until acknowledged 16
restart n4
run until asking n4
expect leader n1 and in flight 1 CatchUpRequest n4 -> n1
`,

  // Delivery is unreliable, so messages are resent until they are answered.
  lossy: `
title A lossy network
group Network
about One message in eight is lost, and one in twelve is duplicated. Nodes resend unanswered messages, and duplicates have no effect.
try Find a duplicate in the event list, and see how the receiver handled it.
try Raise the message loss to 40%.
cluster 5 seed=10 loss=12% duplicates=8% clients=3
run until acknowledged 4
run until in flight 8 any
expect leader
`,

  // Heavy-tailed delays affect p99 latency and trigger elections.
  'heavy-tail': `
title Heavy-tailed network delays
group Network
about Most messages take 10 ms, but one in sixteen takes ten times as long. A quorum does not wait for the slowest node, so only a few replies are very slow. With a 60 ms timeout, a late heartbeat sometimes triggers an election.
try Play for a few seconds and open Metrics. The median latency is about 55 ms, and p99 is 200 ms or more. Count the leader changes.
try Set the election timeout to 200 ms (Cluster). The leader stays in place and p99 improves. The remaining tail comes from the network.
try Enable pre-vote (Cluster). One late heartbeat then no longer deposes the leader.
try Set the delay distribution to uniform (Network). p99 drops to about 45 ms.
cluster 5 seed=7 delay-shape=heavy timeout=60ms clients=3 think=100ms client-timeout=1s pre-vote=no
timeout n1
run until leader n1
run until acknowledged 6
run until candidacy
expect candidate and acknowledged 6
`,

  // With per-link delays, a commit waits only for the nearest follower.
  'three-regions': `
title Three regions
group Network
about West US, East US and West Europe each have one node and one client, with measured delays. n1 leads from West US. It commits as soon as East US replies, without waiting for Europe.
try Watch c3 in Europe. Its latency is three times that of c1.
try Use Compare to measure each leader placement, and see whether a leader in the middle is faster.
try Move a node to another continent (Network, Regions).
cluster 3 seed=3 clients=3 regions=west-us,east-us,west-europe delay=500us timeout=500ms resend=200ms client-timeout=650ms
timeout n1
run until acknowledged 6
expect leader n1
`,
};
