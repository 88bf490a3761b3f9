export const READ_AND_LEASE_SCENARIOS = {
  // (rules Q1-Q5) Compares the five read modes in one cluster.
  'read-modes': `
title Five ways to read
group Reads and leases
about The clients send writes and stale reads on one key. Your own reads may go in any of the five ways. Compare what each costs and how old an answer it may give.
try Send “x?” in each mode and compare round trips: through the log, by a quorum, under the leader’s lease, under a follower’s, and stale.
try Set “How reads are answered” for the whole load, and watch messages per command.
cluster 5 seed=17 clients=3 keys=1 reads=60 read-mode=stale lease=200ms follower-lease=80ms think=10ms
run until leader n1 or leader n2 or leader n3 or leader n4 or leader n5
run until lease
run until acknowledged 8
command x? quorum
expect leader and in flight 1 Request
`,

  // (rule Q3) A lease that accounts for bounded clock drift.
  'lease-drift': `
title A lease and its drift
group Reads and leases
about Clocks run up to 10 % fast or slow. The leader is cut off while it holds a lease; the others may not start an election until the lease is over, even by the slowest clock.
try Go on: elections are held back, the lease runs out, and only then does another node lead.
try Open “A lease without a bound” to see what the bound is for.
cluster 3 seed=3 clients=0 timeout=60ms lease=300ms drift=10%
timeout n1
run until leader n1
run until lease n1
command x=1 to n1
run until acknowledged 1
partition n1 | n2 n3
expect lease n1
`,

  // (rule Q4) Followers serve reads, and writes wait for the lease holders.
  'follower-lease': `
title Follower leases
group Reads and leases
about Every node answers reads under a lease that the leader has granted. In return the leader counts no slot as chosen before every holder has voted, or its lease is over.
try Cut one follower off: the next write waits until that lease has run out.
try Set the mode to “quorum” and see reads cost a round trip, and writes go on.
cluster 3 seed=19 clients=3 reads=80 read-mode=follower-lease lease=300ms follower-lease=120ms think=10ms timeout=400ms
run until sent LeaseGrant
run until acknowledged 6
expect leader and lease
`,
};
