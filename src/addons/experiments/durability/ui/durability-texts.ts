// The wording of the durability table. Every figure and comparison comes from the measured runs.
import { formatDuration, formatInteger, pluralize } from '../../../../base/index.ts';
import { DURABILITY_ROWS, type DurabilityRowId } from '../model/durability-runs.ts';
import type { DurabilityMeasurement, DurabilityResults } from '../model/measure-durability.ts';

export const ROW_TEXTS: Readonly<Record<DurabilityRowId, { readonly name: string; readonly description: string }>> = {
  each: { name: 'An fsync for each write', description: 'Replies after the fsync' },
  group: { name: 'Group commit', description: 'Replies after one fsync for many writes' },
  background: { name: 'Background sync', description: 'Replies first, and syncs later' },
  battery: { name: 'Battery-backed cache', description: 'The fsync ends at the disk’s cache' },
};

const describeLoss = ({ lostWrites }: DurabilityMeasurement): string =>
  lostWrites === 0 ? 'no acknowledged write' : pluralize(lostWrites, 'acknowledged write');

const formatSpeedUp = (run: DurabilityMeasurement, base: DurabilityMeasurement): string =>
  formatInteger(Math.round(run.writesPerSecond / base.writesPerSecond));

/** Returns null until all rows are measured. */
export function summarizeDurability(results: DurabilityResults): string | null {
  if (DURABILITY_ROWS.some((row) => results[row] === undefined)) return null;
  const { each, group, background, battery } = results as Required<DurabilityResults>;
  const safeLoss = group.lostWrites + battery.lostWrites;
  return (
    `Background sync is ${formatSpeedUp(background, each)} times as fast as an fsync for each write, ` +
    `but the power failure loses ${describeLoss(background)}; ` +
    `group commit is ${formatSpeedUp(group, each)} times and a battery-backed cache ${formatSpeedUp(battery, each)} times as fast, ` +
    `and they lose ${safeLoss === 0 ? 'none' : formatInteger(safeLoss)}.`
  );
}

export const describeLyingDisk = (run: DurabilityMeasurement): string =>
  'If a disk reports an fsync while the data is only in a cache without a working battery, waiting for the fsync protects nothing: ' +
  `with dead batteries, the run of the last row loses ${describeLoss(run)}.`;

export const describeMethod = ({ config, spanMicros }: DurabilityMeasurement): string =>
  `Simulated: Multi-Paxos, ${config.nodes} nodes, ${config.clients} clients, ${formatDuration(config.syncMicros)} per fsync, ` +
  `seed ${config.seed}; rates over the ${formatDuration(spanMicros)} before all nodes lose power.`;
