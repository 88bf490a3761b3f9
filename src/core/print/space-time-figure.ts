// Draws a space-time diagram for print: one vertical line per node, and a labeled arrow per message. The rows keep the order of the events
// but not their distance in time, so that every label has a row of its own.
import {
  formatAddress,
  formatTime,
  formatWordList,
  isClient,
  pluralize,
  type Address,
  type EventNumber,
  type Micros,
} from '../../base/index.ts';
import { crossPath, toPath } from '../view/board/cluster-layout.ts';
import { vectorLength, lineShape, pathShape, rectShape, textShape, type Point, type ImageShape } from '../view/drawing/shapes.ts';
import { estimateTextWidth, wrapToWidth } from '../view/drawing/text-width.ts';
import { nameMessage } from '../view/labels.ts';
import { broadcastKeyOf } from '../view/space-time/labels.ts';
import { isMessageLost, clipMessage, type DiagramEvent, type DiagramMessage, type SpaceTimeData } from '../view/space-time/model.ts';
import {
  drawFigureNote,
  FIGURE_WIDTH,
  MIN_FIGURE_TEXT_SIZE as TEXT_SIZE,
  NOTE_LINE_HEIGHT,
  PRINT_COLORS,
  type FigurePart,
} from './figure-style.ts';

const { ink, line, surface } = PRINT_COLORS;
const HEADER_HEIGHT = 13;
/** With its note and a caption, the figure fits on one page. */
const MAX_ROWS_HEIGHT = 460;
const SEND_HEIGHT = 12.5;
const ARRIVAL_HEIGHT = 3.5;
const ARROW_STYLE = { stroke: ink, width: 0.6 };

/** A message or broadcast leaves, a message arrives or is lost, or something happens to a node or, for null, to the whole cluster. */
type Row = { readonly at: Micros; readonly event: EventNumber; readonly height: number } & (
  | { readonly kind: 'send'; readonly messages: DiagramMessage[] }
  | { readonly kind: 'end'; readonly message: DiagramMessage }
  | { readonly kind: 'note'; readonly node: Address | null; readonly lines: readonly string[] }
);
type SendRow = Extract<Row, { kind: 'send' }>;

export function drawSpaceTimeFigure(data: SpaceTimeData): FigurePart {
  const allRows = listRows(data);
  const rows = keepLatestRows(allRows);
  const messages = messagesOf(rows);
  // All clients share one line.
  const clients = [...new Set(messages.flatMap(({ from, to }) => [from, to]).filter(isClient))];
  const columns = [...clients.slice(0, 1), ...data.nodes];
  const columnWidth = FIGURE_WIDTH / columns.length;
  const xOf = (address: Address): number => columnWidth * (Math.max(0, columns.indexOf(address)) + 0.5);
  let bottom = HEADER_HEIGHT;
  const placed = rows.map((row) => ({ ...row, y: (bottom += row.height) }));
  bottom += NOTE_LINE_HEIGHT;
  const ends = new Map(placed.flatMap((row) => (row.kind === 'end' ? [[row.message.id, row.y] as const] : [])));
  const downtimes = data.stretches.filter(({ status }) => status === 'crashed' || status === 'paused');
  const yAt = (time: Micros, node: Address): number => {
    const note = placed.findLast((row) => row.at === time && row.kind === 'note' && row.node === node);
    return time >= data.to && note === undefined ? bottom : ((note ?? placed.findLast(({ at }) => at <= time))?.y ?? HEADER_HEIGHT);
  };
  const dashedLines = downtimes.flatMap(({ node, from, to }) => drawDashedLine(xOf(node), yAt(from, node), yAt(to, node)));
  const lines = columns.flatMap((address) => {
    const name = isClient(address) ? (clients.length > 1 ? 'clients' : 'client') : formatAddress(address);
    return [
      textShape(xOf(address), TEXT_SIZE + 1, name, TEXT_SIZE, ink, { weight: 700, anchor: 'middle' }),
      lineShape(xOf(address), HEADER_HEIGHT, xOf(address), bottom, { stroke: line, width: 1.2 }),
    ];
  });
  const arrows = placed.flatMap(({ y, ...row }) =>
    messagesOf([row]).flatMap((m) => drawArrow(m, { x: xOf(m.from), y }, { x: xOf(m.to), y: ends.get(m.id) ?? bottom }, columnWidth)),
  );
  const texts = placed.flatMap((row) => {
    if (row.kind === 'note') return drawNote(row.lines, row.node === null ? FIGURE_WIDTH / 2 : xOf(row.node), row.y);
    return row.kind === 'send' ? drawLabel(row.messages, xOf, row.y) : [];
  });
  const omitted = messagesOf(allRows).length - messages.length;
  const start = rows.length < allRows.length ? rows[0]!.at : Math.min(data.from, rows[0]?.at ?? Infinity);
  const key = [
    `Time runs downward from ${formatTime(start)} ms to ${formatTime(data.to)} ms, and is not to scale.`,
    ...(omitted > 0 ? [`Left out for lack of room: ${pluralize(omitted, 'earlier message')}.`] : []),
    ...(dashedLines.length > 0 ? ['A node is down or paused while its line is dashed.'] : []),
    ...(messages.some(isMessageLost) ? ['A cross marks a lost message.'] : []),
    ...(messages.some(({ end }) => end === 'under way') ? ['An arrow that ends between two lines is still in flight.'] : []),
  ].join(' ');
  const note = drawFigureNote(key, bottom + 3, FIGURE_WIDTH - 20);
  return {
    width: FIGURE_WIDTH,
    height: bottom + 3 + note.height,
    shapes: [...lines, ...dashedLines, ...arrows, ...texts, ...note.shapes],
    description: [...rows.flatMap(describeRow), key].join(' '),
  };
}

