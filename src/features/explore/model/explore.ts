// A bounded model checker. It explores every interleaving from a given state breadth first, so the first path to a finding is a shortest
// one. docs/reference/model-checker.md explains why the reductions miss nothing.
import type { Slot } from '../../../base/units.ts';
import type { AnyChecks } from '../../../core/checks/any-checks.ts';
import type { Violation } from '../../../core/sim/events.ts';
import type { AnyWorld } from '../../../core/sim/world.ts';
import type { Act } from './acts.ts';
import { oneMore, timesOf, type Bounds } from '../../../core/search/bounds.ts';
import type { Question } from './question.ts';
import { replay, type Replayed } from './replay.ts';
import { isToItself } from './rig.ts';
import { Space, waitsIn } from './space.ts';
import { StateTable } from './state-table.ts';

/** A reachable outcome, and a shortest sequence of actions that leads to it. */
export interface Shown {
  readonly what:
    | { readonly kind: 'chosen'; readonly slot: Slot; readonly entry: string }
    | { readonly kind: 'violation'; readonly violation: Violation }
    | { readonly kind: 'condition' };
  readonly acts: readonly Act[];
  /** The same actions replayed in the simulator, as a continuation of the run. */
  readonly replayed: Replayed;
}

export interface Explored {
  /**
   * Why the exploration ended. `every`: all states within the bounds were visited. `states`: the state limit was reached. `violation`: a
   * check failed. `asked`: the caller stopped it.
   */
  readonly end: 'every' | 'states' | 'violation' | 'asked';
  readonly states: number;
  /** Number of actions tried. */
  readonly tried: number;
  /** The breadth-first search depth reached. */
  readonly depth: number;
  readonly shown: readonly Shown[];
  /** Number of outcomes that the protocol allows but that could not be replayed with this run's timeouts. */
  readonly unconfirmed: number;
}

/** Maximum replay attempts per outcome. Some paths need timing that the run's configuration cannot produce. */
const MOST_REPLAYS = 30;

/** Which state space reductions are enabled. Only tests disable them. */
export interface Reductions {
  readonly order: boolean;
  readonly spent: boolean;
}
const ALL: Reductions = { order: true, spent: true };

const PIECE = 500;

/** Explores the state space, periodically yielding the results so far. Call `next(true)` to stop early. */
export function* explore(
  world: AnyWorld,
  checks: AnyChecks,
  bounds: Bounds,
  question: Question | null = null,
  reductions = ALL,
): Generator<Explored, Explored, boolean | undefined> {
  const explorer = new Explorer(world, checks, bounds, question, reductions);
  for (let n = 1; explorer.next(); n++) if (n % PIECE === 0 && (yield explorer.result('asked')) === true) return explorer.result('asked');
  return explorer.result(explorer.end);
}

// Prepares the initial state: delivers the self-addressed messages that a sync has released, and resumes paused nodes.
function settledStart(world: AnyWorld, checks: AnyChecks): readonly [AnyWorld, AnyChecks] {
  const [first, seen] = [world.clone(), checks.clone()];
  const atOnce = (): void => {
    while (isToItself(first)) seen.observe(first.step()!, first);
  };
  atOnce();
  for (const n of first.nodes) if (n.status === 'paused') seen.observe(first.apply({ kind: 'resume', node: n.id }, first.now), first);
  atOnce();
  return [first, seen];
}

/** Runs one exploration. Single use. */
class Explorer {
  end: Explored['end'] = 'every';
  private readonly space: Space;
  private readonly table: StateTable;
  private readonly bounds: Bounds;
  private readonly question: Question | null;
  private readonly reductions: Reductions;
  /** For each state, the parent state, action and effect through which it was first reached. */
  private readonly from: number[] = [-1];
  private readonly by: number[] = [-1];
  private readonly effectBy: number[] = [-1];
  private readonly depthOf: number[] = [0];
  private readonly shown: Shown[] = [];
  private readonly known = new Set<string>();
  private readonly replays = new Map<string, number>();
  private readonly start: { readonly world: AnyWorld; readonly checks: AnyChecks };
  private readonly looked = new Set<number>();
  private tried = 0;
  private at = 0;
  private readonly row: Int32Array;
  private readonly before: Int32Array;
  private readonly after: Int32Array;

