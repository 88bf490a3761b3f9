// The automatic speed. It decides how long each state between two steps stays on screen: slow near the steps, fast through quiet time, and
// long enough to read the first step's caption while it describes the picture.
import type { Moment } from '../../history/moment.ts';
import { isHeartbeat } from '../../sim/messages/table.ts';
import { busySeconds, type ScreenTime, type Span } from '../../view/board/motion.ts';
import { stepSeconds, type Step } from '../../view/board/step.ts';
import { isCaptionStillTrue } from './caption-lifetime.ts';
import type { StepSource } from '../step-index.ts';

/** The screen time of one heartbeat interval in an idle cluster. */
const HEARTBEAT_SECONDS = 2;
/** For this long after a step and before the next, the clock does not hurry. */
const NEAR_STEP_SECONDS = 0.8;
/** The rest of the way is shortened to these durations. */
const MAX_SECONDS: ScreenTime = { busy: 4, waiting: 2.5 };
/** Messages never get less than this share of their usual screen time. */
const MIN_BUSY_SCALE = 0.25;
/** A slide needs time to look at its picture. A moving picture is watched while the caption is read. */
const READING_SHARE = 0.8;
/** At least this share of the reading time goes to the states just after the step, which the caption describes best. */
const EARLY_SHARE = 0.5;

const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);

function measureState(moment: Moment, { journal }: StepSource): ScreenTime {
  const { world, at } = moment;
  const end = moment.nextAt(journal) ?? at;
  if (end === at) return { busy: 0, waiting: 0 };
  const messages = world.flights().flatMap((f): Span[] => (isHeartbeat(f.message) ? [] : [[f.sentAt, f.arrivesAt]]));
  const syncs = world.nodes.flatMap(({ status, disk: { sync } }): Span[] =>
    sync === null || status === 'crashed' ? [] : [[sync.began, sync.dueAt]],
  );
  return {
    busy: busySeconds([at, end], messages, syncs),
    waiting: HEARTBEAT_SECONDS * Math.min(1, (end - at) / world.config.heartbeatMicros),
  };
}

const unhurried = ({ busy, waiting }: ScreenTime): number => Math.max(busy, waiting);

/** Returns the least screen time of a step's caption. */
export const captionSeconds = (step: Step): number => READING_SHARE * stepSeconds(step);

/** Returns the screen time of a state after the run's last step. */
export const idleSeconds = (moment: Moment, source: StepSource): number => unhurried(measureState(moment, source));

/**
 * Returns the screen time of each state from `step` up to `next`, starting with the step's own. Two steps of one event have one state. The
 * clock stands still only if no virtual time passes while the caption holds.
 */
export function planScreenSecondsPerState(source: StepSource, step: Step, next: Step): number[] {
  const reading = captionSeconds(step);
  if (next.at === step.at) return [reading];
  const moment = source.momentAt(step.event);
  const needs = [measureState(moment, source)];
  let holdingStates = Number(isCaptionStillTrue(step, moment, source));
  while (moment.event < next.event - 1 && moment.step(source.journal) !== null) {
    if (holdingStates === needs.length && isCaptionStillTrue(step, moment, source)) holdingStates++;
    needs.push(measureState(moment, source));
  }
  const early = sharesNearStart(needs);
  const late = sharesNearStart(needs.toReversed()).reverse();
  // Under heavy load, messages are always in flight, so they cannot all get their time.
  const busyScale = Math.max(moment.load.isHeavy ? 0 : MIN_BUSY_SCALE, Math.min(1, MAX_SECONDS.busy / sum(needs.map(({ busy }) => busy))));
  const waitingScale = Math.min(1, MAX_SECONDS.waiting / sum(needs.map(({ waiting }) => waiting)));
  const seconds = needs.map((need, i) => {
    const near = Math.min(1, early[i]! + late[i]!);
    return near * unhurried(need) + (1 - near) * Math.max(need.busy * busyScale, need.waiting * waitingScale);
  });
  const earlySeconds = needs.slice(0, holdingStates).map((need, i) => unhurried(need) * early[i]!);
  return [...stretchForReading(seconds.slice(0, holdingStates), earlySeconds, reading), ...seconds.slice(holdingStates)];
}

function stretchForReading(seconds: readonly number[], earlySeconds: readonly number[], reading: number): number[] {
  if (sum(seconds) === 0) return seconds.with(0, reading);
  const earlyStretch = Math.max(1, (EARLY_SHARE * reading) / sum(earlySeconds));
  const slowed = seconds.map((value, i) => value + (earlyStretch - 1) * earlySeconds[i]!);
  const stretch = Math.max(1, reading / sum(slowed));
  return slowed.map((value) => value * stretch);
}

/** Returns the share of each state that lies within `NEAR_STEP_SECONDS` of the first. */
function sharesNearStart(needs: readonly ScreenTime[]): number[] {
  let remaining = NEAR_STEP_SECONDS;
  return needs.map(unhurried).map((seconds) => {
    const near = Math.min(seconds, remaining);
    remaining -= near;
    return seconds === 0 ? 0 : near / seconds;
  });
}
