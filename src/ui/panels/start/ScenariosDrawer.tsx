// Lists ten built-in scenarios, and folds the others. Only search results and the open scenario show their descriptions, to keep the list short.
import { useState } from 'react';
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
import {
  FEATURED_SCENARIOS,
  FEATURED_SUBJECTS,
  FOLDED_SCENARIOS,
  groupBuiltInScenarios,
  searchBuiltInScenarios,
} from './find-scenarios.ts';
import './start.css';
import { startPlayback } from '../../state/playback/playback.ts';
import { notateForOtherRun } from '../../state/page/other-run-notation.ts';

export function ScenariosDrawer() {
  const [search, setSearch] = useState('');
  const found = searchBuiltInScenarios(search);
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
      {isSearching && found.length > 0 && <ScenarioGroup name="Best matches" scenarios={found} showsDescriptions />}
      {!isSearching && (
        <>
          <ScenarioGroup name="Start here" scenarios={FEATURED_SCENARIOS} />
          <FoldedScenarios />
        </>
      )}
    </div>
  );
}

const useOpenTitle = (): string => useRunState((s) => s.run?.title ?? '');

/** Starts unfolded if it contains the open scenario. */
function FoldedScenarios() {
  const openTitle = useOpenTitle();
  const [startsOpen] = useState(() => FOLDED_SCENARIOS.some(({ title }) => title === openTitle));
  return (
    <details className="scenarios-more" open={startsOpen}>
      <summary>{`${FOLDED_SCENARIOS.length} more scenarios, by subject`}</summary>
      <div className="scenarios">
        {groupBuiltInScenarios(FOLDED_SCENARIOS).map(({ group, scenarios }) => (
          <ScenarioGroup key={group} name={group} scenarios={scenarios} />
        ))}
      </div>
    </details>
  );
}

interface ScenarioGroupProps {
  readonly name: string;
  readonly scenarios: readonly BuiltInScenario[];
  readonly showsDescriptions?: boolean;
}

function ScenarioGroup({ name, scenarios, showsDescriptions = false }: ScenarioGroupProps) {
  const openTitle = useOpenTitle();
  return (
    <section aria-label={name}>
      <h3 className="scenarios-group">{name}</h3>
      <ul className={showsDescriptions ? 'kit-stack-tight' : undefined}>
        {scenarios.map((scenario) => (
          <ScenarioRow key={scenario.id} scenario={scenario} current={scenario.title === openTitle} showDescription={showsDescriptions} />
        ))}
      </ul>
    </section>
  );
}

interface ScenarioRowProps {
  readonly scenario: BuiltInScenario;
  readonly current: boolean;
  readonly showDescription: boolean;
}

function ScenarioRow({ scenario, current, showDescription }: ScenarioRowProps) {
  const open = async (): Promise<void> => {
    const opened = await openBuiltInScenario(scenario);
    if (opened.ok) closeDrawerOnPhone();
  };
  // On a phone, the drawer covers the open scenario, so a tap on its card closes the drawer.
  const onOpenCurrent = useLayoutMode() === 'phone' ? closeDrawerOnPhone : undefined;
  const { title, description } = describeBuiltInScenario(scenario);
  return (
    <ListCard
      title={title}
      description={current ? notateProse(description) : notateForOtherRun(description)}
      status={current ? <span className="kit-current-badge">open</span> : FEATURED_SUBJECTS.get(scenario.id)}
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
