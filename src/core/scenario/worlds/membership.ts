export const MEMBERSHIP_SCENARIOS = {
  // (rule M2) Stop-the-world reconfiguration.
  'members-pause': `
title Members change: stop the world
group Membership
about n6 has joined as a learner and is to replace n5. The leader takes no new commands, waits until no slot is open, and proposes the new members. They govern from the very next slot on.
try Watch requests wait at the leader until it resumes, and measure the pause.
try Open “Members change: α-window” beside it: nothing waits there.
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
title Members change: α-window
group Membership
about n6 has joined as a learner and is to replace n5. The new members take a slot like any other entry, and govern α slots later. Commands go on in the slots between.
try Watch the slot from which the new members govern, and who votes below and above it.
try Ask for a second change before the first governs: it is refused (M7).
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
title The leader is removed
group Membership
about The leader n1 is asked to leave. It leads until the remaining members have applied the new configuration. Then it stops leading.
try Watch n1 lead slots that it has no vote in.
try Cut n1 off before it hands over: the others elect one of themselves after a time-out.
cluster n1 n2 n3 n4 seed=3 clients=2 think=10ms
timeout n1
run until leader n1
run until applied 4 everywhere
reconfigure n2 n3 n4 by stop-the-world
expect leader n1
`,
};
