// Steps that are the same in every protocol: checkpoints, reads that bypass the log, and invariant violations.
import { capitalize, pluralize } from '../../base/format.ts';
import { formatAddress, USER_CLIENT_ID, type NodeId, type Slot } from '../../base/units.ts';
import { protocolUiTextsOf } from '../../protocols/catalog.ts';
import type { ReadMode } from '../../protocols/common/client-messages.ts';
import { protocolHelpOf } from '../../protocols/help.ts';
import { describeUnsafeQuorums } from '../sim/quorums.ts';
import type { Violation } from '../sim/events.ts';
import { isHeartbeat } from '../sim/messages/table.ts';
import type { NodeEvent } from '../sim/node-event.ts';
import type { AnyProtocol } from '../sim/protocol.ts';
import { nodeStateReaderOf } from '../sim/reader.ts';
import { makeRule, onePerLink, ran, ranIf, splitSentences, toStepMessage, type ProtocolSteps, type StepContext } from './protocol-steps.ts';
import type { StepContent } from '../view/board/step.ts';

type Context = StepContext<AnyProtocol>;
type Rules = ProtocolSteps<AnyProtocol>['rules'];

export function findStateMachineStep(c: Context, rules: Rules, event: NodeEvent): StepContent | null {
  const node = c.record.actor;
  if (event.kind === 'checkpoint' && event.stage === 'saved') return describeCheckpoint(c, rules, node, event.index);
  if (event.kind === 'offer') return c.memory.isNewTopic(`offer ${event.to}`) ? describeOffer(c, rules, event.to, event.index) : null;
  if (event.kind === 'installed') return describeInstall(c, rules, event.from, event.index);
  return event.kind === 'read' ? describeRead(c, rules, event.stage) : null;
}

// Only the first node to reach a checkpoint gets a step.
function describeCheckpoint({ world, memory }: Context, rules: Rules, node: NodeId, index: Slot): StepContent | null {
  const reader = nodeStateReaderOf(world);
  const isFirst = world.nodes.every((n) => n.id === node || (reader.checkpoint(n.node)?.index ?? 0) < index);
  if (!isFirst || !memory.isNewTopic('checkpoint')) return null;
  const t = protocolUiTextsOf(world.config);
  const isTruncated = world.node(node).node.log.floor >= index;
  return {
    kind: 'checkpoint',
    label: capitalize(t.checkpoint),
    headline: `n${node} takes a ${t.checkpoint} at ${t.slot} ${index}.`,
    sentences: [
      `The ${t.checkpoint} holds the state after ${t.slot} ${index}, so a restart need not replay the log up to there.`,
      isTruncated ? `It is on disk, so n${node} truncates its log.` : `n${node} does not truncate its log up to there yet.`,
    ],
    nodes: [node],
    slots: [index],
    captions: { [node]: `${t.checkpoint} at ${index}` },
    rule: makeRule(
      rules.checkpoint,
      ran('write the state machine and the sessions to disk', `up to ${t.slot} ${index}`),
      ran('wait for fsync'),
      ranIf(isTruncated, 'truncate the log', `up to ${t.slot} ${index}`),
    ),
  };
}

function describeOffer({ record, world }: Context, rules: Rules, to: NodeId, index: Slot): StepContent | null {
  if (world.node(to).status !== 'up' || world.isCut(record.actor, to)) return null;
  const t = protocolUiTextsOf(world.config);
  const sent = record.sent.filter((f) => f.to === to && f.message.type.startsWith('Install'));
  return {
    kind: 'install',
    label: 'Too far behind',
    headline: `n${record.actor} sends n${to} its ${t.checkpoint}.`,
    sentences: [`n${to} needs entries that n${record.actor} no longer has in its log.`],
    nodes: [record.actor, to],
    slots: [index],
    messages: sent.map((f) => toStepMessage(f, 'sent', `up to ${index}`, capitalize(t.checkpoint))),
    rule: makeRule(
      rules.install,
      ran('to bring a node up to date:', `n${to}`),
      ranIf(false, '  if its next entry is in the log: send the entries'),
      ran(`  otherwise: send the ${t.checkpoint}`, `up to ${t.slot} ${index}`),
    ),
  };
}

