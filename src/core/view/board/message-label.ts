// Fits a message's label to the board. When room is short, words go first, and ballots, slots and values last.
import { listWordings, type Wording } from '../../sim/messages/label.ts';
import { termsOf } from '../../sim/protocol-catalog.ts';
import { BOLD_WIDTH_FACTOR, estimateTextWidth, truncateToWidth } from '../drawing/text-width.ts';
import type { BoardScene } from './board-scene.ts';
import type { ClusterLayout } from './cluster-layout.ts';
import { hides } from './conclusions.ts';
import type { StepMessage } from './step.ts';

export interface MessageLabel {
  /** The type and the ballot, and then the details. */
  readonly lines: readonly string[];
  readonly w: number;
  readonly h: number;
}

/** Sizes in multiples of the text size. */
export const LABEL_LINE_HEIGHT = 1.15;
const PADDING = { x: 0.45, y: 0.28 } as const;
const ROOM = { full: { width: 12.5, lines: 3 }, compact: { width: 9.5, lines: 2 } } as const;
/** The shortest wording may exceed the room by this factor before a long value is truncated. */
const MAX_OVERFLOW = 1.3;

/** The label depends only on the message and the layout, so it is the same from the sender to the receiver. */
export function buildMessageLabel(scene: BoardScene, layout: ClusterLayout, { name, ballot, detail, fate }: StepMessage): MessageLabel {
  const { text, smallText } = layout;
  const room = layout.isCompact ? ROOM.compact : ROOM.full;
  const title = [name, scene.hidesBallots !== true && ballot?.text, fate === 'lost' && 'lost'].filter(Boolean).join(' ');
  const widthOf = (lines: Wording): number => Math.max(0, ...lines.map((line) => estimateTextWidth(line, smallText)));
  const hidden = { ballots: scene.hidesBallots === true, state: hides(scene, 'state'), outcomes: hides(scene, 'outcomes') };
  const allWordings = listWordings(detail, termsOf(scene.frame.config), hidden);
  const wordings = layout.channel !== undefined && layout.isCompact ? allWordings.slice(-1) : allWordings;
  const details =
    wordings.find((lines) => lines.length <= room.lines && widthOf(lines) <= room.width * text) ??
    wordings.at(-1)!.map((line) => truncateToWidth(line, smallText, room.width * text * MAX_OVERFLOW));
  const inline = `${title}: ${details.join()}`;
  // Between two columns, low labels fit above each other.
  const isInline = detail?.kind === 'value' && detail.ballot === undefined && widthOf([inline]) < (layout.channel?.w ?? 0) / 2;
  const lines = isInline ? [inline] : [title, ...details];
  return {
    lines,
    w: Math.ceil(Math.max(widthOf([lines[0]!]) * BOLD_WIDTH_FACTOR, widthOf(details)) + 2 * PADDING.x * text),
    h: Math.ceil(text * (LABEL_LINE_HEIGHT * lines.length + 2 * PADDING.y)),
  };
}
