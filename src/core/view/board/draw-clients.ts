// Draws the clients as one figure, with their latest commands below it.
import { formatAddress, pluralize, USER_CLIENT_ID, type ClientId } from '../../../base/index.ts';
import { formatOperation } from '../../../consensus/index.ts';
import { makeGroupShape, pathShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { BoardScene } from './board-scene.ts';
import { boxShape, circleShape, CLIENT_ROW_HEIGHT, fittedText, type ClusterLayout } from './cluster-layout.ts';
import { isAwaited, listCommands, type CommandRow } from './command-rows.ts';
import { drawCommandRows, hasRoomForBars } from './draw-command-rows.ts';
import { operationsOf } from './step.ts';

export interface PlacedCommand {
  readonly row: CommandRow;
  readonly box: CenteredBox;
}

interface ClientsDrawing {
  readonly shapes: readonly ImageShape[];
  /** The box of each listed client. */
  readonly rows: readonly (readonly [ClientId, CenteredBox])[];
  readonly commands: readonly PlacedCommand[];
  /** The size of the title and the rows. */
  readonly width: number;
  readonly height: number;
}

/** Sizes in multiples of the text size. */
const TITLE_HEIGHT = { full: 1.8, compact: 1.5 } as const;
/** The box has room for ordinary writes and their key, and grows in steps, so that the clients' arrows rarely move. */
const BOX_WIDTH = { min: 10.5, step: 2.5 } as const;
const ROW_MARGIN = 0.35;
/** The latest commands and the key. */
const USUAL_ROWS = { full: 5, compact: 3 } as const;
/** A list with fewer rows than this gives none of them to the key. */
const MIN_ROWS_WITH_KEY = 3;
/** The smallest button that WCAG 2.2 allows. */
const MIN_TARGET_PIXELS = 24;

/** Returns up to `count` commands in the order of their sending. The user's harmed and unanswered commands and the step's own have priority. */
function chooseCommands({ step, highlight }: BoardScene, commands: readonly CommandRow[], count: number): CommandRow[] {
  const ofStep = step?.claims.slice(0, 1).flatMap(operationsOf).map(formatOperation) ?? [];
  const latest = commands.filter((row) => row.client === USER_CLIENT_ID).sort((a, b) => b.since - a.since)[0];
  const rank = (row: CommandRow): number => {
    if (row.isHarmed && row.client === USER_CLIENT_ID) return -3;
    if (row.isAwaited) return -2;
    if (ofStep.includes(row.operation)) return -1;
    if (row === latest) return 0;
    if (highlight?.clients.includes(row.client) === true) return 1;
    return step?.messages?.some(({ from, to }) => from === row.client || to === row.client) === true ? 2 : row.client;
  };
  const chosen = commands.toSorted((a, b) => rank(a) - rank(b)).slice(0, count);
  return commands
    .filter((row) => chosen.includes(row))
    .reverse()
    .sort((a, b) => a.client - b.client || a.since - b.since);
}

/** Draws a head and shoulders in a square of the given size. */
export const drawPerson = (x: number, y: number, size: number, fill: string): ImageShape =>
  makeGroupShape(x, y, [circleShape({ x: 10, y: 6 }, 4, { fill }), pathShape('M2.5 18.5A7.5 7.5 0 0 1 17.5 18.5Z', { fill })], {
    scale: size / 20,
  });

function measureRows(
  { frame, traffic }: BoardScene,
  { fontSize, clients, isCompact }: ClusterLayout,
): Record<'titleHeight' | 'pitch' | 'capacity', number> {
  const hasOthers = frame.clients.some(({ id }) => id !== USER_CLIENT_ID);
  const titleHeight = fontSize * (isCompact || hasOthers ? TITLE_HEIGHT.compact : TITLE_HEIGHT.full);
  // In All panels, each client's row is a button.
  const pitch = Math.max(fontSize * CLIENT_ROW_HEIGHT, traffic !== undefined && hasOthers ? MIN_TARGET_PIXELS : 0);
  return { titleHeight, pitch, capacity: Math.max(1, Math.floor((clients.h - titleHeight) / pitch)) };
}

/** Returns how many rows the box lacks for the usual rows, or for the user's unanswered commands and the harmed ones, or one answer. */
export function countExtraClientRows(scene: BoardScene, layout: ClusterLayout): number {
  const { clients, answers } = scene.frame;
  const awaited = clients.filter((client) => isAwaited(scene, client)).length;
  const harmed = answers.filter(({ client, harm }) => client === USER_CLIENT_ID && harm !== undefined).length;
  const usual = layout.isCompact ? USUAL_ROWS.compact : USUAL_ROWS.full;
  return Math.max(0, Math.max(usual, awaited + Math.max(harmed, Math.min(1, answers.length))) - measureRows(scene, layout).capacity);
}

/** The box without its title. The title is short, so the top node's status line can reach above the rows. */
export function clientRowsBoxOf({ clients, fontSize }: ClusterLayout): CenteredBox {
  const titleHeight = fontSize * TITLE_HEIGHT.full;
  return { ...clients, y: clients.y + titleHeight / 2, h: clients.h - titleHeight };
}

/** Lists several commands in each line. The last line counts those that still have no room. */
function packCommands({ minFontSize }: ClusterLayout, commands: readonly CommandRow[], width: number, lineCount: number): string[] {
  const fits = (words: readonly string[]): boolean => estimateTextWidth(words.join(', '), minFontSize) <= width;
  const rest = commands.map(({ operation }) => operation);
  const lines: string[] = [];
  while (rest.length > 0 && lines.length < lineCount) {
    const take = (count: number): string[] => [
      ...rest.slice(0, count),
      ...(lines.length === lineCount - 1 && count < rest.length ? [`+${rest.length - count}`] : []),
    ];
    let count = 1;
    while (count < rest.length && fits(take(count + 1))) count++;
    lines.push(take(count).join(', '));
    rest.splice(0, count);
  }
  return lines;
}

export function drawClients(scene: BoardScene, layout: ClusterLayout): ClientsDrawing {
  const { colors: c, frame, highlight, isPrinted } = scene;
  const { fontSize, clients: box } = layout;
  const all = listCommands(scene);
  // Under load, the other clients' commands change too fast to read, and would bury the write that the user follows.
  const isFollowing = frame.board?.zoom === 'in' && scene.traffic === undefined && all.some(({ client }) => client === USER_CLIENT_ID);
  const commands = isFollowing ? all.filter(({ client }) => client === USER_CLIENT_ID) : all;
  if (isPrinted === true && commands.length === 0) return { shapes: [], rows: [], commands: [], width: box.w, height: box.h };
  const others = new Set(frame.clients.map(({ id }) => id).filter((id) => id !== USER_CLIENT_ID));
  const isUserOnly = others.size === 0 || isFollowing;
  const { titleHeight, pitch, capacity } = measureRows(scene, layout);
  const awaited = commands.filter((row) => row.isAwaited).reverse();
  const isPacked = awaited.length > capacity;
  const margin = fontSize * ROW_MARGIN;
  const hasKeyRow =
    hasRoomForBars(layout, box.w - 2 * margin) &&
    capacity >= MIN_ROWS_WITH_KEY &&
    awaited.length + Math.max(1, commands.filter((row) => row.isHarmed).length) < capacity &&
    commands.some(({ client }) => client === USER_CLIENT_ID);
  const shown = isPacked ? [] : chooseCommands(scene, commands, hasKeyRow ? capacity - 1 : capacity);
  const named = shown.map((row) => ({ ...row, name: isUserOnly ? row.operation : `${formatAddress(row.client)} ${row.operation}` }));
  const list = drawCommandRows(scene, layout, named, { left: margin, top: titleHeight, width: box.w - 2 * margin, pitch, hasKeyRow });
  const steps = Math.max(0, Math.ceil(((list.width + 2 * margin) / fontSize - BOX_WIDTH.min) / BOX_WIDTH.step));
  const width = isPacked ? box.w : Math.min(box.w, fontSize * (BOX_WIDTH.min + steps * BOX_WIDTH.step));
  const sent = frame.userCommandCount;
  const unlisted = [...others].filter((id) => !shown.some((row) => row.client === id)).length;
  const ownTitles = sent > shown.length ? [`You: ${sent} sent`, `${sent} sent`, 'You'] : ['You'];
  const sharedTitles = unlisted === 0 ? ['Clients'] : [pluralize(others.size, 'client'), 'Clients'];
  const titles = isPacked ? [`You: ${awaited.length} waiting`, `${awaited.length} waiting`] : isUserOnly ? ownTitles : sharedTitles;
  const rowBox = (i: number): CenteredBox => ({ x: width / 2, y: titleHeight + (i + 0.5) * pitch, w: width - 2 * margin, h: pitch });
  const packed = isPacked ? packCommands(layout, awaited, rowBox(0).w, capacity) : [];
  const hasFooter = isFollowing && !isPacked && list.rowCount < capacity;
  const footer = hasFooter
    ? [
        fittedText(layout, rowBox(list.rowCount), `and ${pluralize(others.size, 'client')}`, layout.minFontSize, c.ink2, {
          weight: 400,
          anchor: 'start',
        }),
      ]
    : [];
  const height = titleHeight + pitch * (packed.length + list.rowCount + footer.length) + fontSize * 0.2;
  const fitted = { x: width / 2, y: height / 2, w: width, h: height };
  const rows = isUserOnly || isPacked ? [[USER_CLIENT_ID, fitted] as const] : shown.map(({ client }, i) => [client, rowBox(i)] as const);
  const titleBox = { x: (width + titleHeight) / 2, y: titleHeight * 0.58, w: width - titleHeight - fontSize * 0.2 };
  const title =
    titles.find((wording) => estimateTextWidth(wording, layout.minFontSize) * BOLD_WIDTH_FACTOR <= titleBox.w) ?? titles.at(-1)!;
  const shapes = [
    // The background hides the ends of lines.
    boxShape(fitted, 0, { fill: c.surface }),
    ...rows
      .filter(([client]) => highlight?.clients.includes(client))
      .map(([, row]) => boxShape(row, fontSize * 0.4, { stroke: c.ink2, width: fontSize * 0.11 })),
    drawPerson(0, 0, titleHeight, c.ink2),
    fittedText(layout, titleBox, title, fontSize, c.ink, { weight: 600, anchor: 'start' }),
    ...packed.map((line, i) => fittedText(layout, rowBox(i), line, layout.minFontSize, c.ink, { anchor: 'start' })),
    ...list.shapes,
    ...footer,
  ];
  return { shapes, rows, commands: shown.map((row, i) => ({ row, box: { ...rowBox(i), w: width + margin } })), width, height };
}
