// Opens the runs of Paxos for one value: the chapters of its story, and an empty cluster.
import { findBuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { adaptChapterScenario, type ChapterSettings } from '../../../core/scenario/chapter-scenario.ts';
import { formatExactDuration, type Micros } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { frameSource, latestSimFrame } from '../engine/frame-source.ts';
import { openAndPlayScenario, openNewCluster } from './open-run.ts';
import { showNotice } from '../page/notices.ts';
import { startPlayback } from '../playback/playback.ts';
import { useRunState } from '../engine/run-state.ts';
import { isMotionReduced } from '../../kit/reduced-motion.ts';
import { formatRunTitleFromConfig } from '../../../core/scenario/default-title.ts';

export interface ChapterOptions extends Partial<ChapterSettings> {
  readonly paused?: boolean;
}

/** Opens a chapter. By default, it keeps the open chapter's number of acceptors and fsync latency. Returns whether the run was opened. */
export async function openChapter(scenario: string, { paused, ...changes }: ChapterOptions = {}): Promise<boolean> {
  const { nodes, syncMicros } = latestSimFrame()!.config;
  const { title, text } = findBuiltInScenario(scenario)!;
  const adapted = adaptChapterScenario(text, { nodes, syncMicros, ...changes });
  return (await openAndPlayScenario(title, adapted, { generates: 'default', ...(paused !== undefined && { paused }) })).ok;
}

/** A chapter's inputs depend on its timing, so another fsync latency opens the chapter again, after the same number of steps. */
export async function reopenChapter(scenario: string, syncMicros: Micros): Promise<void> {
  const { playing } = useRunState.getState();
  const passed = latestSimFrame()?.board?.earlier.length ?? 0;
  await frameSource.holdDuring(async () => {
    if (!(await openChapter(scenario, { syncMicros, paused: true }))) return;
    for (let i = 0; i < passed; i++) await engine.request('show-step', { to: 'next' });
    showNotice({
      id: 'chapter-reopened',
      title: 'The chapter was reopened',
      text: `In this new run, every fsync takes ${formatExactDuration(syncMicros)} from the start.`,
    });
  });
  if (playing) await startPlayback();
}

/** Keeps the nodes and the settings, except for the rules that a chapter has turned off. */
export async function openEmptyCluster(): Promise<void> {
  const frame = latestSimFrame();
  if (frame === null) return;
  const config = frame.board?.story === undefined ? frame.config : { ...frame.config, switches: [], backoff: true };
  await openNewCluster(formatRunTitleFromConfig(config), config, { paused: isMotionReduced() });
}
