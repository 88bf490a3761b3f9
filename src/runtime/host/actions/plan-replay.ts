// Plans a run with one more input at an earlier position. The later inputs are kept where they still apply.
import type { Micros } from '../../../base/index.ts';
import type { Moment } from '../../../core/history/moment.ts';
import { planContinuation } from '../../../core/scripts/plan-script.ts';
import { messageSlotOf, type AnyInFlightMessage, type InputJournalEntry, type SimulationInput } from '../../../core/sim/index.ts';
import { validateInput } from '../../../core/sim/validate-input.ts';
import type { LiveRun } from '../live-run.ts';
import { isActionInput, settingKeyOf } from '../../../core/sim/input-kinds.ts';

/** Bounds the work of a replay, so that it answers quickly in a run of any length. */
export const MAX_REPLAY_EVENTS = 10_000;
/** How long an input waits for a message that is sent later than in the original run. */
const MAX_MESSAGE_WAIT_MICROS: Micros = 1_000_000;

/** Message IDs differ between two runs, so a message is matched by its link, type and slot, and by how many such messages preceded it. */
class MessageKeys {
  readonly byId = new Map<number, string>();
  private readonly counts = new Map<string, number>();

  constructor(start: Moment) {
    this.add(start.world.flights());
  }

  add(flights: readonly AnyInFlightMessage[]): void {
    for (const { id, from, to, message } of flights) {
      if (this.byId.has(id)) continue;
      const kind = `${from} ${to} ${message.type} ${messageSlotOf(message)}`;
      const count = (this.counts.get(kind) ?? 0) + 1;
      this.counts.set(kind, count);
      this.byId.set(id, `${kind} ${count}`);
    }
  }
}

class ReplayPlanner {
  /** The whole journal of the new branch. Its entries from `moment` on belong to a script, and the next input replaces them. */
  journal: readonly InputJournalEntry[];
  private readonly moment: Moment;
  private readonly continuesScripts: boolean;
  private readonly newKeys: MessageKeys;

  constructor(run: LiveRun, start: Moment) {
    this.journal = run.timeline.current.journal;
    this.moment = start.clone();
    this.continuesScripts = !run.isAssignment;
    this.newKeys = new MessageKeys(start);
  }

  apply(input: SimulationInput, wantedAt: Micros): void {
    const { world, event } = this.moment;
    const at = Math.max(world.now, Math.min(wantedAt, world.nextAt() ?? wantedAt));
    const continuation = this.continuesScripts ? planContinuation({ world, journal: this.journal, at }, [input]) : null;
    this.journal = [...this.journal.filter((entry) => entry.event < event), ...(continuation ?? [{ event, at, input }])];
    this.step();
  }

  /** Applies each entry at its original time. An entry for a message applies at the nearest time at which that message is in flight. */
  keep(entries: readonly InputJournalEntry[], oldKeys: MessageKeys): void {
    const { moment } = this;
    const end = moment.event + 2 * MAX_REPLAY_EVENTS;
    let waiting = entries;
    while (waiting.length > 0 && moment.event < end) {
      if (moment.stops(this.journal)) this.apply({ kind: 'go-on' }, moment.at);
      const due = this.findDue(waiting, oldKeys);
      if (due === null && !this.step()) return;
      if (due !== null && validateInput(moment.world, due.input) === null) this.apply(due.input, due.entry.at);
      waiting = waiting.filter((entry) => entry !== due?.entry && entry.at + MAX_MESSAGE_WAIT_MICROS > moment.at);
    }
  }

  private findDue(
    entries: readonly InputJournalEntry[],
    oldKeys: MessageKeys,
  ): { entry: InputJournalEntry; input: SimulationInput } | null {
    const nextAt = this.moment.nextAt(this.journal) ?? Infinity;
    let flights: readonly AnyInFlightMessage[] | undefined;
    for (const entry of entries) {
      const { input, at } = entry;
      if (at > nextAt + MAX_MESSAGE_WAIT_MICROS) break;
      if (!('flight' in input)) {
        if (at < nextAt) return { entry, input };
        continue;
      }
      flights ??= this.moment.world.flights();
      const flight = flights.find(({ id }) => this.newKeys.byId.get(id) === oldKeys.byId.get(input.flight));
      if (flight === undefined) continue;
      const isAboutToEnd = flight.waits !== true && flight.endsAt <= nextAt;
      if (at < nextAt || isAboutToEnd) return { entry, input: { ...input, flight: flight.id } };
    }
    return null;
  }

  private step(): boolean {
    const record = this.moment.step(this.journal);
    this.newKeys.add(record?.sent ?? []);
    return record !== null;
  }
}

/** Returns the whole journal of a branch that applies `input` at `start`, which must be a state of the current branch. */
export function planReplay(run: LiveRun, start: Moment, input: SimulationInput, at: Micros): readonly InputJournalEntry[] {
  const { journal } = run.timeline.current;
  const planner = new ReplayPlanner(run, start);
  planner.apply(input, at);
  const isContinued = planner.journal.at(-1)!.script !== undefined;
  // The story offers its later chapters again, and the user's actions in them would make no sense alone.
  const end = run.isStory ? run.timeline.shown.event : start.event + MAX_REPLAY_EVENTS;
  const isPlannedAgain = ({ script }: InputJournalEntry): boolean => {
    if (script === undefined || script.role === 'touch') return false;
    const isInContinuedScript = isContinued && script.start <= start.event;
    return script.isChapter || isInContinuedScript;
  };
  const setting = settingKeyOf(input);
  const overwritesInput = (later: SimulationInput): boolean => setting !== null && settingKeyOf(later) === setting;
  const kept = journal
    .filter(({ event }) => event >= start.event && event < end)
    .filter((entry) => !isPlannedAgain(entry) && isActionInput(entry.input) && !overwritesInput(entry.input));

  const oldKeys = new MessageKeys(start);
  const lastMessageEvent = kept.findLast((entry) => 'flight' in entry.input)?.event ?? 0;
  for (const original = start.clone(); original.event < lastMessageEvent;) oldKeys.add(original.step(journal)!.sent);
  planner.keep(kept, oldKeys);
  return planner.journal;
}
