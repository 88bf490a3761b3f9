// Loads the run that the export dialog exports: its trace, its selected steps and the steps from which a range is chosen.
import { useMemo } from 'react';
import { pickBookmarkFields, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { PrivateContent } from '../../../core/documents/student-copy.ts';
import type { ShareScope } from '../../../runtime/host/protocol.ts';
import { listStopsOfBranch } from '../../../ui/state/lecture/bookmark-queries.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { listPrivateTraceContent } from '../../../ui/state/sharing/shared-copy.ts';
import { useShareChoices, type ShareChoices } from '../../../ui/state/sharing/share.ts';
import { leavesOutLecture, requestSharedRun, shareScopeOf } from '../../../ui/state/sharing/shared-run.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import type { RangeSource } from '../model/step-range.ts';
import type { ExportFormatId } from '../state/export-state.ts';
import { isEventFormat } from './export-formats.ts';

export interface ExportedRun extends RangeSource {
  readonly scope: ShareScope;
  readonly title: string;
  /** Whether the user has chosen the displayed branch instead of the lecture on another one. */
  readonly leavesOutLecture: boolean;
  /** The complete trace. Its current branch is the exported one. */
  readonly text: string;
  readonly stops: readonly Bookmark[];
  readonly privateContent: readonly PrivateContent[];
}

export const FORMATS_FROM_OPENING: readonly ExportFormatId[] = ['slides', 'video', 'lesson'];

/** `exported` is null while it loads. */
export function useExportedRun(format: ExportFormatId): { readonly exported: ExportedRun | null; readonly error: string } {
  const choices = useShareChoices();
  const scope = isEventFormat(format) && shareScopeOf(choices) === 'lecture' ? 'branch' : shareScopeOf(choices);
  const startsAtOpening = FORMATS_FROM_OPENING.includes(format);
  const key = `${scope} ${leavesOutLecture(choices)}`;
  const { reply, error } = useLatestReply(key, async () => ({ key, exported: await loadExportedRun(choices, scope) }));
  const exported = reply?.key === key ? reply.exported : null;
  return {
    exported: useMemo(() => (exported && startsAtOpening ? withOpeningStop(exported) : exported), [exported, startsAtOpening]),
    error,
  };
}

const withOpeningStop = (run: ExportedRun): ExportedRun =>
  run.extent.opening === undefined ? run : { ...run, stops: [run.extent.opening, ...run.stops] };

async function loadExportedRun(choices: ShareChoices, scope: ShareScope): Promise<ExportedRun> {
  const { title, text, event, extent } = await requestSharedRun(choices, { scope });
  const steps = await engine.request('shared-steps', { scope });
  const stops = listStopsOfBranch(useRunState.getState().run, extent.branch).map(pickBookmarkFields);
  const privateContent = listPrivateTraceContent(text);
  return { scope, title, text, extent, ...steps, stops, shownEvent: event, privateContent, leavesOutLecture: leavesOutLecture(choices) };
}

/** Returns the trace with the run's current title, which the user can change in the dialog. */
export const readExportedTrace = async ({ title, text, scope }: ExportedRun): Promise<string> =>
  title === useRunState.getState().run?.title ? text : (await requestSharedRun(useShareChoices.getState(), { scope })).text;
