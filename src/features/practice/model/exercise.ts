// Generates an exercise: a few decision points of one node in a random run. The same seed and level always produce the same exercise, so a
// class can work on it together.
import { makeStream, pick, type Stream } from '../../../base/prng.ts';
import { isClient, type EventNumber, type NodeId } from '../../../base/units.ts';
import type { NodeInput } from '../../../protocols/paxos/algorithm/effects.ts';
import { beginReplay, replayRecord } from '../../../protocols/paxos/algorithm/recovery.ts';
import type { EventRecord } from '../../../core/sim/events.ts';
import { cloneSimNode, type SimNode } from '../../../core/sim/sim-node.ts';
import { paxosWorld, type World } from '../../../core/sim/world.ts';
import { describe } from '../../../core/narration/describe.ts';
import { accept, heartbeat, prepare } from './acceptor.ts';
import { promise, reject, timeOut } from './candidate.ts';
import { engineMove, type Decision, type Move, type Part } from './decision.ts';
import { accepted, request } from './leader.ts';
import { makeRun } from './random-run.ts';
import type { Situation } from './situation.ts';

export interface Level {
  /** The ID used in URLs. */
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly nodes: number;
  readonly decisions: readonly Decision[];
  /** IDs of the questions that this level omits. */
  readonly without: readonly string[];
}

export const LEVELS: readonly Level[] = [
  {
    id: 'acceptor',
    title: 'Promise, vote or refuse',
    about: 'What an acceptor answers, and what must be on its disk first.',
    nodes: 3,
    decisions: [prepare, accept],
    without: ['reports'],
  },
  {
    id: 'follower',
    title: 'What is reported, what is chosen',
    about: 'The same, with the votes that a promise reports, and what a follower may take for chosen.',
    nodes: 5,
    decisions: [prepare, accept, heartbeat],
    without: [],
  },
  {
    id: 'leader',
    title: 'Become the leader, and lead',
    about: 'Elections, what a new leader proposes, and when a slot is chosen.',
    nodes: 5,
    decisions: [timeOut, promise, accepted, request, reject],
    without: [],
  },
  {
    id: 'node',
    title: 'Everything that comes',
    about: 'One node in all its roles, as in a real cluster.',
    nodes: 5,
    decisions: [prepare, accept, heartbeat, timeOut, promise, accepted, request, reject],
    without: [],
  },
];

/** One decision in an exercise. */
export interface Step {
  readonly situation: Situation;
  readonly decision: string;
  readonly parts: readonly Part[];
  /** A description of what the engine did and why. */
  readonly told: string;
  /** Descriptions of the node's events since the previous step. */
  readonly since: readonly string[];
}

export interface Exercise {
  readonly level: Level;
  readonly seed: number;
  readonly node: NodeId;
  readonly steps: readonly Step[];
  /** The whole run as a scenario, so that the user can inspect it. */
  readonly scenario: string;
}

export const HIGHEST_SEED = 999_999;
const STEPS = 8;
const FEWEST_STEPS = 6;
/** Maximum number of random runs to try for an exercise with enough steps. */
const MOST_TRIES = 50;
const SEEDS_APART = 1_000_003;

export function makeExercise(level: Level, seed: number): Exercise {
  let best: Exercise | null = null;
  for (let n = 0; n < MOST_TRIES && (best === null || best.steps.length < FEWEST_STEPS); n++) {
    const found = attempt(level, seed, seed + n * SEEDS_APART);
    if (best === null || found.steps.length > best.steps.length) best = found;
  }
  return best!;
}

function attempt(level: Level, seed: number, runSeed: number): Exercise {
  const seen = new Watcher(level);
  const scenario = makeRun(`Be the node: ${level.id} ${seed}`, runSeed, level.nodes, (record, world) =>
    seen.hear(record as EventRecord, paxosWorld(world)),
  );
  const stream = makeStream(runSeed, `practice ${level.id}`);
  const choices = seen.nodes.map(({ id, moments }) => ({ id, moments: choose(moments, stream) }));
  const most = Math.max(...choices.map((c) => varietyOf(c.moments)));
  const { id, moments } = pick(
    stream,
    choices.filter((c) => varietyOf(c.moments) === most),
  );
  return { level, seed, node: id, steps: withWhatWasBetween(moments, seen.nodes[id - 1]!.told), scenario };
}

interface DecisionPoint extends Omit<Step, 'since'> {
  /** A category based on the correct answer. Used to balance the answers in an exercise. */
  readonly kind: string;
  /** Number of questions in the correct answer. */
  readonly decides: number;
}

