// The scenario line of each kind of input: how it is read, and how it is printed.
import { nodeNameIn, spellAddress, spellNode, withNotation, type NodeId } from '../../base/index.ts';
import { type Operation, type ReadMode, DIRECTED_MESSAGE_TYPES, VALUE_PATTERN } from '../../consensus/index.ts';
import {
  CONFIG_FIELDS,
  makeStandingLoss,
  type InFlightMessageAction,
  type InputKind,
  type InputOf,
  type SimulationInput,
  type StandingLoss,
} from '../sim/index.ts';
import { CONFIG_OPTION_NAMES, parseConfigOption, printOptionValue } from './options.ts';
import { formatMessagePattern, parseMessagePattern } from './message-pattern.ts';
import { printMicros, readDistinctNodes, readOperation, throwUnexpectedToken, type TokenReader } from '../syntax/token-reader.ts';

import { hasTerms } from '../table/log-table.ts';
import type { HasProtocolName } from '../sim/protocol/protocol-registry.ts';

type InputReader = (words: TokenReader, nodes: number) => SimulationInput;

interface InputLine<Input> {
  /** The line's first word. Kinds with the same first word must have the same reader. */
  readonly word: string;
  /** Reads the rest of the line. */
  readonly read: InputReader;
  /** Prints the rest of the line. Returns null if the language cannot express this input. */
  readonly print: (input: Input, run: HasProtocolName) => string | null;
}

/** A scenario names a message by a pattern instead of its ID, so an action on one message is a directive of its own. */
type LineKind = Exclude<InputKind, InFlightMessageAction['kind']>;

/** The kinds for which these fields are a complete input. */
type KindWithFields<Fields> = { [Kind in LineKind]: Fields & { kind: Kind } extends InputOf<Kind> ? Kind : never }[LineKind];

const MAX_SURVIVING_RECORDS = 1_000;

/** A line such as `pause n1`. */
const nodeLine = (kind: KindWithFields<{ node: NodeId }>): InputLine<{ readonly node: NodeId }> => ({
  word: kind,
  read: (words) => ({ kind, node: words.node() }),
  print: ({ node }) => spellNode(node),
});

/** A line such as `cut n1 -> n2`. */
const linkLine = (kind: 'cut' | 'mend'): InputLine<InputOf<typeof kind>> => ({
  word: kind,
  read: (words) => ({ kind, ...takeLink(words) }),
  print: ({ from, to }) => `${spellNode(from)} -> ${spellNode(to)}`,
});

/** A line without arguments, such as `heal` or `go on`. */
const fixedLine = (kind: KindWithFields<unknown>, word: string, second?: string): InputLine<unknown> => ({
  word,
  read(words): SimulationInput {
    if (second !== undefined) words.require(second, `${second}, after “${word}”`);
    return { kind };
  },
  print: () => second ?? '',
});

const INPUT_LINES: { readonly [Kind in LineKind]: InputLine<InputOf<Kind>> } = {
  set: {
    word: 'set',
    read: takeSet,
    print: ({ field, value }) => (field === 'nodes' ? null : `${CONFIG_OPTION_NAMES[field]}=${printOptionValue(field, value)}`),
  },
  'set-node-sync': {
    word: 'set',
    read: takeSet,
    print: ({ node, micros }) => `sync.${spellNode(node)}=${micros === null ? 'same' : printMicros(micros)}`,
  },
  'break-rule': { word: 'set', read: takeSet, print: ({ name }) => `break=${name}` },
  command: { word: 'command', read: takeCommand, print: printCommand },
  propose: {
    word: 'propose',
    read: takePropose,
    print: ({ node, value, round, to }) =>
      `${spellNode(node)} ${value}${round === undefined ? '' : ` ballot ${round}`}${printRecipients(to)}`,
  },
  send: { word: 'send', read: takeSend, print: ({ message, node, to }) => `${message} ${spellNode(node)}${printRecipients(to)}` },
  crash: {
    word: 'crash',
    read: takeCrash,
    print: ({ node, keeps, tears }) => `${spellNode(node)}${keeps === undefined ? '' : ` keeping ${keeps}`}${printTearing(tears)}`,
  },
  restart: nodeLine('restart'),
  pause: nodeLine('pause'),
  resume: nodeLine('resume'),
  campaign: { word: 'timeout', read: takeTimeout, print: printTimeout },
  'election-timer': nodeLine('election-timer'),
  transfer: { word: 'transfer', read: takeTransfer, print: ({ to }) => `to ${spellNode(to)}` },
  partition: { word: 'partition', read: takePartition, print: ({ groups }) => groups.map(printNodes).join(' | ') },
  isolate: nodeLine('isolate'),
  cut: linkLine('cut'),
  mend: linkLine('mend'),
  heal: fixedLine('heal', 'heal'),
  'drop-every': { word: 'drop', read: takeDropEvery, print: (loss) => `every ${printStandingLoss(loss)}` },
  'stop-dropping': { word: 'stop', read: takeStopDropping, print: (loss) => `dropping ${printStandingLoss(loss)}` },
  'power-failure': { word: 'power', read: takePowerFailure, print: ({ tears }) => `failure${printTearing(tears)}` },
  'go-on': fixedLine('go-on', 'go', 'on'),
  'add-node': fixedLine('add-node', 'add-node'),
  reconfigure: { word: 'reconfigure', read: takeReconfigure, print: ({ members, policy }) => `${printNodes(members)} by ${policy}` },
  'cancel-reconfigure': fixedLine('cancel-reconfigure', 'cancel', 'reconfigure'),
  stall: { word: 'stall', read: takeStall, print: ({ node, micros }) => `${spellNode(node)} ${printMicros(micros)}` },
  checkpoint: nodeLine('checkpoint'),
  'fill-disk': nodeLine('fill-disk'),
  'free-disk': nodeLine('free-disk'),
  'fail-sync': nodeLine('fail-sync'),
  'battery-failure': nodeLine('battery-failure'),
  'lose-disk': nodeLine('lose-disk'),
  damage: {
    word: 'damage',
    read: (words) => ({ kind: 'damage', node: words.node(), lsn: words.count('a record number', 1, 1_000_000_000) }),
    print: ({ node, lsn }) => `${spellNode(node)} ${lsn}`,
  },
};

