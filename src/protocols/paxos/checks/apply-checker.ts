// Checks applied entries against the chosen entries: I6 (applied in order, without gaps, once each), I7 (equal digests at equal slots) and
// the first half of I8 (a command takes effect once).
import { ChunkedArray } from '../../../base/chunked-array.ts';
import { formatDigest, nodeName, type NodeId, type SessionId, type Slot } from '../../../base/index.ts';
import { formatCommandId, sameEntry, type AppliedCommandOutcome, type OperationResult } from '../../../consensus/index.ts';
import type { ChosenEntryTracker } from './choice-tracker.ts';
import type { ReadChecker } from '../../../core/checks/read-checker.ts';
import {
  formatEntryInFinding,
  makeInvariantFinding,
  formatOperationResult,
  type InvariantFinding,
  type InvariantCheckCounts,
} from '../../../core/checks/findings.ts';
import type { PaxosDecisionOfKind } from '../algorithm/effects.ts';

/** The result reported by the first node to apply a slot. Immutable. */
interface FirstApplyReport {
  readonly digest: number;
  /** Number of the slot's commands that took effect. */
  readonly effects: number;
  readonly by: NodeId;
}

/** A session's last command that took effect. Immutable. */
export interface LastAppliedCommand {
  readonly sequence: number;
  readonly slot: Slot;
  readonly result: OperationResult;
}

/** Placeholder for a node's applied index until the node reports it, in a run that starts from existing disks. */
const UNKNOWN = -1;

/** Mutable; copy with `clone()`. */
export class ApplyChecker {
  private upTo: Slot[];
  private announced = new ChunkedArray<FirstApplyReport>();
  private effects = new Map<SessionId, LastAppliedCommand>();

  constructor(nodes: number, known: boolean) {
    this.upTo = Array.from({ length: nodes + 1 }, () => (known ? 0 : UNKNOWN));
  }

  /** Returns the applied index that the node has reported since it started. */
  appliedIndexOf(node: NodeId): Slot {
    return this.upTo[node]!;
  }

  effect(session: SessionId): LastAppliedCommand | undefined {
    return this.effects.get(session);
  }

  /** Resets the node's applied index to a checkpoint that it recovered from or installed. */
  resetAppliedIndex(node: NodeId, index: Slot): void {
    this.upTo[node] = index;
  }

  /** Returns the digest reported by the first node to apply the slot. */
  digestAt(slot: Slot): number | undefined {
    return this.announced.get(slot)?.digest;
  }

  /** Discards the slots that every node has in a durable checkpoint. */
  forget(index: Slot): void {
    this.announced.forget(Math.min(index, this.announced.length));
  }

  /** Initializes the checker from a checkpoint, for a run that starts from existing disks. */
  assumeCheckpoint(index: Slot, digest: number, sessions: readonly (readonly [SessionId, number, OperationResult])[]): void {
    for (const [session, sequence, result] of sessions) this.effects.set(session, { sequence, slot: index, result });
    this.announced.set(index, { digest, effects: 0, by: 0 });
  }

  /** Invariants I6, I8, I7: checks a node's report that it applied a slot. */
  onApply(
    node: NodeId,
    note: PaxosDecisionOfKind<'apply'>,
    choices: ChosenEntryTracker,
    reads: ReadChecker,
    tried: InvariantCheckCounts,
    out: InvariantFinding[],
  ): void {
    const orderFinding = this.checkOrder(node, note, choices, tried);
    if (orderFinding !== null) out.push(orderFinding);
    if (choices.isForgotten(note.slot)) return;
    if (this.announced.get(note.slot) === undefined && note.entry.type === 'commands')
      reads.onEffect(note.slot, note.entry.commands, note.results);
    const slotFinding = this.checkSlotResult(node, note, choices, tried);
    if (slotFinding !== null) out.push(slotFinding);
  }

  /** Records the expected result of applying a chosen slot, for a run that starts from existing disks. */
  assume(slot: Slot, digest: number, results: readonly AppliedCommandOutcome[]): void {
    for (const r of results) if (!r.repeated) this.effects.set(r.session, { sequence: r.sequence, slot, result: r.result });
    this.announced.set(slot, { digest, effects: countEffects(results), by: 0 });
  }

  clone(): ApplyChecker {
    const copy = new ApplyChecker(0, true);
    copy.upTo = this.upTo.slice();
    copy.announced = this.announced.clone();
    copy.effects = new Map(this.effects);
    return copy;
  }

  private checkOrder(
    node: NodeId,
    note: PaxosDecisionOfKind<'apply'>,
    choices: ChosenEntryTracker,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    tried.I6!++;
    const { slot, entry } = note;
    const before = this.upTo[node] ?? 0;
    this.upTo[node] = slot;
    if (slot !== before + 1 && before !== UNKNOWN) return outOfOrderFinding(node, slot, before);
    const c = choices.get(slot);
    if (c !== undefined && (c.entry === entry || sameEntry(c.entry, entry))) return null;
    const [problem, cause] =
      c === undefined
        ? ['is not chosen', `Slot ${slot} has no quorum`]
        : ['differs from the chosen entry', `A different entry is chosen in slot ${slot}`];
    const summary = `${nodeName(node)} applies an entry that ${problem}.`;
    const applies = `${nodeName(node)} applies ${formatEntryInFinding(entry)} in slot ${slot}.`;
    return makeInvariantFinding('I6', [node], slot, summary, applies, `${cause}: ${choices.describeVotes(slot)}.`);
  }

