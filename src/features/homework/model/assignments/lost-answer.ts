// Teaches that a client cannot know the outcome if the reply is lost, and that retrying is safe.
export const lostReplyAssignment = `
title Done, and nobody tells the client
about A client waits in vain, though its command has taken effect. Then it asks again.
question Send the command x=4. It must be chosen in slot 2 while you, the client, do not know the outcome. In the end the answer must come.
question
question What may a client conclude when no answer comes? Why does x=4 not run twice when it is sent again?
goal chosen 2 x=4 in fact and unknown you
goal acknowledged x=4
from below
cluster 3 exact election=lazy client-timeout=120ms
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
run 20ms
expect leader n1
`;
