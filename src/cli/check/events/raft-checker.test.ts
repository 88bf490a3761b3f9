// Tests the independent checker on Raft's event lines: Synod's own runs, and the lines of other implementations.
import { describe, expect, it } from 'vitest';
import { propertySeed } from '../../../base/seed-testing.ts';
import { makeRandomStream, pickRandom, randomBelow } from '../../../base/prng.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { Moment } from '../../../core/history/moment.ts';
import { loadAndSetUpScenario } from '../../../core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../../core/scenario/built-in-scenarios.ts';
import { failingRunOf, RAFT_VIOLATION_SEEDS } from '../../../addons/verification/model/search/known-seeds-testing.ts';
import { DEFAULT_FUZZ_OPTIONS, runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { makeEventLinesWriter } from '../../../core/trace/exports/event-lines.ts';
import { replayFlattenedRun, type FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { writeExportLines } from '../../../core/trace/exports/testing.ts';
import type { RaftRuleSwitch } from '../../../protocols/raft/algorithm/settings.ts';
import { durableDiskRows } from '../../../runtime/host/persistence/disk-mirror.ts';
import { EVENT_LOG_RULES } from './event-log-checker.ts';
import { checkEventLog } from './testing.ts';

/** Returns the run's lines without Synod's own verdict. */
const linesOf = (run: FlattenedRun): string[] =>
  [...writeExportLines(makeEventLinesWriter(run.header), replayFlattenedRun(run))].filter((line) => !line.includes('"kind":"violation"'));

const violatedRules = (run: FlattenedRun): string[] => checkEventLog(linesOf(run)).problems.map((p) => p.rule);

function scenarioRun(text: string, moreEvents: number): FlattenedRun {
  const opened = loadAndSetUpScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  return { header, journal, events: startEvent + moreEvents };
}

describe('Raft runs with all rules on', () => {
  for (const { seeds, label, tags } of seedRangesByTier({ quick: 1, slow: 2, soak: 60 }))
    it(`pass every check in random worlds with random faults: ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = runFuzzSeed(seed, { ...DEFAULT_FUZZ_OPTIONS, protocol: 'raft' });
        expect([seed, checkEventLog(linesOf(run)).problems]).toEqual([seed, []]);
      }
    });

  it('pass when they start from disks with snapshots and logs of different lengths', { tags: ['slow'] }, () => {
    const first = scenarioRun('cluster 3 protocol=raft checkpoint=5\nrun until applied 3 everywhere\ncrash n3\nrun until applied 13', 0);
    const moment = Moment.first(first.header);
    while (moment.event < first.events) moment.step(first.journal);
    const disks = durableDiskRows(moment.world);
    const lines = linesOf({ header: { config: first.header.config, disks }, journal: [], events: 400 });
    expect(lines.some((line) => line.includes('"kind":"install"'))).toBe(true);
    expect(checkEventLog(lines).problems).toEqual([]);
  });

  it('pass when they start from a table of logs', () => {
    const table = ['n1 term 3, log 1 1 3', 'n2 term 2, log 1 1 2 2', 'n3 term 3, log 1 1'].map((row) => `holds ${row}`).join('\n');
    const run = scenarioRun(`cluster 3 exact protocol=raft\n${table}\ntimeout n1\nrun until applied 4 everywhere`, 0);
    expect(violatedRules(run)).toEqual([]);
  });
});

it('never throws on Raft lines that are removed or have wrong values', { tags: ['slow'] }, () => {
  const lines = linesOf(scenarioRun('cluster 3 protocol=raft checkpoint=2\ntimeout n1\nrun until applied 3\npower failure', 10));
  const values = ['0', '1', '7', '-1', '9007199254740991', 'null', '"n2"', '[]', '{}'];
  const stream = makeRandomStream(propertySeed(1), 'mutations');
  const mutate = (line: string): string =>
    line.replace(/(?<=:)(\d+|"[^"]*")/g, (value) => (randomBelow(stream, 10) === 0 ? pickRandom(stream, values) : value));
  const found = new Set<string>();
  for (let round = 0; round < 150; round++) {
    const changed = lines.flatMap((line) => (randomBelow(stream, 40) > 0 ? [line] : randomBelow(stream, 3) > 0 ? [] : [mutate(line)]));
    for (const { rule } of checkEventLog(changed).problems) found.add(rule);
  }
  expect([...found]).toEqual(expect.arrayContaining(['format', 'log-matching', 'sent-before-sync']));
  expect(Object.keys(EVENT_LOG_RULES)).toEqual(expect.arrayContaining([...found]));
});

const EXPECTED_RULES: Readonly<Record<RaftRuleSwitch, string>> = {
  'vote-twice': 'election-safety',
  'any-log': 'leader-completeness',
  'longest-log-wins': 'leader-completeness',
  'forget-vote': 'election-safety',
  'always-truncate': 'leader-completeness',
  'no-consistency-check': 'log-matching',
  'trust-heartbeat-commit': 'state-machine-safety',
  'commit-earlier-terms': 'leader-completeness',
  'read-without-quorum': 'linearizability',
  'no-joint-consensus': 'leader-completeness',
  'overlapping-changes': 'leader-completeness',
  'change-before-commit': 'leader-completeness',
  'retry-fsync': 'durability',
  'lease-after-transfer': 'linearizability',
};

describe('Raft runs with a disabled rule', () => {
  it.each(Object.entries(EXPECTED_RULES) as [RaftRuleSwitch, string][])('%s is caught as %s', { tags: ['slow'] }, (name, rule) => {
    expect(violatedRules(failingRunOf(RAFT_VIOLATION_SEEDS[name], { protocol: 'raft', switches: [name] }))).toContain(rule);
  });

  it('are the only built-in Raft scenarios that fail', { tags: ['slow'] }, () => {
    const scenarios = BUILT_IN_SCENARIOS.filter(({ id }) => id.startsWith('raft-'));
    const verdicts = scenarios.map(({ id, text }) => [id, violatedRules(scenarioRun(text, 150)).sort()] as const);
    expect(Object.fromEntries(verdicts.filter(([, rules]) => rules.length > 0))).toEqual({
      'raft-under-load': expect.arrayContaining(['sent-before-sync']),
      'raft-overwritten-commit': expect.arrayContaining(['current-term', 'state-machine-safety']),
      'raft-two-leaders': expect.arrayContaining(['one-vote', 'election-safety']),
      'raft-deleted-entry': expect.arrayContaining(['conflict-only', 'linearizability']),
      'raft-diverged-replica': expect.arrayContaining(['state-machine-safety']),
      'raft-outdated-leader': expect.arrayContaining(['up-to-date-log', 'linearizability']),
      'raft-early-commit': expect.arrayContaining(['leader-completeness']),
      'raft-forget-vote': expect.arrayContaining(['sent-before-sync', 'durability', 'one-vote', 'election-safety']),
      'raft-always-truncate': expect.arrayContaining(['leader-completeness']),
      'raft-trust-heartbeat': expect.arrayContaining(['state-machine-safety']),
      'raft-longest-log': expect.arrayContaining(['leader-completeness']),
    });
  });

  it('fail if replies precede the fsync', () => {
    expect(violatedRules(scenarioRun('cluster 3 protocol=raft sync-policy=early', 200))).toContain('sent-before-sync');
  });
});

describe('event lines from another Raft implementation', () => {
  const header = { format: 'synod-events', version: 1, protocol: 'raft', nodes: ['a', 'b', 'c'], members: ['a', 'b', 'c'] };
  const check = (lines: readonly object[], first: object = header) =>
    checkEventLog([first, ...lines.map((line, i) => ({ event: i + 1, ...line }))].map((line) => JSON.stringify(line))).problems;

  const lead = (node: string, term: number) => ({ kind: 'lead', node, term });
  const append = (node: string, index: number, term: number, entry: unknown = index) => ({ kind: 'append', node, index, term, entry });
  const commit = (node: string, index: number, term: number) => ({ kind: 'commit', node, index, term });
  const apply = (node: string, slot: number, entry: unknown) => ({ kind: 'apply', node, slot, entry });
  const send = (from: string, to: string, message: object) => ({ kind: 'send', from, to, message });
  const vote = (from: string, to: string, term: number, pre = false) => send(from, to, { type: 'Vote', term, granted: true, pre });
  const ack = (from: string, term: number, match: number) => send(from, 'a', { type: 'AppendReply', term, match });
  const write = (node: string, lsn: number, record: object) => ({ kind: 'write', node, lsn, record });
  const sync = (node: string, lsn: number) => ({ kind: 'sync', node, lsn });
  const restart = (node: string, fields: object) => ({ kind: 'restart', node, ...fields });
  const committed = [lead('a', 1), append('a', 1, 1), append('b', 1, 1), commit('a', 1, 1)];
  const entryRecord = (index: number, term: number) => ({ type: 'append', index, term });
  /** The server syncs the entry at index 1 of term 1 while it is in `term`. */
  const store = (node: string, term: number) => [
    append(node, 1, 1),
    write(node, 1, { type: 'term', term }),
    write(node, 2, entryRecord(1, 1)),
    sync(node, 2),
  ];
  const joint = { type: 'configuration', members: ['a', 'd', 'e'], old: ['a', 'b', 'c'] };
  const jointOn = (...nodes: string[]) => [lead('a', 1), ...nodes.map((node) => append(node, 1, 1, joint)), commit('a', 1, 1)];

  it.each<[string, readonly object[]]>([
    ['only elections', [lead('a', 1), lead('b', 2), lead('a', 3)]],
    ['a pre-vote for a second candidate', [vote('b', 'a', 1), vote('b', 'c', 1, true), lead('a', 1)]],
    ['a new leader with the committed entry', [...committed, lead('b', 2)]],
    ['a late leader of an earlier term', [lead('a', 2), append('a', 1, 2), append('b', 1, 2), commit('a', 1, 2), lead('c', 1)]],
    [
      'a deposed leader whose entry is replaced',
      [lead('a', 1), append('a', 1, 1), lead('b', 2), append('b', 1, 2, 7), append('a', 1, 2, 7)],
    ],
    ['a leader that has the entry in a snapshot', [...committed, { kind: 'install', node: 'c', index: 1, term: 1 }, lead('c', 2)]],
    [
      'an unsynced entry that a crash loses',
      [lead('a', 1), append('a', 1, 1), restart('a', { lastIndex: 0 }), lead('a', 2), append('a', 1, 2)],
    ],
    ['entries whose fields are in another order', [apply('a', 1, { k: 'x', v: 1 }), apply('b', 1, { v: 1, k: 'x' })]],
    ['a server that applies its log again after a restart', [apply('a', 1, 'x'), restart('a', {}), apply('a', 1, 'x')]],
    ['a joint configuration with both majorities', jointOn('a', 'b', 'd')],
    ['the loss of an entry that reached a majority in a later term', [lead('a', 1), ...store('a', 1), ...store('b', 3), lead('c', 4)]],
    ['messages without disk lines', [vote('b', 'a', 1), ...committed, ack('b', 1, 1)]],
    ['a synced vote', [write('b', 1, { type: 'term', term: 1, votedFor: 'a' }), sync('b', 1), vote('b', 'a', 1)]],
  ])('pass with %s', (_, lines) => {
    expect(check(lines)).toEqual([]);
  });

  it.each<[string, string, readonly object[]]>([
    ['election-safety', 'a and b are both leaders of term 1.', [lead('a', 1), lead('b', 1)]],
    ['one-vote', 'b votes for both a and c in term 1.', [vote('b', 'a', 1), vote('b', 'c', 1)]],
    ['majority', 'c leads term 2 without votes from a majority.', [vote('b', 'a', 1), lead('c', 2)]],
    ['majority', 'a commits index 1 before a majority has stored it.', [lead('a', 1), append('a', 1, 1), commit('a', 1, 1)]],
    ['majority', 'a commits index 1 before a majority has stored it.', jointOn('a', 'b', 'c')],
    ['majority', 'a commits index 1 before a majority has stored it.', [write('a', 1, entryRecord(1, 1)), sync('a', 1), ...committed]],
    ['leader-append-only', 'a, the leader of term 2, overwrites index 1.', [append('a', 1, 1), lead('a', 2), append('a', 1, 2)]],
    ['log-matching', 'b appends index 1 (term 1) as "y", but another log has "x" there.', [append('a', 1, 1, 'x'), append('b', 1, 1, 'y')]],
    [
      'log-matching',
      'b appends index 2 (term 3) after an entry of term 2, but another log has it after an entry of term 1.',
      [append('a', 1, 1), append('a', 2, 3), append('b', 1, 2), append('b', 2, 3)],
    ],
    ['log-matching', 'a appends index 3, but its log ends at index 1.', [append('a', 1, 1), append('a', 3, 1)]],
    [
      'leader-completeness',
      'c, the leader of term 2, lacks index 1 (term 1), which a majority committed in term 1.',
      [...committed, lead('c', 2)],
    ],
    ['leader-completeness', 'c, the leader of term 2, lacks index 1 (term 1), which a committed in term 1.', [lead('c', 2), ...committed]],
    [
      'leader-completeness',
      'b, the leader of term 2, lacks index 1 (term 1), which a committed in term 1.',
      [...committed, restart('b', { lastIndex: 0 }), lead('b', 2)],
    ],
    [
      'leader-completeness',
      'c, the leader of term 2, lacks index 1 (term 1), which a majority committed in term 1.',
      [lead('a', 1), ...store('a', 1), ...store('b', 1), lead('c', 2)],
    ],
    ['state-machine-safety', 'b applies 8 at index 1, but a applied 7.', [apply('a', 1, 7), apply('b', 1, 8)]],
    ['state-machine-safety', 'c commits index 1, but its log ends at index 0.', [...committed, commit('c', 1, 1)]],
    [
      'state-machine-safety',
      'At index 1, c commits an entry of term 2, but a majority committed an entry of term 1.',
      [...committed, append('c', 1, 2), commit('c', 1, 2)],
    ],
    ['order', 'a applies index 2; expected 1.', [apply('a', 2, 7)]],
    [
      'sent-before-sync',
      'b votes for a in term 1 before the vote is synced.',
      [write('b', 1, { type: 'term', term: 1, votedFor: 'a' }), vote('b', 'a', 1)],
    ],
    [
      'sent-before-sync',
      'b acknowledges index 1 in term 2 before the entry is synced.',
      [write('b', 1, entryRecord(1, 1)), sync('b', 1), lead('a', 2), append('a', 1, 2), write('b', 2, entryRecord(1, 2)), ack('b', 2, 1)],
    ],
    ['durability', 'b recovers term 0, but had already replied in term 1.', [vote('b', 'a', 1), restart('b', { term: 0 })]],
    ['durability', 'b recovers term 1 without its vote for a.', [vote('b', 'a', 1), restart('b', { term: 1, votedFor: null })]],
    [
      'durability',
      'b recovers its log up to index 1, but had acknowledged index 2.',
      [ack('b', 1, 2), restart('b', { term: 1, lastIndex: 1 })],
    ],
    [
      'cut-before-sync',
      'b truncates its log up to index 1 before a snapshot is synced.',
      [write('b', 1, entryRecord(1, 1)), { kind: 'truncate', node: 'b', index: 1 }],
    ],
  ])('violate %s: %s', (rule, says, lines) => {
    expect(check(lines)).toMatchObject([{ rule, says, event: lines.length }]);
    expect(EVENT_LOG_RULES).toHaveProperty([rule]);
  });

  it.each<[object, string]>([
    [{ kind: 'lead', node: 'a' }, 'term is missing'],
    [append('a', 0, 1), 'index is 0; expected at least 1'],
    [append('a', 1.5, 1), 'index is 1.5; expected a whole number'],
    [{ kind: 'append', node: 'a', index: 1, term: 1 }, 'entry is missing'],
    [append('a', 1, 1, JSON.parse(`${'['.repeat(40)}${']'.repeat(40)}`)), 'entry is Array; expected at most 32 levels of nesting'],
    [{ kind: 'promise', node: 'a' }, 'kind is "promise"; expected one of lead, step-down, append, commit'],
  ])('are refused with the invalid field: %j', (line, says) => {
    expect(check([line])).toEqual([{ rule: 'format', event: 0, says: expect.stringContaining(`Line 2: ${says}`) }]);
  });

  it('get a hint if the header does not name the protocol', () => {
    expect(check([lead('a', 1)], { ...header, protocol: undefined })[0]!.says).toContain('add "protocol":"raft" to the header');
  });

  it('are checked correctly when a long log is committed one entry at a time', { tags: ['slow'] }, () => {
    const indexes = Array.from({ length: 3_000 }, (_, i) => i + 1);
    const lines = [
      lead('a', 1),
      ...indexes.flatMap((index) => [append('a', index, 1), ...(index < 2_345 ? [append('b', index, 1)] : [])]),
      ...indexes.map((index) => commit('a', index, 1)),
    ];
    expect(check(lines).map((p) => p.says)).toEqual(['a commits index 2345 before a majority has stored it.']);
  });
});
