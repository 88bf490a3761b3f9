// Parses one scenario line into a directive without running it. docs/reference/scenarios.md documents the directives in the same order.
import type { Micros, NodeId } from '../../base/units.ts';
import type { ReadMode } from '../../protocols/paxos/algorithm/messages.ts';
import { checkWhole, DEFAULT_CONFIG, type Config } from '../sim/config.ts';
import { FIELDS } from '../sim/fields.ts';
import type { FlightInput, Input } from '../sim/inputs.ts';
import { printCondition, takeCondition } from './condition-words.ts';
import type { Condition } from './condition.ts';
import { parseEngineVersion } from './engine-line.ts';
import { EXACT, OPTION_NAMES, readOption, withOption } from './options.ts';
import { takePattern, type Pattern } from './pattern.ts';
import { SHOWS, type Show } from './show.ts';
import { takeHeld, type Held } from './table.ts';
import { attempt, LineSettings, ParseError, takeDistinctNodes, takeOperation, unfit, Words } from './words.ts';

export type HeadName = 'title' | 'about' | 'try' | 'group' | 'engine';
export type TraceLevel = 'none' | 'protocol' | 'all';

export type Directive =
  | { readonly kind: 'head'; readonly name: HeadName; readonly text: string }
  | { readonly kind: 'cluster'; readonly config: Config }
  | { readonly kind: 'holds'; readonly held: Held }
  /** An input that takes effect immediately, repeated `times` times if specified. */
  | { readonly kind: 'input'; readonly input: Input; readonly times?: number }
  /** An action on matching messages: the oldest in flight, the nth oldest, all in flight, or the next to be sent. */
  | {
      readonly kind: 'message';
      readonly act: FlightInput['kind'];
      readonly which: 'oldest' | 'all' | 'next' | number;
      readonly pattern: Pattern;
      readonly byMicros: Micros;
    }
  /** Runs until the node has written a record, then crashes the node before the sync. */
  | { readonly kind: 'crash-after-write'; readonly node: NodeId }
  | { readonly kind: 'run'; readonly micros: Micros }
  | { readonly kind: 'step'; readonly events: number }
  | { readonly kind: 'run-until'; readonly condition: Condition; readonly text: string; readonly within: Micros | null }
  | { readonly kind: 'expect'; readonly condition: Condition; readonly text: string }
  | { readonly kind: 'show'; readonly show: Show; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'trace'; readonly level: TraceLevel };

const MAX_STEPS = 100_000;
const MAX_KEPT = 1_000;
export const MAX_TIMES = 1_000;

/** Parses a complete line. Trailing words are an error. */
export function takeDirective(words: Words, nodes: number): Directive {
  const word = words.take('a directive');
  const read = Object.hasOwn(READERS, word) ? READERS[word] : undefined;
  if (read === undefined) return unfit(word, `a directive: ${Object.keys(READERS).join(', ')}`);
  const directive = read(words, nodes);
  const repeated = directive.kind === 'input' && words.peek(1) === 'times' ? { ...directive, times: takeTimes(words) } : directive;
  words.end();
  return repeated;
}

export function isDirective(line: string, nodes: number): boolean {
  const words = new Words(line, nodes);
  return Object.hasOwn(READERS, words.peek() ?? '') && attempt('', () => takeDirective(words, nodes)).ok;
}

function takeTimes(words: Words): number {
  const times = words.count(`how many times, up to ${MAX_TIMES}`, 1, MAX_TIMES);
  words.takeIf('times');
  return times;
}

type Reader = (words: Words, nodes: number) => Directive;

const input = (i: Input): Directive => ({ kind: 'input', input: i });
const onNode =
  (kind: 'restart' | 'pause' | 'resume' | 'lose-disk' | 'isolate' | 'fill-disk' | 'free-disk' | 'battery-failure'): Reader =>
  (words) =>
    input({ kind, node: words.node() });
const head =
  (name: HeadName): Reader =>
  (words) => ({ kind: 'head', name, text: words.rest() });

