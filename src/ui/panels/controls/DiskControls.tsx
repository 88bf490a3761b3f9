// Disk controls: sync latency (shared or per node), device presets, sync policy and faults.
import { Hammer } from 'lucide-react';
import { useRef, useState } from 'react';
import { nodeName } from '../../../base/index.ts';
import { DEFAULT_CONFIG, repliesBeforeSync, type ConfigFieldName, type WorldConfig } from '../../../core/sim/config/config.ts';
import { DISK_PRESET_FIELDS, DISK_PRESETS, findDiskPresetId, type DiskPreset } from '../../../core/sim/config/disk-presets.ts';
import { termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import { Segmented } from '../../kit/ChoiceControls.tsx';
import { Section } from '../../kit/Panel.tsx';
import { Slider } from '../../kit/Slider.tsx';
import { sendSimInputs, setNodeSyncLatency } from '../../state/controls/actions.ts';
import { useRunState } from '../../state/engine/run-state.ts';
import { DiskFaults } from './DiskFaults.tsx';
import { formatFieldNumber, nodeSyncLatencies, sliderRangeFor, unsectionedFields, type NodeSyncLatency } from './field-values.ts';
import { LiveConfigField, useOptimisticValue } from './FieldControl.tsx';
import { APPLIES_IMMEDIATELY_HINT, FieldSections, LiveFields } from './FieldSections.tsx';
import { BATTERY_CACHE_SYNC_MICROS } from '../../../core/sim/config/disk-speeds.ts';

const SYNC_POLICY_FIELDS: readonly ConfigFieldName[] = ['syncPolicy', 'groupSize', 'groupMicros'];

export function DiskControls() {
  const config = useRunState((s) => s.frame?.config) ?? DEFAULT_CONFIG;
  const nodes = useRunState((s) => s.frame?.nodes.length) ?? config.nodes;
  const [device, choose] = useDevice(config);
  const others = unsectionedFields('disks', true).filter((n) => n !== 'syncMicros' && !SYNC_POLICY_FIELDS.includes(n));
  return (
    <>
      <Section title="fsync latency" note={APPLIES_IMMEDIATELY_HINT}>
        <div className="controls-devices">
          <Segmented
            label="Device"
            value={device}
            needs={DISK_PRESET_FIELDS}
            options={DISK_PRESETS.map((d) => ({ value: d.value, label: <DeviceName device={d} /> }))}
            onChange={choose}
          />
        </div>
        <LiveConfigField name="syncMicros" />
        <PerNodeLatency config={config} nodes={nodes} />
        {others.map((name) => (
          <LiveConfigField key={name} name={name} />
        ))}
      </Section>
      <LiveFields title="fsync policy" fields={SYNC_POLICY_FIELDS}>
        {repliesBeforeSync(config) && (
          <p className="controls-warning" role="note">
            <Hammer className="kit-icon" aria-hidden />
            Nodes reply before their records are on disk, so a crash can lose acknowledged data. This is not {termsOf(config).family}.
          </p>
        )}
      </LiveFields>
      <DiskFaults />
      <FieldSections group="disks" live />
    </>
  );
}

/** Returns the current disk preset and a debounced setter. Only the changed fields are sent, as a single action. */
function useDevice(config: WorldConfig): readonly [string, (value: string) => void] {
  const [shown, send] = useOptimisticValue(findDiskPresetId(config));
  const last = useRef<DiskPreset | null>(null);
  const set = async (next: DiskPreset): Promise<void> => {
    // The displayed config may not yet reflect the last disk preset sent to the worker.
    const before = last.current ?? next;
    const now = useRunState.getState().frame!.config;
    last.current = next;
    const changedFields = DISK_PRESET_FIELDS.filter((f) => now[f] !== next.settings[f] || before.settings[f] !== next.settings[f]);
    await sendSimInputs(changedFields.map((field) => ({ kind: 'set', field, value: next.settings[field] })));
  };
  return [shown, (value) => send(value, () => set(DISK_PRESETS.find((d) => d.value === value)!))];
}

function DeviceName({ device: { label, settings } }: { readonly device: DiskPreset }) {
  return (
    <span className="controls-device">
      {label}
      <small>{(settings.battery ? BATTERY_CACHE_SYNC_MICROS : settings.syncMicros) / 1000} ms</small>
    </span>
  );
}

function PerNodeLatency({ config, nodes }: { readonly config: WorldConfig; readonly nodes: number }) {
  const syncs = nodeSyncLatencies(config, nodes);
  const differs = syncs.some((s) => s.isOverride);
  const [expanded, setExpanded] = useState(false);
  const perNode = expanded || differs;
  return (
    <>
      <Segmented
        bare
        label="Set fsync latency for"
        value={perNode ? 'each' : 'all'}
        needs="syncMicros"
        options={{ all: 'All nodes', each: 'Each node' }}
        onChange={(value) => {
          setExpanded(value === 'each');
          if (value === 'all')
            void sendSimInputs(syncs.filter((s) => s.isOverride).map(({ node }) => ({ kind: 'set-node-sync', node, micros: null })));
        }}
      />
      {perNode && (
        <div className="kit-stack controls-nodes">
          {syncs.map((s) => (
            <NodeSync key={s.node} {...s} common={config.syncMicros} />
          ))}
        </div>
      )}
    </>
  );
}

/** Per-node latency slider. Setting it to the shared value removes the override. */
function NodeSync({ node, micros, isOverride, common }: NodeSyncLatency & { readonly common: number }) {
  const [shown, send] = useOptimisticValue(micros);
  return (
    <Slider
      {...sliderRangeFor('syncMicros')}
      label={nodeName(node)}
      node={node}
      value={shown}
      note={isOverride ? undefined : 'cluster default'}
      defaultValue={common}
      needs="syncMicros"
      format={(v) => formatFieldNumber('syncMicros', v)}
      onCommit={(v) => send(v, () => setNodeSyncLatency(node, v === common ? null : v))}
    />
  );
}
