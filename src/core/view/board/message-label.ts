// Builds a message's label from its typed fields. When room is short, words go first, and ballots, slots and values last.
import { nameRange, type Terms } from '../../../base/index.ts';
import { formatBallot } from '../../../consensus/index.ts';
import type { CarriedEntry, MessageDetail } from '../../sim/messages/content.ts';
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

/** One way to write a detail, as lines. */
type Wording = readonly string[];

/** Returns the wordings of a detail, from the most complete to the shortest. */
function listWordings(detail: MessageDetail, terms: Terms, scene: BoardScene): Wording[] {
  const nameSlot = (slot: number): string => nameRange(terms.slot, slot);
  const showsBallots = scene.hidesBallots !== true;
  switch (detail.kind) {
    case 'entries':
    case 'votes': {
      const { listed, count, lastSlot } = detail;
      // Beside an election, “no votes” would read as a lack of support.
      if (count === 0) return [['nothing to report'], ['empty']];
      const format = ({ slot, value, ballot }: CarriedEntry): string =>
        `${slot}: ${value}${ballot !== undefined && showsBallots ? ` (${formatBallot(ballot)})` : ''}`;
      const lines = listed.map(format);
      const complete = count === listed.length ? [lines.map((line) => `${terms.slot.singular} ${line}`), lines] : [];
      return count === 1 ? complete : [...complete, [lines[0]!, `+${count - 1}, up to ${lastSlot}`]];
    }
    case 'slot':
      return [[nameSlot(detail.slot)]];
    case 'from-slot':
      return [[`from ${nameSlot(detail.slot)}`]];
    case 'up-to-slot':
      return [[`up to ${nameSlot(detail.slot)}`]];
    case 'mismatch':
      return [[`no match at ${nameSlot(detail.slot)}`], [`no match at ${detail.slot}`]];
    case 'checkpoint': {
      const range = nameRange(terms.slot, 1, detail.slot);
      return detail.values.length === 0 || hides(scene, 'state') ? [[range]] : [[range, detail.values.join(' ')], [range]];
    }
    case 'answer':
      return [[detail.isGranted ? 'yes' : 'no']];
    case 'promised':
      return [showsBallots ? [`promised ${formatBallot(detail.ballot)}`] : []];
    case 'command':
      return [[detail.value]];
    case 'result':
      return [[hides(scene, 'outcomes') ? '?' : detail.value]];
    case 'leader':
      return [[detail.node === 0 ? 'no leader' : `to n${detail.node}`]];
  }
}

/** The label depends only on the message and the layout, so it is the same from the sender to the receiver. */
export function buildMessageLabel(scene: BoardScene, layout: ClusterLayout, { name, ballot, detail, fate }: StepMessage): MessageLabel {
  const { text, smallText } = layout;
  const room = layout.isCompact ? ROOM.compact : ROOM.full;
  const title = [name, scene.hidesBallots !== true && ballot?.text, fate === 'lost' && 'lost'].filter(Boolean).join(' ');
  const widthOf = (lines: Wording): number => Math.max(0, ...lines.map((line) => estimateTextWidth(line, smallText)));
  const wordings = detail === null ? [[]] : listWordings(detail, termsOf(scene.frame.config), scene);
  const details =
    wordings.find((lines) => lines.length <= room.lines && widthOf(lines) <= room.width * text) ??
    wordings.at(-1)!.map((line) => truncateToWidth(line, smallText, room.width * text * MAX_OVERFLOW));
  return {
    lines: [title, ...details],
    w: Math.ceil(Math.max(widthOf([title]) * BOLD_WIDTH_FACTOR, widthOf(details)) + 2 * PADDING.x * text),
    h: Math.ceil(text * (LABEL_LINE_HEIGHT * (1 + details.length) + 2 * PADDING.y)),
  };
}
