// Safety checker for event logs (docs/reference/event-lines.md). It shares no code with the engine, so tests can use it as an independent
// oracle. Also backs `synod check`.
import { hasOldBehavior } from '../../../consensus/old-behavior.ts';
import { isOldEngine } from '../../../core/sim/engines.ts';
import { isTooDeep, MAX_JSON_DEPTH } from '../../../core/trace/read-lines.ts';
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
import { factsOf, showsDurability, type Fact, type ShownFacts } from '../../../addons/verification/model/specification/shown-facts.ts';
import { findVolatileAppends, findVolatileVotes } from '../../../addons/verification/model/specification/volatile-lines.ts';
import { findUncheckedRules, PAXOS_CHECKS, RAFT_CHECKS, type RuleCheck } from './rule-coverage.ts';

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
  /** The rules that need something that the file lacks. Empty after a malformed line. */
  readonly unchecked: readonly RuleCheck[];
  /** The kind of line that has counted as durable for lack of disk lines, if any. */
  readonly assumesDurable: 'vote' | 'append' | null;
}

type Limits = Omit<EventLogCheckResult, 'lines' | 'problems'>;
const NO_LIMITS: Limits = { undecided: [], unchecked: [], assumesDurable: null };
const ALL_FACTS: ShownFacts = { has: () => true };

/** Checks an event log one line at a time. Use one instance per run. For an earlier engine, `loadOldRuns` must have finished. */
export class EventLogChecker {
  private readonly findings = new Findings();
  private file: FileChecker<EventLogLine> | FileChecker<RaftEventLine> | null = null;
  private count = 0;
  private lineNumber = 0;

