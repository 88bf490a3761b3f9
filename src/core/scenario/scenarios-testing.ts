// Scenarios that open in a state that tests and screenshots need. Most built-in scenarios open before their fault instead.

export const TEST_SCENARIOS = {
  'checkpoints-own': `title Independent checkpoints
cluster 5 seed=14 checkpoint=10 serialise=30ms clients=3 think=5ms
run until checkpointing`,
  'client-retries': `title A client retries
cluster 3 seed=18 clients=2 reads=0 client-timeout=120ms
timeout n1
run until acknowledged 4
drop next Reply any -> c1
run until retry c1`,
  'damaged-record': `title A corrupt log record
cluster 5 seed=16 clients=2
timeout n1
run until acknowledged 6
crash n3
damage n3 4
restart n3
run until acknowledged 8`,
  'disk-battery': `title Disk: battery-backed cache
cluster 3 seed=33 delay=2ms jitter=500us clients=8 think=0 sync=8ms disk-throughput=250000 battery=yes
run until acknowledged 24`,
  duelling: `title Dueling candidates (livelock)
cluster 5 seed=11
timeout n1
run until sent Promise 1.n1 n3 -> n1
timeout n5
run until sent Accept 2.n5
timeout n1
run until sent Prepare 3.n1`,
  'early-answers': `title Replying before fsync
cluster 3 seed=29 checkpoint=0 sync=40ms sync-policy=early clients=3 think=5ms
run until acknowledged 12`,
  'follower-lease': `title Follower leases
cluster 3 seed=19 clients=3 reads=80 read-mode=follower-lease lease=300ms follower-lease=120ms think=10ms timeout=400ms
run until sent LeaseGrant
run until acknowledged 6`,
  'lost-disk': `title A lost disk
cluster 5 seed=13 clients=2
timeout n1
run until acknowledged 8
crash n4
lose-disk n4
restart n4
run until acknowledged 10`,
  'narrow-link': `title Installing a snapshot over a slow link
cluster 5 seed=12 checkpoint=12 clients=3 think=20ms keys=26 bandwidth=8
run until acknowledged 3
crash n5
run until truncated n1 36 and truncated n2 36 and truncated n3 36
restart n5
run until offer`,
  'nine-nodes': `title Nine nodes
cluster 9 seed=2 clients=3
run until acknowledged 4
run until open 2`,
  'power-failure': `title Power failure
cluster 5 seed=17 timeout=120ms heartbeat=40ms clients=4 think=5ms
run until acknowledged 12
run until open 3
power failure`,
  'raft-transfer': `title Raft leadership transfer
cluster 3 protocol=raft seed=3 clients=2 think=10ms
timeout n1
run until leader n1
run until applied 4 everywhere
run until open 1
transfer to n3`,
  'read-modes': `title Five read modes: linearizable or stale
cluster 5 seed=17 clients=3 keys=1 reads=60 read-mode=stale lease=200ms follower-lease=80ms think=10ms
run until leader n1 or leader n2 or leader n3 or leader n4 or leader n5
run until lease
run until acknowledged 8
command x? quorum`,
  recovery: `title Crash recovery from a checkpoint
cluster 3 seed=5 checkpoint=15 clients=3 think=5ms
run until truncated n2 15
run until applied 22 on n2
crash n2
run 30ms`,
  'slow-disk': `title Slow fsync on two nodes
cluster 5 seed=14 sync.n2=60ms sync.n4=60ms clients=3
timeout n1
run until acknowledged 6
run until unsynced n2 and unsynced n4 and open 1`,
  'three-regions': `title Three regions
cluster 3 seed=3 clients=3 regions=west-us,east-us,west-europe delay=500us timeout=500ms resend=200ms client-timeout=650ms
timeout n1
run until acknowledged 6`,
  'torn-tail': `title A torn write
cluster 3 seed=16 sync=20ms clients=3
timeout n1
run until acknowledged 5
run until voted 7 on n3
crash n3`,
} as const;
