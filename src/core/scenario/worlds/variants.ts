export const PAXOS_VARIANT_SCENARIOS = {
  transfer: `
title Leadership transfer
group Variants
about n1 has been asked to let n3 lead. It checks that n3 has caught up, finishes its open slots, and tells n3 to take over. Nobody waits for a time-out.
try Choose “Make it the leader” in the menu of another node. Compare the pause with the pause after a crash of the leader.
try Set a preferred leader (Cluster). Crash that node and restart it: it gets the lead back.
cluster 5 seed=3
timeout n1
run until acknowledged 6
transfer to n3
expect leader n1
`,

  'ballot-election': `
title Ballot leader election
group Variants
about The election of Omni-Paxos. In rounds, each node asks the others for their ballots, and whether they reach a quorum. The link between the leader n3 and n1 is cut. n1 raises its ballot and takes over. n3 does not fight back.
try Go on: the leader changes once, though pre-vote and check quorum are off.
try Mend the link and crash the leader. Count the rounds until another node leads.
cluster 3 seed=3 election=ble pre-vote=no check-quorum=no
run until acknowledged 4
cut n1 -> n3
cut n3 -> n1
expect leader n3
`,

  'flexible-quorums': `
title Flexible quorums
group Variants
about Here four promises elect a leader, and two votes choose an entry. This is safe: among five nodes, any four include one of any two. Three nodes are down, and n1 and n2 still choose commands.
try Crash n1 and restart it. Nobody can be elected now.
try Then restart the others one by one. A majority is not enough: the election needs four nodes.
cluster 5 seed=3 quorum1=4 quorum2=2
timeout n1
run until acknowledged 4
crash n3
crash n4
crash n5
expect leader n1
`,

  thrifty: `
title A thrifty leader
group Variants
about n1 sends each Accept only to n2 and n3, which voted fastest. n4 and n5 have slower disks. They ask for the entries later, several at a time.
try Crash n2. Commands wait until n1 sends its Accepts to the others.
try Turn “Thrifty” off (Cluster), and compare the number of messages.
cluster 5 seed=3 thrifty=yes sync.n4=10ms sync.n5=10ms
timeout n1
run until acknowledged 6
expect leader n1
`,

  witness: `
title Two replicas and a witness
group Variants
about n3 is a witness: it stores votes, but no state. n1 and n3 chose commands while n2 was down. Now n1 is down and n2 is back. n3 cannot lead, so n2 does, and gets the missing entries from n3.
try Look at the log: n3 knows what is chosen, but applies nothing.
try Go on past slot 50. n3 cuts its log only after you restart n1, since n1 may need it.
cluster 3 seed=3 witnesses=1
timeout n1
run until acknowledged 2
crash n2
run until acknowledged 8
crash n1
restart n2
expect no leader
`,
};