function describeInstall({ record, world }: Context, rules: Rules, from: NodeId, index: Slot): StepContent {
  const t = protocolUiTextsOf(world.config);
  const { actor, happening } = record;
  const arrived = happening.kind === 'deliver' ? onePerLink([happening.flight]) : [];
  return {
    kind: 'install',
    label: 'Install',
    headline: `n${actor} installs the ${t.checkpoint} from n${from}.`,
    sentences: [`n${actor} replaces its state with the state after ${t.slot} ${index}, without seeing the commands that led there.`],
    nodes: [actor],
    slots: [index],
    messages: arrived.map((f) => toStepMessage(f, 'arrived', `up to ${index}`, capitalize(t.checkpoint))),
    captions: { [actor]: `${t.checkpoint} at ${index}` },
    rule: makeRule(
      rules.install,
      ran(`on a ${t.checkpoint} that is ahead of the applied state:`, `up to ${t.slot} ${index}, from n${from}`),
      ran('  replace the state machine, the sessions and the members'),
      ran('  discard the log up to there'),
    ),
  };
}

const READ_REASONS: Readonly<Record<ReadMode, string>> = {
  log: 'The read went through the log like a write.',
  quorum: 'A quorum confirmed the leader after the read arrived, so no newer leader had completed a write.',
  'leader-lease': 'While the lease lasts, no other node can be elected, so the leader needs no messages.',
  'follower-lease': 'While the lease lasts, no write completes without this follower.',
  stale: 'A stale read checks nothing, so it can miss a completed write.',
};

function describeRead({ record, world, memory }: Context, rules: Rules, stage: 'asked' | 'confirmed' | 'answered'): StepContent | null {
  const node = record.actor;
  const leads = world.node(node).node.role === 'leader';
  if (stage === 'confirmed' || (stage === 'asked' && !memory.isNewTopic('read check'))) return null;
  if (stage === 'asked')
    return {
      kind: 'read',
      label: 'Read check',
      headline: leads ? `n${node} checks that it is still the leader.` : `n${node} asks the leader for a lease.`,
      sentences: [
        leads
          ? `A newer leader could have accepted writes without n${node}, so the read waits for a quorum to answer a heartbeat.`
          : `Without a lease, n${node} cannot know that its state is current.`,
      ],
      nodes: [node],
      messages: onePerLink(record.sent.filter((f) => !leads || isHeartbeat(f.message))).map((f) =>
        toStepMessage(f, 'sent', '', leads ? 'Heartbeat' : undefined),
      ),
      captions: { [node]: 'read waits' },
      rule: readRule(rules, leads ? 'quorum' : 'follower-lease', ''),
    };
  const reply = record.sent.find(({ message: m }) => m.type === 'Reply' && m.mode !== 'log');
  if (reply?.message.type !== 'Reply') return null;
  const { mode, behind, appliedIndex } = reply.message;
  if (!memory.isNewTopic(`read ${mode}`) && reply.to !== USER_CLIENT_ID) return null;
  const t = protocolUiTextsOf(world.config);
  const lag = mode === 'stale' && behind > 0 ? [`n${node} knows that it is at least ${pluralize(behind, t.entry, t.entries)} behind.`] : [];
  return {
    kind: 'read',
    label: 'Read',
    headline: `n${node} answers a read from ${formatAddress(reply.to)} without using the log.`,
    sentences: [READ_REASONS[mode], ...lag],
    nodes: [node],
    messages: [toStepMessage(reply, 'sent', reply.message.result.value ?? 'absent')],
    rule: readRule(rules, mode, `applied up to ${appliedIndex}`),
  };
}

const readRule = (rules: Rules, mode: ReadMode, answer: string): StepContent['rule'] =>
  makeRule(
    rules.read,
    ran('on a read that bypasses the log:'),
    ranIf(mode === 'stale', '  if it may be stale: check nothing'),
    ranIf(mode.endsWith('lease'), '  if it uses a lease: wait until this node holds one'),
    ranIf(mode === 'quorum', '  otherwise: wait until a quorum answers a new heartbeat'),
    ranIf(answer !== '', '  reply from the state machine', answer),
  );

export function describeViolation({ world }: Context, { invariant, says, facts, nodes, slot }: Violation): StepContent {
  const { checkTitles, switches } = protocolHelpOf(world.config);
  const causes = [...world.config.switches.map((name) => switches[name] ?? name), describeUnsafeQuorums(world.config) ?? []].flat();
  return {
    kind: 'violation',
    label: 'Violation',
    headline: `Invariant violated: ${says}`,
    sentences: facts.map((fact) => splitSentences(fact)[0]!),
    nodes,
    slots: slot === null ? [] : [slot],
    rule: makeRule(
      [invariant],
      ran(`after every event, check: ${checkTitles[invariant] ?? invariant}`, 'violated'),
      ...causes.map((cause) => ran('  a rule is switched off', cause)),
    ),
  };
}
