// Steps for the notes that all protocols report in the same form.
import type { NodeId, Slot } from '../../../base/index.ts';
import type { CommonNodeDecision } from '../../../consensus/index.ts';
import type { ClaimFields } from '../../claims/claim.ts';
import { membersOf } from '../../claims/parts.ts';
import { DEFAULT_CONFIG, isUnsafeConfig, nodeStateReaderOf } from '../../sim/index.ts';
import { explainRequestNote } from './client-steps.ts';
import { explainLag } from '../delays/connectivity.ts';
import { explainApplied } from './proposal-steps.ts';
import { claim, deliveredMessages, claimIdeaOnce, isWitnessNode, sentMessages, type Claims, type StepContext } from '../step-context.ts';
import { explainCheckpointStart } from '../delays/setting-steps.ts';
import { claimCheckpointAttempt, isCheckpointPart } from '../delays/attempts.ts';
import { isCatchUpOf } from '../memory-keys.ts';
import { claimCheckpoint, claimTruncationDuringInstall, hasSyncedCheckpoint } from '../faults/checkpoint-steps.ts';

export function explainCommonNote(c: StepContext, note: CommonNodeDecision): Claims {
  switch (note.kind) {
    case 'apply':
      return explainApplied(c);
    case 'queue':
    case 'known':
      return explainRequestNote(c, note);
    case 'checkpoint':
      if (note.stage === 'begun') return explainCheckpointStart(c, note.index, note.bytes);
      return note.stage === 'saved' ? explainCheckpoint(c, note.index) : [];
    case 'offer':
      return explainOffer(c, note.to, note.index);
    default:
      return [];
  }
}

const MAX_SHOWN_VALUES = 4;

/** Returns keys and values, or null if there are too many for a sentence. */
export const shownValues = (items: readonly (readonly [string, string | null, ...unknown[]])[]): (readonly [string, string])[] | null => {
  const present = items.flatMap(([key, value]) => (value === null ? [] : [[key, value] as const]));
  return present.length > MAX_SHOWN_VALUES ? null : present;
};

const CHECKPOINT_SETTINGS = ['checkpointEvery', 'checkpointPolicy', 'checkpointMode', 'serialiseMicrosPerKib'] as const;

/** Whether an automatic checkpoint of the slot gets a step. Only the first node to save it does, except for each node's first checkpoint. */
function isCheckpointNotable({ world, memory, record }: StepContext, slot: Slot): boolean {
  const { config } = world;
  const isTuned = CHECKPOINT_SETTINGS.some((name) => config[name] !== DEFAULT_CONFIG[name]);
  // Simulated clients cause checkpoints forever, which would displace the steps that the run is about.
  if (!isTuned && config.clients > 0) return false;
  const isFirstNode = world.nodes.every((n) => n.id === record.actor || (nodeStateReaderOf(world).checkpoint(n.node)?.index ?? 0) < slot);
  if (isFirstNode && memory.takeTopic({ kind: 'checkpoint' })) return true;
  return isTuned && config.checkpointPolicy === 'own' && slot === config.checkpointEvery;
}

/** Names a member that the leader cannot reach, if the acting leader's checkpoint is the first to replace entries that this member lacks. */
function claimForcedTransfer(c: StepContext, slot: Slot): Claims {
  const { world } = c;
  const { id: leader, node: state } = world.node(c.record.actor);
  if (state.role !== 'leader' || state.log.floor < slot || world.config.clients === 0) return [];
  const node = membersOf(c.protocol.electorates(c, leader, 'phase2')).find((id) => {
    const lag = slot - world.node(id).node.log.last();
    return lag > 0 && lag <= world.config.checkpointEvery && (world.node(id).status !== 'up' || world.isCut(leader, id));
  });
  return node === undefined ? [] : [claim(c, 'needs-checkpoint', { node, leader })];
}