/** The readers of the lines, by their first word. */
export const INPUT_READERS: ReadonlyMap<string, InputReader> = new Map(Object.values(INPUT_LINES).map(({ word, read }) => [word, read]));

/**
 * Prints an input as a scenario line. Returns null if the language cannot express it directly, such as an input that names a message by ID.
 */
export function printInputDirective(input: SimulationInput, run: HasProtocolName = {}): string | null {
  if ('flight' in input) return null;
  const { word, print } = INPUT_LINES[input.kind] as InputLine<SimulationInput>;
  const rest = print(input, run);
  if (rest === null) return null;
  return rest === '' ? word : `${word} ${rest}`;
}

function takeSet(words: TokenReader, nodes: number): SimulationInput {
  const word = words.take('an option, such as sync=3ms');
  const option = parseConfigOption(word, nodes, words.notation);
  if (option.kind === 'break')
    return option.switches.length === 1
      ? { kind: 'break-rule', name: option.switches[0]! }
      : throwUnexpectedToken(word, 'one rule switch on each set line');
  if (option.kind === 'node-sync') return { kind: 'set-node-sync', node: option.node, micros: option.micros };
  if (!CONFIG_FIELDS[option.field].live) {
    const live = Object.entries(CONFIG_OPTION_NAMES).filter(([f]) => CONFIG_FIELDS[f as keyof typeof CONFIG_OPTION_NAMES].live);
    return throwUnexpectedToken(word, `an option that can change during a run: ${live.map(([, n]) => n).join(', ')}`);
  }
  return { kind: 'set', field: option.field, value: option.value };
}

function takeTimeout(words: TokenReader): SimulationInput {
  const node = words.node();
  const expected = words.takeIf('ballot') ? 'a round number, such as 18' : words.takeIf('term') ? 'a term, such as 5' : null;
  const round = expected === null ? {} : { round: words.count(expected, 1, 1_000_000) };
  if (!words.takeIf('as')) return { kind: 'campaign', node, ...round };
  words.require('proposer', 'proposer, after “as”');
  return { kind: 'campaign', node, ...round, proposer: true };
}

function takePropose(words: TokenReader): SimulationInput {
  const node = words.node();
  const value = words.take('a value, such as tea');
  if (!VALUE_PATTERN.test(value)) throwUnexpectedToken(value, 'a value of at most 40 characters');
  const round = words.takeIf('ballot') ? { round: words.count('a round number, such as 18', 1, 1_000_000) } : {};
  return { kind: 'propose', node, value, ...round, ...(words.takeIf('to') && { to: readDistinctNodes(words) }) };
}

function takeSend(words: TokenReader): SimulationInput {
  const message = words.oneOf(DIRECTED_MESSAGE_TYPES, 'Prepare, Accept or Decided');
  const node = words.node();
  words.require('to', 'to and the recipients');
  return { kind: 'send', node, message, to: readDistinctNodes(words) };
}

function takeCommand(words: TokenReader): SimulationInput {
  const operation = readOperation(words);
  const mode = operation.op === 'get' ? READ_MODES.find((m) => words.takeIf(m)) : undefined;
  const to = words.takeIf('to') ? words.node() : undefined;
  return { kind: 'command', operation, ...(to === undefined ? {} : { to }), ...(mode === undefined ? {} : { mode }) };
}

const READ_MODES: readonly ReadMode[] = ['log', 'quorum', 'leader-lease', 'follower-lease', 'stale'];

