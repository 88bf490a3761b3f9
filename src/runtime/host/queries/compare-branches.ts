// Compares two branches by replaying copies of both, to find the divergence point, the first differing event and each outcome.
import { formatDigest, type EventNumber, type Micros } from '../../../base/index.ts';
import { branchInputsFrom, findDivergenceEvent, type Branch } from '../../../core/history/branch.ts';
import type { Moment } from '../../../core/history/moment.ts';
import type { Timeline } from '../../../core/history/timeline.ts';
import type { InputJournalEntry, AnySimNode, AnyWorld } from '../../../core/sim/types.ts';
import type { DescribedEvent } from '../../../core/narration/described-event.ts';
import { describeInput } from '../../../core/narration/describe-input.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { sameEntry } from '../../../consensus/entry.ts';
import { formatEntryPhrase } from '../../../core/narration/narration-helpers.ts';
import { buildLeaderFrame, buildNodeFrame } from '../../../core/view/project-node.ts';
import type { ComparedBranch, BranchComparison, RunOutcomeSummary, NodeOutcomeSummary } from '../protocol.ts';
import { describeEventWithViolation } from './describe-checked-event.ts';
import type { RestoreProgress } from '../../../core/history/restore.ts';
import { invariantNameOf } from '../../../core/view/labels.ts';
import { formatBranchName } from './branch-names.ts';
import { rewordViolation } from './reword-violations.ts';
import { ONE_VALUE_SLOT } from '../../../consensus/one-value.ts';

function summarizeOutcome({ event, at, world, checks, counters, violation }: Moment): RunOutcomeSummary {
  const decision = checks.chosen(ONE_VALUE_SLOT);
  const leader = buildLeaderFrame(world);
  return {
    event,
    at,
    leader: leader === null ? null : { node: leader.node, ballot: leader.ballot.text },
    chosen: checks.lastChosen(),
    ...(world.config.oneValue && { chosenValue: decision === undefined ? null : formatEntryPhrase(decision.entry) }),
    acknowledged: counters.acknowledged,
    elections: counters.elections,
    messages: counters.messages,
    nodes: world.nodes.map((n) => nodeOutcome(world, n)),
    violation: violation === null ? '' : `${invariantNameOf(violation.invariant)}: ${violation.says}`,
  };
}

// A crashed node has no state machine, so it has no digest. Other digests cover the machine and the client sessions.
function nodeOutcome(world: AnyWorld, n: AnySimNode): NodeOutcomeSummary {
  const { id, status, promised, appliedIndex } = buildNodeFrame(world, n, []);
  const digest = status === 'crashed' ? '' : formatDigest(n.node.machine.digest());
  return { node: id, status, promised: promised?.text ?? '', applied: appliedIndex, digest };
}

/** Returns the first slot in which the two runs chose different entries, or null. */
function findFirstDifferingSlot(a: Moment, b: Moment): BranchComparison['slot'] {
  const last = Math.min(a.checks.lastChosen(), b.checks.lastChosen());
  for (let slot = 1; slot <= last; slot++) {
    const left = a.checks.chosen(slot);
    const right = b.checks.chosen(slot);
    if (left === undefined || right === undefined || sameEntry(left.entry, right.entry)) continue;
    return { slot, chosen: [formatEntryPhrase(left.entry), formatEntryPhrase(right.entry)] };
  }
  return null;
}

/** Number of events shown before the branches fork, after they fork, and around the first event that differs. */
const EVENTS_BEFORE_FORK = 3;
const EVENTS_AFTER_FORK = 4;
const CONTEXT_EVENTS = 3;
const MAX_ACTIONS_SHOWN = 5;
/** Maximum events shown per branch, excluding those around the first event that differs. */
const MAX_EVENTS_SHOWN = 12;
/** Number of events replayed per branch before the comparison generator yields. */
const EVENTS_PER_YIELD = 100;

interface BranchCursor {
  readonly branch: Branch;
  readonly journal: readonly InputJournalEntry[];
  readonly tip: EventNumber;
  readonly moment: Moment;
  readonly events: DescribedEvent[];
  /** The latest replayed events, buffered as context for the first event that differs between the branches. */
  recent: DescribedEvent[];
  readonly end: Moment;
  readonly meanwhile: Moment;
}

/** `moment` must be a copy. */
function withRewordedViolation(t: Timeline, branch: Branch, moment: Moment): Moment {
  moment.violation = rewordViolation(t, moment, { journal: branch.journal, momentAt: (event) => t.momentOf(branch, event) });
  return moment;
}

