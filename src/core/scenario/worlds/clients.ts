export const CLIENT_SCENARIOS = {
  // (rule S2) The command took effect, but the reply was lost.
  'client-retries': `
title A client retries
group Clients
about The answer to c1 was lost. It cannot know whether its command took effect, so it sends the same request again, to another node, under the same number.
try Follow the request: it is redirected, or answered from the session table, and takes effect once.
try Drop the next answer too.
cluster 3 seed=18 clients=2 reads=0 client-timeout=120ms
timeout n1
run until acknowledged 4
drop next Reply any -> c1
run until retry c1
expect unknown c1 and in flight 1 Request c1 -> any
`,

  // The log provides ordering but not isolation, which requires compare-and-set.
  race: `
title Two clients race for one key
group Clients
about Two clients have read x=10, version 1, and both want to add one. Each sends “x=11, if x is still at version 1”. The log puts the two in an order, and the second is told no.
try Go on, and see which is applied first at every node: the other’s answer is “no”, with the version that x has now.
try Send x=11 and x=11 without the condition (put): both succeed, and one addition is lost. An order alone is no isolation.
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
title More clients than the window holds
group Clients
about Twelve clients send commands at the same time, and the leader may have only three slots open: the rest wait in its queue.
try Widen the window α to 12, and see the waiting end.
try Look at how long a command takes, before and after.
cluster 3 seed=19 clients=12 think=0 window=3 client-timeout=2s
timeout n1
run until acknowledged 10
run until open 3
expect leader n1
`,
};
