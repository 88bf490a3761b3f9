// Finds the moment at which a rule that is switched off would have prevented a violation, by replaying the run with the rule restored.
import type { EventNumber, Micros } from '../../base/index.ts';
import type { Claim } from '../claims/claim.ts';
import type { MessageRef } from '../claims/parts.ts';
import type { Moment } from '../history/moment.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld, type InputJournalEntry } from '../sim/index.ts';
import { deliveredMessages, onePerLink, toMessageRef } from './step-context.ts';
import type { StepSource } from './step-index.ts';
import type { AnyRuleSwitch } from '../sim/protocol-registry.ts';

/** A replay continues this many events past the violation, so that a mere delay of the violation does not count as preventing it. */
const EXTRA_EVENTS = 64;

interface FailedRun {
  readonly journal: readonly InputJournalEntry[];
  readonly violationEvent: EventNumber;
}

interface SkippedRule {
  readonly claim: Claim;
  readonly event: EventNumber;
  readonly at: Micros;
}

/**
 * Finds the moment, from event `first` on, at which a rule that is switched off would have prevented the violation, by replaying the run
 * with the rule restored. Returns null if no rule switch explains the violation.
 */
export function findSkippedRule(source: StepSource, first: EventNumber, violationEvent: EventNumber): SkippedRule | null {
  const run = { journal: source.journal, violationEvent };
  const start = advanceCopy(source.momentAt(first), first, run);
  for (const ruleSwitch of advanceCopy(start, violationEvent, run).world.config.switches) {
    const switchedOn = run.journal.find(({ input }) => input.kind === 'break-rule' && input.name === ruleSwitch)?.event ?? -1;
    let inTime = advanceCopy(start, switchedOn + 1, run);
    if (!replayWithRule(inTime, ruleSwitch, run).isSafe) continue;
    // Bisection ends at an event before which restoring the rule is in time, and after which it is too late.
    for (let tooLate = run.violationEvent + 1; tooLate > inTime.event + 1;) {
      const middle = advanceCopy(inTime, (inTime.event + tooLate) >> 1, run);
      if (replayWithRule(middle, ruleSwitch, run).isSafe) inTime = middle;
      else tooLate = middle.event;
    }
    const withRule = replayWithRule(inTime, ruleSwitch, run).first!;
    const record = inTime.step(run.journal)!;
    return { claim: claimSkippedRule(inTime.world, ruleSwitch, record, withRule), event: inTime.event, at: inTime.at };
  }
  return null;
}

function claimSkippedRule(world: AnyWorld, ruleSwitch: AnyRuleSwitch, record: AnyEventRecord, withRule: AnyEventRecord): Claim {
  const reader = nodeStateReaderOf(world);
  const refuses = (r: AnyEventRecord): boolean => reader.common(r).notes.some((n) => n.kind === 'rejected');
  const [received = null] = deliveredMessages({ record });
  const isUnsent = ({ type }: MessageRef): boolean => !withRule.sent.some((f) => toMessageRef(f).type === type);
  return {
    kind: 'rule-skipped',
    protocol: world.config.protocol,
    ruleSwitch,
    node: world.nodes[record.actor - 1]?.id ?? null,
    received,
    unsent: onePerLink(record.sent.map(toMessageRef).filter(isUnsent)),
    wouldRefuse: received !== null && refuses(withRule) && !refuses(record),
    events: [record.number],
  };
}

function advanceCopy(moment: Moment, event: EventNumber, { journal }: FailedRun): Moment {
  const copy = moment.clone();
  while (copy.event < event) copy.step(journal);
  return copy;
}

/** Each later input keeps its event number, and takes effect as close to its time as the other events allow. */
function replayWithRule(
  from: Moment,
  ruleSwitch: AnyRuleSwitch,
  { journal, violationEvent }: FailedRun,
): { readonly isSafe: boolean; readonly first: AnyEventRecord | null } {
  const { world, checks } = from.clone();
  world.config = { ...world.config, switches: world.config.switches.filter((name) => name !== ruleSwitch) };
  world.applySettings();
  const inputs = new Map(
    journal.filter(({ event }) => event >= from.event && event <= violationEvent).map((entry) => [entry.event, entry]),
  );
  let first: AnyEventRecord | null = null;
  try {
    while (world.events <= violationEvent + EXTRA_EVENTS) {
      const entry = inputs.get(world.events);
      const record = entry ? world.apply(entry.input, Math.min(Math.max(entry.at, world.now), world.nextAt() ?? Infinity)) : world.step();
      if (record === null) break;
      first ??= record;
      if (checks.observe(record, world) !== null) return { isSafe: false, first };
    }
  } catch {
    return { isSafe: false, first }; // The node's assertions expect a state that the missing rule has already broken.
  }
  return { isSafe: true, first };
}
