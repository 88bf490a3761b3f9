// Opens scenarios, configurations and trace files as runs, and saves the open run to a file.
import { create } from 'zustand';
import {
  errorMessageOf,
  errorResult,
  formatInteger,
  formatWordList,
  MAX_TEXT_FILE_BYTES,
  verbatim,
  type Micros,
  type Result,
} from '../../base/index.ts';
import { newestEngineWith } from '../../core/sim/engines.ts';
import type { WorldConfig } from '../../core/sim/types.ts';
import type { RunViewModel } from '../../runtime/host/protocol.ts';
import { downloadText } from './download.ts';
import { engine, EngineLostError } from './engine-client.ts';
import { listFeatureHooks } from './feature-registry.ts';
import { endRunScope } from './run-scope.ts';
import { showNotice, useRunState, type PageNotice } from './run-state.ts';
import { leaveLesson, useUiState } from './ui-state.ts';

export { downloadText, downloadFile } from './download.ts';

/** Result of opening a run. On failure, `error` is a message for the caller to display. */
export type OpenRunResult = { readonly ok: true } | { readonly ok: false; readonly error: string };

interface OpenRunOptions {
  /** Whether to ask for confirmation if replacing the open run could lose work. */
  readonly confirm?: boolean;
  /** Keeps the current lesson open. Opening any other run closes it. */
  readonly forLesson?: boolean;
}

async function replaceRun(
  label: string,
  request: () => Promise<unknown>,
  { confirm: ask = true, forLesson = false }: OpenRunOptions = {},
): Promise<OpenRunResult> {
  const oldNotices = useRunState.getState().notices;
  const answer = ask ? await confirmReplaceRun(label) : 'replace';
  if (answer === 'keep') return { ok: false, error: 'The current run was kept.' };
  if (answer === 'save-first') await saveRunAsFile();
  useRunState.setState(({ pendingOpens }) => ({ pendingOpens: pendingOpens + 1 }));
  try {
    await request();
  } catch (error) {
    const text = errorMessageOf(error);
    if (!(error instanceof EngineLostError)) showNotice({ id: 'open', tone: 'error', title: `${label} was not opened`, text });
    return { ok: false, error: text };
  } finally {
    useRunState.setState(({ pendingOpens }) => ({ pendingOpens: pendingOpens - 1 }));
  }
  endRunScope(oldNotices);
  if (!forLesson) leaveLesson();
  return { ok: true };
}

/** Returns whether the page is being presented to a class. Runs then open paused. */
export const isPresentingToClass = ({ presenter, lecture } = useUiState.getState()): boolean => presenter || lecture !== 'off';

/** The guided view waits for the user to press Next. */
export const startsPaused = (ui = useUiState.getState()): boolean => isPresentingToClass(ui) || ui.view === 'guided' || ui.embed;

// Plays the newly opened run, unless it starts paused. A finished run stays at its end.
const playOrPause = (paused = startsPaused()): Promise<null> =>
  paused ? engine.request('pause') : engine.request('play', { speed: useRunState.getState().speed, mayStand: true });

const openScenario = (
  title: string,
  scenario: string,
  afterOpening: () => Promise<unknown>,
  options?: OpenRunOptions,
): Promise<OpenRunResult> =>
  replaceRun(`“${verbatim(title)}”`, () => engine.request('open-scenario', { title, scenario }).then(afterOpening), options);

/** Opens a scenario and plays it at the selected speed. It stays paused when presenting and in the guided view. */
export const openAndPlayScenario = (title: string, text: string, paused?: boolean): Promise<OpenRunResult> =>
  openScenario(title, text, () => playOrPause(paused));

/** Opens a scenario, seeks back to virtual time `at` and plays toward its end. */
export const openScenarioAtTime = (title: string, text: string, at: Micros): Promise<OpenRunResult> =>
  openScenario(title, text, () => engine.request('seek-time', { at }).then(() => playOrPause()));

/** Opens a built-in scenario, or a lesson's run up to a lesson stop, and leaves it paused. */
export const openScenarioPaused = (title: string, text: string, options?: OpenRunOptions): Promise<OpenRunResult> =>
  openScenario(title, text, () => engine.request('pause'), options);

/** Opens a stored run, paused where it was left. */
export const openStoredRun = (run: string, title: string, options?: OpenRunOptions): Promise<OpenRunResult> =>
  replaceRun(`“${verbatim(title)}”`, () => engine.request('open-run', { run }), options);

/** Opens a new cluster at virtual time `at` and plays it. `version` replaces the engine of the run that `config` was taken from. */
export async function openNewCluster(
  title: string,
  config: WorldConfig,
  at: Micros = 0,
  version = newestEngineWith(config.switches),
): Promise<OpenRunResult> {
  return replaceRun('The new run', async () => {
    await engine.request('open-config', { title, config: { ...config, engine: version }, at });
    await playOrPause();
  });
}

type ImportedFile = File | { readonly name: string; readonly text: string };

/**
 * Opens a trace, a scenario, or a file that a feature imports. A trace is replayed and verified against its digests; a notice reports
 * a partial match. With `offersPlayback`, a notice offers to play the run from its start.
 */