  /** Checks one line. Returns false after a malformed line, which ends the check. */
  take(text: string): boolean {
    this.lineNumber++;
    // Skip blank lines and Markdown code fences left over from copying.
    if (/^(```\w*)?$/.test(text.trim())) return true;
    this.count++;
    if (isTooDeepToParse(text)) return this.stop(`it is nested too deeply; expected at most ${MAX_JSON_DEPTH} levels`);
    const json: unknown = parseJsonOrUndefined(text);
    if (json === undefined) return this.stop('it is not valid JSON; expected one whole JSON object on each line');
    if (this.file === null) {
      const file = isTraceHeader(json) ? TRACE_FILE_ERROR : makeFileChecker(json, this.findings);
      if (typeof file === 'string') return this.stop(file);
      this.file = file;
      return true;
    }
    const error = this.file.take(json);
    return error === null || this.stop(error);
  }

  private stop(reason: string): false {
    this.findings.report('format', { event: this.file?.lastEvent ?? 0 }, `Line ${this.lineNumber}: ${reason}.`);
    return false;
  }

  /** Call after the last line. */
  finish(): EventLogCheckResult {
    if (this.count === 0) this.findings.report('format', { event: 0 }, 'The file is empty.');
    const limits = this.file?.finish() ?? NO_LIMITS;
    const { byRule } = this.findings;
    const unchecked = byRule.has('format') ? [] : limits.unchecked.filter(({ rule }) => !byRule.has(rule));
    const order = (a: RuleViolation, b: RuleViolation): number => a.event - b.event || +(a.rule === 'format') - +(b.rule === 'format');
    return { ...limits, unchecked, lines: this.count, problems: [...byRule.values()].sort(order) };
  }
}

/** Checks the lines after the header. How a line is judged depends on the kinds of lines in the whole file, so the first lines wait. */
class FileChecker<Line extends EventLogLine | RaftEventLine> {
  lastEvent = 0;
  private readonly header: EventLogHeader | RaftEventHeader;
  private readonly protocol: ProtocolRules<Line>;
  private readonly findings: Findings;
  private readonly facts = new Set<Fact>();
  private isConsecutive = true;
  private waiting: Line[] = [];
  /** Null until the lines have shown every decisive fact, or have ended. */
  private checkers: (SharedCheckers & { readonly check: (line: Line) => void }) | null = null;

  constructor(header: EventLogHeader | RaftEventHeader, protocol: ProtocolRules<Line>, findings: Findings) {
    this.header = header;
    this.protocol = protocol;
    this.findings = findings;
  }

  /** Returns an error message for a malformed line. */
  take(json: unknown): string | null {
    const line = this.protocol.parse(json);
    if (typeof line === 'string') return line;
    if (line.event <= this.lastEvent) return `event is ${line.event}; expected a number above ${this.lastEvent}`;
    this.isConsecutive &&= line.event === this.lastEvent + 1;
    this.lastEvent = line.event;
    for (const fact of factsOf(line)) this.facts.add(fact);
    if (this.checkers !== null) this.checkers.check(line);
    else {
      this.waiting.push(line);
      if (this.protocol.decisiveFacts.every((fact) => this.facts.has(fact))) this.start(this.facts);
    }
    return null;
  }

  finish(): Limits {
    const { header, facts } = this;
    const { storedKind, checks } = this.protocol;
    // Synod omits no line, so in its unfiltered export an absent kind has not happened.
    const isUnfiltered = header.configuration?.engine !== undefined && this.isConsecutive && (facts.has('write') || !facts.has(storedKind));
    const shown = isUnfiltered ? ALL_FACTS : facts;
    const { applied, clients } = this.checkers ?? this.start(shown);
    return {
      undecided: clients.finish(applied),
      unchecked: findUncheckedRules(checks, shown, {
        'alpha in the header': header.configuration !== undefined,
        'empty initial disks': !applied.startsFromDisks,
      }),
      assumesDurable: facts.has(storedKind) && !showsDurability(shown, storedKind) ? storedKind : null,
    };
  }

  private start(shown: ShownFacts): SharedCheckers {
    const { header, findings, waiting } = this;
    const shared = { applied: new AppliedLogChecker(header, findings, shown), clients: new LinearizabilityChecker(findings) };
    const check = this.protocol.makeCheck(shared, shown, waiting);
    this.checkers = { ...shared, check };
    this.waiting = [];
    for (const line of waiting) check(line);
    return shared;
  }
}

/** The rules of the protocol that the header names. */
interface ProtocolRules<Line> {
  /** The kind of line whose content a node must store. */
  readonly storedKind: 'vote' | 'append';
  /** The facts whose absence from a file changes how its other lines are judged. */
  readonly decisiveFacts: readonly Fact[];
  readonly checks: readonly RuleCheck[];
  /** Returns the parsed line, or an error message. */
  parse(json: unknown): Line | string;
  /** `lines` are all lines of the file, unless it shows every decisive fact. */
  makeCheck(shared: SharedCheckers, shown: ShownFacts, lines: readonly Line[]): (line: Line) => void;
}

const hasField = <Name extends string>(json: unknown, name: Name): json is Readonly<Record<Name, unknown>> =>
  typeof json === 'object' && json !== null && name in json;

/** The checkers that apply to both protocols. */
interface SharedCheckers {
  readonly applied: AppliedLogChecker;
  readonly clients: LinearizabilityChecker;
}

function makeFileChecker(json: unknown, findings: Findings): FileChecker<EventLogLine> | FileChecker<RaftEventLine> | string {
  if (hasField(json, 'protocol') && json.protocol === 'raft') {
    const header = parseRaftEventHeader(json);
    return typeof header === 'string' ? header : new FileChecker(header, makeRaftRules(header, findings), findings);
  }
  const header = parseEventLogHeader(json);
  return typeof header === 'string' ? header : new FileChecker(header, makePaxosRules(header, findings), findings);
}

function makePaxosRules(header: EventLogHeader, findings: Findings): ProtocolRules<EventLogLine> {
  const engine = header.configuration?.engine;
  return {
    storedKind: 'vote',
    decisiveFacts: ['write vote', 'sync', 'send Promise', 'deliver', 'apply'],
    checks: PAXOS_CHECKS,
    parse(json) {
      const line = parseEventLogLine(json);
      return typeof line === 'string' && hasField(json, 'term') ? `${line}. For Raft, add "protocol":"raft" to the header` : line;
    },
    makeCheck({ applied, clients }, shown, lines) {
      const validator = new PaxosValidator(header, findings, {
        shown,
        volatileVotes: showsDurability(shown, 'vote') ? null : findVolatileVotes(lines),
        allowsEarlyChanges: engine === undefined || isOldEngine(engine),
        votesNameConfiguration: engine !== undefined && hasOldBehavior({ engine }, 'votes-name-configuration'),
      });
      const disks = new DurabilityChecker(header, findings, shown);
      return (line) => {
        if (line.kind === 'crash') checkLostRecords(line, validator);
        disks.take(line, validator.take(line));
        applied.take(line);
        clients.take(line);
      };
    },
  };
}

function makeRaftRules(header: RaftEventHeader, findings: Findings): ProtocolRules<RaftEventLine> {
  return {
    storedKind: 'append',
    decisiveFacts: ['write append', 'sync', 'apply'],
    checks: RAFT_CHECKS,
    parse: parseRaftEventLine,
    makeCheck({ applied, clients }, shown, lines) {
      const validator = new RaftValidator(header, findings, false, showsDurability(shown, 'append') ? null : findVolatileAppends(lines));
      const disks = new RaftDurabilityChecker(header, validator);
      const properties = new RaftPropertyChecker(validator);
      return (line) => {
        if (line.kind === 'crash') checkLostRecords(line, validator);
        properties.before(line);
        disks.take(line, validator.take(line));
        properties.after(line);
        applied.take(line);
        if (line.kind === 'invoke' || line.kind === 'reply') clients.take(line);
        if (line.kind === 'send' && line.message.type === 'Reply') clients.take({ ...line, message: line.message });
      };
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

/** Scanning every line would slow the check, and a short one cannot exhaust the memory. */
const MAX_UNSCANNED_LINE_LENGTH = 100_000;

const isTooDeepToParse = (text: string): boolean => text.length > MAX_UNSCANNED_LINE_LENGTH && isTooDeep(text);

function parseJsonOrUndefined(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Whether the line is a header that names an earlier engine. */
export function namesOldEngine(text: string): boolean {
  const json = isTooDeepToParse(text) ? undefined : parseJsonOrUndefined(text);
  const engine = hasField(json, 'configuration') && hasField(json.configuration, 'engine') ? json.configuration.engine : undefined;
  return typeof engine === 'number' && isOldEngine(engine);
}

const isTraceHeader = (json: unknown): boolean => hasField(json, 'format') && json.format === 'synod-trace';
const TRACE_FILE_ERROR = 'found a run that Synod saved; expected its event lines, which `export --format events` writes';
