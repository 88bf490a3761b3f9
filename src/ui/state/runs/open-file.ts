// Opens a file that the user has chosen, dropped, pasted or linked to.
import { errorMessageOf, errorResult, MAX_TEXT_FILE_BYTES, verbatim, type Result } from '../../../base/index.ts';
import { engine } from '../engine/engine-client.ts';
import { listFeatureHooks } from '../feature-registry.ts';
import { showNotice } from '../page/notices.ts';
import { replaceRun, type OpenRunResult } from './open-run.ts';
import type { PageNotice } from '../engine/run-state.ts';
import { markRunSaved } from './unsaved-changes.ts';
import { runTransition } from '../playback/transitions.ts';

type ImportedFile = File | { readonly name: string; readonly text: string };

/**
 * Opens a trace, a scenario, or a file that a feature imports. A trace is replayed and verified against its digests; a notice reports
 * a partial match. With `offersPlayback`, a notice offers to play the run from its start. That option or `startsLecture` opens a
 * lecture at its first step.
 */
export const openTraceFile = (
  file: ImportedFile,
  { offersPlayback = file instanceof Blob, startsLecture = false } = {},
): Promise<OpenRunResult> => runTransition(() => readAndOpenFile(file, offersPlayback, startsLecture || offersPlayback));

async function readAndOpenFile(file: ImportedFile, offersPlayback: boolean, startsLecture: boolean): Promise<OpenRunResult> {
  // Only a local file may restore a user data backup: following a link must not change stored answers or preferences.
  if (file instanceof Blob) {
    for (const importFile of listFeatureHooks('importFile')) {
      const result = await importFile(file);
      if (result !== null) return result;
    }
  }
  if (file instanceof Blob && file.size > MAX_TEXT_FILE_BYTES) {
    const error = `${verbatim(file.name)} is larger than the limit of ${MAX_TEXT_FILE_BYTES / 1e6} MB.`;
    showNotice({ id: 'open', tone: 'error', title: `${verbatim(file.name)} was not opened`, text: error });
    return { ok: false, error };
  }
  const read = await readText(file);
  if (read.ok) {
    for (const importText of listFeatureHooks('importText')) {
      const result = await importText(file.name, read.value);
      if (result !== null) return result;
    }
  }
  const opened = await replaceRun(verbatim(file.name), async () => {
    if (!read.ok) throw new Error(read.error);
    const wrongKind = (await import('../../../runtime/files/file-kinds.ts')).describeWrongKind(read.value, verbatim(file.name), [
      'trace',
      'scenario',
      'challenge',
    ]);
    if (wrongKind !== null) throw new Error(wrongKind);
    const { note } = startsLecture
      ? await (await import('../playback/play-from-start.ts')).openTraceAtLectureStart(file.name, read.value)
      : await engine.request('open-trace', { name: file.name, text: read.value });
    markRunSaved();
    if (note !== null) showNotice({ id: 'opened', tone: 'warning', title: `${verbatim(file.name)} was only partly opened`, text: note });
  });
  if (opened.ok && offersPlayback) await (await import('../playback/play-from-start.ts')).showOpenedRun();
  return opened;
}

async function readText(file: ImportedFile): Promise<Result<string>> {
  try {
    const { cleanImportedText, decodeTextFile } = await import('../../../runtime/files/file-text.ts');
    return file instanceof Blob
      ? decodeTextFile(new Uint8Array(await file.arrayBuffer()), verbatim(file.name))
      : cleanImportedText(file.text, verbatim(file.name));
  } catch (error) {
    // The file was moved or deleted, or is not readable.
    return errorResult(errorMessageOf(error));
  }
}

/** Reports dropped or pasted content that cannot be opened. */
export function showImportError(text: string, action?: PageNotice['action']): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text, action });
}
