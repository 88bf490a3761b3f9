// Fits a message's label to the board. When room is short, words go first, and ballots, slots and values last.
import { formatAddress, nodeName } from '../../../base/index.ts';
import { listWordings, type Wording } from '../../sim/messages/label.ts';
import { termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth } from '../drawing/text-width.ts';
import type { Frame } from '../frame.ts';
import type { BoardScene } from './board-scene.ts';
import type { ClusterLayout } from './cluster-layout.ts';
import { hides } from './conclusions.ts';
import type { StepMessage } from './step.ts';
import type { VisibleMessage } from './visible-messages.ts';

/** A `title` has the message's name and its ballot. */
export type LabelStyle = 'full' | 'title' | 'name';

export interface MessageLabel {
  /** The type and the ballot, and then the details. */
  readonly lines: readonly string[];
  /** For each message, the index of the line that stands for it. */
  readonly memberLines: readonly number[];
  readonly style: LabelStyle;
  readonly w: number;
  readonly h: number;
}

/** Sizes in multiples of the text size. */
export const LABEL_LINE_HEIGHT = 1.15;
const PADDING = { x: 0.55, y: 0.35 } as const;
const NAME_PADDING = { x: 0.3, y: 0.12 } as const;
const ROOM = { full: { width: 12.5, lines: 3 }, compact: { width: 9.5, lines: 2 } } as const;
/** The shortest wording may exceed the room by this factor before a long value is truncated. */
const MAX_OVERFLOW = 1.3;

const MAX_SHARED_LINES = { full: 4, compact: 3 } as const;

const widthOf = ({ smallFontSize }: ClusterLayout, lines: Wording): number =>
  Math.max(0, ...lines.map((line) => estimateTextWidth(line, smallFontSize)));
const withCount = (text: string, count: number): string => (count > 1 ? `${text} ×${count}` : text);

function fitWording(layout: ClusterLayout, wordings: readonly Wording[]): Wording {
  const { fontSize, smallFontSize, isCompact, messageArea } = layout;
  const room = isCompact ? ROOM.compact : ROOM.full;
  const allowed = messageArea !== undefined && isCompact ? wordings.slice(-1) : wordings;
  return (
    allowed.find((lines) => lines.length <= room.lines && widthOf(layout, lines) <= room.width * fontSize) ??
    allowed.at(-1)!.map((line) => truncateToWidth(line, smallFontSize, room.width * fontSize * MAX_OVERFLOW))
  );
}

type LabelText = Pick<MessageLabel, 'lines' | 'memberLines'>;

/** Gives each different detail one line below the title. If there are too many, those of the step stay and the last line counts the rest. */
function shareLabel(limit: number, title: string, members: readonly VisibleMessage[], details: readonly string[]): LabelText {
  const all = [...new Set(details)];
  const byPriority = [...new Set([...details.filter((_, i) => members[i]!.isSubject), ...all])];
  const listed = all.filter((detail) => all.length <= limit || byPriority.indexOf(detail) < limit - 1);
  const others = details.filter((detail) => !listed.includes(detail)).length;
  const lines = listed.map((line) => withCount(line, details.filter((detail) => detail === line).length));
  return {
    lines: [title, ...lines, ...(others > 0 ? [`+${others} more`] : [])],
    memberLines: details.map((detail) => 1 + (listed.includes(detail) ? listed.indexOf(detail) : listed.length)),
  };
}

function wordLabel(scene: BoardScene, layout: ClusterLayout, members: readonly VisibleMessage[], style: LabelStyle): LabelText {
  const { name, ballot, detail, fate } = members[0]!.message;
  const title = [name, style !== 'name' && scene.hidesBallots !== true && ballot?.text, fate === 'lost' && 'lost']
    .filter(Boolean)
    .join(' ');
  const hidden = { ballots: scene.hidesBallots === true, state: hides(scene, 'state'), outcomes: hides(scene, 'outcomes') };
  const wordings = members.map(({ message }) =>
    listWordings(style === 'full' ? message.detail : null, termsOf(scene.frame.config), hidden),
  );
  if (new Set(wordings.map(([complete]) => complete!.join())).size > 1) {
    const toLine = (own: readonly Wording[]): string =>
      fitWording(
        layout,
        own.map((lines) => [lines.join(', ')]),
      )[0]!;
    const limit = scene.isPrinted === true ? Infinity : MAX_SHARED_LINES[layout.isCompact ? 'compact' : 'full'];
    return shareLabel(limit, title, members, wordings.map(toLine));
  }
  const [counted, details] = [withCount(title, members.length), fitWording(layout, wordings[0]!)];
  const inline = [[counted, ...details].join(': ')];
  // Between two columns, low labels fit above each other.
  const isInline = detail?.kind === 'value' && detail.ballot === undefined && widthOf(layout, inline) < (layout.messageArea?.w ?? 0) / 2;
  return { lines: isInline ? inline : [counted, ...details], memberLines: members.map(() => 0) };
}

/** The members have one name and one ballot. The label does not depend on their progress, so it is the same all the way. */
export function buildMessageLabel(
  scene: BoardScene,
  layout: ClusterLayout,
  members: readonly VisibleMessage[],
  style: LabelStyle,
  lastLine?: string,
): MessageLabel {
  const { fontSize } = layout;
  const { isDeferred, message } = members[0]!;
  const { lines: content, memberLines } = wordLabel(scene, layout, members, style);
  const last = isDeferred === true && style === 'full' ? `waits for ${nodeName(message.to)}` : lastLine;
  const lines = last === undefined ? content : [...content, last];
  const padding = style === 'name' ? NAME_PADDING : PADDING;
  return {
    lines,
    memberLines,
    style,
    w: Math.ceil(Math.max(widthOf(layout, [lines[0]!]) * BOLD_WIDTH_FACTOR, widthOf(layout, lines.slice(1))) + 2 * padding.x * fontSize),
    h: Math.ceil(fontSize * (LABEL_LINE_HEIGHT * lines.length + 2 * padding.y)),
  };
}

/** Names a message in one line, for a menu or a screen reader. */
export const nameMessage = ({ name, detail, from, to }: StepMessage, { config }: Frame): string =>
  [
    name,
    ...listWordings(detail, termsOf(config), { state: true, outcomes: true })[0]!,
    'from',
    formatAddress(from),
    'to',
    formatAddress(to),
  ].join(' ');
