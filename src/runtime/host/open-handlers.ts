// Handlers that open a scenario, configuration or trace, and save the open run. The new run replaces the old one only once it is ready, so
// a failed open changes nothing.
import { printNotation, notationOf } from '../../base/index.ts';
import { ok, errorResult, type Result } from '../../base/result.ts';
import { ANNOTATION_LIMITS, makeRunAnnotations } from '../../core/history/run-annotations.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { printAssignment } from '../../core/scenario/assignment.ts';
import { isChallengeFileText, parseChallenge } from '../../core/scenario/challenge.ts';
import { isScenarioFile } from '../../core/syntax/detect-format.ts';
import { readTrace, writeTrace } from '../../core/trace/trace-file.ts';
import { queueQuery, type HandlerContext, type RequestHandlerMap } from './handler-context.ts';
import { titleToFileName } from '../../base/slug.ts';
import { replayTraceFile, prepareTraceExport, type ReplayedTrace } from './replay-trace.ts';
import { storeAndActivateRun, timelineFromHeader, timelineFromScenario, type TimelineToOpen } from './open-run.ts';
import { UserFacingError, unwrapOrReject } from './rejected-error.ts';
import { loadChallengeStart } from './plan-opening.ts';
import { loadProtocols } from '../engines/load-protocols.ts';
import { loadAlgorithmsOf } from '../engines/load-released.ts';

/** Maximum state digests per branch in a share link, because digests do not compress. */
const MAX_LINK_DIGESTS = 8;

export const openHandlers = {
  'open-scenario': (context, { title, scenario }) => replaceRun(context, () => timelineFromScenario(context, title, scenario)),

  'open-config': (context, { title, config, at = 0 }) =>
    replaceRun(context, () => {
      const about = makeRunAnnotations(title, context.run?.timeline.annotations.notation);
      return timelineFromHeader(context, about, { config }, [], (t) => (t.nextAt() ?? Infinity) > at, at);
    }),

  /** Opens a file that contains a trace, a scenario or a challenge. A challenge opens as an assignment. */
  'open-trace': async (context, { name, text }) => {
    let note: string | null = null;
    await replaceRun(context, async () => {
      if (isChallengeFileText(text)) return timelineFromChallenge(context, name, text);
      if (isScenarioFile(text)) return timelineFromScenario(context, '', text);
      const opened = unwrapOrReject(await timelineFromTrace(context, name, text));
      note = opened.note;
      return opened;
    });
    return { note };
  },

  'stop-opening': (context) => void context.openGeneration++,

  save: (context) => queueQuery(context, ({ timeline }) => timelineToTraceFile(timeline)),

  link: (context) =>
    queueQuery(context, ({ timeline }) => {
      const { run, digests } = prepareTraceExport(timeline, MAX_LINK_DIGESTS);
      return { text: writeTrace(run, digests), event: timeline.shown.event };
    }),
} satisfies Partial<RequestHandlerMap>;

export function timelineToTraceFile(timeline: Timeline): { readonly name: string; readonly text: string } {
  const { run, digests } = prepareTraceExport(timeline);
  return { name: `${titleToFileName(timeline.annotations.title)}.synod.json`, text: writeTrace(run, digests) };
}

/** Replays a trace as far as it can be verified. The returned `note` is a message about any part that could not be verified. */
export async function timelineFromTrace(
  context: HandlerContext,
  name: string,
  text: string,
): Promise<Result<TimelineToOpen & ReplayedTrace>> {
  await loadProtocols();
  const file = readTrace(text);
  if (!file.ok) return file;
  await loadAlgorithmsOf(file.value.run.header.config.engine);
  const replayed = await replayTraceFile(context, file.value);
  context.sender.opened();
  return replayed.ok ? ok({ ...replayed.value, at: replayed.value.timeline.shown.at }) : errorResult(`${name}: ${replayed.error}`);
}

/** Opens a homework challenge at its start, with its question and goals in a bookmark. Errors name the invalid line. */
async function timelineFromChallenge(context: HandlerContext, name: string, text: string): Promise<TimelineToOpen> {
  const { title, from, notation, ...assignment } = unwrapOrReject(parseChallenge(text, name));
  if (from.kind === 'file')
    throw new UserFacingError(
      `${name} starts from another file, ${from.name}. Include its text after “from below”, or use a built-in scenario.`,
    );
  const start = await loadChallengeStart(from);
  if (start === undefined)
    throw new UserFacingError(`${name}: found world:${from.kind === 'world' ? from.id : ''}; expected the ID of a built-in scenario.`);
  const created = isScenarioFile(start)
    ? await timelineFromScenario(context, title, start)
    : unwrapOrReject(await timelineFromTrace(context, name, start));
  const { timeline } = created;
  timeline.annotations.title = title || timeline.annotations.title;
  timeline.annotations.notation = printNotation({ ...notationOf(timeline.annotations.notation), ...notationOf(notation) });
  const bookmarkText = { title: timeline.annotations.title.slice(0, ANNOTATION_LIMITS.bookmarkTitle), text: printAssignment(assignment) };
  unwrapOrReject(timeline.putBookmark({ branch: timeline.current.id, event: timeline.shown.event, ...bookmarkText }));
  return created;
}

function replaceRun(context: HandlerContext, open: () => Promise<TimelineToOpen>): Promise<void> {
  return queueQuery(context, async () => {
    await context.pump.pause();
    await storeAndActivateRun(context, await open());
  });
}
