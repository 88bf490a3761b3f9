// The command palette dialog: a combobox whose listbox shows the best matches. Focus stays in the text field.
import { useEffect, useId, useMemo, useRef, useState, type KeyboardEvent, type ReactNode } from 'react';
import { Search, X } from 'lucide-react';
import { Dialog as Radix } from 'radix-ui';
import { pluralize } from '../../base/index.ts';
import { announcedCourse } from '../../addons/classroom/learn/state/announced-course.ts';
import { loadCourse, useCourse } from '../../addons/classroom/learn/state/course.ts';
import { MAX_QUERY_LENGTH } from '../../core/text-search/parse-query.ts';
import { highlightMatches } from '../../core/text-search/snippet.ts';
import { ToolButton } from '../../ui/kit/Button.tsx';
import { EmptyState } from '../../ui/kit/EmptyState.tsx';
import { captureFocusChain, restoreFocus } from '../../ui/kit/focus.ts';
import { KeyHint } from '../../ui/kit/KeyHint.tsx';
import { Status } from '../../ui/kit/Status.tsx';
import { closeDialog } from '../../ui/state/ui-state.ts';
import { listPaletteEntries, type PaletteEntry } from './palette-entries.ts';
import { searchPalette, startIndexing, type PaletteResult, type PaletteResults } from './search-palette.ts';
import { hideTooltip } from '../../ui/kit/Tooltip.tsx';
import { notateForOtherRun } from '../../ui/state/page/other-run-notation.ts';
import { loadBuiltInLessons } from '../../addons/classroom/lessons/state/load-built-in-lessons.ts';
import '../../ui/kit/dialog.css';
import './palette.css';

const PAGE_SIZE = 6;
const MOVE_BY_KEY: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1, PageDown: PAGE_SIZE, PageUp: -PAGE_SIZE };

export const loadCommandPalette = (): Promise<typeof CommandPalette> => loadBuiltInLessons().then(() => CommandPalette);

