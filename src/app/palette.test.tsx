// @vitest-environment happy-dom
// @module-tag slow
// Tests the command palette with every feature registered.
import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react';
import { afterEach, describe, expect, it, onTestFinished } from 'vitest';
import { setCurrentNotation } from '../base/index.ts';
import { COURSE_NOTATION } from '../base/notation/testing.ts';
import { COURSE_QUESTIONS, findLessonsForQuestion, getBuiltInLesson, listBuiltInLessons } from '../addons/classroom/lessons/model/index.ts';
import { searchPalette } from './palette/search-palette.ts';
import { loadCommandPalette } from './palette/CommandPalette.tsx';
import { listPaletteEntries } from './palette/palette-entries.ts';
import { featureRegistry } from '../ui/state/feature-registry.ts';
import { endRunScope } from '../ui/state/runs/run-scope.ts';
import { useUiState } from '../ui/state/ui-state.ts';
import './features.ts';
import { installShortcuts } from './keyboard.ts';
import { Dialogs } from './shell/Dialogs.tsx';
import { Drawer } from '../ui/panels/drawer/Drawer.tsx';

const ENTRIES = listPaletteEntries();
const LOADING = { timeout: 20_000 };

const findFirst = (count: number, query: string): readonly string[] =>
  searchPalette(ENTRIES, query)
    .results.slice(0, count)
    .map(({ entry }) => `${entry.kind} ${entry.id}`);

