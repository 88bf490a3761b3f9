export const RAFT_SCENARIOS = {
  // (rules RL3, RL4) The logs of figure 7 of the Raft paper, produced by a real run.
  'raft-figure-7': `
title Raft repairs six different logs
group Raft
about These are the logs of Figure 7 of the Raft paper. n1 starts the election for term 8, and then makes every log match its own.
try Find out why n4 and n5 do not vote for n1.
try Crash n1 and start an election on n5. Its entries from term 7 then survive.
cluster 7 exact protocol=raft timeout=1s client-timeout=10s window=16
# Term 1: three entries everywhere.
timeout n1
run until leader n1
command x=1 to n1 2 times
run 50ms
# Terms 2 and 3: n7 leads, and is cut off each time.
timeout n7
run until leader n7
partition n7 | n1 n2 n3 n4 n5 n6
command x=2 to n7 2 times
run 20ms
crash n7
restart n7
heal
timeout n7
run until leader n7
partition n7 | n1 n2 n3 n4 n5 n6
command x=3 to n7 4 times
run 20ms
crash n7
heal
# Term 4: n6 leads.
timeout n6
run until leader n6
run 30ms
crash n3
command x=4 to n6
run 50ms
partition n6 | n1 n2 n3 n4 n5 n7
command x=4 to n6 2 times
run 20ms
crash n6
heal
# Terms 5 and 6: n1 leads, then n4.
timeout n1
run until leader n1
command x=5 to n1
run 50ms
timeout n4
run until leader n4
command x=6 to n4
run 50ms
crash n2
command x=6 to n4
run 50ms
partition n4 | n1 n2 n3 n5 n6 n7
command x=6 to n4
run 20ms
crash n4
heal
# Term 7: n5 leads, and is cut off.
restart n2
restart n3
timeout n5
run until leader n5
partition n5 | n1 n2 n3 n4 n6 n7
command x=7 to n5
run 20ms
crash n5
heal
restart n4
restart n5
restart n6
restart n7
timeout n1
expect candidate n1
`,

  // (rule RC2) is disabled: figure 8 of the Raft paper.
  'raft-figure-8': `
title Raft loses a committed entry
group Raft
about Figure 8 of the Raft paper, with rule RC2 disabled. n1 has committed x=2 from an earlier term because three servers store it. n5 now requests votes, with x=3 at the same index.
try Watch n2 and n3 vote for n5, because its last entry has a higher term.
try Go back to before n1 crashes, and let n1 commit a new command. n5 then cannot win.
cluster 5 exact protocol=raft timeout=1s client-timeout=10s break=commit-earlier-terms
# (a) n1 leads in term 2. Its entry at index 2 reaches only n2.
timeout n2
run until leader n2
run until applied 1 everywhere
timeout n1
run until leader n1
partition n1 n2 | n3 n4 n5
command x=2 to n1
run 40ms
# (b) n5 leads in term 3. Its entry at index 2 reaches nobody.
crash n1
timeout n5
run until leader n5
partition n1 n2 n3 | n4 | n5
command x=3 to n5
run 20ms
crash n5
# (c) n1 loses the election of term 3, and leads in term 4.
restart n1
timeout n1
run 30ms
timeout n1
run until leader n1
run until chosen 2 x=2 on n1
crash n1
heal
restart n5
timeout n5
run 30ms
timeout n5
expect candidate n5
`,

  // Rules RM3, RM6, RM7: joint consensus.
  'raft-joint': `
title Raft joint consensus
group Raft
about In this reconfiguration, n4 and n5 catch up and then replace n1 and n2. The joint configuration needs a majority of both the old and the new members. Finally, n1 hands over the leadership.
try Crash n1 once the joint configuration is committed. The next leader completes the change.
try Crash n4 and n5 just after n1 appends the joint configuration. Three servers are up, but nothing is committed.
cluster 3 protocol=raft seed=3 clients=2 think=10ms
timeout n1
run until leader n1
run until applied 4 everywhere
add-node
add-node
reconfigure n3 n4 n5
expect leader n1
`,

  // Rules RT1, RT2: a leadership transfer.
  'raft-transfer': `
title Raft leadership transfer
group Raft
about n1 transfers the leadership to n3. It brings n3’s log up to date and sends TimeoutNow, so no node waits for an election timeout.
try Drop the TimeoutNow. n1 aborts the transfer after one election timeout and keeps leading.
try Set the preferred leader to n1. The leadership then returns to n1.
cluster 3 protocol=raft seed=3 clients=2 think=10ms
timeout n1
run until leader n1
run until applied 4 everywhere
run until open 1
transfer to n3
expect leader n1
`,
};
