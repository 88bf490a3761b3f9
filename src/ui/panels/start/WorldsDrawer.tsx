// Lists the built-in scenarios by group. The open scenario is marked and shows its suggested experiments.
import { Suspense, useState } from 'react';
import { Play, RotateCcw, SlidersHorizontal, Table2 } from 'lucide-react';
import { BUILT_IN_SCENARIOS, type BuiltInScenario } from '../../../core/scenario/worlds.ts';
import { openScenarioPaused, startPlayback } from '../../state/actions.ts';
import { useUiState } from '../../state/ui-state.ts';
import { useRunState } from '../../state/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { EmptyState } from '../../kit/EmptyState.tsx';
import { TextField } from '../../kit/Field.tsx';
import { closeDrawerOnPhone } from '../../kit/layout-mode.ts';
import { filterBuiltInScenarios, groupBuiltInScenarios } from './find-worlds.ts';
import { lazyComponent } from '../../kit/lazy-component.ts';
import './start.css';

const VotesDialog = lazyComponent(async () => (await import('./VotesDialog.tsx')).VotesDialog);

export function WorldsDrawer() {
  const [search, setSearch] = useState('');
  const [votesDialogOpen, setVotesDialogOpen] = useState(false);
  const title = useRunState((s) => s.run?.title ?? '');
  const found = filterBuiltInScenarios(BUILT_IN_SCENARIOS, search);
  return (
    <div className="worlds">
      <div className="worlds-head">
        <TextField
          label="Search the worlds"
          bare
          placeholder={`Search ${BUILT_IN_SCENARIOS.length} worlds`}
          value={search}
          onChange={(e) => setSearch(e.target.value)}
        />
        <Button icon={SlidersHorizontal} tooltip="A world of your own: nodes, network, disks, clients" onClick={openSettings}>
          New
        </Button>
      </div>
      <Button size="sm" variant="quiet" icon={Table2} onClick={() => setVotesDialogOpen(true)}>
        Start from a table of votes
      </Button>
      {votesDialogOpen && (
        <Suspense fallback={null}>
          <VotesDialog onClose={() => setVotesDialogOpen(false)} />
        </Suspense>
      )}
      {found.length === 0 && (
        <EmptyState
          title="No world has these words"
          text="Titles, descriptions and groups are searched."
          action={
            <Button size="sm" onClick={() => setSearch('')}>
              Show all worlds
            </Button>
          }
        />
      )}
      {groupBuiltInScenarios(found).map(({ group, worlds }) => (
        <section key={group} aria-label={group}>
          <h3 className="worlds-group">{group}</h3>
          <ul className="kit-stack">
            {worlds.map((world) => (
              <WorldCard key={world.id} world={world} current={world.title === title} />
            ))}
          </ul>
        </section>
      ))}
    </div>
  );
}

function WorldCard({ world, current }: { readonly world: BuiltInScenario; readonly current: boolean }) {
  const open = async (): Promise<void> => {
    const opened = await openScenarioPaused(world.title, world.text);
    if (opened.ok) closeDrawerOnPhone();
  };
  return (
    <li className="kit-list-card world" data-current={current || undefined}>
      <button type="button" className="kit-list-card-button world-open" aria-current={current} onClick={() => void open()}>
        <span className="kit-list-card-title">
          {world.title}
          {current && <span className="kit-current-badge">here</span>}
        </span>
        <span className="world-about">{world.about}</span>
      </button>
      {current && <WorldSuggestions world={world} onRestart={() => void open()} />}
    </li>
  );
}

function WorldSuggestions({ world, onRestart }: { readonly world: BuiltInScenario; readonly onRestart: () => void }) {
  const playing = useRunState((s) => s.playing);
  return (
    <div className="kit-stack world-tries">
      {world.tries.length > 0 && (
        <>
          <h4>To try</h4>
          <ol>
            {world.tries.map((t) => (
              <li key={t}>{t}</li>
            ))}
          </ol>
        </>
      )}
      <div className="world-acts">
        {!playing && (
          <Button size="sm" variant="primary" icon={Play} keys="play" onClick={() => void startPlayback()}>
            Play it
          </Button>
        )}
        <Button size="sm" icon={RotateCcw} onClick={onRestart}>
          Begin it again
        </Button>
      </div>
    </div>
  );
}

function openSettings(): void {
  useUiState.setState((c) => {
    c.drawer = 'cluster';
  });
}
