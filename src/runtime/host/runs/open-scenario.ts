// Builds the timeline of a scenario's text. It is part of the second stage, together with the scenario language.
import { printNotation } from '../../../base/index.ts';
import { makeRunAnnotations, type Introduction } from '../../../core/history/run-annotations.ts';
import { looksLikeJsonObject } from '../../../core/scenario/engine-line.ts';
import { executeScenario, type LinePrinter } from '../../../core/scenario/execute-scenario.ts';
import { parseScenario } from '../../../core/scenario/parse-scenario.ts';
import { readScenarioJson } from '../../../core/scenario/scenario-json.ts';
import { setUpStory } from '../../../core/scripts/plan-script.ts';
import { withoutStory } from '../../../core/sim/story-id.ts';
import { loadCodeForRun } from '../../engines/load-protocols.ts';
import { unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import { makeIntroduction } from './introduction.ts';
import { timelineFromHeader, type SliceSource, type TimelineToOpen } from './open-run.ts';

export interface ScenarioOpeningOptions {
  readonly ignoresStory?: boolean;
  readonly hasIntroduction?: boolean;
  /** Replaces the scenario's own opening and its prose. Its event can be after the scenario's end. */
  readonly introduction?: Introduction | undefined;
  /** Receives a warning for each input that a node refused, even if the scenario fails. */
  readonly warn?: LinePrinter;
}

/**
 * Executes a scenario, and shows the state at which it opens. With `ignoresStory`, as for an assignment or a lesson, that is its end. Throws
 * an error naming the invalid line.
 */
export async function timelineFromScenario(
  context: SliceSource,
  title: string,
  text: string,
  { ignoresStory = false, hasIntroduction = false, introduction: replacement, warn }: ScenarioOpeningOptions = {},
): Promise<TimelineToOpen> {
  const parse = looksLikeJsonObject(text) ? readScenarioJson : parseScenario;
  const scenario = unwrapOrReject(parse(text));
  await loadCodeForRun({ config: scenario.config });
  const { opened: s, stuck, refusals } = executeScenario({ ...scenario, title: title || scenario.title });
  for (const refusal of refusals) warn?.(refusal);
  if (stuck !== null) throw new UserFacingError(stuck);
  const header = ignoresStory ? withoutStory(s.header) : s.header;
  const introduction = replacement ?? (hasIntroduction ? makeIntroduction(s) : undefined);
  const about = { ...makeRunAnnotations(s.title || 'A scenario', printNotation(s.notation)), introduction };
  const story = s.startEvent === 0 ? setUpStory(header) : null;
  if (story !== null) return timelineFromHeader(context, about, story.header, story.journal, () => true, 0);
  const endEvent = Math.max(s.startEvent, replacement?.event ?? 0);
  const created = await timelineFromHeader(context, about, header, s.journal, (t) => t.tipEvent >= endEvent, s.startAt);
  if (ignoresStory) return created;
  const { timeline } = created;
  timeline.seek((replacement ?? s.opening).event);
  return { ...created, at: replacement === undefined ? Math.min(s.opening.at, created.at) : timeline.shown.at };
}
