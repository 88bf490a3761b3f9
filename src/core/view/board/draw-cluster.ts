// Draws the board's cluster: nodes, clients and the network between them.
import { formatClientStatus } from '../describe-cluster.ts';
import { pathShape, type CenteredBox, type ImageShape, type Point } from '../drawing/shapes.ts';
import { estimateTextWidth } from '../drawing/text-width.ts';
import type { Frame, NodeViewModel, AnswerViewModel } from '../frame.ts';
import { clientsOfMessages, namedMessages, type BoardArea, type BoardScene } from './board-scene.ts';
import {
  boxShape,
  crossPath,
  directionOf,
  fittedText,
  layOutCluster,
  pointBetween,
  routeBetween,
  toPath,
  type ClusterLayout,
} from './cluster-layout.ts';
import { drawDisk } from './draw-disk.ts';
import { drawTraffic } from './draw-flows.ts';
import { drawGroupNotes, drawGroupShading, findNodeGroups, orderBySide } from './draw-groups.ts';
import { drawMessages } from './draw-messages.ts';
import { drawHalo, drawNode, listNodeTags } from './draw-node.ts';
import { formatDuration, formatAddress, USER_CLIENT_ID, type Address, type Micros, type ClientId } from '../../../base/index.ts';

export interface BoardCluster {
  readonly shapes: readonly ImageShape[];
  /** The box of each node, including its disk, and of each client that the clients' card lists. */
  readonly cards: ClusterLayout['cards'];
  readonly layout: ClusterLayout;
  /** The box of each label, by message ID. */
  readonly labels: ReadonlyMap<number, CenteredBox>;
}

export function drawBoardCluster(scene: BoardScene, area: BoardArea): BoardCluster {
  const { frame } = scene;
  const named = namedMessages(scene);
  const groups = findNodeGroups(scene);
  const notes = drawGroupNotes(scene, groups, area);
  const above = { ...area, height: area.height - notes.height };
  const addressed = clientsOfMessages(named);
  const layout = layOutCluster(above, orderBySide(frame), [USER_CLIENT_ID, ...addressed, ...frame.clients.map((c) => c.id)]);
  const { arrows, tags, labels } =
    scene.traffic === undefined
      ? drawMessages(scene, includeTags(scene, layout), above, named)
      : drawTraffic(scene, scene.traffic, layout, above);
  const clients = drawClients(scene, layout, scene.step === null ? [] : addressed);
  const shapes = [
    ...drawGroupShading(scene, layout, groups),
    ...drawCuts(scene, layout),
    ...arrows,
    ...frame.nodes.flatMap((node) => [drawNode(scene, layout, node, groups.overlap.includes(node.id)), drawDisk(scene, layout, node)]),
    ...clients.shapes,
    ...notes.shapes,
    ...tags,
  ];
  const cards = new Map([...frame.nodes.map(({ id }) => [id, layout.cards.get(id)!] as const), ...clients.rows]);
  return { shapes, cards, layout, labels };
}

/** In print, the box of a node includes its tags, so that no label covers them. */
function includeTags(scene: BoardScene, layout: ClusterLayout): ClusterLayout {
  if (scene.isPrinted !== true) return layout;
  const cards = new Map(layout.cards);
  for (const { id } of scene.frame.nodes.filter((node) => listNodeTags(node, scene, true).length > 0)) {
    const card = cards.get(id)!;
    cards.set(id, { ...card, y: card.y - layout.minText / 2, h: card.h + layout.minText });
  }
  return { ...layout, cards };
}

// The shading already shows the cuts between two sides of a partition.
export function drawCuts({ frame, colors }: BoardScene, layout: ClusterLayout): ImageShape[] {
  const { text } = layout;
  const isCut = (from: Address, to: Address): boolean => frame.cuts.some(([a, b]) => a === from && b === to);
  const sideOf = ({ id }: NodeViewModel): number | undefined => frame.sides?.findIndex((side) => side.nodes.includes(id));
  const { nodes } = frame;
  return nodes.flatMap((a) =>
    nodes.flatMap((b) => {
      const isBothWays = isCut(b.id, a.id);
      if (!isCut(a.id, b.id) || (isBothWays && a.id > b.id) || sideOf(a) !== sideOf(b)) return [];
      const route = routeBetween(layout, a.id, b.id);
      const [start, end] = [route.at(-2)!, route.at(-1)!];
      const style = { stroke: colors.bad, width: text * 0.15, round: true };
      const at = pointBetween(start, end, isBothWays ? 0.5 : 0.75);
      // On a one-way cut, an arrowhead runs into the cross.
      const d = directionOf(start, end);
      const behind = (back: number, side: number): Point => ({
        x: at.x - (d.x * back + d.y * side) * text,
        y: at.y - (d.y * back - d.x * side) * text,
      });
      const marks = crossPath(at, text * 0.3) + (isBothWays ? '' : toPath(behind(1.2, 0.4), behind(0.65, 0), behind(1.2, -0.4)));
      return [
        pathShape(toPath(...route), { ...style, width: text * 0.11, dash: [text * 0.2, text * 0.45], opacity: 0.5 }),
        pathShape(marks, style),
      ];
    }),
  );
}

/** The smallest button that WCAG 2.2 allows. */
const MIN_TARGET_PIXELS = 24;

interface CommandRow extends Pick<AnswerViewModel, 'client' | 'operation' | 'since'> {
  /** The status, and a shorter form of it. */
  readonly status: readonly [string, string];
  readonly tone: 'ok' | 'bad' | 'ink2';
}

