// Loads the run that the export dialog exports: its trace, its selected steps and the steps from which a range is chosen.
import { pickBookmarkFields, type Bookmark } from '../../../core/history/run-annotations.ts';
import type { PrivateContent } from '../../../core/scenario/student-copy.ts';
import type { ShareScope } from '../../../runtime/host/protocol.ts';
import { listStopsOfBranch } from '../../../ui/state/lecture/bookmark-queries.ts';
import { engine } from '../../../ui/state/engine/engine-client.ts';
import { useRunState } from '../../../ui/state/engine/run-state.ts';
import { listPrivateTraceContent } from '../../../ui/state/sharing/shared-copy.ts';
import { defaultShareScope, requestSharedRun } from '../../../ui/state/sharing/shared-run.ts';
import { useLatestReply } from '../../../ui/state/engine/use-reply.ts';
import type { RangeSource } from '../model/step-range.ts';
import type { ExportFormatId } from '../state/export-state.ts';
import { isEventFormat } from './export-formats.ts';

export interface ExportedRun extends RangeSource {
  readonly scope: ShareScope;
  readonly name: string;
  /** The complete trace. Its current branch is the exported one. */
  readonly text: string;
  readonly stops: readonly Bookmark[];
  readonly privateContent: readonly PrivateContent[];
}

/** `exported` is null while it loads. */
export function useExportedRun(format: ExportFormatId): { readonly exported: ExportedRun | null; readonly error: string } {
  const scope = isEventFormat(format) && defaultShareScope() === 'lecture' ? 'branch' : defaultShareScope();
  const { reply, error } = useLatestReply(scope, () => loadExportedRun(scope));
  return { exported: reply?.scope === scope ? reply : null, error };
}

async function loadExportedRun(scope: ShareScope): Promise<ExportedRun> {
  const { name, text, event, extent } = await requestSharedRun({ scope });
  const steps = await engine.request('shared-steps', { scope });
  const stops = listStopsOfBranch(useRunState.getState().run, extent.branch).map(pickBookmarkFields);
  return { scope, name, text, extent, ...steps, stops, shownEvent: event, privateContent: listPrivateTraceContent(text) };
}