function CommandPalette(): ReactNode {
  useEffect(hideTooltip, []);
  const [returnFocus] = useState(() => captureFocusChain(document.body));
  const chosen = useRef<PaletteResult | null>(null);
  const choose = (result: PaletteResult): void => {
    if (result.entry.disabled === true) return;
    chosen.current = result;
    closeDialog();
  };
  // The entry runs after focus has been restored, so that it can move focus to a drawer or to another dialog.
  const finish = (event: Event): void => {
    event.preventDefault();
    restoreFocus(returnFocus);
    chosen.current?.run();
  };
  return (
    <Radix.Root open onOpenChange={closeDialog}>
      <Radix.Portal>
        <Radix.Overlay className="kit-scrim" data-watchable />
        <Radix.Content className="kit-dialog palette" data-watchable="demonstration" aria-describedby={undefined} onCloseAutoFocus={finish}>
          <Radix.Title className="unseen">Command palette</Radix.Title>
          <PaletteSearch onChoose={choose} />
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}

function PaletteSearch({ onChoose }: { readonly onChoose: (result: PaletteResult) => void }): ReactNode {
  const listId = useId();
  const course = useCourse((state) => state.course);
  useEffect(() => void (announcedCourse !== null && course === null && loadCourse()), [course]);
  const entries = useMemo(() => listPaletteEntries(course), [course]);
  const [isIndexed, setIndexed] = useState(false);
  useEffect(() => startIndexing(entries, () => setIndexed(true)), [entries]);
  const [{ query, activeIndex }, setSearch] = useState({ query: '', activeIndex: 0 });
  const isWaiting = !isIndexed && query !== '';
  const matches = useMemo(() => (isWaiting ? null : searchPalette(entries, query)), [entries, query, isWaiting]);
  const results = matches?.results ?? [];
  const active = results[activeIndex];
  const optionIdOf = ({ entry }: PaletteResult): string => `${listId}-${entry.kind}-${entry.id}`;
  const activeId = active === undefined ? '' : optionIdOf(active);
  useEffect(() => {
    document.getElementById(activeId)?.scrollIntoView({ block: 'nearest' });
  }, [activeId, query]);
  // Enter and the arrow keys need the results at once. If the index is incomplete, `searchPalette` completes it.
  const findResults = (): readonly PaletteResult[] => (matches ?? searchPalette(entries, query)).results;
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.nativeEvent.isComposing) return;
    const move = MOVE_BY_KEY[event.key];
    if (move !== undefined) setSearch({ query, activeIndex: moveIndex(activeIndex, move, findResults().length) });
    else if (event.key === 'Enter' && activeIndex < findResults().length) onChoose(findResults()[activeIndex]!);
    else if (event.key === 'k' && (event.ctrlKey || event.metaKey)) closeDialog();
    else return;
    event.preventDefault();
  };
  return (
    <>
      <div className="palette-search">
        <Search className="kit-icon" aria-hidden />
        <input
          role="combobox"
          aria-label="Search commands, settings, scenarios, lessons and help"
          aria-autocomplete="list"
          aria-expanded={active !== undefined}
          aria-controls={listId}
          aria-activedescendant={active && activeId}
          data-key-target="palette"
          placeholder="Ask a question, or find a command"
          maxLength={MAX_QUERY_LENGTH}
          autoComplete="off"
          autoCapitalize="none"
          spellCheck={false}
          enterKeyHint="go"
          value={query}
          onChange={(event) => setSearch({ query: event.target.value, activeIndex: 0 })}
          onKeyDown={onKeyDown}
        />
        <ToolButton icon={X} label="Close" onClick={closeDialog} />
      </div>
      <ul id={listId} role="listbox" aria-label="Results" className="palette-results" tabIndex={-1} hidden={active === undefined}>
        {results.map((result, index) => (
          <li
            key={optionIdOf(result)}
            id={optionIdOf(result)}
            role="option"
            data-kind={result.entry.kind}
            aria-selected={result === active}
            aria-disabled={result.entry.disabled}
            onMouseDown={(event) => event.preventDefault()}
            onMouseMove={() => result !== active && setSearch({ query, activeIndex: index })}
            onClick={() => onChoose(result)}
          >
            <ResultSummary result={result} />
          </li>
        ))}
      </ul>
      {matches?.matchCount === 0 && (
        <EmptyState title="No results" text="Try other words, or a question such as “What happens if the leader crashes?”" />
      )}
      <footer className="palette-footer">
        <Status skipInitial>{matches === null ? 'Searching…' : describeResults(matches)}</Status>
        <span className="palette-keys">↑ ↓ to select · Enter to open · Esc to close</span>
      </footer>
    </>
  );
}

function ResultSummary({ result: { entry, location, snippet, stemScores } }: { readonly result: PaletteResult }): ReactNode {
  const { title, kind, command, disabled } = entry;
  const display = (text: string): string => toDisplayedText(entry, text);
  const highlight = (source: string): ReactNode =>
    highlightMatches(source, stemScores).map(({ text, isMatch }, i) => (isMatch ? <mark key={i}>{display(text)}</mark> : display(text)));
  return (
    <>
      <span className="palette-title">{display(title)}</span>
      <span className="palette-kind">
        {command !== undefined && <KeyHint shortcut={command} />}
        <span>{disabled === true ? 'Unavailable' : kind}</span>
      </span>
      {location !== undefined && <span className="palette-location">{highlight(location)}</span>}
      {snippet !== '' && snippet !== title && <span className="palette-description">{highlight(snippet)}</span>}
    </>
  );
}

/** Only the prose of built-in scenarios and assignments is converted. Lessons, the guide and a user's texts keep their own names. */
function toDisplayedText({ kind, isAuthored = false }: PaletteEntry, text: string): string {
  const isBuiltInRun = !isAuthored && (kind === 'Scenario' || kind === 'Assignment');
  return isBuiltInRun ? notateForOtherRun(text) : text;
}

function describeResults({ results, matchCount, unknownWords }: PaletteResults): string {
  const count = matchCount > results.length ? `First ${results.length} of ${matchCount} results` : pluralize(matchCount, 'result');
  if (matchCount === 0 || unknownWords.length === 0) return count;
  return `${count}. Not found: ${unknownWords.join(', ')}`;
}

/** Arrow keys wrap around. Page keys stop at the ends of the list. */
function moveIndex(index: number, move: number, count: number): number {
  if (count === 0) return 0;
  return Math.abs(move) === 1 ? (index + move + count) % count : Math.min(count - 1, Math.max(0, index + move));
}
