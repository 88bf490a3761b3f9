// The layout of Paxos for one value. Separate proposers and the acceptors form two columns, and each acceptor's row of the table is beside
// it. If the acceptors propose, or the columns have no room, the nodes form a ring and the table names them.
import { nodeName, type NodeId } from '../../../base/index.ts';
import { nodesWithRole, type OneValueCluster } from '../../../consensus/index.ts';
import type { BoardArea } from '../board/board-scene.ts';
import { listNormalizedRingPositions, meanPoint, OFFSCREEN_CLIENTS_BOX, type ClusterLayout } from '../board/cluster-layout.ts';
import type { CenteredBox } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { Frame } from '../frame.ts';

export type TableColumn = 'name' | 'promise' | 'vote' | 'status';

export interface TableLayout extends Pick<ClusterLayout, 'fontSize' | 'minFontSize'> {
  readonly headingY: number;
  readonly rows: ReadonlyMap<NodeId, CenteredBox>;
  /** A column that is left out has no width. */
  readonly columns: Readonly<Record<TableColumn, Pick<CenteredBox, 'x' | 'w'>>>;
  /** The place of the chosen values. */
  readonly footer: CenteredBox;
}

export interface OneValueLayout {
  readonly cluster: ClusterLayout;
  readonly table: TableLayout;
  readonly headings: readonly (CenteredBox & { readonly title: string })[];
  /** The room for the notes of each proposer and learner. Empty for a ring, whose notes find their own places. */
  readonly notes: ReadonlyMap<NodeId, CenteredBox>;
}

/** Sizes in multiples of the text size. */
export const NOTE_PITCH = 1.3;
const HEADING_HEIGHT = 1.7;
const FOOTER_HEIGHT = 2.3;
const ROW_HEIGHT = { min: 1.5, max: 4.2 } as const;
const WIDTH = { min: 31, withStatus: 40, ringBeside: 44, full: 51, roomy: 56, max: 62, minChannel: 7, maxTable: 32 } as const;
const COLUMN_WIDTHS = { full: { promise: 4.8, vote: 6, status: 6.2 }, compact: { promise: 4.4, vote: 5.4, status: 5.2 } } as const;
const NOTE_WIDTH = { full: 8.6, compact: 7.2 } as const;
const NOTE_LINES = { proposer: 3, learner: 1 } as const;
const MAX_TEXT_GROWTH = 1.25;

type TextSizes = Pick<ClusterLayout, 'fontSize' | 'smallFontSize' | 'minFontSize'>;

/** `lines` is the height that the area must hold, in multiples of the text size. */
function chooseTextSizes(area: BoardArea, lines: number): TextSizes {
  const preferred = Math.max(area.fontSize, Math.min(area.fontSize * MAX_TEXT_GROWTH, area.width / WIDTH.roomy, area.height / 25));
  const fontSize = Math.max(area.minFontSize ?? 0, Math.min(preferred, area.width / WIDTH.min, area.height / lines));
  const minFontSize = area.minFontSize ?? fontSize * 0.82;
  return { fontSize, minFontSize, smallFontSize: Math.max(minFontSize, fontSize * 0.94) };
}

const tableLines = (rows: number, rowHeight: number = ROW_HEIGHT.min): number => HEADING_HEIGHT + FOOTER_HEIGHT + rows * rowHeight;

const widestName = (nodes: readonly NodeId[], size: number): number =>
  Math.max(0, ...nodes.map((id) => estimateTextWidth(nodeName(id), size))) * BOLD_WIDTH_FACTOR;

const boxAt = (left: number, top: number, w: number, h: number): CenteredBox => ({ x: left + w / 2, y: top + h / 2, w, h });

/** The columns share the width of `box` in proportion to `weights`. */
function layOutTable(
  { fontSize, minFontSize }: TextSizes,
  box: CenteredBox,
  nodes: readonly NodeId[],
  weights: Record<TableColumn, number>,
): TableLayout {
  const [left, top] = [box.x - box.w / 2, box.y - box.h / 2];
  const pitch = (box.h - fontSize * tableLines(0)) / nodes.length;
  const h = Math.min(pitch * 0.92, fontSize * ROW_HEIGHT.max);
  const rowsTop = top + fontSize * HEADING_HEIGHT;
  const { name, promise, vote, status } = weights;
  const unit = box.w / (name + promise + vote + status);
  const column = (before: number, weight: number) => ({ x: left + (before + weight / 2) * unit, w: weight * unit });
  return {
    fontSize,
    minFontSize,
    headingY: rowsTop + (pitch - h) / 2 - (fontSize * HEADING_HEIGHT) / 2,
    rows: new Map(nodes.map((id, i) => [id, { ...box, y: rowsTop + (i + 0.5) * pitch, h }])),
    columns: {
      name: column(0, name),
      promise: column(name, promise),
      vote: column(name + promise, vote),
      status: column(name + promise + vote, status),
    },
    footer: boxAt(left, top + box.h - fontSize * (FOOTER_HEIGHT - 0.2), box.w, fontSize * (FOOTER_HEIGHT - 0.5)),
  };
}

