// Opens a file that the user has chosen, dropped, pasted or linked to.
import { errorMessageOf, errorResult, MAX_TEXT_FILE_BYTES, type EventNumber, type Result } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { listFeatureHooks } from '../feature-registry.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { replaceRun, type OpenRunResult } from './open-run.ts';
import { useRunState, type PageNotice } from '../engine/run-state.ts';
import { assignedBookmark } from '../lecture/bookmark-queries.ts';
import { standalonePageData } from '../sharing/standalone.ts';
import { useUiState } from '../ui-state.ts';
import type { RunSource } from './run-sources.ts';
import { markRunSaved } from './unsaved-changes.ts';
import { runTransition } from '../playback/transitions.ts';

type ImportedFile = File | { readonly name: string; readonly text: string };

interface OpenFileOptions {
  /** A notice offers to play the run from its start. This option or `startsLecture` opens a lecture at its first step. */
  readonly offersPlayback?: boolean;
  readonly startsLecture?: boolean;
  /** Continues the stored copy of the same content. Otherwise the file opens as a new run, which no file or link continues. */
  readonly continues?: boolean;
  /** The event that a link names. It needs `offersPlayback`. */
  readonly event?: EventNumber | null;
  /** Set for a link that opens an analysis of the run, which a changed copy would falsify. */
  readonly isExact?: boolean;
  /** A built-in assignment neither updates a stored run nor is updated by a file. */
  readonly isBuiltIn?: boolean;
}

/** A file or a link that may have a stored copy. */
export interface ReceivedFile extends Required<Pick<OpenFileOptions, 'event' | 'isExact' | 'isBuiltIn'>> {
  readonly name: string;
  readonly text: string;
  readonly openNewCopy: (source?: RunSource) => Promise<OpenRunResult>;
}

/**
 * Opens a trace, a scenario, or a file that a feature imports. A trace is replayed and verified against its digests; a notice reports
 * a partial match.
 */
export const openTraceFile = (file: ImportedFile, options: OpenFileOptions = {}): Promise<OpenRunResult> =>
  runTransition(() => readAndOpenFile(file, { offersPlayback: file instanceof Blob, continues: file instanceof Blob, ...options }));

async function readAndOpenFile(file: ImportedFile, options: OpenFileOptions): Promise<OpenRunResult> {
  dismissImportError();
  // Only a local file may restore a user data backup: following a link must not change stored answers or preferences.
  if (file instanceof Blob) {
    for (const importFile of listFeatureHooks('importFile')) {
      const result = await importFile(file);
      if (result !== null) return result;
    }
  }
  if (file instanceof Blob && file.size > MAX_TEXT_FILE_BYTES) {
    const error = `${file.name} is larger than the limit of ${MAX_TEXT_FILE_BYTES / 1e6} MB.`;
    showNotice({ id: 'open', tone: 'error', title: `${file.name} was not opened`, text: error });
    return { ok: false, error };
  }
  const read = await readText(file);
  if (read.ok) {
    for (const importText of listFeatureHooks('importText')) {
      const result = await importText(file.name, read.value);
      if (result !== null) return result;
    }
  }
  const { continues, event = null, isExact = false, isBuiltIn = false } = options;
  const openNewCopy = (source?: RunSource): Promise<OpenRunResult> => openAsNewRun(file.name, read, options, source);
  const [continueFile] = listFeatureHooks('continueFile');
  // Each embedded frame shows its own copy, and a saved web page stores nothing.
  if (!continues || !read.ok || continueFile === undefined || useUiState.getState().embed || standalonePageData !== null)
    return openNewCopy();
  return continueFile({ name: file.name, text: read.value, event, isExact, isBuiltIn, openNewCopy });
}

async function openAsNewRun(name: string, read: Result<string>, options: OpenFileOptions, source?: RunSource): Promise<OpenRunResult> {
  const { offersPlayback, startsLecture, event } = options;
  const opened = await replaceRun(name, async () => {
    if (!read.ok) throw new Error(read.error);
    const { describeWrongKind } = await import('../../../runtime/files/file-kinds.ts');
    const wrongKind = describeWrongKind(read.value, name, ['trace', 'scenario', 'challenge']);
    if (wrongKind !== null) throw new Error(wrongKind);
    const { note } =
      startsLecture || offersPlayback
        ? await (await import('../playback/play-from-start.ts')).openTraceAtLectureStart(name, read.value)
        : await engine.request('open-trace', { name, text: read.value });
    markRunSaved();
    // A part of a file is no copy of it, and the warning must appear each time.
    await recordSource(note === null ? source : undefined);
    if (note !== null) showNotice({ id: 'opened', tone: 'warning', title: `${name} was only partly opened`, text: note });
  });
  if (opened.ok && offersPlayback) await (await import('../playback/play-from-start.ts')).showOpenedRun(event);
  return opened;
}

/** An assignment always gets a record, because one without a record could be recognized as an attempt by its content. */
async function recordSource(source: RunSource | undefined): Promise<void> {
  const { run } = useRunState.getState();
  if (run?.storage.kind !== 'indexeddb' || (source === undefined && assignedBookmark(run) === undefined)) return;
  (await import('./run-sources.ts')).setRunSource(run.id, source ?? {});
}

async function readText(file: ImportedFile): Promise<Result<string>> {
  try {
    const { cleanImportedText, decodeTextFile } = await import('../../../runtime/files/file-text.ts');
    return file instanceof Blob
      ? decodeTextFile(new Uint8Array(await file.arrayBuffer()), file.name)
      : cleanImportedText(file.text, file.name);
  } catch (error) {
    // The file was moved or deleted, or is not readable.
    return errorResult(errorMessageOf(error));
  }
}

/** Each attempt ends the error of the previous one, also if it opens a dialog or a lesson instead of a run. */
export const dismissImportError = (): void => dismissNotice('open');

/** Reports dropped or pasted content that cannot be opened. */
export function showImportError(text: string, action?: PageNotice['action']): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text, action });
}
