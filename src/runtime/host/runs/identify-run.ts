// Identifies the content of a file or a stored run, so that the page can continue the stored copy of a file.
import { makeStart } from '../../../core/documents/copy-start.ts';
import { fingerprintOf } from '../../../core/documents/work.ts';
import type { Run } from '../../../core/history/run.ts';
import { isChallengeFileText } from '../../../core/scenario/challenge.ts';
import { isScenarioFile } from '../../../core/syntax/detect-format.ts';
import { findStamp } from '../../../core/trace/document-stamp.ts';
import { readTrace } from '../../../core/trace/trace-file.ts';
import { loadCodeForText } from '../../engines/load-old-runs.ts';
import { queueQuery, type HandlerContext, type RequestHandlerMap } from '../handler-context.ts';
import { unwrapOrReject } from '../rejected-error.ts';
import { prepareTraceExport, toTraceFile } from './export-trace.ts';
import { timelineFromFile } from './open-file.ts';
import type { FileIdentity } from './file-identity.ts';

export const identifyHandlers = {
  'identify-file': (context, { name, text }) => context.queue.run(() => identifyFile(context, name, text)),
  'identify-work': (context, { run: id }) =>
    queueQuery(context, async ({ recorder, timeline }) => {
      const isOwned = recorder.id === id && !recorder.readOnly;
      const run = isOwned ? { ...timeline.run(), session: recorder.session } : await context.library!.read(id).catch(() => null);
      return run && { session: run.session, work: fingerprintOf(run), student: run.header.student };
    }),
} satisfies Partial<RequestHandlerMap>;

async function identifyFile(context: HandlerContext, name: string, text: string): Promise<FileIdentity> {
  // It needs the built-in scenarios, which are not part of the engine's first load.
  const { identifyRun } = await import('../../../core/documents/identify-run.ts');
  if (!isChallengeFileText(text) && !isScenarioFile(text)) {
    await loadCodeForText(text);
    const { run } = unwrapOrReject(readTrace(text));
    return { document: { ...identifyRun(run), stamp: findStamp(text) }, start: makeStart(run), end: endOf(run), trace: null };
  }
  const { timeline } = await timelineFromFile(context, name, text);
  const run = timeline.run();
  const document = identifyRun(run);
  // A trace would lack the inputs that a scenario has planned, so such a file cannot update a copy.
  const hasPlannedInputs = (run.journal.get(run.current)?.at(-1)?.event ?? -1) >= timeline.tipEvent;
  return {
    document: hasPlannedInputs && document.kind === 'run' ? { ...document, subject: '' } : document,
    start: hasPlannedInputs ? { work: fingerprintOf(run), trace: '' } : makeStart(run),
    end: endOf(run),
    trace: toTraceFile(prepareTraceExport(timeline)).text,
  };
}

const endOf = ({ current, branches }: Run): FileIdentity['end'] => ({
  branch: current,
  event: branches.find(({ id }) => id === current)!.tip,
});
