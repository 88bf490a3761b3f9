// Compares the states of the two sides at one stop. It reads the data that the boards draw, so a difference is something a viewer can see.
import { formatDuration, groupBy, sameJson, USER_CLIENT_ID, type NodeId, type Slot } from '../../base/index.ts';
import { formatEntry, ONE_VALUE_SLOT, sameEntry, spellOperation } from '../../consensus/index.ts';
import { listHarms } from '../harm/harm-tracker.ts';
import { isNotableDifference } from '../metrics/seed-statistics.ts';
import type { Moment } from '../history/moment.ts';
import { isSameLoss } from '../sim/cluster/standing-loss.ts';
import { messageContentOf, type AnyInFlightMessage } from '../sim/index.ts';
import type { Step } from '../view/board/step.ts';
import type { DiskCell } from '../view/disk-contents.ts';
import type { Frame, LogCellViewModel, NodeViewModel } from '../view/frame.ts';
import { isKnownChosen, spellOutCell } from '../view/labels.ts';
import { buildPictureFrame } from '../view/project-frame.ts';
import { buildLogFrame } from '../view/project-log.ts';
import { frameBuilderOf } from '../view/protocol-view.ts';
import { mapPair, type Pair } from './comparison.ts';
import {
  sortDifferences,
  type CommandDifference,
  type CommandState,
  type ComparedMessage,
  type Difference,
  type RecordState,
} from './difference.ts';
import type { UserCommand } from './side-replay.ts';

/** The number of slots whose cells are compared. */
const COMPARED_SLOTS = 32;

export interface SideState {
  readonly moment: Moment;
  readonly commands: readonly UserCommand[];
  readonly step: Step | null;
  /** The messages that the side has lost since the shared past. */
  readonly losses: readonly AnyInFlightMessage[];
  readonly isHalted: boolean;
  /** Set if a later step of the same event shows a harm. The board does not show that harm yet. */
  readonly isHarmAhead: boolean;
}

const differ = <T>([left, right]: Pair<T>): boolean => !sameJson(left, right);

/** Returns the differences, the most important first. */
export function findDifferences(states: Pair<SideState>): Difference[] {
  const moments = mapPair(states, ({ moment }) => moment);
  const viewport = chooseComparedSlots(moments);
  const frames = mapPair(moments, ({ world, checks }) => buildPictureFrame(world, buildLogFrame(world, viewport, checks), checks, {}));
  const inFlight = mapPair(frames, ({ flights }) => flights.filter(({ shape }) => shape !== 'heartbeat'));
  const candidates: Difference[] = [
    { kind: 'halted', sides: mapPair(states, ({ isHalted }) => isHalted) },
    ...compareHarms(states),
    ...compareCommands(states),
    ...compareChosen(frames),
    compareLosses(states),
    { kind: 'in-flight', sides: withoutSharedMessages(inFlight) },
    compareNetworks(frames),
    { kind: 'leader', sides: mapPair(frames, ({ leader }) => leader?.node ?? null) },
    ...compareNodes(frames, moments),
    { kind: 'replies', sides: mapPair(moments, countBackgroundReplies) },
  ];
  return sortDifferences(candidates.filter(({ sides }) => differ<unknown>(sides)));
}

const countBackgroundReplies = ({ world }: Moment): number =>
  world.sessions.reduce((sum, { client, acknowledged }) => sum + (client === USER_CLIENT_ID ? 0 : acknowledged), 0);

/** Returns the slots around the end of the shorter log, unless the chosen entries differ only before them. */
function chooseComparedSlots(moments: Pair<Moment>): { readonly firstSlot: Slot; readonly slots: number } {
  const ends = mapPair(moments, ({ world }) => frameBuilderOf(world).extent(world).last);
  const last = Math.min(Math.max(...ends), Math.min(...ends) + COMPARED_SLOTS / 4);
  const differsIn = (slot: Slot): boolean => {
    const [left, right] = [moments[0].checks.chosen(slot), moments[1].checks.chosen(slot)];
    if (left === undefined || right === undefined || sameEntry(left.entry, right.entry)) return false;
    return formatEntry(left.entry) !== formatEntry(right.entry);
  };
  let conflict = last;
  while (conflict > 0 && !differsIn(conflict)) conflict--;
  const end = ends[0] === ends[1] && conflict > 0 && conflict <= last - COMPARED_SLOTS ? conflict : last;
  return { firstSlot: Math.max(1, end - COMPARED_SLOTS + 1), slots: Math.max(1, Math.min(end, COMPARED_SLOTS)) };
}

