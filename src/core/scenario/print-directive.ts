// Prints directives as scenario lines; the inverse of directive.ts. Throws a `ParseError` for anything that the language cannot express.
import { assertNever, spellAddress, spellNode } from '../../base/index.ts';
import { initialNodeCount } from '../../consensus/index.ts';
import { CONFIG_FIELD_NAMES, DEFAULT_CONFIG, type RunHeader, type SimulationInput, type WorldConfig } from '../sim/index.ts';
import type { ScenarioDirective } from './directive.ts';
import { CONFIG_OPTION_NAMES, printOptionValue, scenarioDefaultsOf } from './options.ts';
import { printMessagePattern, makeMessagePattern, matchesMessagePattern, type MessagePattern } from './message-pattern.ts';
import { printHoldsLine } from '../table/holds-line.ts';
import { disksToHoldsLines } from './initial-disks.ts';
import { printMicros, throwUnexpectedToken } from '../syntax/token-reader.ts';
import { messageBallotOf, messageSlotOf } from '../sim/messages/table.ts';
import type { AnyWorld } from '../sim/types.ts';
import { printRuleCode } from './code-lines.ts';
import { printInputDirective } from './input-lines.ts';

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
