export const MEMBERSHIP_SCENARIOS = {
  // (rule M2) Stop-the-world reconfiguration.
  'members-pause': `
title Stop-the-world reconfiguration
group Membership
about n6 has joined as a learner and will replace n5. The leader proposes the new membership, fills its window with no-ops, and holds back commands until the change is in effect.
try Watch requests queue at the leader until it resumes, and measure the pause.
try Compare “Reconfiguration with an α-window”, where a request waits only if the window is full.
cluster 5 seed=8 clients=4 think=0
timeout n1
run until leader n1
run until applied 10 everywhere
add-node
run 100ms
reconfigure n1 n2 n3 n4 n6 by stop-the-world
expect leader and learner n6
`,

  // (rules M3, M5) Reconfiguration through the α-window, without a pause.
  'members-window': `
title Reconfiguration with an α-window
group Membership
about n6 has joined as a learner and will replace n5. A membership change in slot i takes effect at slot i + α. Commands use the slots between, and no-ops fill the rest.
try Find the slot at which the new membership takes effect, and compare the voters before and after it.
try Request a second change before the first takes effect. The leader rejects it (rule M7).
cluster 5 seed=8 clients=4 think=0 window=6 alpha=6
timeout n1
run until leader n1
run until applied 10 everywhere
add-node
run 100ms
reconfigure n1 n2 n3 n4 n6 by alpha-window
expect leader and learner n6
`,

  // (rule M6) The new configuration excludes the leader.
  'leader-leaves': `
title Removing the leader
group Membership
about A membership change removes the leader, n1. n1 keeps leading until the remaining members have applied the new configuration, and then steps down.
try Watch n1 propose in slots in which it has no vote.
try Isolate n1 before it hands over. The other nodes elect a new leader after a timeout.
cluster n1 n2 n3 n4 seed=3 clients=2 think=10ms
timeout n1
run until leader n1
run until applied 4 everywhere
reconfigure n2 n3 n4 by stop-the-world
expect leader n1
`,
};
