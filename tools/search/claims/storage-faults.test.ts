// Runs with storage faults, in which the usual sentence would be false. The steps must not use it, and the checker must reject it.
import { expect, it } from 'vitest';
import { eachByTier } from '../../../src/base/tier-testing.ts';
import type { Claim, ClaimKind } from '../../../src/core/claims/claim.ts';
import { describeEvent } from '../../../src/core/narration/describe.ts';
import { findFault } from './check-claims.ts';
import { checkRun, listScenarios, scenarioToRun, type RunResult } from './check-run.ts';

const CHECKED_EVENTS = 220;
const SCENARIOS = new Map(listScenarios());

const read = (name: string): string => SCENARIOS.get(`${name}.txt`)!;
const results = new Map<string, RunResult>();

function check(name: string): RunResult {
  if (!results.has(name)) results.set(name, checkRun({ ...scenarioToRun(read(name)), events: CHECKED_EVENTS }));
  return results.get(name)!;
}

/** Each run's steps must contain these phrases, in this order. */
const PHRASES: Readonly<Record<string, readonly string[]>> = {
  'retried-fsync': [
    'counts as chosen. n1 has it on disk, but it never reached the disk of n2',
    'would have prevented the violation',
    'no log or checkpoint has it now',
  ],
  'raft-retried-fsync': ['counts as committed. n1 has it on disk, but', 'no log or snapshot has it now'],
  'write-after-battery-failure': ['n1 may have it only in a cache whose battery has failed'],
  'failed-batteries': ['After a restart, a node rebuilds'],
  'diverged-read': ['from its own state, without any check.\n'],
  'premature-checkpoint': ['includes a slot that is not chosen', 'only up to slot 1, but saves a checkpoint of slot 2', 'n1 skips y=3'],
  'power-failure-copies': ['n1 and n2 lose their unsynced copies of ballot=n2 in slot 2; n3 loses its'],
  'early-truncation': ['the promises and votes that the checkpoint replaced are gone too'],
  'lost-checkpoint': [
    'n2 had begun the checkpoint',
    'cannot apply it while it lacks slot 1',
    'n3 had the checkpoint of slot 2, but lost it',
    'does not send it again yet',
  ],
  'raft-lost-snapshot': ['n2 had begun the snapshot', 'does not send it again yet', 'n3 had the snapshot of index 3, but lost it'],
  'power-failure-in-checkpoint': ['The power has failed', 'n2 and n3 had begun the checkpoint of slot 2 but not written it'],
  'raft-power-failure-in-checkpoint': ['The power has failed', 'n2 and n3 had begun the snapshot of index 3 but not written it'],
  'raft-stale-snapshot-saved': ['n2 is asked to take a snapshot', 'It loses', 'the snapshot of index 2'],
  'coordinated-witness': [
    'starts a coordinated checkpoint',
    'truncates its log up to slot 2',
    'no longer waits for n2',
    'The witness n3 keeps',
  ],
  'unchosen-catch-up': ['n2 wrongly believes that slot 1 is chosen'],
  'raft-unsynced-commit': ['an entry that an earlier leader treated as committed'],
  'log-read-without-quorum': ['cannot complete a read through the log'],
};

eachByTier(
  it,
  { quick: 1, slow: 'all' },
  Object.entries(PHRASES),
)('explains the run %s with true claims', (name, phrases) => {
  const { explanations, rejected } = check(name);
  expect(rejected.map(({ reason }) => reason)).toEqual([]);
  let rest = explanations.map(({ text }) => text).join('\n');
  for (const phrase of phrases) {
    expect(rest).toContain(phrase);
    rest = rest.slice(rest.indexOf(phrase));
  }
});

it.each<[string, ClaimKind, object, string]>([
  ['retried-fsync', 'on-disk', { unwritten: undefined }, 'unwritten record'],
  ['raft-retried-fsync', 'on-disk', { unwritten: undefined }, 'unwritten record'],
  ['raft-retried-fsync', 'write-lost', { isReplaced: undefined }, 'replaced record'],
  ['write-after-battery-failure', 'on-disk', { unprotected: undefined }, 'failed battery'],
  ['diverged-read', 'local-read', { kind: 'state-current' }, 'no single chosen entry'],
  ['premature-checkpoint', 'local-read', { kind: 'state-current' }, 'state:'],
  ['premature-checkpoint', 'checkpoint', { appliedIndex: undefined }, 'last applied slot'],
  ['unchosen-catch-up', 'catch-up-request', { unchosen: undefined }, 'unchosen slot'],
  ['retried-fsync', 'chosen-unknown', { isSyncDoubtful: undefined }, 'sync is doubtful'],
  ['lost-checkpoint', 'chosen-unknown', { isSyncDoubtful: true }, 'sync is doubtful'],
  ['lost-checkpoint', 'reach', { isLogRead: true }, 'read through the log'],
  ['power-failure-in-checkpoint', 'checkpoint-interrupted', { slot: 1 }, 'checkpoint in progress'],
  ['lost-checkpoint', 'catch-up', { gap: undefined }, 'gap'],
])('in the run %s, rejects a false variant of the claim %s', { tags: ['slow'] }, (name, kind, change, reason) => {
  const { record, explanations } = check(name);
  const isOfKind = (claim: Claim): boolean => claim.kind === kind;
  const { event, claims } = explanations.find((explanation) => explanation.claims.some(isOfKind))!;
  expect(findFault(record, event, { ...claims.find(isOfKind)!, ...change }, claims)).toContain(reason);
});

eachByTier(it, { quick: 1, slow: 'all' }, [
  ['premature-checkpoint', 1, 'From here on, a violation does not stop the run.'],
  ['premature-checkpoint', 46, 'although it has applied the log only up to slot 1'],
  ['lost-checkpoint', 103, 'cannot advance its commit index'],
  ['coordinated-witness', 153, 'a witness counts toward the quorum without a checkpoint'],
])('in the run %s, describes event %i', (name, event, phrase) => {
  const { record } = check(name);
  expect(describeEvent(record.events[event - 1]!, record.stateAfter(event)).text).toContain(phrase);
});
