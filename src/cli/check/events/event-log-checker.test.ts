// Tests the engine against the independent checker. Correct runs must pass, and each disabled rule must be caught by the expected check.
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import type { DiskRecord } from '../../../protocols/paxos/algorithm/records.ts';
import { PAXOS_SAFETY_SWITCHES } from '../../../addons/verification/model/search/known-seeds-testing.ts';
import type { PaxosRuleSwitch } from '../../../protocols/paxos/algorithm/switches.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { makeEventLinesWriter } from '../../../core/trace/exports/event-lines.ts';
import { replayFlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { writeExportLines } from '../../../core/trace/exports/testing.ts';
import { EVENT_LOG_RULES } from './event-log-checker.ts';
import { checkEventLog, checkRun } from './testing.ts';
import { searchSeed } from '../../../addons/verification/model/search/search-seed.ts';

describe('runs with all rules on', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, slow: 2, soak: 40 }))
    it(`pass every check in random worlds with random faults: ${label}`, { tags }, () => {
      for (const seed of seeds) expect([seed, checkRun(runFuzzSeed(seed)).problems]).toEqual([seed, []]);
    });

  it('of built-in scenarios pass, except those that deliberately disable a rule', { tags: ['soak'] }, () => {
    const broken: Record<string, readonly string[]> = {};
    for (const w of BUILT_IN_SCENARIOS) {
      const opened = loadAndSetUpScenario(w.text);
      if (!opened.ok) throw new Error(opened.error);
      const { header, journal, startEvent } = opened.value;
      if (header.config.protocol !== 'multi-paxos') continue; // `check-raft.test.ts` has the Raft scenarios.
      const { problems, undecided } = checkRun({ header, journal, events: startEvent + 1500 });
      expect([w.id, undecided]).toEqual([w.id, []]);
      if (problems.length > 0) broken[w.id] = problems.map((p) => p.rule);
    }
    expect(broken).toEqual({
      phantom: ['answered-early'],
      'runs-twice': ['exactly-once', 'linearizability'],
      'read-asks-nobody': ['linearizability'],
      'stale-checkpoint': ['checkpoint'],
      'one-phase': ['quorum', 'agreement'],
      'own-value': ['adoption', 'agreement'],
      'disjoint-quorums': ['agreement', 'results', 'digest', 'linearizability'],
      'phantom-write': ['answered-early', 'linearizability'],
      'diverged-replica': ['checkpoint', 'digest', 'results'],
      'overwritten-slot': ['adoption', 'agreement', 'results', 'digest', 'linearizability'],
      'two-quorums': ['agreement', 'results', 'digest', 'linearizability'],
      'repeated-command': ['linearizability', 'exactly-once'],
      'deposed-leader-read': ['linearizability'],
      'expired-lease': ['linearizability'],
      'under-load': expect.arrayContaining(['sent-before-sync']),
      'durability-background': expect.arrayContaining(['sent-before-sync']),
      'durability-lying-disk': expect.arrayContaining(['durability']),
    });
  });
});

/** Each search starts at a seed known to violate the rule, and needs later seeds only if the engine's behavior changes. */
const EXPECTED_VIOLATIONS: readonly (readonly [name: PaxosRuleSwitch, rule: string, firstSeed?: number])[] = [
  ['promise-before-sync', 'sent-before-sync'],
  ['vote-before-sync', 'sent-before-sync'],
  ['own-value', 'adoption'],
  ['skip-phase-1', 'quorum'],
  ['small-quorum', 'quorum'],
  ['reuse-ballot', 'sent-before-sync', 19],
  ['ignore-promise', 'promise-order'],
  ['reply-early', 'answered-early'],
  ['checkpoint-past-chosen', 'checkpoint'],
  ['truncate-early', 'cut-before-sync'],
  ['forget-sessions', 'exactly-once', 5],
  ['apply-past-gap', 'order'],
  ['no-dedup', 'exactly-once'],
  ['retry-fsync', 'durability', 4],
  ['amnesia', 'durability', 9],
  ['read-without-quorum', 'linearizability'],
  ['lease-below-gap', 'linearizability', 1376],
  ['forget-lease-holders', 'linearizability', 12],
  ['believe-commit-index', 'agreement', 40],
  ['two-memberships', 'quorum', 96],
];

