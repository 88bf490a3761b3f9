// A file may omit kinds of lines. The verdict then neither blames the system for the omission, nor claims rules that it could not check.
import { describe, expect, it } from 'vitest';
import { runFuzzSeed } from '../../../addons/verification/model/search/run-seed.ts';
import { seedRangesByTier } from '../../../base/tier-testing.ts';
import { makeEventLinesWriter } from '../../../core/trace/exports/event-lines.ts';
import { replayFlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { writeExportLines } from '../../../core/trace/exports/testing.ts';
import { runCli } from '../../testing.ts';
import { EVENT_LOG_RULES } from './event-log-checker.ts';
import { PAXOS_CHECKS, RAFT_CHECKS } from './rule-coverage.ts';
import { checkEventLog } from './testing.ts';

const PAXOS = { format: 'synod-events', version: 1, nodes: ['p', 'q', 'r'], members: ['p', 'q', 'r'] };
const RAFT = { ...PAXOS, protocol: 'raft' };

const toLines = (header: object, facts: readonly object[]): string[] =>
  [header, ...facts.map((fact, i) => ({ event: i + 1, ...fact }))].map((line) => JSON.stringify(line));
const violatedRules = (lines: readonly string[]): string[] => checkEventLog(lines).problems.map(({ rule }) => rule);

describe('Multi-Paxos without disk lines', () => {
  const proposal = (ballot: number, value: string) => ({
    ballot,
    slot: 4,
    entry: { type: 'commands', commands: [{ session: 1, sequence: 1, operation: { op: 'put', key: 'k', value } }] },
  });
  const [A, B] = [proposal(1, 'a'), proposal(2, 'b')];
  const votes = (nodes: string, fields: object) => Array.from(nodes, (node) => ({ kind: 'vote', node, ...fields }));
  const send = (from: string, message: object) => ({ kind: 'send', id: 1, from, to: 'p', message });
  const accepted = (from: string) => send(from, { type: 'Accepted', ballot: 1, slot: 4 });
  const promise = (reported: readonly object[]) => send('q', { type: 'Promise', ballot: 2, firstSlot: 1, votes: reported });
  const restart = (promised: number | string) => ({ kind: 'restart', node: 'q', promised });
  const chosen = { kind: 'chosen', node: 'p', ...A };
  const write = (node: string, record: object) => ({ kind: 'write', node, lsn: 2, record });
  const writes = (nodes: string, fields: object) => Array.from(nodes, (node) => write(node, { type: 'vote', ...fields }));
  const syncedPromise = [write('r', { type: 'promise', ballot: 1 }), { kind: 'sync', node: 'r', lsn: 2 }];

  it.each<[string, readonly object[], readonly string[]]>([
    ['two majorities', [...votes('pq', A), ...votes('qr', B)], ['agreement']],
    ['two majorities, with disk lines for promises only', [...syncedPromise, ...votes('pq', A), ...votes('qr', B)], ['agreement']],
    ['two majorities, with writes only', [...writes('pq', A), ...writes('qr', B)], ['agreement']],
    ['a majority for the chosen entry', [...votes('pq', A), accepted('q'), chosen], []],
    ['a minority for the chosen entry', [...votes('p', A), chosen], ['quorum']],
    ['a chosen entry in a file without votes', [chosen], []],
    ['a leader in a file without messages', [{ kind: 'lead', node: 'p', ballot: 1 }, ...votes('pq', A)], []],
    ['a promise that omits a vote', [...votes('q', A), promise([])], ['report-last-vote']],
    ['a reported vote in a file without votes', [promise([A])], []],
    ['a vote that a restart has lost', [...votes('pq', A), restart('none'), ...votes('qr', B)], []],
    ['an unsent vote that a restart has lost', [...votes('pq', A), accepted('p'), restart(1), promise([]), ...votes('qr', B)], []],
    ['an unsent vote that a restart has kept', [...votes('pq', A), accepted('p'), restart(1), promise([A]), chosen], []],
    ['a sent vote that a restart has lost', [...votes('q', A), accepted('q'), restart(1), promise([])], ['report-last-vote']],
    ['votes that later disk lines leave unsynced', [...votes('pq', A), chosen, ...writes('pq', A), ...syncedPromise], ['quorum']],
  ])('judges %s', (_, facts, rules) => {
    expect(violatedRules(toLines(PAXOS, facts))).toEqual(rules);
  });

  it('says what it has assumed, and what it has not checked', async () => {
    const { code, out } = await runCli(['check', '-'], toLines(PAXOS, [...votes('pq', A), chosen]).join('\n'));
    expect([code, ...out.split('\n').slice(0, 4)]).toEqual([
      0,
      '4 lines; no violation found.',
      'No disk lines show when vote lines become durable, so they count as durable at once.',
      'Not checked, because the file lacks what is in parentheses:',
      '  quorum of leaders, adoption (lead; send Promise; deliver)',
    ]);
    expect(out).not.toContain('agreement');
  });
});

describe('Raft without disk lines', () => {
  const lead = (node: string, term: number) => ({ kind: 'lead', node, term });
  const appends = (nodes: string) => Array.from(nodes, (node) => ({ kind: 'append', node, index: 1, term: 1, entry: 'a' }));

  it.each<[string, readonly object[], readonly string[]]>([
    ['a majority has stored', [lead('p', 1), ...appends('pq'), lead('r', 2)], ['leader-completeness']],
    ['a minority has stored', [lead('p', 1), ...appends('p'), lead('r', 2)], []],
    ['a majority has stored only in a later term', [lead('p', 1), ...appends('p'), lead('p', 3), ...appends('q'), lead('r', 4)], []],
    ['a restart has lost', [lead('p', 1), ...appends('pq'), { kind: 'restart', node: 'q', lastIndex: 0 }, lead('r', 2)], []],
  ])('judges a leader without an entry that %s', (_, facts, rules) => {
    expect(violatedRules(toLines(RAFT, facts))).toEqual(rules);
  });
});

it('names every rule as unchecked in a file with only a header', () => {
  const unchecked = [PAXOS, RAFT].map((header) => checkEventLog(toLines(header, [])).unchecked.map(({ rule }) => rule));
  expect(unchecked).toEqual([PAXOS_CHECKS, RAFT_CHECKS].map((checks) => checks.map(({ rule }) => rule)));
  expect(Object.keys(EVENT_LOG_RULES).filter((rule) => !unchecked.flat().includes(rule))).toEqual(['format']);
});

describe.each(['multi-paxos', 'raft'] as const)('a correct run of %s', (protocol) => {
  const DISK = ['write', 'sync', 'crash'];
  const MESSAGES = ['send', 'deliver'];
  const OMISSIONS = [DISK, MESSAGES, ['deliver'], ['apply'], [...DISK, 'apply'], ['vote', 'commit', ...DISK]];

  for (const { seeds, label, tags } of seedRangesByTier({ quick: 0, slow: 1, soak: 40 }))
    it(`violates no rule if kinds of lines are left out: ${label}`, { tags }, () => {
      for (const seed of seeds) {
        const run = runFuzzSeed(seed, { protocol, switches: [], maxEvents: 800 });
        const lines = [...writeExportLines(makeEventLinesWriter(run.header), replayFlattenedRun(run))];
        const kinds = lines.map((line) => (JSON.parse(line) as { readonly kind?: string }).kind ?? 'header');
        expect(checkEventLog(lines)).toMatchObject({ problems: [], unchecked: [], assumesDurable: null });
        for (const omitted of OMISSIONS) {
          const { problems } = checkEventLog(lines.filter((_, i) => !omitted.includes(kinds[i]!)));
          expect.soft([seed, omitted, problems]).toEqual([seed, omitted, []]);
        }
      }
    });
});
