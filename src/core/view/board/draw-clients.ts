// Draws the clients as one figure, with the status of their latest commands below it.
import { formatAddress, formatDuration, nodeName, pluralize, USER_CLIENT_ID, type ClientId } from '../../../base/index.ts';
import { formatOperation } from '../../../consensus/index.ts';
import { formatClientStatus } from '../describe-cluster.ts';
import { makeGroupShape, pathShape, textShape, type CenteredBox, type ImageShape } from '../drawing/shapes.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth } from '../drawing/text-width.ts';
import type { AnswerViewModel, ClientViewModel } from '../frame.ts';
import type { BoardScene } from './board-scene.ts';
import { boxShape, circleShape, CLIENT_ROW_HEIGHT, fittedText, type ClusterLayout } from './cluster-layout.ts';
import { hides } from './conclusions.ts';
import { operationsOf, type Step } from './step.ts';

interface ClientsDrawing {
  readonly shapes: readonly ImageShape[];
  /** The box of each listed client. */
  readonly rows: readonly (readonly [ClientId, CenteredBox])[];
  /** The height of the title and the rows. */
  readonly height: number;
}

/** Sizes in multiples of the text size. */
const TITLE_HEIGHT = { full: 1.8, compact: 1.5 } as const;
/** The smallest button that WCAG 2.2 allows. */
const MIN_TARGET_PIXELS = 24;

interface CommandRow extends Pick<AnswerViewModel, 'client' | 'operation' | 'since'> {
  /** Wordings of the status, longest first. The first one that fits is drawn. */
  readonly status: readonly string[];
  readonly tone: 'bad' | 'warn' | 'ink' | 'ink2';
  /** Stands for the status in a row that has no room for words. */
  readonly sign: string;
  /** Set for an unanswered command of the user. */
  readonly isAwaited?: boolean;
}

const ANSWER_TONES = { done: 'ink2', failed: 'bad', read: 'ink' } as const;

const PENDING_STATES = {
  idle: ['answered', 'ink2', 'ok'],
  waiting: ['waiting', 'warn', '···'],
  unknown: ['no reply', 'bad', '!'],
} as const;

/** Returns true if the step shows that this answer misses an acknowledged write. */
function missesWrite({ client, operation, since, micros }: AnswerViewModel, step: Step | null): boolean {
  if (step?.at !== since + micros) return false;
  return (
    step.claims.some(({ kind }) => kind === 'missed-write' || kind === 'stale-read') &&
    step.claims.some((claim) => claim.kind === 'answered' && claim.client === client && formatOperation(claim.operation) === operation)
  );
}

/** A question about outcomes must not show which commands are unanswered. */
const isAwaited = (scene: BoardScene, { id, state }: ClientViewModel): boolean =>
  id === USER_CLIENT_ID && state !== 'idle' && !hides(scene, 'outcomes');

/** Returns the pending commands and then the answered ones, each from the latest. */
function listCommands(scene: BoardScene): CommandRow[] {
  const { frame, step, timeMicros } = scene;
  const { clients, answers } = frame;
  const sessions = clients.filter((c) => c.state !== 'idle');
  const pending = sessions.map((c): CommandRow => {
    const [short, tone, sign] = PENDING_STATES[c.state];
    return {
      client: c.id,
      operation: c.operation,
      since: c.since,
      status: [c.state === 'waiting' ? `waits for ${nodeName(c.to)}` : formatClientStatus(c, timeMicros), short],
      isAwaited: isAwaited(scene, c),
      tone,
      sign,
    };
  });
  const answered = answers.map((answer): CommandRow => {
    const { kind, outcome, micros, ...command } = answer;
    const isStale = missesWrite(answer, step);
    return {
      ...command,
      status: [
        `${outcome}, ${formatDuration(micros < 10_000 ? micros : Math.round(micros / 1000) * 1000)}`,
        outcome,
        isStale ? 'stale' : kind,
      ],
      tone: isStale ? 'bad' : ANSWER_TONES[kind],
      sign: isStale || kind === 'failed' ? '!' : 'ok',
    };
  });
  return [pending, answered].flatMap((rows) => rows.toReversed().sort((a, b) => b.since - a.since));
}

