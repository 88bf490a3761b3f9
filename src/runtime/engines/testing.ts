// Test scenarios that behave differently on engines 3, 4 and 5.
import { readFileSync } from 'node:fs';

/** A scenario that waits for n2 to become a candidate, which pre-vote prevents in engine version 4 and later. */
export const ENGINE_3_ONLY_SCENARIO =
  'cluster 3 seed=8\ntimeout n1\nrun until leader n1\nrun 100ms\ncut n1 -> n2\nrun until candidacy n2 within 1s\n';

/** A scenario that waits for a leader to resign in a transfer that cannot succeed. Engine 5 rejects the transfer. */
export const ENGINE_4_ONLY_SCENARIO =
  'cluster 5 exact quorum1=4 quorum2=2\ntimeout n1\nrun 100ms\ncrash n4\ncrash n5\nrun 1s\ntransfer to n2\nrun until candidacy n2 within 100ms\n';

/** Violates I10 with all rules on, through the known fault `keep-read-confirmed` of engines 3 and 4. */
export const STALE_READ_SCENARIO = readFileSync(new URL('testdata/stale-quorum-read.txt', import.meta.url), 'utf8');

/** Scenarios that violate linearizability (invariant I10) even though no protocol rule is disabled. */
export const STALE_READ_SCENARIOS = {
  /** Engine 4 probes new members first, so it misses `within 30ms` and the scenario fails before the invariant violation. */
  onlyOnEngine3: STALE_READ_SCENARIO.replace('chosen 2 on n1', 'chosen 2 on n1 within 30ms'),
  /** Only engine 3 raises ballots during the partition, so it stops at ballot 4.n1. Engine 4 reaches the invariant violation. */
  onlyOnEngine4: STALE_READ_SCENARIO.replace('timeout n1', 'partition n1 | n2 | n3\nrun 11s\nheal\ntimeout n1').replace(
    /run 20ms\n$/,
    'run until violation or ballot 4.n1\nexpect ballot 4.n1\n',
  ),
} as const;

/** A lesson whose second step runs only on engine version 3. `header` takes fields such as `- Engine: 3`. */
export const lessonForEngine3 = (header = ''): string => `# A one-way link

A follower stops hearing the leader.

${header}

## A leader

~~~scenario
${ENGINE_3_ONLY_SCENARIO.slice(0, ENGINE_3_ONLY_SCENARIO.indexOf('cut'))}~~~

n1 leads.

## A candidate

~~~scenario
${ENGINE_3_ONLY_SCENARIO.slice(ENGINE_3_ONLY_SCENARIO.indexOf('cut'))}~~~

n2 has timed out.

### Question: Which node is a candidate?

- [x] n2
  > Right. It gets no heartbeats.
- [ ] n3
  > n3 still gets heartbeats.
`;
