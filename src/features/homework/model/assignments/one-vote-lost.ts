// Starts like `one-vote-saved.ts`, but the entry is lost. Both outcomes are legal, so the client cannot assume either.
export const minorityVoteLostAssignment = `
title One vote is left: another command wins
about The same moment as in “save the command”. Now have another command chosen in its slot.
question n1 has crashed. Its command x=4 reached n2 alone.
question
question Have y=9 chosen in slot 2. n2 has voted for x=4: why does Paxos allow y=9 all the same?
goal chosen 2 y=9 in fact
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
command x=4 to n1
run until in flight 4 Accept 2
drop Accept 2 n1 -> n3
drop Accept 2 n1 -> n4
drop Accept 2 n1 -> n5
run until synced 2 on n2
crash n1
drop all Accepted
run 20ms
expect no leader and synced 2 x=4 on n2
`;
