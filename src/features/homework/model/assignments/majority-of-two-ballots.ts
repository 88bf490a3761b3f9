// A majority holds the same command in different ballots, so another command can still be chosen. This is figure 8 of the Raft paper in
// Paxos terms.
export const twoBallotsAssignment = `
title Three hold it, and it is not chosen
about Three of five nodes have voted for x=4, but not in one ballot. Have another command chosen in its slot.
question Three of the five nodes have voted for x=4 in slot 1: n2 in ballot 1.n1, n1 and n3 in ballot 3.n1. n5 alone has voted for y=9, in ballot 2.n5. n1 has crashed.
question
question Show that x=4 is not chosen: have y=9 chosen in slot 1. Whose promises does the new leader need, and whose must it not hear?
goal chosen 1 y=9 in fact
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1
command x=4 to n1
run until open 1
drop Accept 1 n1 -> n3
drop Accept 1 n1 -> n4
drop Accept 1 n1 -> n5
run until synced 1 on n2
crash n1
isolate n2
run 20ms
timeout n5
run until leader n5
command y=9 to n5
run until open 1
drop all Accept 1
run until synced 1 on n5
crash n5
heal
restart n1
run 20ms
isolate n4
timeout n1 2 times
run until leader n1
run until open 1
drop Accept 1 n1 -> n2
run until synced 1 3.n1 on n3
crash n1
heal
run 20ms
restart n5
run 20ms
expect synced 1 1.n1 x=4 on n2 and synced 1 3.n1 x=4 on n3 and synced 1 2.n5 y=9 on n5
`;
