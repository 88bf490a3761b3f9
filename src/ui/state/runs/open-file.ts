// Opens a file that the user has chosen, dropped, pasted or linked to.
import { errorMessageOf, errorResult, MAX_TEXT_FILE_BYTES, type EventNumber, type Result } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { listFeatureHooks } from '../feature-registry.ts';
import { dismissNotice, showNotice } from '../page/notices.ts';
import { replaceRun, type OpenRunResult } from './open-run.ts';
import { type PageNotice } from '../engine/run-state.ts';
import { markRunSaved } from './unsaved-changes.ts';
import { runTransition } from '../playback/transitions.ts';
import type { NewCopy } from '../documents/copies.ts';
import type { EngineReplies } from '../../../runtime/host/protocol.ts';
import { getPermissions } from '../page/permissions.ts';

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
  /** The record of the new run, unless the file `continues`. */
  readonly copy?: NewCopy | undefined;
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
  const { continues, event, isExact, isBuiltIn } = options;
  const openNewRun = (copy = options.copy): Promise<OpenRunResult> => openAsNewRun(file.name, read, { ...options, copy });
  if (!continues || !read.ok || !getPermissions().keepsCopies) return openNewRun();
  const route = isBuiltIn ? 'built-in' : file instanceof Blob ? 'file' : 'link';
  const { openReceivedRun } = await import('../documents/run-opener.ts');
  return openReceivedRun({ name: file.name, text: read.value, route, event, isExact, openNewRun });
}

async function openAsNewRun(name: string, read: Result<string>, options: OpenFileOptions): Promise<OpenRunResult> {
  const { offersPlayback, startsLecture, event, copy } = options;
  const opened = await replaceRun(name, async () => {
    if (!read.ok) throw new Error(read.error);
    const { describeWrongKind } = await import('../../../runtime/files/file-kinds.ts');
    const wrongKind = describeWrongKind(read.value, name, ['trace', 'scenario', 'challenge']);
    if (wrongKind !== null) throw new Error(wrongKind);
    const open = async (run?: string): Promise<EngineReplies['open-trace']> =>
      startsLecture || offersPlayback
        ? (await import('../playback/play-from-start.ts')).openTraceAtLectureStart({ name, text: read.value, run })
        : engine.request('open-trace', { name, text: read.value, run });
    const { note } = await (copy === undefined ? open() : (await import('../documents/copies.ts')).storeRunWithCopy(copy, open));
    markRunSaved();
    if (note !== null) showNotice({ id: 'opened', tone: 'warning', title: `${name} was only partly opened`, text: note });
  });
  if (opened.ok && offersPlayback) await (await import('../playback/play-from-start.ts')).showOpenedRun(event);
  return opened;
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
