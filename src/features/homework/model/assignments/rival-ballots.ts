// Dueling leaders: each higher ballot preempts the previous one.
export const duelingLeadersAssignment = `
title Three leaders, and nothing done
about Three nodes lead, one after another, and still nothing is chosen. Make it happen, and end it.
question n1 leads. Make n2 and then n3 the leader, before anything is chosen in slot 1. Then let n3 have x=4 chosen.
question
question What kept the command from being chosen? What do real systems do against it?
goal ballot 3.n3 and open 1
goal chosen 1 x=4 in fact
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
command x=4 to n1
run until open 1
expect leader n1
`;
