import { protocolSimulationOf } from '../../protocols/simulation.ts';
import type { RunHeader } from './inputs.ts';
import { unsupportedSwitchError } from './switches.ts';

/** Explains why the header's engine cannot start a run with its rule switches and disks, or returns null. */
export function findRunHeaderError({ config, disks = [] }: RunHeader): string | null {
  const { records } = protocolSimulationOf(config);
  for (const [i, rows] of disks.entries()) {
    const error =
      records.findDiskError?.(
        rows.map((row) => row.record),
        config,
      ) ?? null;
    if (error !== null) return `The disk of n${i + 1}: ${error}.`;
  }
  return unsupportedSwitchError(config);
}