describe('worlds with a disabled rule', () => {
  // The runs of these switches are long, and other switches violate the same rules.
  const SOAK_SWITCHES = ['read-without-quorum', 'two-memberships'];
  const slowTagOf = (name: PaxosRuleSwitch): string => (SOAK_SWITCHES.includes(name) ? 'soak' : 'slow');

  for (const [name, rule, firstSeed = 1] of EXPECTED_VIOLATIONS)
    it(`${name} is caught: ${EVENT_LOG_RULES[rule]}`, { tags: name === 'own-value' ? [] : [slowTagOf(name)] }, () => {
      const found = new Set<string>();
      for (let seed = firstSeed; seed < firstSeed + 40 && !found.has(rule); seed++) {
        const run = searchSeed(seed, { switches: [name], maxEvents: 1500 }).worst;
        if (run !== null) for (const p of checkRun(run).problems) found.add(p.rule);
      }
      expect([...found]).toContain(rule);
    });
});

// A leader with a slow clock is partitioned. Without the drift bound, its lease lasts until after a new leader is elected and writes.
const slowClockLease = (broken: string): string => `
cluster n1 n2 n3 exact election=lazy lease=400ms drift=20% seed=3 ${broken}
timeout n3
run until leader n3
run 40ms
command x=1 to n3
run until acknowledged 1
run 40ms
partition n3 | n1 n2
run 330ms
timeout n2
run 30ms
command x=2 to n2
run until acknowledged 2
command x? leader-lease to n3
`;

// n3 follows n2 but missed its election. Without rule A5, a late heartbeat from n1 frees n3 to elect n1, which writes during n2's lease.
const lateHeartbeat = (broken: string): string => `
cluster n1 n2 n3 exact timeout=10s lease=400ms heartbeat=50ms pre-vote=no check-quorum=no ${broken}
timeout n1
run until leader n1
command x=1 to n1
run until applied 1 everywhere
hold next Heartbeat n1 -> n3
run 5ms
crash n1
restart n1
run 900ms
timeout n2
drop next Prepare n2 -> n3
run until leader n2
cut n2 -> n1
run 120ms
partition n2 | n1 n3
deliver Heartbeat n1 -> n3
timeout n1
run 40ms
command x=2 to n1
run 60ms
command x? leader-lease to n2
`;

/** These switches need a long search, so their golden scenarios are checked instead. */
const SCRIPTED_VIOLATIONS = [
  ['keep-read-confirmed', 'linearizability'],
  ['overwrite-lease', 'linearizability'],
  ['adopt-any-vote', 'adoption'],
  ['forget-vote-ballot', 'report-last-vote'],
  ['vote-keeps-promise', 'promise-order'],
  ['count-old-promise', 'quorum'],
] as const;

describe('a scenario with a disabled rule', () => {
  it.each(SCRIPTED_VIOLATIONS)('%s is caught by the %s check', (name, rule) => {
    const opened = loadAndSetUpScenario(
      readFileSync(new URL(`../../../core/scenario/testdata/broken-${name}.txt`, import.meta.url), 'utf8'),
    );
    if (!opened.ok) throw new Error(opened.error);
    const { header, journal, startEvent } = opened.value;
    expect(checkRun({ header, journal, events: startEvent + 200 }).problems.map((p) => p.rule)).toContain(rule);
  });
});

describe('a lease with a disabled rule', () => {
  it.each([
    ['no-drift-bound', slowClockLease],
    ['follow-old-leader', lateHeartbeat],
  ] as const)(`%s is caught: ${EVENT_LOG_RULES['linearizability']}`, (name, scenario) => {
    for (const [broken, rules] of [
      [`break=${name}`, ['linearizability']],
      ['', []],
    ] as const) {
      const opened = loadAndSetUpScenario(scenario(broken));
      if (!opened.ok) throw new Error(opened.error);
      const { header, journal, startEvent } = opened.value;
      expect(checkRun({ header, journal, events: startEvent + 200 }).problems.map((p) => p.rule)).toEqual(rules);
    }
  });

  it('this file covers every switch of a safety rule', () => {
    expect(
      [...[...EXPECTED_VIOLATIONS, ...SCRIPTED_VIOLATIONS].map(([name]) => name), 'no-drift-bound', 'follow-old-leader'].sort(),
    ).toEqual(PAXOS_SAFETY_SWITCHES.toSorted());
  });
});

// Two of three nodes voted for x in one ballot. The third voted for y in a higher ballot, which no correct leader could have proposed.
const vote = (round: number, node: number, value: string): DiskRecord => ({
  type: 'vote',
  ballot: { round, node },
  slot: 1,
  entry: { type: 'commands', commands: [{ session: 1, sequence: round, operation: { op: 'put', key: 'v', value } }] },
  commitIndex: 0,
});

