import { findGoalWarnings } from '../../core/scenario/warnings.ts';
import { readRunSettings } from './open-source.ts';

/** Returns the warnings about a challenge's goals. `start` is the scenario or trace that the challenge starts from. */
export function findChallengeWarnings(goals: readonly string[], start: string): readonly string[] {
  const config = readRunSettings(start)?.config;
  return config === undefined ? [] : findGoalWarnings(goals, config).map((warning) => `Goal: ${warning}`);
}
