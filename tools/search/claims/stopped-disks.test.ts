// @module-tag slow
// “Why?” about the log of a node that has only its disk. The answer must follow the disk, and so must the checker.
import { expect, it } from 'vitest';
import type { Claim } from '../../../src/core/claims/claim.ts';
import { findFault } from './check-claims.ts';
import { listAnswerClaims, scenarioToRun } from './check-run.ts';
import { RunRecord } from './run-record.ts';

const afterTwoWrites = (options: string): string =>
  `cluster 3 exact ${options}\ntimeout n1\nrun until leader n1\ncommand x=1 to n1\nrun 200ms\ncommand x=2 to n1\nrun 200ms`;

const CHECKPOINTED = `${afterTwoWrites('checkpoint=2')}\ncrash n3`;
const VOTED = 'cluster 3 exact\ntimeout n1\nrun until leader n1\nrun 50ms\ncommand x=1 to n1\nrun until chosen 1\ncrash n3';

it.each([
  ['a checkpoint on its disk', CHECKPOINTED, 1, true],
  ['a checkpoint on a disk that is then erased', `${CHECKPOINTED}\nlose-disk n3`, 1, false],
  ['a damaged vote', `${VOTED}\ndamage n3 3\nrestart n3`, 1, false],
  ['a damaged entry inside a Raft log', `${afterTwoWrites('protocol=raft')}\ncrash n3\ndamage n3 5`, 4, false],
] as const)('a stopped node with %s has no entry in the slot', (_, scenario, slot, isTruncated) => {
  const { header, journal } = scenarioToRun(scenario);
  const event = journal.at(-1)!.event + 1;
  const record = new RunRecord(header, journal, event);
  const claims = listAnswerClaims({ header, journal, events: event }, { kind: 'slot', slot, node: 3 });
  const claim = claims[0] as Claim<'no-entry'>;
  expect(claim).toMatchObject({ kind: 'no-entry', isTruncated });
  expect(findFault(record, event, claim, claims)).toBeNull();
  expect(findFault(record, event, { ...claim, isTruncated: !isTruncated }, claims)).toContain('truncated');
});
