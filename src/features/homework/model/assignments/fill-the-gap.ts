// Slots 7 to 9 are open when the leader crashes: one is chosen, one is lost, and one has a minority of votes.
export const fillGapAssignment = `
title Mend the gap, and bring n5 back
about A leader died with three slots open. The next one must fill the gap that it finds.
question The leader n5 has crashed with the slots 7, 8 and 9 open. Have slot 8 filled. In the end every node, n5 too, must have applied slot 9.
question
question What has the new leader proposed in slot 8, and why was it free to do so?
goal no-op 8
goal up n5 and applied 9 everywhere
by 3s
from world:leader-dies
`;
