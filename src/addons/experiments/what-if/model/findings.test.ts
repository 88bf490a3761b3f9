// Compares random pairs of runs and verifies each reported difference independently, by replaying both runs' inputs and counting events or
// reading the disks.
import { describe, expect, it } from 'vitest';
import { propertySeeds } from '../../../../base/seed-testing.ts';
import { makeRandomStream, pickRandom } from '../../../../base/prng.ts';
import type { Micros } from '../../../../base/units.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import type { PromiseMessage } from '../../../../protocols/paxos/algorithm/messages.ts';
import { formatCommandId, formatOperation, type Command, type Entry } from '../../../../consensus/entry.ts';
import type { InvariantChecks } from '../../../../core/sim/invariant-checks.ts';
import { BUILT_IN_SCENARIOS } from '../../../../core/scenario/built-in-scenarios.ts';
import type { EventRecord } from '../../../../core/sim/events.ts';
import { replayFlattenedRun, type FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import type { World } from '../../../../core/sim/world.ts';
import type { WriteOutcome } from './write-outcomes.ts';
import { changedConfigFields, applyConfigChange, type ConfigChange } from '../../../../core/scenario/config-change.ts';
import type { WhatIfFinding } from './findings.ts';
import { makeRandomWhatIfRun, runFromScenario, deriveWhatIfActionsSync } from './testing.ts';
import { runWhatIf, type WhatIfResult } from './what-if.ts';
import type { AnyProtocol } from '../../../../core/sim/protocol/protocol.ts';

const CHANGES: readonly ConfigChange[] = [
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

function runComparison(run: FlattenedRun, change: ConfigChange): WhatIfResult {
  const answer = drainGenerator(runWhatIf({ run, actions: deriveWhatIfActionsSync(run), change, from: 0, triggers: new Map() }));
  if (!answer.ok) throw new Error(answer.error);
  return answer.value;
}

interface PlainReplay {
  readonly records: readonly EventRecord<AnyProtocol>[];
  readonly world: World<AnyProtocol>;
  readonly checks: InvariantChecks;
  readonly violated: string | null;
}

function replayPlainly({ sides, until }: WhatIfResult, side: 0 | 1): PlainReplay {
  const { header, current } = sides[side].timeline;
  const records: EventRecord<AnyProtocol>[] = [];
  let world: World<AnyProtocol> | null = null;
  let checks: InvariantChecks | null = null;
  let violated: string | null = null;
  for (const e of replayFlattenedRun({ header, journal: current.journal, events: current.tipEvent })) {
    records.push(e.record);
    ({ world, checks } = e);
    violated ??= e.violation?.invariant ?? null;
  }
  expect(world!.now).toBeLessThanOrEqual(until);
  return { records, world: world!, checks: checks!, violated };
}

const answers = ({ records }: PlainReplay) =>
  records.flatMap((r) => r.worldNotes.filter((n) => n.kind === 'answered').map((n) => ({ ...n, at: r.at })));

/** The longest period without replies during which some client was waiting. */
function longestSilence(b: PlainReplay, until: Micros): Micros {
  const firstElectionAt = b.records.find((r) => r.notes.some((n) => n.kind === 'lead'))!.at;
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
      return open.length === 0 ? 0 : end - Math.max(firstElectionAt, ends[i - 1] ?? 0, Math.min(...open));
    }),
  );
}

const containsCommand = (entry: Entry, name: string): boolean =>
  entry.type === 'commands' && entry.commands.some((c: Command) => formatCommandId(c.session, c.sequence) === name);

function checkWriteOutcome(f: WriteOutcome, b: PlainReplay): void {
  expect(answers(b).find((a) => formatCommandId(a.session, a.sequence) === f.name)?.at ?? null).toBe(f.answeredAt);
  const last = Math.max(...b.world.nodes.map((n) => n.node.log.last()), 1);
  const slots = Array.from({ length: last }, (_, i) => i + 1);
  const entries = slots.flatMap((slot) => b.checks.chosen(slot)?.entry ?? []);
  if ((f.fate.kind === 'kept' || f.fate.kind === 'retried') && b.violated === null)
    expect(entries.some((e) => containsCommand(e, f.name))).toBe(true);
  if (f.fate.kind === 'lost' && b.violated === null) expect(entries.some((e) => containsCommand(e, f.name))).toBe(false);
  for (const reporter of f.rescue?.reporters ?? []) {
    const promises = b.records.flatMap(({ happening: h }) =>
      h.kind === 'deliver' && h.flight.message.type === 'Promise' && h.flight.from === reporter && h.flight.to === f.rescue!.leader
        ? [h.flight.message as PromiseMessage]
        : [],
    );
    expect(promises.some((p) => p.votes.some((v) => containsCommand(v.entry, f.name)))).toBe(true);
  }
}

function checkFinding(clause: WhatIfFinding, answer: WhatIfResult, both: readonly [PlainReplay, PlainReplay]): void {
  switch (clause.kind) {
    case 'ends':
      return expect(answer.replayed.done.every((d) => d.step < clause.step)).toBe(true);
    case 'violation':
      return expect(clause.found.map((v) => v?.invariant ?? null)).toEqual(both.map((b) => b.violated));
    case 'fate':
      return clause.found.forEach((fate, i) => checkWriteOutcome(fate, both[i]!));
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
  it('reports only true findings for random pairs of runs', { tags: ['soak'] }, () => {
    const findingCounts = new Map<WhatIfFinding['kind'], number>();
    for (const seed of propertySeeds(60)) {
      const run = makeRandomWhatIfRun(seed);
      const change = pickRandom(makeRandomStream(seed, 'changes'), CHANGES);
      if (changedConfigFields(run.header.config, change).length === 0) continue;
      const answer = runComparison(run, change);
      const both = [replayPlainly(answer, 0), replayPlainly(answer, 1)] as const;
      expect(both[1].world.header.config).toEqual(applyConfigChange(run.header.config, change));
      for (const clause of answer.verdict) {
        findingCounts.set(clause.kind, (findingCounts.get(clause.kind) ?? 0) + 1);
        checkFinding(clause, answer, both);
        expect(clause.text, `seed ${seed}`).toMatch(/^[A-Z].*\.$/s);
      }
    }
    // Check that the random runs produced every kind of comparison result at least once.
    for (const kind of ['ends', 'violation', 'fate', 'elections', 'silence', 'pace', 'messages'] as const)
      expect(findingCounts.get(kind) ?? 0, kind).toBeGreaterThan(0);
  });

  it('explains why an acknowledged write survived a crash', () => {
    const answer = runComparison(runFromScenario(BUILT_IN_SCENARIOS.find((w) => w.id === 'leader-dies')!.text), { syncMicros: 5_000 });
    const fate = answer.verdict.find((c) => c.kind === 'fate');
    expect(fate === undefined ? '' : fate.text).toMatch(/because n\d .*(reported|voted)/);
    expect(formatOperation(fate!.found[0].operation)).not.toBe('');
  });

  it('names the bottleneck', { tags: ['slow'] }, () => {
    const run = runFromScenario('title Busy\ncluster n1 n2 n3 clients=16 think=0 delay=5ms jitter=0 window=32 alpha=32\nrun 2s');
    const pace = runComparison(run, { window: 1 }).verdict.find((c) => c.kind === 'pace');
    expect(pace!.text).toMatch(/times slower.*the window is now the limit\.$/);
  });
});
