// Prints directives as scenario lines; the inverse of directive.ts. Throws a `ParseError` for anything that the language cannot express.
import { assertNever, spellAddress, spellNode, type NodeId } from '../../base/index.ts';
import { type Operation, initialNodeCount } from '../../consensus/index.ts';
import {
  CONFIG_FIELD_NAMES,
  DEFAULT_CONFIG,
  formatStandingLoss,
  type RunHeader,
  type SimulationInput,
  type WorldConfig,
} from '../sim/index.ts';
import type { ScenarioDirective } from './directive.ts';
import { CONFIG_OPTION_NAMES, printOptionValue, scenarioDefaultsOf } from './options.ts';
import { printMessagePattern, makeMessagePattern, matchesMessagePattern, type MessagePattern } from './message-pattern.ts';
import { printHoldsLine } from '../table/holds-line.ts';
import { disksToHoldsLines } from './initial-disks.ts';
import { printMicros, throwUnexpectedToken } from '../syntax/token-reader.ts';
import { hasTerms } from '../table/log-table.ts';
import { messageBallotOf, messageSlotOf } from '../sim/messages/table.ts';
import type { AnyWorld } from '../sim/types.ts';
import type { HasProtocolName } from '../sim/protocol/protocol-registry.ts';
import { printRuleCode } from './code-lines.ts';

export function printDirective(d: ScenarioDirective): string {
  switch (d.kind) {
    case 'head':
      return `${d.name} ${d.text}`;
    case 'cluster':
      return printClusterDirective({ ...DEFAULT_CONFIG, ...d.settings });
    case 'holds':
      return printHoldsLine(d.held);
    case 'input':
      return `${printInputDirective(d.input) ?? throwUnexpectedToken(`the input “${d.input.kind}”`, 'an input that the scenario language supports')}${d.times === undefined ? '' : ` ${d.times} times`}`;
    case 'message':
      return printMessageDirective(d);
    case 'crash-after-write':
      return `crash ${spellNode(d.node)} after-write`;
    case 'open-here':
      return 'open here';
    case 'run':
      return `run ${printMicros(d.micros)}`;
    case 'step':
      return d.events === 1 ? 'step' : `step ${d.events}`;
    case 'run-until':
      return `run until ${d.text}${d.within === null ? '' : ` within ${printMicros(d.within)}`}`;
    case 'expect':
      return `expect ${d.text}`;
    case 'show':
      return ['show', d.show, ...d.nodes.map(spellAddress)].join(' ');
    case 'trace':
      return `trace ${d.level}`;
    default:
      return assertNever(d);
  }
}

function printMessageDirective(d: Extract<ScenarioDirective, { kind: 'message' }>): string {
  const which = d.which === 'oldest' ? '' : `${typeof d.which === 'number' ? formatOrdinal(d.which) : d.which} `;
  return `${d.act} ${which}${printMessagePattern(d.pattern)}${d.act === 'delay' ? ` by ${printMicros(d.byMicros)}` : ''}`;
}

export const formatOrdinal = (n: number): string =>
  `${n}${n % 100 > 10 && n % 100 < 14 ? 'th' : (['th', 'st', 'nd', 'rd'][n % 10] ?? 'th')}`;

/** Prints a run's initial state as scenario directives: `cluster` for the configuration, its rule code, and `holds` for the disks. */
export function printRunHeader({ config, disks, student }: RunHeader): readonly string[] {
  const table = disks === undefined ? [] : disksToHoldsLines(disks, config, student !== undefined);
  const held = table ?? throwUnexpectedToken('disks of an earlier run', 'a run that begins with empty disks, or with a table of votes');
  return [printClusterDirective(config), ...printRuleCode(config.rules), ...held.map(printHoldsLine)];
}

/** Prints `cluster n1 n2 n3 seed=7 …`, with only the options that differ from the defaults of its engine. */
export function printClusterDirective(config: WorldConfig): string {
  const nodes = Array.from({ length: config.nodes }, (_, i) => spellNode(i + 1));
  const defaults = scenarioDefaultsOf(config.engine);
  const options = CONFIG_FIELD_NAMES.flatMap((f) =>
    f === 'nodes' || config[f] === defaults[f] ? [] : [`${CONFIG_OPTION_NAMES[f]}=${printOptionValue(f, config[f])}`],
  );
  const syncs = config.nodeSyncMicros.flatMap((m, i) =>
    m === null || i >= initialNodeCount(config) ? [] : [`sync.${spellNode(i + 1)}=${printMicros(m)}`],
  );
  const broken = config.switches.length === 0 ? [] : [`break=${config.switches.join(',')}`];
  return ['cluster', ...nodes, ...options, ...syncs, ...broken].join(' ');
}