/** Returns a table with a column of names, in the middle of `room`. */
function layOutNamedTable(sizes: TextSizes, room: CenteredBox, nodes: readonly NodeId[]): TableLayout {
  const { fontSize, minFontSize } = sizes;
  const box = {
    ...room,
    w: Math.min(room.w, fontSize * WIDTH.maxTable),
    h: Math.min(room.h, fontSize * tableLines(nodes.length, ROW_HEIGHT.max)),
  };
  const name = widestName(nodes, minFontSize) + fontSize * 1.4;
  const rest = box.w - name;
  return layOutTable(sizes, box, nodes, { name, promise: rest * 0.29, vote: rest * 0.35, status: rest * 0.36 });
}

export function layOutTableAlone(area: BoardArea, { config }: Frame): TableLayout {
  return layOutNamedTable(
    chooseTextSizes(area, tableLines(config.nodes)),
    boxAt(0, 0, area.width, area.height),
    nodesWithRole(config, 'acceptor'),
  );
}

/** Returns null if the area is too small. A narrow table has no status column, which an acceptor that proposes needs. */
function layOutColumns(area: BoardArea, config: OneValueCluster, needsStatus: boolean): OneValueLayout | null {
  const { width, height } = area;
  const sizes = chooseTextSizes(area, Math.max(tableLines(config.nodes, 1.9), 18));
  const { fontSize, minFontSize } = sizes;
  const isCompact = width < fontSize * WIDTH.full;
  const density = isCompact ? 'compact' : 'full';
  const acceptors = nodesWithRole(config, 'acceptor');
  const groups = (['proposer', 'learner'] as const)
    .map((role) => ({ role, ids: nodesWithRole(config, role) }))
    .filter(({ ids }) => ids.length > 0);
  const others = groups.flatMap(({ ids }) => ids);
  const bodyHeight = height - fontSize * tableLines(0);
  const radius = Math.min(
    fontSize * (isCompact ? 1.4 : 2.3),
    (bodyHeight / Math.max(acceptors.length, others.length + groups.length - 1)) * 0.44,
  );
  const nodeWidth = (ids: readonly NodeId[]): number => Math.max(2 * radius, widestName(ids, minFontSize));

  const margin = Math.max(0, (width - fontSize * WIDTH.max) / 2);
  const noteWidth = fontSize * NOTE_WIDTH[density];
  const { promise, vote } = COLUMN_WIDTHS[density];
  const status = width < fontSize * WIDTH.withStatus ? 0 : COLUMN_WIDTHS[density].status;
  const tableWidth = fontSize * (promise + vote + status);
  const tableLeft = width - margin - tableWidth;
  const channelLeft = margin + (isCompact ? Math.max(noteWidth, nodeWidth(others)) : noteWidth + fontSize * 0.6 + nodeWidth(others));
  const channelRight = tableLeft - fontSize * 0.6 - nodeWidth(acceptors);
  const heightOf = (lines: number): number =>
    isCompact ? 2 * radius + fontSize * (NOTE_PITCH * lines + 0.3) : Math.max(2.1 * radius, fontSize * NOTE_PITCH * lines);
  const needed = groups.reduce((sum, { role, ids }) => sum + fontSize * HEADING_HEIGHT + ids.length * heightOf(NOTE_LINES[role]), 0);
  if (needed > height || channelRight - channelLeft < fontSize * WIDTH.minChannel || (status === 0 && needsStatus)) return null;

  const table = layOutTable(sizes, boxAt(tableLeft, 0, tableWidth, height), acceptors, { name: 0, promise, vote, status });
  const nodes = new Map([...table.rows].map(([id, { y }]) => [id, boxAt(channelRight, y - radius, nodeWidth(acceptors), 2 * radius)]));
  const heading = (title: string, x: number, top: number) => ({
    title,
    ...boxAt(x - fontSize * 3, top, fontSize * 6, fontSize * HEADING_HEIGHT),
  });
  const headings = [heading('Acceptors', Math.min(nodes.get(1)!.x, tableLeft - fontSize * 3), 0)];
  const notes = new Map<NodeId, CenteredBox>();
  const x = isCompact ? (margin + channelLeft) / 2 : channelLeft - nodeWidth(others) / 2;
  const spare = Math.max(0, height - fontSize * FOOTER_HEIGHT - needed) / others.length;
  let top = 0;
  for (const { role, ids } of groups) {
    headings.push(heading(role === 'proposer' ? 'Proposers' : 'Learners', x, top));
    top += fontSize * HEADING_HEIGHT;
    const [h, notesHeight] = [heightOf(NOTE_LINES[role]), fontSize * NOTE_PITCH * NOTE_LINES[role]];
    // The replies that a proposer awaits get a line of their own if there is room.
    const extraLine = spare >= fontSize * NOTE_PITCH ? fontSize * NOTE_PITCH : 0;
    for (const id of ids) {
      const y = top + Math.min(spare / 2, spare - extraLine) + (isCompact ? radius : h / 2);
      nodes.set(id, { x, y, w: nodeWidth(others), h: 2 * radius });
      notes.set(id, boxAt(margin, isCompact ? y + radius + fontSize * 0.25 : y - notesHeight / 2, noteWidth, notesHeight + extraLine));
      top += h + spare;
    }
  }
  const messageArea = boxAt(channelLeft, fontSize * HEADING_HEIGHT, channelRight - channelLeft, bodyHeight);
  const footerLeft = isCompact ? channelLeft : channelRight;
  const footer = { ...table.footer, x: (footerLeft + width - margin) / 2, w: width - margin - footerLeft };
  const cluster = { ...sizes, width, height, isCompact, center: messageArea, radius, nodes, clients: OFFSCREEN_CLIENTS_BOX, messageArea };
  return { cluster, table: { ...table, footer }, headings, notes };
}

