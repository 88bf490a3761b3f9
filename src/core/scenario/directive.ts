// Parses one scenario line into a directive without running it. docs/reference/scenarios.md documents the directives.
import {
  nodeNameIn,
  nodeNamesToField,
  parseNodeName,
  parseNotation,
  printNotation,
  spellNode,
  type Micros,
  type NodeId,
  type Result,
} from '../../base/index.ts';
import { type ReadMode, DIRECTED_MESSAGE_TYPES, VALUE_PATTERN, initialNodeCount } from '../../consensus/index.ts';
import {
  CONFIG_FIELDS,
  DEFAULT_CONFIG,
  makeStandingLoss,
  findSettingConflict,
  ENGINE_VERSION,
  isOldEngine,
  KNOWN_ENGINES,
  type InFlightMessageAction,
  type SimulationInput,
  type StandingLoss,
} from '../sim/index.ts';
import { printCondition, consumeCondition } from './condition-syntax.ts';
import type { ScenarioCondition } from './condition.ts';
import { parseEngineVersion } from './engine-line.ts';
import { EXACT_TIMING_CONFIG, CONFIG_OPTION_NAMES, parseConfigOption, applyConfigOption, type ClusterSettings } from './options.ts';
import { printMessagePattern, parseMessagePattern, type MessagePattern } from './message-pattern.ts';
import { SHOW_DIRECTIVE_TARGETS, type ShowDirectiveTarget } from './show.ts';
import { parseHoldsLine, type HoldsLine } from '../table/holds-line.ts';
import {
  tryParse,
  DuplicateSettingGuard,
  ParseError,
  readDistinctNodes,
  readOperation,
  throwUnexpectedToken,
  TokenReader,
} from '../syntax/token-reader.ts';
import { describeExpectedWord } from '../syntax/expected-word.ts';
import { nearestWord } from '../../base/nearest-word.ts';
import { takeCodeText, takeRulesOptions } from './code-lines.ts';
import { RUN_SUBJECTS, STORY_IDS } from '../sim/story-id.ts';

export type MetadataFieldName = 'title' | 'about' | 'try' | 'group' | 'story' | 'subject' | 'engine' | 'notation' | 'rules' | 'code';
export type TraceLevel = 'none' | 'protocol' | 'all';

export type ScenarioDirective =
  | { readonly kind: 'head'; readonly name: MetadataFieldName; readonly text: string }
  /** Has only the settings that the line names, because the others depend on the engine. */
  | { readonly kind: 'cluster'; readonly settings: ClusterSettings; readonly names?: string }
  | { readonly kind: 'holds'; readonly held: HoldsLine }
  /** An input that takes effect immediately, repeated `times` times if specified. */
  | { readonly kind: 'input'; readonly input: SimulationInput; readonly times?: number }
  /** An action on matching messages: the oldest in flight, the nth oldest, all in flight, or the next to be sent. */
  | {
      readonly kind: 'message';
      readonly act: InFlightMessageAction['kind'];
      readonly which: 'oldest' | 'all' | 'next' | number;
      readonly pattern: MessagePattern;
      readonly byMicros: Micros;
    }
  /** Runs until the node has written a record, then crashes the node before the sync. */
  | { readonly kind: 'crash-after-write'; readonly node: NodeId }
  /** Marks the state at which the page opens the run. */
  | { readonly kind: 'open-here' }
  | { readonly kind: 'run'; readonly micros: Micros }
  | { readonly kind: 'step'; readonly events: number }
  | { readonly kind: 'run-until'; readonly condition: ScenarioCondition; readonly text: string; readonly within: Micros | null }
  | { readonly kind: 'expect'; readonly condition: ScenarioCondition; readonly text: string }
  | { readonly kind: 'show'; readonly show: ShowDirectiveTarget; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'trace'; readonly level: TraceLevel };

const MAX_STEPS = 100_000;
const MAX_SURVIVING_RECORDS = 1_000;
export const MAX_INPUT_REPEATS = 1_000;

