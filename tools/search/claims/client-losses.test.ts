// Compares every statement about what a client lost with the replies that the clients received, in both directions.
// @module-tag slow
import { describe, expect, it } from 'vitest';
import { USES_DEFAULT_SEEDS } from '../../../src/base/seed-testing.ts';
import { seedRangesByTier } from '../../../src/base/tier-testing.ts';
import { USER_CLIENT_ID } from '../../../src/base/units.ts';
import type { Claim, ClaimKind } from '../../../src/core/claims/claim.ts';
import type { Step } from '../../../src/core/view/board/step.ts';
import { findFault } from './check-claims.ts';
import { isInFirstBlock, listSteps } from './check-run.ts';
import { HARM_CHECKS } from './harm-checks.ts';
import { LOSS_CHECKS, lostWrites } from './loss-checks.ts';
import { precedes } from './missed-writes.ts';
import { makeLossRun } from './loss-runs.ts';
import { RunRecord, type CommandRecord } from './run-record.ts';
import { Scene } from './scene.ts';
import { PROTOCOL_NAMES } from '../../../src/core/sim/protocol/protocol-registry.ts';

const isAboutLoss = ({ kind }: Claim): boolean => kind in LOSS_CHECKS || kind in HARM_CHECKS;

const hasClaim = (steps: readonly Step[], event: number, kinds: readonly ClaimKind[]): boolean =>
  steps.some((step) => step.event === event + 1 && step.claims.some(({ kind }) => kinds.includes(kind)));

const findFalseStatements = (run: RunRecord, steps: readonly Step[]): string[] =>
  steps.flatMap(({ event, claims }) =>
    claims.filter(isAboutLoss).flatMap((claim) => {
      const reason = findFault(run, event, claim, claims);
      return reason === null ? [] : [`${claim.kind} after ${event} events: ${reason}`];
    }),
  );

/** Whether the replies alone show that the read misses a write. The user must be the only client, and write distinct values. */
function missesWrite(read: CommandRecord, commands: readonly CommandRecord[]): boolean {
  const writes = commands.filter(({ operation }) => operation.op === 'put' && operation.key === read.operation.key);
  const source = writes.find(({ operation }) => 'value' in operation && operation.value === read.answer!.result.value);
  return writes.some((write) => precedes(write, read) && (source === undefined || precedes(source, write)));
}

/** After the first block, a step may say that it is uncertain, but it may not be silent. */
function findUnreportedLosses(run: RunRecord, steps: readonly Step[]): string[] {
  const omissions: string[] = [];
  for (const { number, input } of run.events) {
    const violates = number === run.violation?.event;
    if (!violates && !['crash', 'power-failure', 'lose-disk'].includes(input?.kind ?? '')) continue;
    const lostCount = violates ? 0 : lostWrites(new Scene(run, number, [])).length;
    const isNewLoss = lostWrites(new Scene(run, number + 1, [])).length > lostCount;
    const uncertain: ClaimKind[] = isInFirstBlock(number) ? [] : ['loss-unknown', 'acknowledged-at-risk'];
    if (isNewLoss && !hasClaim(steps, number, ['write-lost', ...uncertain])) omissions.push(`event ${number} loses a write`);
  }
  const commands = [...run.commands.values()];
  if (commands.some(({ client }) => client !== USER_CLIENT_ID)) return omissions;
  for (const read of commands) {
    if (read.operation.op !== 'get' || read.answer === null || !missesWrite(read, commands)) continue;
    const { event } = read.answer;
    const uncertain: ClaimKind[] = isInFirstBlock(event) ? [] : ['went-on'];
    if (!hasClaim(steps, event, ['missed-write', 'stale-read', ...uncertain])) omissions.push(`the read of event ${event} misses a write`);
  }
  return omissions;
}

describe.each(PROTOCOL_NAMES)('what the steps of %s say that a client lost', (protocol) => {
  // 14 seeds give each of the seven hazards two runs, and 35 seeds give each hazard a long run.
  for (const { seeds, label, tags } of seedRangesByTier({ slow: 14, soak: 210 }))
    it(`agrees with the replies in the runs of ${label}`, { tags }, () => {
      const seen = { early: new Set<ClaimKind>(), late: new Set<ClaimKind>() };
      for (const seed of seeds) {
        const { header, journal, events } = makeLossRun(seed, protocol);
        const run = new RunRecord(header, journal, events);
        const steps = listSteps({ header, journal, events });
        expect.soft([...findFalseStatements(run, steps), ...findUnreportedLosses(run, steps)], `seed ${seed}`).toEqual([]);
        for (const { event, claims } of steps) for (const claim of claims) seen[isInFirstBlock(event) ? 'early' : 'late'].add(claim.kind);
      }
      if (!USES_DEFAULT_SEEDS && seeds.length < 35) return;
      expect([...seen.early]).toEqual(expect.arrayContaining(['write-lost', 'missed-write']));
      expect([...seen.late]).toContain('write-lost');
    });
});
