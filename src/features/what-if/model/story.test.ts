// Replaying a script with unchanged settings must reproduce the original journal exactly.
import { describe, expect, it } from 'vitest';
import { drain } from '../../../core/history/searching.ts';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { parseCondition } from '../../../core/scenario/condition.ts';
import { WORLDS } from '../../../core/scenario/worlds.ts';
import type { Course } from '../../../core/trace/exports/executed.ts';
import { playedBy, recast, withPart } from './recast.ts';
import { retell } from './retell.ts';
import { sayWhen } from './say-when.ts';
import { sayAct, whenText } from './story.ts';
import { randomRun, readyWorld, storyOf } from './testing.ts';
import { toScenario } from './to-scenario.ts';

const told = ({ header, journal, events }: Course, story = storyOf({ header, journal, events })) => drain(retell(header, story));
describe('what-if script', () => {
  it('reproduces every built-in scenario when replayed with the same settings', () => {
    for (const world of WORLDS) {
      const course = readyWorld(world.text);
      const again = told(course);
      expect(again.ends, world.id).toBeNull();
      expect(again.journal, world.id).toEqual(course.journal);
    }
  });

  it('reproduces random runs when replayed with the same settings', { tags: ['slow'] }, () => {
    for (let seed = 1; seed <= 40; seed++) {
      const course = randomRun(seed);
      const again = told(course);
      expect(again.ends, `seed ${seed}`).toBeNull();
      expect(again.journal, `seed ${seed}`).toEqual(course.journal);
    }
  });

  it("describes each action's trigger and prints it in the scenario language", () => {
    const course = readyWorld(WORLDS.find((w) => w.id === 'leader-dies')!.text);
    for (const step of storyOf(course)) {
      expect(sayAct(step)).toMatch(/^[A-Z]/);
      expect(sayWhen(step)).toMatch(/^When [^“]*$|later$|^At the same moment$/);
      if (whenText(step) !== '') expect(parseCondition(whenText(step))).toMatchObject({ ok: true, value: step.when });
    }
  });

  it('uses Raft terminology for a Raft run', () => {
    const text =
      'cluster 3 exact protocol=raft\ntimeout n1\nrun until in flight 1 AppendEntries 1 n1 -> n2\ndrop AppendEntries 1 n1 -> n2\nrun 1ms';
    const drop = storyOf(readyWorld(text)).at(-1)!;
    for (const words of [sayAct(drop), sayWhen(drop)]) expect(words).toContain('AppendEntries for index 1');
  });

  it('gives the same scenario whatever the key order of the journal', () => {
    const course = readyWorld(WORLDS.find((w) => w.id === 'race')!.text);
    const reordered = { ...course, journal: course.journal.map(({ event, at, input }) => ({ input, at, event })) };
    expect(toScenario(reordered, storyOf(course), 'Race')).toEqual({ ok: true, value: expect.not.stringContaining('different time') });
  });

  it('converts to a scenario that runs', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const course = randomRun(seed);
      const text = toScenario(course, storyOf(course), 'What I did');
      if (!text.ok) throw new Error(`seed ${seed}: ${text.error}`);
      expect(text.value).toMatch(/^engine \d+$/m);
      expect(openScenario(text.value)).toMatchObject({ ok: true });
    }
  });
});

describe('role mapping', () => {
  it('swaps the roles of two nodes', () => {
    const cast = withPart(new Map(), 1, 2);
    expect([1, 2, 3].map((n) => playedBy(cast, n))).toEqual([2, 1, 3]);
    const next = withPart(cast, 3, 1);
    expect([1, 2, 3].map((n) => playedBy(next, n))).toEqual([2, 3, 1]);
  });

  it('maps node IDs and leaves other numbers unchanged', () => {
    const cast = withPart(new Map(), 1, 2);
    expect(recast({ kind: 'crash', node: 1, keeps: 1 }, cast)).toEqual({ kind: 'crash', node: 2, keeps: 1 });
    expect(recast({ kind: 'partition', groups: [[1, 3], [2]] }, cast)).toEqual({ kind: 'partition', groups: [[2, 3], [1]] });
    expect(recast({ slot: 1, from: 100, to: 1 }, cast)).toEqual({ slot: 1, from: 100, to: 2 });
  });
});
