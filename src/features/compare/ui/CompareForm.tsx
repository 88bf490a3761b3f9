// Form for a comparison's cluster and seed count. Every change starts a new measurement.
import { toComparisonCluster, MAX_COMPARISON_SEEDS, defaultProtocolComparison, type ProtocolComparison } from '../model/comparison.ts';
import type { WorldConfig } from '../../../core/sim/config.ts';
import { settingsForRegions } from '../../../core/sim/deployments.ts';
import { hasRegions, regionPlacementOf } from '../../../core/sim/regions.ts';
import { startComparison } from '../state/protocol-comparison.ts';
import { useRunState } from '../../../ui/state/run-state.ts';
import { Button } from '../../../ui/kit/Button.tsx';
import { NumberField } from '../../../ui/kit/Field.tsx';
import { RegionEditor } from '../../../ui/panels/regions/RegionEditor.tsx';

export function CompareForm({ comparison }: { readonly comparison: ProtocolComparison }) {
  const { topic, cluster, seeds } = comparison;
  const run = useRunState((s) => s.frame?.config);
  const measure = (config: Partial<WorldConfig>): void => startComparison({ ...comparison, cluster: toComparisonCluster(config) });
  // A preset resets the cluster to one node per region, with timeouts suited to its distances.
  const choosePreset = (regions: string): void => {
    const preset = settingsForRegions(regions);
    measure(hasRegions(preset) ? { ...preset, nodes: regionPlacementOf(preset).nodes.length } : {});
  };
  return (
    <div className="protocols-form" role="group" aria-label="What is measured">
      {topic !== 'outages' && (
        <>
          <RegionEditor
            config={{ ...cluster, clients: regionPlacementOf(cluster).clients.length }}
            required={topic === 'leader'}
            disabled={false}
            onPreset={choosePreset}
            onChange={(change) => measure({ ...cluster, ...change })}
          />
          <NumberField label="Nodes" value={cluster.nodes} min={3} max={9} onCommit={(nodes) => measure({ ...cluster, nodes })} />
        </>
      )}
      <NumberField
        label="Seeds"
        value={seeds}
        min={1}
        max={MAX_COMPARISON_SEEDS}
        sentence="Each case runs once for each seed. Press ▷ in a table to watch one of its runs."
        onCommit={(n) => startComparison({ ...comparison, seeds: n })}
      />
      {run !== undefined && (topic === 'costs' || (topic === 'leader' && hasRegions(run))) && (
        <Button tooltip="Its nodes, regions, delays, sync time and time-outs" onClick={() => measure(run)}>
          Use the cluster of this run
        </Button>
      )}
      <Button onClick={() => startComparison(defaultProtocolComparison(topic))}>Reset</Button>
    </div>
  );
}
