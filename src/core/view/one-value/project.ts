// Builds the chosen values and the history of a run of Paxos for one value.
import type { EventNumber } from '../../../base/index.ts';
import { formatEntry, ONE_VALUE_SLOT, sameEntry } from '../../../consensus/index.ts';
import type { Moment } from '../../history/moment.ts';
import { findChosenByQuorum } from '../../sim/reader.ts';
import type { AnyEventRecord, AnyInFlightMessage, AnyWorld, ChosenValueLookup, InputJournalEntry } from '../../sim/types.ts';
import { toBallotViewModel } from '../labels.ts';
import { toMessageAppearance } from '../project-flight.ts';
import { frameBuilderOf } from '../protocol-view.ts';
import type { ChosenValue, HistoryRow, OneValueHistory } from './model.ts';

/** The checks remember the first chosen value. Any other comes from the disks. */
export function listChosenValues(world: AnyWorld, checks: ChosenValueLookup | null): ChosenValue[] {
  const first = findChosenByQuorum(world, ONE_VALUE_SLOT, checks);
  const votes = [...(first === null ? [] : [first]), ...(frameBuilderOf(world).votesWithQuorum?.(world, ONE_VALUE_SLOT) ?? [])];
  return votes
    .filter((vote, i) => votes.findIndex(({ entry }) => sameEntry(entry, vote.entry)) === i)
    .map(({ entry, ballot }) => ({ value: formatEntry(entry), ballot: toBallotViewModel(ballot) }));
}

/** Of a node's messages to itself, only its own promise and its own vote have a row. */
function listMessageRows(world: AnyWorld, { number: event, happening, worldNotes }: AnyEventRecord): HistoryRow[] {
  const toRows = (flight: AnyInFlightMessage, fate: 'arrived' | 'lost'): HistoryRow[] => {
    const { id, from, to, ballot, arrivesAt, content, answer } = toMessageAppearance(world, flight);
    return from === to && !answer
      ? []
      : [{ event, kind: 'message', sentBy: flight.sentBy, message: { id, from, to, ballot, arrivesAt, fate, ...content! } }];
  };
  if (happening.kind === 'lose') return toRows(happening.flight, 'lost');
  if (happening.kind !== 'deliver') return worldNotes.flatMap((note) => (note.kind === 'dropped' ? toRows(note.flight, 'lost') : []));
  // A paused or busy node handles the message in a later event.
  return worldNotes.some(({ kind }) => kind === 'busy' || kind === 'deferred') ? [] : toRows(happening.flight, 'arrived');
}

/** Advances `moment` to the event `end`, and returns what happens on the way. */
export function collectHistory(moment: Moment, journal: readonly InputJournalEntry[], end: EventNumber): OneValueHistory {
  const isComplete = moment.event === 0;
  const rows: HistoryRow[] = [];
  const chosen = new Set(listChosenValues(moment.world, moment.checks).map(({ value }) => value));
  while (moment.event < end) {
    const wasCrashed = moment.world.nodes.map(({ status }) => status === 'crashed');
    const record = moment.step(journal)!;
    const { world, checks, violation } = moment;
    const event = record.number;
    rows.push(...listMessageRows(world, record));
    for (const [i, { id, status }] of world.nodes.entries())
      if (wasCrashed[i] !== (status === 'crashed')) rows.push({ event, kind: wasCrashed[i] ? 'restart' : 'crash', node: id });
    // Reading the disks after every event would be slow, and a second value needs a violation.
    const mayHaveChosen = chosen.size === 0 ? findChosenByQuorum(world, ONE_VALUE_SLOT, checks) !== null : violation !== null;
    for (const choice of mayHaveChosen ? listChosenValues(world, checks) : []) {
      if (!chosen.has(choice.value)) rows.push({ event, kind: 'chosen', ...choice });
      chosen.add(choice.value);
    }
  }
  return { rows, isComplete };
}
