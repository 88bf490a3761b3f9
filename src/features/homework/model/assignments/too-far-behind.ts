// Teaches that a follower behind the truncated log must install a checkpoint.
export const laggingFollowerAssignment = `
title Too far behind to catch up
about Keep a follower away for so long that the others have cut their logs.
question Let n3 fall so far behind that the others have deleted the entries that it lacks. It must get a checkpoint instead.
question
question What is in a checkpoint, beside the keys and their values, and what would go wrong without it?
goal installed n3
from below
cluster 3 seed=12 checkpoint=10 clients=2 think=10ms
timeout n1
run until acknowledged 2
expect leader n1
`;
