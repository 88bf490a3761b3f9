// Compares the states of the two sides at one stop. It reads the data that the boards draw, so a difference is something a viewer can see.
import { formatDuration, groupBy, sameJson, USER_CLIENT_ID, type NodeId, type Slot } from '../../base/index.ts';
import { formatEntry, ONE_VALUE_SLOT, sameEntry, spellOperation } from '../../consensus/index.ts';
import type { Moment } from '../history/moment.ts';
import { isSameLoss } from '../sim/cluster/standing-loss.ts';
import { messageContentOf } from '../sim/index.ts';
import type { DiskCell } from '../view/disk-contents.ts';
import type { Frame, LogCellViewModel, NodeViewModel } from '../view/frame.ts';
import { isKnownChosen, spellOutCell } from '../view/labels.ts';
import { buildPictureFrame } from '../view/project-frame.ts';
import { buildLogFrame } from '../view/project-log.ts';
import { frameBuilderOf } from '../view/protocol-view.ts';
import { mapPair, type Pair } from './comparison.ts';
import { sortDifferences, type CommandState, type ComparedMessage, type Difference, type EntryState } from './difference.ts';
import type { LostMessage, UserCommand } from './side-replay.ts';

/** The number of slots whose cells are compared. */
const COMPARED_SLOTS = 32;

export interface SideState {
  readonly moment: Moment;
  readonly commands: readonly UserCommand[];
  /** The messages that the side has lost since the previous stop. */
  readonly losses: readonly LostMessage[];
  readonly isHalted: boolean;
}

const differ = <T>([left, right]: Pair<T>): boolean => !sameJson(left, right);

/** Returns the differences, the most important first. */
export function findDifferences(states: Pair<SideState>): Difference[] {
  const moments = mapPair(states, ({ moment }) => moment);
  const viewport = chooseComparedSlots(moments);
  const frames = mapPair(moments, ({ world, checks }) => buildPictureFrame(world, buildLogFrame(world, viewport, checks), checks, {}));
  const lost = mapPair(states, ({ losses }) =>
    losses.map(({ flight: { id, from, to, message } }) => ({ id, from, to, content: messageContentOf(message) })),
  );
  const inFlight = mapPair(frames, ({ flights }) => flights.filter(({ shape }) => shape !== 'heartbeat'));
  const candidates: Difference[] = [
    { kind: 'halted', sides: mapPair(states, ({ isHalted }) => isHalted) },
    ...compareCommands(states),
    ...compareChosen(frames),
    { kind: 'lost', sides: withoutSharedMessages(lost) },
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

const toCommandState = ({ since, reply, session }: UserCommand, { world }: Moment): CommandState => ({
  since,
  retries: reply?.retries ?? world.session(session)!.attempt - 1,
  reply: reply && { result: reply.result, micros: reply.micros },
});

function classifyCommandDifference([left, right]: Pair<CommandState | null>): 'result' | 'progress' | 'latency' | null {
  if (left === null || right === null) return 'progress';
  if (left.reply === null || right.reply === null) return left.reply === right.reply && left.retries === right.retries ? null : 'progress';
  const replies = [left.reply, right.reply] as const;
  if (differ(mapPair(replies, ({ result }) => [result.value, result.ok]))) return 'result';
  return left.retries !== right.retries || differ(mapPair(replies, ({ micros }) => formatDuration(micros))) ? 'latency' : null;
}

/** Returns a cell's entry, null if it is empty, or undefined if a checkpoint has replaced it. */
const entryOf = (cell: LogCellViewModel): string | null | undefined =>
  cell.state === 'folded' ? undefined : cell.text === '' ? null : spellOutCell(cell);

function compareChosen(frames: Pair<Frame>): Difference[] {
  if (frames.every(({ chosenValues }) => chosenValues !== undefined))
    return [
      { kind: 'chosen', slot: ONE_VALUE_SLOT, sides: mapPair(frames, ({ chosenValues }) => chosenValues!.map(({ value }) => value)) },
    ];
  return frames[0].log.truth.flatMap((_, column): Difference | [] => {
    const entries = mapPair(frames, ({ log }) => entryOf(log.truth[column]!));
    if (entries.includes(undefined)) return [];
    return { kind: 'chosen', slot: frames[0].log.first + column, sides: mapPair(entries, (entry) => (entry ? [entry] : [])) };
  });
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
  const size = Math.min(...frames.map(({ nodes }) => nodes.length));
  const ids = Array.from({ length: Math.max(...frames.map(({ nodes }) => nodes.length)) }, (_, i) => i + 1);
  return [
    { kind: 'members', sides: mapPair(frames, ({ members }) => members.filter((node) => node <= size)) },
    ...ids.flatMap((node): Difference[] => {
      const [left, right] = mapPair(frames, ({ nodes }) => nodes[node - 1]);
      const status: Difference = { kind: 'status', node, sides: [left?.status ?? 'absent', right?.status ?? 'absent'] };
      if (left === undefined || right === undefined) return [status];
      const isRunning = [left, right].every((each) => each.status === 'up' || each.status === 'paused');
      return [status, ...compareDisks(frames, node), ...(isRunning ? compareMemory([left, right], frames, moments) : [])];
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

const stateOf = (cell: DiskCell): EntryState =>
  cell.isDamaged ? 'damaged' : cell.isUnsynced ? 'unsynced' : isKnownChosen(cell) ? 'chosen' : 'synced';

function compareDisks(frames: Pair<Frame>, node: NodeId): Difference[] {
  const disks = mapPair(frames, ({ log }) => log.rows[node - 1]!.disk);
  // A ballot cannot be compared with a term.
  const comparesBallots = frames[0].config.protocol === frames[1].config.protocol;
  const promises = mapPair(disks, (disk) => (disk.unsyncedPromise ?? disk.syncedPromise)?.ballot.text ?? null);
  const cellDifferences = disks[0].cells.flatMap((_, column): Difference | [] => {
    const cells = mapPair(disks, (disk) => disk.cells[column]!);
    const slot = frames[0].log.first + column;
    const [entry, other] = mapPair(cells, entryOf);
    if (entry === undefined || other === undefined) return [];
    if (entry === null || entry !== other) return { kind: 'entry', node, slot, sides: [entry, other] };
    const states = mapPair(cells, stateOf);
    if (differ(states)) return { kind: 'entry-state', node, slot, entry, sides: states };
    const [left, right] = mapPair(cells, ({ ballot }) => ballot?.text);
    return comparesBallots && left && right ? { kind: 'entry-ballot', node, slot, entry, sides: [left, right] } : [];
  });
  return [
    ...cellDifferences,
    { kind: 'checkpoint', node, sides: mapPair(disks, ({ checkpoint }) => checkpoint?.index ?? 0) },
    ...(comparesBallots ? [{ kind: 'promise', node, sides: promises } as const] : []),
  ];
}
