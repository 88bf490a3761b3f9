export const LEADER_SCENARIOS = {
  // The default scenario. The leader crashed with three uncommitted slots: one will be chosen with no live node knowing, one is lost, and
  // one is partly replicated.
  'leader-dies': `
title The leader dies with three slots open
group Leaders
about The leader has just crashed with three slots open: its Accepts for slot 7 are still under way to everybody, those for slot 8 were lost, and those for slot 9 will reach two nodes.
try See slot 7 become chosen, though nobody alive can know it yet (row In fact of the log).
try Watch who starts an election, and what its quorum reports.
try See the new leader propose two of the entries again under its own ballot, and fill slot 8 with a no-op.
try Restart n5, and see it catch up.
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
title Duelling candidates
group Leaders
about Two nodes start elections in turn, each with a ballot above the other’s. The Accepts of n5, which leads 2.n5, are under way. Right behind them comes n1’s Prepare of 3.n1: it will make n5 step down before n5 can count a quorum.
try See who refuses whom, and with which ballot.
try Look at slot 1 when n1 leads again: its entry had been chosen under 2.n5, unknown to anybody, and n1 has to propose it again.
try Start another election on n5 (its menu) before n1 has had its entry chosen: that can go on for ever, and nothing wrong is ever chosen.
try Leave them alone: they back off by random, growing times, and one gets through.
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
group Leaders
about No message between nodes arrives by itself here: n1 and n3 both start an election, and what they ask waits at its receivers until you deliver it.
try Select a message that waits (the key . or a press on it) and deliver it (⇧ D). Two promises, its own among them, make a candidate the leader.
try Send a command, and have it chosen with as few deliveries as you can.
try Deliver n3’s Prepare between n1’s Accept and its answer, and see who may go on, and with which value.
try Try to have two values chosen in one slot. You can lose, copy, and reorder whatever you like.
cluster 3 seed=4 by-hand=yes election=lazy timeout=10s heartbeat=5s resend=10s client-timeout=60s clients=0
timeout n1
timeout n3
run 30ms
expect candidate n1 and candidate n3 and in flight 4 Prepare
`,

  // Unlike a crashed node, a paused node resumes with all of its stale state.
  paused: `
title The leader falls asleep
group Leaders
about The leader was paused, as by a long garbage collection, and another one was elected. Now it wakes up. First it sends messages of its old ballot; then it reads what has arrived meanwhile.
try See its messages refused, and the old leader step down at the Prepare that it had slept through.
try Find slot 7: its votes were counted late, and the new leader had proposed the same entry.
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
title Time-outs too short: leader churn
group Leaders
about The election time-out is shorter than the time between two heartbeats, so followers believe that a living leader is dead, and Phase 1 runs again and again.
try Count the elections, and the messages that each command costs.
try Set the election time-out to 200 ms, and see one leader stay.
try Turn “Pre-vote” on instead (Cluster, Links that fail in part): a follower that suspects the leader alone gets no yes.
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
group Leaders
about No node starts an election until a command arrives where no leader is known: the first request starts Phase 1.
try See the first two requests arrive at two nodes, and both of them start an election.
try Crash the leader, and see that nothing happens until the next command comes.
cluster 5 seed=4 election=lazy
run until sent Request
expect no leader and in flight 1 Request
`,

  // Rule E4: runs Basic Paxos for each slot, to show the messages and round trips that Multi-Paxos saves.
  basic: `
title Basic Paxos: every command pays both phases
group Leaders
about Nobody stays leader: whichever node has received a command runs Phase 1 and Phase 2 for it, and then stops leading.
try Count the message delays of one command, and compare them with “Three nodes, calm”.
try Add a second client: now two nodes often compete to lead.
cluster 3 seed=6 election=basic clients=1 client-timeout=2s
run until acknowledged 2
run until sent Prepare
expect candidate and in flight 2 Prepare
`,
};
