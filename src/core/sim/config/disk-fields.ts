// The disk section of the configuration field table in `fields.ts`.
import {
  enumFieldSpec,
  countFieldSpec,
  booleanFieldSpec,
  microsFieldSpec,
  percentFieldSpec,
  ppmFieldSpec,
  fieldGroup,
} from './field-spec.ts';

export const DISK_FIELDS = fieldGroup('disks', {
  syncMicros: {
    ...microsFieldSpec(1, 5_000_000, 1_000),
    option: 'sync',
    label: 'Default fsync latency',
    description:
      'The time to flush writes to disk, excluding transfer time. Typical: 0.1 ms for NVMe with power-loss protection, 1 ms or more for other SSDs, 5–10 ms for a spinning disk.',
  },
  diskKibPerSecond: {
    ...countFieldSpec(0, 10_000_000, 500_000),
    option: 'disk-throughput',
    label: 'Disk throughput (KiB/s)',
    description:
      'The disk’s read and write rate (0: no limit). A large checkpoint delays log writes. Spinning disk about 250,000, SATA SSD 500,000, NVMe 2,000,000.',
    part: 'Throughput and recovery',
    zero: 'no limit',
    added: { version: 4, before: 0 },
  },
  replayMicros: {
    ...microsFieldSpec(0, 100_000, 4),
    option: 'replay',
    label: 'Replay time per record',
    description: 'CPU time to replay one log record after a restart. A node receives no messages until it has replayed its whole log.',
    part: 'Throughput and recovery',
    added: { version: 4, before: 0 },
  },
  syncJitterPercent: {
    ...percentFieldSpec(95, 10),
    option: 'sync-jitter',
    label: 'fsync jitter',
    description: 'The maximum random variation in fsync latency, in either direction.',
    part: 'Jitter and stalls',
  },
  groupSize: {
    ...countFieldSpec(1, 256, 1),
    option: 'group',
    label: 'Group commit size',
    description: 'An fsync starts when this many records are pending (1: as soon as the disk is idle).',
  },
  groupMicros: {
    ...microsFieldSpec(0, 1_000_000, 2_000),
    option: 'group-time',
    label: 'Group commit delay',
    description: 'The maximum delay between writing the first record of a group and starting its fsync.',
  },
  syncPolicy: {
    ...enumFieldSpec(['group', 'each', 'early', 'background'], 'group'),
    option: 'sync-policy',
    label: 'fsync policy',
    description:
      'Group: one fsync for all pending records. Each: one fsync per record. Early: reply before fsync (unsafe). Background: reply immediately and fsync periodically (unsafe).',
  },
  blockingSync: {
    ...booleanFieldSpec(false),
    option: 'blocking-sync',
    label: 'fsync blocks the node',
    description:
      'During an fsync, the node handles no messages or timers, so a leader with a slow disk misses its heartbeats. Off: only the replies that need the fsync wait for it.',
    added: { version: 8 },
  },
  battery: {
    ...booleanFieldSpec(false),
    option: 'battery',
    label: 'Battery-backed cache',
    description: 'An fsync takes 0.05 ms. Synced records are durable unless the battery fails.',
  },
  stallPpm: {
    ...ppmFieldSpec(0),
    option: 'stalls',
    label: 'Stall rate',
    description: 'The percentage of fsyncs that stall.',
    part: 'Jitter and stalls',
  },
  stallMicros: {
    ...microsFieldSpec(0, 10_000_000, 100_000),
    option: 'stall-time',
    label: 'Stall time',
    description: 'The extra time that a stalled fsync takes.',
    part: 'Jitter and stalls',
  },
});