export async function openTraceFile(file: ImportedFile, { offersPlayback = file instanceof Blob } = {}): Promise<OpenRunResult> {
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
  const opened = await replaceRun(file.name, async () => {
    if (!read.ok) throw new Error(read.error);
    const wrongKind = (await import('../../runtime/files/file-kinds.ts')).describeWrongKind(read.value, file.name, [
      'trace',
      'scenario',
      'challenge',
    ]);
    if (wrongKind !== null) throw new Error(wrongKind);
    const { note } = await engine.request('open-trace', { name: file.name, text: read.value });
    markRunSaved();
    if (note !== null) showNotice({ id: 'opened', tone: 'warning', title: `${file.name} was only partly opened`, text: note });
  });
  if (opened.ok && offersPlayback) (await import('./play-from-start.ts')).offerPlayFromStart();
  return opened;
}

async function readText(file: ImportedFile): Promise<Result<string>> {
  try {
    const { cleanImportedText, decodeTextFile } = await import('../../runtime/files/file-text.ts');
    return file instanceof Blob
      ? decodeTextFile(new Uint8Array(await file.arrayBuffer()), file.name)
      : cleanImportedText(file.text, file.name);
  } catch (error) {
    // The file was moved or deleted, or is not readable.
    return errorResult(errorMessageOf(error));
  }
}

/** Migrates the open run to the current engine as a new run, keeping the original. */
export async function migrateToCurrentEngine(): Promise<OpenRunResult> {
  const title = useRunState.getState().run?.title ?? '';
  return replaceRun(`“${verbatim(title)}” on the current engine`, async () => {
    const { says } = await engine.request('move-run');
    showNotice({
      id: 'moved',
      title: 'The run now uses the current engine',
      text: `${says} The original stays in My runs.`,
    });
  });
}

export async function saveRunAsFile(): Promise<void> {
  try {
    const { name, text } = await engine.request('save');
    downloadText(name, text);
    markRunSaved();
    showNotice({
      id: 'saved',
      title: `Saved as ${name}`,
      text: 'The file contains the run’s settings and all your actions. Opening it on any device reproduces exactly the same run.',
    });
  } catch (error) {
    showNotice({ id: 'saved', tone: 'error', title: 'The run was not saved', text: errorMessageOf(error) });
  }
}

type ReplaceRunChoice = 'keep' | 'save-first' | 'replace';

interface ReplacePromptState {
  /** Pending confirmation, or null. `what` names the replacement, and `loses` describes the unsaved changes. */
  readonly question: { readonly what: string; readonly loses: string; readonly answer: (a: ReplaceRunChoice) => void } | null;
  /** Fingerprint of the run when it was last saved to a file. */
  readonly saved: string;
}

export const useReplaceRunPrompt = create<ReplacePromptState>()(() => ({ question: null, saved: '' }));

/** Fingerprint of a run's user content. Excludes playback progress, which is reproducible. */
const contentFingerprint = ({ session, acts, branches, title, author, notes, bookmarks }: RunViewModel): string =>
  JSON.stringify([session, acts, branches.map((b) => [b.id, b.name]), title, author, notes, bookmarks]);

export function markRunSaved(): void {
  const { run } = useRunState.getState();
  if (run !== null) useReplaceRunPrompt.setState({ saved: contentFingerprint(run) });
}

/** Describes the user's unsaved changes, or returns '' if there are none. A run that was only played is reproducible and has none. */
export function describeUnsavedChanges(run: RunViewModel | null, saved: string): string {
  if (run === null || run.readOnly || contentFingerprint(run) === saved) return '';
  const hasAnnotations = run.author !== '' || run.notes !== '' || run.bookmarks.length > 0;
  if (run.acts === 0 && run.branches.length < 2 && !hasAnnotations) return '';
  const parts = [`${formatInteger(run.tipEvent)} events`];
  if (run.acts > 0) parts.push('your actions');
  if (hasAnnotations) parts.push('your notes and bookmarks');
  if (run.branches.length > 1) parts.push(`${run.branches.length} branches`);
  return formatWordList(parts);
}

/** Resolves with the user's answer, or immediately with 'replace' if nothing would be lost. */
function confirmReplaceRun(what: string): Promise<ReplaceRunChoice> {
  const { run } = useRunState.getState();
  const loses = run?.storage.kind === 'indexeddb' ? '' : describeUnsavedChanges(run, useReplaceRunPrompt.getState().saved);
  if (loses === '') return Promise.resolve('replace');
  return new Promise((resolve) => {
    const answer = (a: ReplaceRunChoice): void => {
      useReplaceRunPrompt.setState({ question: null });
      resolve(a);
    };
    useReplaceRunPrompt.setState({ question: { what, loses, answer } });
  });
}

export const EXPECTED_INPUT_HINT =
  'Synod can open a saved run (.synod.json), a scenario, a lesson, a table of logs (CSV or .xlsx), or a link to a run.';

/** Reports dropped or pasted content that cannot be opened. */
export function showImportError(text: string, action?: PageNotice['action']): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text, action });
}
