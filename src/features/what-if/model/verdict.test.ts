// Compares random pairs of runs and verifies each finding independently, by replaying both journals in a plain world and counting events or
// reading the disks.
import { describe, expect, it } from 'vitest';
import { makeStream, pick } from '../../../base/prng.ts';
import type { Micros } from '../../../base/units.ts';
import { drain } from '../../../core/history/searching.ts';
import type { PromiseMessage } from '../../../protocols/paxos/algorithm/messages.ts';
import { commandName, printOperation, type Command, type Entry } from '../../../protocols/common/entry.ts';
import { chosenInFact } from '../../../core/scenario/facts.ts';
import { WORLDS } from '../../../core/scenario/worlds.ts';
import type { EventRecord } from '../../../core/sim/events.ts';
import { execute, type Course } from '../../../core/trace/exports/executed.ts';
import type { World } from '../../../core/sim/world.ts';
import type { Fate } from './account.ts';
import { changedFields, withChange, type Change } from './change.ts';
import { sayClause } from './say-verdict.ts';
import { randomRun, readyWorld, storyOf } from './testing.ts';
import type { Clause } from './verdict.ts';
import { whatIf, type Answer } from './what-if.ts';

const CHANGES: readonly Change[] = [
  { syncMicros: 20_000 },
  { syncMicros: 100 },
  { delayMicros: 1_000 },
  { delayMicros: 25_000 },
  { window: 1 },
  { nodes: 3 },
  { nodes: 5 },
  { switches: ['reply-early'] },
  { switches: ['own-value'] },
  { switches: ['small-quorum'] },
  { syncPolicy: 'background' },
  { electionTimeoutMicros: 300_000 },
];

function ask(course: Course, change: Change): Answer {
  const answer = drain(whatIf({ course, story: storyOf(course), change, from: 0, whens: new Map() }));
  if (!answer.ok) throw new Error(answer.error);
  return answer.value;
}

/** The result of replaying one run without the comparison code. */
interface Bare {
  readonly records: readonly EventRecord[];
  readonly world: World;
  readonly violated: string | null;
}

function bare({ sides, until }: Answer, side: 0 | 1): Bare {
  const { header, current } = sides[side].timeline;
  const records: EventRecord[] = [];
  let world: World | null = null;
  let violated: string | null = null;
  for (const e of execute({ header, journal: current.journal, events: current.tipEvent })) {
    records.push(e.record);
    world = e.world;
    violated ??= e.violation?.invariant ?? null;
  }
  expect(world!.now).toBeLessThanOrEqual(until);
  return { records, world: world!, violated };
}

const answers = ({ records }: Bare) =>
  records.flatMap((r) => r.worldNotes.filter((n) => n.kind === 'answered').map((n) => ({ ...n, at: r.at })));

/** The longest period without replies during which some client was waiting. */
function longestSilence(b: Bare, until: Micros): Micros {
  const led = b.records.find((r) => r.notes.some((n) => n.kind === 'lead'))!.at;
  const answered = answers(b);
  const waits = b.records.flatMap((r) =>
    r.worldNotes.flatMap((n) => {
      if (n.kind !== 'invoke' || n.attempt > 1) return [];
      const answer = answered.find((a) => a.session === n.session && a.sequence === n.sequence);
      return [{ from: r.at, to: answer?.at ?? Infinity }];
    }),
  );
  const ends = [...answered.map((a) => a.at), until];
  return Math.max(
    ...ends.map((end, i) => {
      const open = waits.filter((w) => w.from <= end && w.to >= end).map((w) => w.from);
      return open.length === 0 ? 0 : end - Math.max(led, ends[i - 1] ?? 0, Math.min(...open));
    }),
  );
}

const holds = (entry: Entry, name: string): boolean =>
  entry.type === 'commands' && entry.commands.some((c: Command) => commandName(c.session, c.sequence) === name);

