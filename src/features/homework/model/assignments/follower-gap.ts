// Teaches that a follower can learn a later slot before an earlier one.
export const followerGapAssignment = `
title Make a gap, and see it close
about Make one follower know slot 3 before slot 2, and see what it does about it.
question Make a gap at slot 2 in the log of n3. Then go on until n3 has applied slot 3.
question
question Which message did you drop? Why did n3 not apply slot 3 at once, though it knew what is chosen there?
goal gap 2 on n3
goal applied 3 on n3
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
run 20ms
expect leader n1
`;