  constructor(world: AnyWorld, checks: AnyChecks, bounds: Bounds, question: Question | null, reductions: Reductions) {
    this.start = { world, checks };
    this.bounds = bounds;
    this.question = question;
    this.reductions = {
      order: reductions.order && question?.aboutEvents !== true,
      spent: reductions.spent && question?.aboutMessages !== true,
    };
    const [first, seen] = settledStart(world, checks);
    this.space = new Space(first, seen, bounds);
    this.row = this.space.start(first, seen);
    this.before = new Int32Array(this.space.width);
    this.after = new Int32Array(this.space.width);
    this.table = new StateTable(this.space.width);
    this.table.add(this.row);
    for (const [slot, entry] of this.space.judgements.at(this.row[this.space.size + 2]!).chosen) this.known.add(`${slot} ${entry}`);
    this.ask(-1, this.row, -1);
  }

  result(end: Explored['end']): Explored {
    const depth = this.depthOf[this.at] ?? this.depthOf.at(-1)!;
    return { end, states: this.table.size, tried: this.tried, depth, shown: this.shown.slice(), unconfirmed: this.unconfirmed() };
  }

  /** Expands the next state. Returns false if no state remains or the exploration has ended. */
  next(): boolean {
    if (this.at >= this.table.size || this.end !== 'every') return false;
    const { row, table } = this;
    table.read(this.at, row);
    if (!this.isBeyond(row) && this.space.judgements.at(row[this.space.size + 2]!).violation === null) {
      if (this.from[this.at]! >= 0) table.read(this.from[this.at]!, this.before);
      for (const act of this.options(row)) {
        this.tryAct(act);
        if (this.end !== 'every') return false;
      }
    }
    this.at++;
    return true;
  }

  private isBeyond(row: Int32Array): boolean {
    for (let i = 0; i < this.space.size; i++) if (this.space.isBeyond(row[i]!)) return true;
    return false;
  }

  // Returns the labels of the actions enabled in a state, in ascending order.
  private options(row: Int32Array): number[] {
    const { space, bounds } = this;
    const used = row[space.size + 3]!;
    const found: number[] = [];
    const offer = (label: number): void => {
      const { fault } = space.acts.at(label);
      if (fault === null || timesOf(used, fault) < bounds[fault]) found.push(label);
    };
    for (let part = 0; part <= space.size; part++) for (const label of space.own(part, row[part]!)) offer(label);
    let last = -1;
    for (const letter of space.airs.at(row[space.size + 1]!)) {
      if (letter === last) continue; // Skip duplicate messages.
      last = letter;
      found.push(space.delivery(letter));
      if (bounds.copies > 0) offer(space.secondDelivery(letter));
    }
    if (bounds.commands > 0) for (let n = 1; n <= space.size; n++) offer(space.command(1 + timesOf(used, 'commands'), n));
    if (bounds.waits > 0) offer(space.wait());
    return found.sort((a, b) => a - b);
  }

  private tryAct(label: number): void {
    const { space, row, after } = this;
    const { part, takes, fault, act } = space.acts.at(label);
    const AIR = space.size + 1;
    const JUDGED = space.size + 2;
    const USED = space.size + 3;
    after.set(row);
    if (fault !== null) after[USED] = row[USED]! + oneMore(fault);
    if (part < 0) return this.found(label, -1); // Only time passes.
    const waits = waitsIn(row[USED]!);
    const effect = space.effect(part, row[part]!, label, waits);
    if (this.cameOtherwise(label, effect)) return;
    this.tried++;
    const { after: state, sent } = space.effects[effect]!;
    after[part] = state;
    after[AIR] = space.airAfter(row[AIR]!, act.kind === 'deliver' && act.again ? -1 : takes, effect);
    after[JUDGED] = space.judge(row[JUDGED]!, effect, after);
    // The action only consumed a message. That is equivalent to delivering it late, so it leads to no new behavior.
    if (takes >= 0 && state === row[part] && sent.length === 0 && after[JUDGED] === row[JUDGED]) return;
    if (this.reductions.spent) {
      after[AIR] = space.withoutSpent(after[AIR], part, state, waits);
      for (const letter of sent) {
        const to = space.partOf(space.letters.at(letter));
        after[AIR] = space.withoutSpent(after[AIR], to, after[to]!, waits);
      }
    }
    this.found(label, effect);
  }