/** Parses one complete scenario line into a directive. Trailing words are an error. */
export function parseDirective(words: TokenReader, nodes: number): ScenarioDirective {
  const word = words.take('a directive');
  const read = Object.hasOwn(DIRECTIVE_PARSERS, word) ? DIRECTIVE_PARSERS[word] : undefined;
  if (read === undefined) return throwUnexpectedToken(word, describeExpectedWord(word, 'a directive', Object.keys(DIRECTIVE_PARSERS)));
  const directive = read(words, nodes);
  const repeated = directive.kind === 'input' && words.peek(1) === 'times' ? { ...directive, times: takeTimes(words) } : directive;
  words.end();
  return repeated;
}

export function isDirective(line: string, nodes: number): boolean {
  const words = new TokenReader(line, nodes);
  return Object.hasOwn(DIRECTIVE_PARSERS, words.peek() ?? '') && tryParse('', () => parseDirective(words, nodes)).ok;
}

/** Whether the line's first word is the name of a directive, or a misspelling of one. */
export const resemblesDirective = (line: string): boolean => nearestWord(line.split(/\s/, 1)[0]!, Object.keys(DIRECTIVE_PARSERS)) !== null;

function takeTimes(words: TokenReader): number {
  const times = words.count(`a repeat count, up to ${MAX_INPUT_REPEATS}`, 1, MAX_INPUT_REPEATS);
  words.takeIf('times');
  return times;
}

type DirectiveParser = (words: TokenReader, nodes: number) => ScenarioDirective;

type NodeOnlyInputKind = Exclude<
  Extract<SimulationInput, { node: NodeId }>['kind'],
  'set-node-sync' | 'damage' | 'stall' | 'propose' | 'send'
>;

const input = (i: SimulationInput): ScenarioDirective => ({ kind: 'input', input: i });
const nodeInputParser =
  (kind: NodeOnlyInputKind): DirectiveParser =>
  (words) =>
    input({ kind, node: words.node() });
const twoWordParser =
  (first: string, second: string, kind: 'power-failure' | 'go-on' | 'cancel-reconfigure'): DirectiveParser =>
  (words) => {
    words.require(second, `${second}, after “${first}”`);
    return input({ kind });
  };
const metadataParser =
  (name: MetadataFieldName): DirectiveParser =>
  (words) => ({ kind: 'head', name, text: words.rest() });

const DIRECTIVE_PARSERS: Readonly<Record<string, DirectiveParser>> = {
  title: metadataParser('title'),
  about: metadataParser('about'),
  try: metadataParser('try'),
  group: metadataParser('group'),
  story: (words) => ({ kind: 'head', name: 'story', text: words.oneOf(STORY_IDS, `a story: ${STORY_IDS.join(', ')}`) }),
  subject: (words) => ({ kind: 'head', name: 'subject', text: words.oneOf(RUN_SUBJECTS, `a subject: ${RUN_SUBJECTS.join(', ')}`) }),
  engine: takeEngine,
  notation: (words) => ({ kind: 'head', name: 'notation', text: printNotation(orThrow(parseNotation(words.rest()))) }),
  cluster: takeCluster,
  rules: (words) => ({ kind: 'head', name: 'rules', text: takeRulesOptions(words) }),
  code: (words) => ({ kind: 'head', name: 'code', text: takeCodeText(words) }),
  holds: (words, nodes) => ({ kind: 'holds', held: parseHoldsLine(words, nodes) }),
  set: takeSet,
  command: takeCommand,
  propose: takePropose,
  send: takeSend,
  crash: takeCrash,
  restart: nodeInputParser('restart'),
  pause: nodeInputParser('pause'),
  resume: nodeInputParser('resume'),
  timeout: takeTimeout,
  'election-timer': nodeInputParser('election-timer'),
  transfer: (words) => {
    words.takeIf('to');
    return input({ kind: 'transfer', to: words.node() });
  },
  partition: takePartition,
  isolate: nodeInputParser('isolate'),
  cut: (words) => input({ kind: 'cut', ...takeLink(words) }),
  mend: (words) => input({ kind: 'mend', ...takeLink(words) }),
  heal: () => input({ kind: 'heal' }),
  drop: (words) => (words.takeIf('every') ? input({ kind: 'drop-every', ...takeStandingLoss(words) }) : takeMessageAction('drop', words)),
  stop: (words) => {
    words.require('dropping', 'dropping, after “stop”');
    words.takeIf('every');
    return input({ kind: 'stop-dropping', ...takeStandingLoss(words) });
  },
  delay: (words) => takeMessageAction('delay', words),
  duplicate: (words) => takeMessageAction('duplicate', words),
  hold: (words) => takeMessageAction('hold', words),
  deliver: (words) => takeMessageAction('deliver', words),
  power: twoWordParser('power', 'failure', 'power-failure'),
  go: twoWordParser('go', 'on', 'go-on'),
  'add-node': () => input({ kind: 'add-node' }),
  reconfigure: takeReconfigure,
  cancel: twoWordParser('cancel', 'reconfigure', 'cancel-reconfigure'),
  stall: (words) => {
    const node = words.node();
    words.takeIf('by');
    return input({ kind: 'stall', node, micros: words.micros() });
  },
  checkpoint: nodeInputParser('checkpoint'),
  'fill-disk': nodeInputParser('fill-disk'),
  'free-disk': nodeInputParser('free-disk'),
  'fail-sync': nodeInputParser('fail-sync'),
  'battery-failure': nodeInputParser('battery-failure'),
  'lose-disk': nodeInputParser('lose-disk'),
  damage: (words) => input({ kind: 'damage', node: words.node(), lsn: words.count('a record number', 1, 1_000_000_000) }),
  open: (words) => {
    words.require('here', 'here, after “open”');
    return { kind: 'open-here' };
  },
  run: takeRun,
  step: (words) => ({ kind: 'step', events: words.done ? 1 : words.count(`a number of events, up to ${MAX_STEPS}`, 1, MAX_STEPS) }),
  expect: (words) => {
    const condition = consumeCondition(words);
    return { kind: 'expect', condition, text: printCondition(condition) };
  },
  show: takeShow,
  trace: (words) => ({ kind: 'trace', level: words.oneOf(['none', 'protocol', 'all'], 'none, protocol or all') }),
};

