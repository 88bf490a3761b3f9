// Checks linearizability from the `invoke` and `reply` lines of an event log.
import type { Findings } from '../../../core/specification/findings.ts';
import type { EventLogLine, EventLogLineOfKind, Operation, OperationResult } from '../../../core/specification/event-file.ts';
import { checkPartition, partitionByKey } from '../linearizability/key-value-calls.ts';

interface Call {
  readonly session: number;
  readonly sequence: number;
  readonly operation: Operation;
  readonly invoked: number;
  /** Event number of the reply. Infinity if unanswered, in which case the call may have taken effect at any time or never. */
  answered: number;
  result: OperationResult | null;
  stale: boolean;
  /** The first reply that any node sent for this request, whether or not the client received it. */
  firstSentReply: { readonly result: OperationResult; readonly stale: boolean; readonly answered: number } | null;
}

export class LinearizabilityChecker {
  private readonly callsById = new Map<string, Call>();
  private readonly findings: Findings;
  /** Keys whose linearizability is unknown because the search reached its limit. */
  readonly undecided: string[] = [];

  constructor(findings: Findings) {
    this.findings = findings;
  }

  take(line: EventLogLine): void {
    if (line.kind === 'send') this.recordSentReply(line);
    if (line.kind !== 'invoke' && line.kind !== 'reply') return;
    const id = `${line.session}#${line.sequence}`;
    if (line.kind === 'invoke') {
      const { session, sequence, operation, event: invoked } = line;
      if (!this.callsById.has(id))
        this.callsById.set(id, {
          session,
          sequence,
          operation,
          invoked,
          answered: Infinity,
          result: null,
          stale: false,
          firstSentReply: null,
        });
      return;
    }
    const call = this.callsById.get(id);
    if (call === undefined || call.result !== null) return;
    call.answered = line.event;
    call.result = line.result;
    call.stale = line.mode === 'stale';
  }

  /** Checks every key. An unanswered request is included only if `mayHaveExecuted` says that it may have taken effect. */
  finish(mayHaveExecuted: (session: number, sequence: number) => boolean): void {
    const calls = [...this.callsById.values()]
      .map((call) => (call.result === null ? { ...call, ...call.firstSentReply } : call))
      .filter((call) => !call.stale && (call.result !== null || mayHaveExecuted(call.session, call.sequence)))
      .map((call) => ({ ...call, actions: [{ operation: call.operation, result: call.result }] }));
    for (const partition of partitionByKey(calls)) {
      const key = partition.keys[0]!;
      const verdict = checkPartition(partition);
      if (verdict.kind === 'undecided') this.undecided.push(key);
      if (verdict.kind !== 'violation') continue;
      const { operation, session, invoked, answered } = verdict.call;
      const reply = `the reply to the ${operation.op} of session ${session}, which was invoked at event ${invoked}`;
      this.findings.report(
        'linearizability',
        { event: answered },
        `The operations on ${key} are not linearizable: no order explains ${reply}.`,
      );
    }
  }

  // Records the first reply sent. Its send event is used as the operation's end if the client never receives a reply.
  private recordSentReply({ message: m, event }: EventLogLineOfKind<'send'>): void {
    if (m.type !== 'Reply') return;
    const call = this.callsById.get(`${m.session}#${m.sequence}`);
    if (call !== undefined) call.firstSentReply ??= { result: m.result, stale: m.mode === 'stale', answered: event };
  }
}
