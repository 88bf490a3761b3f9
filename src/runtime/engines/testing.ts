// Test scenarios that behave differently on engines 3 and 4.
import { readFileSync } from 'node:fs';

/** A scenario that waits for n2 to become a candidate, which pre-vote prevents in engine version 4 and later. */
export const ENGINE_3_ONLY_SCENARIO =
  'cluster 3 seed=8\ntimeout n1\nrun until leader n1\nrun 100ms\ncut n1 -> n2\nrun until candidacy n2 within 1s\n';

const staleRead = readFileSync(new URL('testdata/stale-quorum-read.txt', import.meta.url), 'utf8');

/** Scenarios that violate linearizability (invariant I10) even though no protocol rule is disabled. */
export const STALE_READ_SCENARIOS = {
  /** Engine 4 probes new members first, so it misses `within 30ms` and the scenario fails before the invariant violation. */
  onlyOnEngine3: staleRead.replace('chosen 2 on n1', 'chosen 2 on n1 within 30ms'),
  /** Only engine 3 raises ballots during the partition, so it stops at ballot 4.n1. Engine 4 reaches the invariant violation. */
  onlyOnEngine4: staleRead
    .replace('timeout n1', 'partition n1 | n2 | n3\nrun 11s\nheal\ntimeout n1')
    .replace(/run 20ms\n$/, 'run until violation or ballot 4.n1\nexpect ballot 4.n1\n'),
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