function takeEngine(words: TokenReader): ScenarioDirective {
  const expected = 'an engine version, such as 7';
  const text = words.take(expected);
  const engine = parseEngineVersion(text) ?? throwUnexpectedToken(text, expected);
  if (!KNOWN_ENGINES.includes(engine)) {
    const advice = isOldEngine(engine) ? 'Remove' : 'Update Synod, or remove';
    throw new ParseError(
      `engine ${engine}; expected ${KNOWN_ENGINES[0]} to ${ENGINE_VERSION}. ${advice} the engine line to use the current engine`,
    );
  }
  return { kind: 'head', name: 'engine', text };
}

function takeCluster(words: TokenReader): ScenarioDirective {
  const listed = takeNodeNames(words);
  const nodes = listed.length === 0 && /^\d+$/.test(words.peek() ?? '') ? words.count('a number of nodes, 1 to 9', 1, 9) : listed.length;
  const isKnown = listed.every((name, i) => parseNodeName(name, words.notation) === i + 1);
  const names = isKnown ? {} : { names: orThrow(nodeNamesToField(listed)) };
  if (nodes === 0) throwUnexpectedToken(words.peek(), EXPECTED_NODES);
  let settings: ClusterSettings = { nodes, switches: [], nodeSyncMicros: [], ...(words.takeIf('exact') && EXACT_TIMING_CONFIG) };
  const guard = new DuplicateSettingGuard();
  while (!words.done) {
    const word = words.take('an option');
    const option = parseConfigOption(word, initialNodeCount({ ...DEFAULT_CONFIG, ...settings }), { ...words.notation, ...names });
    // `break=` options, which disable protocol rules, may be repeated and accumulate.
    if (option.kind !== 'break')
      guard.once(`value for ${option.kind === 'field' ? word.split('=')[0] : `sync.${spellNode(option.node)}`}`, word, option);
    settings = applyConfigOption(settings, option);
  }
  const conflict = findSettingConflict({ ...DEFAULT_CONFIG, ...settings });
  if (conflict !== null) throw new ParseError(conflict.replace(/\.$/, ''));
  return { kind: 'cluster', settings, ...names };
}

