// After a power failure, some commands survive with any quorum, and others depend on which nodes restart.
export const powerFailureAssignment = `
title Five logs of five lengths
about The power failed, and each log ends at another slot. Which commands come back?
question All five nodes have crashed. Their logs end at slot 5 (n1), 4 (n2), 3 (n3), 2 (n4) and 0 (n5).
question
question Leave n1 down, and have x=4 chosen in slot 4. Which nodes did you need? Which commands come back with any three nodes? Why only these?
goal chosen 4 x=4 in fact and crashed n1
from below
cluster 5 exact election=lazy
timeout n1
run until leader n1
isolate n5
command x=1 to n1
command x=2 to n1
run until synced 2 on n4
isolate n4
command x=3 to n1
run until synced 3 on n3
isolate n3
command x=4 to n1
run until synced 4 on n2
isolate n2
command x=5 to n1
run until synced 5 on n1
crash n1
crash n2
crash n3
crash n4
crash n5
heal
run 20ms
expect crashed n1 and crashed n2
`;
