// Replays a what-if script under other settings, performing each action when its trigger condition holds. The result is an ordinary run,
// plus the actions that could not be performed and why.
import type { EventNumber, Micros, NodeId, Slot } from '../../../base/units.ts';
import { exactSpan } from '../../../base/words.ts';
import { Moment } from '../../../core/history/moment.ts';
import { holds, printCondition, type Condition } from '../../../core/scenario/condition.ts';
import { lastSlot, leadingNode } from '../../../core/scenario/facts.ts';
import type { ActDirective } from '../../../core/scenario/name-flight.ts';
import type { Input, JournalEntry, RunHeader } from '../../../core/sim/inputs.ts';
import { inputsFor, isOnLink, nodeMissing } from './inputs-for.ts';
import { recast, withPart, withUnderstudy, type Cast } from './recast.ts';
import type { Step } from './story.ts';

/** An action that was performed in the alternative run. */
export interface Done {
  /** The action's index in the script. */
  readonly step: number;
  readonly event: EventNumber;
  readonly at: Micros;
}

/** An action that could not be performed, with the reason. */
export interface NotDone {
  readonly step: number;
  readonly why: string;
}

export interface Retold {
  readonly header: RunHeader;
  readonly journal: readonly JournalEntry[];
  readonly done: readonly Done[];
  /** Actions that had no target in the alternative run. */
  readonly skipped: readonly NotDone[];
  /** The action at which the replay had to stop, or null if the script completed. */
  readonly ends: NotDone | null;
}

/** The fork point at which the replay starts. Earlier events are the same as in the original run. */
export interface Opening {
  readonly moment: Moment;
  readonly journal: readonly JournalEntry[];
  readonly at: Micros;
  /** The inputs that apply the configuration change at the fork point. */
  readonly inputs: readonly Input[];
}

/** `MAX_WAIT_EVENTS` limits the wait for a single action. */
const PIECE = 500;
const MOST_EVENTS = 300_000;
/** The timeout for an action is this multiple of its wait in the original run, and at least `MIN_WAIT_MICROS`. */
const PATIENCE = 10;
const LEAST_WAIT: Micros = 5_000_000;

/** Skips null steps. Yields the number of events executed. */
export function* retell(header: RunHeader, story: readonly (Step | null)[], opening?: Opening): Generator<EventNumber, Retold> {
  const teller = new Teller(opening ?? { moment: Moment.first(header), journal: [], at: 0, inputs: [] });
  const done: Done[] = [];
  const skipped: NotDone[] = [];
  let ends: NotDone | null = null;
  for (const [step, told] of story.entries()) {
    if (told === null) continue;
    const result = yield* teller.tell(told);
    if ('at' in result) done.push({ step, ...result });
    else if (result.goesOn) skipped.push({ step, why: result.why });
    else {
      ends = { step, why: result.why };
      break;
    }
  }
  return { header, journal: teller.journal, done, skipped, ends };
}

type Outcome = Omit<Done, 'step'> | { readonly why: string; readonly goesOn: boolean };

/** Replays one script. Single use. */
class Teller {
  readonly journal: JournalEntry[];
  private moment: Moment;
  private at: Micros;
  private cast: Cast = new Map();
  /** The highest slot in any log after the last action. `shift` is the offset from the script's slots to this run's slots. */
  private reached: Slot;
  private shift = 0;

  constructor({ moment, journal, at, inputs }: Opening) {
    this.moment = moment.clone();
    this.journal = [...journal];
    this.at = at;
    for (const input of inputs) this.act(input);
    this.reached = lastSlot(moment.world);
  }

  /** Waits for the step's trigger, then performs its action. */
  *tell(step: Step): Generator<EventNumber, Outcome> {
    if (step.act.kind === 'input' && step.act.input.kind === 'go-on') return yield* this.goOn(step);
    if (step.sameTime === true) return yield* this.atSameTime(step);
    if (step.waited > 0) this.shift = this.reached - step.slot;
    const missing = nodeMissing(recast(step.act, this.castFor(step.leader)), this.moment.world);
    if (missing !== 0 && !this.replace(missing, step.act)) return { why: `There is no n${missing} there.`, goesOn: isOnLink(step.act) };
    const why = yield* this.wait(step);
    if (why !== null) return { why, goesOn: false };
    return this.perform(step);
  }

  private *atSameTime(step: Step): Generator<EventNumber, Outcome> {
    this.shift = 0;
    if (step.at > this.at) yield* this.pass({ ...step, when: null, after: step.at - this.at });
    const from = { moment: this.moment.clone(), at: this.at };
    const isMessage = step.act.kind === 'message';
    const patience = (isMessage ? 1 : PATIENCE) * this.moment.world.config.electionTimeoutMicros;
    if (step.when !== null && (yield* this.until(step, patience)) !== null) {
      this.backTo(from.moment.event, from);
      return { why: isMessage ? 'The other protocol sends no such message then.' : 'Nobody leads there.', goesOn: true };
    }
    const outcome = this.perform(step);
    return 'why' in outcome ? { ...outcome, goesOn: true } : outcome;
  }

