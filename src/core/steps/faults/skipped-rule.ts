// Finds the moment at which a rule that is switched off would have prevented a violation, by replaying the run with the rule restored.
import type { EventNumber, Micros } from '../../../base/index.ts';
import type { CoreClaim } from '../../claims/claim.ts';
import type { MessageRef, SlotEntry } from '../../claims/parts.ts';
import type { Moment } from '../../history/moment.ts';
import { nodeStateReaderOf, type AnyEventRecord, type AnyWorld, type InputJournalEntry, type NodeEvent } from '../../sim/index.ts';
import { deliveredMessages, oneFlightPerLink, toMessageRef, isApplyNote, protocolStepsOf } from '../step-context.ts';
import type { StepSource } from '../step-index.ts';
import type { AnyRuleSwitch } from '../../sim/protocol/protocol-registry.ts';
import type { UnsafeAction } from '../../claims/run-claims.ts';
import { messageTypesOf } from '../delays/waits.ts';
import { findPendingCommand } from '../consensus/client-steps.ts';
import { sameBallot } from '../../../consensus/index.ts';

/** A replay continues this many events past the violation, so that a mere delay of the violation does not count as preventing it. */
const EXTRA_EVENTS = 64;

interface FailedRun {
  readonly journal: readonly InputJournalEntry[];
  readonly violationEvent: EventNumber;
}

interface SkippedRule {
  readonly claim: CoreClaim;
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
    const before = inTime.world.clone();
    const record = inTime.step(run.journal)!;
    return { claim: claimSkippedRule(before, inTime.world, ruleSwitch, record, withRule), event: inTime.event, at: inTime.at };
  }
  return null;
}

/** Returns the event's most telling action. An event can have several, such as an election and the proposals that follow it. */
function findUnsafeAction(before: AnyWorld, world: AnyWorld, record: AnyEventRecord, unsent: readonly MessageRef[]): UnsafeAction | null {
  const reader = nodeStateReaderOf(world);
  const { notes } = reader.common(record);
  const [received] = deliveredMessages({ record });
  const ballot = received?.ballot ?? null;
  const has = (kind: NodeEvent['kind']): boolean => notes.some((note) => note.kind === kind);
  const toEntries = (items: readonly SlotEntry[]): SlotEntry[] => items.map(({ slot, entry }) => ({ slot, entry }));
  if (has('recovered')) return { type: 'restart' };
  if (record.worldNotes.some(({ kind }) => kind === 'sync-failed')) return { type: 'retry-fsync' };
  if (has('supported') && ballot !== null && received!.type === messageTypesOf(world, 'election').request) {
    const round = { node: received!.from, ballot, slot: null };
    return { type: 'support', isSecondVote: protocolStepsOf(world.config).wouldRefuse(before.node(record.actor).node, round) };
  }
  const votes = record.written.flatMap((row) => reader.voteIn(row.record) ?? []);
  if (votes.length > 0 && ballot !== null && received!.type === messageTypesOf(world, 'replication').request) {
    const promised = reader.promised(world.node(record.actor).node);
    return { type: 'store', entries: toEntries(votes), ...(!sameBallot(promised, ballot) && { promised }) };
  }
  const checkpoint = notes.find((note) => note.kind === 'checkpoint');
  if (checkpoint !== undefined) return { type: 'checkpoint', slot: checkpoint.index };
  if (has('apply')) return { type: 'apply', entries: toEntries(notes.filter(isApplyNote)) };
  for (const { id, message } of record.sent) {
    const command = message.type === 'Reply' && unsent.some((m) => m.id === id) ? findPendingCommand(world, message) : null;
    if (command !== null) return { type: 'reply', command };
  }
  if (has('propose')) return { type: 'propose', entries: toEntries(notes.filter((note) => note.kind === 'propose')) };
  const election = notes.findLast((note) => note.kind === 'campaigned' || note.kind === 'elected');
  if (election !== undefined) return { type: election.kind === 'elected' ? 'lead' : 'campaign', ballot: election.ballot };
  const [message] = [...unsent, ...oneFlightPerLink(record.sent).map(toMessageRef)];
  return message === undefined ? null : { type: 'send', message };
}

function claimSkippedRule(
  before: AnyWorld,
  world: AnyWorld,
  ruleSwitch: AnyRuleSwitch,
  record: AnyEventRecord,
  withRule: AnyEventRecord,
): CoreClaim {
  const reader = nodeStateReaderOf(world);
  const refuses = (r: AnyEventRecord): boolean => reader.common(r).notes.some((n) => n.kind === 'rejected');
  const [received = null] = deliveredMessages({ record });
  const isUnsent = ({ type }: MessageRef): boolean => !withRule.sent.some((f) => toMessageRef(f).type === type);
  const unsent = oneFlightPerLink(record.sent.map(toMessageRef).filter(isUnsent));
  const node = world.nodes[record.actor - 1]?.id ?? null;
  const action = findUnsafeAction(before, world, record, unsent);
  return {
    kind: 'rule-skipped',
    protocol: world.config.protocol,
    ruleSwitch,
    node,
    received,
    unsent,
    ...(action && { action }),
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