describe('a run that starts from existing disks', () => {
  it('fails if it chooses a different entry than the disks had chosen', () => {
    const opened = loadAndSetUpScenario('cluster 3 exact election=lazy\n');
    if (!opened.ok) throw new Error(opened.error);
    const { config } = opened.value.header;
    const startWith = (...votes: readonly DiskRecord[]): readonly string[] => {
      const disks = votes.map((v, i) => [
        { lsn: 1, record: { type: 'identity', node: i + 1, incarnation: 0 } as const },
        { lsn: 2, record: v },
      ]);
      const journal = [{ event: 0, at: 0, input: { kind: 'campaign', node: 3 } as const }];
      return checkRun({ header: { config, disks }, journal, events: 40 }).problems.map((p) => p.rule);
    };
    expect(startWith(vote(1, 1, 'x'), vote(1, 1, 'x'), vote(2, 3, 'y'))).toEqual(['agreement']);
    expect(startWith(vote(1, 1, 'x'), vote(2, 3, 'y'), vote(2, 3, 'y'))).toEqual([]);
  });
});

describe('event logs from another system', () => {
  const header = { format: 'synod-events', version: 1, nodes: ['a'], members: ['a'] };
  const rulesOf = (...lines: readonly object[]): readonly string[] =>
    checkEventLog([header, ...lines.map((line, i) => ({ event: i + 1, ...line }))].map((l) => JSON.stringify(l))).problems.map(
      (p) => p.rule,
    );
  const put = (session: number, value: string) => ({ session, sequence: 1, operation: { op: 'put', key: 'x', value } });
  const get = { session: 9, sequence: 1, operation: { op: 'get', key: 'x' } };
  const first = [
    { kind: 'invoke', ...put(1, 'old') },
    { kind: 'reply', ...put(1, 'old'), result: { version: 1 } },
  ];

  it('need only requests and replies; an unanswered write may or may not have taken effect', () => {
    const invocations = [...first, { kind: 'invoke', ...put(2, 'new') }, { kind: 'invoke', ...get }];
    expect(rulesOf(...invocations, { kind: 'reply', ...get, result: { version: 2, value: 'new' } })).toEqual([]);
    expect(rulesOf(...invocations, { kind: 'reply', ...get, result: { version: 1, value: 'old' } })).toEqual([]);
    expect(rulesOf(...invocations, { kind: 'reply', ...get, result: { version: 2, value: 'old' } })).toEqual(['linearizability']);
  });
});

describe('event logs from a system without versions', () => {
  const header = '{"format":"synod-events","version":1,"nodes":["a","b"],"members":["a","b"]}';
  const problemsOf = (...lines: readonly string[]): readonly string[] =>
    checkEventLog([header, ...lines.map((l, i) => `{"event":${i + 1},${l}}`)]).problems.map((p) => `${p.rule}: ${p.says}`);
  const put = '"session":1,"sequence":1,"operation":{"op":"put","key":"x","value":"1"}';
  const get = (n: number): string => `"session":2,"sequence":${n},"operation":{"op":"get","key":"x"}`;

  it('are checked by value', () => {
    const before = [`"kind":"invoke",${get(1)}`, `"kind":"reply",${get(1)},"result":{"value":null}`];
    const written = [`"kind":"invoke",${put}`, `"kind":"reply",${put}`, `"kind":"invoke",${get(2)}`];
    expect(problemsOf(...before, ...written, `"kind":"reply",${get(2)},"result":{"value":"1"}`)).toEqual([]);
    expect(problemsOf(...before, ...written, `"kind":"reply",${get(2)},"result":{"value":null}`)).toEqual([
      expect.stringMatching(/^linearizability/),
    ]);
  });

  it('may use numeric ballots or arbitrary node names', () => {
    for (const [low, high] of [
      ['9', '10'],
      ['"3.a"', '"3.b"'],
      ['"3.n9"', '"3.n10"'],
    ] as const) {
      const promises = (first: string, second: string): readonly string[] =>
        problemsOf(...[first, second].map((ballot) => `"kind":"promise","node":"a","ballot":${ballot}`));
      expect(promises(low, high)).toEqual([]);
      expect(promises(high, low)).toEqual([expect.stringMatching(/^promise-order/)]);
    }
  });

  it.each([
    ['"kind":"promise","ballot":"1.a"', 'node is missing'],
    ['"kind":"promise","node":"a","ballot":"first"', 'ballot is "first"; expected a ballot, such as 3.n2'],
    ['"kind":"invoke","session":1,"sequence":1,"operation":{"op":"put"}', 'operation.key is missing'],
    ['"kind":"Promise","node":"a"', 'kind is "Promise"; expected one of send, deliver, drop'],
    ['"kind":"drop",', 'it is not valid JSON'],
  ])('report the missing or invalid field: %s', (line, says) => {
    expect(problemsOf(line)).toEqual([expect.stringContaining(`format: Line 2: ${says}`)]);
  });

  it('refuse a long, deeply nested line before parsing it', () => {
    expect(problemsOf(`"kind":${'['.repeat(200_000)}`)).toEqual([expect.stringContaining('Line 2: it is nested too deeply')]);
  });

  it('may contain blank lines and a code fence, which count toward line numbers', () => {
    const header = '{"format":"synod-events","version":1,"nodes":["a"],"members":["a"]}';
    expect(checkEventLog(['```json', header, '', '```'])).toMatchObject({ lines: 1, problems: [] });
    expect(checkEventLog([header, '', '{']).problems[0]!.says).toMatch(/^Line 3: /);
  });
});

