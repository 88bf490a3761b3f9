export const READ_AND_LEASE_SCENARIOS = {
  // (rules Q1-Q5) Compares the five read modes in one cluster.
  'read-modes': `
title Five read modes: linearizable or stale
group Reads and leases
about Clients send writes and stale reads for one key. Send your own reads in any of five modes, and compare their cost and consistency.
try Send “x?” in each mode and count the round trips: log, quorum, leader lease, follower lease and stale.
try Change the default read mode (Clients), and watch the messages per command.
cluster 5 seed=17 clients=3 keys=1 reads=60 read-mode=stale lease=200ms follower-lease=80ms think=10ms
run until leader n1 or leader n2 or leader n3 or leader n4 or leader n5
run until lease
run until acknowledged 8
command x? quorum
expect leader and in flight 1 Request
`,

  // (rule Q3) A lease that accounts for bounded clock drift.
  'lease-drift': `
title Leader lease with clock drift
group Reads and leases
about Clocks run up to 10% fast or slow. The leader is isolated while it holds a lease. The other nodes must not start an election until the lease has expired, even on the slowest clock.
try Press Play. Another node becomes the leader only after the lease expires.
try Open “A lease that ignores clock drift” to see why the drift bound is needed.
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
about Every node serves reads under a lease from the leader. In return, the leader commits a slot only after every lease holder has voted or its lease has expired.
try Isolate a follower. The next write waits until that follower’s lease expires.
try Switch to quorum reads. Each read then costs a round trip, but writes no longer wait for leases.
cluster 3 seed=19 clients=3 reads=80 read-mode=follower-lease lease=300ms follower-lease=120ms think=10ms timeout=400ms
run until sent LeaseGrant
run until acknowledged 6
expect leader and lease
`,
};
