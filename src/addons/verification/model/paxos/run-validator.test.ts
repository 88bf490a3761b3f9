import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { seedRangesByTier } from '../../../../base/tier-testing.ts';
import { NO_BALLOT, NOOP } from '../../../../consensus/index.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import type { IllegalAction, RunValidator } from '../search/protocol-search.ts';
import { runFuzzSeed, type FuzzSeedOutcome } from '../search/run-seed.ts';
import type { EventRecord, World } from '../../../../core/sim/types.ts';
import { makeAnyWorld } from '../../../../core/sim/world.ts';
import { PAXOS_PRECONDITIONS, type PaxosPrecondition } from '../specification/paxos-actions.ts';
import { PaxosSpecification } from '../specification/paxos-specification.ts';
import type { PaxosDecision } from '../../../../protocols/paxos/algorithm/effects.ts';
import type { Message } from '../../../../protocols/paxos/algorithm/messages.ts';
import type { DiskRecord } from '../../../../protocols/paxos/algorithm/records.ts';
import type { MultiPaxos } from '../../../../protocols/paxos/simulation/multi-paxos.ts';
import { makePaxosRunValidator } from './run-validator.ts';

type Run = Pick<FuzzSeedOutcome, 'header' | 'journal' | 'events'>;
/** Returns the event that the validator sees in place of the real one. */
type Intercept = (record: EventRecord<MultiPaxos>, validator: RunValidator<MultiPaxos>) => EventRecord<MultiPaxos>;

function scenarioRun(text: string): Run {
  const opened = loadAndSetUpScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  return { ...opened.value, events: opened.value.startEvent + 200 };
}

const fileRun = (path: string): Run => scenarioRun(readFileSync(new URL(`../../../../${path}.txt`, import.meta.url), 'utf8'));

function validate({ header, journal, events }: Run, intercept: Intercept = (record) => record): IllegalAction | null {
  const world = makeAnyWorld(header);
  const validator = makePaxosRunValidator(header);
  for (const record of replayJournal(world, journal, events))
    validator.observe(intercept(record as EventRecord<MultiPaxos>, validator), world as World<MultiPaxos>);
  return validator.firstIllegalAction;
}

afterEach(() => vi.restoreAllMocks());

describe('searched runs', () => {
  it('take every action of the specification', { tags: ['slow'] }, () => {
    const apply = vi.spyOn(PaxosSpecification.prototype, 'apply');
    // Seed 61 is the first in which an Accept arrives for a truncated slot.
    for (const seed of [1, 61]) expect(runFuzzSeed(seed)).toMatchObject({ kind: 'held', illegalAction: null });
    expect(new Set(apply.mock.calls.map(([{ kind }]) => kind))).toEqual(new Set(Object.keys(PAXOS_PRECONDITIONS)));
  });

  for (const { seeds, label, tags } of seedRangesByTier({ quick: 2, soak: 150 }))
    it(`stay legal if the validator keeps only one chosen slot, ${label}`, { tags }, () => {
      const forget: Intercept = (record, validator) => {
        validator.forgetHistory(1);
        return record;
      };
      for (const seed of seeds) expect(validate(runFuzzSeed(seed), forget), `seed ${seed}`).toBeNull();
    });
});

describe('a run with disk faults', () => {
  it.each(['witness-loses-writes', 'restart-never-truncates', 'accepted-other-entry'])('is legal: %s', { tags: ['slow'] }, (name) => {
    expect(validate(fileRun(`protocols/testdata/${name}`))).toBeNull();
  });

  it('is legal if a failed fsync stops the node', () => {
    const steps = 'fail-sync n2\ntimeout n1\nrun until sync-failure n2\nrestart n2\ncommand x=1 to n1';
    expect(validate(scenarioRun(`cluster 3 exact election=lazy\n${steps}`))).toBeNull();
  });

  it('is not judged after a failed battery has lost a synced record', () => {
    expect(validate(fileRun('core/scenario/testdata/broken-battery-failure'))).toBeNull();
  });
});

describe('a mistake for which there is no rule switch', () => {
  const changeNotes =
    (change: (note: PaxosDecision) => PaxosDecision): Intercept =>
    (record) => ({ ...record, notes: record.notes.map(change) });
  const changeMessages =
    (change: (message: Message) => Message): Intercept =>
    (record) => ({ ...record, sent: record.sent.map((flight) => ({ ...flight, message: change(flight.message) })) });
  const changeRecords =
    (change: (written: DiskRecord) => DiskRecord): Intercept =>
    (record) => ({ ...record, written: record.written.map((row) => ({ ...row, record: change(row.record) })) });

  it.each<[PaxosPrecondition, string, Intercept]>([
    [
      'known-slots',
      'a heartbeat is ahead of its leader',
      changeMessages((m) => (m.type === 'Heartbeat' ? { ...m, commitIndex: m.commitIndex + 1 } : m)),
    ],
    [
      'known-entry',
      'a catch-up reply is shifted',
      changeMessages((m) => (m.type === 'CatchUpReply' ? { ...m, fromSlot: m.fromSlot + 1 } : m)),
    ],
    ['known-or-received', 'a learned record has another entry', changeRecords((r) => (r.type === 'learned' ? { ...r, entry: NOOP } : r))],
    ['recover-entries', 'recovery invents its commit index', changeRecords((r) => (r.type === 'identity' ? r : { ...r, commitIndex: 0 }))],
    ['recover-promise', 'recovery forgets the promise', changeNotes((n) => (n.kind === 'recover' ? { ...n, promised: NO_BALLOT } : n))],
    [
      'checkpoint-synced',
      'a truncation passes the checkpoint',
      changeNotes((n) => (n.kind === 'truncate' ? { ...n, index: n.index + 1 } : n)),
    ],
    ['slot-truncated', 'a node treats any slot as truncated', changeNotes((n) => (n.kind === 'vote' ? { ...n, isTruncated: true } : n))],
  ])('violates %s if %s', (precondition, _, intercept) => {
    const run = scenarioRun(`cluster 3 exact clients=1 checkpoint=10
timeout n1
run until applied 3 everywhere
crash n3
run until applied 6 on n1
restart n3
run until truncated 10 on n3`);
    expect(validate(run)).toBeNull();
    expect(validate(run, intercept)?.precondition).toBe(precondition);
  });
});
