export const DISK_SCENARIOS = {
  // (rule D3) Votes wait for the disk, but a quorum of fast disks is enough.
  'slow-disk': `
title Slow fsync on two nodes
group Disks
about An fsync takes 60 ms on n2 and n4, and 1 ms on the other nodes. The three fast nodes are a quorum, so commits do not wait for the slow disks.
try Watch the Accepted messages of n2 and n4 wait for the fsync.
try Crash n3. Every command now waits for a slow disk.
try Set the fsync latency of the leader, n1, to 60 ms.
cluster 5 seed=14 sync.n2=60ms sync.n4=60ms clients=3
timeout n1
run until acknowledged 6
run until unsynced n2 and unsynced n4 and open 1
expect leader n1
`,

  // One sync covers many votes, trading latency for throughput.
  'group-commit': `
title Group commit
group Disks
about An fsync takes 8 ms, so each node collects up to 12 records, for at most 4 ms, and makes them durable with one fsync.
try Watch records collect in the write cache. The node then sends many votes at once.
try Set the group commit size to 1 record, and compare the throughput.
cluster 3 seed=15 sync=8ms group=12 group-time=4ms clients=12 think=0 delay=5ms window=16
run until acknowledged 24
run until open 4
expect leader and unsynced
`,

  'disk-spinning': `
title Disk: spinning disk
group Disks
about An fsync takes 5 to 11 ms. The disk, not the network, dominates the commit latency.
try Give one follower the fsync latency of an SSD. That follower and the leader form a quorum, so commits do not wait for the other follower.
try Crash a node or cause a power failure. Unsynced records are lost, but no acknowledged write is.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=8ms disk-throughput=250000 sync-jitter=35%
run until acknowledged 24
expect leader
`,

  'disk-ssd': `
title Disk: SSD
group Disks
about An fsync takes about 1 ms, but occasionally stalls for 60 ms.
try Watch one disk stall. Even if that disk is the leader’s, commits continue, because the other two nodes are a quorum.
try Crash a node or cause a power failure. Unsynced records are lost, but no acknowledged write is.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=1ms sync-jitter=30% stalls=1% stall-time=60ms
run until acknowledged 24
expect leader
`,

  'disk-nvme': `
title Disk: NVMe
group Disks
about An fsync takes about 0.1 ms. The network, not the disk, dominates the commit latency.
try Compare the latency with “Disk: spinning disk”. Little more than the network round trip remains.
try Crash a node or cause a power failure. Unsynced records are lost, but no acknowledged write is.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=100us disk-throughput=2000000 sync-jitter=20%
run until acknowledged 24
expect leader
`,

  'disk-battery': `
title Disk: battery-backed cache
group Disks
about A battery-backed cache hides the 8 ms latency of a spinning disk. Writes are durable as long as the battery works.
try Fail a node’s battery, then crash the node. It loses promises that it has already sent, which violates invariant I4.
try With working batteries, crash a node or cause a power failure. No acknowledged write is lost.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=8ms disk-throughput=250000 battery=yes
run until acknowledged 24
expect leader
`,

  'disk-full': `
title A full disk
group Disks
about n2’s disk is full. n2 cannot store promises or votes, so it stops and reports the error. The other nodes continue without n2.
try Free n2’s disk. n2 recovers from its log with all its promises intact.
try Fill a second disk, then a third. Without a quorum, nothing is chosen.
cluster 5 seed=13 clients=2
run until acknowledged 4
fill-disk n2
run until disk-full n2
expect damaged n2 and leader
`,

  // (rule D7) The first invalid record at the tail ends the log. No message that depends on that record has been sent.
  'torn-tail': `
title A torn write
group Disks
about n3 crashed during a disk write, so the last record of its write-ahead log is torn: the checksum is wrong and the sync marker is missing. The record was never synced, so n3 never sent that vote.
try Restart n3. Recovery discards the torn record, and n3 then learns the entry or votes again.
try Compare n3’s stored log before and after the restart.
cluster 3 seed=16 sync=20ms clients=3
timeout n1
run until acknowledged 5
run until voted 7 on n3
crash n3
expect torn n3 and leader n1
`,

  // (rule D7) Corruption in the middle of a log must not be treated as a torn tail.
  'damaged-record': `
title A corrupt log record
group Disks
about A record in the middle of n3’s log has a wrong checksum, and valid records follow it. A crash cannot cause that. n3 no longer knows what it has promised, so it does not participate.
try Inspect n3’s stored log. Compare “A torn write”, where recovery can safely discard the record.
try Let n3 rejoin under a new identity (Cluster, Members).
cluster 5 seed=16 clients=2
timeout n1
run until acknowledged 6
crash n3
damage n3 4
restart n3
run until acknowledged 8
expect damaged n3 and leader
`,

  // (rule D8) A node that has lost its disk must rejoin under a new identity.
  'lost-disk': `
title A lost disk
group Disks
about n4 restarted with an empty disk. It has lost its promises and votes, so it must not participate under its old identity.
try Read n4’s status on its card, and see in the log which entries the other nodes still hold.
try Let n4 rejoin under a new identity (Cluster, Members). n6 joins as a learner, catches up, and replaces n4 through a membership change.
try Instead, crash two more nodes. Two of five votes are not a quorum, and n4 must not supply the third.
cluster 5 seed=13 clients=2
timeout n1
run until acknowledged 8
crash n4
lose-disk n4
restart n4
run until acknowledged 10
expect damaged n4 and leader
`,

  // All volatile state is lost at once, but every acknowledged command is on disk.
  'power-failure': `
title Power failure
group Disks
about All nodes lost power under load and have restarted. Their memory, their unsynced records and all messages in flight are gone.
try See what each node recovered from its disk: promises, votes, and the slots that it knew were chosen.
try Watch the next leader recover the open slots and propose them again. No acknowledged write is lost.
cluster 5 seed=17 timeout=120ms heartbeat=40ms clients=4 think=5ms
run until acknowledged 12
run until open 3
power failure
expect no leader
`,
};
