// Describes checkpoint events: creation, sync, log truncation and transfer to a lagging node (rules C1–C6, D6, R5).
import { pluralize } from '../../../base/format.ts';
import { formatInteger, formatAddress } from '../../../base/units.ts';
import { formatBallot } from '../../common/ballot.ts';
import { usesCoordinatedCheckpoints } from '../algorithm/settings.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { type DecisionsOfKind, type PaxosEventContext, hasDecision, actingNode } from './narration.ts';
import { formatSlotSpan, type EventDescriptionPart } from '../../../core/narration/narration-helpers.ts';

const CHECKPOINT_DEFAULTS = { topics: ['checkpoint', 'disk'], interest: 'routine' } as const;

/** Formats a size as `312 bytes` or `4.5 KiB`. */
const formatByteSize = (bytes: number): string =>
  bytes < 1024 ? `${bytes} bytes` : `${formatInteger(Math.round(bytes / 102.4) / 10)} KiB`;

export function describeCheckpoint([n]: DecisionsOfKind<'checkpoint'>, c: PaxosEventContext): EventDescriptionPart | null {
  const coordinated = usesCoordinatedCheckpoints(c.world.config);
  switch (n.stage) {
    case 'begun':
      if (isConfiguredWitness(c.world.config, c.record.actor))
        return {
          ...CHECKPOINT_DEFAULTS,
          weight: 35,
          text: (s) =>
            `${s.start} starts a checkpoint at slot ${n.index}, which every replica has checkpointed. A witness’s checkpoint contains no state.`,
          rules: ['W2'],
        };
      return {
        ...CHECKPOINT_DEFAULTS,
        weight: 35,
        text: (s) =>
          `${s.start} starts a checkpoint at slot ${n.index}, its last applied slot (${formatByteSize(n.bytes)}). ${MODE_SENTENCES[c.world.config.checkpointMode]}`,
        rules: ['C1', 'C2', coordinated ? 'C4' : 'C3', 'C5'],
        interest: 'notable',
      };
    case 'written':
      return {
        ...CHECKPOINT_DEFAULTS,
        weight: 59,
        text: (s) => `${s.start} writes its checkpoint at slot ${n.index} to disk, together with its promise.${waitsForSync(c)}`,
        rules: ['C2', 'D6'],
      };
    case 'saved':
      if (hasDecision(c, 'truncate')) return null;
      return {
        ...CHECKPOINT_DEFAULTS,
        weight: 59,
        text: (s) =>
          `${s.own} checkpoint at slot ${n.index} is now durable.${coordinated ? ' The log is truncated once enough nodes have the checkpoint.' : ''}`,
        rules: ['D6', coordinated ? 'C4' : 'C3'],
      };
  }
}

const MODE_SENTENCES = {
  blocking: 'It handles no other events while it serializes the state.',
  background: 'It keeps running while it serializes a copy of the state.',
  idle: 'In idle mode, it serializes a copy of the state in the background.',
} as const;

const waitsForSync = (c: PaxosEventContext): string => (hasDecision(c, 'truncate') ? '' : ' The log is truncated only after the fsync.');

export function describeCheckpointRequest([n]: DecisionsOfKind<'name-checkpoint'>): EventDescriptionPart {
  return {
    ...CHECKPOINT_DEFAULTS,
    weight: 60,
    text: (s) => `${s.start} asks every node to take a checkpoint at slot ${n.index}.`,
    rules: ['C4'],
    interest: 'notable',
  };
}

/** Describes a log truncation (rule D6), including the number of records removed. */
export function describeTruncation([n]: DecisionsOfKind<'truncate'>, c: PaxosEventContext): EventDescriptionPart {
  const removed = c.record.worldNotes.reduce((sum, w) => sum + (w.kind === 'truncated' ? w.lsns.length : 0), 0);
  const early = c.record.notes.some((x) => (x.kind === 'checkpoint' && x.stage === 'written') || x.kind === 'install');
  const why = early ? 'before the checkpoint is durable, because the rule to wait is disabled' : `because ${truncationReason(c)}`;
  return {
    ...CHECKPOINT_DEFAULTS,
    weight: early ? 63 : 61,
    text: (s) => `${s.start} truncates its log up to slot ${n.index} (${pluralize(removed, 'record')})${early ? '' : ','} ${why}.`,
    rules: usesCoordinatedCheckpoints(c.world.config) ? ['D6', 'C4'] : ['D6', 'C3'],
    interest: 'notable',
  };
}

function truncationReason(c: PaxosEventContext): string {
  const h = c.record.happening;
  const type = h.kind === 'deliver' ? h.flight.message.type : '';
  if (type === 'CheckpointSaved') return 'its checkpoint is durable';
  if (type === 'Truncate') return 'the leader requested it and its own checkpoint is durable';
  if (type === 'CheckpointDone') return 'all nodes have the checkpoint';
  return 'a quorum has the checkpoint and the wait for the other nodes has ended';
}

export function describeCheckpointOffer([n]: DecisionsOfKind<'offer'>): EventDescriptionPart {
  return {
    weight: 64,
    text: (s) =>
      `${s.start} sends ${formatAddress(n.to)} its checkpoint of ${formatSlotSpan(1, n.index)} (${formatByteSize(n.bytes)}), because the entries that ${formatAddress(n.to)} needs are not in its log.`,
    rules: ['R5'],
    topics: ['checkpoint', 'catch-up'],
    interest: 'notable',
  };
}

export function describeCheckpointInstall([n]: DecisionsOfKind<'install'>, c: PaxosEventContext): EventDescriptionPart {
  const promised = actingNode(c)?.promised;
  const promiseClause = promised === undefined || promised.round === 0 ? '' : ` and its promise (${formatBallot(promised)})`;
  return {
    weight: 82,
    text: (s) =>
      `${s.start} replaces its ${isConfiguredWitness(c.world.config, c.record.actor) ? 'log prefix' : 'state'} with ${formatAddress(n.from)}’s checkpoint of ${formatSlotSpan(1, n.index)}. It keeps any votes in later slots${promiseClause}.`,
    rules: ['C6', 'R5'],
    topics: ['checkpoint', 'catch-up'],
    interest: 'landmark',
  };
}
