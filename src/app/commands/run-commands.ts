// Commands that start a new run.
import { MAX_WINDOW } from '../../core/sim/config/node-limits.ts';
import type { WorldConfig } from '../../core/sim/types.ts';
import type { Mode } from '../../core/sim/protocol/mode.ts';
import { modeOf, oneValueMode, protocolUsesSetting, termsOf } from '../../core/sim/protocol/protocol-catalog.ts';
import { isRunReady, type AppCommand } from '../../ui/state/controls/commands.ts';
import { openAndPlayScenario, openNewCluster, openScenarioPaused } from '../../ui/state/runs/open-run.ts';
import { useRunState, type RunState } from '../../ui/state/engine/run-state.ts';
import { DEFAULT_PROTOCOL, PROTOCOL_TITLES, type ProtocolName } from '../../core/sim/protocol/protocol-registry.ts';
import { runTransition } from '../../ui/state/playback/transitions.ts';
import { currentMode } from '../../ui/state/engine/run-mode.ts';

const SEED_RANGE = 100_000;

export const RUN_COMMANDS = {
  newRun: {
    label: 'New run',
    tooltip: () => currentMode().newRun.description,
    menu: { name: 'Scenarios', order: 12 },
    isEnabled: isRunReady,
    run: openNewRun,
  },
  rerun: {
    label: 'New run with these settings',
    tooltip: 'Starts an empty cluster with the same seed.',
    isEnabled: isRunReady,
    run: () => rerun((seed) => seed),
  },
  reseed: {
    label: 'New run with another seed',
    tooltip: 'Keeps the settings and changes the random choices.',
    isEnabled: isRunReady,
    run: () => rerun((seed) => (seed * 31 + 17) % SEED_RANGE),
  },
  enlargeWindow: {
    label: 'New run with a larger window',
    tooltip: 'Keeps the load and the other settings, and allows the most slots in flight.',
    keywords: 'alpha α pipeline throughput',
    requires: 'hasLog',
    isEnabled: (state) => isRunReady(state) && state.frame !== null && canEnlargeWindow(state.frame.config),
    run: () => runTransition(async () => (await import('../../ui/state/runs/enlarge-window.ts')).openClusterWithLargestWindow()),
  },
  startOver: {
    label: 'New cluster',
    tooltip: 'Starts an empty cluster with the same nodes.',
    requires: 'hasProposers',
    run: startOver,
  },
  usePaxos: protocolCommand(DEFAULT_PROTOCOL, 10),
  useRaft: protocolCommand('raft', 11),
  useOneValue: {
    label: 'Paxos for one value',
    tooltip: 'Proposers and acceptors choose a single value, in three chapters.',
    keywords: 'single-decree basic synod',
    menu: { name: 'Protocol', order: 12 },
    isChecked: (state) => currentMode(state) === oneValueMode(),
    isEnabled: isRunReady,
    run: () => runTransition(() => switchToStory(oneValueMode())),
  },
} satisfies Record<string, AppCommand>;

const canEnlargeWindow = (config: WorldConfig): boolean =>
  (['window', 'alpha'] as const).some((field) => protocolUsesSetting(config, field) && config[field] < MAX_WINDOW);

function startOver(): Promise<void> {
  return runTransition(async () => (await import('../../ui/state/runs/one-value-runs.ts')).openEmptyCluster());
}

async function switchToStory(mode: Mode): Promise<void> {
  const [{ openStory }, { switchMode }] = await Promise.all([
    import('../../ui/state/runs/open-story.ts'),
    import('../../ui/state/runs/switch-mode.ts'),
  ]);
  await switchMode(() => openStory(mode));
}

async function playBuiltInScenario(id: string): Promise<void> {
  const { title, text } = (await import('../../core/scenario/built-in-scenarios.ts')).findBuiltInScenario(id)!;
  await openAndPlayScenario(title, text, { generates: 'default' });
}

/** Only the protocol is kept. The long client timeout keeps retries out of a failover. */
async function openNewRun(): Promise<void> {
  const { newRun, config, terms } = currentMode();
  if (newRun.scenarioId !== undefined) return playBuiltInScenario(newRun.scenarioId);
  const cluster = `cluster 5 protocol=${config.protocol} clients=0 pre-vote=no client-timeout=600ms`;
  await openScenarioPaused(`New ${terms.title} run`, `${cluster}\ntimeout n1\nrun until leader n1`, { generates: 'default' });
}

async function rerun(nextSeed: (seed: number) => number): Promise<void> {
  const { run, frame } = useRunState.getState();
  if (run === null || frame === null) return;
  const config = { ...frame.config, seed: nextSeed(frame.config.seed) };
  const leavesStory = run.isStory && config.clients > 0;
  // An empty cluster must not have the title of a chapter or an example.
  await openNewCluster(modeOf(config).hasScriptedStory && !leavesStory ? run.title : termsOf(config).title, config, {
    storyId: run.isStory && !leavesStory ? run.storyId : undefined,
  });
}

const usesProtocol = ({ frame }: RunState, protocol: ProtocolName): boolean => modeOf(frame?.config) === modeOf({ protocol });

/** Changing the protocol of a story tells the same story. */
const switchesToStory = (state: RunState): boolean => !currentMode(state).hasProtocolChoice || state.run?.storyId !== undefined;

function protocolCommand(protocol: ProtocolName, order: number): AppCommand {
  const title = PROTOCOL_TITLES[protocol];
  return {
    label: title,
    tooltip: () => {
      const state = useRunState.getState();
      if (usesProtocol(state, protocol)) return 'The protocol of this run.';
      return switchesToStory(state)
        ? `Starts the story of ${title} with the same nodes and fsync.`
        : `Starts a ${title} run with the same settings.`;
    },
    menu: { name: 'Protocol', order },
    isChecked: (state) => usesProtocol(state, protocol),
    isEnabled: isRunReady,
    run: () => runTransition(() => switchProtocol(protocol)),
  };
}

async function switchProtocol(protocol: ProtocolName): Promise<void> {
  const [{ applyDraftToConfig }, { formatRunTitleFromConfig }] = await Promise.all([
    import('../../ui/panels/controls/world-draft.ts'),
    import('../../core/scenario/default-title.ts'),
  ]);
  const state = useRunState.getState();
  if (state.frame === null || usesProtocol(state, protocol)) return;
  if (switchesToStory(state)) return switchToStory(modeOf({ protocol }));
  // This also drops the broken rules that the other protocol does not have.
  const config = applyDraftToConfig(state.frame.config, { fields: { protocol }, switches: null });
  const { switchMode } = await import('../../ui/state/runs/switch-mode.ts');
  await switchMode(async () => (await openNewCluster(formatRunTitleFromConfig(config), config)).ok);
}
