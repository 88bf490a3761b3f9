// Steps for inputs: crashes, restarts, network faults, the user's commands, and the loss or return of a quorum.
import { formatDuration, pluralize } from '../../base/format.ts';
import { formatAddress, isClient, type NodeId, type Slot } from '../../base/units.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import { formatBallot } from '../../protocols/common/ballot.ts';
import { formatShortOperation } from '../../protocols/common/entry.ts';
import { formatNodeNames } from '../narration/narration-helpers.ts';
import type { AnyInFlightMessage } from '../sim/events.ts';
import type { SimulationInput } from '../sim/inputs.ts';
import { messageSlotOf } from '../sim/messages/table.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import { bestQuorumReach, hasQuorum, quorumReachOf, runningLeaders, type QuorumReach } from './connectivity.ts';
import {
  describeOperation,
  formatNodeCount,
  makeRule,
  ran,
  ranIf,
  stepFromNarration,
  toStepMessage,
  type ProtocolSteps,
  type StepContext,
} from './protocol-steps.ts';
import type { StepContent } from '../view/board/step.ts';
import { formatPositions } from './proposal-steps.ts';

type Context = StepContext<AnyProtocol>;
type Rules = ProtocolSteps<AnyProtocol>['rules'];

const INPUT_LABELS: Readonly<Partial<Record<SimulationInput['kind'], string>>> = {
  set: 'Setting',
  'set-node-sync': 'Setting',
  pause: 'Pause',
  resume: 'Resume',
  partition: 'Partition',
  isolate: 'Isolate',
  cut: 'Link cut',
  mend: 'Link healed',
  'drop-every': 'Standing loss',
  'stop-dropping': 'Loss ends',
  heal: 'Heal',
  delay: 'Delay',
  duplicate: 'Duplicate',
  hold: 'Hold',
  stall: 'Disk stall',
  'add-node': 'New node',
  'power-failure': 'Power failure',
  'go-on': 'Continue',
};

/** Inputs whose effect on a node has a step of its own. */
const REQUESTS_TO_NODES: ReadonlySet<SimulationInput['kind']> = new Set([
  'campaign',
  'election-timer',
  'transfer',
  'reconfigure',
  'cancel-reconfigure',
]);

const NETWORK_INPUTS: ReadonlySet<SimulationInput['kind']> = new Set(['partition', 'isolate', 'cut']);

/** `wasLeader` is true if the node that the input affects was a running leader. `isExplained` is true if the protocol has a step for it. */
export function describeInputStep(
  c: Context,
  rules: Rules,
  input: SimulationInput,
  wasLeader: boolean,
  isExplained: boolean,
): StepContent | null {
  if (c.record.worldNotes.some((n) => n.kind === 'refused') || (isExplained && REQUESTS_TO_NODES.has(input.kind))) return null;
  if (input.kind === 'crash') return describeCrash(c, rules, input.node, wasLeader);
  if (input.kind === 'restart') return describeRestart(c, rules, input.node);
  if (input.kind === 'command') return describeCommand(c, rules, input);
  if (input.kind === 'deliver') return null; // The next event, in which the message arrives, has the step.
  const label = INPUT_LABELS[input.kind] ?? (REQUESTS_TO_NODES.has(input.kind) ? 'Request' : 'Disk fault');
  const step = stepFromNarration(c, { kind: 'action', label });
  if (input.kind === 'heal')
    return { ...step, sentences: ['Nodes that fell behind can now catch up, and an outdated leader will learn that it is deposed.'] };
  const [leader] = runningLeaders(c.world);
  if (leader === undefined || !NETWORK_INPUTS.has(input.kind)) return step;
  const reach = quorumReachOf(c.world, leader);
  const reached = `The leader n${leader} reaches ${formatNodeCount(reach.reached.length, reach.members)}`;
  const { chosen } = protocolUiTextsOf(c.world.config);
  const effect = hasQuorum(reach) ? `${reached}, which is still a quorum.` : `${reached}, so its new proposals cannot be ${chosen}.`;
  return { ...step, sentences: [...step.sentences.slice(0, 1), effect], rule: quorumRule(rules, reach) };
}

