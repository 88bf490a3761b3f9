// What the simulator asks of an earlier engine, beside the switches in `consensus/old-behavior.ts`. `old-runs` adds the entries.
import type { Micros } from '../../base/units.ts';
import type { AnyProtocol, SimulationInput, WorldConfig } from './types.ts';

export interface OldEngine {
  /** Explains why the engine lacks a rule switch, or returns null. */
  readonly findSwitchError: (name: string) => string | null;
  /** Explains why the engine refuses an input that the current engine may accept, or returns null. */
  readonly findInputError: (input: SimulationInput, config: WorldConfig) => string | null;
  /** Replaces the time that a message occupies a link with a bandwidth limit. */
  readonly linkMicros?: (message: AnyProtocol['message'], kibPerSecond: number) => Micros;
}

/** By engine version. The current engine has no entry. */
export const OLD_ENGINES = new Map<number, OldEngine>();