/**
 * Prints an input as a scenario line. Returns null if the language cannot express it directly, such as an input that names a message by ID.
 */
export function printInputDirective(i: SimulationInput, run: HasProtocolName = {}): string | null {
  switch (i.kind) {
    case 'set':
      return i.field === 'nodes' ? null : `set ${CONFIG_OPTION_NAMES[i.field]}=${printOptionValue(i.field, i.value)}`;
    case 'break-rule':
      return `set break=${i.name}`;
    case 'set-node-sync':
      return `set sync.${spellNode(i.node)}=${i.micros === null ? 'same' : printMicros(i.micros)}`;
    case 'crash':
      return `crash ${spellNode(i.node)}${i.keeps === undefined ? '' : ` keeping ${i.keeps}`}`;
    case 'campaign':
      return `timeout ${spellNode(i.node)}${i.round === undefined ? '' : ` ${hasTerms(run) ? 'term' : 'ballot'} ${i.round}`}${i.proposer === true ? ' as proposer' : ''}`;
    case 'propose':
      return `propose ${spellNode(i.node)} ${i.value}${i.round === undefined ? '' : ` ballot ${i.round}`}${printRecipients(i.to)}`;
    case 'send':
      return `send ${i.message} ${spellNode(i.node)}${printRecipients(i.to)}`;
    case 'transfer':
      return `transfer to ${spellNode(i.to)}`;
    case 'damage':
      return `damage ${spellNode(i.node)} ${i.lsn}`;
    case 'partition':
      return `partition ${i.groups.map((g) => g.map(spellAddress).join(' ')).join(' | ')}`;
    case 'cut':
    case 'mend':
      return `${i.kind} ${spellNode(i.from)} -> ${spellNode(i.to)}`;
    case 'drop-every':
    case 'stop-dropping':
      return `${i.kind.replace('-', ' ')} ${formatStandingLoss(i)}`;
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'hold':
    case 'deliver':
      return null;
    case 'command':
      return printCommandLine(i);
    case 'stall':
      return `stall ${spellNode(i.node)} ${printMicros(i.micros)}`;
    case 'reconfigure':
      return `reconfigure ${i.members.map(spellAddress).join(' ')} by ${i.policy}`;
    case 'cancel-reconfigure':
      return 'cancel reconfigure';
    case 'power-failure':
      return 'power failure';
    case 'go-on':
      return 'go on';
    case 'heal':
    case 'add-node':
      return i.kind;
    default:
      return `${i.kind} ${spellNode(i.node)}`;
  }
}

const printRecipients = (to?: readonly NodeId[]): string => (to === undefined ? '' : ` to ${to.map(spellAddress).join(' ')}`);

function printCommandLine({ operation, mode, to }: Extract<SimulationInput, { kind: 'command' }>): string {
  const how = mode === undefined || operation.op !== 'get' ? '' : ` ${mode}`;
  return `command ${printOperation(operation)}${how}${to === undefined ? '' : ` to ${spellNode(to)}`}`;
}

function printOperation(o: Operation): string {
  if (o.op === 'get' || o.op === 'delete') return `${o.op} ${o.key}`;
  if (o.op === 'put') return `${o.key}=${o.value}`;
  return `${o.key}=${o.value} if ${o.expect === 0 ? 'absent' : `v${o.expect}`}`;
}

/** A directive that applies an input or acts on in-flight messages. */
export type ActionDirective = Extract<ScenarioDirective, { readonly kind: 'input' | 'message' }>;

/** Names a message by a pattern instead of its ID. `world` is the state before the input. Returns null if the message is not in flight. */
export function inputToDirective(input: SimulationInput, world: AnyWorld): ActionDirective | null {
  if (!('flight' in input)) return { kind: 'input', input };
  const flights = world.flights();
  const flight = flights.find((f) => f.id === input.flight);
  if (flight === undefined) return null;
  const { message, from, to } = flight;
  const short = { ...makeMessagePattern(message.type, from, to), slot: messageSlotOf(message) || null };
  const ballot = messageBallotOf(message);
  const placeIn = (p: MessagePattern): number => flights.filter((f) => matchesMessagePattern(p, f)).indexOf(flight);
  // The ballot is named only if an older message matches the short pattern.
  const pattern = placeIn(short) !== 0 && ballot !== null && ballot.round > 0 ? { ...short, ballot } : short;
  const place = placeIn(pattern);
  const byMicros = input.kind === 'delay' ? input.byMicros : 0;
  return { kind: 'message', act: input.kind, which: place === 0 ? 'oldest' : place + 1, pattern, byMicros };
}
