// Teaches that membership changes go through the log.
export const replaceNodeAssignment = `
title Replace a node
about n3 is gone for good. Take a new node into the cluster in its place.
question n3 has crashed, and its disk is empty. Take a new node, n4, into the cluster, and n3 out of it.
question
question Why is n3 not simply restarted with its empty disk? From when on does n4 count, and what must happen until then?
goal configuration {n1 n2 n4} governs on n1
goal member n4
from below
cluster 3 exact election=lazy alpha=8
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
crash n3
lose-disk n3
run 20ms
expect leader n1 and crashed n3
`;
