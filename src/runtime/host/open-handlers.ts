// Handlers that open a scenario, configuration or trace, and save the open run. The new run replaces the old one only once it is ready, so
// a failed open changes nothing.
import { printNotation, notationOf } from '../../base/index.ts';
import { ok, type Result } from '../../base/result.ts';
import { ANNOTATION_LIMITS, makeRunAnnotations } from '../../core/history/run-annotations.ts';
import type { Timeline } from '../../core/history/timeline.ts';
import { printAssignment } from '../../core/scenario/assignment.ts';
import { isChallengeFileText, parseChallenge } from '../../core/scenario/challenge.ts';
import { isScenarioFile } from '../../core/syntax/detect-format.ts';
import { readTrace, writeTrace } from '../../core/trace/trace-file.ts';
import { queueQuery, requireOpenRun } from './handler-context.ts';
import { titleToFileName } from '../../base/slug.ts';
import { replayTraceFile, prepareTraceExport } from './replay-trace.ts';
import type { HandlerContext, RequestHandlerMap } from './host.ts';
import { storeAndActivateRun, timelineFromHeader, timelineFromScenario, type TimelineToOpen } from './open-run.ts';
import { UserFacingError, unwrapOrReject } from './rejected-error.ts';
import { loadChallengeStart } from './plan-opening.ts';
import { loadProtocols } from '../engines/load-protocols.ts';
import { loadAlgorithmsOf } from '../engines/load-released.ts';

/** Maximum state digests per branch in a share link, because digests do not compress. */
const MAX_LINK_DIGESTS = 8;

export const openHandlers = {
  'open-scenario': (context, { title, scenario }) =>
    queueReplacement(context, async () => {
      await storeAndActivateRun(context, await timelineFromScenario(context, title, scenario));
      return null;
    }),

  'open-config': (context, { title, config, at = 0 }) =>
    queueReplacement(context, async () => {
      const about = makeRunAnnotations(title, context.run?.timeline.annotations.notation);
      await storeAndActivateRun(
        context,
        await timelineFromHeader(context, about, { config }, [], (t) => (t.nextAt() ?? Infinity) > at, at),
      );
      return null;
    }),

  /** Opens a file that contains a trace, a scenario or a challenge. A challenge opens as an assignment. */
  'open-trace': (context, { name, text }) =>
    queueReplacement(context, async () => {
      if (isChallengeFileText(text) || isScenarioFile(text)) {
        const opening = isChallengeFileText(text) ? timelineFromChallenge(context, name, text) : timelineFromScenario(context, '', text);
        await storeAndActivateRun(context, await opening);
        return { note: null };
      }
      const { created, note } = unwrapOrReject(await timelineFromTrace(context, name, text));
      await storeAndActivateRun(context, created);
      return { note };
    }),

  'stop-opening': (context) => {
    context.openGeneration++;
    return Promise.resolve(null);
  },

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
): Promise<Result<{ readonly created: TimelineToOpen; readonly note: string | null }>> {
  await loadProtocols();
  const file = readTrace(text);
  if (!file.ok) return file;
  await loadAlgorithmsOf(file.value.run.header.config.engine);
  const generation = context.openGeneration;
  const stopped = (): boolean => context.openGeneration !== generation;
  const replayed = await replayTraceFile(context.queue, file.value, name, (progress) => context.sender.opening(progress), stopped);
  context.sender.opened();
  if (!replayed.ok) return replayed;
  const { timeline, watch, note } = replayed.value;
  return ok({ created: { timeline, watch, at: timeline.shown.at }, note });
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
    : unwrapOrReject(await timelineFromTrace(context, name, start)).created;
  const { timeline } = created;
  timeline.annotations.title = title || timeline.annotations.title;
  timeline.annotations.notation = printNotation({ ...notationOf(timeline.annotations.notation), ...notationOf(notation) });
  const bookmarkText = { title: timeline.annotations.title.slice(0, ANNOTATION_LIMITS.bookmarkTitle), text: printAssignment(assignment) };
  unwrapOrReject(timeline.putBookmark({ branch: timeline.current.id, event: timeline.shown.event, ...bookmarkText }));
  return created;
}

// Queues a task that replaces the open run, pausing playback first.
function queueReplacement<T>(context: HandlerContext, task: () => Promise<T>): Promise<T> {
  return context.queue.run(async () => {
    requireOpenRun(context);
    await context.pump.pause();
    return task();
  });
}