/** Returns the latest harm of each kind that the other side has not done. */
function compareHarms(states: Pair<SideState>): Difference[] {
  const kinds = mapPair(states, ({ moment, isHarmAhead }) =>
    groupBy(
      listHarms(moment).filter(({ event }) => !isHarmAhead || event < moment.event - 1),
      ({ kind }) => kind,
    ),
  );
  return [...new Set([...kinds[0].keys(), ...kinds[1].keys()])].toReversed().flatMap((kind) => {
    const sides = mapPair(kinds, (harms) => harms.get(kind)?.at(-1) ?? null);
    return sides.includes(null) ? { kind: 'harm', sides } : [];
  });
}

/** Session IDs depend on the timing of a run, so the nth command with an operation is matched with the nth of the other side. */
function compareCommands(states: Pair<SideState>): Difference[] {
  const groups = mapPair(states, ({ commands }) => groupBy(commands, ({ operation }) => spellOperation(operation)));
  const matches = [...new Set([...groups[0].keys(), ...groups[1].keys()])].flatMap((key) => {
    const lists = mapPair(groups, (group) => group.get(key) ?? []);
    return Array.from({ length: Math.max(lists[0].length, lists[1].length) }, (_, i) => mapPair(lists, (list) => list[i] ?? null));
  });
  const firstOf = (match: Pair<UserCommand | null>): UserCommand => match[0] ?? match[1]!;
  return matches
    .toSorted((a, b) => firstOf(b).since - firstOf(a).since)
    .flatMap((match) => {
      const sides = mapPair(match, (command, side) => command && toCommandState(command, states[side].moment));
      const kind = classifyCommandDifference(sides);
      return kind === null ? [] : { kind, operation: firstOf(match).operation, sides };
    });
}

const toCommandState = ({ since, reply, session, sequence }: UserCommand, { world }: Moment): CommandState => ({
  session,
  sequence,
  since,
  retries: reply?.retries ?? world.session(session)!.attempt - 1,
  reply: reply && { result: reply.result, micros: reply.micros },
});

function classifyCommandDifference([left, right]: Pair<CommandState | null>): CommandDifference['kind'] | null {
  if (left === null || right === null) return 'progress';
  if (left.reply === null || right.reply === null) return left.reply === right.reply && left.retries === right.retries ? null : 'progress';
  const replies = [left.reply, right.reply] as const;
  if (differ(mapPair(replies, ({ result }) => [result.value, result.ok]))) return 'result';
  const latencies = mapPair(replies, ({ micros }) => micros);
  if (left.retries !== right.retries || isNotableDifference(latencies)) return 'delay';
  return differ(mapPair(latencies, (micros) => formatDuration(micros))) ? 'latency' : null;
}

/** Returns a cell's entry, null if it is empty, or undefined if a checkpoint has replaced it. */
const entryOf = (cell: LogCellViewModel): string | null | undefined =>
  cell.state === 'folded' ? undefined : cell.noop ? 'a no-op' : cell.text === '' ? null : spellOutCell(cell);

/**
 * A Raft leader starts with a no-op, which moves all later entries. Logs of different protocols are therefore compared by the entries that
 * they have, if they are complete, and not slot by slot.
 */
const ignoresSlots = (frames: Pair<Frame>): boolean =>
  frames[0].config.protocol !== frames[1].config.protocol &&
  frames.every(({ log }) => log.first === 1 && log.last <= log.count && log.rows.every(({ disk }) => disk.checkpoint === null));

