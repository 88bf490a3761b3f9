// Handles dropped and pasted content. Opens a run, a lesson or a link to either, reports unusable input, and ignores unrelated text. Loaded
// on demand.
import { looksLikeLesson, looksLikeScenario } from '../core/scenario/looks-like.ts';
import { cleanText } from '../core/scenario/clean-text.ts';
import { looksLikeOtherLog } from '../core/trace/other-log.ts';
import { asksMeasurement } from '../features/compare/state/asks-measurement.ts';
import { useChoices } from '../ui/state/choices.ts';
import { openTraceFile } from '../ui/state/files.ts';
import { lessonInAddress, openLessonLink, openLink, type LessonInLink } from '../ui/state/link.ts';
import { useAsking } from '../ui/state/replacing.ts';
import { showNotice } from '../ui/state/run-state.ts';

/** Contents of a drop or paste, captured during the event because the browser revokes access afterward. */
export interface Brought {
  readonly files: readonly File[];
  readonly folders: readonly FileSystemDirectoryEntry[];
  readonly text: string;
}

export type Meant =
  | { readonly kind: 'link'; readonly packed: string; readonly event: number | null }
  | { readonly kind: 'lesson-link'; readonly lesson: LessonInLink }
  /** Also covers scenarios, lessons and logs from other programs, which all open through the same path. */
  | { readonly kind: 'trace'; readonly text: string }
  | { readonly kind: 'refused'; readonly why: string }
  | { readonly kind: 'nothing' };

const EXPECTED =
  'Expected was one run that Synod saved (a file ending .synod.json), a scenario’s or a lesson’s file, the text of one, or a link to a run.';

/** Handles files that were dropped, or pasted from a file manager. */
export async function takeDropped({ files, folders }: Omit<Brought, 'text'>): Promise<void> {
  const [folder] = folders;
  const [file] = files;
  if (busy()) return;
  const many = folder !== undefined || files.length > 1 || /\.zip$/i.test(file?.name ?? '');
  if (many || useChoices.getState().dialog === 'grades') return takeMany(files, folders);
  if (file === undefined) refuse(`Nothing that can be read was brought. ${EXPECTED}`);
  else await openTraceFile(file);
}

/** A larger drop takes seconds to read, so the grading dialog opens at once and shows that it is reading. */
const LARGE_DROP_BYTES = 30_000_000;

/** Grades multiple files as submissions. If they do not look like submissions, shows an error with an option to grade them anyway. */
async function takeMany(files: readonly File[], folders: readonly FileSystemDirectoryEntry[]): Promise<void> {
  const { filesOf, holdHandIns, readFiles } = await import('../features/homework/submissions/dropped.ts');
  const { addHandIns, takeHandIns } = await import('../features/homework/state/grading.ts');
  const all = await filesOf(files, folders);
  const isLarge = all.reduce((bytes, { size }) => bytes + size, 0) > LARGE_DROP_BYTES;
  if (isLarge || useChoices.getState().dialog === 'grades') return takeHandIns(all);
  const read = await readFiles(all);
  if (holdHandIns(read)) return addHandIns(read);
  const [folder] = folders;
  const what =
    folder !== undefined
      ? `“${folder.name}” is a folder.`
      : all.length > 1
        ? `${all.length} files were brought at once, and one run is open at a time.`
        : `${all[0]?.name ?? 'What was brought'} is an archive without hand-ins.`;
  const action = all.length === 0 ? undefined : { label: 'Grade them as hand-ins', run: () => void addHandIns(read) };
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text: `${what} ${EXPECTED}`, action });
}

export async function takePasted(brought: Brought): Promise<void> {
  if (brought.files.length + brought.folders.length > 0) return takeDropped(brought);
  const meant = whatIsMeant(brought.text);
  if (busy()) return;
  if (meant.kind === 'link' && !(await openLink(meant.packed, meant.event)).ok) return;
  const address = brought.text.trim();
  if (!/\s/.test(address) && asksMeasurement(address))
    (await import('../features/compare/state/measurement-links.ts')).followMeasurementLink(address);
  else if (meant.kind === 'lesson-link') await openLessonLink(meant.lesson);
  else if (meant.kind === 'trace') await openTraceFile({ name: 'The pasted text', text: meant.text });
  else if (meant.kind === 'refused') refuse(meant.why);
}

/** Classifies text by its syntax only. The content is validated when it is opened. */
export function whatIsMeant(text: string): Meant {
  const trimmed = text.trim();
  const link = /[#&]trace=([^&#\s]*)(?:&event=(\d{1,12})\b)?/.exec(unbroken(trimmed));
  if (link !== null) return { kind: 'link', packed: link[1]!, event: link[2] === undefined ? null : Number(link[2]) };
  const lesson = lessonInAddress(unbroken(trimmed));
  if (lesson !== null) return { kind: 'lesson-link', lesson };
  if (looksLikeLesson(trimmed) || looksLikeOtherLog(trimmed)) return { kind: 'trace', text: trimmed };
  const plain = cleanText(trimmed).trim();
  if (plain.startsWith('{') || looksLikeScenario(plain)) return { kind: 'trace', text: plain };
  if (/^(https?:\/\/|file:\/\/)?\S*#\S*\bevent=\d+\S*$/.test(trimmed))
    return {
      kind: 'refused',
      why: `The address names a moment of a run and does not carry the run. ${EXPECTED} “Copy a link to this run” makes such a link.`,
    };
  if (/\.synod(\.json)?$/.test(trimmed) && trimmed.length < 300)
    return {
      kind: 'refused',
      why: `“${trimmed}” is the name of a file; the page cannot read it by its name. Drop the file itself, or open it. ${EXPECTED}`,
    };
  return { kind: 'nothing' };
}

// Rejoins a long URL that an email client wrapped across lines.
const unbroken = (text: string): string => (/^(https?|file):\/\/[^ \t]*$/.test(text) ? text.replace(/\s+/g, '') : text);

// Imports are ignored while a confirmation dialog is open, so that its subject cannot change.
const busy = (): boolean => useAsking.getState().question !== null;

function refuse(text: string): void {
  showNotice({ id: 'open', tone: 'error', title: 'Nothing was opened', text });
}