describe('the palette’s entries', () => {
  it.each([
    ['failover', 'Glossary glossary/failover'],
    ['failover', 'Command failover'],
    ['fsync', 'Glossary glossary/fsync'],
    ['IndexedDB', 'Command records'],
    ['WAL', 'Command records'],
    ['write-ahead log', 'Command records'],
    ['fsync latency', 'Setting syncMicros'],
    ['snapshot', 'Scenario slow-follower'],
    ['install', 'Scenario slow-follower'],
    ['split brain', 'Scenario split-brain'],
    ['livelock', 'Scenario livelock'],
    ['linearizability', 'Scenario deposed-leader-read'],
    ['linearizability', 'Command invariants'],
    ['reconfiguration', 'Scenario membership-pause'],
    ['compaction', 'Scenario slow-follower'],
    ['dueling', 'Scenario livelock'],
    ['epoch', 'Glossary glossary/epoch'],
    ['epoch', 'Glossary glossary/ballot-paxos'],
    ['noop', 'Glossary glossary/no-op-paxos'],
    ['prevote', 'Setting preVote'],
    ['fuzz', 'Command search'],
    ['dark mode', 'Command theme'],
    ['teaching', 'Guide teaching/teaching-with-synod'],
    ['start over', 'Command start'],
    ['reset', 'Command start'],
    ['7 nodes', 'Setting nodes'],
    ['trace', 'Command save'],
    ['export trace', 'Command save'],
    ['export a trace', 'Command save'],
    ['download', 'Command save'],
    ['download slides', 'Command exportSlides'],
    ['export', 'Command export'],
    ['export web page', 'Command exportPage'],
    ['open trace', 'Command open'],
    ['perfetto', 'Command export'],
    ['phantom', 'Lesson phantom'],
    ['scalability', 'Lesson phase-one'],
  ])('for “%s” have %s among the first five', (query, expected) => {
    expect(findFirst(5, query)).toContain(expected);
  });

  it.each([
    ['skip Phase 1', 'Scenario phase-1-once'],
    ['async', 'Command durabilityTable'],
    ['battery', 'Command durabilityTable'],
    ['lying disk', 'Command durabilityTable'],
    ['disk lies', 'Command durabilityTable'],
  ])('for “%s” begin with %s', (query, expected) => {
    expect(findFirst(1, query)).toEqual([expected]);
  });

  it.each([
    ['no-op', 'gap-no-op'],
    ['hole', 'gap-no-op'],
    ['split brain', 'two-leaders'],
    ['snapshot', 'log-truncation'],
    ['WAL', 'recovery-replay'],
    ['group commit', 'fsync-bottleneck'],
    ['reconfiguration', 'membership-pause'],
    ['stale read', 'stale-follower-read'],
    ['dueling leaders', 'leader-churn'],
  ])('for “%s” have the idea %s first, except for the definition or the setting of that name', (query, id) => {
    expect(findFirst(5, query).find((entry) => !/^(Glossary|Setting)/.test(entry))).toBe(`Scenario ${id}`);
  });

  it.each(['what is a ballot', 'why no-op'])('for “%s” begin with a definition', (query) => {
    expect(findFirst(1, query)[0]).toMatch(/^Glossary/);
  });

  it.each([
    ['paxos vs raft', 'side-by-side'],
    ['multi-paxos vs raft', 'relatives'],
    ['persistent state', 'persist-first'],
    ['pending requests', 'leader-dies'],
    ['phantom write', 'phantom'],
    ['stale checkpoint', 'stale-checkpoint'],
    ['sync bottleneck', 'sync-bottleneck'],
    ['Which problem of plain Paxos is fixed by Multi-Paxos?', 'phase-one'],
    ['Explain the optimisation of Phase 1', 'phase-one'],
    ['The leader dies half-way through replication. What now?', 'leader-dies'],
    ['Why is it important that the leader is stable?', 'stability'],
    ['What is the purpose of checkpointing?', 'checkpoints'],
    ['Remedies for a disk bottleneck', 'sync-bottleneck'],
    ['How are changes of membership handled?', 'membership'],
    ['Why is there no concurrency control?', 'race'],
    ['Compare Raft with Multi-Paxos', 'relatives'],
    ['What has to be persisted, and when?', 'persist-first'],
    ['How do Spanner and Chubby extend it?', 'relatives'],
    ['Basic Paxos versus Multi-Paxos', 'phase-one'],
    ['How are truncation and gaps related?', 'checkpoints'],
    ['A follower crashed and restarts', 'recovery'],
    ['Why would a client have to retry?', 'retries'],
    ['How does stability affect throughput?', 'stability'],
    ['Blocking or background snapshots?', 'checkpoints'],
    ['Why have a stable leader at all?', 'stability'],
    ['Where do pending requests go when the leader dies?', 'leader-dies'],
    ['Gains and risks of epoch batching', 'batching'],
    ['diffrence between acepted and chosen', 'one-value'],
    ['leader elec', 'elections'],
    ['cluster size', 'phase-one'],
  ])('for “%s” have the lesson %s among the first three', (query, id) => {
    expect(findFirst(3, query)).toContain(`Lesson ${id}`);
  });

  it.each([
    ['epoch', 'batching', 'epochs'],
    ['what is an epoch', 'batching', 'epochs'],
    ['background sync', 'sync-bottleneck', 'background'],
    ['do more nodes make it faster', 'phase-one', 'larger'],
    ['cluster size', 'phase-one', 'larger'],
  ])('for “%s” have the lesson %s at its step %s among the first five', (query, id, stopId) => {
    const step = getBuiltInLesson(id).stops.findIndex((stop) => stop.id === stopId) + 1;
    const results = searchPalette(ENTRIES, query).results.slice(0, 5);
    expect(results.find(({ entry }) => entry.kind === 'Lesson' && entry.id === id)?.location).toContain(`Step ${step}:`);
  });

  it.each(COURSE_QUESTIONS)('for $ask have a lesson that teaches it among the first two', (question) => {
    const lessons = findLessonsForQuestion(question, listBuiltInLessons()).map(({ id }) => `Lesson ${id}`);
    expect(findFirst(2, question.ask).filter((found) => lessons.includes(found))).not.toEqual([]);
  });

  it('for a command’s title begin with that command', () => {
    for (const { id, title } of ENTRIES.filter(({ kind }) => kind === 'Command')) expect(findFirst(1, title)).toEqual([`Command ${id}`]);
    expect(findFirst(1, 'crash the l')).toEqual(['Command crashLeader']);
  });

  it.each([
    ['Network', 'network'],
    ['Break a rule', 'breakRule'],
    ['Present on two screens', 'lecture'],
    ['Present on this screen', 'lectureOnOneScreen'],
    ['Make an assignment', 'makeAssignment'],
    ['Grade submissions', 'grade'],
    ['Exams and handouts', 'handouts'],
    ['Continue learning', 'continuePath'],
  ])('for “%s”, which no header menu lists, begin with its command', (query, id) => {
    expect(findFirst(1, query)).toEqual([`Command ${id}`]);
  });

  it.each(['asdf qwer', 'best pizza in town', 'how do I bake a cake?', '?!'])('do not match “%s”', (query) => {
    expect(findFirst(1, query)).toEqual([]);
  });

  it('are unique, and reach every drawer', () => {
    expect(new Set(ENTRIES.map(({ kind, id }) => `${kind} ${id}`)).size).toBe(ENTRIES.length);
    const drawers = ENTRIES.map(({ command }) => command && featureRegistry.commands.get(command)?.drawer);
    expect(drawers).toEqual(expect.arrayContaining([...featureRegistry.drawers.keys()]));
  });
});