/** Reads the list of a `cluster` line. If it starts with a known name, it must continue in order. Otherwise it names the nodes. */
function takeNodeNames(words: TokenReader): string[] {
  const names: string[] = [];
  const isKnown = words.notation.names !== undefined || /^n\d/.test(words.peek() ?? '');
  while (/^(?!exact$)\p{L}[^=]*$/u.test(words.peek() ?? '')) {
    const node = names.length + 1;
    if (node > 9) throwUnexpectedToken(words.peek(), 'at most 9 nodes');
    if (isKnown && !/^n\d+$/.test(words.peek()!) && parseNodeName(words.peek()!, words.notation) === null) break;
    const word = words.take('a node');
    if (isKnown && parseNodeName(word, words.notation) !== node)
      throwUnexpectedToken(word, `${nodeNameIn(words.notation, node)}: nodes are numbered from 1, in order`);
    names.push(word);
  }
  // A single word, as in `cluster five`, is more likely a mistake than a name.
  if (!isKnown && names.length === 1 && !/^(\p{L}+[01]|[Aa])$/u.test(names[0]!)) throwUnexpectedToken(names[0], EXPECTED_NODES);
  return names;
}

const EXPECTED_NODES = 'a list of nodes, such as n1 n2 n3, or a number of nodes';

function orThrow<T>(result: Result<T>): T {
  if (result.ok) return result.value;
  throw new ParseError(result.error.replace(/^found |\.$/g, ''));
}

function takeSet(words: TokenReader, nodes: number): ScenarioDirective {
  const word = words.take('an option, such as sync=3ms');
  const option = parseConfigOption(word, nodes, words.notation);
  if (option.kind === 'break')
    return option.switches.length === 1
      ? input({ kind: 'break-rule', name: option.switches[0]! })
      : throwUnexpectedToken(word, 'one rule switch on each set line');
  if (option.kind === 'node-sync') return input({ kind: 'set-node-sync', node: option.node, micros: option.micros });
  if (!CONFIG_FIELDS[option.field].live) {
    const live = Object.entries(CONFIG_OPTION_NAMES).filter(([f]) => CONFIG_FIELDS[f as keyof typeof CONFIG_OPTION_NAMES].live);
    return throwUnexpectedToken(word, `an option that can change during a run: ${live.map(([, n]) => n).join(', ')}`);
  }
  return input({ kind: 'set', field: option.field, value: option.value });
}

function takeTimeout(words: TokenReader): ScenarioDirective {
  const node = words.node();
  const expected = words.takeIf('ballot') ? 'a round number, such as 18' : words.takeIf('term') ? 'a term, such as 5' : null;
  const round = expected === null ? {} : { round: words.count(expected, 1, 1_000_000) };
  if (!words.takeIf('as')) return input({ kind: 'campaign', node, ...round });
  words.require('proposer', 'proposer, after “as”');
  return input({ kind: 'campaign', node, ...round, proposer: true });
}

function takePropose(words: TokenReader): ScenarioDirective {
  const node = words.node();
  const value = words.take('a value, such as tea');
  if (!VALUE_PATTERN.test(value)) throwUnexpectedToken(value, 'a value of at most 40 characters');
  const round = words.takeIf('ballot') ? { round: words.count('a round number, such as 18', 1, 1_000_000) } : {};
  return input({ kind: 'propose', node, value, ...round, ...(words.takeIf('to') && { to: readDistinctNodes(words) }) });
}

function takeSend(words: TokenReader): ScenarioDirective {
  const message = words.oneOf(DIRECTED_MESSAGE_TYPES, 'Prepare, Accept or Decided');
  const node = words.node();
  words.require('to', 'to and the recipients');
  return input({ kind: 'send', node, message, to: readDistinctNodes(words) });
}

function takeCommand(words: TokenReader): ScenarioDirective {
  const operation = readOperation(words);
  const mode = operation.op === 'get' ? READ_MODES.find((m) => words.takeIf(m)) : undefined;
  const to = words.takeIf('to') ? words.node() : undefined;
  return input({ kind: 'command', operation, ...(to === undefined ? {} : { to }), ...(mode === undefined ? {} : { mode }) });
}

const READ_MODES: readonly ReadMode[] = ['log', 'quorum', 'leader-lease', 'follower-lease', 'stale'];

