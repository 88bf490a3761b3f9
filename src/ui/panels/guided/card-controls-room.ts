import type { BoardArea, CardControlsRoom } from '../../../core/view/board/board-scene.ts';

/** Multiples of the board's font size. The switch's room includes the gap around it. */
const SWITCH_ROOM = { width: 11, height: 2.05 } as const;
const SWITCH_GAP = { right: 0.8, bottom: 0.25 } as const;
const FOOTER_HEIGHT = 2.3;

export const reserveCardControls = ({ fontSize }: BoardArea, hasSwitch: boolean): CardControlsRoom => ({
  switchWidth: hasSwitch ? fontSize * SWITCH_ROOM.width : 0,
  switchHeight: hasSwitch ? fontSize * SWITCH_ROOM.height : 0,
  footerHeight: fontSize * FOOTER_HEIGHT,
});

export const measureSwitch = ({ fontSize }: BoardArea): Readonly<Record<'width' | 'height', number>> => ({
  width: fontSize * (SWITCH_ROOM.width - SWITCH_GAP.right),
  height: fontSize * (SWITCH_ROOM.height - SWITCH_GAP.bottom),
});
