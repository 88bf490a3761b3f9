export const NETWORK_SCENARIOS = {
  // A gap in the log: a later slot is chosen before an earlier one.
  'lost-accept': `
title A lost Accept leaves a gap
group Messages
about All Accepts for one slot were lost. So the slot after it is chosen first, and nothing can be applied past the gap.
try Look at the gap in the log: chosen above it, not applied.
try Go on: about 100 ms later the leader sends the Accepts again, and the gap closes.
try Drop them again, or crash the leader before that: the next leader fills the slot with a no-op.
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
title A partition, minority side
group Messages
about The leader is cut off with one other node. It believes that it still leads, but cannot get the votes of a quorum. The three nodes on the other side have elected another leader.
try Send a command to each of the two leaders.
try Heal the partition: a higher ballot is heard of, and the old leader steps down.
cluster 5 seed=8 timeout=120ms heartbeat=40ms client-timeout=200ms
timeout n1
run until acknowledged 6
partition n1 n2 | n3 n4 n5
run until election
expect leader n1 and in flight 1 Accept
`,

  // An asymmetric link: the leader receives a node's messages, but the node does not receive the leader's.
  'one-way': `
title A link cut one way
group Messages
about n2 does not hear the leader n1 any more, but everybody hears n2. n2 believes that n1 is dead, starts an election, and will win it, though nothing is wrong with n1.
try See n1 step down at n2’s Prepare: n1’s own Promise is lost on the way, but n2 and two others are a quorum.
try Mend the link from n1 to n2 now (Network, or press the link): it is too late, and n2 is elected all the same.
try Turn “Pre-vote” on (Cluster, Links that fail in part), mend the link and cut it again: n2 asks first, and nobody would promise.
try Cut the other way round, n2 to n1: n2 votes, n1 never hears of it, and three other nodes are a quorum without it.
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
group Messages
about Every node still reaches n1, and no other node. The leader n5 gets no quorum any more; n1 could, but still hears n5. n5 steps down when no quorum has answered it for two time-outs, and n1 takes over.
try Count the time from the cut to the next answer: less than eight time-outs.
try Turn “Check quorum” off (Cluster, Links that fail in part) before n5 steps down: it leads for ever, and no command is answered.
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
title Only one can be elected, and it is behind
group Messages
about The leader n5 is cut off, and the others reach n1 alone. n1 has missed the last commands. It is elected all the same: its quorum’s promises bring what it lacks.
try Look at n1’s row of the log before and after it is elected.
try Compare Raft: there a node votes only for a log that is as complete as its own, and here nobody could be elected.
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
title Three nodes in a chain
group Messages
about n1 and n2 reach n3, but not each other. n2 hears no leader, and asks whether it may start an election. n3 hears n1 and says no. So n1 goes on leading.
try Ask n2 for something: it knows no leader, and its client finds n1 by itself.
try Turn “Pre-vote” off (Cluster, Links that fail in part): n1 and n2 take the lead from each other again and again.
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
group Messages
about n4 was down while the others went on. Now it hears a commit index far beyond its own log, and asks for the entries that it missed.
try See the reply bring chosen entries: they are learned, not voted for.
try Compare n4’s disk with another’s: learned records instead of votes.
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
group Messages
about One message in eight is lost, and one in twelve arrives twice. A message without an answer is sent again. One that arrives twice changes nothing.
try Find a duplicate in the event list, and what it did.
try Set the loss to 40 %.
cluster 5 seed=10 loss=12% duplicates=8% clients=3
run until acknowledged 4
run until in flight 8 any
expect leader
`,

  // Heavy-tailed delays affect p99 latency and trigger elections.
  'heavy-tail': `
title Delays with a heavy tail
group Messages
about Most messages take 10 ms, but one in sixteen takes ten times as long. Most answers do not suffer, because a quorum does not wait for its slowest node. A few answers are very slow. And followers with a time-out of 60 ms sometimes believe that a living leader is dead, because its heartbeat is late.
try Play some seconds and look at Numbers: half of all answers come within about 55 ms, the slowest one in a hundred takes 200 ms or more. Count the leaders.
try Set the election time-out to 200 ms (Cluster): the leader stays, and the slowest answers get better. What is left is the tail itself.
try Turn “Pre-vote” on (Cluster, Links that fail in part): one late heartbeat deposes nobody.
try Set the shape of the delay to uniform (Network): the slowest one in a hundred takes about 45 ms.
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
group Messages
about One node and one client are in each of West US, East US and West Europe, with measured delays. n1 leads from West US. It commits when East US has answered, and does not wait for Europe.
try Watch c3 in Europe: it waits three times as long as c1.
try Is the cluster faster with the leader in the middle? Press Compare: it measures each place of the leader.
try Move a node to another continent (Network, Regions).
cluster 3 seed=3 clients=3 regions=west-us,east-us,west-europe delay=500us timeout=500ms resend=200ms client-timeout=650ms
timeout n1
run until acknowledged 6
expect leader n1
`,
};