function layOutRing(sizes: TextSizes, width: number, height: number, ids: readonly NodeId[]): ClusterLayout {
  const { fontSize, minFontSize } = sizes;
  const radius = Math.min(fontSize * 2.3, Math.min(width, height * 1.2) / (8 + Math.max(3, ids.length)));
  const w = Math.max(2 * radius, widestName(ids, minFontSize));
  // The margins hold the notes.
  const side = Math.max(w / 2 + fontSize * 0.8, (width - height * 1.9) / 2);
  const top = Math.max(
    radius + fontSize * (height >= fontSize * 22 ? 3.2 : height >= fontSize * 16 ? 1.7 : 0.4),
    (height - width * 0.9) / 2,
  );
  const boxes = listNormalizedRingPositions(ids.length).map(({ x, y }) => ({
    x: side + x * (width - 2 * side),
    y: top + y * (height - 2 * top),
    w,
    h: 2 * radius,
  }));
  const nodes = new Map(boxes.map((box, i) => [ids[i]!, box]));
  return {
    ...sizes,
    width,
    height,
    isCompact: width < fontSize * 28 || height < fontSize * 20,
    center: meanPoint(boxes),
    radius,
    nodes,
    clients: OFFSCREEN_CLIENTS_BOX,
  };
}

function layOutRingAndTable(area: BoardArea, { config, nodes }: Frame): OneValueLayout {
  const { width, height } = area;
  const acceptors = nodesWithRole(config, 'acceptor');
  const ids = nodes.map(({ id }) => id);
  const isBeside = width > height * 1.35 && width >= (area.minFontSize ?? area.fontSize) * WIDTH.min;
  const lines = tableLines(acceptors.length);
  const sizes = chooseTextSizes(
    isBeside ? { ...area, fontSize: Math.min(area.fontSize, width / WIDTH.ringBeside) } : area,
    isBeside ? lines : lines + 14,
  );
  const { fontSize } = sizes;
  const tableWidth = Math.min(width / 2, fontSize * 18.5 + widestName(acceptors, sizes.minFontSize));
  const tableHeight = Math.max(fontSize * lines, Math.min(height * 0.4, fontSize * tableLines(acceptors.length, 3)));
  const room = isBeside ? boxAt(width - tableWidth, 0, tableWidth, height) : boxAt(0, height - tableHeight, width, tableHeight);
  const cluster = isBeside
    ? layOutRing(sizes, width - tableWidth - fontSize, height, ids)
    : layOutRing(sizes, width, height - tableHeight, ids);
  return { cluster, table: layOutNamedTable(sizes, room, acceptors), headings: [], notes: new Map() };
}

/** An animation asks for the same layout on every frame, and the tracks are cached with it. */
const recentLayouts = new Map<string, OneValueLayout>();
const MAX_RECENT_LAYOUTS = 8;

export function layOutOneValue(area: BoardArea, frame: Frame): OneValueLayout {
  const { config, nodes } = frame;
  const needsStatus = nodes.some((node) => node.oneValue?.role === 'acceptor' && node.oneValue.wanted !== null);
  const key = JSON.stringify([area, needsStatus, nodes.map((node) => [node.oneValue?.role, widestName([node.id], 1)])]);
  if (!recentLayouts.has(key)) {
    if (recentLayouts.size >= MAX_RECENT_LAYOUTS) recentLayouts.clear();
    const columns = config.proposers > 0 ? layOutColumns(area, config, needsStatus) : null;
    recentLayouts.set(key, columns ?? layOutRingAndTable(area, frame));
  }
  return recentLayouts.get(key)!;
}
