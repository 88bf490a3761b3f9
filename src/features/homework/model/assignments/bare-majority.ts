// Teaches that a cluster of five needs three nodes to choose a command.
export const bareMajorityAssignment = `
title One node is missing
about Three of five nodes are down, and a command waits. Have it chosen.
question n3, n4 and n5 are down. The command x=4 waits at the leader n1, and cannot be chosen.
question
question Have x=4 chosen. How many nodes must be up for that, and why?
goal chosen 2 x=4 in fact
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
crash n3
crash n4
crash n5
command x=4 to n1
run until synced 2 on n2
run 50ms
expect leader n1 and open 1
`;