/** Returns the pending commands and then the answered ones, each from the latest. */
function listCommands({ clients, answers }: Frame, t: Micros): CommandRow[] {
  // Frames of engine 3 have no answers, only each session's last command.
  const sessions = clients.filter((c) => c.state !== 'idle' || (answers === undefined && c.last !== ''));
  const pending = sessions.map((c): CommandRow => {
    const [short, tone] = ({ idle: ['answered', 'ok'], waiting: ['waiting', 'ink2'], unknown: ['no reply', 'bad'] } as const)[c.state];
    return { client: c.id, operation: c.operation, since: c.since, status: [formatClientStatus(c, t), short], tone };
  });
  const answered = (answers ?? []).map(({ outcome, micros, ...command }): CommandRow => ({
    ...command,
    status: [`${outcome}, ${formatDuration(micros)}`, outcome],
    tone: outcome === 'failed' ? 'bad' : 'ok',
  }));
  return [pending, answered].flatMap((rows) => rows.toReversed().sort((a, b) => b.since - a.since));
}

/** `addressed` are the clients that the step is about. Returns the box of each listed client too. */
export function drawClients(
  scene: BoardScene,
  layout: ClusterLayout,
  addressed: readonly Address[],
): { readonly shapes: ImageShape[]; readonly rows: (readonly [ClientId, CenteredBox])[] } {
  const { colors: c, frame, step, highlight, t, isPrinted, traffic, hidesAnswers } = scene;
  const { text, isCompact } = layout;
  const card = layout.cards.get(USER_CLIENT_ID)!;
  const commands = listCommands(frame, t);
  if (isPrinted === true && commands.length === 0) return { shapes: [], rows: [] };
  const pointedAt = highlight?.clients ?? [];
  const latest = commands.filter((row) => row.client === USER_CLIENT_ID).sort((a, b) => b.since - a.since)[0];
  const headlineWords = step?.headline.split(/[,.]?(?: |$)/) ?? [];
  const rank = (row: CommandRow): number => {
    if (row.client === USER_CLIENT_ID && headlineWords.includes(row.operation)) return -1;
    return row === latest ? 0 : pointedAt.includes(row.client) ? 1 : addressed.includes(row.client) ? 2 : row.client;
  };
  const others = new Set(frame.clients.map(({ id }) => id).filter((id) => id !== USER_CLIENT_ID));
  const titleHeight = (card.h - text * 0.4) / (isCompact ? 3 : 4);
  // In All panels, each client's row is a button.
  const pitch = traffic !== undefined && others.size > 0 ? Math.max(titleHeight, MIN_TARGET_PIXELS) : titleHeight;
  const rowCount = Math.max(1, Math.floor((card.h - text * 0.4 - titleHeight) / pitch + 0.01));
  const chosen = commands.toSorted((a, b) => rank(a) - rank(b)).slice(0, rowCount);
  const shown = commands
    .filter((row) => chosen.includes(row))
    .reverse()
    .sort((a, b) => a.client - b.client || a.since - b.since);
  const hidden = [...others].filter((id) => !shown.some((row) => row.client === id)).length;
  const sent = frame.userCommandCount ?? commands.length;
  const ownTitle = sent === shown.length ? 'You (client)' : `You: ${sent} commands`;
  const title = others.size === 0 ? ownTitle : hidden === 0 ? 'Clients' : `Clients (+${hidden}${isCompact ? '' : ' more'})`;
  const rowBox = (row: number): CenteredBox => ({
    x: card.x,
    y: card.y - card.h / 2 + text * 0.2 + (row === 0 ? titleHeight / 2 : titleHeight + (row - 0.5) * pitch),
    w: card.w - text * 0.9,
    h: pitch,
  });
  const size = Math.max(layout.minText, text * 0.86);
  const lines = shown.flatMap(({ client, operation, status: [long, short], tone }, i) => {
    const box = rowBox(i + 1);
    const name = others.size === 0 ? operation : `${formatAddress(client)} ${operation}`;
    // The author of a question may point at a client's status.
    const isHidden = hidesAnswers === true && !pointedAt.includes(client);
    const status = isHidden ? '' : estimateTextWidth(`${name} ${long}`, size) <= box.w ? long : short;
    const statusWidth = Math.min(box.w * (status === long ? 0.8 : 0.6), estimateTextWidth(status, size) + 0.1);
    return [
      ...(others.size > 0 && pointedAt.includes(client) ? [boxShape(box, text * 0.3, { fill: c.highlight })] : []),
      fittedText(layout, { ...box, x: box.x - statusWidth / 2, w: box.w - statusWidth }, name, size, c.ink, {
        weight: 600,
        anchor: 'start',
      }),
      fittedText(layout, { ...box, x: box.x + (box.w - statusWidth) / 2, w: statusWidth }, status, size, c[tone], { anchor: 'end' }),
    ];
  });
  const shapes = [
    ...(pointedAt.length > 0 ? [drawHalo(c, card, text)] : []),
    boxShape(card, text * 0.6, { fill: c.surface, stroke: c.lineStrong }),
    fittedText(layout, rowBox(0), title, text, c.ink, { weight: 700, anchor: 'start' }),
    ...(shown.length === 0 ? [fittedText(layout, rowBox(1), 'no command yet', size, c.ink2, { anchor: 'start' })] : lines),
  ];
  const rows = others.size === 0 ? [[USER_CLIENT_ID, card] as const] : shown.map(({ client }, i) => [client, rowBox(i + 1)] as const);
  return { shapes, rows };
}