const READERS: Readonly<Record<string, Reader>> = {
  title: head('title'),
  about: head('about'),
  try: head('try'),
  group: head('group'),
  engine: takeEngine,
  cluster: takeCluster,
  holds: (words) => ({ kind: 'holds', held: takeHeld(words) }),
  set: takeSet,
  command: takeCommand,
  crash: takeCrash,
  restart: onNode('restart'),
  pause: onNode('pause'),
  resume: onNode('resume'),
  timeout: takeTimeout,
  transfer: (words) => {
    words.takeIf('to');
    return input({ kind: 'transfer', to: words.node() });
  },
  partition: takePartition,
  isolate: onNode('isolate'),
  cut: (words) => input({ kind: 'cut', ...takeLink(words) }),
  mend: (words) => input({ kind: 'mend', ...takeLink(words) }),
  heal: () => input({ kind: 'heal' }),
  drop: (words) => takeOnMessage('drop', words),
  delay: (words) => takeOnMessage('delay', words),
  duplicate: (words) => takeOnMessage('duplicate', words),
  hold: (words) => takeOnMessage('hold', words),
  deliver: (words) => takeOnMessage('deliver', words),
  power: takePowerFailure,
  go: takeGoOn,
  'add-node': () => input({ kind: 'add-node' }),
  reconfigure: takeReconfigure,
  cancel: takeCancel,
  stall: (words) => {
    const node = words.node();
    words.takeIf('by');
    return input({ kind: 'stall', node, micros: words.micros() });
  },
  'fill-disk': onNode('fill-disk'),
  'free-disk': onNode('free-disk'),
  'battery-failure': onNode('battery-failure'),
  'lose-disk': onNode('lose-disk'),
  damage: (words) => input({ kind: 'damage', node: words.node(), lsn: words.count('the number of a record', 1, 1_000_000_000) }),
  run: takeRun,
  step: (words) => ({ kind: 'step', events: words.done ? 1 : words.count(`how many events, up to ${MAX_STEPS}`, 1, MAX_STEPS) }),
  expect: (words) => {
    const condition = takeCondition(words);
    return { kind: 'expect', condition, text: printCondition(condition) };
  },
  show: takeShow,
  trace: takeTrace,
};

function takeEngine(words: Words): Directive {
  const expected = 'an engine version, such as 4';
  const text = words.take(expected);
  return parseEngineVersion(text) === null ? unfit(text, expected) : { kind: 'head', name: 'engine', text };
}

function takeCluster(words: Words): Directive {
  let nodes = 0;
  if (/^\d+$/.test(words.peek() ?? '')) nodes = words.count('how many nodes, 1 to 9', 1, 9);
  else while (/^n\d+$/.test(words.peek() ?? '')) takeNextNode(words, ++nodes);
  if (nodes === 0) unfit(words.peek(), 'the nodes: n1 n2 n3, or how many');
  let config: Config = { ...DEFAULT_CONFIG, nodes };
  if (words.takeIf('exact')) config = { ...config, ...EXACT };
  const settings = new LineSettings();
  while (!words.done) {
    const word = words.take('an option');
    const option = readOption(word, nodes);
    // Several `break=` options add up.
    if (option.kind !== 'break')
      settings.once(`value for ${option.kind === 'field' ? word.split('=')[0] : `sync.n${option.node}`}`, word, option);
    config = withOption(config, option);
  }
  const whole = checkWhole(config);
  if (!whole.ok) throw new ParseError(whole.error.replace(/\.$/, ''));
  return { kind: 'cluster', config };
}

function takeNextNode(words: Words, expected: number): void {
  if (expected > 9) unfit(words.peek(), 'at most 9 nodes');
  const word = words.take('a node');
  if (word !== `n${expected}`) unfit(word, `n${expected}: nodes are numbered from 1, in order`);
}

function takeSet(words: Words, nodes: number): Directive {
  const word = words.take('an option, as sync=3ms');
  const option = readOption(word, nodes);
  if (option.kind === 'break') return unfit(word, 'break= at the cluster: rules are not turned off in a running world');
  if (option.kind === 'node-sync') return input({ kind: 'set-node-sync', node: option.node, micros: option.micros });
  if (!FIELDS[option.field].live) {
    const live = Object.entries(OPTION_NAMES).filter(([f]) => FIELDS[f as keyof typeof OPTION_NAMES].live);
    return unfit(word, `an option that can change in a running world: ${live.map(([, n]) => n).join(', ')}`);
  }
  return input({ kind: 'set', field: option.field, value: option.value });
}

function takeTimeout(words: Words): Directive {
  const node = words.node();
  const round = words.takeIf('ballot') ? { round: words.count('a ballot’s number, as 18', 1, 1_000_000) } : {};
  if (!words.takeIf('as')) return input({ kind: 'campaign', node, ...round });
  if (!words.takeIf('proposer')) unfit(words.peek(), 'proposer, after “as”');
  return input({ kind: 'campaign', node, ...round, proposer: true });
}

function takeCommand(words: Words): Directive {
  const operation = takeOperation(words);
  const mode = operation.op === 'get' ? READ_MODES.find((m) => words.takeIf(m)) : undefined;
  const to = words.takeIf('to') ? words.node() : undefined;
  return input({ kind: 'command', operation, ...(to === undefined ? {} : { to }), ...(mode === undefined ? {} : { mode }) });
}

