// Checks whether a run can start from a header, and whether an input can be applied to a world in its current state.
import { assertNever, formatAddress, isClient, nodeName, phrase, type Micros, type NodeId } from '../../base/index.ts';
import { PROTOCOL_DEFINITIONS, termsOf } from './protocol/protocol-catalog.ts';
import { describeRuleCodeConflict, findOneValueError, findRuleCodeConfigError, validateConfigField } from './config/config.ts';
import { CONFIG_FIELDS } from './config/fields.ts';
import { MAX_TOTAL_NODES } from './config/node-limits.ts';
import type { InputOf, RunHeader, SimulationInput, AnyWorld } from './types.ts';
import { nodeStateReaderOf } from './protocol/reader.ts';
import { unsupportedSwitchError, validateNewSwitch } from './config/switches.ts';
import { OLD_ENGINES } from './old-engines.ts';
import { VALUE_PATTERN } from '../../consensus/index.ts';
import { listInputAddresses, traitsOf } from './input-kinds.ts';

/** Maximum manual message delay or disk stall: ten minutes. */
const MAX_DELAY_MICROS: Micros = 600_000_000;

export const worksWithRuleCode = (input: SimulationInput): boolean => traitsOf(input).ruleCodeConflict === undefined;

/** Returns the reason why the input is rejected, or null. */
export function validateInput(world: AnyWorld, input: SimulationInput): string | null {
  const { category, subject, ruleCodeConflict } = traitsOf(input);
  const conflict = world.config.rules && ruleCodeConflict;
  if (conflict !== undefined) return describeRuleCodeConflict(conflict);
  const unsupported = OLD_ENGINES.get(world.config.engine)?.findInputError(input, world.config) ?? null;
  if (unsupported !== null) return unsupported;
  const ids = world.nodes.map((n) => n.id);
  const mayNameClients = subject === 'traffic';
  const unknownNode = listInputAddresses(input).find((n) => !ids.includes(n) && !(mayNameClients && isClient(n)));
  if (unknownNode !== undefined) return `There is no ${nodeName(unknownNode)}; expected ${ids.map(formatAddress).join(', ')}.`;
  const needsLog = category === 'request' && subject !== 'proposer';
  if (world.config.oneValue && needsLog)
    return 'Paxos for one value does not have this action; expected a proposal, a fault or an action on a message.';
  return validateForKind(world, input);
}

function validateForKind(world: AnyWorld, input: SimulationInput): string | null {
  switch (input.kind) {
    case 'propose':
    case 'send':
      return requireStatus(world, input.node, 'up') ?? validateProposerInput(world, input);
    case 'set': {
      if (!CONFIG_FIELDS[input.field].live) return `The setting “${CONFIG_FIELDS[input.field].label}” can be changed only in a new run.`;
      const checked = validateConfigField(input.field, input.value);
      return checked.ok ? null : checked.error;
    }
    case 'set-node-sync': {
      const checked = input.micros === null ? null : validateConfigField('syncMicros', input.micros);
      return checked === null || checked.ok ? null : checked.error;
    }
    case 'break-rule':
      return validateNewSwitch(world.config, input.name);
    case 'crash':
      return validateCrash(world, input);
    case 'restart':
    case 'lose-disk':
    case 'damage':
      return requireStatus(world, input.node, 'crashed');
    case 'pause':
    case 'election-timer':
      return requireStatus(world, input.node, 'up');
    case 'campaign':
      return requireStatus(world, input.node, 'up') ?? validateCampaign(world, input);
    case 'checkpoint':
      return requireStatus(world, input.node, 'up') ?? validateCheckpoint(world, input.node);
    case 'delay':
      return validateDelay('delay', input.byMicros);
    case 'free-disk':
      return world.node(input.node).disk.full ? null : `The disk of ${nodeName(input.node)} is not full.`;
    case 'stall':
      return validateDelay('stall', input.micros);
    case 'battery-failure':
      return world.config.battery ? null : 'The battery-backed cache is turned off.';
    case 'add-node':
      return world.nodes.length < MAX_TOTAL_NODES ? null : `The cluster already has the maximum of ${MAX_TOTAL_NODES} nodes.`;
    case 'reconfigure':
      return input.members.length > 0 && new Set(input.members).size === input.members.length
        ? null
        : 'The list of members is empty or contains a duplicate.';
    case 'resume':
      return world.node(input.node).status === 'paused' ? null : `${nodeName(input.node)} is not paused.`;
    case 'power-failure':
    case 'fill-disk':
    case 'fail-sync':
    case 'partition':
    case 'isolate':
    case 'cut':
    case 'mend':
    case 'heal':
    case 'drop-every':
    case 'stop-dropping':
    case 'drop':
    case 'duplicate':
    case 'hold':
    case 'deliver':
    case 'command':
    case 'transfer':
    case 'cancel-reconfigure':
    case 'go-on':
      return null;
    default:
      return assertNever(input);
  }
}