describe('the palette', { timeout: 60_000 }, () => {
  afterEach(() => {
    cleanup();
    useUiState.setState({ dialog: null, drawer: null });
  });

  async function searchFor(query: string): Promise<HTMLElement> {
    render(
      <>
        <input aria-label="Another field" />
        <Drawer />
        <Dialogs />
      </>,
    );
    const uninstall = installShortcuts();
    const origin = screen.getByLabelText('Another field');
    origin.focus();
    fireEvent.keyDown(origin, { key: 'k', metaKey: true });
    uninstall();
    const field = await screen.findByRole('combobox', {}, LOADING);
    fireEvent.change(field, { target: { value: query } });
    await waitFor(() => expect(screen.queryByText('Searching…')).toBeNull(), LOADING);
    return field;
  }

  it('runs the best match if Enter is pressed before the index is complete', async () => {
    const Palette = await loadCommandPalette();
    const { unmount } = render(<Palette />);
    const field = screen.getByRole('combobox');
    fireEvent.change(field, { target: { value: 'My runs' } });
    expect([screen.queryByRole('option'), screen.queryByText('No results')]).toEqual([null, null]);
    fireEvent.keyDown(field, { key: 'Enter' });
    unmount();
    await waitFor(() => expect(useUiState.getState().drawer).toBe('runs'));
  });

  it('moves the active option with the arrow keys, and wraps around', async () => {
    const field = await searchFor('livelock');
    const ids = screen.getAllByRole('option').map(({ id }) => id);
    const activeAfter = (key: string): string | null => {
      fireEvent.keyDown(field, { key });
      return field.getAttribute('aria-activedescendant');
    };
    expect(['ArrowDown', 'ArrowUp', 'ArrowUp', 'PageDown'].map(activeAfter)).toEqual([ids[1], ids[0], ids.at(-1), ids.at(-1)]);
  });

  it('shows an empty state, ignores Enter there, and restores focus on Escape', async () => {
    const field = await searchFor('zebra');
    fireEvent.keyDown(field, { key: 'Enter' });
    expect([screen.getByText('No results').isConnected, field.getAttribute('aria-expanded')]).toEqual([true, 'false']);
    fireEvent.keyDown(field, { key: 'Escape' });
    await waitFor(() => expect(document.activeElement).toBe(screen.getByLabelText('Another field')));
  });

  it('shows the matching step and sentence of a lesson, and names a word that it did not find', async () => {
    await searchFor('fencing token zebra');
    const [first] = screen.getAllByRole('option');
    expect(first!.textContent).toMatch(/Step 7: Chubby adds locks.*also known as a fencing token/);
    expect(first!.querySelector('mark')!.textContent).toBe('fencing');
    expect(screen.getByRole('dialog').textContent).toContain('Not found: zebra');
  });

  it('keeps the wording of built-in lessons in another notation', async () => {
    const lesson = ENTRIES.find(({ kind, description = '' }) => kind === 'Lesson' && /ballot|vote/.test(description))!;
    setCurrentNotation(COURSE_NOTATION);
    onTestFinished(() => setCurrentNotation({}));
    await searchFor(lesson.title);
    const texts = screen.getAllByRole('option').map(({ textContent }) => textContent);
    expect(texts).toContain(`${lesson.title}Lesson${lesson.description}`);
  });

  it('stays open when a run finishes opening', async () => {
    await searchFor('lease');
    endRunScope([]);
    expect(useUiState.getState().dialog).toBe('palette');
  });

  it('does not run an unavailable command', async () => {
    fireEvent.keyDown(await searchFor('undo the last'), { key: 'Enter' });
    expect(screen.getByRole('option', { selected: true }).getAttribute('aria-disabled')).toBe('true');
  });

  it('opens a glossary term in the user guide', async () => {
    fireEvent.keyDown(await searchFor('split brain'), { key: 'Enter' });
    const heading = await screen.findByRole('heading', { name: 'split brain' }, LOADING);
    await waitFor(() => expect(document.activeElement).toBe(heading));
  });
});