const READ_MODES: readonly ReadMode[] = ['log', 'quorum', 'leader-lease', 'follower-lease', 'stale'];

// [M2, M3] The default reconfiguration policy is the α-window.
function takeReconfigure(words: Words): Directive {
  const members = takeDistinctNodes(words);
  if (!words.takeIf('by')) return input({ kind: 'reconfigure', members, policy: 'alpha-window' });
  const word = words.take('alpha-window or stop-the-world');
  if (word !== 'alpha-window' && word !== 'stop-the-world') return unfit(word, 'alpha-window or stop-the-world');
  return input({ kind: 'reconfigure', members, policy: word });
}

function takeCancel(words: Words): Directive {
  if (!words.takeIf('reconfigure')) unfit(words.peek(), 'reconfigure, after “cancel”');
  return input({ kind: 'cancel-reconfigure' });
}

function takeCrash(words: Words): Directive {
  const node = words.node();
  if (words.takeIf('after-write')) return { kind: 'crash-after-write', node };
  if (!words.takeIf('keeping')) return input({ kind: 'crash', node });
  return input({
    kind: 'crash',
    node,
    keeps: words.count('how many records that are not synced are on the disk all the same', 0, MAX_KEPT),
  });
}

function takePartition(words: Words): Directive {
  const groups: NodeId[][] = [[]];
  while (!words.done) {
    if (words.takeIf('|')) groups.push([]);
    else groups.at(-1)!.push(words.node());
  }
  if (groups.some((g) => g.length === 0)) unfit(undefined, 'groups of nodes with | between them: n1 n2 | n3');
  const twice = groups.flat().find((n, i, all) => all.indexOf(n) !== i);
  if (twice !== undefined) unfit(`n${twice}`, 'each node in one group only');
  return input({ kind: 'partition', groups });
}

function takeLink(words: Words): { readonly from: NodeId; readonly to: NodeId } {
  const from = words.node();
  if (!words.takeIf('->') && !words.takeIf('→')) unfit(words.peek(), '-> between two nodes');
  const to = words.node();
  return from === to ? unfit(`n${to}`, 'another node') : { from, to };
}

function takeOnMessage(act: FlightInput['kind'], words: Words): Directive {
  const which = words.takeIf('all') ? 'all' : words.takeIf('next') ? 'next' : (takeOrdinal(words) ?? 'oldest');
  const pattern = takePattern(words);
  let byMicros = 0;
  if (act === 'delay') {
    if (!words.takeIf('by')) unfit(words.peek(), 'by and a time');
    byMicros = words.micros();
  }
  return { kind: 'message', act, which, pattern, byMicros };
}

// Parses an ordinal such as `2nd`, which counts matching messages in send order.
function takeOrdinal(words: Words): number | null {
  const ordinal = /^([1-9]\d{0,3})(st|nd|rd|th)$/.exec(words.peek() ?? '');
  if (ordinal === null) return null;
  words.take('a place, as 2nd');
  return Number(ordinal[1]);
}

function takePowerFailure(words: Words): Directive {
  if (!words.takeIf('failure')) unfit(words.peek(), 'failure, after “power”');
  return input({ kind: 'power-failure' });
}

function takeGoOn(words: Words): Directive {
  if (!words.takeIf('on')) unfit(words.peek(), 'on, after “go”');
  return input({ kind: 'go-on' });
}

function takeRun(words: Words): Directive {
  if (!words.takeIf('until')) return { kind: 'run', micros: words.micros() };
  const condition = takeCondition(words);
  const within = words.takeIf('within') ? words.micros() : null;
  return { kind: 'run-until', condition, text: printCondition(condition), within };
}

function takeShow(words: Words): Directive {
  const word = words.take(`what to show: ${SHOWS.join(', ')}`);
  const show = SHOWS.find((s) => s === word) ?? unfit(word, `what to show: ${SHOWS.join(', ')}`);
  const nodes: NodeId[] = [];
  if (!words.done && ['clients', 'events', 'checks'].includes(show))
    unfit(words.rest(), `the end of the line: “show ${show}” takes no nodes`);
  while (!words.done) nodes.push(words.node());
  return { kind: 'show', show, nodes };
}

function takeTrace(words: Words): Directive {
  const word = words.take('none, protocol or all');
  if (word === 'none' || word === 'protocol' || word === 'all') return { kind: 'trace', level: word };
  return unfit(word, 'none, protocol or all');
}
