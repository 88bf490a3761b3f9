// Disk controls: sync latency (shared or per node), device presets, sync policy and faults.
import { useRef, useState } from 'react';
import { Hammer } from 'lucide-react';
import { answersEarly, CACHE_MICROS, DEFAULT_CONFIG, type Config, type FieldName } from '../../../core/sim/config.ts';
import { deviceOf, DEVICE_FIELDS, DEVICES, type Device } from '../../../core/sim/devices.ts';
import { inputs, setNodeSync } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { Segmented } from '../../kit/Choose.tsx';
import { Section } from '../../kit/Panel.tsx';
import { Slider } from '../../kit/Slider.tsx';
import { DiskFaults } from './DiskFaults.tsx';
import { LiveField, usePending } from './FieldControl.tsx';
import { formatNumber, nodeSyncs, plainOf, sliderShape } from './field-values.ts';
import { AT_ONCE, LiveFields } from './LiveFields.tsx';
import { Parts } from './Parts.tsx';

/** Fields shown first, next to the device presets. */
const AT_THE_HEAD: readonly FieldName[] = ['syncMicros'];
const SYNCING: readonly FieldName[] = ['syncPolicy', 'groupSize', 'groupMicros'];

export function DiskControls() {
  const config = useRunState((s) => s.frame?.config) ?? DEFAULT_CONFIG;
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const nodes = useRunState((s) => s.frame?.nodes.length) ?? config.nodes;
  const [device, choose] = useDevice(config);
  const others = plainOf('disks', true).filter((n) => !AT_THE_HEAD.includes(n) && !SYNCING.includes(n));
  return (
    <>
      <Section title="Sync latency" note={AT_ONCE}>
        <div className="controls-devices">
          <Segmented
            label="Device"
            value={device}
            disabled={readOnly}
            options={DEVICES.map((d) => ({ value: d.value, label: <DeviceName device={d} /> }))}
            onChange={choose}
          />
        </div>
        <LiveField name="syncMicros" />
        <EachNode config={config} nodes={nodes} disabled={readOnly} />
        {others.map((name) => (
          <LiveField key={name} name={name} />
        ))}
      </Section>
      <LiveFields title="Sync policy" fields={SYNCING}>
        {answersEarly(config) && (
          <p className="controls-warning" role="note">
            <Hammer className="kit-icon" aria-hidden />
            Answers leave before their records are safe. What a crash takes then, somebody has been told is kept: this is not Paxos.
          </p>
        )}
      </LiveFields>
      <Parts group="disks" live />
      <DiskFaults />
    </>
  );
}

/** Returns the current device preset and a debounced setter. Only the changed fields are sent, as a single action. */
function useDevice(config: Config): readonly [string, (value: string) => void] {
  const [shown, send] = usePending(deviceOf(config));
  const last = useRef<Device | null>(null);
  const set = async (next: Device): Promise<void> => {
    // The frame may not reflect the last preset sent yet.
    const before = last.current ?? next;
    const now = useRunState.getState().frame!.config;
    last.current = next;
    const differ = DEVICE_FIELDS.filter((f) => now[f] !== next.settings[f] || before.settings[f] !== next.settings[f]);
    await inputs(differ.map((field) => ({ kind: 'set', field, value: next.settings[field] })));
  };
  return [shown, (value) => send(value, () => set(DEVICES.find((d) => d.value === value)!))];
}

function DeviceName({ device: { label, settings } }: { readonly device: Device }) {
  return (
    <span className="controls-device">
      {label}
      <small>{(settings.battery ? CACHE_MICROS : settings.syncMicros) / 1000} ms</small>
    </span>
  );
}

interface EachNodeProps {
  readonly config: Config;
  readonly nodes: number;
  readonly disabled: boolean;
}

function EachNode({ config, nodes, disabled }: EachNodeProps) {
  const syncs = nodeSyncs(config, nodes);
  const differs = syncs.some((s) => s.own);
  const [wanted, setWanted] = useState(false);
  const each = wanted || differs;
  return (
    <>
      <Segmented
        bare
        label="Sync latency for"
        value={each ? 'each' : 'all'}
        disabled={disabled}
        options={[
          { value: 'all', label: 'All alike' },
          { value: 'each', label: 'Each node its own' },
        ]}
        onChange={(value) => {
          setWanted(value === 'each');
          if (value === 'all') void inputs(syncs.filter((s) => s.own).map(({ node }) => ({ kind: 'set-node-sync', node, micros: null })));
        }}
      />
      {each && (
        <div className="controls-nodes">
          {syncs.map((s) => (
            <NodeSync key={s.node} {...s} common={config.syncMicros} disabled={disabled} />
          ))}
        </div>
      )}
    </>
  );
}

interface NodeSyncProps {
  readonly node: number;
  readonly micros: number;
  readonly own: boolean;
  readonly common: number;
  readonly disabled: boolean;
}

/** Per-node latency slider. Setting it to the shared value removes the override. */
function NodeSync({ node, micros, own, common, disabled }: NodeSyncProps) {
  const [shown, send] = usePending(micros);
  return (
    <Slider
      {...sliderShape('syncMicros')}
      label={`n${node}`}
      node={node}
      value={shown}
      note={own ? undefined : 'as all'}
      defaultValue={common}
      disabled={disabled}
      format={(v) => formatNumber('syncMicros', v)}
      onCommit={(v) => send(v, () => setNodeSync(node, v === common ? null : v))}
    />
  );
}
