// Safety checker for event logs (docs/reference/event-lines.md). It shares no code with the engine, so tests can use it as an independent
// oracle. Also backs `synod check`.
import { AppliedLogChecker } from './applied-checker.ts';
import { Findings, type NumberedLine, type RuleViolation } from '../../../addons/verification/model/specification/findings.ts';
import { PaxosValidator } from '../../../addons/verification/model/specification/paxos-validator.ts';
import { RaftValidator } from '../../../addons/verification/model/specification/raft-validator.ts';
import { RaftDurabilityChecker } from './raft-durability-checker.ts';
import { LinearizabilityChecker, type UndecidedKey } from './client-checker.ts';
import { DurabilityChecker } from './paxos-durability-checker.ts';
import {
  parseEventLogHeader,
  parseEventLogLine,
  type EventLogHeader,
  type EventLogLine,
} from '../../../addons/verification/model/specification/event-file.ts';
import { RaftPropertyChecker } from './raft-checker.ts';
import {
  parseRaftEventHeader,
  parseRaftEventLine,
  type RaftEventHeader,
  type RaftEventLine,
} from '../../../addons/verification/model/specification/raft-event-file.ts';

/** A one-sentence description of each safety rule, by rule name. A precondition that has no rule here is reported under its own name. */
export const EVENT_LOG_RULES: Readonly<Record<string, string>> = {
  format: 'The first line is a header, every line is JSON, and event numbers increase.',
  'promise-order': 'A node never promises or votes in a ballot lower than its last promise.',
  'sent-before-sync': 'A message that depends on a record is sent only after the record is synced.',
  durability: 'Synced records, and the state on which sent messages depend, survive a crash.',
  'cut-before-sync': 'A log is truncated only up to a synced checkpoint or snapshot.',
  quorum: 'A leader has promises from a quorum, and a chosen entry has synced votes from a quorum.',
  adoption: 'A new leader proposes the reported entry with the highest ballot.',
  'one-proposal': 'A ballot proposes at most one entry per slot.',
  agreement: 'All nodes agree on each slot’s chosen entry and on the resulting configuration.',
  'election-safety': 'A term has at most one leader.',
  'one-vote': 'A server votes for at most one candidate per term.',
  majority: 'A leader has votes from a majority, and commits only entries that a majority has stored.',
  'leader-append-only': 'A leader never overwrites an entry of its own log.',
  'log-matching': 'Two logs that have an entry with the same index and term are identical up to that index.',
  'leader-completeness': 'A committed entry is in the log of every leader of a later term.',
  'state-machine-safety': 'All servers commit and apply the same entry at each index.',
  order: 'Every node applies every entry, in order.',
  results: 'The results of applied commands match a reference key-value store.',
  'exactly-once': 'A repeated command changes nothing.',
  digest: 'After the same entry, all nodes have the same digest.',
  checkpoint: 'A checkpoint or snapshot contains only applied entries.',
  'answered-early': 'A client gets a reply only after its command is applied.',
  linearizability: 'The client history is linearizable.',
};

export interface EventLogCheckResult {
  readonly lines: number;
  /** The first violation of each rule, in event order. */
  readonly problems: readonly RuleViolation[];
  /** Keys without a verdict on their linearizability. */
  readonly undecided: readonly UndecidedKey[];
}

/** Checks an event log one line at a time. Use one instance per run. */
export class EventLogChecker {
  private readonly findings = new Findings();
  private rules: FileRules | null = null;
  private lastEvent = 0;
  private count = 0;
  private lineNumber = 0;

  /** The engine version in the header. It is undefined before the header, and for another system. */
  get engine(): number | undefined {
    return this.rules?.engine;
  }