function describeCrash({ record, world }: Context, rules: Rules, node: NodeId, wasLeader: boolean): StepContent {
  const t = protocolUiTextsOf(world.config);
  const lost = record.worldNotes.flatMap((n) => (n.kind === 'crashed' ? n.lost : [])).length;
  const { commitIndex, log } = world.node(node).node;
  const open = wasLeader ? log.last() - commitIndex : 0;
  const slots: Slot[] = Array.from({ length: Math.max(0, open) }, (_, i) => commitIndex + 1 + i).filter(
    (slot) => nodeStateReaderOf(world).chosen(world.node(node).node, slot) === undefined,
  );
  const disk =
    lost === 0
      ? `n${node} loses its memory and keeps its disk.`
      : `n${node} loses its memory, and ${pluralize(lost, 'record')} that fsync had not yet written to disk.`;
  const unfinished = `n${node} did not yet know whether its proposals for ${formatPositions(world, slots)} were ${t.chosen}.`;
  const reach = bestQuorumReach(world);
  const others = wasLeader
    ? [
        slots.length > 0 && world.flights().some((f) => f.from === node && f.to !== node)
          ? 'Its messages in flight can still arrive, but its heartbeats stop.'
          : 'The other nodes notice only when its heartbeats stop.',
      ]
    : hasQuorum(reach)
      ? ['The running nodes are still a quorum.']
      : [];
  return {
    kind: 'crash',
    label: wasLeader ? 'Leader crashes' : 'Crash',
    headline: wasLeader ? `The leader n${node} crashes.` : `n${node} crashes.`,
    sentences: [slots.length > 0 ? unfinished : disk, ...others],
    nodes: [node],
    slots,
    rule: makeRule(
      rules.recovery,
      ran('on crash:', `n${node}`),
      ran('  lose the role, the timers and the state machine'),
      ranIf(lost > 0, '  lose records that fsync has not covered', pluralize(lost, 'record')),
      ran('  keep every record that fsync has covered'),
    ),
  };
}

function describeRestart({ world }: Context, rules: Rules, id: NodeId): StepContent {
  const t = protocolUiTextsOf(world.config);
  const { node, disk } = world.node(id);
  const ballot = nodeStateReaderOf(world).promised(node);
  const isDamaged = node.damage !== null;
  const records = pluralize(disk.rows.length, 'record');
  const named = ballot.round === 0 ? null : t.nameBallot(formatBallot(ballot));
  const last = node.log.last();
  const restored = [named && `remembers ${named}`, last > 0 && `has its log up to ${t.slot} ${last}`].filter(Boolean).join(' and ');
  return {
    kind: 'restart',
    label: 'Restart',
    headline: isDamaged ? `n${id} restarts, but cannot trust its disk.` : `n${id} restarts and replays its log.`,
    sentences: isDamaged
      ? [`n${id} may have forgotten a ${t.promise} or a log entry that other nodes rely on.`, 'It therefore takes no part in the protocol.']
      : [`n${id} reads ${records} from its disk${restored === '' ? '' : `, so it ${restored}`}.`, 'It rejoins as a follower.'],
    nodes: [id],
    captions: { [id]: isDamaged ? 'disk damaged' : 'replays its log' },
    rule: makeRule(
      rules.recovery,
      ran('on restart:', `n${id}`),
      ranIf(isDamaged, '  if the disk is lost or damaged: stop', node.damage ?? ''),
      ranIf(!isDamaged, `  load the newest ${t.checkpoint}`, node.log.floor === 0 ? 'none' : `up to ${t.slot} ${node.log.floor}`),
      ranIf(!isDamaged, '  replay the later records', records),
      ranIf(!isDamaged, '  become a follower', named ?? ''),
    ),
  };
}

