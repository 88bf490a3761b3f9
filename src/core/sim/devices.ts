// Disk presets for the controls and for measurements.
import type { Config } from './config.ts';

/** The configuration fields that define a disk type. */
export type DeviceSettings = Pick<Config, 'syncMicros' | 'diskKibPerSecond' | 'battery'>;
export const DEVICE_FIELDS: readonly (keyof DeviceSettings)[] = ['syncMicros', 'diskKibPerSecond', 'battery'];

export interface Device {
  readonly value: string;
  readonly label: string;
  readonly settings: DeviceSettings;
}

/**
 * Typical round figures. An NVMe disk with power-loss protection syncs in 0.1 ms or less. Without it, as in most laptops, a sync takes a
 * millisecond or more, like other SSDs.
 */
export const DEVICES: readonly Device[] = [
  { value: 'nvme', label: 'NVMe', settings: { syncMicros: 100, diskKibPerSecond: 2_000_000, battery: false } },
  { value: 'ssd', label: 'SSD', settings: { syncMicros: 1000, diskKibPerSecond: 500_000, battery: false } },
  { value: 'spinning', label: 'Spinning', settings: { syncMicros: 8000, diskKibPerSecond: 250_000, battery: false } },
  { value: 'battery', label: 'Battery', settings: { syncMicros: 8000, diskKibPerSecond: 250_000, battery: true } },
];

export const deviceOf = (config: DeviceSettings): string =>
  DEVICES.find(({ settings }) => DEVICE_FIELDS.every((f) => settings[f] === config[f]))?.value ?? '';
