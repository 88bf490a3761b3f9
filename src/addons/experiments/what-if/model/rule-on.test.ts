import { describe, expect, it } from 'vitest';
import { formatOperation } from '../../../../consensus/index.ts';
import { listHarms } from '../../../../core/harm/harm-tracker.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { listBugHeadings } from './bug-names.ts';
import { repeatWithRuleOn } from './rule-on.ts';
import { replayRunTo } from './run-builder.ts';
import { runFromScenario } from './testing.ts';

function repeat(scenario: string) {
  const original = runFromScenario(scenario);
  const repeated = drainGenerator(repeatWithRuleOn(original));
  const end = drainGenerator(replayRunTo(repeated.run, repeated.run.events));
  const answers = end.world.sessions.flatMap((session) => session.answers).toSorted((a, b) => a.since - b.since);
  return { ...repeated, original, end, answers, kinds: repeated.outcomes.map(({ kind }) => kind) };
}

describe('a run with the rule on', () => {
  it('crashes the leader although it never replies, so the client retries and the read returns its write', () => {
    const { original, end, answers, violation } = repeat(findBuiltInScenario('phantom-write')!.text);
    expect(listBugHeadings(original)).toEqual(['The leader replies early']);
    expect(end.world.node(1).status).toBe('crashed');
    expect(answers.map(({ operation, retries }) => [formatOperation(operation), retries > 0])).toEqual([
      ['x=7', true],
      ['x?', false],
    ]);
    expect(answers[1]!.result.value).toBe('7');
    expect([violation, listHarms(end)]).toEqual([null, []]);
  });

  it('delays a read until the write that preceded it has its reply', () => {
    const { answers, actions, outcomes } = repeat(
      'cluster 3 exact client-timeout=1s break=reply-early\ngo on\ntimeout n1\nrun 50ms\ncommand x=7 to n1\nrun until sent Accept\ndrop all Accept\n' +
        'run until acknowledged 1\ncrash n1\ntimeout n2\nrun 50ms\ncommand x? to n2\nrun until acknowledged 2',
    );
    expect(outcomes.at(-1)).toEqual({ kind: 'done', at: answers[0]!.since + answers[0]!.afterMicros });
    expect(answers[1]!.since).toBeGreaterThan(actions.at(-1)!.at);
    expect(answers[1]!.result.value).toBe('7');
  });

  it('lets the first proposer get its value chosen before it crashes, as in the original run', () => {
    const { run, violation } = repeat(findBuiltInScenario('one-phase')!.text);
    const crash = run.journal.find(({ input }) => input.kind === 'crash')!;
    expect(drainGenerator(replayRunTo(run, crash.event)).checks.chosen(1)).toBeDefined();
    expect(violation).toBeNull();
  });

  it.each([
    ['quorum1=1 quorum2=2', '', 'Quorums do not intersect'],
    ['lease=200ms break=no-drift-bound', '', 'Leases ignore clock drift'],
    ['sync-policy=background', '', 'Nodes reply before fsync'],
    ['protocol=raft break=any-log', '', 'Servers vote for any log'],
    ['', 'set sync-policy=early\nrun 10ms\nset sync-policy=each', 'Nodes reply before fsync'],
    ['', 'set break=own-value', 'The leader ignores reported votes'],
  ])('has every rule on throughout: %s %j', (options, lines, heading) => {
    const { original, run, kinds } = repeat(`cluster 3 clients=0 ${options}\ntimeout n1\nrun 50ms\n${lines}\ncrash n3\nrun 50ms`);
    expect(listBugHeadings(original)).toEqual([heading]);
    expect(listBugHeadings(run)).toEqual([]);
    expect(kinds.filter((kind) => kind !== 'done')).toEqual(lines === '' ? [] : ['omitted']);
    expect(run.journal.at(-1)).toMatchObject({ at: original.journal.at(-1)!.at, input: { kind: 'crash', node: 3 } });
  });

  it('follows a message that the rule delays', () => {
    const { run, original } = repeat(
      'cluster 3 exact sync=8ms break=vote-before-sync\ngo on\ntimeout n1\nrun 80ms\ncommand x=1 to n1\nrun until sent Accepted n2 -> n1\ndrop Accepted n2 -> n1',
    );
    expect(run.journal.at(-1)).toMatchObject({ at: original.journal.at(-1)!.at + 8_000, input: { kind: 'drop' } });
  });

  it('gives the reason for an action that it cannot repeat, and performs the later ones', () => {
    const { outcomes } = repeat(
      'cluster 3 exact break=reply-early\ngo on\ntimeout n1\nrun 50ms\npartition n1 | n2 n3\ncommand x=7 to n1\nrun until sent Reply\ndrop Reply\ncrash n1',
    );
    expect(outcomes.slice(-2)).toMatchObject([{ kind: 'impossible', why: expect.stringContaining('Reply') }, { kind: 'done' }]);
  });
});
