// Describes checkpoint events: creation, sync, log truncation and transfer to a lagging node (rules C1–C6, D6, R5).
import { pluralize } from '../../../base/format.ts';
import { formatInteger, formatAddress } from '../../../base/units.ts';
import { formatBallot } from '../../common/ballot.ts';
import { usesCoordinatedCheckpoints } from '../algorithm/settings.ts';
import { isConfiguredWitness } from '../../../core/sim/quorums.ts';
import { type DecisionsOfKind, type PaxosEventContext, hasDecision, actingNode } from './narration.ts';
import type { EventDescriptionPart } from '../../../core/narration/narration-helpers.ts';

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
            `${s.start} begins a checkpoint of slot ${n.index}, without state: it is a witness, and every replica has a checkpoint there.`,
          rules: ['W2'],
        };
      return {
        ...CHECKPOINT_DEFAULTS,
        weight: 35,
        text: (s) =>
          `${s.start} begins a checkpoint of slot ${n.index}, the last that it has applied (${formatByteSize(n.bytes)}): ${MODE_PHRASES[c.world.config.checkpointMode]}.`,
        rules: ['C1', 'C2', coordinated ? 'C4' : 'C3', 'C5'],
        interest: 'notable',
      };
    case 'written':
      return {
        ...CHECKPOINT_DEFAULTS,
        weight: 59,
        text: (s) => `${s.start} writes its checkpoint of slot ${n.index}, and its promise with it.${waitsForSync(c)}`,
        rules: ['C2', 'D6'],
      };
    case 'saved':
      if (hasDecision(c, 'truncate')) return null;
      return {
        ...CHECKPOINT_DEFAULTS,
        weight: 59,
        text: (s) => `${s.own} checkpoint of slot ${n.index} is synced.${coordinated ? ' Its log is cut when enough nodes have one.' : ''}`,
        rules: ['D6', coordinated ? 'C4' : 'C3'],
      };
  }
}

const MODE_PHRASES = {
  blocking: 'it handles nothing until it is serialised',
  background: 'a frozen copy is serialised while it goes on',
  idle: 'it has applied nothing for a while, or has waited for long enough',
} as const;

const waitsForSync = (c: PaxosEventContext): string => (hasDecision(c, 'truncate') ? '' : ' Its log is not cut before that is synced.');

export function describeCheckpointRequest([n]: DecisionsOfKind<'name-checkpoint'>): EventDescriptionPart {
  return {
    ...CHECKPOINT_DEFAULTS,
    weight: 60,
    text: (s) => `${s.start} names slot ${n.index}: every node takes a checkpoint there.`,
    rules: ['C4'],
    interest: 'notable',
  };
}

/** Describes a log truncation (rule D6), including the number of records removed. */
export function describeTruncation([n]: DecisionsOfKind<'truncate'>, c: PaxosEventContext): EventDescriptionPart {
  const removed = c.record.worldNotes.reduce((sum, w) => sum + (w.kind === 'truncated' ? w.lsns.length : 0), 0);
  const early = c.record.notes.some((x) => (x.kind === 'checkpoint' && x.stage === 'written') || x.kind === 'install');
  const why = early ? 'its checkpoint there is not synced yet, and that rule is switched off' : truncationReason(c);
  return {
    ...CHECKPOINT_DEFAULTS,
    weight: early ? 63 : 61,
    text: (s) => `${s.start} cuts its log up to slot ${n.index}: ${why}. ${pluralize(removed, 'record')} ${removed === 1 ? 'goes' : 'go'}.`,
    rules: usesCoordinatedCheckpoints(c.world.config) ? ['D6', 'C4'] : ['D6', 'C3'],
    interest: 'notable',
  };
}

function truncationReason(c: PaxosEventContext): string {
  const h = c.record.happening;
  const type = h.kind === 'deliver' ? h.flight.message.type : '';
  if (type === 'CheckpointSaved') return 'its checkpoint there is synced';
  if (type === 'Truncate') return 'the leader says so, and its own checkpoint there is synced';
  if (type === 'CheckpointDone') return 'all have a checkpoint there';
  return 'a quorum has a checkpoint there, and the others were waited for long enough';
}

export function describeCheckpointOffer([n]: DecisionsOfKind<'offer'>): EventDescriptionPart {
  return {
    weight: 64,
    text: (s) =>
      `${s.start} sends ${formatAddress(n.to)} its checkpoint of slot ${n.index} (${formatByteSize(n.bytes)}): its log no longer holds what ${formatAddress(n.to)} asks for.`,
    rules: ['R5'],
    topics: ['checkpoint', 'catch-up'],
    interest: 'notable',
  };
}

export function describeCheckpointInstall([n]: DecisionsOfKind<'install'>, c: PaxosEventContext): EventDescriptionPart {
  const promised = actingNode(c)?.promised;
  const promiseClause = promised === undefined || promised.round === 0 ? '' : `, and its promise ${formatBallot(promised)} stays`;
  return {
    weight: 82,
    text: (s) =>
      `${s.start} installs ${formatAddress(n.from)}’s checkpoint of slot ${n.index}: ${isConfiguredWitness(c.world.config, c.record.actor) ? '' : 'state, sessions, '}members and log up to there are replaced in one record. Votes above it stay${promiseClause}.`,
    rules: ['C6', 'R5'],
    topics: ['checkpoint', 'catch-up'],
    interest: 'landmark',
  };
}