function validateCrash(world: AnyWorld, { node, keeps = 0, tears }: InputOf<'crash'>): string | null {
  const { status, disk } = world.node(node);
  if (status === 'crashed') return `${nodeName(node)} is down already.`;
  const lacksRecord = tears === true && disk.rows.length - disk.durable <= keeps;
  return lacksRecord ? `${nodeName(node)} has no ${keeps > 0 ? 'further ' : ''}unsynced record to tear.` : null;
}

function validateProposerInput(world: AnyWorld, input: InputOf<'propose' | 'send'>): string | null {
  const { node } = world.node(input.node);
  if (input.kind === 'propose' && !VALUE_PATTERN.test(input.value)) return 'A value must be one word of at most 40 characters.';
  if (input.to !== undefined && (input.to.length === 0 || new Set(input.to).size < input.to.length))
    return 'The list of recipients is empty or contains a duplicate.';
  const reason = nodeStateReaderOf(world).explainRefusedProposerInput?.(node, input);
  if (reason === undefined) return `${termsOf(world.config).title} has no proposers.`;
  return reason === null
    ? null
    : `${nodeName(input.node)} cannot ${input.kind === 'send' ? `send ${input.message}` : 'propose'}: ${reason}.`;
}

function validateCheckpoint(world: AnyWorld, id: NodeId): string | null {
  const { node } = world.node(id);
  const texts = termsOf(world.config);
  const reason = nodeStateReaderOf(world).explainNoCheckpoint?.(node);
  if (reason === undefined) return `${texts.title} has no ${texts.checkpoint.plural}.`;
  return reason === null ? null : `${nodeName(id)} cannot take a ${texts.checkpoint.singular}: ${reason}.`;
}

function validateDelay(noun: string, micros: Micros): string | null {
  const isValid = Number.isSafeInteger(micros) && micros > 0 && micros <= MAX_DELAY_MICROS;
  return isValid ? null : `The ${noun} is ${micros} µs; expected 1 to ${MAX_DELAY_MICROS}.`;
}

function requireStatus(world: AnyWorld, node: NodeId, expected: 'up' | 'crashed'): string | null {
  const { status } = world.node(node);
  return status === expected ? null : `${nodeName(node)} is ${status}; expected it to be ${expected}.`;
}

// Rule E10: validates the `round` and `proposer` options of a `campaign` input, which starts an election.
function validateCampaign(world: AnyWorld, input: InputOf<'campaign'>): string | null {
  if (input.round === undefined && input.proposer === undefined) return null;
  const seen = nodeStateReaderOf(world).highestRound?.(world.node(input.node).node);
  if (seen === undefined) return validateCampaignTerm(world, input);
  return (input.round ?? Infinity) > seen
    ? null
    : `${nodeName(input.node)} has seen ${phrase('ballot')} ${seen}; expected a higher number.`;
}

// Rule RE9: in a protocol with terms, `round` is the term of the election.
function validateCampaignTerm(world: AnyWorld, { node, round, proposer }: InputOf<'campaign'>): string | null {
  if (round === undefined || proposer !== undefined)
    return `${termsOf(world.config).title} has no ballots and no proposers; expected a plain timeout.`;
  const term = nodeStateReaderOf(world).promised(world.node(node).node).round;
  return round > term ? null : `${nodeName(node)} is in term ${term}; expected a higher term.`;
}

/** Explains why the header's engine cannot start a run with its rule switches and disks, or returns null. */
export function findRunHeaderError({ config, disks = [] }: RunHeader): string | null {
  const { records } = PROTOCOL_DEFINITIONS.get(config.protocol);
  for (const [i, rows] of disks.entries()) {
    const error =
      records.findDiskError?.(
        rows.map((row) => row.record),
        config,
      ) ?? null;
    if (error !== null) return `The disk of ${nodeName(i + 1)}: ${error}.`;
  }
  return findOneValueError(config) ?? findRuleCodeConfigError(config) ?? unsupportedSwitchError(config);
}
