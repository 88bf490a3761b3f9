// Lesson editor with a live preview. Reruns the scenario up to the lesson stop at the cursor and lists errors by line.
import { useEffect, useRef, useState, memo, type KeyboardEvent, type RefObject } from 'react';
import { Download, FileCode, FileText, Link, PencilLine, Play, TriangleAlert } from 'lucide-react';
import { EmptyState } from '../../../../ui/kit/EmptyState.tsx';
import { estimateLessonMinutes } from '../model/index.ts';
import { withNeededNotationLines } from '../model/notation-line.ts';
import type { LessonParseResult } from '../model/parse-lesson.ts';
import { closeDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { useOpenDialogs } from '../../../../ui/state/page/open-dialogs.ts';
import { editUserLesson } from '../state/update-lesson.ts';
import { useUserLessons, type UserLesson } from '../../../../ui/state/content/user-lessons.ts';
import { saveAsWebPage } from '../../../../ui/state/sharing/share-actions.ts';
import { copyShareLink } from '../../../../ui/state/sharing/share.ts';
import { currentNotation, pluralize } from '../../../../base/index.ts';
import { Button } from '../../../../ui/kit/Button.tsx';
import { Status } from '../../../../ui/kit/Status.tsx';
import { useAutosave } from '../../../../ui/kit/use-autosave.ts';
import { useLayoutMode } from '../../../../ui/kit/layout-mode.ts';
import { openFilePicker } from '../../../../ui/kit/HiddenFileInput.tsx';
import { parseUserLesson } from '../state/parse-user-lesson.ts';
import { useLesson } from '../state/player.ts';
import {
  createLessonFromExample,
  isLessonStopPreviewed,
  lessonNameFromText,
  downloadLesson,
  previewLessonStop,
  toSharedLesson,
} from '../state/authoring.ts';
import type { LessonDiagnostic } from '../model/diagnostics.ts';
import formatReference from '../../../../../docs/reference/lessons.md?raw';
import './writing.css';

export function LessonEditorDrawer() {
  const id = useUiState((c) => c.writing);
  const { lessons, loaded } = useUserLessons();
  const stored = lessons.find((lesson) => lesson.id === id);
  if (!loaded) return null;
  return stored === undefined ? <EmptyEditor /> : <LessonEditor key={id} stored={stored} />;
}

function EmptyEditor() {
  return (
    <EmptyState
      icon={PencilLine}
      title="Write your own lesson"
      text="A lesson is a Markdown file with text, scenarios and questions. A live preview updates as you type."
      action={
        <>
          <Button variant="primary" onClick={() => void previewLessonStop(createLessonFromExample(), 0)}>
            Start from an example
          </Button>
          <Button onClick={openFilePicker}>Open a file</Button>
        </>
      }
    />
  );
}

/** Returns the source line of the current lesson stop if this lesson is open, so that opening the editor keeps that step. */
function currentStopLine(id: string): number {
  return useUiState.getState().lesson === id ? (parseUserLesson(id)!.stopLines[useLesson.getState().stop] ?? 1) : 1;
}

/** Debounce delay for the preview, after typing or moving the cursor to another lesson stop. */
const PREVIEW_DEBOUNCE_MS = 700;

/** Text that is not saved yet, with the stored version from which the user started typing. */
interface Draft {
  readonly base: UserLesson;
  readonly text: string;
}

function LessonEditor({ stored }: { readonly stored: UserLesson }) {
  const { id } = stored;
  const [draft, setDraft] = useState<Draft | null>(null);
  const [line, setLine] = useState(() => currentStopLine(id));
  // Without unsaved edits, the editor shows the stored text, which a dropped file or another tab may change.
  const { text } = draft ?? stored;
  const setText = (typed: string): void => setDraft((before) => ({ base: before?.base ?? stored, text: typed }));
  const field = useRef<HTMLTextAreaElement>(null);
  const saveNow = useAutosave(draft, (unsaved) => {
    if (unsaved === null) return;
    const saved = withNeededNotationLines(unsaved.text, currentNotation());
    if (saved !== unsaved.text && field.current?.value === unsaved.text) insertAddedLines(field.current, saved);
    editUserLesson(unsaved.base, lessonNameFromText(saved), saved);
    setDraft(null);
  });
  const parsed = parseUserLesson(id)!;
  const stop = Math.max(0, parsed.stopLines.filter((start) => start <= line).length - 1);
  const runResult = useLivePreview(id, parsed, stop);
  const errors = [...parsed.sharingErrors, ...parsed.errors, ...(runResult === null ? [] : [runResult])];
  const phone = useLayoutMode() === 'phone';
  return (
    <div className="writing">
      <div className="kit-actions">
        <Button size="sm" icon={Download} onClick={() => (saveNow(), void downloadLesson(id))}>
          Save as a file
        </Button>
        <Button size="sm" icon={FileCode} disabled={errors.length > 0} onClick={() => void saveAsWebPage(toSharedLesson(id, text))}>
          Save as a web page
        </Button>
        <Button size="sm" icon={Link} disabled={errors.length > 0} onClick={() => void copyShareLink(toSharedLesson(id, text))}>
          Copy a link
        </Button>
        {phone && (
          <Button size="sm" icon={Play} onClick={() => (saveNow(), void previewLessonStop(id, stop).then(closeDrawer))}>
            Preview
          </Button>
        )}
      </div>
      <LineNumberedEditor text={text} errors={errors} field={field} onChange={setText} onCursorLine={setLine} />
      <ProblemList {...parsed} errors={errors} onSelectLine={(to) => goToLine(field.current!, to)} />
      <details className="writing-help">
        <summary>
          <FileText className="kit-icon" aria-hidden />
          Lesson format reference
        </summary>
        <pre>{formatReference}</pre>
      </details>
    </div>
  );
}

/** Previews the lesson stop at the cursor and reruns its scenario when that changes. Returns any error from the run. */
function useLivePreview(id: string, parsed: LessonParseResult, stop: number): LessonDiagnostic | null {
  const [runResult, setRunResult] = useState<{ readonly of: string; readonly error: LessonDiagnostic | null }>({ of: '', error: null });
  const scenario = parsed.scenarios[stop] ?? '';
  const lines = scenario.split('\n');
  const readable = parsed.lesson !== null && !parsed.errors.some((m) => (lines[m.line - 1] ?? '') !== '' || m.line === 1);
  const phone = useLayoutMode() === 'phone';
  useEffect(() => {
    if (!readable || phone) return undefined;
    const show = (): void => {
      // Wait if the preview is still opening a run, because that run may come from an older version of the lesson text.
      const isOpening = useUiState.getState().lesson === id && useLesson.getState().phase === 'opening';
      // An open dialog may be working on the run that the preview would replace.
      if (isOpening || useOpenDialogs.getState().closers.length > 0) timer = setTimeout(show, PREVIEW_DEBOUNCE_MS);
      else if (!isLessonStopPreviewed(id, stop)) void previewLessonStop(id, stop).then((error) => setRunResult({ of: scenario, error }));
    };
    let timer = setTimeout(show, PREVIEW_DEBOUNCE_MS);
    return () => clearTimeout(timer);
  }, [id, stop, scenario, readable, phone]);
  return runResult.of === scenario ? runResult.error : null;
}

function ProblemList({ lesson, errors, warnings, onSelectLine }: LessonParseResult & { readonly onSelectLine: (line: number) => void }) {
  const items = [...errors, ...warnings.map(({ line, message }) => ({ line, message: `Warning: ${message}` }))];
  if (items.length === 0) {
    const size = lesson && `${pluralize(lesson.stops.length, 'step')}, about ${pluralize(estimateLessonMinutes(lesson), 'minute')}`;
    return <Status className="writing-status">{size && `No errors. ${size}.`}</Status>;
  }
  return (
    <section
      className="writing-problems"
      aria-label={errors.length > 0 ? 'Errors' : 'Warnings'}
      data-only-warnings={errors.length === 0 || undefined}
    >
      <Status>
        <TriangleAlert className="kit-icon" aria-hidden />
        {[errors.length > 0 && pluralize(errors.length, 'error'), warnings.length > 0 && pluralize(warnings.length, 'warning')]
          .filter(Boolean)
          .join(', ')}
      </Status>
      <ol>
        {items.map(({ line, message }, i) => (
          <li key={i}>
            <button type="button" onClick={() => onSelectLine(line)}>
              <b>Line {line}.</b> {message}
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** `text` is the field's value with more lines. Setting the whole value would move the cursor to the end. */
function insertAddedLines(field: HTMLTextAreaElement, text: string): void {
  let offset = 0;
  for (const line of text.split(/(?<=\n)/)) {
    if (!field.value.startsWith(line, offset)) field.setRangeText(line, offset, offset, 'preserve');
    offset += line.length;
  }
}

/** Selects a line and scrolls it into view. */
function goToLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, l) => sum + l.length + 1, 0);
  field.focus({ preventScroll: true });
  field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  field.parentElement?.querySelector(`[data-line="${line}"]`)?.scrollIntoView({ block: 'center' });
}

interface LineNumberedEditorProps {
  readonly text: string;
  readonly errors: readonly LessonDiagnostic[];
  readonly field: RefObject<HTMLTextAreaElement | null>;
  readonly onChange: (text: string) => void;
  readonly onCursorLine: (line: number) => void;
}

/** Textarea with line numbers and error marks. These are drawn in a copy of the text behind the field, which wraps identically. */
function LineNumberedEditor({ text, errors, field, onChange, onCursorLine }: LineNumberedEditorProps) {
  const marked = new Set(errors.map(({ line }) => line));
  // React's onSelect misses a cursor that moves without a key or the mouse.
  useEffect(() => {
    const moved = (): void => {
      if (field.current !== null && document.activeElement === field.current) onCursorLine(cursorLine(field.current));
    };
    document.addEventListener('selectionchange', moved);
    return () => document.removeEventListener('selectionchange', moved);
  }, [field, onCursorLine]);
  return (
    <div className="lined">
      <div className="lined-sheet">
        <div className="lined-lines" aria-hidden>
          {text.split('\n').map((line, i) => (
            <Line key={i} number={i + 1} text={line} bad={marked.has(i + 1)} />
          ))}
        </div>
        <textarea
          ref={field}
          aria-label="Lesson source"
          aria-invalid={errors.length > 0}
          spellCheck={false}
          value={text}
          onChange={(e) => {
            onChange(e.currentTarget.value);
            onCursorLine(cursorLine(e.currentTarget));
          }}
          onKeyDown={blurOnEscape}
        />
      </div>
    </div>
  );
}

const cursorLine = ({ value, selectionStart }: HTMLTextAreaElement): number => value.slice(0, selectionStart).split('\n').length;

/** Escape blurs the field, so that keyboard navigation can continue from there. */
function blurOnEscape(event: KeyboardEvent<HTMLTextAreaElement>): void {
  if (event.key !== 'Escape') return;
  event.stopPropagation();
  event.currentTarget.blur();
}

const Line = memo(function Line({ number, text, bad }: { readonly number: number; readonly text: string; readonly bad: boolean }) {
  return (
    <div className="lined-line" data-line={number} data-bad={bad || undefined}>
      {text === '' ? ' ' : text}
    </div>
  );
});
