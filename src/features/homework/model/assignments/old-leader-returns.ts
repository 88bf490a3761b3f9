// Teaches that a command stored only on a crashed leader's disk can still be chosen later.
export const leaderReturnsAssignment = `
title What only the dead leader knows
about The crashed leader alone has x=4 on its disk. Can it still take effect?
question n1 proposed x=4 in slot 2, wrote its own vote to its disk, and crashed. No other node has heard of x=4.
question
question Show that x=4 can still take effect. When would it be too late?
goal chosen 2 x=4 in fact
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
command x=4 to n1
run until in flight 2 Accept 2
drop all Accept 2
run until synced 2 on n1
crash n1
run 20ms
expect crashed n1 and no leader
`;
