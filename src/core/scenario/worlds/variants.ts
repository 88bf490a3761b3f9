export const PAXOS_VARIANT_SCENARIOS = {
  transfer: `
title Leadership transfer
group Paxos variants
about n1 transfers the leadership to n3. It checks that n3 has caught up, finishes its open slots, and tells n3 to take over. No node waits for an election timeout.
try Use another node’s menu to make that node the leader. Compare the pause with a failover after a crash.
try Set a preferred leader (Cluster), then crash and restart that node. It regains the leadership.
cluster 5 seed=3
timeout n1
run until acknowledged 6
transfer to n3
expect leader n1
`,

  'ballot-election': `
title Ballot leader election
group Paxos variants
about In the election protocol of Omni-Paxos, nodes periodically exchange their ballots and whether they can reach a quorum. The link between the leader, n3, and n1 is cut. n1 raises its ballot and takes over, and n3 does not compete.
try Press Play. The leader changes only once, although pre-vote and check quorum are disabled.
try Heal the link and crash the leader. Count the rounds until another node leads.
cluster 3 seed=3 election=ble pre-vote=no check-quorum=no
run until acknowledged 4
cut n1 -> n3
cut n3 -> n1
expect leader n3
`,

  'flexible-quorums': `
title Flexible quorums
group Paxos variants
about Four promises elect a leader, and two votes choose an entry. This is safe because, among five nodes, any four and any two have a node in common. Three nodes are down, and n1 and n2 still get commands chosen.
try Crash and restart n1. No node can be elected now.
try Restart the other nodes one at a time. A majority is not enough, because an election needs four nodes.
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
group Paxos variants
about n1 sends Accepts only to n2 and n3, which voted fastest. n4 and n5 have slower disks, and fetch the entries later in batches.
try Crash n2. Commands stall until n1 sends its Accepts to the other nodes.
try Disable the thrifty setting (Cluster), and compare the number of messages.
cluster 5 seed=3 thrifty=yes sync.n4=10ms sync.n5=10ms
timeout n1
run until acknowledged 6
expect leader n1
`,

  witness: `
title Two replicas and a witness
group Paxos variants
about n3 is a witness: it stores votes but no state. n1 and n3 chose commands while n2 was down. Now n1 is down and n2 is back. A witness cannot lead, so n2 takes over and gets the missing entries from n3.
try Look at the log. n3 knows which entries are chosen, but applies none.
try Play past slot 50. n3 truncates its log only after you restart n1, because n1 may need those entries.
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
