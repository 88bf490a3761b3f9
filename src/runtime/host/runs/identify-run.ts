// Identifies the content of a file or a stored run, so that the page can continue the stored copy of a file. A link has fewer digests than
// its file, and a challenge is a scenario where its link is a trace, so the identity is derived from the run and never from the text.
import { jsonChecksum } from '../../../base/index.ts';
import { pickAnnotations, type Bookmark } from '../../../core/history/run-annotations.ts';
import { withoutPlaybackInputs, type Run } from '../../../core/history/run.ts';
import { parseAssignment } from '../../../core/scenario/assignment.ts';
import { isChallengeFileText } from '../../../core/scenario/challenge.ts';
import { listPrivateContent } from '../../../core/scenario/student-copy.ts';
import { isScenarioFile } from '../../../core/syntax/detect-format.ts';
import { runChecksumOf } from '../../../core/trace/run-checksum.ts';
import { readTrace, writeTrace } from '../../../core/trace/trace-file.ts';
import { truncateRun } from '../../../core/trace/truncate-run.ts';
import { loadCodeForText } from '../../engines/load-old-runs.ts';
import { queueQuery, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { unwrapOrReject } from '../rejected-error.ts';
import { prepareTraceExport, toTraceFile } from './export-trace.ts';
import { timelineFromFile } from './open-file.ts';
import type { FileIdentity } from './file-identity.ts';

/** The page stores the base beside the user's lessons, whose second copy has little room. Private notes stay out of it. */
const MAX_BASE_CHARACTERS = 50_000;

export const identifyHandlers = {
  'identify-file': (context, { name, text }) => context.queue.run(() => identifyFile(context, name, text)),

  'identify-work': (context, { run: id }) =>
    queueQuery(context, async ({ recorder, timeline }) => {
      if (recorder.id === id && !recorder.readOnly) return workChecksumOf(timeline.run());
      const stored = await context.library!.read(id).catch(() => null);
      return stored && workChecksumOf({ ...stored, current: stored.cut.branch });
    }),
} satisfies Partial<RequestHandlerMap>;

async function identifyFile(context: HandlerContext, name: string, text: string): Promise<FileIdentity> {
  if (!isChallengeFileText(text) && !isScenarioFile(text)) {
    await loadCodeForText(text);
    return { ...identifyRun(unwrapOrReject(readTrace(text)).run), trace: null };
  }
  const { timeline } = await timelineFromFile(context, name, text);
  const run = timeline.run();
  const hasPlannedInputs = (run.journal.get(run.current)?.at(-1)?.event ?? -1) >= timeline.tipEvent;
  const identity = identifyRun(run);
  // A trace would lack the inputs that a scenario has planned, so such a file cannot update a copy.
  const canUpdate = !hasPlannedInputs || identity.kind === 'assignment';
  return { ...identity, canUpdate, trace: toTraceFile(prepareTraceExport(timeline)).text };
}

function identifyRun(run: Run): Omit<FileIdentity, 'trace'> {
  const { title, header, current, branches } = run;
  const work = workChecksumOf(run);
  const common = { title, config: header.config, work, end: { branch: current, event: branches.find(({ id }) => id === current)!.tip } };
  const task = findTaskBookmark(run);
  if (task === undefined) {
    const base = writeTrace(run, new Map());
    const canBeBase = base.length <= MAX_BASE_CHARACTERS && !listPrivateContent(base).includes('notes');
    return { ...common, kind: 'run', version: runChecksumOf(run), start: '', base: canBeBase ? base : '', canUpdate: true };
  }
  if (work !== '' || header.student !== undefined)
    return { ...common, kind: 'submission', version: runChecksumOf(run), start: '', base: '', canUpdate: false };
  const start = runChecksumOf({ ...truncateRun(run, task.branch, task.event), title: '', notation: '' });
  const version = jsonChecksum([start, task.title, task.text, run.notation ?? '']);
  return { ...common, title: task.title, kind: 'assignment', version, start, base: '', canUpdate: true };
}

const findTaskBookmark = ({ bookmarks }: Run): Bookmark | undefined => bookmarks.find(({ text }) => parseAssignment(text) !== null);

/** Changes with everything that a user adds to a run, but not with its title or with playing it. It is '' for an untouched assignment. */
function workChecksumOf(whole: Run): string {
  const run = withoutPlaybackInputs(whole);
  const task = findTaskBookmark(run);
  if (task !== undefined && !hasWorkOnTask(run, task)) return '';
  const branches = run.branches.map(({ id, name }) => [id, name, run.journal.get(id) ?? []]);
  return jsonChecksum([{ ...pickAnnotations(run), title: '', lectureEnd: undefined }, branches]);
}

function hasWorkOnTask({ author, notes, privateNotes, submittedCode, bookmarks, branches, journal, header }: Run, task: Bookmark): boolean {
  const unscriptedInputs = [...journal.values()].flat().slice(header.scripted ?? 0);
  return (
    [author, notes, privateNotes, submittedCode].some(Boolean) ||
    bookmarks.length + branches.length > 2 ||
    unscriptedInputs.some(({ event }) => event >= task.event) ||
    parseAssignment(task.text)!.solversUsed !== undefined
  );
}