function describeCommand(
  { record, world }: Context,
  rules: Rules,
  input: Extract<SimulationInput, { kind: 'command' }>,
): StepContent | null {
  const [request] = record.sent;
  if (request === undefined) return null;
  const { to } = request;
  const operation = formatShortOperation(input.operation);
  const { status, node } = world.node(to);
  const leads = status === 'up' && node.role === 'leader';
  const usesLog = input.operation.op !== 'get' || (input.mode ?? 'log') === 'log';
  const retry = `The client tries another node after ${formatDuration(world.config.clientTimeoutMicros)} without a reply.`;
  const reason = leads
    ? 'The leader decides the order of all commands.'
    : `n${to} is not the leader now, so it cannot propose the command.`;
  return {
    kind: 'request',
    label: 'Request',
    headline: `You send ${describeOperation(input.operation)} to n${to}.`,
    sentences: status !== 'up' ? [`n${to} is not running.`, retry] : [usesLog ? reason : 'This read bypasses the log.'],
    nodes: [to],
    messages: [toStepMessage(request, 'sent', operation)],
    rule: makeRule(
      rules.request,
      ran('client:'),
      ran('  give the command the next sequence number of its session'),
      ran('  send Request to a node', `${operation} to n${to}`),
      ran('  retry with the same number until a reply arrives'),
    ),
  };
}

/** Describes messages that the user dropped at one instant. */
export function describeDroppedMessages(c: Context, flights: readonly AnyInFlightMessage[]): StepContent {
  const t = protocolUiTextsOf(c.world.config);
  const first = flights[0]!;
  const sameType = flights.every((f) => f.message.type === first.message.type);
  const slots = [...new Set(flights.map((f) => messageSlotOf(f.message)))].filter((slot) => slot > 0);
  const receivers = [...new Set(flights.map((f) => f.to))];
  return {
    kind: 'lost',
    label: 'Lost',
    headline:
      flights.length === 1
        ? `The network loses ${first.message.type} from ${formatAddress(first.from)} to ${formatAddress(first.to)}.`
        : `The network loses ${flights.length} ${sameType ? `${first.message.type} ` : ''}messages.`,
    sentences: [
      ...(flights.length === 1 ? [] : [`They were addressed to ${formatNodeNames(receivers)}.`]),
      'A sender cannot tell a lost message from a slow one.',
    ],
    nodes: receivers.filter((to) => !isClient(to)),
    slots,
    messages: flights.map((f) => toStepMessage(f, 'lost', messageSlotOf(f.message) === 0 ? '' : `${t.slot} ${messageSlotOf(f.message)}`)),
    rule: makeRule([], ran('the network may lose, delay, reorder or duplicate any message', `${flights.length} lost`)),
  };
}

export function describeQuorumChange({ world }: Context, rules: Rules, reach: QuorumReach): StepContent {
  const { chosen } = protocolUiTextsOf(world.config);
  const { reached, members, needed } = reach;
  const rule = quorumRule(rules, reach);
  if (hasQuorum(reach))
    return {
      kind: 'action',
      label: 'Quorum again',
      headline: 'The cluster has a quorum again.',
      sentences: [`${formatNodeCount(reached.length, members)} are connected, and a quorum needs ${needed}.`],
      nodes: reached,
      rule,
    };
  return {
    kind: 'no-quorum',
    label: 'No quorum',
    headline: 'The cluster has lost its quorum.',
    sentences: [
      `A quorum needs ${formatNodeCount(needed, members)}, but ${reached.length === 0 ? 'none is running' : `no node reaches more than ${reached.length}, itself included`}.`,
      `New commands cannot be ${chosen} until a quorum returns.`,
    ],
    nodes: reached,
    rule,
  };
}

const quorumRule = (rules: Rules, reach: QuorumReach): StepContent['rule'] =>
  makeRule(
    rules.quorum,
    ran('every decision needs replies from a quorum', formatNodeCount(reach.needed, reach.members)),
    ranIf(hasQuorum(reach), '  if a quorum can reply: decide', `${reach.reached.length} ≥ ${reach.needed}`),
    ranIf(!hasQuorum(reach), '  otherwise: wait', `${reach.reached.length} < ${reach.needed}`),
  );
