import { useState } from 'react';
import { ArrowRight, Link2, Scissors } from 'lucide-react';
import { formatAddress, type NodeId } from '../../../base/units.ts';
import { ToolButton } from '../ToolButton.tsx';
import { Select } from '../../kit/ChoiceControls.tsx';
import { groupCutLinks } from './cuts.ts';
import { unsectionedFields } from './field-values.ts';
import { LiveFields, APPLIES_IMMEDIATELY_HINT } from './LiveFields.tsx';
import { PartitionControls } from './PartitionControls.tsx';
import { FieldSections } from './FieldSections.tsx';
import type { WorldConfig, ConfigFieldName } from '../../../core/sim/config.ts';
import { suggestLongerTimeouts } from '../../../core/sim/deployments.ts';
import { hasRegions } from '../../../core/sim/regions.ts';
import { sendSimInputs, sendSimInput } from '../../state/actions.ts';
import { useRunState } from '../../state/run-state.ts';
import { Button } from '../../kit/Button.tsx';
import { Section } from '../../kit/Panel.tsx';
import { applyRegionPreset } from '../regions/edits.ts';
import { RegionEditor } from '../regions/RegionEditor.tsx';
import { CommandButton } from '../../kit/CommandButton.tsx';

/** Controls for cutting a link in one direction only. */
function OneWayLinkControls() {
  const frame = useRunState((s) => s.frame);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const [ends, setEnds] = useState<readonly [NodeId, NodeId]>([1, 2]);
  if (frame === null || frame.nodes.length < 2) return null;
  const nodes = frame.nodes.map((n) => n.id);
  const [from, to] = ends.every((n) => nodes.includes(n)) ? ends : [nodes[0]!, nodes[1]!];
  const options = nodes.map((n) => ({ value: String(n), label: formatAddress(n) }));
  const isCut = frame.cuts.some(([a, b]) => a === from && b === to);
  const { oneWay } = groupCutLinks(frame.cuts);
  return (
    <Section title="One-way link failure" note={APPLIES_IMMEDIATELY_HINT}>
      <div className="kit-row controls-link">
        <Select
          bare
          label="From"
          value={String(from)}
          options={options}
          disabled={readOnly}
          onChange={(v) => setEnds([Number(v), Number(v) === to ? from : to])}
        />
        <ArrowRight className="kit-icon" aria-label="to" />
        <Select
          bare
          label="To"
          value={String(to)}
          options={options}
          disabled={readOnly}
          onChange={(v) => setEnds([Number(v) === from ? to : from, Number(v)])}
        />
        <Button
          size="sm"
          icon={isCut ? Link2 : Scissors}
          disabled={readOnly}
          onClick={() => void sendSimInput({ kind: isCut ? 'mend' : 'cut', from, to })}
        >
          {isCut ? 'Heal' : 'Cut'}
        </Button>
      </div>
      <p className="kit-sentence">
        Messages from {formatAddress(from)} to {formatAddress(to)} are dropped. The opposite direction is not affected.
      </p>
      {oneWay.length > 0 && (
        <ul className="controls-links">
          {oneWay.map(([a, b]) => (
            <li key={`${a} ${b}`}>
              {formatAddress(a)} → {formatAddress(b)} is cut
              <ToolButton
                icon={Link2}
                label={`Heal ${formatAddress(a)} to ${formatAddress(b)}`}
                disabled={readOnly}
                onClick={() => void sendSimInput({ kind: 'mend', from: a, to: b })}
              />
            </li>
          ))}
        </ul>
      )}
    </Section>
  );
}

/** Geographic region settings of the running simulation. Hidden if the run's engine does not support regions. */
function RegionControls() {
  const config = useRunState((s) => s.frame?.config);
  const nodes = useRunState((s) => s.frame?.nodes.length ?? 0);
  const readOnly = useRunState((s) => s.run?.readOnly ?? false);
  const unknown = useRunState((s) => s.frame?.unknownSettings?.includes('regions') === true);
  if (!config || unknown) return null;
  const set = (change: Partial<WorldConfig>): void => {
    const fields = (Object.keys(change) as ConfigFieldName[]).filter((field) => change[field] !== config[field]);
    void sendSimInputs(fields.map((field) => ({ kind: 'set', field, value: change[field]! })));
  };
  const longer = hasRegions(config) ? suggestLongerTimeouts(config) : {};
  return (
    <Section title="Regions" note={APPLIES_IMMEDIATELY_HINT}>
      <RegionEditor
        config={{ ...config, nodes }}
        disabled={readOnly}
        onPreset={(regions) => set(applyRegionPreset(config, regions))}
        onChange={set}
      />
      {Object.keys(longer).length > 0 && (
        <>
          <p className="kit-sentence">Some timeouts are too short for these distances, which can cause needless retries and elections.</p>
          <Button disabled={readOnly} onClick={() => set(longer)}>
            Increase the timeouts
          </Button>
        </>
      )}
      <CommandButton command="compareLeaders" />
    </Section>
  );
}

export function NetworkControls() {
  return (
    <>
      <LiveFields title="Messages" fields={unsectionedFields('network', true)} />
      <RegionControls />
      <FieldSections group="network" live />
    </>
  );
}

export function NetworkFaults() {
  return (
    <>
      <PartitionControls />
      <OneWayLinkControls />
    </>
  );
}
