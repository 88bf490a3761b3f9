// Teaches that the majority side of a partition can make progress.
export const isolatedLeaderAssignment = `
title The leader is cut off
about n1 leads and reaches only n2. Make the cluster work again without mending the network.
question The network is split: n1 and n2 on one side, n3, n4 and n5 on the other. n1 still leads, and its command x=4 waits for ever.
question
question Without mending the network, have y=9 chosen in slot 2. Then mend it. What becomes of x=4, and what does n1 do when it hears of the others?
goal chosen 2 y=9 in fact
goal applied 2 everywhere
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
partition n1 n2 | n3 n4 n5
command x=4 to n1
run until synced 2 on n2
run 20ms
expect leader n1 and open 1
`;
