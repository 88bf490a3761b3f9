// These clusters are small enough that the answer is known or can be computed without reductions.
import { describe, expect, it } from 'vitest';
import { SWITCH_NAMES } from '../../../protocols/paxos/algorithm/switches.ts';
import { Moment } from '../../../core/history/moment.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { explore, type Explored } from './explore.ts';
import { NO_FAULTS } from '../../../core/search/bounds.ts';
import { BROKEN, DUEL, exploreAll } from './testing.ts';

const found = ({ shown }: Explored): string[] =>
  shown
    .map(({ what }) =>
      what.kind === 'chosen' ? `${what.slot} ${what.entry}` : what.kind === 'violation' ? what.violation.invariant : 'yes',
    )
    .sort();

describe('state space exploration', () => {
  it('finds that either command can be chosen with two candidates, on paths of equal length', () => {
    const { shown, end } = exploreAll(DUEL, { states: 20_000 }, 'leader n3');
    expect(end).toBe('states');
    expect(shown.map(({ what, acts }) => [what.kind === 'chosen' ? what.entry : what.kind, acts.length])).toEqual([
      ['condition', 4],
      ['x=1', 8],
      ['x=2', 8],
    ]);
  });

  it('finds that no other command can be chosen once a majority has voted', { tags: ['soak'] }, () => {
    const settled = `cluster 3 clients=0 window=1 alpha=1
timeout n1
run until leader n1
command x=1 to n1
run until voted 1 on n2
command x=2 to n1`;
    const explored = exploreAll(settled, { candidacies: 1 }, 'no-op 1');
    expect([explored.end, found(explored)]).toEqual(['every', ['1 x=1']]);
  });

  it("replaying a finding's journal reproduces the finding", () => {
    const opened = openScenario(DUEL);
    if (!opened.ok) throw new Error(opened.error);
    const { header, journal, startEvent } = opened.value;
    for (const { what, replayed } of exploreAll(DUEL, { states: 5_000 }).shown) {
      const moment = Moment.first(header);
      const all = [...journal.filter((e) => e.event < startEvent), ...replayed.journal];
      while (moment.event < replayed.events) moment.step(all);
      expect(moment.at).toBe(replayed.at);
      if (what.kind === 'chosen') expect(moment.checks.chosen(what.slot)?.event).toBeGreaterThanOrEqual(startEvent);
    }
  });

  // These cases exercise what the reductions depend on: late replies, actions on different nodes, and crashes.
  it.each([
    ['a leader and a command', `cluster 3 clients=0 window=1 alpha=1\ntimeout n1\nrun until leader n1\ncommand x=1 to n1`, { crashes: 0 }],
    ['a candidate that may crash', `cluster 3 clients=0\ntimeout n1\nrun until promised 1.n1 on n2`, { crashes: 1 }],
    ['a vote, and another candidate', BROKEN['own-value']!.scenario, { candidacies: 1 }],
    ['the same with rule L3 off', BROKEN['own-value']!.scenario.replace('clients=0', 'clients=0 break=own-value'), { candidacies: 1 }],
  ])('gives the same result without reductions: %s', { tags: ['soak'] }, (_, scenario, bounds) => {
    const opened = openScenario(scenario);
    if (!opened.ok) throw new Error(opened.error);
    const { header, journal, startEvent } = opened.value;
    const moment = Moment.first(header);
    while (moment.event < startEvent) moment.step(journal);
    const answer = (on: boolean): readonly [Explored['end'], readonly string[], readonly number[]] => {
      const all = { ...NO_FAULTS, slots: 1, states: 400_000, ...bounds };
      const work = explore(moment.world, moment.checks, all, null, { order: on, spent: on });
      let piece = work.next();
      while (piece.done !== true) piece = work.next();
      const explored = piece.value as Explored;
      return [explored.end, found(explored), explored.shown.map((s) => s.acts.length).sort()];
    };
    const reduced = answer(true);
    expect(reduced).toEqual(answer(false));
    expect(reduced[0]).not.toBe('states');
  });
});

describe('with a rule disabled', () => {
  it.each(SWITCH_NAMES.filter((name) => BROKEN[name] !== undefined))('%s: finds a violation that the simulator confirms', (name) => {
    const { scenario, bounds } = BROKEN[name]!;
    const broken = exploreAll(scenario.replace('clients=0', `clients=0 break=${name}`), bounds);
    const violation = broken.shown.find((s) => s.what.kind === 'violation');
    expect([broken.end, violation?.replayed.violation?.invariant]).toEqual(['violation', expect.stringMatching(/^I\d+$/)]);
  });
});
