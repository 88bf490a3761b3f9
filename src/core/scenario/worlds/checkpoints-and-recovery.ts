export const CHECKPOINT_SCENARIOS = {
  // (rule C3) Each node takes checkpoints independently.
  'checkpoints-own': `
title Independent checkpoints
group Checkpoints and recovery
about Every 10 applied slots, each node takes a checkpoint (a snapshot of its state). Once the checkpoint is on disk, the node compacts its log by truncating the covered slots.
try Watch the log compaction at the left of each row. The nodes truncate at different times.
try Crash a node after it writes a checkpoint but before the fsync, then restart it. Its log is still complete.
cluster 5 seed=14 checkpoint=10 serialise=30ms clients=3 think=5ms
run until checkpointing
expect leader
`,

  // (rule C4) The leader selects the checkpoint index.
  'checkpoints-coordinated': `
title Coordinated checkpoints
group Checkpoints and recovery
about The leader picks a slot, waits until every member has a checkpoint of that slot, and then tells them to truncate their logs. n4 has a slow disk, so all nodes wait for n4, up to a time limit.
try Follow the three kinds of message: the checkpoint request, the confirmations and the order to truncate.
try Crash n4. After the time limit, a quorum is enough, and n4 must install the checkpoint when it restarts.
cluster 5 seed=14 checkpoint=10 checkpoint-policy=coordinated checkpoint-wait=400ms sync.n4=60ms clients=3 think=5ms
run until sent CheckpointAt
expect leader and in flight 4 CheckpointAt
`,

  // (rule C5) The cost of a blocking checkpoint.
  'checkpoint-pause': `
title Blocking checkpoints
group Checkpoints and recovery
about A checkpoint takes about 130 ms, during which the node handles no messages. When the leader takes a checkpoint, the whole cluster stalls.
try Watch messages queue at the leader and delay the replies.
try Set the checkpoint mode to background or idle, and compare the latency.
cluster 3 seed=4 checkpoint=20 checkpoint-mode=blocking serialise=300ms clients=4 think=0 client-timeout=1s
run until leader n1 or leader n2 or leader n3
run until acknowledged 12
run until checkpointing
expect leader
`,

  // (rule C5) A checkpoint waits until the node is idle, up to a time limit.
  'checkpoint-idle': `
title Checkpoints when idle
group Checkpoints and recovery
about A checkpoint is due every 10 applied slots, but a node first waits for 50 ms without work. Three clients keep the cluster busy, so that never happens. The leader has waited 300 ms, and its limit is 400 ms.
try Press Play. The log grows until the limit is reached, and the leader then checkpoints its latest applied slot.
try After ten more slots are applied, set the number of clients to 0. The next checkpoint starts 50 ms after the last slot.
try Raise the maximum checkpoint wait to 2 s and watch the logs grow. Then set the mode to blocking, which makes clients wait for the checkpoint.
cluster 3 seed=9 checkpoint=10 checkpoint-mode=idle checkpoint-wait=400ms serialise=100ms clients=3 think=0
timeout n1
run until leader n1
run until applied 10 on n1
run 300ms
expect leader n1 and applied 30 on n1
`,

  // (rule D7) Recovery loads the newest checkpoint, then replays the later records.
  recovery: `
title Crash recovery from a checkpoint
group Checkpoints and recovery
about n2 has crashed. It will recover by loading the checkpoint on its disk and replaying the rest of its write-ahead log.
try Restart n2 and step forward. n2 loads the checkpoint, applies the entries that it knows are chosen, and requests the rest.
try Start a new run with a checkpoint interval of 0, and see how much more there is to replay.
try Set the replay time per record to 10 ms (Disks) before you restart n2. n2 receives no messages until it has read its log.
cluster 3 seed=5 checkpoint=15 clients=3 think=5ms
run until truncated n2 15
run until applied 22 on n2
crash n2
run 30ms
expect crashed n2 and leader
`,

  // On a low-bandwidth link, a checkpoint's transfer time depends on its size.
  'narrow-link': `
title Installing a snapshot over a slow link
group Checkpoints and recovery
about Every link carries 8 KiB/s. n5 was down while the others truncated their logs, so it must install a checkpoint. The transfer takes much longer than any other message.
try Watch later messages to n5 queue behind the checkpoint.
try Set the link bandwidth to 1 KiB/s (Network), crash n5, and restart it later. The transfer takes most of a second, so n5 is behind again when it finishes.
try Remove the bandwidth limit. The checkpoint then travels as fast as any other message.
cluster 5 seed=12 checkpoint=12 clients=3 think=20ms keys=26 bandwidth=8
run until acknowledged 3
crash n5
run until truncated n1 36 and truncated n2 36 and truncated n3 36
restart n5
run until offer
expect up n5 and in flight 1 InstallCheckpoint
`,
};
