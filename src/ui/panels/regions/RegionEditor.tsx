// Places nodes and clients in regions, using a preset, a map or a table.
import { useState } from 'react';
import { formatAddress } from '../../../base/units.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { DEPLOYMENT_PRESETS } from '../../../core/sim/deployments.ts';
import { hasRegions } from '../../../core/sim/regions.ts';
import { Segmented, Select } from '../../kit/ChoiceControls.tsx';
import { listNodeAndClientAddresses, moveToRegion } from './edits.ts';
import { RegionMap } from './RegionMap.tsx';
import { RegionTable, type RegionSettingsProps } from './RegionTable.tsx';
import './regions.css';

const NO_REGIONS = { label: 'No regions: one delay for all', regions: DEFAULT_CONFIG.regions };
const CUSTOM = 'own';

interface RegionEditorProps extends RegionSettingsProps {
  readonly required?: boolean;
  readonly onPreset: (regions: string) => void;
}

export function RegionEditor({ required = false, onPreset, ...props }: RegionEditorProps) {
  const { config, disabled } = props;
  const presets = [...(required ? [] : [NO_REGIONS]), ...DEPLOYMENT_PRESETS].map(({ label, regions }) => ({ label, value: regions }));
  const isEdited = config.clientRegions !== DEFAULT_CONFIG.clientRegions || config.roundTrips !== DEFAULT_CONFIG.roundTrips;
  const isCustom = hasRegions(config) && (isEdited || !presets.some((p) => p.value === config.regions));
  return (
    <div className="regions">
      <Select
        label="Where the cluster is"
        value={isCustom ? CUSTOM : config.regions}
        options={isCustom ? [...presets, { value: CUSTOM, label: 'Your own regions', disabled: true }] : presets}
        sentence="Measured distances between cloud regions. Time-outs that are too short for them are made longer."
        disabled={disabled}
        onChange={onPreset}
      />
      {hasRegions(config) && <PlacementEditor {...props} />}
    </div>
  );
}

function PlacementEditor(props: RegionSettingsProps) {
  const { config, disabled, onChange } = props;
  const addresses = listNodeAndClientAddresses(config);
  const [chosen, choose] = useState(1);
  const selectedAddress = addresses.includes(chosen) ? chosen : 1;
  return (
    <>
      <Segmented
        label="Choose who moves, then press the map"
        value={String(selectedAddress)}
        options={addresses.map((a) => ({ value: String(a), label: formatAddress(a) }))}
        disabled={disabled}
        onChange={(value) => choose(Number(value))}
      />
      <RegionMap
        config={config}
        selectedName={formatAddress(selectedAddress)}
        disabled={disabled}
        onSelectRegion={(region) => onChange(moveToRegion(config, selectedAddress, region))}
      />
      <details>
        <summary>As a table, with round trips</summary>
        <RegionTable {...props} />
      </details>
    </>
  );
}