  private checkSlotResult(
    node: NodeId,
    note: PaxosDecisionOfKind<'apply'>,
    choices: ChosenEntryTracker,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    const { slot, digest, results } = note;
    const first = this.announced.get(slot);
    if (first === undefined) {
      const found = this.checkFirstApply(node, slot, results, choices, tried);
      this.announced.set(slot, { digest, effects: countEffects(results), by: node });
      return found;
    }
    if (results.length > 0) tried.I8!++;
    if (countEffects(results) !== first.effects) return this.effectsDiffer(node, slot, results, first);
    tried.I7!++;
    return first.digest === digest ? null : digestMismatchFinding(node, slot, digest, first);
  }

  // Invariant I8: in slot order, a command takes effect if and only if its sequence number is above its session's last.
  private checkFirstApply(
    node: NodeId,
    slot: Slot,
    results: readonly AppliedCommandOutcome[],
    choices: ChosenEntryTracker,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    for (const r of results) {
      tried.I8!++;
      const last = this.effects.get(r.session);
      const isNew = last === undefined || r.sequence > last.sequence;
      if (isNew === r.repeated) return wrongEffectFinding(node, slot, r, last, choices);
      if (isNew) this.effects.set(r.session, { sequence: r.sequence, slot, result: r.result });
    }
    return null;
  }

  private effectsDiffer(node: NodeId, slot: Slot, results: readonly AppliedCommandOutcome[], first: FirstApplyReport): InvariantFinding {
    const r = results.find((x) => !x.repeated && (this.effects.get(x.session)?.slot ?? slot) !== slot) ?? results[0];
    const name = r === undefined ? 'A command' : formatCommandId(r.session, r.sequence);
    return makeInvariantFinding(
      'I8',
      first.by === 0 ? [node] : [first.by, node],
      slot,
      `${name} takes effect on one node and not on another.`,
      `On the first node to apply slot ${slot}${first.by === 0 ? '' : ` (${nodeName(first.by)})`}, ${first.effects} of the slot’s commands took effect.`,
      `On ${nodeName(node)}, ${countEffects(results)} of them took effect.`,
    );
  }
}

function countEffects(results: readonly AppliedCommandOutcome[]): number {
  let n = 0;
  for (const r of results) if (!r.repeated) n++;
  return n;
}

function outOfOrderFinding(node: NodeId, slot: Slot, before: Slot): InvariantFinding {
  const summary = slot <= before ? `${nodeName(node)} applies slot ${slot} a second time.` : `${nodeName(node)} applies a slot past a gap.`;
  return makeInvariantFinding(
    'I6',
    [node],
    slot,
    summary,
    `${nodeName(node)}’s applied index is ${before}.`,
    `It applies slot ${slot} next, instead of slot ${before + 1}.`,
  );
}

function wrongEffectFinding(
  node: NodeId,
  slot: Slot,
  r: AppliedCommandOutcome,
  last: LastAppliedCommand | undefined,
  choices: ChosenEntryTracker,
): InvariantFinding {
  const name = formatCommandId(r.session, r.sequence);
  if (last === undefined || r.sequence > last.sequence)
    return makeInvariantFinding(
      'I8',
      [node],
      slot,
      `${name} is wrongly treated as a duplicate.`,
      `No command of that session with sequence number ${r.sequence} or higher took effect before slot ${slot}.`,
      `${nodeName(node)} applies ${name} in slot ${slot} without effect.`,
    );
  return makeInvariantFinding(
    'I8',
    [node],
    slot,
    `${name} takes effect a second time.`,
    describeEarlierExecution(r, last, choices),
    `${nodeName(node)} executes ${name} in slot ${slot} (${formatOperationResult(r.result)}).`,
  );
}

/** The checker keeps only a session's last command, so it looks for an earlier one in the chosen entries that no checkpoint has replaced. */
function describeEarlierExecution(
  { session, sequence }: AppliedCommandOutcome,
  last: LastAppliedCommand,
  choices: ChosenEntryTracker,
): string {
  const name = formatCommandId(session, sequence);
  if (sequence === last.sequence) return `${name} was executed in slot ${last.slot} (${formatOperationResult(last.result)}).`;
  const successor = formatCommandId(session, last.sequence);
  for (let slot = last.slot; !choices.isForgotten(slot); slot--) {
    const entry = choices.get(slot)?.entry;
    if (entry?.type === 'commands' && entry.commands.some((command) => command.session === session && command.sequence === sequence))
      return `${name} was already applied in slot ${slot}, and ${successor} followed it in slot ${last.slot}.`;
  }
  return `${name} is older than ${successor}, which was executed in slot ${last.slot}.`;
}

function digestMismatchFinding(node: NodeId, slot: Slot, digest: number, first: FirstApplyReport): InvariantFinding {
  const by = first.by === 0 ? 'the initial disks' : nodeName(first.by);
  return makeInvariantFinding(
    'I7',
    first.by === 0 ? [node] : [first.by, node],
    slot,
    `Two nodes have different states after applying slot ${slot}.`,
    `After slot ${slot}, the state digest of ${by} is ${formatDigest(first.digest)}.`,
    `After slot ${slot}, the state digest of ${nodeName(node)} is ${formatDigest(digest)}.`,
  );
}
