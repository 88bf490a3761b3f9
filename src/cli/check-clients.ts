// Checks linearizability from the event log alone. For each key, searches for an order of operations, each taking effect between its
// request and reply, that explains every reply. The search is memoized (Wing and Gong; Lowe).
import { applyReferenceOperation, type ReferenceKeyState } from './reference-machine.ts';
import type { EventLogLine, EventLogLineOfKind, Operation, ViolationReporter, Result } from './event-file.ts';

interface Call {
  readonly line: EventLogLine;
  readonly operation: Operation;
  readonly invoked: number;
  /** Event number of the reply. Infinity if unanswered, in which case the call may have taken effect at any time or never. */
  answered: number;
  result: Result | null;
  stale: boolean;
  /** The first reply that any node sent for this request, whether or not the client received it. */
  firstSentReply: { readonly result: Result; readonly stale: boolean; readonly answered: number } | null;
}

/** Maximum search states per key, in addition to one per operation. A key that needs more is reported as undecided. */
const MAX_STATES = 400_000;

export class LinearizabilityChecker {
  private readonly open = new Map<string, Call>();
  private readonly byKey = new Map<string, Call[]>();
  private readonly report: ViolationReporter;
  /** Keys whose linearizability is unknown because the check exceeded `MAX_STATES`. */
  readonly undecided: string[] = [];

  constructor(report: ViolationReporter) {
    this.report = report;
  }

  take(line: EventLogLine): void {
    if (line.kind === 'send') this.sent(line);
    if (line.kind !== 'invoke' && line.kind !== 'reply') return;
    const id = `${line.session}#${line.sequence}`;
    if (line.kind === 'invoke') {
      const { operation, event: invoked } = line;
      if (!this.open.has(id))
        this.open.set(id, { line, operation, invoked, answered: Infinity, result: null, stale: false, firstSentReply: null });
      return;
    }
    const call = this.open.get(id);
    if (call === undefined || call.result !== null) return;
    call.answered = line.event;
    call.result = line.result;
    call.stale = line.mode === 'stale';
  }

  /** Checks every key. An unanswered request is included only if `mayHaveExecuted` says that it may have taken effect. */
  finish(mayHaveExecuted: (session: number, sequence: number) => boolean): void {
    for (const [id, call] of this.open) {
      if (call.result === null) Object.assign(call, call.firstSentReply);
      const [session, sequence] = id.split('#').map(Number);
      if (call.stale || (call.result === null && !mayHaveExecuted(session!, sequence!))) continue;
      const { key } = call.operation;
      this.byKey.set(key, [...(this.byKey.get(key) ?? []), call]);
    }
    for (const [key, calls] of this.byKey) {
      const verdict = isLinearizable(calls);
      if (verdict === null) this.undecided.push(key);
      else if (!verdict) this.report('linearizability', calls.at(-1)!.line, `The operations on ${key} are not linearizable.`);
    }
  }

  // Records the first reply sent. Its send event is used as the operation's end if the client never receives a reply.
  private sent({ message: m, event }: EventLogLineOfKind<'send'>): void {
    if (m.type !== 'Reply') return;
    const call = this.open.get(`${m.session}#${m.sequence}`);
    if (call !== undefined) call.firstSentReply ??= { result: m.result, stale: m.mode === 'stale', answered: event };
  }
}

/** A partial linearization. All calls below index `base` are linearized, as are the calls listed in `ahead`. */
interface SearchState {
  readonly base: number;
  readonly ahead: readonly number[];
  readonly item: ReferenceKeyState;
  /** Number of linearized calls that were answered. */
  readonly answered: number;
}

/** Returns null if the search exceeds its budget. `calls` must be sorted by invocation. */
function isLinearizable(calls: readonly Call[]): boolean | null {
  const answered = calls.filter((c) => c.result !== null).length;
  const seen = new Set<string>();
  const stack: SearchState[] = [{ base: 0, ahead: [], item: { value: undefined, version: 0 }, answered: 0 }];
  for (let state = stack.pop(); state !== undefined; state = stack.pop()) {
    const key = `${state.base}:${state.ahead.join()}:${state.item.version}:${state.item.value ?? ''}:${state.item.value === undefined}`;
    if (seen.has(key)) continue;
    if (seen.add(key).size > MAX_STATES + calls.length) return null;
    if (state.answered === answered) return true; // Operations without a reply may never have taken effect, so the search can leave them out.
    const next = nextCalls(calls, state);
    for (const i of next.reverse()) {
      const after = linearizeCall(calls, state, i);
      if (after !== null) stack.push(after);
    }
  }
  return false;
}

// Returns the calls that can be linearized next: those invoked before any remaining call was answered. Sorted by reply time.
function nextCalls(calls: readonly Call[], { base, ahead }: SearchState): number[] {
  const remaining: number[] = [];
  let bound = Infinity;
  for (let i = base; i < calls.length && calls[i]!.invoked < bound; i++) {
    if (ahead.includes(i)) continue;
    remaining.push(i);
    bound = Math.min(bound, calls[i]!.answered);
  }
  return remaining.filter((i) => calls[i]!.invoked < bound).sort((a, b) => calls[a]!.answered - calls[b]!.answered);
}

function linearizeCall(calls: readonly Call[], state: SearchState, i: number): SearchState | null {
  const { operation, result } = calls[i]!;
  const computed = applyReferenceOperation(state.item, operation);
  if (result !== null && !resultMatches(computed.result, result)) return null;
  const ahead = [...state.ahead, i].sort((a, b) => a - b);
  let { base } = state;
  while (ahead[0] === base) {
    ahead.shift();
    base++;
  }
  return { base, ahead, item: computed.item, answered: state.answered + (result === null ? 0 : 1) };
}

/** Whether the observed result matches the computed one. An omitted `version` or `ok` matches anything. */
const resultMatches = (computed: Result, observed: Result): boolean =>
  (observed.version === undefined || observed.version === computed.version) &&
  (observed.ok === undefined || observed.ok === computed.ok) &&
  (observed.value ?? undefined) === computed.value;
