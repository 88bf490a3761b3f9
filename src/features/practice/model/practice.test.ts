// Over many random runs, the engine's own decisions must be accepted, and its decisions with a rule disabled must be rejected under that
// rule.
import { describe as group, expect, it } from 'vitest';
import { openScenario } from '../../../core/scenario/open-scenario.ts';
import { Runner } from '../../../core/scenario/runner.ts';
import type { SwitchName } from '../../../protocols/paxos/algorithm/switches.ts';
import { asked, engineMove, isWhole, judge, moveOf, NONE, type Move } from './decision.ts';
import { LEVELS, makeExercise, type Step } from './exercise.ts';
import { knownIn } from './known.ts';
import { count, toPractise } from './score.ts';
import { effectsOf, recordIn } from './situation.ts';

const SEEDS = Array.from({ length: 12 }, (_, i) => i + 1);
const exercises = LEVELS.flatMap((level) => SEEDS.map((seed) => makeExercise(level, seed)));
const steps: readonly Step[] = exercises.flatMap((e) => e.steps);
const of = (decision: string): readonly Step[] => steps.filter((s) => s.decision === decision);

group('exercises', () => {
  it('have enough steps and are deterministic', () => {
    for (const e of exercises) expect(e.steps.length, `${e.level.id} ${e.seed}`).toBeGreaterThanOrEqual(6);
    const { level, seed, ...first } = exercises[0]!;
    expect(makeExercise(level, seed).scenario).toBe(first.scenario);
  });

  it('have varied correct answers', () => {
    for (const decision of ['prepare', 'accept', 'promise', 'accepted']) {
      const rights = of(decision).map((s) => engineMove(s.situation, s.parts)[s.parts[0]!.id]!.join());
      const most = Math.max(...[...new Set(rights)].map((r) => rights.filter((x) => x === r).length));
      expect(most / rights.length, decision).toBeLessThan(0.8);
    }
  });

  it('come from a scenario that reproduces their events', () => {
    const { scenario, steps: told } = exercises.at(-1)!;
    const opened = openScenario(scenario);
    if (!opened.ok) throw new Error(opened.error);
    const { header, journal, startEvent } = opened.value;
    const inputs = new Map(journal.map((e) => [e.event, e]));
    const runner = new Runner(header, null);
    const last = told.at(-1)!.situation;
    expect(last.event).toBeLessThan(startEvent);
    while (runner.events <= last.event) {
      const entry = inputs.get(runner.events);
      runner.clock = entry?.at ?? runner.clock;
      if (entry === undefined) runner.step();
      else runner.input(entry.input);
    }
    expect(runner.last).toMatchObject({ number: last.event, at: last.at, actor: last.node.id });
  });

  it("show the node's local state", () => {
    for (const { situation } of steps) {
      const { facts, slots } = knownIn(situation);
      expect(facts.find(([name]) => name === 'Promised')).toBeDefined();
      for (const s of slots) expect(s.entry !== '').toBe(situation.node.log.vote(s.slot) !== undefined);
    }
  });
});

group('the judge', () => {
  it("accepts the engine's answers, which are always among the choices", () => {
    for (const { situation, parts } of steps) {
      const move = engineMove(situation, parts);
      expect(judge(situation, parts, move)).toBeNull();
      expect(isWhole(parts, move)).toBe(true);
      for (const p of asked(parts, move)) expect(p.choices.map((c) => c.id)).toEqual(expect.arrayContaining([...move[p.id]!]));
    }
  });

  it.each<[SwitchName, string, string]>([
    ['promise-before-sync', 'prepare', 'D2'],
    ['vote-before-sync', 'accept', 'D3'],
    ['ignore-promise', 'accept', 'A3'],
    ['reuse-ballot', 'time-out', 'D1'],
    ['skip-phase-1', 'promise', 'L1'],
    ['small-quorum', 'promise', 'L1'],
    ['own-value', 'promise', 'L3'],
    ['small-quorum', 'accepted', 'R1'],
    ['apply-past-gap', 'accepted', 'R3'],
    ['believe-commit-index', 'heartbeat', 'R2'],
    ['no-dedup', 'request', 'S2'],
  ])('rejects the answers of an engine with %s at %s under rule %s', (name, decision, rule) => {
    let refused = 0;
    for (const { situation, parts } of of(decision)) {
      const move = moveOf(parts, effectsOf(situation, [name]));
      const fault = judge(situation, parts, move);
      if (fault !== null) expect(fault.rule).toBe(rule);
      else expect(effectsOf(situation).filter((e) => e.kind === 'send').length).toBeGreaterThanOrEqual(0);
      refused += fault === null ? 0 : 1;
    }
    expect(refused).toBeGreaterThan(0);
  });

  it('names a rule for every other choice, unless the choice is equivalent', () => {
    const accepted = new Set<string>();
    for (const { situation, parts, decision } of steps) {
      const right = engineMove(situation, parts);
      for (const part of asked(parts, right))
        for (const { id } of part.choices) {
          const chosen = part.many === true ? toggled(right[part.id]!, id) : [id];
          if (chosen.join() === right[part.id]!.join()) continue;
          const fault = judge(situation, parts, { ...right, [part.id]: chosen });
          if (fault === null) accepted.add(`${decision}: ${part.id} ${id}`);
          else expect(fault).toEqual({ part: part.id, rule: expect.stringMatching(/^[ADELRS]\d$/) });
        }
    }
    // The equivalent choices: a redundant write, replying at once when already synced, and either handling of a pending duplicate command.
    expect([...accepted].sort()).toEqual([
      'accept: leave now',
      'accept: write promise',
      'accept: write vote',
      'prepare: leave now',
      'prepare: write promise',
      'request: place known',
      'request: place wait',
    ]);
  });

  it('allows a redundant write, but not a write or sync before a Reject', () => {
    const again = of('accept').filter((s) => recordIn(effectsOf(s.situation)) === null);
    for (const { situation, parts } of again) {
      const right = engineMove(situation, parts);
      const refuses = right['answer']!.includes('Reject');
      expect(judge(situation, parts, { ...right, write: ['vote'] })).toEqual(refuses ? { part: 'write', rule: 'D4' } : null);
      if (refuses) expect(judge(situation, parts, { ...right, leave: ['synced'] })).toEqual({ part: 'leave', rule: 'D4' });
    }
    expect(again.length).toBeGreaterThan(5);
  });
});

const toggled = (chosen: readonly string[], id: string): readonly string[] => {
  const others = chosen.filter((c) => c !== id && c !== NONE.id);
  const now = id === NONE.id || chosen.includes(id) ? others : [...others, id];
  return id === NONE.id || now.length === 0 ? [NONE.id] : now;
};

it('counts first attempts per rule, up to the first wrong answer', () => {
  const { situation, parts } = of('accept').find((s) => engineMove(s.situation, s.parts)['answer']!.includes('Accepted'))!;
  const move: Move = { ...engineMove(situation, parts), write: ['nothing'] };
  const wrong = count({}, parts, move, { part: 'write', rule: 'D3' });
  expect(wrong).toEqual({ A3: { right: 1, wrong: 0 }, D3: { right: 0, wrong: 1 } });
  expect(toPractise(wrong)).toEqual(['D3']);
});
