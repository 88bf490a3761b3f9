export const CHECKPOINT_SCENARIOS = {
  // (rule C3) Each node takes checkpoints independently.
  'checkpoints-own': `
title Checkpoints, each node by itself
group Checkpoints and recovery
about Every 10 applied slots each node freezes its state, serialises it, writes it, and cuts its log once that is synced.
try Watch the slots fold away at the left of each row, not at the same moment everywhere.
try Crash a node between “written” and “synced” and restart it: its log is whole.
cluster 5 seed=14 checkpoint=10 serialise=30ms clients=3 think=5ms
run until checkpointing
expect leader
`,

  // (rule C4) The leader selects the checkpoint index.
  'checkpoints-coordinated': `
title Checkpoints, coordinated
group Checkpoints and recovery
about The leader names a slot, waits until every member has a checkpoint there, and then tells them to cut. n4’s disk is slow: all logs wait for it, up to a bound.
try Watch “Checkpoint at”, “done” and “Cut up to” travel.
try Crash n4: after the bound a quorum is enough, and n4 needs the checkpoint when it comes back.
cluster 5 seed=14 checkpoint=10 checkpoint-policy=coordinated checkpoint-wait=400ms sync.n4=60ms clients=3 think=5ms
run until sent CheckpointAt
expect leader and in flight 4 CheckpointAt
`,

  // (rule C5) The cost of a blocking checkpoint.
  'checkpoint-pause': `
title A checkpoint that blocks
group Checkpoints and recovery
about To take a checkpoint a node needs about 130 ms, and it does nothing else meanwhile. When the leader does that, everybody waits.
try Watch the messages that wait for the leader’s processor, and the answers come late.
try Set the mode to background or idle, and compare the latencies.
cluster 3 seed=4 checkpoint=20 checkpoint-mode=blocking serialise=300ms clients=4 think=0 client-timeout=1s
run until leader n1 or leader n2 or leader n3
run until acknowledged 12
run until checkpointing
expect leader
`,

  // (rule C5) A checkpoint waits until the node is idle, up to a time limit.
  'checkpoint-idle': `
title A checkpoint that waits for quiet
group Checkpoints and recovery
about A checkpoint is due after every 10 applied slots, but a node waits until it has applied nothing for 50 ms. Here three clients ask without a pause, so there is no such moment. The leader has waited for 300 ms. After 400 ms it takes the checkpoint all the same.
try Go on: 400 ms after the checkpoint was due, the leader begins it, of the slot that it has reached by then. Until then its log grows.
try Set the clients to 0 (Clients) when ten more slots are applied: the next checkpoint begins 50 ms after the last slot.
try Set the longest wait to 2 s (Cluster, Checkpoints), and see how far the logs grow; then set the mode to blocking: clients wait for the checkpoint now.
cluster 3 seed=9 checkpoint=10 checkpoint-mode=idle checkpoint-wait=400ms serialise=100ms clients=3 think=0
timeout n1
run until leader n1
run until applied 10 on n1
run 300ms
expect leader n1 and applied 30 on n1
`,

  // (rule D7) Recovery loads the newest checkpoint, then replays the later records.
  recovery: `
title Recovery from a checkpoint
group Checkpoints and recovery
about n2 is down. Its disk holds a checkpoint and the votes after it; from these it will come back.
try Restart n2 and step: it takes the checkpoint’s state, then applies what it knows chosen, entry by entry, and asks for the rest.
try Set “Checkpoint every” to 0 in a new world and see how much there is to replay.
try Set “To replay a record” to 10 ms (Disks) before you restart n2: it hears nothing until it has read its log.
cluster 3 seed=5 checkpoint=15 clients=3 think=5ms
run until truncated n2 15
run until applied 22 on n2
crash n2
run 30ms
expect crashed n2 and leader
`,

  // On a low-bandwidth link, a checkpoint's transfer time depends on its size.
  'narrow-link': `
title A checkpoint over a narrow link
group Checkpoints and recovery
about Every link carries 8 KiB a second. n5 was down while the others cut their logs: the checkpoint that it needs is on its way, and takes much longer than any other message.
try Watch the checkpoint’s message: what is sent to n5 after it waits behind it.
try Set the bandwidth to 1 KiB a second (Network), crash n5 and let it come back later: the transfer takes most of a second, and n5 is behind again when it has it.
try Set it to “no limit”: the checkpoint travels like any other message.
cluster 5 seed=12 checkpoint=12 clients=3 think=20ms keys=26 bandwidth=8
run until acknowledged 3
crash n5
run until truncated n1 36 and truncated n2 36 and truncated n3 36
restart n5
run until offer
expect up n5 and in flight 1 InstallCheckpoint
`,
};
