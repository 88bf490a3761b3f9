// Checks replies to clients: I9 (an answered command is chosen and survives every crash) and the second half of I8 (the reply matches the
// result of the command's single execution).
import { nodeName, phrase, type EventNumber, type NodeId, type SessionId, type Slot } from '../../../base/index.ts';
import {
  formatBallot,
  formatCommandId,
  nodeBitmask,
  type ClientReply,
  type Entry,
  type OperationResult,
} from '../../../consensus/index.ts';
import type { SimNode } from '../../../core/sim/types.ts';
import type { ApplyChecker } from './apply-checker.ts';
import type { ChosenEntryTracker } from './choice-tracker.ts';
import { summarizeDisk, type DiskSummary } from './promise-checker.ts';
import {
  formatEntryInFinding,
  formatEventPrefix,
  encodeBallot,
  makeInvariantFinding,
  formatNodesOrNobody,
  formatOperationResult,
  type InvariantFinding,
  type InvariantCheckCounts,
} from '../../../core/checks/findings.ts';
import type { MultiPaxos } from '../simulation/multi-paxos.ts';

/** A client session's last chosen command. Immutable. */
interface ChosenCommand {
  readonly sequence: number;
  readonly slot: Slot;
}

/** A session's last reply. Immutable. */
interface SentReply extends ChosenCommand {
  readonly event: EventNumber;
}

/** Mutable; copy with `clone()`. */
export class ReplyChecker {
  private chosen = new Map<SessionId, ChosenCommand>();
  private answered = new Map<SessionId, SentReply>();

  /** Records the commands of a chosen slot. From then on, nodes may reply to the clients that sent them. */
  onChosen(entry: Entry, slot: Slot): void {
    if (entry.type !== 'commands') return;
    for (const { session, sequence } of entry.commands) {
      const known = this.chosen.get(session);
      if (known === undefined || known.sequence < sequence) this.chosen.set(session, { sequence, slot });
    }
  }

  /** Invariants I9, I8: checks a reply to a client when it is sent. */
  onReply(node: NodeId, m: ClientReply, event: EventNumber, applied: ApplyChecker, tried: InvariantCheckCounts): InvariantFinding | null {
    tried.I9!++;
    const name = (): string => formatCommandId(m.session, m.sequence);
    const report = (invariant: string, slot: Slot | null, problem: string, fact: string): InvariantFinding => {
      const reply = `${formatEventPrefix(event)} ${nodeName(node)} answers ${name()} with ${formatOperationResult(m.result)}.`;
      return makeInvariantFinding(invariant, [node], slot, `${name()} is acknowledged${problem}.`, reply, fact);
    };
    const c = this.chosen.get(m.session);
    if (c === undefined) return report('I9', null, ', but is not chosen', 'No command of that session is chosen in any slot.');
    if (c.sequence < m.sequence)
      return report('I9', null, ', but is not chosen', `The session’s last chosen command is number ${c.sequence}, in slot ${c.slot}.`);
    if (c.sequence === m.sequence) this.answered.set(m.session, { sequence: m.sequence, slot: c.slot, event });
    tried.I8!++;
    const e = applied.effect(m.session);
    if (e === undefined || e.sequence < m.sequence) return report('I8', null, ', but was never executed', `No node has applied ${name()}.`);
    if (e.sequence > m.sequence || sameResult(e.result, m.result)) return null;
    return report('I8', e.slot, ' with the wrong result', `Its execution in slot ${e.slot} returned ${formatOperationResult(e.result)}.`);
  }

  /**
   * Invariant I9: after a crash, each session's last answered command must still be on a quorum of disks. Lost or damaged disks are exempt.
   */
  onCrash(
    crashed: SimNode<MultiPaxos>,
    nodes: readonly SimNode<MultiPaxos>[],
    harmed: (node: NodeId) => boolean,
    choices: ChosenEntryTracker,
    event: EventNumber,
    tried: InvariantCheckCounts,
  ): InvariantFinding | null {
    tried.I9!++;
    const disks = new Map<NodeId, DiskSummary>();
    const holds = (n: SimNode<MultiPaxos>, slot: Slot, code: number): boolean => {
      if (!disks.has(n.id)) disks.set(n.id, summarizeDisk(n.disk));
      const contents = disks.get(n.id)!;
      return harmed(n.id) || slot <= contents.covered || (contents.votes.get(slot) ?? 0) >= code;
    };
    for (const [session, answer] of this.answered) {
      const c = choices.get(answer.slot);
      // If the crashed disk still has the vote, nothing was lost, because the other disks are unchanged.
      if (c === undefined || c.event < 0 || holds(crashed, answer.slot, encodeBallot(c.ballot))) continue;
      const holders = nodes.filter((n) => holds(n, answer.slot, encodeBallot(c.ballot)));
      // A checkpoint that covers the slot proves it chosen to any node that installs it. Members that joined later have no votes there.
      const isCovered = holders.some((n) => disks.get(n.id)!.covered >= answer.slot);
      if (isCovered || choices.memberships().isQuorum(answer.slot, nodeBitmask(holders.map((n) => n.id)))) continue;
      const name = formatCommandId(session, answer.sequence);
      const summary = `${name} was acknowledged, but is no longer chosen.`;
      const first = `${formatEventPrefix(answer.event)} ${name} was acknowledged, because ${formatEntryInFinding(c.entry)} was chosen in slot ${answer.slot} ${phrase('in ballot')} ${formatBallot(c.ballot)}.`;
      return makeInvariantFinding(
        'I9',
        nodes.map((n) => n.id),
        answer.slot,
        summary,
        first,
        `${formatEventPrefix(event)} ${holders.length === 0 ? `no disk has that ${phrase('vote')}` : `that ${phrase('vote')} remains on disk only at ${formatNodesOrNobody(holders.map((n) => n.id))}`}.`,
      );
    }
    return null;
  }

  clone(): ReplyChecker {
    const copy = new ReplyChecker();
    copy.chosen = new Map(this.chosen);
    copy.answered = new Map(this.answered);
    return copy;
  }
}

const sameResult = (a: OperationResult, b: OperationResult): boolean =>
  a === b || (a.version === b.version && a.value === b.value && a.ok === b.ok);
