// If a new leader ignores reported votes, a chosen command can be replaced. The student must find the timing that exposes this.
export const ignoredVotesAssignment = `
title Two commands in one slot
about This cluster has lost one rule of Paxos. Show what goes wrong.
question In this cluster a new leader ignores the votes that its quorum reports (it is broken on purpose). Make a check fail: a second command must be chosen in a slot that has one.
question
question When must the leader crash for that? Why does nothing go wrong when it crashes earlier or later?
goal violation
from below
cluster 3 exact election=lazy break=own-value
timeout n1
run until leader n1
run 50ms
expect leader n1
`;
