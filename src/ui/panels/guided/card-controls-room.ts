// The room that the disk card's drawing leaves for the switch and the footer.
import type { BoardArea, CardControlsRoom } from '../../../core/view/board/board-scene.ts';
import type { Point } from '../../../core/view/drawing/shapes.ts';

/** Multiples of the board's font size. The switch's room includes the gap around it. */
const SWITCH_ROOM = { width: 11, height: 2.05 } as const;
const SWITCH_GAP = { width: 0.7, height: 0.3 } as const;
const FOOTER_HEIGHT = 2.3;

export const reserveCardControls = ({ fontSize }: BoardArea, hasSwitch: boolean): CardControlsRoom => ({
  switchWidth: hasSwitch ? fontSize * SWITCH_ROOM.width : 0,
  switchHeight: hasSwitch ? fontSize * SWITCH_ROOM.height : 0,
  footerHeight: fontSize * FOOTER_HEIGHT,
});

export const placeSwitch = ({ x, y }: Point, { fontSize }: BoardArea): Readonly<Record<'left' | 'top' | 'width' | 'height', number>> => ({
  left: x,
  top: y + (fontSize * SWITCH_GAP.height) / 2,
  width: fontSize * (SWITCH_ROOM.width - SWITCH_GAP.width),
  height: fontSize * (SWITCH_ROOM.height - SWITCH_GAP.height),
});
