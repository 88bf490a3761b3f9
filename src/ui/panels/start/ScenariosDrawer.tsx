// Lists the built-in scenarios by group. Only search results and the open scenario show their descriptions, to keep the list short.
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
import { closeDrawerOnPhone } from '../../kit/layout-mode.ts';
import { ListCard, TextList } from '../../kit/Lists.tsx';
import { Status } from '../../kit/Status.tsx';
import { groupBuiltInScenarios, searchBuiltInScenarios } from './find-scenarios.ts';
import './start.css';
import { startPlayback } from '../../state/playback/playback.ts';
import { notateForOtherRun } from '../../state/page/other-run-notation.ts';

export function ScenariosDrawer() {
  const [search, setSearch] = useState('');
  const title = useRunState((s) => s.run?.title ?? '');
  const found = searchBuiltInScenarios(search);
  const isSearching = search.trim() !== '';
  const sections = isSearching && found.length > 0 ? [{ group: 'Best matches', scenarios: found }] : groupBuiltInScenarios(found);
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
              Show all scenarios
            </Button>
          }
        />
      )}
      <Status className="unseen" skipInitial>
        {pluralize(found.length, 'scenario')}
      </Status>
      {sections.map(({ group, scenarios }) => (
        <section key={group} aria-label={group}>
          <h3 className="scenarios-group">{group}</h3>
          <ul className={isSearching ? 'kit-stack-tight' : undefined}>
            {scenarios.map((scenario) => (
              <ScenarioRow key={scenario.id} scenario={scenario} current={scenario.title === title} showDescription={isSearching} />
            ))}
          </ul>
        </section>
      ))}
    </div>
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
  const { title, description } = describeBuiltInScenario(scenario);
  return (
    <ListCard
      title={title}
      description={current ? notateProse(description) : notateForOtherRun(description)}
      status={current && <span className="kit-current-badge">open</span>}
      isCompact={!current && !showDescription}
      isCurrent={current}
      onOpen={() => void open()}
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