/** Returns up to `count` commands in the order of their sending. The user's unanswered commands and the step's own have priority. */
function chooseCommands({ step, highlight }: BoardScene, commands: readonly CommandRow[], count: number): CommandRow[] {
  const ofStep = step?.claims.slice(0, 1).flatMap(operationsOf).map(formatOperation) ?? [];
  const latest = commands.filter((row) => row.client === USER_CLIENT_ID).sort((a, b) => b.since - a.since)[0];
  const rank = (row: CommandRow): number => {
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

/** If the row is too narrow, the status shrinks to a sign before the command is truncated. */
function drawCommand(scene: BoardScene, layout: ClusterLayout, box: CenteredBox, name: string, row: CommandRow): ImageShape[] {
  const { colors: c } = scene;
  const size = Math.max(layout.minFontSize, layout.fontSize * 0.88);
  const gap = size * 0.3;
  const nameWidth = Math.min(box.w - size - gap, estimateTextWidth(name, size) * BOLD_WIDTH_FACTOR + 1);
  const room = box.w - nameWidth - gap;
  const isHidden = hides(scene, 'outcomes');
  const status = isHidden ? '?' : (row.status.find((wording) => estimateTextWidth(wording, size) <= room) ?? row.sign);
  const left = box.x - box.w / 2;
  return [
    fittedText(layout, { ...box, x: left + nameWidth / 2, w: nameWidth }, name, size, c.ink, { weight: 600, anchor: 'start' }),
    textShape(left + nameWidth + gap, box.y + size * 0.35, status, size, isHidden ? c.ink2 : c[row.tone], { weight: 400 }),
  ];
}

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

/** Returns how many rows the box lacks for the user's unanswered commands and one answer. */
export function countExtraClientRows(scene: BoardScene, layout: ClusterLayout): number {
  const { clients, answers } = scene.frame;
  return Math.max(
    0,
    clients.filter((client) => isAwaited(scene, client)).length + Math.min(1, answers.length) - measureRows(scene, layout).capacity,
  );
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
  if (isPrinted === true && commands.length === 0) return { shapes: [], rows: [], height: box.h };
  const others = new Set(frame.clients.map(({ id }) => id).filter((id) => id !== USER_CLIENT_ID));
  const isUserOnly = others.size === 0 || isFollowing;
  const { titleHeight, pitch, capacity } = measureRows(scene, layout);
  const awaited = commands.filter((row) => row.isAwaited).reverse();
  const isPacked = awaited.length > capacity;
  const shown = isPacked ? [] : chooseCommands(scene, commands, capacity);
  const sent = frame.userCommandCount;
  const unlisted = [...others].filter((id) => !shown.some((row) => row.client === id)).length;
  const ownTitles = sent > shown.length ? [`You: ${sent} sent`, `${sent} sent`, 'You'] : ['You'];
  const sharedTitles = unlisted === 0 ? ['Clients'] : [pluralize(others.size, 'client'), 'Clients'];
  const titles = isPacked ? [`You: ${awaited.length} waiting`, `${awaited.length} waiting`] : isUserOnly ? ownTitles : sharedTitles;
  const rowBox = (i: number): CenteredBox => ({ x: box.x, y: titleHeight + (i + 0.5) * pitch, w: box.w - fontSize * 0.7, h: pitch });
  const packed = isPacked ? packCommands(layout, awaited, rowBox(0).w, capacity) : [];
  const hasFooter = isFollowing && !isPacked && shown.length < capacity;
  const footer = hasFooter
    ? [
        fittedText(layout, rowBox(shown.length), `and ${pluralize(others.size, 'client')}`, layout.minFontSize, c.ink2, {
          weight: 400,
          anchor: 'start',
        }),
      ]
    : [];
  const height = titleHeight + pitch * (packed.length + shown.length + footer.length) + fontSize * 0.2;
  const rows =
    isUserOnly || isPacked
      ? [[USER_CLIENT_ID, { ...box, y: height / 2, h: height }] as const]
      : shown.map(({ client }, i) => [client, rowBox(i)] as const);
  const titleBox = { x: (box.w + titleHeight) / 2, y: titleHeight * 0.58, w: box.w - titleHeight - fontSize * 0.2 };
  const title =
    titles.find((wording) => estimateTextWidth(wording, layout.minFontSize) * BOLD_WIDTH_FACTOR <= titleBox.w) ?? titles.at(-1)!;
  const shapes = [
    // The background hides the ends of lines.
    boxShape({ ...box, y: height / 2, h: height }, 0, { fill: c.surface }),
    ...rows
      .filter(([client]) => highlight?.clients.includes(client))
      .map(([, row]) => boxShape(row, fontSize * 0.4, { stroke: c.ink2, width: fontSize * 0.11 })),
    drawPerson(0, 0, titleHeight, c.ink2),
    fittedText(layout, titleBox, title, fontSize, c.ink, { weight: 600, anchor: 'start' }),
    ...packed.map((line, i) => fittedText(layout, rowBox(i), line, layout.minFontSize, c.ink, { anchor: 'start' })),
    ...shown.flatMap((row, i) =>
      drawCommand(scene, layout, rowBox(i), isUserOnly ? row.operation : `${formatAddress(row.client)} ${row.operation}`, row),
    ),
    ...footer,
  ];
  return { shapes, rows, height };
}
