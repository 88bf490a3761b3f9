// @module-tag slow
// A reduction must not assume a rule that is switched off. Each start is a few actions away from the violation that its switch causes.
import { beforeAll, describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { ZERO_FAULT_COUNTS } from '../../model/search/bounds.ts';
import { PAXOS_SAFETY_SWITCHES } from '../../model/search/known-seeds-testing.ts';
import type { PaxosRuleSwitch } from '../../../../protocols/paxos/algorithm/switches.ts';
import { exploreStates, REDUCTIONS, type Reduction } from './explore.ts';
import { RAFT_DISABLED_RULE_CASES, raftScenario } from './raft-testing.ts';
import { DISABLED_RULE_TEST_CASES, exploreScenario, momentOf, type ExplorerTestCase } from './testing.ts';
import { RULE_CASES } from '../../../../core/rule-code/testdata/cases.ts';
import { withRuleCode } from '../../../../core/scenario/rule-code.ts';
import { loadRuleSandbox } from '../../../../runtime/sandbox/load-sandbox.ts';

type Start = Omit<ExplorerTestCase, 'name'>;

const start = (lines: string, bounds: Start['bounds'] = {}): Start => ({ scenario: lines.replaceAll(/;\s+/g, '\n'), bounds });

const QUIET = 'cluster 3 exact timeout=10s resend=10s heartbeat=2s';
const PAIR = 'cluster 2 exact timeout=10s resend=10s heartbeat=2s';
const LEADER = 'timeout n1; run 100ms';

/** The starts that `DISABLED_RULE_TEST_CASES` lacks, or that are too large there for a search without reductions. */
const PAXOS_STARTS: Readonly<Partial<Record<PaxosRuleSwitch, Start>>> = {
  // The old Promise has no effect on n1 after its restart, but counts in its next election.
  'count-old-promise': start(
    `${QUIET} window=1 alpha=1; partition n1 n2 | n3; timeout n1; hold next Promise n2 -> n1; crash n1; mend n2 -> n3; mend n3 -> n2;
     timeout n3; command x=2 to n3; run 100ms; crash n3; crash n2`,
    { candidacies: 1, commands: 1 },
  ),
  // The leader adopts the wrong vote only if n4's promise arrives first.
  'adopt-any-vote': start(
    `cluster 5 exact timeout=10s quorum1=4 quorum2=2; holds n1 promised 2.n2; holds n2 promised 2.n2, voted 1 2.n2 x=2;
     holds n3 promised 2.n2, voted 1 2.n2 x=2; holds n4 promised 1.n4, voted 1 1.n4 x=1; holds n5 promised 2.n2; isolate n5;
     timeout n1 ballot 3; run until in flight 3 Promise`,
  ),
  'forget-vote-ballot': start(
    `${QUIET}; holds n1 promised 2.n1, voted 1 2.n1 x=2; holds n2 promised 3.n2, voted 1 1.n2 x=1; holds n3 promised 2.n1, voted 1 2.n1 x=2;
     crash n2; timeout n3 ballot 4`,
  ),
  'vote-keeps-promise': start(
    `${QUIET}; holds n1 promised 1.n1, voted 1 1.n1 x=1; timeout n1; run until leader n1; hold Accept n1 -> n3; drop Accept n1 -> n2;
     timeout n2; drop next Prepare n2 -> n3; run until leader n2`,
  ),
  'checkpoint-past-chosen': start(`${PAIR} checkpoint=1; ${LEADER}; command x=1 to n1; command x=2 to n1; run until open 2`, { timers: 1 }),
  'apply-past-gap': start(`${PAIR}; ${LEADER}; command x=1 to n1; command x=2 to n1`),
  'no-dedup': start(`${PAIR}; ${LEADER}; command x=1 to n1`, { retries: 2 }),
  'forget-sessions': start(
    `${PAIR} checkpoint=1; ${LEADER}; command x=1 to n1; drop next Reply; run until checkpoint n1 1; power failure; timeout n2`,
    { retries: 1 },
  ),
  'retry-fsync': start(`${QUIET}; ${LEADER}; fail-sync n2; command x=1 to n1`, { crashes: 1 }),
  'keep-read-confirmed': start(
    `cluster 3 exact alpha=1 window=1 timeout=5s; timeout n1; run until leader n1; command x=1 to n1; add-node; run 200ms;
     reconfigure n1 n2 n4 by stop-the-world; run until chosen 2 on n1; cut n1 -> n3; cut n2 -> n3; timeout n2; run until leader n2;
     hold next CatchUpReply n1 -> n2; partition n1 n4 | n2 n3; timeout n1; run until leader n1; command x=2 to n1;
     run until acknowledged x=2; command x? quorum to n2; run 50ms; heal`,
  ),
  'overwrite-lease': start(
    `cluster 3 exact lease=1s alpha=1 window=1; timeout n1; run until leader n1; add-node; add-node; run 200ms; reconfigure n1 n2 n3 n4 n5;
     run until chosen 1 on n1; partition n1 n4 n5 | n2 n3; run until leader n2 or leader n3; partition n1 | n2 n3 n4 n5; command x=2 to n2;
     run until acknowledged x=2; command x? leader-lease to n1`,
  ),
};

/** All reductions, and all but each one. */
const REDUCTION_SETS: readonly (readonly Reduction[])[] = [
  REDUCTIONS,
  ...REDUCTIONS.map((reduction) => REDUCTIONS.filter((other) => other !== reduction)),
];

function expectSameViolation({ scenario, bounds }: Start): void {
  const { world, checks } = momentOf(scenario);
  const explore = (reductions: readonly Reduction[]) => {
    const allBounds = { ...ZERO_FAULT_COUNTS, slots: 8, states: 60_000, ...bounds };
    const { end, shown } = drainGenerator(exploreStates(world, checks, allBounds, null, { reductions }));
    const depth = shown.find(({ what }) => what.kind === 'violation')?.acts.length ?? Infinity;
    // The search ends at the violation, so the order of the actions decides which other outcomes of that depth it reaches.
    const earlier = shown.filter(({ acts }) => acts.length < depth).map(({ what, acts }) => `${JSON.stringify(what)} after ${acts.length}`);
    return { end, depth, earlier: earlier.sort() };
  };
  const unreduced = explore([]);
  expect(unreduced.end).toBe('violation');
  for (const reductions of REDUCTION_SETS) expect(explore(reductions), reductions.join()).toEqual(unreduced);
}

describe('with and without each reduction, a search finds a violation after equally many actions', () => {
  eachByTier(
    it,
    { slow: (name) => name in PAXOS_STARTS },
    PAXOS_SAFETY_SWITCHES,
  )('Multi-Paxos: %s', (name) => {
    const { scenario, bounds } = (PAXOS_STARTS[name] ?? DISABLED_RULE_TEST_CASES[name])!;
    expectSameViolation({ scenario: scenario.replace(/^cluster .*/m, `$& break=${name}`), bounds });
  });

  it.each(Object.entries(RAFT_DISABLED_RULE_CASES))('Raft: %s', (name, [cluster, lines, bounds]) => {
    expectSameViolation({ scenario: raftScenario(`${cluster} break=${name}`, lines), bounds });
  });
});

describe('with rule code', () => {
  beforeAll(loadRuleSandbox);

  // The old Accepted has no effect on n1 after its restart, but counts when n1 leads again.
  const OLD_VOTE = start(
    `cluster 5 exact timeout=10s resend=10s heartbeat=2s; ${LEADER}; partition n1 n2 | n3 n4 n5; command x=1 to n1;
     hold next Accepted n2 -> n1; crash n1; restart n1; partition n1 n2 n3 | n4 n5`,
    { candidacies: 1 },
  );
  const DUPLICATE = start(`cluster 4 exact timeout=10s heartbeat=2s; ${LEADER}; crash n3; crash n4; command x=1 to n1`, { copies: 1 });
  const COUNTS_ANY_REPLY = 'function isChosen(ballot, replies, size) { return replies.length > size / 2; }';

  it.each([
    ['an old promise', RULE_CASES['m11-old-promises-count'], PAXOS_STARTS['count-old-promise']!],
    ['an old vote', COUNTS_ANY_REPLY, OLD_VOTE],
    ['a duplicate', COUNTS_ANY_REPLY, DUPLICATE],
    ['a gap', RULE_CASES['m19-applies-past-gap'], PAXOS_STARTS['apply-past-gap']!],
    ['a late Accept', RULE_CASES['m13-vote-keeps-promise'], PAXOS_STARTS['vote-keeps-promise']!],
  ])('no reduction hides the violation that %s causes', (_name, source, { scenario, bounds }) => {
    expectSameViolation({ scenario: withRuleCode(scenario, source), bounds });
  });

  eachByTier(
    it,
    { slow: 1 },
    Object.entries(RULE_CASES).filter(([name]) => name.startsWith('v')),
  )('%s has no violation', (_name, source) => {
    const { scenario, bounds } = start(`${PAIR} window=1 alpha=1; timeout n1; timeout n2; command x=1 to n1; command x=2 to n2`, {
      copies: 1,
    });
    expect(exploreScenario(withRuleCode(scenario, source), bounds).end).toBe(exploreScenario(scenario, bounds).end);
  });

  it('membership changes are refused', () => {
    expect(() => exploreScenario(withRuleCode(PAIR, COUNTS_ANY_REPLY), { changes: 1 })).toThrow('cannot have membership changes');
  });
});
