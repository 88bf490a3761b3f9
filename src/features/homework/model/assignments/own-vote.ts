// Teaches that the leader's own vote counts only once it is synced, and that a quorum can form without it.
export const leaderVoteAssignment = `
title Chosen without the leader’s vote
about The leader’s disk is slow. Crash it before its own vote is safe, and have its command chosen all the same.
question The disk of the leader n1 has become slow: a sync takes 2 seconds. Send x=4 to n1, and crash n1 before its own vote is on its disk. x=4 must be chosen in slot 2 all the same.
question
question Whose votes were counted? What would happen if a leader asked the others only after its own vote is on its disk?
goal chosen 2 x=4 in fact and crashed n1
by 1500ms
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
set sync.n1=2s
run 20ms
expect leader n1
`;