const messagesOf = (rows: readonly Row[]): DiagramMessage[] => rows.flatMap((row) => (row.kind === 'send' ? row.messages : []));

function listRows({ from, to, flights, events }: SpaceTimeData): Row[] {
  const shown = flights.filter((m) => m.from !== m.to && m.sentAt < to && m.endsAt > from).map((m) => clipMessage(m, to));
  const sends = new Map<string, SendRow>();
  for (const message of shown) {
    const key = `${message.sentAt} ${broadcastKeyOf(message)}`;
    const height = SEND_HEIGHT + (wrapLabel(message).length - 1) * NOTE_LINE_HEIGHT;
    const row: SendRow = sends.get(key) ?? { kind: 'send', at: message.sentAt, event: message.sentBy ?? -1, height, messages: [] };
    sends.set(key, row);
    row.messages.push(message);
  }
  const ends = shown.flatMap((message): Row[] =>
    message.endedBy === null ? [] : [{ kind: 'end', at: message.endsAt, event: message.endedBy, height: ARRIVAL_HEIGHT, message }],
  );
  const notes = events.filter(({ at }) => at >= from && at <= to).flatMap(listNotes);
  // The sort is stable, so within one event a message arrives, then the node changes, and then it sends.
  return [...ends, ...notes, ...sends.values()].sort((a, b) => a.at - b.at || a.event - b.event);
}

const NODE_NOTES: Readonly<Record<string, string>> = { crash: 'crashes', restart: 'restarts' };
const CLUSTER_NOTES: ReadonlySet<string> = new Set(['violation', 'power-failure', 'membership', 'cut', 'healed']);

function listNotes({ at, event, actor, marks = [], becomes, ballot }: DiagramEvent): Row[] {
  const note = (node: Address | null, text: string): Row => {
    const lines = wrapToWidth(text, TEXT_SIZE, FIGURE_WIDTH - 10, Infinity);
    return { kind: 'note', at, event, node, lines, height: lines.length * NOTE_LINE_HEIGHT + 4 };
  };
  return [
    ...marks.flatMap(({ kind, text }) =>
      CLUSTER_NOTES.has(kind) ? note(null, text) : kind in NODE_NOTES ? note(actor, NODE_NOTES[kind]!) : [],
    ),
    ...(becomes === undefined ? [] : [note(actor, [becomes, ballot?.text].filter(Boolean).join(' '))]),
  ];
}