function checkFate(f: Fate, b: Bare): void {
  expect(answers(b).find((a) => commandName(a.session, a.sequence) === f.name)?.at ?? null).toBe(f.answeredAt);
  const last = Math.max(...b.world.nodes.map((n) => n.node.log.last()), 1);
  const slots = Array.from({ length: last }, (_, i) => i + 1);
  const entries = slots.flatMap((slot) => chosenInFact(b.world, slot)?.entry ?? []);
  if (f.end === 'kept' && b.violated === null) expect(entries.some((e) => holds(e, f.name))).toBe(true);
  if (f.end === 'lost' && b.violated === null) expect(entries.some((e) => holds(e, f.name))).toBe(false);
  for (const reporter of f.rescue?.reporters ?? []) {
    const promises = b.records.flatMap(({ happening: h }) =>
      h.kind === 'deliver' && h.flight.message.type === 'Promise' && h.flight.from === reporter && h.flight.to === f.rescue!.leader
        ? [h.flight.message as PromiseMessage]
        : [],
    );
    expect(promises.some((p) => p.votes.some((v) => holds(v.entry, f.name)))).toBe(true);
  }
}

function check(clause: Clause, answer: Answer, both: readonly [Bare, Bare]): void {
  switch (clause.kind) {
    case 'ends':
      return expect(answer.retold.done.every((d) => d.step < clause.step)).toBe(true);
    case 'violation':
      return expect(clause.found.map((v) => v?.invariant ?? null)).toEqual(both.map((b) => b.violated));
    case 'fate':
      return clause.found.forEach((fate, i) => checkFate(fate, both[i]!));
    case 'elections':
      return expect(both.map(({ records }) => records.flatMap((r) => r.notes).filter((n) => n.kind === 'lead').length)).toEqual(
        clause.found,
      );
    case 'silence':
      return expect(both.map((b) => longestSilence(b, answer.until))).toEqual(clause.found);
    case 'pace':
      return expect(both.map((b) => answers(b).length)).toEqual(clause.found);
    case 'latency':
      return clause.found.forEach((found, i) => expect(answers(both[i]!).map((a) => a.afterMicros)).toContain(found));
    case 'messages':
      return clause.found.forEach((found, i) => {
        const { counters } = answer.sides[i]!.timeline.live;
        expect(found).toBeCloseTo((counters.phase1 + counters.phase2) / counters.commands, 6);
      });
  }
}

describe('comparing two runs', () => {
  it('reports only true findings for random pairs of runs', { tags: ['slow'] }, () => {
    const told = new Map<Clause['kind'], number>();
    for (let seed = 1; seed <= 60; seed++) {
      const course = randomRun(seed);
      const change = pick(makeStream(seed, 'changes'), CHANGES);
      if (changedFields(course.header.config, change).length === 0) continue;
      const answer = ask(course, change);
      const both = [bare(answer, 0), bare(answer, 1)] as const;
      expect(both[1].world.header.config).toEqual(withChange(course.header.config, change));
      for (const clause of answer.verdict) {
        told.set(clause.kind, (told.get(clause.kind) ?? 0) + 1);
        check(clause, answer, both);
        expect(sayClause(clause, answer.story), `seed ${seed}`).toMatch(/^[A-Z].*\.$/s);
      }
    }
    // Make sure that each kind of finding was exercised.
    for (const kind of ['ends', 'violation', 'fate', 'elections', 'silence', 'pace', 'messages'] as const)
      expect(told.get(kind) ?? 0, kind).toBeGreaterThan(0);
  });

  it('explains why an acknowledged write survived a crash', () => {
    const answer = ask(readyWorld(WORLDS.find((w) => w.id === 'leader-dies')!.text), { syncMicros: 5_000 });
    const fate = answer.verdict.find((c) => c.kind === 'fate');
    expect(fate === undefined ? '' : sayClause(fate, answer.story)).toMatch(/because n\d .*(reported|voted)/);
    expect(printOperation(fate!.found[0].operation)).not.toBe('');
  });

  it('names the bottleneck', () => {
    const course = readyWorld('title Busy\ncluster n1 n2 n3 clients=16 think=0 delay=1ms jitter=0 window=32 alpha=32\nrun 1s');
    const pace = ask(course, { window: 1 }).verdict.find((c) => c.kind === 'pace');
    expect(sayClause(pace!, [])).toMatch(/times slower.*the window is now the limit\.$/);
  });
});
