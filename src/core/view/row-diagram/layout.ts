// Places the lanes of the space-time diagram, measures its rows, and selects those that fit a height.
import { isClient, nodeName, USER_CLIENT_ID, type Address } from '../../../base/index.ts';
import { nodesWithRole } from '../../../consensus/index.ts';
import { modeOf } from '../../sim/protocol/protocol-catalog.ts';
import type { BoardArea, BoardScene } from '../board/board-scene.ts';
import type { StepMessage } from '../board/step.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, wrapToWidth } from '../drawing/text-width.ts';
import type { DiagramRow } from './model.ts';
import { groupBroadcasts, isSameBroadcast } from './row-order.ts';
import { labelDiagramRow, listDiagramRows } from './rows.ts';

/** Sizes in multiples of the text size. An arrow that repeats the label of the one above it needs no room for text. */
export const ROW_HEIGHT = { labeled: 1.7, repeated: 0.65 } as const;
export const LINE_HEIGHT = 1.3;
const MAX_LANE_PITCH = 16;
const MAX_LABEL_LINES = 4;

/** The rows from `first` to `end - 1`. */
export interface RowRange {
  readonly first: number;
  readonly end: number;
  /** Whether a note above the rows says that earlier events are missing. */
  readonly isCut: boolean;
}

/** All clients share one lane. */
export const laneOf = (address: Address): Address => (isClient(address) ? USER_CLIENT_ID : address);

/** A label is at the requester's end, which all arrows of a broadcast and all replies to it share. */
export const requesterOf = ({ isReply, from, to }: StepMessage): Address => (isReply ? to : from);

/** Returns the name of each lane, from left to right. */
function nameLanes({ frame: { config, nodes }, isPrinted }: BoardScene, rows: readonly DiagramRow[]): ReadonlyMap<Address, string> {
  const nameNode = (id: Address): [Address, string] => [id, nodeName(id)];
  if (modeOf(config).board === 'roles') {
    // The proposers are on both sides of the acceptors, so that rivals' arrows come from opposite directions.
    const proposers = nodesWithRole(config, 'proposer');
    const order = proposers.toSpliced(Math.ceil(proposers.length / 2), 0, ...nodesWithRole(config, 'acceptor'));
    return new Map([...order, ...nodesWithRole(config, 'learner')].map(nameNode));
  }
  const names = nodes.map(({ id }) => nameNode(id));
  const clients = new Set(rows.flatMap((row) => (row.kind === 'message' ? [row.message.from, row.message.to].filter(isClient) : [])));
  // The board keeps an unused lane for the clients, so that the first request does not move the other lanes.
  if (isPrinted === true && clients.size === 0) return new Map(names);
  return new Map([[USER_CLIENT_ID, config.clients > 0 || clients.size > 1 ? 'clients' : 'client'], ...names]);
}

export class RowLayout {
  readonly scene: BoardScene;
  readonly rows: readonly DiagramRow[];
  readonly width: number;
  readonly fontSize: number;
  readonly minFontSize: number;
  readonly names: ReadonlyMap<Address, string>;
  /** The horizontal position of each lane, from left to right. */
  readonly lanes: ReadonlyMap<Address, number>;
  /** Long names alternate between several lines. */
  readonly nameLines: number;
  /** The wrapped labels by row index. The board draws on every animation frame, and needs only the last few. */
  private readonly labels = new Map<number, readonly string[]>();

  constructor(scene: BoardScene, area: Omit<BoardArea, 'height'>) {
    const { width } = area;
    const fontSize = Math.max(area.minFontSize ?? 0, Math.min(area.fontSize * 0.92, width / 33));
    this.scene = scene;
    // On the board, the last row must stay the latest event.
    this.rows = scene.isPrinted === true ? groupBroadcasts(listDiagramRows(scene)) : listDiagramRows(scene);
    this.width = width;
    this.fontSize = fontSize;
    this.minFontSize = area.minFontSize ?? fontSize * 0.85;
    this.names = nameLanes(scene, this.rows);
    const gaps = this.names.size - 1;
    const nameWidth =
      Math.max(...[...this.names.values()].map((name) => estimateTextWidth(name, fontSize))) * BOLD_WIDTH_FACTOR + fontSize * 0.8;
    const pitch = Math.min(fontSize * MAX_LANE_PITCH, (width - Math.max(nameWidth, fontSize * 2)) / Math.max(1, gaps));
    this.lanes = new Map([...this.names.keys()].map((id, i) => [id, width / 2 + (i - gaps / 2) * pitch]));
    this.nameLines = Math.ceil(nameWidth / pitch);
  }

  get allRows(): RowRange {
    return { first: 0, end: this.rows.length, isCut: this.scene.frame.board?.history?.isComplete === false };
  }

  /** Returns the height above the first row. */
  headerHeight(isCut: boolean): number {
    return this.fontSize * (LINE_HEIGHT * (this.nameLines + (isCut ? 1 : 0)) + 0.5);
  }

  /** Returns the lines of a row's label, or none if it repeats the arrow above. `first` is the first row that is drawn. */
  linesOf(index: number, first: number): readonly string[] {
    const [row, above, lines] = [this.rows[index]!, this.rows[index - 1], this.wrapLabel(index)];
    if (index === first || row.kind !== 'message') return lines;
    if (above?.kind !== 'message') {
      const arrow = this.rows.slice(first, index).findLast((other) => other.kind === 'message');
      return this.scene.isPrinted === true && arrow !== undefined && isSameBroadcast(row, arrow) ? [] : lines;
    }
    const isRepeated = requesterOf(row.message) === requesterOf(above.message) && lines.join() === this.wrapLabel(index - 1).join();
    return isRepeated ? [] : lines;
  }

  rowHeight(index: number, first: number): number {
    const { length } = this.linesOf(index, first);
    return this.fontSize * (length === 0 ? ROW_HEIGHT.repeated : ROW_HEIGHT.labeled + (length - 1) * LINE_HEIGHT);
  }

  /** Returns as many of the latest rows as fit. */
  fitLatest(height: number): RowRange {
    const { end, isCut } = this.allRows;
    let fitting = { first: end, end, isCut: isCut || end > 0 };
    let heightBelow = 0;
    for (let first = end - 1; first >= 0 && heightBelow < height; first--) {
      const range = { first, end, isCut: isCut || first > 0 };
      if (this.headerHeight(range.isCut) + this.rowHeight(first, first) + heightBelow <= height) fitting = range;
      heightBelow += this.rowHeight(first, 0);
    }
    return fitting;
  }

  /** Divides all rows into pages of at most `height`. There is at least one page. */
  paginate(height: number): RowRange[] {
    const pages: RowRange[] = [];
    let page = this.allRows;
    let used = this.headerHeight(page.isCut);
    for (let i = 0; i < this.rows.length; i++) {
      if (i > page.first && used + this.rowHeight(i, page.first) > height) {
        pages.push({ ...page, end: i });
        page = { ...page, first: i, isCut: false };
        used = this.headerHeight(false);
      }
      used += this.rowHeight(i, page.first);
    }
    return [...pages, page];
  }

  private wrapLabel(index: number): readonly string[] {
    const { scene, rows, fontSize, width, labels } = this;
    if (!labels.has(index))
      labels.set(index, wrapToWidth(labelDiagramRow(scene, rows[index]!), fontSize * BOLD_WIDTH_FACTOR, width - fontSize, MAX_LABEL_LINES));
    return labels.get(index)!;
  }
}
