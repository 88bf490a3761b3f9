import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import { loadAndSetUpScenario, type LoadedScenario } from '../../../../core/scenario/open-scenario.ts';
import { findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import type { RunHeader } from '../../../../core/sim/inputs.ts';
import { ruleSwitchesOf } from '../../../../core/sim/config/switches.ts';
import { makeAnyWorld } from '../../../../core/sim/world.ts';
import type { PaxosPrecondition } from '../specification/paxos-actions.ts';
import type { RaftPrecondition } from '../specification/raft-specification.ts';
import { CheckedRun } from './checked-run.ts';
import { checkRun } from '../../../../cli/check/events/testing.ts';
import { runToOutcome } from './run-seed.ts';
import { applyAtRecordedTimes } from '../../../../../tools/search/fuzz-runs.ts';
import type { IllegalAction } from './protocol-search.ts';
import { TraceValidation } from './trace-validation.ts';
import { PROTOCOL_NAMES, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

const golden = (name: string): string =>
  readFileSync(new URL(`../../../../core/scenario/testdata/broken-${name}.txt`, import.meta.url), 'utf8');
const paxos = (name: string, steps: string): string => `cluster 3 exact election=lazy client-timeout=10s break=${name}\n${steps}`;
const raft = (name: string, steps: string, nodes = 3): string => `cluster ${nodes} exact protocol=raft break=${name}\n${steps}`;

function load(text: string): LoadedScenario {
  const opened = loadAndSetUpScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  return opened.value;
}

/** Returns the first precondition that the checker of event lines finds violated. */
function checkEventLines(text: string): string | undefined {
  const { header, journal, startEvent } = load(text);
  const { problems } = checkRun({ header, journal, events: startEvent + 100 });
  return problems.find((problem) => problem.precondition !== undefined)?.precondition?.name;
}

function validate(text: string): IllegalAction | null {
  const { header, journal, startEvent } = load(text);
  const world = makeAnyWorld(header);
  const validation = new TraceValidation(world);
  for (const record of replayJournal(world, journal, startEvent + 100)) validation.observe(record, world);
  return validation.firstIllegalAction;
}

const LOST_PROMISE = `timeout n1
run until leader n1
run 15ms
partition n1 | n2 n3
stall n3 1s
timeout n2
run until leader n2
crash n3 keeping 0
restart n3
partition n2 | n1 n3
command x=1 to n1`;
const LOST_BALLOT = `stall n1 1s
command x=1 to n1
run until proposal 1 n1
drop all Accept
crash n1 keeping 0
restart n1
command x=2 to n1
timeout n1`;
const RAFT_LEADER = 'timeout n1\nrun until applied 1 everywhere';
const DIVERGED_LOGS = 'holds n1 term 3, log 1 3\nholds n2 term 3, log 1 2\nholds n3 term 3, log 1 3';

type Rejections<Precondition> = Readonly<Record<string, readonly [Precondition, scenario: string]>>;

const PAXOS_REJECTIONS: Rejections<PaxosPrecondition> = {
  'promise-before-sync': ['promise-synced', paxos('promise-before-sync', LOST_PROMISE)],
  'vote-before-sync': [
    'vote-synced',
    paxos('vote-before-sync', 'timeout n1\nrun until leader n1\nstall n2 1s\nstall n3 1s\ncommand x=1 to n1'),
  ],
  'reuse-ballot': ['ballot-synced', paxos('reuse-ballot', LOST_BALLOT)],
  'own-value': ['highest-vote', golden('own-value')],
  'adopt-any-vote': ['highest-vote', golden('adopt-any-vote')],
  'skip-phase-1': ['promise-quorum', golden('skip-phase-1')],
  'small-quorum': ['promise-quorum', golden('small-quorum')],
  'count-old-promise': ['promise-quorum', golden('count-old-promise')],
  'two-memberships': ['promise-quorum', golden('two-memberships-m4')],
  'ignore-promise': ['vote-not-lower', golden('ignore-promise')],
  'vote-keeps-promise': ['vote-not-lower', golden('vote-keeps-promise')],
  amnesia: ['recover-promise', golden('amnesia')],
  'forget-vote-ballot': ['report-last-vote', golden('forget-vote-ballot')],
  'believe-commit-index': ['was-announced', golden('believe-commit-index')],
  'apply-past-gap': ['known-slots', golden('apply-past-gap')],
  'checkpoint-past-chosen': ['known-or-received', golden('checkpoint-past-chosen')],
  'truncate-early': ['checkpoint-synced', golden('truncate-early')],
  'retry-fsync': ['vote-synced', golden('retry-fsync')],
};

const RAFT_REJECTIONS: Rejections<RaftPrecondition> = {
  'vote-twice': ['one-vote', raft('vote-twice', 'timeout n1\ntimeout n3')],
  'forget-vote': ['one-vote', findBuiltInScenario('raft-forget-vote')!.text],
  'any-log': ['up-to-date-log', raft('any-log', 'isolate n3\ntimeout n1\nrun until applied 1 on n2\nheal\ntimeout n3 term 5')],
  'longest-log-wins': ['up-to-date-log', findBuiltInScenario('raft-longest-log')!.text],
  'always-truncate': ['conflict-only', findBuiltInScenario('raft-always-truncate')!.text],
  'no-consistency-check': ['previous-entry', raft('no-consistency-check', `${DIVERGED_LOGS}\ntimeout n1`)],
  'trust-heartbeat-commit': ['committed-entry', findBuiltInScenario('raft-trust-heartbeat')!.text],
  'commit-earlier-terms': ['current-term', golden('raft-figure-8')],
  'no-joint-consensus': ['overlapping-majorities', raft('no-joint-consensus', `${RAFT_LEADER}\nreconfigure n1`)],
  'overlapping-changes': ['one-change', raft('overlapping-changes', `${RAFT_LEADER}\nreconfigure n1 n2 n3\nreconfigure n1 n2`, 4)],
  'change-before-commit': ['own-term-committed', golden('raft-change-before-commit')],
};

/** These switches break rules of reads, leases, replies, sessions or progress. The specification of Raft also has no failed fsync. */
const OUT_OF_SCOPE: Readonly<Record<ProtocolName, readonly string[]>> = {
  'multi-paxos': [
    ...['read-without-quorum', 'keep-read-confirmed'],
    ...['no-drift-bound', 'lease-below-gap', 'forget-lease-holders', 'follow-old-leader', 'overwrite-lease'],
    ...['reply-early', 'forget-sessions', 'no-dedup', 'skip-no-op'],
  ],
  raft: ['read-without-quorum', 'lease-after-transfer', 'retry-fsync'],
};

describe.each(PROTOCOL_NAMES)('the specification of %s', (protocol) => {
  const rejections = protocol === 'raft' ? RAFT_REJECTIONS : PAXOS_REJECTIONS;

  it.each(Object.entries(rejections))('rejects the first illegal action of %s', (name, [precondition, scenario]) => {
    const { config, disks } = load(scenario).header;
    expect(config.switches).toEqual([name]);
    // The specification of Multi-Paxos starts from empty disks, as every run of a search does.
    const startsFromDisks = protocol === 'multi-paxos' && disks !== undefined;
    expect(startsFromDisks ? checkEventLines(scenario) : validate(scenario)?.precondition).toBe(precondition);
  });

  it('has a rejected run for every switch in its scope', () => {
    expect([...Object.keys(rejections), ...OUT_OF_SCOPE[protocol]].sort()).toEqual([...ruleSwitchesOf(protocol)].sort());
  });
});

it.each([
  ['promise-before-sync', 'vote-not-lower'],
  ['vote-before-sync', 'vote-quorum'],
  ['reuse-ballot', 'one-proposal'],
  ['own-value', 'highest-vote'],
  ['two-memberships', 'promise-quorum'],
  ['amnesia', 'vote-not-lower'],
  ['forget-vote-ballot', 'report-last-vote'],
  ['believe-commit-index', 'vote-quorum'],
])('the voting rules reject the event lines of %s for %s', (name, precondition) => {
  expect(checkEventLines(PAXOS_REJECTIONS[name]![1])).toBe(precondition);
});

describe('a run of the search', () => {
  function runOf({ config }: RunHeader, { journal }: Pick<LoadedScenario, 'journal'>): CheckedRun {
    const run = CheckedRun.start(config);
    applyAtRecordedTimes(run, journal);
    return run;
  }
  const finish = (run: CheckedRun) =>
    runToOutcome(run, () => {
      for (let left = 60; left > 0; left--) run.step();
    });
  const stalledDisks = load(PAXOS_REJECTIONS['vote-before-sync']![1]);

  it('fails on an illegal action alone only if no switch is on', () => {
    const illegalAction = { precondition: 'vote-synced', says: 'n1 sends Accepted for slot 1 in 1.n1, but it has not synced that vote.' };
    expect(finish(runOf(stalledDisks.header, stalledDisks))).toMatchObject({ kind: 'held', illegalAction });
    const config = { ...stalledDisks.header.config, switches: [], syncPolicy: 'early' as const };
    expect(finish(runOf({ config }, stalledDisks))).toMatchObject({
      kind: 'illegal',
      violation: null,
      illegalAction: { precondition: 'promise-synced' },
    });
  });

  it('does not share its verdict or its votes with a copy', () => {
    const run = runOf(stalledDisks.header, stalledDisks);
    const { illegalAction } = finish(run.clone());
    expect(run.validation.firstIllegalAction).toBeNull();
    expect(finish(run).illegalAction).toEqual(illegalAction);
  });
});

/** Counts the objects that are reachable from `root`, and the items of its maps and sets. */
function sizeOf(root: object): number {
  const seen = new Set<unknown>([root]);
  for (const value of seen) {
    if (typeof value !== 'object' || value === null) continue;
    for (const part of value instanceof Map || value instanceof Set ? value : Object.values(value))
      if (typeof part === 'object') seen.add(part);
  }
  return seen.size;
}

it.each(PROTOCOL_NAMES)(
  'keeps a bounded state in a long run of %s, with elections and a node that lags',
  { tags: ['soak'] },
  (protocol) => {
    const world = makeAnyWorld(load(`cluster 3 protocol=${protocol} clients=8 think=0ms checkpoint=0`).header);
    const validation = new TraceValidation(world);
    const sizes = [1, 2, 3, 4].map((round) => {
      const node = 1 + (round % 3);
      validation.observe(world.apply({ kind: 'crash', node }, world.now), world);
      while (world.events < round * 32_768 - 8_000) validation.observe(world.step()!, world);
      validation.observe(world.apply({ kind: 'restart', node }, world.now), world);
      while (world.events < round * 32_768) validation.observe(world.step()!, world);
      return sizeOf(validation);
    });
    expect(validation.firstIllegalAction).toBeNull();
    expect(sizes[3]).toBeLessThan(1.5 * sizes[1]!);
  },
);
