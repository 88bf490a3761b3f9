// A node that has promised a higher ballot rejects lower ones, which tells the old leader that it was replaced.
export const staleLeaderAssignment = `
title An old leader hears “no”
about Another node leads, and the old leader does not know it yet. See how it finds out.
question n1 leads. Have another node elected while n1 is still up. n1 must learn of it because n3 refuses one of its messages.
question
question What had n3 promised before it refused? What harm could n1 do if n3 did not refuse?
goal refusal n3
goal step-down n1
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
run 20ms
expect leader n1
`;
