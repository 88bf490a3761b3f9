// Opens scenarios, configurations and trace files as runs, and saves the open run to a file.
import { refuse, type Result } from '../../base/result.ts';
import type { Micros } from '../../base/units.ts';
import { looksLikeLesson } from '../../core/scenario/looks-like.ts';
import type { Config } from '../../core/sim/config.ts';
import { engine, EngineLost } from './engine.ts';
import { leaveLesson, useChoices } from './choices.ts';
import { download } from './download.ts';
import { bringLesson } from '../../features/lessons/state/own-lessons.ts';
import { askToReplace, rememberSaved } from './replacing.ts';
import { dismissNotice, showNotice, useRunState } from './run-state.ts';

export { download, downloadFile } from './download.ts';

/** Result of opening a run. On failure, `error` is a message for the caller to display. */
export type Opened = { readonly ok: true } | { readonly ok: false; readonly error: string };

/** Traces contain only inputs and are small, so a larger file cannot be one. */
const MAX_FILE_BYTES = 64 * 1024 * 1024;

interface Opening {
  /** Whether to ask for confirmation if replacing the open run could lose work. */
  readonly ask?: boolean;
  /** Keeps the current lesson open. Opening any other run closes it. */
  readonly forLesson?: boolean;
}

async function open(what: string, request: () => Promise<unknown>, { ask = true, forLesson = false }: Opening = {}): Promise<Opened> {
  const answer = ask ? await askToReplace(what) : 'replace';
  if (answer === 'keep') return { ok: false, error: 'The run at hand was kept.' };
  if (answer === 'save-first') await save();
  dismissNotice('engine');
  try {
    await request();
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    if (!(error instanceof EngineLost)) showNotice({ id: 'open', tone: 'error', title: `${what} was not opened`, text });
    return { ok: false, error: text };
  }
  forgetOldRun();
  if (!forLesson) leaveLesson();
  return { ok: true };
}

/** Clears the selection, scroll position and notices of the previous run. */
function forgetOldRun(): void {
  useChoices.setState((c) => {
    c.selection = null;
    c.hoverCommand = '';
    c.hoverFlight = null;
    c.logFirst = null;
    c.dialog = null;
  });
  useRunState.setState((said) => ({
    notices: said.notices.filter((n) => !['open', 'forked', 'undo', 'removed', 'power-failure', 'bookmark'].includes(n.id.split(':')[0]!)),
  }));
}

/** Returns whether the page is being presented to a class. Runs then open paused. */
export const isForClass = ({ presenter, lecture } = useChoices.getState()): boolean => presenter || lecture !== 'off';

// Plays the newly opened run, unless presenting. A finished run stays at its end.
const goOn = (): Promise<null> =>
  isForClass() ? engine.request('pause') : engine.request('play', { speed: useRunState.getState().speed, mayStand: true });

/** Opens a scenario and plays it at the selected speed. It stays paused when presenting. */
export async function openScenario(title: string, text: string): Promise<Opened> {
  return open(`“${title}”`, async () => {
    await engine.request('open-scenario', { title, scenario: text });
    await goOn();
  });
}

/** Opens a scenario, seeks back to virtual time `at` and plays toward its end. */
export async function openBefore(title: string, text: string, at: Micros): Promise<Opened> {
  return open(`“${title}”`, async () => {
    await engine.request('open-scenario', { title, scenario: text });
    await engine.request('seek-time', { at });
    await goOn();
  });
}

/** Opens a built-in scenario, or a lesson's run up to a stop, and leaves it paused. */
export async function openStanding(title: string, text: string, opening?: Opening): Promise<Opened> {
  return open(
    `“${title}”`,
    async () => {
      await engine.request('open-scenario', { title, scenario: text });
      await engine.request('pause');
    },
    opening,
  );
}

/** Opens a stored run, paused where it was left. */
export const openKept = (run: string, title: string, opening?: Opening): Promise<Opened> =>
  open(`“${title}”`, () => engine.request('open-run', { run }), opening);

/** Opens a new cluster at virtual time `at` and plays it. */
export async function openConfig(title: string, config: Config, at: Micros = 0): Promise<Opened> {
  return open('The new world', async () => {
    await engine.request('open-config', { title, config, at });
    await goOn();
  });
}

type Brought = File | { readonly name: string; readonly text: string };

/**
 * Opens a trace, scenario, lesson, backup or another program's log. A trace is replayed and verified against its digests; a notice reports
 * a partial match.
 */
export async function openTraceFile(file: Brought): Promise<Opened> {
  // A link never restores a backup: following one must not change stored answers or preferences. An unreadable file is reported below.
  if (
    file instanceof Blob &&
    (await import('../../features/runs/state/backup-file.ts').then(({ isBackup }) => isBackup(file)).catch(() => false))
  ) {
    const error = await (await import('../../features/runs/state/backup.ts')).restoreBackup(file, file.name);
    return error === null ? { ok: true } : { ok: false, error };
  }
  if (file instanceof Blob && file.size > MAX_FILE_BYTES) {
    const error = `${file.name} has ${Math.round(file.size / 1024 / 1024)} MB; expected a trace of at most ${MAX_FILE_BYTES / 1024 / 1024} MB.`;
    showNotice({ id: 'open', tone: 'error', title: `${file.name} was not opened`, text: error });
    return { ok: false, error };
  }
  const read = await readText(file);
  if (read.ok && looksLikeLesson(read.value)) {
    bringLesson({ kind: 'text', name: file.name, text: read.value });
    return { ok: true };
  }
  const drawn = read.ok ? (await import('../../features/import-log/state/other-log.ts')).showOtherLog(file.name, read.value) : null;
  if (drawn !== null) return drawn;
  return open(file.name, async () => {
    if (!read.ok) throw new Error(read.error);
    const { note } = await engine.request('open-trace', { name: file.name, text: read.value });
    rememberSaved();
    if (note !== null) showNotice({ id: 'opened', tone: 'warning', title: `${file.name} was opened in part`, text: note });
  });
}

async function readText(file: Brought): Promise<Result<string>> {
  try {
    const { textFrom, textOfFile } = await import('./file-text.ts');
    return file instanceof Blob ? textOfFile(new Uint8Array(await file.arrayBuffer()), file.name) : textFrom(file.text, file.name);
  } catch (error) {
    // The file was moved or deleted, or is not readable.
    return refuse(error instanceof Error ? error.message : String(error));
  }
}

/** Migrates the open run to the current engine as a new run, keeping the original. */
export async function moveToToday(): Promise<Opened> {
  const title = useRunState.getState().run?.title ?? '';
  return open(`“${title}” by today’s engine`, async () => {
    const { says } = await engine.request('move-run');
    showNotice({
      id: 'moved',
      tone: 'info',
      title: 'The run goes by today’s engine now',
      text: `${says} As it was, it stays among My runs.`,
    });
  });
}

/** Downloads the run as a trace file. */
export async function save(): Promise<void> {
  try {
    const { name, text } = await engine.request('save');
    download(name, text);
    rememberSaved();
    showNotice({
      id: 'saved',
      tone: 'info',
      title: `Saved as ${name}`,
      text: 'The file holds what the run started from and everything that was done. Opened again, here or elsewhere, it gives the same run to the byte.',
    });
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    showNotice({ id: 'saved', tone: 'error', title: 'The run was not saved', text });
  }
}
