// Introductory assignment: a quorum of promises determines the leader.
export const firstLeaderAssignment = `
title Make n3 the leader
about For a first try: crash a node, start an election, and see who leads.
question n1 leads. Make n3 the leader instead.
question
question Then explain: which messages made n3 the leader, and how many promises did it need?
goal leader n3
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
run 50ms
expect leader n1
`;
