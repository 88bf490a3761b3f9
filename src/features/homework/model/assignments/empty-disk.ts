// Shows why a node that lost its disk must not vote again [D8]: with that rule disabled, it breaks its earlier promises.
export const emptyDiskAssignment = `
title An empty disk votes
about In this cluster, a node that has lost its disk may vote again. Show what goes wrong.
question x=4 is chosen in slot 1: n1 and n2 have voted for it, and n1 has crashed. In this cluster a node may vote after it has lost its disk (it is broken on purpose).
question
question Make a check fail: another command must be chosen in slot 1. What has n2 forgotten? How does a real system take such a node back?
goal violation
from below
cluster 3 exact election=lazy break=amnesia
timeout n1
run until leader n1
isolate n3
command x=4 to n1
run until chosen 1 on n1
crash n1
heal
run 20ms
expect crashed n1 and synced 1 x=4 on n2
`;
