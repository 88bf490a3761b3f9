export const DISK_SCENARIOS = {
  // (rule D3) Votes wait for the disk, but a quorum of fast disks is enough.
  'slow-disk': `
title A slow disk
group Disks
about n2 and n4 need 60 ms for a sync, the others 1 ms: their votes come late, and are not needed, since three fast nodes are a quorum.
try See the Accepted messages held at the disks of n2 and n4.
try Crash n3: now every command waits for a slow disk.
try Set n1’s disk, the leader’s own, to 60 ms.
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
about A sync takes 8 ms, so each disk collects up to 12 records, or those of 4 ms, and makes them durable together.
try Watch records gather in the write cache, and many votes leave at once.
try Set the group to 1 record, and compare commands per second.
cluster 3 seed=15 sync=8ms group=12 group-time=4ms clients=12 think=0 delay=5ms window=16
run until acknowledged 24
run until open 4
expect leader and unsynced
`,

  'disk-spinning': `
title Disk: spinning disk
group Disks
about A sync takes between 5 and 11 ms. Votes wait for the disk, not for the network.
try Give one follower an SSD: its vote and the leader’s own are a quorum, and nobody waits for the other follower.
try Crash a node or pull the plug: see what is lost, and that no answer was.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=8ms disk-throughput=250000 sync-jitter=35%
run until acknowledged 24
expect leader
`,

  'disk-ssd': `
title Disk: SSD
group Disks
about A sync takes about 1 ms, and now and then one stalls for 60 ms.
try Watch a stall at one disk: nobody notices, at a follower or at the leader, because the two other nodes are a quorum.
try Crash a node or pull the plug: see what is lost, and that no answer was.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=1ms sync-jitter=30% stalls=1% stall-time=60ms
run until acknowledged 24
expect leader
`,

  'disk-nvme': `
title Disk: NVMe
group Disks
about A sync takes about 0.1 ms. So commands wait for the network, and hardly for the disk.
try Compare the latency with the spinning disk: a round trip is left.
try Crash a node or pull the plug: see what is lost, and that no answer was.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=100us disk-throughput=2000000 sync-jitter=20%
run until acknowledged 24
expect leader
`,

  'disk-battery': `
title Disk: battery-backed cache
group Disks
about Behind the cache is a spinning disk of 8 ms, and nobody waits for it: what is written is safe as long as the battery works.
try Let the battery of a node fail and crash that node: promises that it has sent are gone, and the check I4 says so.
try Crash a node or pull the plug: see what is lost, and that no answer was.
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=8ms disk-throughput=250000 battery=yes
run until acknowledged 24
expect leader
`,

  'disk-full': `
title A full disk
group Disks
about The disk of n2 is full. It cannot write what it would promise, so it stops and says so; the others go on without it.
try Free the disk of n2: it comes back from its records with every promise it made.
try Fill a second disk, then a third: without a quorum nothing is chosen.
cluster 5 seed=13 clients=2
run until acknowledged 4
fill-disk n2
run until disk-full n2
expect damaged n2 and leader
`,

  // (rule D7) The first invalid record at the tail ends the log. No message that depends on that record has been sent.
  'torn-tail': `
title A torn tail
group Disks
about n3 crashed while its disk was writing: the last record of its log is torn. Its checksum does not fit, and the mark that each synced record has is missing. So the vote in it never left the node.
try Restart n3: recovery cuts the record off, and n3 learns or votes anew.
try Look at n3’s log, row by row, before and after.
cluster 3 seed=16 sync=20ms clients=3
timeout n1
run until acknowledged 5
run until voted 7 on n3
crash n3
expect torn n3 and leader n1
`,

  // (rule D7) Corruption in the middle of a log must not be treated as a torn tail.
  'damaged-record': `
title A damaged record
group Disks
about A record in the middle of n3’s log does not fit its checksum, and whole records follow it. A crash never does that. So n3 cannot know what it had promised, and takes no part.
try Look at n3’s stored log, row by row, and compare “A torn tail”, where recovery may cut.
try Let it rejoin under a new identity (Cluster, Members).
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
about n4 came back with an empty disk. It no longer knows what it had promised and voted for, so it takes no part under its old name.
try Read on its card why it waits, and in the log what the others still hold.
try Cluster, Members: “Rejoin n4 under a new identity”. n6 comes as a learner, is taught what is chosen, and takes n4’s place through the log.
try Crash two more nodes without doing that: two of five votes are no quorum, and n4’s may not be the third.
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
about The power failed in the middle of the work, and is back. Every node has lost its memory and what its disk had not synced. Every message is gone.
try See what each node found on its disk: promises and votes, and which slots it knew to be chosen.
try See the first leader after it learn and propose again what was open; the clients’ answers still hold.
cluster 5 seed=17 timeout=120ms heartbeat=40ms clients=4 think=5ms
run until acknowledged 12
run until open 3
power failure
expect no leader
`,
};
