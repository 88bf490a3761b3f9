export const LEADER_SCENARIOS = {
  // The default scenario. The leader crashed with three uncommitted slots: one will be chosen with no live node knowing, one is lost, and
  // one is partly replicated.
  'leader-dies': `
title The leader dies with three slots open
group Leaders and failover
about A failover with three commands in flight. The crashed leader’s Accepts for slot 7 will reach every node, those for slot 8 were lost, and those for slot 9 will reach two nodes.
try Watch slot 7 become chosen in the log’s global view, although no live node knows it yet.
try See which node starts an election, and which votes its quorum reports.
try Watch the new leader propose two entries again in its own ballot, and fill slot 8 with a no-op.
try Restart n5 and watch it catch up.
cluster 5 seed=27 timeout=60ms heartbeat=20ms think=30ms client-timeout=300ms
run until acknowledged 6 and sent Request c1 -> n5
command w=1
run until open 3
drop all Accept 8
drop Accept 9 n5 -> n1
drop Accept 9 n5 -> n2
crash n5
expect no leader and in flight 4 Accept 7 and in flight 2 Accept 9
`,

  // Each candidate's Phase 1 preempts the other candidate's proposals.
  duelling: `
title Dueling candidates (livelock)
group Leaders and failover
about Two nodes keep preempting each other with higher ballots. n5 leads in ballot 2.n5 and has sent its Accepts. n1’s Prepare for 3.n1 is right behind them, and will depose n5 before n5 can count a quorum.
try See which messages are rejected, and because of which ballot.
try Look at slot 1 when n1 leads again. Its entry was chosen in 2.n5 without any node knowing, so n1 must propose the same entry.
try Start another election from n5’s menu before n1 gets its entry chosen. This livelock can continue forever, but it never violates safety.
try Do nothing. Randomized exponential backoff lets one candidate win.
cluster 5 seed=11
timeout n1
run until sent Promise 1.n1 n3 -> n1
timeout n5
run until sent Accept 2.n5
timeout n1
run until sent Prepare 3.n1
expect leader n5 and candidate n1 and in flight 4 Prepare 3.n1
`,

  // The user controls the delivery order. Paxos must be safe in every order.
  'by-hand': `
title You are the network
group Leaders and failover
about You deliver every message between nodes, in any order. n1 and n3 have both started an election, and their Prepares are waiting.
try Select a waiting message (click it, or press the period key) and deliver it (⇧ D). A candidate needs two promises, including its own.
try Send a command, and get it chosen with as few deliveries as possible.
try Deliver n3’s Prepare between n1’s Accept and the reply. See which node can continue, and with which value.
try Try to get two values chosen in one slot. You may drop, duplicate and reorder any message.
cluster 3 seed=4 by-hand=yes election=lazy timeout=10s heartbeat=5s resend=10s client-timeout=60s clients=0
timeout n1
timeout n3
run 30ms
expect candidate n1 and candidate n3 and in flight 4 Prepare
`,

  // Unlike a crashed node, a paused node resumes with all of its stale state.
  paused: `
title A stale leader resumes after a GC pause
group Leaders and failover
about The leader was paused, as in a long garbage collection, and another node was elected. The old leader now resumes. It sends messages in its old ballot before it reads the messages that arrived during the pause.
try Watch the other nodes reject its messages. The old leader steps down when it reads the Prepare that it missed.
try Look at slot 7. The old leader counts its votes late, and the new leader has proposed the same entry.
try Pause the new leader.
cluster 5 seed=13 timeout=120ms heartbeat=40ms
timeout n1
run until acknowledged 5
run until open 1
pause n1
run until election
run 30ms
resume n1
expect leader n1
`,

  // The failure detector mistakes a slow network for a failed leader.
  churn: `
title Leader churn from short timeouts
group Leaders and failover
about The election timeout is shorter than the heartbeat interval. Followers keep suspecting a healthy leader, so Phase 1 runs again and again.
try Count the elections and the messages per command.
try Set the election timeout to 200 ms. One leader then stays in place.
try Enable pre-vote instead (Cluster). A single follower that suspects the leader then cannot start an election.
cluster 5 seed=5 timeout=35ms heartbeat=45ms delay=14ms jitter=9ms clients=3 pre-vote=no
run until candidacy
run until election
run until election
run until election
expect leader
`,

  // (rule E3) An election starts only when a request arrives.
  lazy: `
title Lazy election
group Leaders and failover
about Nodes have no election timer. Phase 1 starts only when a request reaches a node that knows of no leader.
try Watch the first two requests arrive at different nodes, which both start an election.
try Crash the leader. Nothing happens until the next command arrives.
cluster 5 seed=4 election=lazy
run until sent Request
expect no leader and in flight 1 Request
`,

  // Rule E4: runs Basic Paxos for each slot, to show the messages and round trips that Multi-Paxos saves.
  basic: `
title Basic Paxos: both phases for every command
group Leaders and failover
about There is no stable leader. The node that receives a command runs Phase 1 and Phase 2 for that command, and then steps down.
try Count the message delays of one command, and compare with “Three nodes, calm”.
try Add a second client. Two nodes now often compete to lead.
cluster 3 seed=6 election=basic clients=1 client-timeout=2s
run until acknowledged 2
run until sent Prepare
expect candidate and in flight 2 Prepare
`,
};