/** Returns the entries of a row on both sides. If slots are ignored, only the entries that the other side lacks remain. */
function listEntries(rows: Pair<readonly LogCellViewModel[]>, frames: Pair<Frame>): Pair<ReturnType<typeof entryOf>[]> {
  if (!ignoresSlots(frames)) return mapPair(rows, (cells) => cells.map(entryOf));
  const count = (cells: readonly LogCellViewModel[], { text }: LogCellViewModel): number =>
    cells.filter((cell) => cell.text === text).length;
  return mapPair(rows, (cells, side) =>
    cells.map((cell, i) => (!cell.noop && count(cells.slice(0, i + 1), cell) > count(rows[1 - side]!, cell) ? entryOf(cell) : null)),
  );
}

function compareChosen(frames: Pair<Frame>): Difference[] {
  if (frames.every(({ chosenValues }) => chosenValues !== undefined))
    return [
      { kind: 'chosen', slot: ONE_VALUE_SLOT, sides: mapPair(frames, ({ chosenValues }) => chosenValues!.map(({ value }) => value)) },
    ];
  const rows = listEntries(
    mapPair(frames, ({ log }) => log.truth),
    frames,
  );
  const chosen = rows[0].flatMap((_, column): Difference | [] => {
    const entries = mapPair(rows, (row) => row[column]);
    if (entries.includes(undefined)) return [];
    return { kind: 'chosen', slot: frames[0].log.first + column, sides: mapPair(entries, (entry) => (entry ? [entry] : [])) };
  });
  const noOps = mapPair(frames, ({ log }) => log.truth.flatMap(({ noop }, column) => (noop ? log.first + column : [])));
  return ignoresSlots(frames) && noOps[0].length !== noOps[1].length ? [...chosen, { kind: 'no-ops', sides: noOps }] : chosen;
}

/** Removes the messages that both sides have. Their IDs and times need not agree. */
function withoutSharedMessages(lists: Pair<readonly ComparedMessage[]>): Pair<ComparedMessage[]> {
  const keyOf = ({ from, to, content }: ComparedMessage): string => JSON.stringify([from, to, content]);
  const groups = mapPair(lists, (list) => groupBy(list, keyOf));
  return mapPair(groups, (group, side) =>
    [...group]
      .flatMap(([key, messages]) => messages.slice(groups[1 - side]!.get(key)?.length ?? 0))
      .map(({ id, from, to, content }) => ({ id, from, to, content })),
  );
}

/** A loss counts at the step that shows it, unless the other side has lost the same message by then. */
function compareLosses(states: Pair<SideState>): Difference {
  const shown = mapPair(states, ({ step }) => step?.messages ?? []);
  const isOnShownLink = ({ from, to }: AnyInFlightMessage): boolean => shown.flat().some((each) => each.from === from && each.to === to);
  const lost = mapPair(states, ({ losses }) =>
    losses.filter(isOnShownLink).map(({ id, from, to, message }) => ({ id, from, to, content: messageContentOf(message) })),
  );
  const sides = mapPair(withoutSharedMessages(lost), (messages, side) =>
    messages.filter(({ id }) => shown[side].some((each) => each.id === id)),
  );
  return { kind: 'lost', sides };
}

function compareNetworks(frames: Pair<Frame>): Difference {
  // In a larger cluster, the same partition cuts more links.
  const size = Math.min(...frames.map(({ nodes }) => nodes.length));
  const isShown = (address: number): boolean => address <= size || address === USER_CLIENT_ID;
  const sides = mapPair(frames, ({ cuts, standingLosses }, side) => {
    const other = frames[1 - side]!;
    return {
      cuts: cuts.filter((cut) => cut.every(isShown) && !other.cuts.some(([from, to]) => from === cut[0] && to === cut[1])),
      losses: standingLosses.filter((loss) => !other.standingLosses.some((each) => isSameLoss(each, loss))),
    };
  });
  return { kind: 'network', sides };
}

