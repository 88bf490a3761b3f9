// The assignments that a URL can name. A link that a teacher has handed out must keep opening the same question, start and goals, so the
// assignments of release 5eccacf stay available by link. The page does not list them, and a test compares them with that release's files.
import { BUILT_IN_ASSIGNMENTS, listAssignments, type BuiltInAssignment } from './assignments.ts';
import { startWithLeader } from './assignments/introductory.ts';

/** The settings that the current assignments add to the released starts. */
const ADDED_SETTINGS = / client-timeout=60s| check-quorum=no|^set sync\.n\d=30ms\n/gm;

/** Returns the `from` line and the scenario of a released assignment that starts like the current assignment with the same ID. */
function sharedStart(id: string): string {
  const { text } = BUILT_IN_ASSIGNMENTS.find((assignment) => assignment.id === id)!;
  return text.slice(text.search(/^from /m)).replace(ADDED_SETTINGS, '');
}

const RELEASED_HOMEWORK: Readonly<Record<string, string>> = {
  'first-leader': `
title Make n3 the leader
question n1 leads. Make n3 the leader instead.
question
question Then explain: which messages made n3 the leader, and how many promises did it need?
goal leader n3
${sharedStart('first-leader')}
`,
  'by-hand': `
title You are the network
question n1 and n3 both want to lead, and no message arrives unless you deliver it (select it, then ⇧ D).
question
question Make one of them the leader, send it the command x=4, and have x=4 chosen. How many deliveries between nodes did you need? Can it be done with fewer?
goal leader
goal chosen 1 x=4 in fact
${sharedStart('by-hand')}
`,
  'bare-majority': `
title One node is missing
question n3, n4 and n5 are down. The command x=4 waits at the leader n1, and cannot be chosen.
question
question Have x=4 chosen. How many nodes must be up for that, and why?
goal chosen 2 x=4 in fact
${sharedStart('bare-majority')}
`,
  'follower-gap': `
title Make a gap, and see it close
question Make a gap at slot 2 in the log of n3. Then go on until n3 has applied slot 3.
question
question Which message did you drop? Why did n3 not apply slot 3 at once, though it knew what is chosen there?
goal gap 2 on n3
goal applied 3 on n3
${sharedStart('follower-gap')}
`,
  'old-leader-refused': `
title An old leader hears “no”
question n1 leads. Have another node elected while n1 is still up. n1 must learn of it because n3 refuses one of its messages.
question
question What had n3 promised before it refused? What harm could n1 do if n3 did not refuse?
goal refusal n3
goal step-down n1
${sharedStart('old-leader-refused')}
`,
  'mend-the-gap': `
title Mend the gap, and bring n5 back
question The leader n5 has crashed with the slots 7, 8 and 9 open. Have slot 8 filled. In the end every node, n5 too, must have applied slot 9.
question
question What has the new leader proposed in slot 8, and why was it free to do so?
goal no-op 8
goal up n5 and applied 9 everywhere
by 3s
from world:leader-dies
`,
  'cut-off-leader': `
title The leader is cut off
question The network is split: n1 and n2 on one side, n3, n4 and n5 on the other. n1 still leads, and its command x=4 waits for ever.
question
question Without mending the network, have y=9 chosen in slot 2. Then mend it. What becomes of x=4, and what does n1 do when it hears of the others?
goal chosen 2 y=9 in fact
goal applied 2 everywhere
${sharedStart('cut-off-leader')}
`,
  'answered-and-dead': `
title Answered, and nobody knows
question The client has its answer: x=4 has taken effect. Then n1 crashed. n2 and n3 have voted for x=4, but n1 told neither of them that it is chosen.
question
question Leave n1 down, and have x=4 applied on n3. Why can no other command be chosen in slot 2, whoever leads next?
goal adoption 2
goal applied 2 on n3 and crashed n1
from below
${startWithLeader(3, '')}
command x=4 to n1
run until acknowledged x=4
drop all any n1 -> n2
drop all any n1 -> n3
crash n1
run 20ms
expect applied 1 on n2 and applied 1 on n3
`,
  'one-vote-saved': `
title One vote is left: save the command
question n1 has crashed. Its command x=4 reached n2 alone. Nobody has told the client anything.
question
question Leave n1 down, and have x=4 chosen in slot 2. Which promises made the difference? What may the client conclude while it waits?
goal chosen 2 x=4 in fact and crashed n1
${sharedStart('one-vote-saved')}
`,
  'one-vote-lost': `
title One vote is left: another command wins
question n1 has crashed. Its command x=4 reached n2 alone.
question
question Have y=9 chosen in slot 2. n2 has voted for x=4: why does Paxos allow y=9 all the same?
goal chosen 2 y=9 in fact
${sharedStart('one-vote-lost')}
`,
  'old-leader-returns': `
title What only the dead leader knows
question n1 proposed x=4 in slot 2, wrote its own vote to its disk, and crashed. No other node has heard of x=4.
question
question Show that x=4 can still take effect. When would it be too late?
goal chosen 2 x=4 in fact
from below
${startWithLeader(3, '')}
command x=4 to n1
run until in flight 2 Accept 2
drop all Accept 2
run until synced 2 on n1
crash n1
run 20ms
expect crashed n1 and no leader
`,
  'five-logs': `
title Five logs of five lengths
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
`,
  'two-leaders': `
title Two leaders at once
question n1 leads five nodes. Make n3 lead at the same time as n1, and have y=9 chosen while both lead.
question
question How can two nodes lead at once, and why does it do no harm? Which of them had y=9 chosen?
goal leader n1 and leader n3
goal leader n1 and leader n3 and chosen 2 y=9 in fact
${sharedStart('two-leaders')}
`,
  'lost-answer': `
title Done, and nobody tells the client
question Send the command x=4. It must be chosen in slot 2 while you, the client, do not know the outcome. In the end the answer must come.
question
question What may a client conclude when no answer comes? Why does x=4 not run twice when it is sent again?
goal chosen 2 x=4 in fact and unknown you
goal acknowledged x=4
${sharedStart('lost-answer')}
`,
  'own-vote': `
title Chosen without the leader’s vote
question The disk of the leader n1 has become slow: a sync takes 2 seconds. Send x=4 to n1, and crash n1 before its own vote is on its disk. x=4 must be chosen in slot 2 all the same.
question
question Whose votes were counted? What would happen if a leader asked the others only after its own vote is on its disk?
goal chosen 2 x=4 in fact and crashed n1
by 1500ms
${sharedStart('own-vote')}
`,
  'too-far-behind': `
title Too far behind to catch up
question Let n3 fall so far behind that the others have deleted the entries that it lacks. It must get a checkpoint instead.
question
question What is in a checkpoint, beside the keys and their values, and what would go wrong without it?
goal installed n3
${sharedStart('too-far-behind')}
`,
  'replace-a-node': `
title Replace a node
question n3 has crashed, and its disk is empty. Take a new node, n4, into the cluster, and n3 out of it.
question
question Why is n3 not simply restarted with its empty disk? From when on does n4 count, and what must happen until then?
goal configuration {n1 n2 n4} governs on n1
goal member n4
${sharedStart('replace-a-node')}
`,
  'rival-ballots': `
title Three leaders, and nothing done
question n1 leads. Make n2 and then n3 the leader, before anything is chosen in slot 1. Then let n3 have x=4 chosen.
question
question What kept the command from being chosen? What do real systems do against it?
goal ballot 3.n3 and open 1
goal chosen 1 x=4 in fact
${sharedStart('rival-ballots')}
`,
  'majority-of-two-ballots': `
title Three hold it, and it is not chosen
question Three of the five nodes have voted for x=4 in slot 1: n2 in ballot 1.n1, n1 and n3 in ballot 3.n1. n5 alone has voted for y=9, in ballot 2.n5. n1 has crashed.
question
question Show that x=4 is not chosen: have y=9 chosen in slot 1. Whose promises does the new leader need, and whose must it not hear?
goal chosen 1 y=9 in fact
${sharedStart('majority-of-two-ballots')}
`,
  'ignored-votes': `
title Two commands in one slot
question In this cluster a new leader ignores the votes that its quorum reports (it is broken on purpose). Make a check fail: a second command must be chosen in a slot that has one.
question
question When must the leader crash for that? Why does nothing go wrong when it crashes earlier or later?
goal violation
${sharedStart('ignored-votes')}
`,
  'empty-disk': `
title An empty disk votes
question x=4 is chosen in slot 1: n1 and n2 have voted for it, and n1 has crashed. In this cluster a node may vote after it has lost its disk (it is broken on purpose).
question
question Make a check fail: another command must be chosen in slot 1. What has n2 forgotten? How does a real system take such a node back?
goal violation
${sharedStart('empty-disk')}
`,
};

/** In order of precedence: an ID names the released assignment, and the title names the current assignment. */
export const LINKED_ASSIGNMENTS: readonly BuiltInAssignment[] = [...listAssignments(RELEASED_HOMEWORK), ...BUILT_IN_ASSIGNMENTS];
