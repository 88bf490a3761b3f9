// Turns replayed events into rows of the space-time diagram.
import { nameRange, nodeName, type EventNumber, type Micros, type Slot } from '../../../base/index.ts';
import { ONE_VALUE_SLOT } from '../../../consensus/index.ts';
import type { Moment } from '../../history/moment.ts';
import { describeInput } from '../../narration/describe-input.ts';
import { entryValue } from '../../sim/messages/content.ts';
import { modeOf, termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { findChosenByQuorum, highestLogSlot, nodeStateReaderOf } from '../../sim/protocol/reader.ts';
import type { AnyEventRecord, AnySimNode, InputJournalEntry, SimulationInput } from '../../sim/types.ts';
import { toBallotViewModel } from '../../view/labels.ts';
import { listChosenValues } from '../../view/one-value/project.ts';
import { frameBuilderOf } from '../../view/protocol-view.ts';
import { isNodeDown, type DiagramRow } from '../../view/row-diagram/model.ts';
import { DRAG_MICROS } from '../load/action-marks.ts';
import { describeSettingChange } from './setting-change.ts';
import type { TrafficFilter } from './traffic-filter.ts';
import { isFaultOrRepairOf } from '../../sim/input-kinds.ts';
import { listEndedMessages } from '../../sim/event-facts.ts';
import { MessageRowMaker } from './message-rows.ts';

/** A crash and a restart have the rows of the node's status, and a fault of one message shows in its arrow. */
const hasFaultRow = (input: SimulationInput): boolean =>
  isFaultOrRepairOf(input, 'node', 'disk', 'link', 'traffic') && input.kind !== 'crash' && input.kind !== 'restart';

/** Returns the row for a change of the node's status, if it needs one. A node with a full or corrupt disk is down, like a crashed one. */
function makeStatusRow(event: EventNumber, { id: node, status }: AnySimNode, before: AnySimNode['status']): DiagramRow[] {
  if (before === 'crashed' && status === 'damaged') return [{ event, kind: 'fault', text: `${nodeName(node)} cannot restart` }];
  if (isNodeDown(before) === isNodeDown(status)) return [];
  if (isNodeDown(before)) return [{ event, kind: 'restart', node }];
  return [{ event, kind: 'crash', node, ...(status === 'damaged' && { stopsItself: true }) }];
}

export class RowCollector {
  readonly rows: DiagramRow[] = [];
  readonly messageRows: MessageRowMaker;
  private readonly moment: Moment;
  private readonly filter: TrafficFilter;
  /** The slots up to `lastSlot` in which nothing is chosen yet. */
  private readonly openSlots = new Set<Slot>();
  private lastSlot: Slot;
  /** The values chosen so far in Paxos for one value. */
  private readonly chosenValues = new Set<string>();
  private lastSetting: { readonly key: string; readonly at: Micros } | null = null;

  /** The collector advances `moment`. */
  constructor(moment: Moment, filter: TrafficFilter) {
    this.moment = moment;
    this.filter = filter;
    this.messageRows = new MessageRowMaker(moment.world.sessions);
    this.lastSlot = frameBuilderOf(moment.world).extent(moment.world).commitIndex;
    // Earlier choices get no row.
    this.takeChoices(moment.event);
  }

  /** Executes the next event, and adds its rows. */
  step(journal: readonly InputJournalEntry[]): void {
    const { moment, rows } = this;
    const { world } = moment;
    const statuses = world.nodes.map(({ status }) => status);
    const flightsBeforeInput = moment.isInputNext(journal) ? world.flights() : [];
    const record = moment.step(journal)!;
    const { number: event, happening, worldNotes } = record;
    if (happening.kind === 'input' && !worldNotes.some(({ kind }) => kind === 'refused')) this.addInput(event, happening.input);
    this.messageRows.observe(record);
    for (const ended of listEndedMessages(record, flightsBeforeInput))
      if (this.filter.showsMessage(world, ended.flight)) rows.push(this.messageRows.makeRow(event, ended));
    for (const [i, before] of statuses.entries()) rows.push(...makeStatusRow(event, world.nodes[i]!, before));
    const { hasLeader, hasLog } = modeOf(world.config);
    for (const note of hasLeader ? nodeStateReaderOf(world).common(record).notes : []) {
      if (note.kind === 'elected') rows.push({ event, kind: 'elected', node: record.actor, ballot: toBallotViewModel(note.ballot) });
      if (note.kind === 'checkpoint' && note.stage === 'saved') this.addCheckpoint(record, note.index);
    }
    rows.push(...this.takeChoices(event));
    if (hasLog && moment.violation?.event === event)
      rows.push({ event, kind: 'violation', text: `Invariant violated: ${moment.violation.says}` });
  }

  private addInput(event: EventNumber, input: SimulationInput): void {
    const { rows, lastSetting } = this;
    const { config, now } = this.moment.world;
    if (hasFaultRow(input)) rows.push({ event, kind: 'fault', text: describeInput(input, termsOf(config)) });
    const change = describeSettingChange(input, config);
    if (change === null) return;
    const followsSameSetting = rows.at(-1)?.kind === 'setting' && lastSetting?.key === change.key && now - lastSetting.at < DRAG_MICROS;
    // A switch that is turned off and on again keeps both rows.
    if (change.isGradual && followsSameSetting) rows.pop();
    rows.push({ event, kind: 'setting', text: change.text });
    this.lastSetting = { key: change.key, at: now };
  }

  private addCheckpoint({ number: event, actor: node }: AnyEventRecord, lastSlot: Slot): void {
    if (!this.filter.showsCheckpoint(this.moment, event)) return;
    const { checkpoint, slot } = termsOf(this.moment.world.config);
    this.rows.push({
      event,
      kind: 'checkpoint',
      node,
      text: `${nodeName(node)} saves a ${checkpoint.singular} of ${nameRange(slot, 1, lastSlot)}`,
    });
  }

  /** Returns a row for each choice since the last call. */
  private takeChoices(event: EventNumber): DiagramRow[] {
    const { world, checks } = this.moment;
    if (!modeOf(world.config).hasLog) return this.takeChosenValues().map((value) => ({ event, kind: 'chosen', slot: null, value }));
    const highest = highestLogSlot(world);
    while (this.lastSlot < highest) this.openSlots.add(++this.lastSlot);
    const rows: DiagramRow[] = [];
    for (const slot of this.openSlots) {
      const vote = findChosenByQuorum(world, slot, checks);
      if (vote === null) continue;
      this.openSlots.delete(slot);
      if (this.filter.showsEntry(slot, vote.entry)) rows.push({ event, kind: 'chosen', slot, value: entryValue(vote.entry) });
    }
    return rows;
  }

  private takeChosenValues(): string[] {
    const { world, checks, violation } = this.moment;
    // Reading the disks after every event would be slow, and a second value needs a violation.
    const mayHaveChosen = this.chosenValues.size === 0 ? findChosenByQuorum(world, ONE_VALUE_SLOT, checks) !== null : violation !== null;
    const values = mayHaveChosen ? listChosenValues(world, checks).map(({ value }) => value) : [];
    const added = values.filter((value) => !this.chosenValues.has(value));
    for (const value of added) this.chosenValues.add(value);
    return added;
  }
}
