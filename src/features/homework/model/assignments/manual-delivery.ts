// Single-decree Paxos in which the student delivers every message manually.
export const manualDeliveryAssignment = `
title You are the network
about No message arrives by itself. Deliver the messages that are needed until a command is chosen.
question n1 and n3 both want to lead, and no message arrives unless you deliver it (select it, then ⇧ D).
question
question Make one of them the leader, send it the command x=4, and have x=4 chosen. How many deliveries between nodes did you need? Can it be done with fewer?
goal leader
goal chosen 1 x=4 in fact
from world:by-hand
`;