function compareNodes(frames: Pair<Frame>, moments: Pair<Moment>): Difference[] {
  const sizes = mapPair(frames, ({ nodes }) => nodes.length);
  const size = Math.min(...sizes);
  return [
    { kind: 'size', sides: sizes },
    ...(differ(sizes) ? [] : [{ kind: 'members', sides: mapPair(frames, ({ members }) => members) } as const]),
    ...frames[0].nodes.slice(0, size).flatMap(({ id: node }): Difference[] => {
      const nodes = mapPair(frames, (frame) => frame.nodes[node - 1]!);
      const statuses = mapPair(nodes, ({ status }) => status);
      const hasMemory = statuses.every((status) => status === 'up' || status === 'paused');
      return [
        { kind: 'status', node, sides: statuses },
        ...compareDisks(frames, node, hasMemory),
        ...(hasMemory ? compareMemory(nodes, frames, moments) : []),
      ];
    }),
  ];
}

function compareMemory(nodes: Pair<NodeViewModel>, frames: Pair<Frame>, moments: Pair<Moment>): Difference[] {
  const node = nodes[0].id;
  const leads = mapPair(frames, ({ leader }) => leader?.node === node);
  const contents = mapPair(
    moments,
    ({ world }) =>
      new Map(
        world
          .node(node)
          .node.machine.contents()
          .map(([key, value]) => [key, value]),
      ),
  );
  const valuesOf = (key: string): Pair<string | null> => mapPair(contents, (values) => values.get(key) ?? null);
  const key = frames[0].config.oneValue ? undefined : [...contents[0].keys(), ...contents[1].keys()].find((each) => differ(valuesOf(each)));
  return [
    ...(leads.includes(true) ? [] : [{ kind: 'role', node, sides: mapPair(nodes, ({ role }) => role) } as const]),
    { kind: 'decision', node, sides: mapPair(nodes, ({ oneValue }) => oneValue?.decision ?? null) },
    ...(key === undefined ? [] : [{ kind: 'value', node, key, sides: valuesOf(key) } as const]),
  ];
}

const recordStateOf = (cell: DiskCell): RecordState => (cell.isDamaged ? 'damaged' : cell.isUnsynced ? 'unsynced' : 'synced');

function compareDisks(frames: Pair<Frame>, node: NodeId, hasMemory: boolean): Difference[] {
  const disks = mapPair(frames, ({ log }) => log.rows[node - 1]!.disk);
  // A ballot cannot be compared with a term.
  const comparesBallots = frames[0].config.protocol === frames[1].config.protocol;
  const promises = mapPair(disks, (disk) => (disk.unsyncedPromise ?? disk.syncedPromise)?.ballot.text ?? null);
  const rows = listEntries(
    mapPair(disks, ({ cells }) => cells),
    frames,
  );
  const cellDifferences = disks[0].cells.flatMap((_, column): Difference[] => {
    const cells = mapPair(disks, (disk) => disk.cells[column]!);
    const slot = frames[0].log.first + column;
    const [entry, other] = mapPair(rows, (row) => row[column]);
    if (entry === undefined || other === undefined) return [];
    if (entry === null || entry !== other) return [{ kind: 'entry', node, slot, sides: [entry, other] }];
    const [left, right] = mapPair(cells, ({ ballot }) => ballot?.text);
    return [
      { kind: 'entry-record', node, slot, entry, sides: mapPair(cells, recordStateOf) },
      ...(hasMemory ? [{ kind: 'entry-known', node, slot, entry, sides: mapPair(cells, isKnownChosen) } as const] : []),
      ...(comparesBallots && left && right ? [{ kind: 'entry-ballot', node, slot, entry, sides: [left, right] } as const] : []),
    ];
  });
  return [
    ...cellDifferences,
    { kind: 'checkpoint', node, sides: mapPair(disks, ({ checkpoint }) => checkpoint?.index ?? 0) },
    ...(comparesBallots ? [{ kind: 'promise', node, sides: promises } as const] : []),
  ];
}
