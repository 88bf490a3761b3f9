// Renames the nodes and values in the start of an assignment, and repeats a run's actions in a run whose nodes are renamed. Grading repeats
// these computations, so their results must never change.
import type { Address, EventNumber, Micros } from '../../../../base/index.ts';
import { replayJournal } from '../../../../core/history/replay-journal.ts';
import type { AnyEventRecord, DiskRow, InputJournalEntry, SimulationInput } from '../../../../core/sim/types.ts';
import { makeAnyWorld, type AnyWorld } from '../../../../core/sim/world.ts';
import type { Operation } from '../../../../consensus/index.ts';
import { UserFacingError } from '../../../../runtime/host/rejected-error.ts';
import type { ChallengeStart } from '../../../../runtime/traces/grade.ts';
import { wrapAssertionFailures } from '../../../../runtime/traces/open-source.ts';
import { type NodeOrder, invertOrder, renameNode } from '../model/renaming.ts';
import { mapInputAddresses } from '../../../../core/sim/input-kinds.ts';

type DiskRecord = DiskRow['record'];

/** The longest start, and the longest solution, whose nodes can be renamed. */
export const MAX_RENAMED_EVENTS = 10_000;

/** The record types that a table of logs produces. The functions below do not look into other records, such as checkpoints. */
const TABLE_RECORD_TYPES: readonly string[] = ['identity', 'promise', 'vote', 'term', 'append'];

export const hasRenamableDisks = ({ header: { disks, config } }: ChallengeStart): boolean =>
  disks === undefined || (disks.length === config.nodes && disks.flat().every(({ record }) => TABLE_RECORD_TYPES.includes(record.type)));

/** Lists the operations on the initial disks and in the journal. */
export const listStartOperations = ({ header, journal }: ChallengeStart): readonly Operation[] => [
  ...(header.disks ?? [])
    .flat()
    .flatMap(({ record }) => ('entry' in record && record.entry.type === 'commands' ? record.entry.commands : []))
    .map(({ operation }) => operation),
  ...journal.flatMap(({ input }) => (input.kind === 'command' ? [input.operation] : [])),
];

export function renameStartOperations(start: ChallengeStart, rename: (operation: Operation) => Operation): ChallengeStart {
  const renameRecord = (record: DiskRecord): DiskRecord => {
    if (!('entry' in record) || record.entry.type !== 'commands') return record;
    const commands = record.entry.commands.map((command) => ({ ...command, operation: rename(command.operation) }));
    return { ...record, entry: { type: 'commands', commands } };
  };
  const disks = start.header.disks?.map((rows) => rows.map((row) => ({ ...row, record: renameRecord(row.record) })));
  return {
    ...start,
    header: { ...start.header, ...(disks !== undefined && { disks }) },
    journal: start.journal.map((entry) =>
      entry.input.kind === 'command' ? { ...entry, input: { ...entry.input, operation: rename(entry.input.operation) } } : entry,
    ),
  };
}

/** Returns the start that results from the same disks and actions on renamed nodes. `checkVariants` verifies that it is equivalent. */
export function renameStartNodes(start: ChallengeStart, order: NodeOrder): ChallengeStart {
  if (order.every((id, i) => id === i + 1)) return start;
  if (!hasRenamableDisks(start) || start.startEvent > MAX_RENAMED_EVENTS)
    throw new UserFacingError('The nodes of this assignment cannot be renamed; expected “variants on”.');
  const disks =
    start.header.disks &&
    invertOrder(order).map((id) => start.header.disks![id - 1]!.map((row) => ({ ...row, record: renameRecordNodes(order, row.record) })));
  const header = { ...start.header, ...(disks !== undefined && { disks }) };
  const actions = recordActions(makeAnyWorld(start.header), start.journal, start.startEvent);
  const world = makeAnyWorld(header);
  const journal: InputJournalEntry[] = [];
  for (const { number, at, happening } of repeatActions(world, actions, order))
    if (happening.kind === 'input') journal.push({ event: number, at, input: happening.input });
  return { header, journal, startEvent: world.events };
}

