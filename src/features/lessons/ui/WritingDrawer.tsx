// Lesson editor with a live preview. Reruns the scenario up to the stop at the cursor and lists errors by line.
import { useEffect, useRef, useState, type ReactNode } from 'react';
import { Download, FileText, Link, PencilLine, Play, TriangleAlert } from 'lucide-react';
import { minutesOf } from '../model/index.ts';
import type { Mistake, ReadLesson } from '../model/parse-lesson.ts';
import { closeDrawer, useChoices } from '../../../ui/state/choices.ts';
import { editOwnLesson } from '../state/lesson-edits.ts';
import { useOwnLessons, type OwnLesson } from '../state/own-lessons.ts';
import { copyLessonLink } from '../../../ui/state/share.ts';
import { plural } from '../../../base/words.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { EmptyState } from '../../../ui/kit/EmptyState.tsx';
import { Status } from '../../../ui/kit/Status.tsx';
import { useTyped } from '../../bookmarks/ui/use-typed.ts';
import { useLayoutMode } from '../../../ui/kit/layout-mode.ts';
import { chooseFile } from '../../../ui/kit/OpenFile.tsx';
import { LinedText } from './LinedText.tsx';
import { readOwn } from '../state/read-own.ts';
import { useLesson } from './player.ts';
import { beginWriting, HOW_TO_WRITE, isOpening, isShown, nameOf, saveLesson, showStop, stopAt, withLessonEngine } from './writing.ts';
import './writing.css';

export function WritingDrawer() {
  const id = useChoices((c) => c.writing);
  const { lessons, loaded } = useOwnLessons();
  const stored = lessons.find((lesson) => lesson.id === id);
  if (!loaded) return null;
  return stored === undefined ? <NothingYet /> : <Writing key={id} stored={stored} />;
}

function NothingYet() {
  return (
    <EmptyState
      icon={PencilLine}
      title="Write a lesson of your own"
      text="A lesson is a text: what to read, what the cluster does, and what to predict. It is shown beside the text while you write."
      action={
        <span className="writing-begin">
          <Button look="primary" onClick={() => void showStop(beginWriting(), 0)}>
            Begin with an example
          </Button>
          <Button onClick={chooseFile}>Open a file</Button>
        </span>
      }
    />
  );
}

/** Returns the line of the current stop if this lesson is open, so that opening the editor does not change the stop. */
function lineShown(id: string): number {
  return useChoices.getState().lesson === id ? (readOwn(id)!.stopLines[useLesson.getState().stop] ?? 1) : 1;
}

/** Debounce delay for the preview, after typing or moving the cursor to another stop. */
const SHOW_AFTER_MILLIS = 700;

/** Text that is not saved yet, with the stored version from which the user started typing. */
interface Draft {
  readonly base: OwnLesson;
  readonly text: string;
}

function Writing({ stored }: { readonly stored: OwnLesson }) {
  const { id } = stored;
  const [draft, setDraft] = useState<Draft | null>(null);
  const [line, setLine] = useState(() => lineShown(id));
  // Without a draft, the editor follows the stored text, which a dropped file or another tab may change.
  const { text } = draft ?? stored;
  const setText = (typed: string): void => setDraft((before) => ({ base: before?.base ?? stored, text: typed }));
  const keepNow = useTyped(draft, (unsaved) => {
    if (unsaved === null) return;
    editOwnLesson(unsaved.base, nameOf(unsaved.text), unsaved.text);
    setDraft(null);
  });
  const read = readOwn(id)!;
  const stop = stopAt(read, line);
  const ran = useLivePreview(id, read, stop);
  const mistakes = ran === null ? read.mistakes : [...read.mistakes, ran];
  const phone = useLayoutMode() === 'phone';
  const field = useRef<HTMLTextAreaElement>(null);
  return (
    <div className="writing">
      <div className="writing-acts">
        <Button size="sm" icon={Download} onClick={() => (keepNow(), saveLesson(id))}>
          Save as a file
        </Button>
        <Button size="sm" icon={Link} onClick={() => void copyLessonLink(withLessonEngine(id, text), () => saveLesson(id))}>
          Copy a link
        </Button>
        {phone && (
          <Button size="sm" icon={Play} onClick={() => (keepNow(), void showStop(id, stop).then(closeDrawer))}>
            Show it
          </Button>
        )}
      </div>
      <LinedText
        label="The lesson’s text"
        text={text}
        bad={mistakes.map((m) => m.line)}
        field={field}
        onChange={setText}
        onLine={setLine}
      />
      <Mistakes mistakes={mistakes} warnings={read.warnings} onGo={(to) => goToLine(field.current!, to)}>
        {read.lesson !== null && (
          <>
            No mistakes. {plural(read.lesson.stops.length, 'stop')}, about {plural(minutesOf(read.lesson), 'minute')}.
          </>
        )}
      </Mistakes>
      <details className="writing-help">
        <summary>
          <FileText className="kit-icon" aria-hidden />
          How a lesson is written
        </summary>
        <pre>{HOW_TO_WRITE}</pre>
      </details>
    </div>
  );
}

