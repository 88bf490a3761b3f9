// Finds a write that takes effect twice in one state machine. The session table prevents that, so the writes of simulated clients are
// followed only while a rule switch breaks it. The user's are always followed, because the user can break the rule at any time.
import { USER_CLIENT_ID, type NodeId, type Slot } from '../../base/index.ts';
import { clientOfSession, isSameCommand, type Command, type CommonNodeDecision } from '../../consensus/index.ts';
import type { WorldConfig } from '../sim/index.ts';
import type { Execution, HarmFields } from './harm.ts';

/** A repetition is not found after this many later writes. */
const MAX_REMEMBERED_WRITES = 512;

/** Immutable. */
interface FirstExecution extends Execution {
  readonly command: Command;
  /** The nodes whose state includes the execution, as a bitmask. */
  readonly nodes: number;
}

const canRepeatCommands = ({ switches }: WorldConfig): boolean => switches.includes('no-dedup') || switches.includes('forget-sessions');

const isUserCommand = ({ session }: Command): boolean => clientOfSession(session) === USER_CLIENT_ID;

const NO_REPETITIONS: readonly never[] = [];

/** Mutable; copy with `clone()`. */
export class RepeatedExecutions {
  /** Oldest first. */
  private executions: FirstExecution[] = [];
  private lastAppliedSlots = new Map<NodeId, Slot>();

  onApply(
    node: NodeId,
    { slot, entry, results }: Extract<CommonNodeDecision, { kind: 'apply' }>,
    config: WorldConfig,
  ): readonly HarmFields['ran-twice'][] {
    const commands = entry.type === 'commands' ? entry.commands : [];
    const followsAll = canRepeatCommands(config);
    if (this.executions.length === 0 && !followsAll && !commands.some(isUserCommand)) return NO_REPETITIONS;
    const bit = 1 << node;
    // The node has restarted, and rebuilds its state from this slot on.
    if (slot <= (this.lastAppliedSlots.get(node) ?? 0)) this.setMembership(node, (e) => e.slot < slot && (e.nodes & bit) !== 0);
    this.lastAppliedSlots.set(node, slot);
    const found: HarmFields['ran-twice'][] = [];
    for (let i = 0; i < results.length; i++) {
      const command = commands[i]!;
      if (!followsAll && !isUserCommand(command)) continue;
      const { result, repeated } = results[i]!;
      if (repeated || command.operation.op === 'get') continue;
      const first = this.executions.findLast((e) => (e.nodes & bit) !== 0 && isSameCommand(e.command, command));
      if (first !== undefined) found.push({ command, node, first: { slot: first.slot, result: first.result }, second: { slot, result } });
      else if (result.ok !== false) this.add({ command, slot, result, nodes: bit });
    }
    return found;
  }

  /** The node has replaced its state with a checkpoint of `from`. */
  onInstall(node: NodeId, from: NodeId, index: Slot): void {
    this.setMembership(node, ({ slot, nodes }) => slot <= index && (nodes & (1 << from)) !== 0);
    this.lastAppliedSlots.set(node, index);
  }

  clone(): RepeatedExecutions {
    const copy = new RepeatedExecutions();
    copy.executions = this.executions.slice();
    copy.lastAppliedSlots = new Map(this.lastAppliedSlots);
    return copy;
  }

  private add(execution: FirstExecution): void {
    const { executions } = this;
    const index = executions.findLastIndex(({ slot, command }) => slot === execution.slot && isSameCommand(command, execution.command));
    if (index >= 0) executions[index] = { ...executions[index]!, nodes: executions[index]!.nodes | execution.nodes };
    else if (executions.push(execution) > MAX_REMEMBERED_WRITES) executions.shift();
  }

  private setMembership(node: NodeId, isIncluded: (execution: FirstExecution) => boolean): void {
    this.executions = this.executions.map((e) => ({ ...e, nodes: isIncluded(e) ? e.nodes | (1 << node) : e.nodes & ~(1 << node) }));
  }
}
