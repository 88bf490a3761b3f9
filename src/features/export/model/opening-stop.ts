import { notateProse } from '../../../base/index.ts';
import { findOpeningStop } from '../../../core/history/lecture.ts';
import type { Bookmark } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import { rewordBuiltInProse } from '../../../core/scenario/built-in-scenarios.ts';

/** Returns the stop with the scenario's caption in the current notation, or nothing if the lecture starts without that caption. */
export function listOpeningStop(run: Run): Bookmark[] {
  if (run.introduction === undefined) return [];
  const { title, description } = rewordBuiltInProse({ ...run.introduction, title: run.title });
  const stop = findOpeningStop(run, { title, description: notateProse(description) });
  return stop === undefined ? [] : [stop];
}
