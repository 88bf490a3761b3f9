// Teaches that two nodes can both act as leader, but only one can get commands chosen.
export const twoLeadersAssignment = `
title Two leaders at once
about Two nodes can lead at the same time. Show it, and show which of them can still do anything.
question n1 leads five nodes. Make n3 lead at the same time as n1, and have y=9 chosen while both lead.
question
question How can two nodes lead at once, and why does it do no harm? Which of them had y=9 chosen?
goal leader n1 and leader n3
goal leader n1 and leader n3 and chosen 2 y=9 in fact
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
run 20ms
expect leader n1
`;
