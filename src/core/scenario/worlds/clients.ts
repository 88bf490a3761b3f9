export const CLIENT_SCENARIOS = {
  // (rule S2) The command took effect, but the reply was lost.
  'client-retries': `
title A client retries
group Clients
about The reply to c1 was lost, so c1 cannot know whether its command was executed. c1 sends the request again, to another node, with the same sequence number.
try Follow the retry. It is redirected or answered from the session table, and the command executes exactly once.
try Drop the next reply too.
cluster 3 seed=18 clients=2 reads=0 client-timeout=120ms
timeout n1
run until acknowledged 4
drop next Reply any -> c1
run until retry c1
expect unknown c1 and in flight 1 Request c1 -> any
`,

  // The log provides ordering but not isolation, which requires compare-and-set.
  race: `
title Compare-and-set: two clients race for one key
group Clients
about Two clients have read x=10 at version 1, and both want to increment it. Each sends a compare-and-set: “x=11 if x is still at version 1”. The log orders the two commands, and the second one fails.
try Press Play. Every node applies the same command first. The other client gets a failure with the current version of x.
try Send x=11 twice without the condition. Both writes succeed, which is a lost update: ordering alone does not provide isolation.
cluster 3 seed=9 clients=0
timeout n1
run until leader n1
command x=10 to n1
run until acknowledged 1
command x? to n1
command x? to n1
run until acknowledged 3
command x=11 if v1 to n1
command x=11 if v1 to n1
expect leader n1 and in flight 2 Request
`,

  // (rule L4) Clients send more requests than fit in the leader's window of uncommitted slots.
  busy: `
title A full pipeline window
group Clients
about Twelve clients send commands at once, but the leader may have only three slots in flight. The other commands wait in the leader’s queue.
try Raise the window to 12 and watch the queue shrink.
try Compare the latency before and after the change.
cluster 3 seed=19 clients=12 think=0 window=3 client-timeout=2s
timeout n1
run until acknowledged 10
run until open 3
expect leader n1
`,
};