  /** Checks one line. Returns false after a malformed line, which ends the check. */
  take(text: string): boolean {
    this.lineNumber++;
    // Skip blank lines and Markdown code fences left over from copying.
    if (/^(```\w*)?$/.test(text.trim())) return true;
    this.count++;
    const json: unknown = parseJsonOrUndefined(text);
    if (json === undefined) return this.stop('it is not valid JSON; expected one whole JSON object on each line');
    if (this.rules === null) {
      const rules = isTraceHeader(json) ? TRACE_FILE_ERROR : makeRules(json, this.findings);
      if (typeof rules === 'string') return this.stop(rules);
      this.rules = rules;
      return true;
    }
    const line = this.rules.parse(json);
    if (typeof line === 'string') return this.stop(line);
    if (line.event <= this.lastEvent) return this.stop(`event is ${line.event}; expected a number above ${this.lastEvent}`);
    this.lastEvent = line.event;
    this.rules.check(line);
    return true;
  }

  private stop(reason: string): false {
    this.findings.report('format', { event: this.lastEvent }, `Line ${this.lineNumber}: ${reason}.`);
    return false;
  }

  /** Call after the last line. */
  finish(): EventLogCheckResult {
    if (this.count === 0) this.findings.report('format', { event: 0 }, 'The file is empty.');
    const undecided = this.rules?.clients.finish(this.rules.applied) ?? [];
    return { lines: this.count, problems: [...this.findings.byRule.values()].sort((a, b) => a.event - b.event), undecided };
  }
}

/** The rules of the protocol that the header names. */
interface ProtocolRules<Line extends NumberedLine = NumberedLine> {
  /** Returns the parsed line, or an error message. */
  parse(json: unknown): Line | string;
  check(line: Line): void;
}

const hasField = <Name extends string>(json: unknown, name: Name): json is Readonly<Record<Name, unknown>> =>
  typeof json === 'object' && json !== null && name in json;

/** The checkers that apply to both protocols. */
interface SharedCheckers {
  readonly applied: AppliedLogChecker;
  readonly clients: LinearizabilityChecker;
}

type FileRules = ProtocolRules & SharedCheckers & { readonly engine: number | undefined };

function makeRules(json: unknown, findings: Findings): FileRules | string {
  const isRaft = hasField(json, 'protocol') && json.protocol === 'raft';
  const header = isRaft ? parseRaftEventHeader(json) : parseEventLogHeader(json);
  if (typeof header === 'string') return header;
  const shared = { applied: new AppliedLogChecker(header, findings), clients: new LinearizabilityChecker(findings) };
  const own = isRaft
    ? makeRaftRules(header as RaftEventHeader, findings, shared)
    : makePaxosRules(header as EventLogHeader, findings, shared);
  return { ...shared, ...own, engine: header.configuration?.engine };
}

function makePaxosRules(header: EventLogHeader, findings: Findings, { applied, clients }: SharedCheckers): ProtocolRules<EventLogLine> {
  const validator = new PaxosValidator(header, findings);
  const disks = new DurabilityChecker(header, findings);
  return {
    parse(json) {
      const line = parseEventLogLine(json);
      return typeof line === 'string' && hasField(json, 'term') ? `${line}. For Raft, add "protocol":"raft" to the header` : line;
    },
    check(line) {
      if (line.kind === 'crash') checkLostRecords(line, validator);
      disks.take(line, validator.take(line));
      applied.take(line);
      clients.take(line);
    },
  };
}

function makeRaftRules(header: RaftEventHeader, findings: Findings, { applied, clients }: SharedCheckers): ProtocolRules<RaftEventLine> {
  const validator = new RaftValidator(header, findings, false);
  const disks = new RaftDurabilityChecker(header, validator);
  const properties = new RaftPropertyChecker(validator);
  return {
    parse: parseRaftEventLine,
    check(line) {
      if (line.kind === 'crash') checkLostRecords(line, validator);
      properties.before(line);
      disks.take(line, validator.take(line));
      properties.after(line);
      applied.take(line);
      if (line.kind === 'invoke' || line.kind === 'reply') clients.take(line);
      if (line.kind === 'send' && line.message.type === 'Reply') clients.take({ ...line, message: line.message });
    },
  };
}

function checkLostRecords(
  line: NumberedLine & { readonly node: string; readonly lost: readonly number[] },
  { syncs, findings }: PaxosValidator | RaftValidator,
): void {
  const lsn = line.lost.find((lost) => lost <= syncs.lastSynced(line.node));
  if (lsn !== undefined) findings.report('durability', line, `${line.node}’s record ${lsn} was synced, but is lost.`);
}

function parseJsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const isTraceHeader = (json: unknown): boolean => hasField(json, 'format') && json.format === 'synod-trace';
const TRACE_FILE_ERROR = 'found a run that Synod saved; expected its event lines, which `export --format events` writes';
