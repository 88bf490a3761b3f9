// Compares built-in scenarios with random branches of them, and checks each stop against the two worlds, which it replays by itself.
import { describe, expect, it } from 'vitest';
import { USER_CLIENT_ID, type NodeId, type Slot } from '../../base/index.ts';
import { eachByTier, seedRangesByTier } from '../../base/tier-testing.ts';
import { spellEntry, spellOperation } from '../../consensus/index.ts';
import { Moment } from '../history/moment.ts';
import { BUILT_IN_SCENARIOS } from '../scenario/built-in-scenarios.ts';
import { findCurrentLeader, nodeStateReaderOf } from '../sim/index.ts';
import { sequentialStepSource, StepIndex } from '../steps/step-index.ts';
import { findBranchStory } from '../steps/story/stories.ts';
import type { FlattenedRun } from '../trace/exports/replay-events.ts';
import { firstBoardSlot } from '../view/board/board-frame.ts';
import { isSteppedStep, positionOf, type StepPosition } from '../view/board/step.ts';
import { mapPair, type ComparisonFrame, type Pair } from './comparison.ts';
import type { Difference } from './difference.ts';
import { forkRandomly, listFrames, openComparisonOf, runScenario } from './testing.ts';

/** In a longer log, only some of the slots are compared. */
const MAX_CHECKED_SLOTS = 8;

/** Follows one run, and collects the replies that the user receives. */
class WorldReader {
  readonly moment: Moment;
  readonly replies: string[] = [];
  readonly run: FlattenedRun;

  constructor(run: FlattenedRun) {
    this.run = run;
    this.moment = Moment.first(run.header);
  }

  advanceTo(event: number): void {
    while (this.moment.event < event)
      for (const note of this.moment.step(this.run.journal)!.worldNotes)
        if (note.kind === 'answered' && note.client === USER_CLIENT_ID)
          this.replies.push(`${spellOperation(note.operation)} ${note.result.value} ${note.result.ok}`);
  }

  chosenIn(slot: Slot): string | null {
    const entry = this.moment.checks.chosen(slot)?.entry;
    return entry === undefined ? null : spellEntry(entry);
  }

  /** Reads the node's memory, whereas the comparison reads its disk. */
  entryIn(id: NodeId, slot: Slot): string | null {
    const { world } = this.moment;
    const reader = nodeStateReaderOf(world);
    const entry = reader.chosen(world.node(id).node, slot) ?? reader.vote(world.node(id).node, slot)?.entry;
    return entry === undefined ? null : spellEntry(entry);
  }
}

function expectDifferences(readers: Pair<WorldReader>, differences: readonly Difference[], label: string): void {
  const worlds = mapPair(readers, ({ moment }) => moment.world);
  const differs = (read: (reader: WorldReader) => unknown): boolean => read(readers[0]) !== read(readers[1]);
  const has = (kind: Difference['kind'], { node, slot }: { node?: NodeId; slot?: Slot } = {}): boolean =>
    differences.some((d) => d.kind === kind && (!('node' in d) || d.node === node) && (!('slot' in d) || d.slot === slot));
  const ids = worlds[0].nodes.slice(0, worlds[1].nodes.length).map(({ id }) => id);
  for (const node of ids) expect(has('status', { node }), label).toBe(differs(({ moment }) => moment.world.node(node).status));
  if (differs(({ replies }) => replies.toSorted().join())) expect(has('result') || has('progress'), label).toBe(true);
  if (worlds[0].config.oneValue) return;
  expect(has('leader'), label).toBe(differs(({ moment }) => findCurrentLeader(moment.world)?.id));

  const nodes = worlds.flatMap((world) => world.nodes);
  const last = Math.max(...nodes.map(({ node }) => node.log.last()));
  // With a checkpoint or after a violation, the memory and the checks can know other entries than the disks.
  const isPlain =
    readers.every(({ moment }) => moment.violation === null) &&
    nodes.every(({ node }) => nodeStateReaderOf(worlds[0]).checkpoint(node) === null);
  if (last > MAX_CHECKED_SLOTS || !isPlain) return;
  const running = ids.filter((id) =>
    worlds.every((world) => world.node(id).status === 'up' && nodeStateReaderOf(world).members(world.node(id).node).includes(id)),
  );
  for (let slot = 1; slot <= last; slot++) {
    expect(has('chosen', { slot }), `${label}, slot ${slot}`).toBe(differs((reader) => reader.chosenIn(slot)));
    for (const node of running)
      expect(has('entry', { node, slot }), `${label}, node ${node}, slot ${slot}`).toBe(differs((reader) => reader.entryIn(node, slot)));
  }
}

