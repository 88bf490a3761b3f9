import { describe, expect, it } from 'vitest';
import { Moment } from '../../../core/history/moment.ts';
import type { RaftSwitch } from '../../../protocols/raft/algorithm/settings.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { NO_FAULTS, type Bounds } from '../../../core/search/bounds.ts';
import { explore, type Explored } from './explore.ts';
import { exploreAll } from './testing.ts';

/** Builds a Raft scenario from semicolon-separated `lines`. */
const story = (cluster: string, lines: string): string => `cluster ${cluster} protocol=raft\n${lines.replaceAll(/;\s+/g, '\n')}`;
const elect = (n: number): string => `timeout n${n}; run until leader n${n}`;
const LED = `${elect(1)}; run until applied 1 everywhere; run 15ms`;

const found = ({ shown }: Explored): string[] =>
  shown.map(({ what, acts }) => `${what.kind === 'chosen' ? `${what.slot} ${what.entry}` : what.kind} after ${acts.length}`).sort();

function momentOf(scenario: string): Moment {
  const opened = openScenario(scenario);
  if (!opened.ok) throw new Error(opened.error);
  const moment = Moment.first(opened.value.header);
  while (moment.event < opened.value.startEvent) moment.step(opened.value.journal);
  return moment;
}

describe('exploring Raft', () => {
  it('an entry stored only on the leader can be committed or replaced, but an entry on a majority is never replaced', () => {
    const entries = (until: string): string[] => {
      const explored = exploreAll(story('3 exact', `${LED}; cut n1 -> n3; command x=1 to n1; run until ${until}`), { candidacies: 1 });
      expect([explored.end, explored.unconfirmed]).toEqual(['every', 0]);
      return explored.shown.flatMap(({ what }) => (what.kind === 'chosen' && what.slot === 2 ? [what.entry] : []));
    };
    expect([entries('synced 2 on n1'), entries('synced 2 on n2')]).toEqual([['x=1', '∅'], ['x=1']]);
  });

  it('lost entries are sent again when a timer may fire', () => {
    const lost = story('2 exact', `${LED}; command x=1 to n1; run until synced 2 on n1; drop AppendEntries n1 -> n2`);
    expect([0, 1].map((timers) => found(exploreAll(lost, { timers })))).toEqual([[], ['2 x=1 after 4']]);
  });

  it.each([
    ['a command and a crash', story('3 exact', `${LED}; command x=1 to n1`), { crashes: 1 }],
    ['a candidate, another, and a crash', story('2 exact', 'timeout n1'), { candidacies: 1, crashes: 1 }],
    ['a command, a candidate and a copy', story('2 exact', `${LED}; command x=1 to n1`), { candidacies: 1, copies: 1 }],
  ])('gives the same result without reductions: %s', (_, scenario, bounds) => {
    const { world, checks } = momentOf(scenario);
    const [reduced, whole] = [true, false].map((on): Explored => {
      const work = explore(world, checks, { ...NO_FAULTS, slots: 3, states: 100_000, ...bounds }, null, { order: on, spent: on });
      for (let piece = work.next(); ; piece = work.next()) if (piece.done === true) return piece.value;
    }) as [Explored, Explored];
    expect([reduced.end, whole.end, found(reduced)]).toEqual(['every', 'every', found(whole)]);
    expect(reduced.states).toBeLessThan(whole.states);
  });
});

type Case = readonly [cluster: string, lines: string, bounds: Partial<Bounds>, check: string, steps: number];

const ALONE = `${LED}; partition n1 | n2 n3`;
const BROKEN: Readonly<Record<RaftSwitch, Case>> = {
  'vote-twice': ['3 exact', 'cut n1 -> n3; cut n3 -> n1; timeout n1; timeout n3', {}, 'R1', 8],
  'any-log': [
    '3 exact',
    `${LED}; cut n1 -> n3; command x=1 to n1; run until acknowledged 1; crash n1; isolate n1`,
    { candidacies: 1 },
    'R4',
    5,
  ],
  'no-consistency-check': ['3 exact', `${ALONE}; command x=1 to n1; ${elect(2)}; run 30ms; heal; command x=2 to n2`, {}, 'R3', 2],
  'commit-earlier-terms': [
    '3 exact',
    `${ALONE}; command x=1 to n1; ${elect(2)}; partition n1 n3 | n2; command x=2 to n2; run until step-down n1; ${elect(1)};
     run until synced 2 on n3; mend n2 -> n3; mend n3 -> n2; crash n2; restart n2`,
    { candidacies: 2, slots: 3 },
    'R4',
    8,
  ],
  'read-without-quorum': [
    '3 exact',
    `${ALONE}; ${elect(2)}; command x=1 to n2; run until acknowledged 1; command x? quorum to n1`,
    {},
    'I10',
    1,
  ],
  'no-joint-consensus': ['3 exact', `${ALONE}; reconfigure n1`, { candidacies: 1 }, 'R4', 6],
  'overlapping-changes': ['3 exact', `${ALONE}; reconfigure n1 n2; reconfigure n1`, { candidacies: 1 }, 'R4', 6],
  'change-before-commit': [
    '4 exact',
    `${LED}; partition n1 | n2 n3 n4; reconfigure n1 n3 n4; ${elect(2)}; partition n1 n4 | n2 n3; reconfigure n2 n3 n4; run until step-down n1`,
    { candidacies: 1 },
    'R4',
    6,
  ],
  'lease-after-transfer': [
    '3 exact lease=1s',
    `${LED}; transfer to n2; run until candidate n2; partition n1 | n2 n3; run until leader n2; command x=1 to n2; run until acknowledged 1;
     command x? leader-lease to n1`,
    {},
    'I10',
    1,
  ],
};

describe('Raft with a rule disabled', () => {
  it.each(Object.entries(BROKEN))('%s: finds a shortest path to a violation, and none with the rule enabled', (name, c) => {
    const [cluster, lines, bounds, check, steps] = c;
    const scenario = story(`${cluster} break=${name}`, lines);
    const { acts, replayed } = exploreAll(scenario, bounds).shown.find((s) => s.what.kind === 'violation')!;
    const moment = momentOf(scenario);
    const opened = openScenario(scenario);
    const journal = [...(opened.ok ? opened.value.journal : []), ...replayed.journal];
    for (let left = replayed.events - moment.event; left > 0; left--) moment.step(journal);
    expect([moment.violation?.invariant, acts.length]).toEqual([check, steps]);
    expect(exploreAll(story(cluster, lines), bounds).end).toBe('every');
  });
});
