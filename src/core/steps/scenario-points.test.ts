// A listed scenario must make its point soon after it opens.
import { expect, it } from 'vitest';
import { eachByTier } from '../../base/tier-testing.ts';
import type { ClaimKind } from '../claims/claim.ts';
import { LISTED_SCENARIOS } from '../scenario/built-in-scenarios.ts';
import { loadAndSetUpScenario } from '../scenario/open-scenario.ts';
import { makeSteppedRun } from './testing.ts';

const MAX_STEPS_TO_POINT = 15;

/**
 * The claim that makes each scenario's point. `by-hand` and `two-proposers` have none, because they wait for the user. The scenarios
 * under heavy load are in `load-scenarios.test.ts`, and those with a rule off in `rule-off-scenarios.test.ts`.
 */
const POINTS: Readonly<Record<string, ClaimKind>> = {
  failover: 'fill',
  'four-cases': 'fill',
  calm: 'applied',
  'one-phase': 'violation',
  'late-proposer': 'decision-learned',
  livelock: 'requests-rejected',
  paused: 'accept-refused',
  churn: 'timeout-too-short',
  lazy: 'campaign',
  'basic-writes': 'abdicate',
  'lost-accept': 'resend',
  'split-brain': 'two-leaders',
  'one-way': 'one-way-cut',
  'quorum-loss': 'elected',
  'constrained-election': 'catch-up',
  chain: 'vote-refused',
  'catch-up': 'catch-up',
  lossy: 'resend',
  'heavy-tail': 'timeout-too-short',
  'nearest-quorum': 'remote-quorum',
  'checkpoints-coordinated': 'checkpoint-round-ended',
  'recovery-replay': 'restart',
  'log-replay': 'restart',
  'members-queue': 'queued',
  'members-window': 'takes-effect',
  'leader-leaves': 'elected',
  'five-reads': 'stale-read',
  'lease-drift': 'lease-over',
  transfer: 'stood-down',
  'ballot-takeover': 'ballot-raised',
  'flexible-quorums': 'quorum-sizes',
  witness: 'catch-up',
  'slow-minority': 'awaited-fsync',
  'disk-full': 'not-awaited',
  'torn-write': 'entry-erased',
  'wiped-disk': 'not-awaited',
  'power-loss': 'adopt',
  race: 'answered',
  'slow-follower': 'checkpoint-installed',
  'retried-request': 'stored-reply',
  'raft-figure-7': 'suffix-deleted',
  'raft-joint': 'joint',
};

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  Object.entries(POINTS),
)('%s makes the claim “%s” soon after it opens', (id, point) => {
  const opened = loadAndSetUpScenario(LISTED_SCENARIOS.find((scenario) => scenario.id === id)!.text);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, opening } = opened.value;
  const { index } = makeSteppedRun(header, journal);
  const position = { event: opening.event, index: 0 };
  const steps = index.upTo(position, 1).filter(({ event }) => event === opening.event);
  const listKinds = (): ClaimKind[] => steps.flatMap(({ claims }) => claims.map(({ kind }) => kind));
  // Under steady load, the steps after the point lie far apart, so the search ends at the point.
  for (let count = 0; count < MAX_STEPS_TO_POINT && !listKinds().includes(point); count++)
    steps.push(...index.after(steps.at(-1) ?? position, 1, Infinity));
  expect(listKinds()).toContain(point);
});