/** Previews the stop at the cursor and reruns it when its scenario changes. Returns any error from running it. */
function useLivePreview(id: string, read: ReadLesson, stop: number): Mistake | null {
  const [ran, setRan] = useState<{ readonly of: string; readonly mistake: Mistake | null }>({ of: '', mistake: null });
  const scenario = read.scenarios[stop] ?? '';
  const lines = scenario.split('\n');
  const readable = read.lesson !== null && !read.mistakes.some((m) => (lines[m.line - 1] ?? '') !== '' || m.line === 1);
  const phone = useLayoutMode() === 'phone';
  useEffect(() => {
    if (!readable || phone) return undefined;
    const show = (): void => {
      // Wait if a run is still opening, because it may be from an older text.
      if (isOpening(id)) timer = setTimeout(show, SHOW_AFTER_MILLIS);
      else if (!isShown(id, stop)) void showStop(id, stop).then((mistake) => setRan({ of: scenario, mistake }));
    };
    let timer = setTimeout(show, SHOW_AFTER_MILLIS);
    return () => clearTimeout(timer);
  }, [id, stop, scenario, readable, phone]);
  return ran.of === scenario ? ran.mistake : null;
}

interface MistakesProps {
  readonly mistakes: readonly Mistake[];
  readonly warnings: readonly Mistake[];
  readonly onGo: (line: number) => void;
  /** Shown if there are no errors or warnings. */
  readonly children: ReactNode;
}

function Mistakes({ mistakes, warnings, onGo, children }: MistakesProps) {
  const items = [...mistakes, ...warnings.map(({ line, says }) => ({ line, says: `Warning: ${says}` }))];
  if (items.length === 0) return <Status className="writing-fine">{children}</Status>;
  return (
    <section
      className="writing-mistakes"
      aria-label={mistakes.length > 0 ? 'Mistakes' : 'Warnings'}
      data-only-warnings={mistakes.length === 0 || undefined}
    >
      <Status>
        <TriangleAlert className="kit-icon" aria-hidden />
        {[mistakes.length > 0 && plural(mistakes.length, 'mistake'), warnings.length > 0 && plural(warnings.length, 'warning')]
          .filter(Boolean)
          .join(', ')}
      </Status>
      <ol>
        {items.map(({ line, says }, i) => (
          <li key={i}>
            <button type="button" onClick={() => onGo(line)}>
              <b>Line {line}.</b> {says}
            </button>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Selects a line and scrolls it into view. */
function goToLine(field: HTMLTextAreaElement, line: number): void {
  const lines = field.value.split('\n');
  const start = lines.slice(0, line - 1).reduce((sum, l) => sum + l.length + 1, 0);
  field.focus({ preventScroll: true });
  field.setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
  field.parentElement?.querySelector(`[data-line="${line}"]`)?.scrollIntoView({ block: 'center' });
}
