// Each setting is named in the step where it acts. The checker confirms the claims, and rejects them with a wrong field.
import '../../../src/protocols/register/all.ts';
import { expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import type { ClaimKind } from '../../../src/core/claims/claim.ts';
import { findBuiltInScenario } from '../../../src/core/scenario/built-in-scenarios.ts';
import { findFault } from './check-claims.ts';
import { checkRun, scenarioToRun } from './check-run.ts';
import { TEST_SCENARIOS } from '../../../src/core/scenario/scenarios-testing.ts';

interface Case {
  /** The ID of a built-in scenario, or the lines of a scenario, separated by semicolons. */
  readonly script: string;
  readonly tells: string;
  /** The checker must reject the last claim of this kind with these fields changed. */
  readonly falsified: readonly [ClaimKind, object];
}

const EVENTS_AFTER_INPUTS = 250;

const withLeader = (options: string): string => `cluster 3 exact ${options}; timeout n1; run until leader n1; run 60ms`;
const withWrite = (options: string): string => `${withLeader(options)}; command x=1 to n1; run until acknowledged 1`;

const casesOf = (protocol: string, checkpoint: string): Record<string, Case> => ({
  'a slow fsync that does not block the leader': {
    script: `${withLeader(protocol)}; set sync.n1=2s; command x=1 to n1`,
    tells: 'longer than the election timeout of 200 ms. In this run, heartbeats do not wait for fsync',
    falsified: ['slow-leader-sync', { isBlocking: true }],
  },
  'an fsync that blocks the leader': {
    script: `${withLeader(`${protocol} blocking-sync=yes`)}; stall n1 3s; command x=1 to n1`,
    tells: 'The leader n1 is blocked by its fsync, and cannot send its heartbeat.',
    falsified: ['leader-blocked', { cause: 'checkpoint' }],
  },
  'a request to a node that its fsync blocks': {
    script: `${withLeader(`${protocol} blocking-sync=yes`)}; stall n1 99ms; command x=1 to n1; run 20ms; command x=2 to n1`,
    tells: 'Your Request is queued at n1, which is blocked by its fsync for another 80 ms.',
    falsified: ['request-blocked', { micros: 100_000 }],
  },
  'a checkpoint that blocks the leader': {
    script: `${withWrite(`${protocol} checkpoint-mode=blocking serialise=1s`)}; set timeout=100ms; run 60ms; checkpoint n1`,
    tells: `The leader n1 is blocked by its ${checkpoint}, and cannot send its heartbeat.`,
    falsified: ['checkpoint-begun', { isBlocking: false }],
  },
  'a message that waits for a blocking checkpoint': {
    script: `${withWrite(`${protocol} checkpoint-mode=blocking serialise=600ms`)}; run 100ms; crash n3; checkpoint n2; command x=2 to n1`,
    tells: 'to n2 has arrived, but is still queued',
    falsified: ['checkpoint-begun', { micros: 1 }],
  },
  'independent truncation': {
    script: `${withWrite(protocol)}; checkpoint n1`,
    tells: 'without waiting for n2 and n3: each node truncates independently',
    falsified: ['checkpoint', { notAwaited: [1] }],
  },
  'a timeout below the heartbeat interval': {
    script: withLeader(`${protocol} timeout=30ms heartbeat=90ms`),
    tells: 'The election timeout of 30 ms is shorter than the heartbeat interval, 90 ms.',
    falsified: ['timeout-too-short', { limit: 'round-trip' }],
  },
  'a timeout below the round trip': {
    script: `cluster 3 exact ${protocol} delay=150ms; crash n3; run 500ms`,
    tells: 'The election timeout of 200 ms is shorter than a round trip to the nearest node, 300 ms.',
    falsified: ['timeout-too-short', { micros: 400_000 }],
  },
  'a timeout below the delay of a heartbeat': {
    script: `${withLeader(protocol)}; set delay=500ms`,
    tells: 'shorter than the heartbeat interval plus the delay of that message, 550 ms.',
    falsified: ['timeout-too-short', { timeoutMicros: 1 }],
  },
  'a narrow link': {
    script: `${withLeader(protocol)}; set bandwidth=4; command x=1 to n1`,
    tells: 'At 4 KiB/s, the link to n2 needs',
    falsified: ['slow-link', { kibPerSecond: 8 }],
  },
});

const CASES: readonly (readonly [string, Case])[] = [
  ...Object.entries(casesOf('protocol=multi-paxos', 'checkpoint')),
  ...Object.entries(casesOf('protocol=raft', 'snapshot')).map(([name, each]) => [`${name}, in Raft`, each] as const),
  ...Object.entries<Case>({
    'a checkpoint on a narrow link': {
      script: TEST_SCENARIOS['narrow-link'],
      tells: 'At 8 KiB/s, the link to n5 needs 108 ms to transmit it',
      falsified: ['slow-link', { micros: 1 }],
    },
    'an idle checkpoint': {
      script: `${withWrite('checkpoint=1 checkpoint-mode=idle')}; run 100ms`,
      tells: 'has been idle long enough, and now starts',
      falsified: ['checkpoint-begun', { deferral: 'deadline' }],
    },
    'a coordinated checkpoint that waits for a slow disk': {
      script: `${withWrite('checkpoint-policy=coordinated sync.n3=100ms')}; checkpoint n1`,
      tells: 'n1 waits for n3 to save the checkpoint of slot 1.',
      falsified: ['checkpoint-awaited', { nodes: [2] }],
    },
    'a node that a thrifty leader skips': {
      script: 'thrifty-leader',
      tells: 'only to a quorum, which did not include n4.',
      falsified: ['thrifty-skipped', { node: 3 }],
    },
    'a write that waits briefly for a lease holder': {
      script: `${withLeader('lease=300ms follower-lease=200ms sync.n3=9ms')}; command x? follower-lease to n3; run 40ms; command x=1 to n1`,
      tells: 'Slot 1 has its quorum, but n1 waits for n3.',
      falsified: ['lease-wait', { holders: [2] }],
    },
    'clock drift': { script: 'lease-drift', tells: 'Clocks can drift by 10%', falsified: ['lease-margin', { driftPpm: 1 }] },
    'a slow clock': { script: 'lease-no-bound', tells: 'The clock of n3 runs', falsified: ['slow-clock', { node: 2 }] },
    'a torn record': {
      script: 'torn-write',
      tells: 'It has cut off a torn record',
      falsified: ['torn-record', { isRemoved: false }],
    },
    'the second region': {
      script: 'nearest-quorum',
      tells: 'n3 in another region (West Europe)',
      falsified: ['remote-quorum', { node: 2 }],
    },
    'flexible quorums': { script: 'flexible-quorums', tells: 'an election needs 4', falsified: ['quorum-sizes', { election: 5 }] },
    'a one-way cut': { script: 'one-way', tells: 'n2 can still send to n1', falsified: ['one-way-cut', { from: 2, to: 1 }] },
    'ballot leader election': {
      script: 'ballot-takeover',
      tells: 'so n1 moves to the higher ballot 2.n1',
      falsified: ['ballot-raised', { elected: { round: 1, node: 2 } }],
    },
    'the entries that a node need not copy': {
      script: 'catch-up',
      tells: '(it already had slots 19–21)',
      falsified: ['catch-up', { alreadyHeld: [7] }],
    },
    'manual delivery': {
      script: 'by-hand',
      tells: 'The run waits for you to deliver a message',
      falsified: ['summary', { endsChapter: true }],
    },
    'the end of a played diagram': {
      script:
        'cluster 3 exact by-hand=yes election=lazy timeout=10s heartbeat=5s resend=10s client-timeout=60s check-quorum=no catch-up=10s; timeout n1; run 11ms; deliver Prepare n1 -> n2; run 11ms; deliver Promise n2 -> n1; command x=1 to n1; run 30ms; deliver Accept 1 n1 -> n2',
      tells: 'The run ends with x=1 chosen in slot 1, and n1 as the leader in ballot 1.n1.',
      falsified: ['summary', { chosen: [] }],
    },
    'a witness': { script: 'witness', tells: 'n3 is a witness: it stores the log', falsified: ['witness', { node: 2 }] },
    regions: {
      script: TEST_SCENARIOS['three-regions'],
      tells: 'The quorum includes n2 in another region',
      falsified: ['remote-quorum', { node: 1 }],
    },
  }),
];

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  CASES,
)('a step names %s', (_name, { script, tells, falsified: [kind, change] }) => {
  const run = scenarioToRun(findBuiltInScenario(script)?.text ?? script.replaceAll('; ', '\n'));
  const { record, explanations, rejected } = checkRun({ ...run, events: run.journal.at(-1)!.event + EVENTS_AFTER_INPUTS });
  expect(rejected.map(({ claim, reason }) => `${claim.kind}: ${reason}`)).toEqual([]);
  expect(explanations.map(({ text }) => text).join('\n')).toContain(tells);
  const { event, claims } = explanations.findLast((explanation) => explanation.claims.some((claim) => claim.kind === kind))!;
  expect(findFault(record, event, { ...claims.find((claim) => claim.kind === kind)!, ...change }, claims)).not.toBeNull();
});
