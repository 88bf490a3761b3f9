// Opens a mode's story with the settings of the action bar.
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import type { Mode } from '../../../core/sim/protocol/mode.ts';
import { latestSimFrame } from '../engine/frame-source.ts';
import { openChapter } from './one-value-runs.ts';
import { openAndPlayScenario } from './open-run.ts';

/** Keeps the open run's fsync latency, and by default its number of nodes. Returns whether the run was opened. */
export async function openStory({ storyScenarioId, hasScriptedStory }: Mode, nodeCount?: number): Promise<boolean> {
  const config = latestSimFrame()?.config;
  if (config === undefined) return false;
  const nodes = nodeCount ?? config.nodes;
  if (!hasScriptedStory) return openChapter(storyScenarioId, { nodes });
  const { title, text } = findBuiltInScenario(storyScenarioId)!;
  const adapted = text.replace(/^cluster \d+/m, `cluster ${nodes} sync=${config.syncMicros}us`);
  return (await openAndPlayScenario(title, adapted, { generates: 'default' })).ok;
}