/** Returns the first `count` positions at which Next stops in the guided view, from `first` on. */
function listGuidedPositions(runs: Pair<FlattenedRun>, side: 0 | 1, first: StepPosition, count: number): StepPosition[] {
  const start = Moment.first(runs[side].header);
  start.wentOn = true;
  const stories = mapPair(runs, ({ header, journal }) => findBranchStory(header, journal));
  const { journal, scenarioInputCount } = runs[side];
  const source = { ...sequentialStepSource(start, journal), ...(scenarioInputCount !== undefined && { scenarioInputCount }) };
  const index = new StepIndex(source, stories[0] === stories[1] ? stories[0] : undefined);
  const positions = [first];
  for (let position = first; positions.length < count;) {
    const step = index.after(position, 1, Infinity, 'stepped')[0]!;
    position = positionOf(step);
    // Under load, Next also stops at a reminder if it finds no step.
    if (isSteppedStep(step)) positions.push(position);
  }
  return positions;
}

function expectOrderedStops(runs: Pair<FlattenedRun>, frames: readonly ComparisonFrame[]): void {
  const isAscending = (values: readonly number[]): boolean => values.every((value, i) => i === 0 || values[i - 1]! <= value);
  expect(isAscending(frames.map(({ at }) => at))).toBe(true);
  expect(frames.filter((frame) => !frame.frames.some(({ board }) => board!.step?.at === frame.at)).map(({ stop }) => stop)).toEqual([]);
  for (const side of [0, 1] as const) {
    expect(isAscending(frames.map((frame) => frame.frames[side].event))).toBe(true);
    const positions = frames.flatMap((frame) => frame.frames[side].board!.step ?? []).map(positionOf);
    if (positions.length > 0) expect(positions).toEqual(listGuidedPositions(runs, side, positions[0]!, positions.length));
  }
}

function expectFork(id: string, seed: number): void {
  const run = runScenario(id);
  const runs = [run, forkRandomly(run, seed)] as const;
  const comparison = openComparisonOf(runs);
  const frames = listFrames(comparison, -3);
  expectOrderedStops(runs, frames);
  const readers = mapPair(runs, (each) => new WorldReader(each));
  for (const { stop, at, frames: sides, captions, outlines } of frames) {
    const label = `stop ${stop}`;
    for (const side of [0, 1] as const) {
      readers[side].advanceTo(sides[side].event);
      expect(sides[side].at, label).toBeLessThanOrEqual(at);
      // A run that is directed by hand ends while its slow timers are still set.
      if (sides[side].config.byHand !== true)
        expect(readers[side].moment.nextAt(runs[side].journal) ?? at, label).toBeGreaterThanOrEqual(at);
    }
    const differences = comparison.differencesAt(stop);
    expectDifferences(readers, differences, label);
    if (differences.length === 0) expect(outlines, label).toEqual([[], []]);
    const [columns, otherColumns] = mapPair(sides, ({ board }) => board!.columns!);
    expect(columns, label).toEqual(otherColumns);
    const slots = differences.flatMap((difference) => ('slot' in difference ? difference.slot : []));
    const first = firstBoardSlot(columns, 4);
    if (slots.length > 0)
      expect(
        slots.some((slot) => slot >= first && slot < first + 4),
        label,
      ).toBe(true);
    expect(JSON.stringify(captions), label).not.toMatch(/undefined|null|NaN|\[object| {2}|, \./);
    expect(JSON.stringify(captions.stacked), label).not.toMatch(/(Left|Right)( only)?:/);
  }
}

describe('a random branch of a built-in scenario', () => {
  const inCi = ['lost-accept', 'raft-deleted-entry', 'late-proposer', 'five-chapters', 'phantom-write'];
  const ids = [...inCi, ...BUILT_IN_SCENARIOS.map(({ id }) => id).filter((id) => !inCi.includes(id))];
  eachByTier(it, { quick: 1, slow: inCi.length }, ids)('differs from %s as the two worlds do', (id) => expectFork(id, 1));
  for (const { seeds, label, tags } of seedRangesByTier({ soak: 10 }))
    it.for(inCi)(`differs from %s as the two worlds do, with ${label}`, { tags }, (id) => seeds.forEach((seed) => expectFork(id, seed)));
});