describe('malformed event logs', () => {
  it('are rejected', { tags: ['slow'] }, () => {
    const run = runFuzzSeed(1, { switches: [], maxEvents: 100 });
    const [header, first, second] = writeExportLines(makeEventLinesWriter(run.header), replayFlattenedRun(run));
    const rules = (lines: readonly string[]): readonly string[] => checkEventLog(lines).problems.map((p) => p.rule);
    expect(rules([header!, first!, second!])).toEqual([]);
    for (const lines of [[], ['x'], [first!], [header!, second!, first!], [header!, '{"event":1'], [header!, 'null']])
      expect(rules(lines)).toEqual(['format']);
  });
});

describe('the actions in another system’s event log', () => {
  const header = { format: 'synod-events', version: 1, nodes: ['a', 'b', 'c'], members: ['a', 'b', 'c'] };
  const check = (lines: readonly object[]): readonly string[] =>
    checkEventLog([header, ...lines.map((line, i) => ({ event: i + 1, ...line }))].map((line) => JSON.stringify(line))).problems.map(
      ({ rule, precondition }) => `${rule} ${precondition?.name}`,
    );
  const entry = (value: string) => ({
    type: 'commands',
    commands: [{ session: 1, sequence: 1, operation: { op: 'put', key: 'x', value } }],
  });
  const at = (ballot: number, value: string, slot = 1) => ({ ballot, slot, entry: entry(value) });
  const store = (node: string, lsn: number, record: object) => [
    { kind: 'write', node, lsn, record },
    { kind: 'sync', node, lsn },
  ];
  const voted = [{ kind: 'vote', node: 'a', ...at(1, 'x') }, ...store('a', 1, { type: 'vote', ...at(1, 'x') })];
  const promise = (node: string, message: object = {}) => [
    ...store(node, 2, { type: 'promise', ballot: 2 }),
    { kind: 'send', id: node.charCodeAt(0), from: node, to: 'b', message: { type: 'Promise', ballot: 2, votes: [], ...message } },
    { kind: 'deliver', id: node.charCodeAt(0) },
  ];
  const reports = promise('a', { votes: [at(1, 'x')] });
  const proposes = (value: string) => [
    { kind: 'lead', node: 'b', ballot: 2 },
    { kind: 'propose', node: 'b', ...at(2, value) },
  ];

  it.each<[string, readonly object[]]>([
    ['a vote before its proposal', [...voted, { kind: 'propose', node: 'a', ...at(1, 'x') }]],
    ['a distant slot without a Phase 1', [{ kind: 'propose', node: 'a', ...at(1, 'x', 9_000_000_000) }]],
    ['a report that does not say which slots it covers', [...voted, ...promise('a')]],
    ['a field of the same name with another meaning', [...voted, ...promise('a', { firstSlot: 'none' })]],
    ['a report that a checkpoint has truncated', [...voted, ...promise('a', { firstSlot: 1, checkpointIndex: 1 })]],
    ['a promise that is sent after a higher one', [{ kind: 'promise', node: 'a', ballot: 3 }, ...promise('a')]],
    ['a leader that uses only a quorum of its promises', [...voted, ...reports, ...promise('b'), ...promise('c'), ...proposes('y')]],
  ])('may include %s', (_, lines) => {
    expect(check(lines)).toEqual([]);
  });

  it.each<[string, readonly object[]]>([
    ['report-last-vote report-last-vote', [...voted, ...promise('a', { firstSlot: 1 })]],
    ['report-last-vote report-last-vote', [...voted, ...promise('a', { firstSlot: 1, votes: [at(2, 'y')] })]],
    ['adoption highest-vote', [...voted, ...reports, ...promise('b'), ...proposes('y')]],
    ['quorum promise-quorum', [...promise('a', { firstSlot: 2 }), ...promise('b'), ...proposes('y')]],
    ['one-proposal one-proposal', [...voted, { kind: 'vote', node: 'b', ...at(1, 'y') }]],
    ['quorum vote-quorum', [...voted, { kind: 'chosen', node: 'a', ...at(1, 'x') }]],
    ['promise-order promise-not-lower', [...promise('a'), { kind: 'promise', node: 'a', ballot: 1 }]],
  ])('are reported with their rule and precondition: %s', (expected, lines) => {
    expect(check(lines)).toEqual([expected]);
  });
});
