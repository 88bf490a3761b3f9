// Checks linearizability from the `invoke` and `reply` lines of an event log.
import type { Findings } from '../../../addons/verification/model/specification/findings.ts';
import type {
  EventLogLine,
  EventLogLineOfKind,
  EventLogCommand,
  Message,
  OperationResult,
} from '../../../addons/verification/model/specification/event-file.ts';
import { checkPartition, partitionByKey } from '../linearizability/key-value-calls.ts';
import type { AppliedLogChecker } from './applied-checker.ts';

interface Reply {
  readonly result: OperationResult;
  readonly stale: boolean;
  readonly answered: number;
}

interface Call {
  readonly invocation: EventLogLineOfKind<'invoke'>;
  received?: Reply;
  /** The first reply that any node sent for this request. It ends the call if the client never receives a reply. */
  firstSent?: Reply;
}

export interface UndecidedKey {
  readonly key: string;
  readonly cause: 'search-limit' | 'unknown-initial-state';
}

const idOf = ({ session, sequence }: Pick<EventLogCommand, 'session' | 'sequence'>): string => `${session}#${sequence}`;

export class LinearizabilityChecker {
  private readonly callsById = new Map<string, Call>();
  private readonly findings: Findings;

  constructor(findings: Findings) {
    this.findings = findings;
  }

  take(line: EventLogLine): void {
    if (line.kind === 'invoke' && !this.callsById.has(idOf(line))) this.callsById.set(idOf(line), { invocation: line });
    else if (line.kind === 'reply') this.recordReply('received', line, line.event);
    else if (line.kind === 'send' && line.message.type === 'Reply') this.recordReply('firstSent', line.message, line.event);
  }

  private recordReply(field: 'received' | 'firstSent', reply: Omit<Extract<Message, { type: 'Reply' }>, 'type'>, answered: number): void {
    const call = this.callsById.get(idOf(reply));
    if (call !== undefined) call[field] ??= { result: reply.result, stale: reply.mode === 'stale', answered };
  }

  /** Checks every key, and returns those without a verdict. An unanswered request counts if it may have taken effect. */
  finish(applied: AppliedLogChecker): readonly UndecidedKey[] {
    const calls = [...this.callsById.values()].flatMap(({ invocation: { session, sequence, operation, event }, received, firstSent }) => {
      const reply = received ?? firstSent;
      if (reply === undefined ? !applied.mayHaveExecuted(session, sequence) : reply.stale) return [];
      return { session, invoked: event, answered: reply?.answered ?? Infinity, actions: [{ operation, result: reply?.result ?? null }] };
    });
    // A command on the initial disks was invoked before the run, and may take effect at any time.
    const initialCalls = applied.listAppliedCommands().flatMap(({ command, result }) => {
      const { session, operation } = command;
      return this.callsById.has(idOf(command)) ? [] : { session, invoked: -1, answered: Infinity, actions: [{ operation, result }] };
    });
    const undecided: UndecidedKey[] = [];
    for (const partition of partitionByKey([...initialCalls, ...calls])) {
      const key = partition.keys[0]!;
      const verdict = checkPartition(partition);
      if (verdict.kind === 'undecided') undecided.push({ key, cause: 'search-limit' });
      if (verdict.kind !== 'violation') continue;
      if (!applied.showsInitialSlots()) {
        undecided.push({ key, cause: 'unknown-initial-state' });
        continue;
      }
      const { actions, session, invoked, answered: event } = verdict.call;
      const reply = `the reply to the ${actions[0]!.operation.op} of session ${session}, which was invoked at event ${invoked}`;
      this.findings.report('linearizability', { event }, `The operations on ${key} are not linearizable: no order explains ${reply}.`);
    }
    return undecided;
  }
}
