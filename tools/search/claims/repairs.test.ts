// A step may announce the repair of a follower's log only if it happens, and must say so if it does not.
import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import type { Claim, ClaimKind } from '../../../src/core/claims/claim.ts';
import { describeEvent } from '../../../src/core/narration/describe.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';
import { isRepairBlocked } from './backtrack-checks.ts';
import { findFault } from './check-claims.ts';
import {
  checkPlantedErrors,
  checkRun,
  listAnswerClaims,
  listFalseCaptions,
  listScenarios,
  listSteps,
  scenarioToRun,
  type RunResult,
} from './check-run.ts';
import type { RunToCheck } from './random-runs.ts';
import { makeRepairRun } from './repair-runs.ts';
import { Scene } from './scene.ts';

const SCENARIOS = new Map(listScenarios());
const LOST_ENTRY = SCENARIOS.get('raft-lost-acknowledged-entry.txt')!;
const LOST_SNAPSHOT = SCENARIOS.get('raft-lost-acknowledged-snapshot.txt')!;

const runOf = (text: string, events = 220): RunToCheck => ({ ...scenarioToRun(text), events });

function check(run: RunToCheck): RunResult {
  const result = checkRun(run);
  expect(result.rejected.map(({ claim, reason }) => `${claim.kind}: ${reason}`)).toEqual([]);
  return result;
}

const explanationWith = ({ explanations }: RunResult, kind: ClaimKind): RunResult['explanations'][number] =>
  explanations.find(({ claims }) => claims.some((claim) => claim.kind === kind))!;

const listAcceptedErrors = (result: RunResult, kinds: readonly ClaimKind[]): string[] =>
  checkPlantedErrors(result).flatMap(({ claim, field, isRejected }) => (kinds.includes(claim.kind) && !isRejected ? [field] : []));

describe('the refusal of a Raft follower', () => {
  it.each([
    ['1', '1 3 3 3', 'The reply of n1 says that its log ends at index 1, so n2 can lower nextIndex from 5 to 2 in one round trip.'],
    ['1 3 3', '1 3 3 3', 'The reply of n1 says that its log ends at index 3, so n2 can lower nextIndex from 5 to 4.'],
    [
      '1 2 2',
      '1 3 3 3',
      'ends at index 3 in term 2. So n2 can skip all its own entries of term 3, which cannot match, and lower nextIndex from 5 to 2 in one round trip.',
    ],
    ['1 1 1 1', '1 2 3 3', 'names that term. So n2 can skip all its own entries of terms 2–3, which cannot match, and lower nextIndex'],
  ])('with the log %s says how far a leader with the log %s goes back', (follower, leader, text) => {
    const logs = [`holds n1 log ${follower}`, `holds n2 log ${leader}`, `holds n3 log ${leader}`];
    const result = check(runOf(['cluster 3 exact protocol=raft', ...logs, 'timeout n2'].join('\n'), 40));
    const { claims, text: actual } = explanationWith(result, 'backtrack');
    expect(actual).toContain(text);
    const [backUp] = result.record.events.flatMap(({ notes }) => notes.filter((note) => note.kind === 'back-up'));
    expect(claims.at(-1)).toMatchObject({ kind: 'backtrack', node: backUp!.to, next: backUp!.next });
    expect(listAcceptedErrors(result, ['backtrack'])).toEqual([]);
  });

  it('says that the follower skips its own entries of higher terms', () => {
    const logs = ['holds n1 log 1 3 3', 'holds n2 term 3, log 1 2 2', 'holds n3 term 3, log 1'];
    const result = check(runOf(['cluster 3 exact protocol=raft', ...logs, 'timeout n2'].join('\n'), 40));
    expect(explanationWith(result, 'backtrack').text).toContain(
      'rules out its entries after index 1, whose terms are too high to match, so n2 can lower nextIndex from 4 to 2',
    );
  });
});

describe('a Raft follower that has lost an entry that it had acknowledged', () => {
  it.each([
    ['the entry', LOST_ENTRY],
    ['only a snapshot of it', LOST_SNAPSHOT],
  ])('is announced no repair by a leader that has %s, and the summary gives the lesson', (_name, scenario) => {
    const result = check(runOf(scenario));
    const refusal = explanationWith(result, 'mismatch');
    expect(refusal.claims.map(({ kind }) => kind)).toEqual(['mismatch', 'entry-erased', 'repair-blocked']);
    expect(refusal.text).toContain('n2 has acknowledged index 2, and a leader never lowers matchIndex');
    expect(explanationWith(result, 'summary').text).toMatch(/n2 stays behind until .* must reply only after fsync\.$/);
    expect(listAcceptedErrors(result, ['repair-blocked', 'left-behind'])).toEqual([]);
    expect(listFalseCaptions(result.record)).toEqual([]);
  });

  it.each([
    ['a new term', 'timeout n3'],
    ['a later snapshot', 'command y=2 to n1\nrun 200ms\ncheckpoint n1'],
  ])('is repaired by %s, as the step says', { tags: ['slow'] }, (_name, remedy) => {
    const result = check(runOf(`${LOST_ENTRY}\n${remedy}\nrun 3s`, 700));
    expect(explanationWith(result, 'summary').text).toContain('n1, n2 and n3 have applied');
  });

  it('gets that reason from Why?, and the event does not call its refusal outdated', () => {
    const run = runOf(LOST_ENTRY);
    for (const question of [{ kind: 'node', node: 2 } as const, { kind: 'slot', slot: 2, node: 2 } as const])
      expect(listAnswerClaims(run, question).map(({ kind }) => kind)).toContain('repair-blocked');
    const { record } = check(run);
    const ignored = record.events.findLast(({ notes }) => notes.some(({ kind }) => kind === 'ignore'))!;
    expect(describeEvent(ignored, record.stateAfter(ignored.number + 1)).text).toContain('because n2 has already acknowledged index 2');
  });

  it('makes the checker reject the announcement of a snapshot', { tags: ['slow'] }, () => {
    const result = check(runOf(LOST_SNAPSHOT));
    const { event, claims } = explanationWith(result, 'mismatch');
    const announcement: Claim = { kind: 'needs-checkpoint', node: 2, leader: 1, events: [event - 1] };
    expect(findFault(result.record, event, announcement, claims)).toBe('n2 would not get the log up to 2');
  });
});

describe.each(PROTOCOL_NAMES)('with an unsafe fsync, the steps about repairs in %s', (protocol) => {
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 2, soak: 60 }))
    it(`are true in the random runs of ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = makeRepairRun(seed, protocol);
        const { record } = check(run);
        for (const { event, claims } of listSteps(run)) {
          const [headline] = claims;
          if (headline?.kind !== 'mismatch') continue;
          const isBlocked = isRepairBlocked(new Scene(record, event, claims), headline.messages[0]!.to, headline.node);
          expect(
            claims.some(({ kind }) => kind === 'repair-blocked'),
            `seed ${seed}, event ${event}`,
          ).toBe(isBlocked);
        }
      }
    });
});
