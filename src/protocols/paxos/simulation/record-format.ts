import * as v from 'valibot';
import { formatBallot, formatEntry } from '../../../consensus/index.ts';
import type { DiskRecord } from '../algorithm/records.ts';
import type { DiskRecordFormat } from '../../../core/sim/protocol/record-format.ts';
import {
  ballotRoundSchema,
  bytesSchema,
  digestSchema,
  integerSchema,
  logEntrySchema,
  logIndexSchema,
  machineStateSchema,
  memberIdsSchema,
  nodeIdSchema,
  RUN_DATA_LIMITS,
  slotSchema,
} from '../../../core/trace/value-schemas.ts';
import { formatCheckpointSummary } from './messages.ts';
import { isOldEngine } from '../../../core/sim/engines.ts';
import { pluralize, byVocabulary } from '../../../base/index.ts';

const ballot = v.strictObject({ round: ballotRoundSchema, node: integerSchema(0, RUN_DATA_LIMITS.nodes) });

// Rule C2: the checkpoint schema. The digest is verified later, during recovery.
const checkpoint = v.strictObject({
  index: logIndexSchema,
  state: machineStateSchema,
  digest: digestSchema,
  configurations: v.pipe(
    v.array(v.strictObject({ from: slotSchema, slot: logIndexSchema, members: memberIdsSchema })),
    v.minLength(1),
    v.maxLength(64),
  ),
  retired: v.pipe(v.array(nodeIdSchema), v.maxLength(RUN_DATA_LIMITS.nodes)),
  bytes: bytesSchema,
  logFloor: v.exactOptional(logIndexSchema),
});

export const PAXOS_RECORD_FORMAT: DiskRecordFormat<DiskRecord> = {
  schemas: [
    v.strictObject({ type: v.literal('promise'), ballot, commitIndex: logIndexSchema }),
    v.strictObject({
      type: v.literal('vote'),
      ballot,
      slot: slotSchema,
      entry: logEntrySchema,
      commitIndex: logIndexSchema,
      configuration: v.exactOptional(slotSchema),
    }),
    v.strictObject({
      type: v.literal('learned'),
      slot: slotSchema,
      entry: logEntrySchema,
      commitIndex: logIndexSchema,
    }),
    v.strictObject({ type: v.literal('checkpoint'), checkpoint, ballot, commitIndex: logIndexSchema }),
  ],
  sessionsIn(record) {
    if (record.type === 'checkpoint') return record.checkpoint.state.sessions.map(([session]) => session);
    return (record.type === 'vote' || record.type === 'learned') && record.entry.type === 'commands'
      ? record.entry.commands.map((c) => c.session)
      : [];
  },
  print(r) {
    switch (r.type) {
      case 'promise':
        return `promise ${formatBallot(r.ballot)}`;
      case 'vote':
        return `${byVocabulary('vote', 'accepted')} ${r.slot} ${formatBallot(r.ballot)} ${formatEntry(r.entry)}`;
      case 'learned':
        return `learned ${r.slot} ${formatEntry(r.entry)}`;
      case 'checkpoint':
        return `checkpoint ${formatCheckpointSummary(r.checkpoint)} ${formatBallot(r.ballot)}`;
    }
  },
  findDiskError(records, config) {
    if (records.some((r) => r.type === 'checkpoint' && (r.checkpoint.logFloor ?? 0) > r.checkpoint.index))
      return 'found a checkpoint whose logFloor is above its index';
    // Agreement depends on every configuration taking effect α slots after its entry. Earlier engines wrote other disks.
    if (isOldEngine(config.engine)) return null;
    if (records.some((r) => r.type === 'vote' && 'configuration' in r))
      return 'found a vote that names a configuration, which only engine 5 can read';
    const alpha = Math.max(config.alpha, config.window);
    const delay = records.flatMap(configurationDelays).find((slots) => slots !== alpha);
    return delay === undefined
      ? null
      : `found members that take effect ${pluralize(delay, 'slot')} after their entry; engine ${config.engine} expects α = ${alpha}`;
  },
};

/** Returns, for each membership change in the record, the slots between its entry and its first slot. */
function configurationDelays(r: DiskRecord): readonly number[] {
  if (r.type === 'checkpoint') return r.checkpoint.configurations.filter(({ slot }) => slot > 0).map(({ from, slot }) => from - slot);
  return (r.type === 'vote' || r.type === 'learned') && r.entry.type === 'configuration' ? [r.entry.after] : [];
}
