// Places nodes and clients in regions, using a preset, a map or a table.
import { useState } from 'react';
import { nameOf } from '../../../base/units.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { DEPLOYMENTS } from '../../../core/sim/deployments.ts';
import { hasRegions } from '../../../core/sim/regions.ts';
import { Segmented, Select } from '../../kit/Choose.tsx';
import { addressesOf, move } from './edits.ts';
import { RegionMap } from './RegionMap.tsx';
import { RegionTable, type RegionProps } from './RegionTable.tsx';
import './regions.css';

const NO_REGIONS = { label: 'No regions: one delay for all', regions: DEFAULT_CONFIG.regions };
const OWN = 'own';

interface RegionEditorProps extends RegionProps {
  /** Omits the option of having no regions. */
  readonly required?: boolean;
  readonly onPreset: (regions: string) => void;
}

export function RegionEditor({ required = false, onPreset, ...props }: RegionEditorProps) {
  const { config, disabled } = props;
  const presets = [...(required ? [] : [NO_REGIONS]), ...DEPLOYMENTS].map(({ label, regions }) => ({ label, value: regions }));
  const isEdited = config.clientRegions !== DEFAULT_CONFIG.clientRegions || config.roundTrips !== DEFAULT_CONFIG.roundTrips;
  const isOwn = hasRegions(config) && (isEdited || !presets.some((p) => p.value === config.regions));
  return (
    <div className="regions">
      <Select
        label="Where the cluster is"
        value={isOwn ? OWN : config.regions}
        options={isOwn ? [...presets, { value: OWN, label: 'Your own regions', disabled: true }] : presets}
        sentence="Measured distances between cloud regions. Time-outs that are too short for them are made longer."
        disabled={disabled}
        onChange={onPreset}
      />
      {hasRegions(config) && <Places {...props} />}
    </div>
  );
}

function Places(props: RegionProps) {
  const { config, disabled, onChange } = props;
  const addresses = addressesOf(config);
  const [chosen, choose] = useState(1);
  const who = addresses.includes(chosen) ? chosen : 1;
  return (
    <>
      <Segmented
        label="Choose who moves, then press the map"
        value={String(who)}
        options={addresses.map((a) => ({ value: String(a), label: nameOf(a) }))}
        disabled={disabled}
        onChange={(value) => choose(Number(value))}
      />
      <RegionMap config={config} who={nameOf(who)} disabled={disabled} onPress={(region) => onChange(move(config, who, region))} />
      <details>
        <summary>As a table, with round trips</summary>
        <RegionTable {...props} />
      </details>
    </>
  );
}