  // Partial-order reduction: if two actions on different components commute, try them only in label order.
  private cameOtherwise(label: number, effect: number): boolean {
    const last = this.by[this.at]!;
    if (!this.reductions.order || last <= label) return false;
    const { space, before, row } = this;
    const now = space.acts.at(label);
    const then = space.acts.at(last);
    if (then.part < 0 || then.part === now.part || now.fault === 'crashes' || then.fault === 'crashes') return false;
    const AIR = space.size + 1;
    const JUDGED = space.size + 2;
    if (now.takes >= 0 && !space.airs.at(before[AIR]!).includes(now.takes)) return false;
    if (now.act.kind === 'command') return false; // A command's number depends on how many came before it.
    const first = space.judge(before[JUDGED]!, effect, before);
    const other = space.judge(first, this.effectBy[this.at]!, before);
    return other === space.judge(row[JUDGED]!, effect, row) && space.judgements.at(other).violation === null;
  }

  // Records that the action leads to the state in `after`.
  private found(label: number, effect: number): void {
    const isNew = this.table.add(this.after) >= 0;
    if (isNew) {
      this.from.push(this.at);
      this.by.push(label);
      this.effectBy.push(effect);
      this.depthOf.push(this.depthOf[this.at]! + 1);
      this.look(label);
    }
    if (isNew || this.question?.aboutEvents === true) this.ask(label, this.after, effect);
    if (this.end === 'every' && this.table.size >= this.bounds.states) this.end = 'states';
  }

  // Reports newly chosen entries and new violations.
  private look(label: number): void {
    const judged = this.after[this.space.size + 2]!;
    if (this.looked.has(judged)) return;
    const { chosen, violation } = this.space.judgements.at(judged);
    let all = true;
    for (const [slot, entry] of chosen) all = this.show({ kind: 'chosen', slot, entry }, label) && all;
    if (violation !== null) all = this.show({ kind: 'violation', violation }, label) && all;
    if (all) this.looked.add(judged);
    if (violation !== null && this.known.has(violation.invariant)) this.end = 'violation';
  }

  private ask(label: number, row: Int32Array, effect: number): void {
    const { question, space } = this;
    if (question === null || question.answered || !question.holds(space, row, effect)) return;
    question.answered = this.show({ kind: 'condition' }, label);
  }

  // Confirms a finding by replay. Returns true if it needs no further attempts. `label` is the last action, or -1 if the finding holds in
  // the initial state.
  private show(what: Shown['what'], label: number): boolean {
    const key = what.kind === 'chosen' ? `${what.slot} ${what.entry}` : what.kind === 'violation' ? what.violation.invariant : '';
    if (this.known.has(key)) return true;
    const times = (this.replays.get(key) ?? 0) + 1;
    if (times > MOST_REPLAYS) return true;
    this.replays.set(key, times);
    const acts = this.actsTo(label);
    const replayed = replay(this.start.world, this.start.checks, what, acts, this.question?.condition ?? null);
    if (replayed === null) return false;
    this.known.add(key);
    this.shown.push({ what, acts, replayed });
    return true;
  }

  private actsTo(label: number): readonly Act[] {
    const { acts } = this.space;
    const found = label < 0 ? [] : [acts.at(label).act];
    for (let s = this.at; this.from[s]! >= 0; s = this.from[s]!) found.push(acts.at(this.by[s]!).act);
    return found.reverse();
  }

  /** Counts the findings that no replay in the simulator reproduced. */
  unconfirmed(): number {
    let n = 0;
    for (const key of this.replays.keys()) if (!this.known.has(key)) n++;
    return n;
  }
}
