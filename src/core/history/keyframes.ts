// Keyframes are periodic copies of the simulation state, from which any other state is reached by replay. When there are too many, every
// second keyframe is dropped and the interval doubles. A seek therefore replays at most one interval, and memory stays bounded. Keyframes
// share unchanged data with their neighbors.
import { partitionPoint, type EventNumber, type Micros } from '../../base/index.ts';
import { findForkParent, type Branch } from './branch.ts';
import type { Moment } from './moment.ts';

/** This many state snapshots take about 140 MB in a run of a million events. Replay costs about 1.6 µs per event. */
const MAX_KEYFRAMES = 1000;
/**
 * Initial keyframe interval, in events. Copying adds about 50% to the execution time at 256 and about 17% at 1024, where a seek still takes
 * under 2 ms.
 */
const INITIAL_INTERVAL = 1024;

/** Number of events between state snapshots saved to storage. Replaying this many takes a fraction of a second. */
export const KEYFRAME_SAVE_INTERVAL = 65_536;

/** A saved simulation state of a branch, used as a starting point for replay. */
export interface Keyframe {
  readonly event: EventNumber;
  readonly at: Micros;
  /** Returns the simulation state, which all callers share. Clone the state before executing events on it. */
  readonly moment: () => Moment;
}

function keyframeOf(moment: Moment): Keyframe {
  const copy = moment.clone();
  return { event: copy.event, at: copy.at, moment: () => copy };
}

/** Returns a branch's state after `event` events if a keyframe has it. All callers share the state, so do not mutate it. */
export function findKeyframeState(branch: Branch, event: EventNumber): Moment | undefined {
  const { keyframes } = findForkParent(branch, event);
  const keyframe = keyframes[partitionPoint(keyframes.length, (i) => keyframes[i]!.event < event)];
  return keyframe?.event === event ? keyframe.moment() : undefined;
}

/** Maintains the keyframes of all branches. Owned by the timeline. */
export class KeyframeIndex {
  interval = INITIAL_INTERVAL;
  private keyframeCount = 0;
  private readonly maxKeyframes: number;

  constructor(max = MAX_KEYFRAMES) {
    this.maxKeyframes = max;
  }

  /** Call after every executed or replayed event. Replay adds keyframes too, because a run that was just opened has only a few. */
  addIfDue(branch: Branch, moment: Moment, branches: Iterable<Branch>): void {
    if (moment.event % this.interval === 0) this.add(branch, moment, branches);
  }

  /** Adds a keyframe at any event. One that lies between the periodic keyframes lasts until the interval doubles. */
  add(branch: Branch, moment: Moment, branches: Iterable<Branch>): void {
    const { event } = moment;
    const { keyframes } = findForkParent(branch, event);
    const index = partitionPoint(keyframes.length, (i) => keyframes[i]!.event < event);
    if (keyframes[index]?.event === event) return;
    keyframes.splice(index, 0, keyframeOf(moment));
    if (++this.keyframeCount > this.maxKeyframes) this.doubleInterval(branches);
  }

  /** Adds state snapshots loaded from storage. None may precede the event at which the branch forked. */
  addPersisted(branch: Branch, persisted: readonly Keyframe[]): void {
    const existing = new Set(branch.keyframes.map((k) => k.event));
    const missing = persisted.filter((k) => !existing.has(k.event));
    this.keyframeCount += missing.length;
    branch.keyframes = [...branch.keyframes, ...missing].sort((a, b) => a.event - b.event);
  }

  /** Adds the first state snapshot of a new branch. */
  addFirst(branch: Branch, moment: Moment): void {
    branch.keyframes.push(keyframeOf(moment));
    this.keyframeCount++;
  }

  /** Drops the state snapshots of a deleted branch. */
  removeBranch(branch: Branch): void {
    this.keyframeCount -= branch.keyframes.length;
    branch.keyframes = [];
  }

  /** Returns the latest state snapshot at or before `event` and virtual time `at`, from the branch or its ancestors. */
  nearest(branch: Branch, event: EventNumber, at: Micros = Infinity): Keyframe {
    const { keyframes, parent, forkEvent } = branch;
    const count = partitionPoint(keyframes.length, (i) => keyframes[i]!.event <= event && keyframes[i]!.at <= at);
    // The recursion ends, because the root branch has a snapshot at event 0.
    return keyframes[count - 1] ?? this.nearest(parent!, Math.min(event, forkEvent), at);
  }

  /** Returns the state of the latest matching keyframe up to `event`, or else of the first keyframe. */
  findLatestState(branch: Branch, event: EventNumber, matches: (moment: Moment) => boolean): Moment {
    let found = this.nearest(branch, event);
    while (found.event > 0 && !matches(found.moment())) found = this.nearest(branch, found.event - 1);
    return found.moment();
  }

  private doubleInterval(branches: Iterable<Branch>): void {
    this.interval *= 2;
    this.keyframeCount = 0;
    for (const b of branches) {
      b.keyframes = b.keyframes.filter((k) => k.event % this.interval === 0);
      this.keyframeCount += b.keyframes.length;
    }
  }
}
