// Teaches that an acknowledged command survives even if no running node knows that it is chosen.
export const crashAfterReplyAssignment = `
title Answered, and nobody knows
about The leader answered its client and crashed at once. No other node knows that the command is chosen.
question The client has its answer: x=4 has taken effect. Then n1 crashed. n2 and n3 have voted for x=4, but n1 told neither of them that it is chosen.
question
question Leave n1 down, and have x=4 applied on n3. Why can no other command be chosen in slot 2, whoever leads next?
goal adoption 2
goal applied 2 on n3 and crashed n1
from below
cluster 3 exact election=lazy
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
command x=4 to n1
run until acknowledged x=4
drop all any n1 -> n2
drop all any n1 -> n3
crash n1
run 20ms
expect applied 1 on n2 and applied 1 on n3
`;