function renameRecordNodes(order: NodeOrder, record: DiskRecord): DiskRecord {
  if (record.type === 'identity') return { ...record, node: renameNode(order, record.node) };
  if (record.type === 'term') return { ...record, votedFor: renameNode(order, record.votedFor) };
  return 'ballot' in record ? { ...record, ballot: { ...record.ballot, node: renameNode(order, record.ballot.node) } } : record;
}

/** Identifies a message in flight. Message IDs depend on the order of the nodes, so they differ in a renamed run. */
interface MessageAddress {
  readonly from: Address;
  readonly to: Address;
  readonly type: string;
  /** The position among the messages in flight with the same sender, receiver and type. */
  readonly index: number;
}

/** An input that is timed without event numbers, which differ in a renamed run. */
export interface RecordedAction {
  readonly at: Micros;
  /** The number of events that ran at the time `at`, between the previous action and this action. */
  readonly simultaneousEvents: number;
  /** Null for the last action, which marks the end of the recording. */
  readonly input: SimulationInput | null;
  readonly message: MessageAddress | null;
}

const listMessageIds = (world: AnyWorld, { from, to, type }: Omit<MessageAddress, 'index'>): readonly number[] =>
  world.flights().flatMap((flight) => (flight.from === from && flight.to === to && flight.message.type === type ? [flight.id] : []));

function addressOfMessage(world: AnyWorld, input: SimulationInput): MessageAddress | null {
  const flight = 'flight' in input ? world.flights().find(({ id }) => id === input.flight) : undefined;
  if (flight === undefined) return null;
  const link = { from: flight.from, to: flight.to, type: flight.message.type };
  return { ...link, index: listMessageIds(world, link).indexOf(flight.id) };
}

/** Advances `world` to `endEvent`, and returns the inputs on the way. `journal` starts at the world's next event. */
export function recordActions(world: AnyWorld, journal: readonly InputJournalEntry[], endEvent: EventNumber): readonly RecordedAction[] {
  const actions: RecordedAction[] = [];
  const replay = wrapAssertionFailures(replayJournal(world, journal, endEvent));
  let simultaneousEvents = 0;
  while (world.events < endEvent) {
    const { now, events } = world;
    const entry = journal[actions.length];
    const isInput = entry?.event === events;
    if (isInput) {
      const { at, input } = entry;
      actions.push({ at, simultaneousEvents: at === now ? simultaneousEvents : 0, input, message: addressOfMessage(world, input) });
    }
    if (replay.next().done === true) break;
    simultaneousEvents = isInput ? 0 : world.now === now ? simultaneousEvents + 1 : 1;
  }
  return [...actions, { at: world.now, simultaneousEvents, input: null, message: null }];
}

export const shiftActions = (actions: readonly RecordedAction[], shiftMicros: Micros): readonly RecordedAction[] =>
  actions.map((action) => ({ ...action, at: action.at + shiftMicros }));

/** Performs the actions on renamed nodes, and yields every event. Skips an action whose message is not in flight. */
export function* repeatActions(world: AnyWorld, actions: readonly RecordedAction[], order: NodeOrder): Generator<AnyEventRecord> {
  const lastEvent = world.events + 2 * MAX_RENAMED_EVENTS;
  for (const { at, simultaneousEvents, input, message } of actions) {
    while ((world.nextAt() ?? Infinity) < at) {
      if (world.events >= lastEvent) return;
      yield world.step()!;
    }
    for (let i = 0; i < simultaneousEvents && world.nextAt() === at; i++) yield world.step()!;
    if (input === null) return;
    if (message === null || !('flight' in input)) {
      const renamed = mapInputAddresses(input, (id) => renameNode(order, id));
      yield world.apply(renamed, at);
      continue;
    }
    const link = { from: renameNode(order, message.from), to: renameNode(order, message.to), type: message.type };
    const flight = listMessageIds(world, link)[message.index];
    if (flight !== undefined) yield world.apply({ ...input, flight }, at);
  }
}