/** Copies the required state from the timeline, so the returned generator is independent of it. */
export function beginBranchComparison(t: Timeline, a: Branch, b: Branch): Generator<RestoreProgress, BranchComparison> {
  const divergence = findDivergenceEvent(a, b);
  const until = Math.min(a.tipAt, b.tipAt);
  const makeCursor = (branch: Branch): BranchCursor => ({
    branch,
    journal: [...branch.journal],
    tip: branch.tipEvent,
    moment: t.momentOf(branch, Math.max(0, divergence - EVENTS_BEFORE_FORK)),
    events: [],
    recent: [],
    end: withRewordedViolation(t, branch, t.momentOf(branch, branch.tipEvent)),
    meanwhile: withRewordedViolation(t, branch, t.momentOfTime(branch, until)),
  });
  return compare(makeCursor(a), makeCursor(b), divergence, until);
}

function* compare(a: BranchCursor, b: BranchCursor, divergence: EventNumber, until: Micros): Generator<RestoreProgress, BranchComparison> {
  const common = stepTo(a, divergence);
  stepTo(b, divergence);
  const digest = a.moment.world.digest();
  // A mismatch here means that the engine is not deterministic.
  if (digest !== b.moment.world.digest())
    throw new Error(`the branches differ before event ${divergence}, where neither has an input of its own`);
  const ends = divergence >= Math.min(a.tip, b.tip);
  const found = yield* findFirstDifference(a, b, divergence);
  for (const s of [a, b]) for (const event of stepTo(s, Math.min(s.tip, s.moment.event + CONTEXT_EVENTS))) recordEvent(s, event);
  return {
    parts: ends ? null : divergence,
    common: { events: divergence, digest: formatDigest(digest), last: common },
    sides: [sideOf(a, divergence, found?.[0] ?? null), sideOf(b, divergence, found?.[1] ?? null)],
    slot: findFirstDifferingSlot(a.end, b.end),
    until,
  };
}

const sideOf = (s: BranchCursor, divergence: EventNumber, differs: EventNumber | null): ComparedBranch => {
  const inputs = branchInputsFrom({ ...s.branch, journal: [...s.journal], tipEvent: s.tip }, divergence);
  return {
    branch: s.branch.id,
    name: formatBranchName(s.branch, s.moment.world.config),
    acts: inputs
      .slice(0, MAX_ACTIONS_SHOWN)
      .map(({ event, at, input }) => ({ event, at, text: describeInput(input, termsOf(s.moment.world.config)) })),
    actCount: inputs.length,
    events: s.events,
    differs,
    end: summarizeOutcome(s.end),
    meanwhile: summarizeOutcome(s.meanwhile),
  };
};

/** Returns the numbers of the first events that differ, ignoring user actions, or null if none differ. */
function* findFirstDifference(
  a: BranchCursor,
  b: BranchCursor,
  divergence: EventNumber,
): Generator<RestoreProgress, [EventNumber, EventNumber] | null> {
  const total = Math.min(a.tip, b.tip) - divergence;
  for (let n = 1; ; n++) {
    const left = nextSimulatedEvent(a);
    const right = nextSimulatedEvent(b);
    if (left === null || right === null) return null;
    if (!sameEvent(left, right)) {
      recordEvent(a, left);
      recordEvent(b, right);
      return [left.event, right.event];
    }
    recordCommonEvent(a, left, divergence);
    recordCommonEvent(b, right, divergence);
    if (n % EVENTS_PER_YIELD === 0) yield { done: a.moment.event - divergence, total };
  }
}

// Compares only time, actor and text, because a user action shifts event and message numbers.
const sameEvent = (a: DescribedEvent, b: DescribedEvent): boolean => a.at === b.at && a.actor === b.actor && a.text === b.text;

// Advances to the next event that is not a user action, recording the user actions that it skips.
function nextSimulatedEvent(s: BranchCursor): DescribedEvent | null {
  for (;;) {
    if (s.moment.event >= s.tip) return null;
    const isInputNext = s.moment.isInputNext(s.journal);
    const event = step(s);
    if (event === null || !isInputNext) return event;
    if (s.events.length < MAX_EVENTS_SHOWN) recordEvent(s, event);
  }
}

// Records an event common to both branches: in `events` if it is near their fork, otherwise in the rolling `recent` buffer.
function recordCommonEvent(s: BranchCursor, event: DescribedEvent, divergence: EventNumber): void {
  if (event.event < divergence + EVENTS_AFTER_FORK && s.events.length < EVENTS_AFTER_FORK) s.events.push(event);
  else s.recent = [...s.recent.slice(1 - CONTEXT_EVENTS), event];
}

function recordEvent(s: BranchCursor, event: DescribedEvent): void {
  s.events.push(...s.recent, event);
  s.recent = [];
}

function stepTo(s: BranchCursor, event: EventNumber): DescribedEvent[] {
  const seen: DescribedEvent[] = [];
  while (s.moment.event < event) {
    const next = step(s);
    if (next === null) break;
    seen.push(next);
  }
  return seen;
}

function step({ moment, journal }: BranchCursor): DescribedEvent | null {
  const record = moment.step(journal);
  return record === null ? null : describeEventWithViolation(record, moment);
}
