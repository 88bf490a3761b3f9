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

  // Rule RP1 is disabled for votes.
  'raft-forget-vote': `
title Raft forgets a vote
group Raft
about Votes are not written to disk (rule RP1 disabled). n1 and n3 are candidates in term 1. n2 has voted for n1 and has restarted, and the RequestVote from n3 is about to arrive.
try Select n2 and watch its votedFor. Term 1 ends up with two leaders.
try Delay the RequestVote from n3 until n1’s no-op has reached n2. The mistake then stays hidden.
cluster 3 exact protocol=raft timeout=1s break=forget-vote
timeout n1
timeout n3
delay next RequestVote n3 -> n2 by 5ms
run until sent Vote n2 -> n1
crash n2
restart n2
expect candidate n1 and candidate n3
`,

  // Rule RL3 is disabled for entries that match.
  'raft-always-truncate': `
title Raft truncates on a late message
group Raft
about Followers truncate their log even if the new entries do not conflict (rule RL3 disabled). n1 has committed x=2 with the acknowledgment of n2, and has crashed. A duplicate of an earlier AppendEntries is still on its way to n2.
try Watch n2 delete x=2. The next leader lacks a command whose client was told that it succeeded.
try Drop the late AppendEntries. The next leader then has x=2.
cluster 3 exact protocol=raft client-timeout=10s break=always-truncate
timeout n1
run until applied 1 everywhere
cut n1 -> n3
command x=1 to n1
command x=2 to n1
run until in flight 1 AppendEntries 2 n1 -> n2
duplicate AppendEntries 2 n1 -> n2
delay 2nd AppendEntries 2 n1 -> n2 by 50ms
run until committed 3 on n1
crash n1
expect stored 3 x=2 on n2
`,

  // Rule RC3 is disabled for heartbeats.
  'raft-trust-heartbeat': `
title Raft trusts a heartbeat’s commit index
group Raft
about Followers believe a heartbeat’s commit index without a log check (rule RC3 disabled). n1 has the uncommitted entry x=1 at index 2, where n2 and n3 have committed a no-op. The partition has healed, but the entries that would repair n1’s log are delayed.
try Watch n1 apply x=1 when the heartbeat arrives, although the other servers have a no-op there.
try Deliver the delayed AppendEntries first. n1 then replaces x=1 before it learns the commit index.
cluster 3 exact protocol=raft timeout=1s client-timeout=10s break=trust-heartbeat-commit
timeout n1
run until applied 1 everywhere
partition n1 | n2 n3
command x=1 to n1
timeout n2
run until applied 2 on n2
heal
delay next AppendEntries 2 n2 -> n1 by 100ms
expect stored 2 x=1 on n1
`,

  // Rule RE4 is disabled for the terms of the last entries.
  'raft-longest-log': `
title Raft elects the longest log
group Raft
about Voters compare only the lengths of logs (rule RE4 disabled). n1 has the longest log, but its last entries are from term 1 and were never committed. n2 and n3 have committed x=2 in term 2. n1 now requests votes.
try Watch n3 vote for n1, although the last entry of n3 has a higher term.
try Go back to before the last election, and start it on n3 instead. n1 refuses the only running server that has x=2.
cluster 3 exact protocol=raft timeout=1s client-timeout=10s break=longest-log-wins
timeout n1
run until applied 1 everywhere
# Term 1: n1 is cut off, and appends three entries.
partition n1 | n2 n3
command x=1 to n1 3 times
run 20ms
crash n1
# Term 2: n2 and n3 commit x=2.
timeout n2
run until leader n2
command x=2 to n2
run until acknowledged 1
crash n2
heal
restart n1
timeout n1 term 3
expect candidate n1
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