// Without a `by` clause, the reconfiguration policy is `alpha-window` (rules M2, M3).
function takeReconfigure(words: TokenReader): SimulationInput {
  const members = readDistinctNodes(words);
  if (!words.takeIf('by')) return { kind: 'reconfigure', members, policy: 'alpha-window' };
  return { kind: 'reconfigure', members, policy: words.oneOf(['alpha-window', 'stop-the-world'], 'alpha-window or stop-the-world') };
}

function takeCrash(words: TokenReader): SimulationInput {
  const node = words.node();
  if (!words.takeIf('keeping')) return { kind: 'crash', node, ...takeTearing(words) };
  const keeps = words.count('the number of unsynced records that survive the crash', 0, MAX_SURVIVING_RECORDS);
  return { kind: 'crash', node, keeps, ...takeTearing(words) };
}

function takePowerFailure(words: TokenReader): SimulationInput {
  words.require('failure', 'failure, after “power”');
  return { kind: 'power-failure', ...takeTearing(words) };
}

const takeTearing = (words: TokenReader): { readonly tears?: true } => (words.takeIf('tearing') ? { tears: true } : {});

const printTearing = (tears: true | undefined): string => (tears ? ' tearing' : '');

function takePartition(words: TokenReader): SimulationInput {
  const groups: NodeId[][] = [[]];
  while (!words.done) {
    if (words.takeIf('|')) groups.push([]);
    else groups.at(-1)!.push(words.node());
  }
  if (groups.some((g) => g.length === 0))
    throwUnexpectedToken(undefined, words.example('groups of nodes separated by |, such as n1 n2 | n3'));
  const duplicateNode = groups.flat().find((n, i, all) => all.indexOf(n) !== i);
  if (duplicateNode !== undefined) throwUnexpectedToken(nodeNameIn(words.notation, duplicateNode), 'each node in one group only');
  return { kind: 'partition', groups };
}

function takeLink(words: TokenReader): { readonly from: NodeId; readonly to: NodeId } {
  const from = words.node();
  if (!words.takeIf('->') && !words.takeIf('→')) throwUnexpectedToken(words.peek(), '-> between two nodes');
  const to = words.node();
  return from === to ? throwUnexpectedToken(nodeNameIn(words.notation, to), 'another node') : { from, to };
}

function takeStandingLoss(words: TokenReader): StandingLoss {
  const pattern = parseMessagePattern(words);
  const { type, slot, ballot, content, from, to } = pattern;
  if (type === 'any') return throwUnexpectedToken(type, 'one message type; use “cut” or “isolate” to drop messages of all types');
  if (slot !== null || ballot !== null || content !== null)
    throwUnexpectedToken(
      withNotation(words.notation, () => formatMessagePattern(pattern)),
      words.example('only a message type and a link, such as Accepted n2 -> n1'),
    );
  return makeStandingLoss(type, from, to);
}

function takeDropEvery(words: TokenReader): SimulationInput {
  words.require('every', 'every, after “drop”');
  return { kind: 'drop-every', ...takeStandingLoss(words) };
}

function takeStopDropping(words: TokenReader): SimulationInput {
  words.require('dropping', 'dropping, after “stop”');
  words.takeIf('every');
  return { kind: 'stop-dropping', ...takeStandingLoss(words) };
}

function takeTransfer(words: TokenReader): SimulationInput {
  words.takeIf('to');
  return { kind: 'transfer', to: words.node() };
}

function takeStall(words: TokenReader): SimulationInput {
  const node = words.node();
  words.takeIf('by');
  return { kind: 'stall', node, micros: words.micros() };
}

const printNodes = (nodes: readonly NodeId[]): string => nodes.map(spellAddress).join(' ');

const printStandingLoss = ({ type, from, to }: StandingLoss): string =>
  `${type}${from === undefined ? '' : ` from ${spellAddress(from)}`}${to === undefined ? '' : ` to ${spellAddress(to)}`}`;

const printRecipients = (to?: readonly NodeId[]): string => (to === undefined ? '' : ` to ${printNodes(to)}`);

function printTimeout({ node, round, proposer }: InputOf<'campaign'>, run: HasProtocolName): string {
  const roundClause = round === undefined ? '' : ` ${hasTerms(run) ? 'term' : 'ballot'} ${round}`;
  return `${spellNode(node)}${roundClause}${proposer === true ? ' as proposer' : ''}`;
}

function printCommand({ operation, mode, to }: InputOf<'command'>): string {
  const how = mode === undefined || operation.op !== 'get' ? '' : ` ${mode}`;
  return `${printOperation(operation)}${how}${to === undefined ? '' : ` to ${spellNode(to)}`}`;
}

function printOperation(o: Operation): string {
  if (o.op === 'get' || o.op === 'delete') return `${o.op} ${o.key}`;
  if (o.op === 'put') return `${o.key}=${o.value}`;
  return `${o.key}=${o.value} if ${o.expect === 0 ? 'absent' : `v${o.expect}`}`;
}