interface Told {
  readonly event: EventNumber;
  readonly text: string;
}

interface Watched {
  readonly id: NodeId;
  readonly moments: DecisionPoint[];
  readonly told: Told[];
  before: SimNode;
}

/** Records every decision point of every node, with the node's state just before it. */
class Watcher {
  readonly nodes: Watched[] = [];
  private readonly level: Level;

  constructor(level: Level) {
    this.level = level;
  }

  hear(record: EventRecord, world: World): void {
    const input = inputOf(record);
    const actor = this.nodes[record.actor - 1];
    if (actor !== undefined) {
      const { text, topics } = describe(record, world);
      const moment = input === null ? null : this.momentAt(actor.before, record, input, text);
      if (moment !== null) actor.moments.push(moment);
      if (!topics.includes('heartbeat')) actor.told.push({ event: record.number, text });
    }
    for (const n of world.nodes)
      if (this.nodes[n.id - 1] === undefined) this.nodes.push({ id: n.id, moments: [], told: [], before: cloneSimNode(world.rules, n) });
      else if (n.id === record.actor || record.happening.kind === 'input') this.nodes[n.id - 1]!.before = cloneSimNode(world.rules, n);
  }

  private momentAt(before: SimNode, record: EventRecord, input: NodeInput, told: string): DecisionPoint | null {
    if (before.status !== 'up') return null;
    const { node, disk } = before;
    const records = Array.from({ length: disk.rows.length }, (_, i) => disk.rows.get(i)!.record);
    const synced = beginReplay();
    for (const r of records.slice(0, disk.durable)) replayRecord(synced, r);
    const unsynced = records.slice(disk.durable);
    const situation: Situation = { event: record.number, at: record.at, node, unsynced, syncedPromise: synced.promised, input };
    for (const { id, parts: partsOf } of this.level.decisions) {
      const parts = partsOf(situation)?.filter((p) => !this.level.without.includes(p.id));
      if (parts === undefined) continue;
      const right = engineMove(situation, parts);
      return { situation, decision: id, parts, told, kind: kindOf(id, parts, right), decides: Object.keys(right).length };
    }
    return null;
  }
}

/** Returns the message or timer that the node handled in this event, if any. */
function inputOf({ happening: h }: EventRecord): NodeInput | null {
  if (h.kind === 'deliver' && !isClient(h.flight.to)) return { kind: 'message', from: h.flight.from, message: h.flight.message };
  return h.kind === 'timer' ? { kind: 'timer', timer: h.timer } : null;
}

function kindOf(decision: string, parts: readonly Part[], right: Move): string {
  const said = parts.map((p) => {
    const chosen = right[p.id] ?? [];
    // The category ignores the specific slot or entry, but depends on the number of candidate entries.
    if (/^\d/.test(chosen[0] ?? '')) return 'a number';
    return p.id.startsWith('slot-') ? `${chosen.includes('∅') ? 'filled' : 'adopted'} of ${p.choices.length}` : chosen.join();
  });
  return `${decision} ${said.join(' ')}`;
}

const varietyOf = (moments: readonly DecisionPoint[]): number => new Set(moments.map((m) => m.kind)).size * STEPS + moments.length;

/** Picks steps evenly from all categories, preferring those with more questions, and returns them in chronological order. */
function choose(moments: readonly DecisionPoint[], s: Stream): readonly DecisionPoint[] {
  const left = new Map<string, DecisionPoint[]>();
  for (const m of [...moments].sort((a, b) => b.decides - a.decides)) left.set(m.kind, [...(left.get(m.kind) ?? []), m]);
  const chosen: DecisionPoint[] = [];
  while (chosen.length < STEPS && left.size > 0)
    for (const [kind, of] of [...left]) {
      if (chosen.length === STEPS) break;
      const one = pick(s, of);
      chosen.push(one);
      if (of.length === 1) left.delete(kind);
      else
        left.set(
          kind,
          of.filter((m) => m !== one),
        );
    }
  return chosen.sort((a, b) => a.situation.event - b.situation.event);
}

function withWhatWasBetween(moments: readonly DecisionPoint[], told: readonly Told[]): readonly Step[] {
  return moments.map(({ situation, decision, parts, told: text }, i) => {
    const from = moments[i - 1]?.situation.event ?? situation.event;
    const since = told.filter((t) => t.event > from && t.event < situation.event).map((t) => t.text);
    return { situation, decision, parts, told: text, since };
  });
}
