// Opens a file that contains a trace, a scenario or a challenge. A challenge opens as an assignment.
import { notationOf, printNotation } from '../../../base/index.ts';
import { ANNOTATION_LIMITS } from '../../../core/history/run-annotations.ts';
import { printAssignment } from '../../../core/scenario/assignment.ts';
import { isChallengeFileText, parseChallenge, withChallengeLineNumbers, type ParsedChallenge } from '../../../core/scenario/challenge.ts';
import { appendEngineDirective, declaredEngineVersion } from '../../../core/scenario/engine-line.ts';
import { readScenario } from '../../../core/scenario/scenario-json.ts';
import { findScenarioWarnings } from '../../../core/scenario/warnings.ts';
import { isScenarioFile } from '../../../core/syntax/detect-format.ts';
import { cleanTypedLine } from '../../../core/scenario/typed-text.ts';
import { findChallengeWarnings } from '../../traces/open-source.ts';
import type { HandlerContext } from '../handler-context.ts';
import type { Notice } from '../protocol.ts';
import { isUserFacingError, unwrapOrReject, UserFacingError } from '../rejected-error.ts';
import type { TimelineToOpen } from './open-run.ts';
import { timelineFromTrace } from './replay-trace.ts';
import { timelineFromScenario, type ScenarioOpeningOptions } from './open-scenario.ts';

interface OpenedFile extends TimelineToOpen {
  /** Explains which part of a trace could not be replayed or verified, or null. */
  readonly note: string | null;
  /** One for each line or goal that has no effect. */
  readonly warnings: readonly string[];
}

const MAX_WARNINGS_SHOWN = 5;

/** The built-in scenarios are not part of the engine's first load. */
const importBuiltIns = () => import('../../../core/scenario/built-in-scenarios.ts');

/** Errors name the invalid line. */
export async function timelineFromFile(context: HandlerContext, name: string, text: string): Promise<OpenedFile> {
  if (isChallengeFileText(text)) return timelineFromChallenge(context, name, unwrapOrReject(parseChallenge(text, name)));
  if (isScenarioFile(text)) return timelineFromScenarioFile(context, '', text, { hasIntroduction: true });
  return { ...unwrapOrReject(await timelineFromTrace(context, name, text)), warnings: [] };
}

export function makeWarningNotice(warnings: readonly string[]): Notice {
  const more = warnings.length > MAX_WARNINGS_SHOWN ? [`(${warnings.length - MAX_WARNINGS_SHOWN} more)`] : [];
  const text = [...warnings.slice(0, MAX_WARNINGS_SHOWN), ...more].join(' ');
  return { id: 'engine:warnings', tone: 'warning', title: 'The scenario has warnings', text };
}

/** `locate` converts the line numbers in a message to those of the file. */
async function timelineFromScenarioFile(
  context: HandlerContext,
  title: string,
  text: string,
  options: ScenarioOpeningOptions,
  locate = (message: string): string => message,
): Promise<OpenedFile> {
  // The user cannot edit a built-in scenario, so it gets no warnings.
  const isBuiltIn = (await importBuiltIns()).BUILT_IN_SCENARIOS.some((s) => text.startsWith(s.text));
  const warnings: string[] = [];
  const warn = (warning: string): void => void (isBuiltIn || warnings.push(locate(warning)));
  try {
    findScenarioWarnings(unwrapOrReject(readScenario(text))).forEach(warn);
    return { ...(await timelineFromScenario(context, title, text, { ...options, warn })), note: null, warnings };
  } catch (error) {
    if (!isUserFacingError(error)) throw error;
    throw new UserFacingError([locate(error.message), ...warnings.slice(0, MAX_WARNINGS_SHOWN)].join(' '));
  }
}

/** Opens a challenge at its start, with its question and goals in a bookmark. */
async function timelineFromChallenge(context: HandlerContext, name: string, challenge: ParsedChallenge): Promise<OpenedFile> {
  const { title, from, notation, ...assignment } = challenge;
  const start = await loadChallengeStart(name, challenge);
  const locate = (message: string): string => withChallengeLineNumbers(message, from);
  const created = isScenarioFile(start)
    ? await timelineFromScenarioFile(context, title, start, { ignoresStory: true }, locate)
    : await timelineFromTrace(context, name, start, { ignoresStory: true }).then((opened) => {
        if (!opened.ok) throw new UserFacingError(locate(opened.error));
        return { ...opened.value, warnings: [] };
      });
  const { timeline } = created;
  timeline.annotations.title = title || timeline.annotations.title;
  timeline.annotations.notation = printNotation({ ...notationOf(timeline.annotations.notation), ...notationOf(notation) });
  const bookmarkText = {
    title: cleanTypedLine(timeline.annotations.title.slice(0, ANNOTATION_LIMITS.bookmarkTitle)),
    text: printAssignment(assignment),
  };
  unwrapOrReject(timeline.putBookmark({ branch: timeline.current.id, event: timeline.shown.event, ...bookmarkText }));
  return { ...created, warnings: [...findChallengeWarnings(challenge.goals, start), ...created.warnings] };
}

/** Returns the trace or the scenario that a challenge starts from. A scenario gets the challenge's engine. */
async function loadChallengeStart(name: string, { from, engine }: ParsedChallenge): Promise<string> {
  if (from.kind === 'file')
    throw new UserFacingError(
      `${name} starts from another file, ${from.name}. Include its text after “from below”, or use a built-in scenario.`,
    );
  const start = from.kind === 'below' ? from.text : unwrapOrReject((await importBuiltIns()).builtInScenarioText(from.id), `${name}: `);
  if (engine === null || !isScenarioFile(start)) return start;
  const named = declaredEngineVersion(start) ?? engine;
  if (named !== engine)
    throw new UserFacingError(`${name}: the scenario names engine ${named}; expected the assignment’s engine ${engine}.`);
  return appendEngineDirective(start, engine);
}