// Without a `by` clause, the reconfiguration policy is `alpha-window` (rules M2, M3).
function takeReconfigure(words: TokenReader): ScenarioDirective {
  const members = readDistinctNodes(words);
  if (!words.takeIf('by')) return input({ kind: 'reconfigure', members, policy: 'alpha-window' });
  return input({ kind: 'reconfigure', members, policy: words.oneOf(['alpha-window', 'stop-the-world'], 'alpha-window or stop-the-world') });
}

function takeCrash(words: TokenReader): ScenarioDirective {
  const node = words.node();
  if (words.takeIf('after-write')) return { kind: 'crash-after-write', node };
  if (!words.takeIf('keeping')) return input({ kind: 'crash', node });
  const keeps = words.count('the number of unsynced records that survive the crash', 0, MAX_SURVIVING_RECORDS);
  return input({ kind: 'crash', node, keeps });
}

function takePartition(words: TokenReader): ScenarioDirective {
  const groups: NodeId[][] = [[]];
  while (!words.done) {
    if (words.takeIf('|')) groups.push([]);
    else groups.at(-1)!.push(words.node());
  }
  if (groups.some((g) => g.length === 0)) throwUnexpectedToken(undefined, 'groups of nodes separated by |, such as n1 n2 | n3');
  const duplicateNode = groups.flat().find((n, i, all) => all.indexOf(n) !== i);
  if (duplicateNode !== undefined) throwUnexpectedToken(spellNode(duplicateNode), 'each node in one group only');
  return input({ kind: 'partition', groups });
}

function takeLink(words: TokenReader): { readonly from: NodeId; readonly to: NodeId } {
  const from = words.node();
  if (!words.takeIf('->') && !words.takeIf('→')) throwUnexpectedToken(words.peek(), '-> between two nodes');
  const to = words.node();
  return from === to ? throwUnexpectedToken(spellNode(to), 'another node') : { from, to };
}

function takeStandingLoss(words: TokenReader): StandingLoss {
  const pattern = parseMessagePattern(words);
  const { type, slot, ballot, content, from, to } = pattern;
  if (type === 'any') return throwUnexpectedToken(type, 'one message type; use “cut” or “isolate” to drop messages of all types');
  if (slot !== null || ballot !== null || content !== null)
    throwUnexpectedToken(printMessagePattern(pattern), 'only a message type and a link, such as Accepted n2 -> n1');
  return makeStandingLoss(type, from, to);
}

function takeMessageAction(act: InFlightMessageAction['kind'], words: TokenReader): ScenarioDirective {
  const which = words.takeIf('all') ? 'all' : words.takeIf('next') ? 'next' : (takeOrdinal(words) ?? 'oldest');
  const pattern = parseMessagePattern(words);
  if (act === 'delay') words.require('by', 'by and a time');
  const byMicros = act === 'delay' ? words.micros() : 0;
  return { kind: 'message', act, which, pattern, byMicros };
}

// Parses an ordinal such as `2nd`, which counts matching messages in send order.
function takeOrdinal(words: TokenReader): number | null {
  const ordinal = /^([1-9]\d{0,3})(st|nd|rd|th)$/.exec(words.peek() ?? '');
  if (ordinal === null) return null;
  words.take('a position, such as 2nd');
  return Number(ordinal[1]);
}

function takeRun(words: TokenReader): ScenarioDirective {
  if (!words.takeIf('until')) return { kind: 'run', micros: words.micros() };
  const condition = consumeCondition(words);
  const within = words.takeIf('within') ? words.micros() : null;
  return { kind: 'run-until', condition, text: printCondition(condition), within };
}

function takeShow(words: TokenReader): ScenarioDirective {
  const show = words.oneOf(SHOW_DIRECTIVE_TARGETS, `what to show: ${SHOW_DIRECTIVE_TARGETS.join(', ')}`);
  const nodes: NodeId[] = [];
  if (!words.done && ['clients', 'events', 'checks'].includes(show))
    throwUnexpectedToken(words.rest(), `the end of the line: “show ${show}” takes no nodes`);
  while (!words.done) nodes.push(words.node());
  return { kind: 'show', show, nodes };
}