function explainCheckpoint(c: StepContext, slot: Slot): Claims {
  const { world, record } = c;
  const own = world.node(record.actor);
  const install = c.memory.installs.get(own.id);
  if (install?.slot === slot) install.savedAt ??= record.at;
  if (!hasSyncedCheckpoint(c, own.id, slot)) return [];
  const isRequested = c.memory.takeExpected({ kind: 'checkpoint', node: own.id, slot }) !== null;
  const forcedTransfer = claimForcedTransfer(c, slot);
  if (!isRequested && !isCheckpointNotable(c, slot) && forcedTransfer.length === 0) return [];
  const checkpoint = nodeStateReaderOf(world).checkpoint(own.node);
  const items = checkpoint?.index === slot ? checkpoint.state?.items : undefined;
  return [
    claimCheckpoint(c, slot, items === undefined ? null : shownValues(items)),
    ...forcedTransfer,
    ...claimIdeaOnce(c, 'checkpoint', !world.config.switches.includes('forget-sessions')),
  ];
}

function explainOffer(c: StepContext, to: NodeId, slot: Slot): Claims {
  const { world, record } = c;
  if (world.node(to).status !== 'up' || world.isCut(record.actor, to) || !c.memory.takeTopic({ kind: 'checkpoint-offer', node: to, slot }))
    return [];
  const messages = sentMessages(c, (f) => f.to === to && isCheckpointPart(f));
  const isAsked = deliveredMessages(c)[0]?.type === 'CatchUpRequest';
  const previous = claimCheckpointAttempt(c, record.actor, to);
  return [
    claim(c, 'checkpoint-sent', { node: record.actor, to, slot, isAsked, messages }),
    ...(previous.length > 0 ? previous : claimTruncationDuringInstall(c, to)),
  ];
}

export function explainChangeStage(c: StepContext, fields: Omit<ClaimFields['change'], 'node'>): Claims {
  const node = c.record.actor;
  // A later leader also learns that a change is complete.
  if (fields.stage === 'asked') c.memory.isChangeReported = false;
  const old = c.protocol.electorates(c, node, 'phase1')[0]!.members;
  const onlyRemoves = old.join() !== fields.members.join() && fields.members.every((m) => old.includes(m));
  if (fields.stage === 'caught-up' && onlyRemoves) return [];
  if (fields.stage === 'done' && c.memory.isChangeReported) return [];
  if (fields.stage === 'done') c.memory.isChangeReported = true;
  const [message] = fields.stage === 'removed' && c.memory.roleBefore(node)?.role !== 'leader' ? deliveredMessages(c) : [];
  const awaitsHandover = fields.stage === 'removed' && c.world.node(node).node.role === 'leader';
  return [
    claim(c, 'change', { node, ...fields }),
    ...(message === undefined ? [] : [claim(c, 'informed-by', { message })]),
    ...claimIdeaOnce(c, 'handover', awaitsHandover),
  ];
}

export const explainTransferStage = (c: StepContext, fields: Omit<ClaimFields['transfer'], 'node'>): Claims => [
  claim(c, 'transfer', { node: c.record.actor, ...fields }),
  ...(fields.stage === 'asked' ? explainLag(c, fields.to) : []),
  ...claimIdeaOnce(c, 'lease-transfer', fields.stage === 'sent' && c.world.config.leaseMicros > 0 && !isUnsafeConfig(c.world.config)),
];

export function explainInstall(c: StepContext, from: NodeId, slot: Slot): Claims {
  const node = c.record.actor;
  c.memory.installs.set(node, { from, slot, event: c.record.number, savedAt: null });
  c.memory.takeExpected({ kind: 'catch-up', node });
  c.memory.forgetTopics((topic) => isCatchUpOf(topic, node));
  if (c.world.node(from).node.log.last() > slot) c.memory.expect({ kind: 'repair', node, slot: slot + 1 });
  if (!c.memory.takeTopic({ kind: 'checkpoint-install', node, slot })) return [];
  const isWitness = isWitnessNode(c, node);
  return [
    claim(c, 'checkpoint-installed', { node, from, slot, isWitness, messages: deliveredMessages(c) }),
    ...claimIdeaOnce(c, 'install', !isWitness),
  ];
}
