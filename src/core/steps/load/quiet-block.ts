// Finds the steps of a block of heavy, undisturbed load. Only the load's own steps can occur there, so the block needs neither a detector
// nor a warm-up. With a keyframe at its end, it is replayed only up to the load's last report, if it has one.
import type { Moment } from '../../history/moment.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import type { Step } from '../../view/board/step.ts';
import { tryToAdvance, type StepBlock } from '../block-scan.ts';
import { findLoadStep, findQuietStart, areStepsHiddenByLoad, makeLoadReminderStep } from './load-steps.ts';
import { BLOCK_EVENTS } from '../step-detector.ts';

/**
 * Scans the block that follows `moment`, which must have no input. `endKeyframe` is the state at the block's end, if it is known. Advances
 * `moment` as far as the scan has to replay. Returns null as soon as the block turns out to need a `BlockScan`.
 */
export function scanQuietBlock(moment: Moment, journal: readonly InputJournalEntry[], endKeyframe?: Moment): StepBlock | null {
  const { config } = moment.world;
  if (!areStepsHiddenByLoad(moment, journal) || config.switches.length > 0 || config.rules) return null;
  const start = { event: moment.event, at: moment.at };
  const quietStart = findQuietStart(moment, journal);
  const violationEvent = moment.violation?.event;
  const harmCount = moment.harms.found.length;
  // Without an input, none of these conditions can become true again, so a later state speaks for all events since the start.
  const isQuietUpTo = ({ load, violation, harms }: Moment): boolean =>
    load.isHeavy && load.disturbedAt < start.event && violation?.event === violationEvent && harms.found.length === harmCount;
  if (endKeyframe !== undefined && !isQuietUpTo(endKeyframe)) return null;
  const replayEnd = endKeyframe === undefined ? start.event + BLOCK_EVENTS : (endKeyframe.load.latest?.event ?? 0);
  const steps: Step[] = [];
  while (moment.event < replayEnd) {
    if (!tryToAdvance(moment, journal) || !isQuietUpTo(moment)) return null;
    const step = findLoadStep(moment, 0);
    if (step !== null) steps.push(step);
  }
  return {
    steps: steps.length > 0 ? steps : [makeLoadReminderStep(endKeyframe ?? moment, start)!],
    isLast: false,
    isSettled: false,
    isFinal: true,
    quietStart,
  };
}