function keepLatestRows(rows: readonly Row[]): Row[] {
  let height = 0;
  const kept = rows.slice(rows.findLastIndex((row) => (height += row.height) > MAX_ROWS_HEIGHT) + 1);
  const sent = new Set(messagesOf(kept));
  return kept.filter((row) => row.kind !== 'end' || sent.has(row.message));
}

function describeRow(row: Row): string[] {
  if (row.kind === 'note') return [row.node === null ? row.lines.join(' ') : `${formatAddress(row.node)}: ${row.lines.join(' ')}.`];
  if (row.kind === 'end') return [];
  const first = row.messages[0]!;
  const receivers = row.messages.map(
    (m) => `${formatAddress(m.to)}${isMessageLost(m) ? ' (lost)' : m.end === 'arrived' ? '' : ' (in flight)'}`,
  );
  return [`${formatAddress(first.from)} sends ${nameMessage(first)} to ${formatWordList(receivers)}.`];
}

const drawDashedLine = (x: number, top: number, bottom: number): ImageShape[] =>
  bottom > top ? [lineShape(x, top, x, bottom, { stroke: surface, width: 2, dash: [3, 2] })] : [];

/** A message to a node that is down reaches that node's line. Any other message that does not arrive ends half a column short. */
function drawArrow(message: DiagramMessage, start: Point, target: Point, columnWidth: number): ImageShape[] {
  const isWhole = message.end === 'arrived' || message.end === 'down';
  const [x, y] = [isWhole ? target.x : target.x - (Math.sign(target.x - start.x) * columnWidth) / 2, Math.max(start.y, target.y)];
  const [dx, dy] = [x - start.x, y - start.y];
  const length = vectorLength(dx, dy);
  const barb = (side: number): Point => ({ x: x + (-4.7 * dx + side * dy) / length, y: y + (-4.7 * dy - side * dx) / length });
  const end = isMessageLost(message)
    ? pathShape(crossPath({ x, y }, 2.3), { stroke: ink, width: 1.1 })
    : pathShape(`${toPath({ x, y }, barb(1.6), barb(-1.6))}Z`, { fill: ink });
  return [lineShape(start.x, start.y, x, y, ARROW_STYLE), end];
}

const wrapLabel = ({ label }: DiagramMessage): readonly string[] => wrapToWidth(label, TEXT_SIZE, FIGURE_WIDTH - 4, Infinity);

/** Draws a label just above the start of its arrows, on the side to which most of them go. */
function drawLabel(messages: readonly DiagramMessage[], xOf: (address: Address) => number, y: number): ImageShape[] {
  const { from } = messages[0]!;
  const lines = wrapLabel(messages[0]!);
  const width = Math.max(...lines.map((text) => estimateTextWidth(text, TEXT_SIZE)));
  const goesRight = messages.filter(({ to }) => xOf(to) > xOf(from)).length * 2 >= messages.length;
  const left = keepInFigure(goesRight ? xOf(from) + 3 : xOf(from) - 3 - width, width);
  // A wider fallback font then extends the label away from the right edge.
  const anchor = left < xOf(from) && left + width / 2 > FIGURE_WIDTH / 2 ? 'end' : 'start';
  const x = anchor === 'end' ? left + width : left;
  return lines.map((text, i) =>
    textShape(x, y - 2 - (lines.length - 1 - i) * NOTE_LINE_HEIGHT, text, TEXT_SIZE, ink, { halo: surface, anchor }),
  );
}

function drawNote(lines: readonly string[], center: number, bottom: number): ImageShape[] {
  const [width, height] = [Math.max(...lines.map((line) => estimateTextWidth(line, TEXT_SIZE))) + 6, lines.length * NOTE_LINE_HEIGHT + 1];
  const [left, top] = [keepInFigure(center - width / 2, width), bottom - height];
  return [
    rectShape(left, top, width, height, 1.5, { fill: PRINT_COLORS.sunken, ...ARROW_STYLE }),
    ...lines.map((line, i) => textShape(left + width / 2, top + 8.2 + i * NOTE_LINE_HEIGHT, line, TEXT_SIZE, ink, { anchor: 'middle' })),
  ];
}

const keepInFigure = (left: number, width: number): number => Math.max(1, Math.min(left, FIGURE_WIDTH - 1 - width));