  private perform(step: Step): Outcome {
    this.cast = this.castFor(step.leader);
    const inputs = inputsFor(recast(step.act, this.cast, this.shift), this.moment.world, step.nodes);
    if (typeof inputs === 'string') return { why: inputs, goesOn: false };
    const { event } = this.moment;
    for (const input of inputs) {
      const refused = this.act(input);
      if (refused !== null) return { why: refused, goesOn: false };
    }
    this.reached = lastSlot(this.moment.world);
    return { event, at: this.at };
  }

  // A `go-on` action is skipped if no check fails in this run.
  private *goOn(step: Step): Generator<EventNumber, Outcome> {
    const { moment, at } = this;
    this.moment = moment.clone();
    if (step.when !== null && (yield* this.until(step, PATIENCE * step.waited)) === null) {
      const { event } = this.moment;
      this.act({ kind: 'go-on' });
      return { event, at: this.at };
    }
    Object.assign(this, { moment, at });
    return { why: 'No check fails there.', goesOn: true };
  }

  private act(input: Input): string | null {
    if (input.kind !== 'go-on' && this.moment.stops(this.journal)) this.act({ kind: 'go-on' });
    this.journal.push({ event: this.moment.event, at: this.at, input });
    const refused = this.moment.step(this.journal)!.worldNotes.find((n) => n.kind === 'refused');
    return refused?.kind === 'refused' ? refused.why : null;
  }

  /** Maps the original run's leader to the current leader. Keeps the mapping if either run has no leader. */
  private castFor(leader: NodeId): Cast {
    const here = leadingNode(this.moment.world)?.id ?? 0;
    return leader === 0 || here === 0 ? this.cast : withPart(this.cast, leader, here);
  }

  /** In a smaller cluster, substitutes another follower for a missing node. Actions on links and messages get no substitute. */
  private replace(missing: NodeId, act: ActDirective): boolean {
    const leader = leadingNode(this.moment.world)?.id;
    const free = this.moment.world.nodes.findLast((n) => n.status === 'up' && n.id !== leader);
    if (free === undefined || isOnLink(act)) return false;
    this.cast = withUnderstudy(this.cast, missing, free.id);
    return true;
  }

  private *wait(step: Step): Generator<EventNumber, string | null> {
    const missing = step.when === null ? null : yield* this.until(step, Math.max(LEAST_WAIT, PATIENCE * step.waited));
    if (missing === null) yield* this.pass(step);
    return missing;
  }

  /** Executes events until the step's condition holds; none if it already holds. Returns an error message if it never does. */
  private *until(step: Step, patience: Micros): Generator<EventNumber, string | null> {
    const from = this.at;
    const first = this.moment.event;
    let is = this.holds(step, true);
    while (!is) {
      const next = this.moment.world.nextAt();
      if (next === null) return `“${printCondition(this.there(step))}” does not come: nothing happens there any more.`;
      if (next > from + patience || this.moment.event - first >= MOST_EVENTS)
        return `“${printCondition(this.there(step))}” does not come within ${exactSpan(Math.min(patience, next - from))}.`;
      this.step();
      is = this.holds(step, false);
      if (this.moment.event % PIECE === 0) yield this.moment.event;
    }
    return null;
  }

  /** Waits for the step's delay, then for `step.then` events at that instant. Stops early before the condition would cease to hold. */
  private *pass(step: Step): Generator<EventNumber, void> {
    const from = { moment: this.moment.clone(), at: this.at };
    const end = this.at + step.after;
    let left = step.then;
    for (;;) {
      const next = this.moment.world.nextAt();
      if (next === null || next > end || (next === end && left-- === 0)) break;
      this.step();
      if (step.when !== null && !this.holds(step, false)) return this.backTo(this.moment.event - 1, from);
      if (this.moment.event % PIECE === 0) yield this.moment.event;
    }
    this.at = Math.max(this.at, Math.min(end, this.moment.world.nextAt() ?? end));
  }

  private backTo(event: EventNumber, from: { readonly moment: Moment; readonly at: Micros }): void {
    Object.assign(this, from);
    while (this.moment.event < event) this.step();
    while ((this.journal.at(-1)?.event ?? -1) >= event) this.journal.pop();
  }

  // Continues past a violation, because its consequences are part of the comparison.
  private step(): void {
    if (this.moment.stops(this.journal)) this.act({ kind: 'go-on' });
    this.moment.step(this.journal);
    this.at = this.moment.at;
  }

  /** `before` is true if no event has occurred since the previous action. */
  private holds(step: Step, before: boolean): boolean {
    const { record, world, violation } = this.moment;
    return holds(this.there(step), before ? null : record, world, violation);
  }

  /** Maps the step's condition to this run's node IDs and slots. */
  private there({ when, leader, own }: Step): Condition {
    return recast(when!, this.castFor(leader), own === true ? 0 : this.shift);
  }
}
