// Lists the stories and the ideas, and folds the list of all scenarios. Only search results and the open scenario's card show descriptions.
import { useState, type ReactNode } from 'react';
import { Play, RotateCcw, Table2 } from 'lucide-react';
import { notateProse, pluralize } from '../../../base/index.ts';
import { LISTED_SCENARIOS, describeBuiltInScenario, type BuiltInScenario } from '../../../core/scenario/built-in-scenarios.ts';
import { MAX_QUERY_LENGTH } from '../../../core/text-search/parse-query.ts';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { openBuiltInScenario } from '../../state/runs/open-run.ts';
import { openDialog } from '../../state/ui-state.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { TextField } from '../../kit/Field.tsx';
import { closeDrawerOnPhone, useLayoutMode } from '../../kit/layout-mode.ts';
import { ListCard, TextList } from '../../kit/Lists.tsx';
import { Status } from '../../kit/Status.tsx';
import { START_ENTRIES, groupBuiltInScenarios, searchGallery, toSearchDocument, type GalleryEntry } from './find-scenarios.ts';
import './start.css';
import { runCommand } from '../../state/controls/commands.ts';
import { startPlayback } from '../../state/playback/playback.ts';
import { notateForOtherRun } from '../../state/page/other-run-notation.ts';
import { useContentItems } from '../../state/content/published-items.ts';
import { assignedBookmark } from '../../state/lecture/bookmark-queries.ts';

export function ScenariosDrawer() {
  const [search, setSearch] = useState('');
  const found = searchGallery(search);
  const isSearching = search.trim() !== '';
  return (
    <div className="scenarios">
      <div className="scenarios-head">
        <TextField
          label="Search scenarios"
          bare
          placeholder={`Search ${LISTED_SCENARIOS.length} scenarios`}
          maxLength={MAX_QUERY_LENGTH}
          value={search}
          onChange={(e) => setSearch(e.target.value)}
        />
      </div>
      <Button size="sm" variant="quiet" icon={Table2} onClick={() => openDialog('votes')}>
        Start from a table or diagram
      </Button>
      {found.length === 0 && (
        <EmptyState
          title="No matching scenarios"
          text="Try other words, or a term such as failover, fsync or snapshot."
          action={
            <Button size="sm" onClick={() => setSearch('')}>
              Clear the search
            </Button>
          }
        />
      )}
      <Status className="unseen" skipInitial>
        {pluralize(found.length, 'scenario')}
      </Status>
      {isSearching && found.length > 0 && <SearchResults entries={found} />}
      {!isSearching && (
        <>
          <StartList />
          <FoldedScenarios />
        </>
      )}
    </div>
  );
}

/** A run does not store its scenario's ID. Its title counts unless the run came from a file, a link, a course or a lesson. */
function useOpenTitle(): string {
  const id = useRunState((s) => s.run?.id ?? '');
  const isForeign = useContentItems(({ index }) => index.copy?.[id]?.document !== undefined || index.copy?.[id]?.maker === 'lesson');
  return useRunState(({ run }) => (run === null || isForeign || assignedBookmark(run) !== undefined ? '' : run.title));
}

async function openScenarioFromList(scenario: BuiltInScenario): Promise<void> {
  if ((await openBuiltInScenario(scenario)).ok) closeDrawerOnPhone();
}

const openEntry = (entry: GalleryEntry): void =>
  'command' in entry ? runCommand(entry.command) : void openScenarioFromList(entry.scenario);

function EntryGroup({
  name,
  isSpaced = false,
  children,
}: {
  readonly name: string;
  readonly isSpaced?: boolean;
  readonly children: ReactNode;
}) {
  return (
    <section aria-label={name}>
      <h3 className="scenarios-group">{name}</h3>
      <ul className={isSpaced ? 'kit-stack-tight' : undefined}>{children}</ul>
    </section>
  );
}

