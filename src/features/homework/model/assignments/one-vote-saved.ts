// One follower holds an entry when the leader crashes. Whether the entry survives depends on the next Phase 1 quorum.
export const minorityVoteKeptAssignment = `
title One vote is left: save the command
about The leader died, and one follower alone has voted for x=4. Have x=4 chosen all the same.
question n1 has crashed. Its command x=4 reached n2 alone. Nobody has told the client anything.
question
question Leave n1 down, and have x=4 chosen in slot 2. Which promises made the difference? What may the client conclude while it waits?
goal chosen 2 x=4 in fact and crashed n1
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
