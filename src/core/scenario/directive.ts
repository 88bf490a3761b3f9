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
import { initialNodeCount } from '../../consensus/index.ts';
import {
  DEFAULT_CONFIG,
  findSettingConflict,
  ENGINE_VERSION,
  isOldEngine,
  KNOWN_ENGINES,
  type InFlightMessageAction,
  type SimulationInput,
} from '../sim/index.ts';
import { printCondition, consumeCondition } from './condition-syntax.ts';
import type { ScenarioCondition } from './condition.ts';
import { parseEngineVersion } from './engine-line.ts';
import { EXACT_TIMING_CONFIG, parseConfigOption, applyConfigOption, type ClusterSettings } from './options.ts';
import { parseMessagePattern, type MessagePattern } from './message-pattern.ts';
import { SHOW_DIRECTIVE_TARGETS, type ShowDirectiveTarget } from './show.ts';
import { parseHoldsLine, type HoldsLine } from '../table/holds-line.ts';
import { tryParse, DuplicateSettingGuard, ParseError, throwUnexpectedToken, TokenReader } from '../syntax/token-reader.ts';
import { describeExpectedWord } from '../syntax/expected-word.ts';
import { nearestWord } from '../../base/nearest-word.ts';
import { takeCodeText, takeRulesOptions } from './code-lines.ts';
import { RUN_SUBJECTS, STORY_IDS } from '../sim/story-id.ts';
import { INPUT_READERS } from './input-lines.ts';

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

const metadataParser =
  (name: MetadataFieldName): DirectiveParser =>
  (words) => ({ kind: 'head', name, text: words.rest() });

const MESSAGE_PARSERS: Readonly<Record<InFlightMessageAction['kind'], DirectiveParser>> = {
  drop: (words, nodes) => (words.peek() === 'every' ? takeInput('drop', words, nodes) : takeMessageAction('drop', words)),
  delay: (words) => takeMessageAction('delay', words),
  duplicate: (words) => takeMessageAction('duplicate', words),
  hold: (words) => takeMessageAction('hold', words),
  deliver: (words) => takeMessageAction('deliver', words),
};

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
  ...Object.fromEntries(
    [...INPUT_READERS.keys()].map((word): [string, DirectiveParser] => [word, (words, nodes) => takeInput(word, words, nodes)]),
  ),
  crash: takeCrash,
  ...MESSAGE_PARSERS,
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

function takeInput(word: string, words: TokenReader, nodes: number): ScenarioDirective {
  return { kind: 'input', input: INPUT_READERS.get(word)!(words, nodes) };
}

function takeCrash(words: TokenReader, nodes: number): ScenarioDirective {
  if (words.peek(1) !== 'after-write') return takeInput('crash', words, nodes);
  const node = words.node();
  words.takeIf('after-write');
  return { kind: 'crash-after-write', node };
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