/** No row expands, so that all stay in view. A click on the open one starts it over. */
function StartList() {
  const openTitle = useOpenTitle();
  return (
    <EntryGroup name="Start here">
      {START_ENTRIES.map((entry) => {
        const { title, description = '' } = toSearchDocument(entry);
        return (
          <ListCard
            key={entry.id}
            title={title}
            description={notateForOtherRun(description)}
            isCompact
            isCurrent={isEntryOpen(entry, openTitle)}
            onOpen={() => openEntry(entry)}
          />
        );
      })}
    </EntryGroup>
  );
}

const isEntryOpen = (entry: GalleryEntry, openTitle: string): boolean => 'scenario' in entry && entry.scenario.title === openTitle;

function SearchResults({ entries }: { readonly entries: readonly GalleryEntry[] }) {
  return (
    <EntryGroup name="Best matches" isSpaced>
      {entries.map((entry) =>
        'scenario' in entry ? (
          <ScenarioRow key={entry.id} scenario={entry.scenario} showDescription />
        ) : (
          <ListCard
            key={entry.id}
            title={entry.label}
            description={toSearchDocument(entry).description ?? ''}
            onOpen={() => openEntry(entry)}
          />
        ),
      )}
    </EntryGroup>
  );
}

/** Starts unfolded if only this list has the open scenario. */
function FoldedScenarios() {
  const openTitle = useOpenTitle();
  const [startsOpen] = useState(
    () => LISTED_SCENARIOS.some(({ title }) => title === openTitle) && !START_ENTRIES.some((entry) => isEntryOpen(entry, openTitle)),
  );
  return (
    <details className="scenarios-more" open={startsOpen}>
      <summary>{`All ${LISTED_SCENARIOS.length} scenarios, by subject`}</summary>
      <div className="scenarios">
        {groupBuiltInScenarios(LISTED_SCENARIOS).map(({ group, scenarios }) => (
          <EntryGroup key={group} name={group}>
            {scenarios.map((scenario) => (
              <ScenarioRow key={scenario.id} scenario={scenario} />
            ))}
          </EntryGroup>
        ))}
      </div>
    </details>
  );
}

interface ScenarioRowProps {
  readonly scenario: BuiltInScenario;
  readonly showDescription?: boolean;
}

function ScenarioRow({ scenario, showDescription = false }: ScenarioRowProps) {
  const current = useOpenTitle() === scenario.title;
  const open = (): Promise<void> => openScenarioFromList(scenario);
  // On a phone, the drawer covers the open scenario, so a tap on its card closes the drawer.
  const onOpenCurrent = useLayoutMode() === 'phone' ? closeDrawerOnPhone : undefined;
  const { title, description } = describeBuiltInScenario(scenario);
  return (
    <ListCard
      title={title}
      description={current ? notateProse(description) : notateForOtherRun(description)}
      status={current && <span className="kit-current-badge">open</span>}
      isCompact={!current && !showDescription}
      isCurrent={current}
      onOpen={current ? onOpenCurrent : () => void open()}
    >
      {current && <OpenScenarioDetails scenario={scenario} onRestart={() => void open()} />}
    </ListCard>
  );
}

function OpenScenarioDetails({ scenario, onRestart }: { readonly scenario: BuiltInScenario; readonly onRestart: () => void }) {
  const playing = useRunState((s) => s.playing);
  return (
    <div className="kit-stack scenario-details">
      {scenario.suggestions.length > 0 && (
        <>
          <h4>Things to try</h4>
          <TextList as="ol" items={describeBuiltInScenario(scenario).suggestions.map((text) => notateProse(text))} />
        </>
      )}
      <div className="scenario-actions">
        {!playing && (
          <Button size="sm" variant="primary" icon={Play} keys="play" onClick={() => void startPlayback()}>
            Play the run
          </Button>
        )}
        <Button size="sm" icon={RotateCcw} onClick={onRestart}>
          Start over
        </Button>
      </div>
    </div>
  );
}
