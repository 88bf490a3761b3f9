import { useLayoutEffect, useState } from 'react';
import { addChanges, listMovesAt, type Picture, type TimedChange, type ValueMove } from '../../../core/view/board/value-moves.ts';
import { useReducedMotion } from '../../kit/reduced-motion.ts';
import { frameSource } from '../../state/engine/frame-source.ts';

const NO_MOVES: readonly ValueMove[] = [];

/** Returns the values that are moving during playback at the automatic speed. They move beside the clock, and never hold it up. */
export function usePlayedMoves(): readonly ValueMove[] {
  const isReduced = useReducedMotion();
  const [moves, setMoves] = useState(NO_MOVES);
  useLayoutEffect(() => {
    if (isReduced) return undefined;
    let shown: Picture | null = null;
    let changes: readonly TimedChange[] = [];
    /** The screen time at tempo 1. */
    let seconds = 0;
    let paintedAtMs = performance.now();
    return frameSource.onPaint((frame) => {
      const { playing, automatic } = frameSource.latestMessage()!;
      const nowMs = performance.now();
      seconds += ((nowMs - paintedAtMs) / 1000) * (automatic?.tempo ?? 1);
      paintedAtMs = nowMs;
      const picture = { frame, step: frame.board?.recentStep ?? null };
      if (!playing || automatic === undefined) changes = [];
      else if (shown !== null && shown.frame !== frame) changes = addChanges(changes, shown, picture, seconds);
      shown = picture;
      changes = changes.filter(({ end }) => end > seconds);
      setMoves(changes.length === 0 ? NO_MOVES : listMovesAt(changes, seconds));
      // The clock can stand still while a value moves.
      if (changes.length > 0) frameSource.invalidate();
    });
  }, [isReduced]);
  return isReduced ? NO_MOVES : moves;
}
