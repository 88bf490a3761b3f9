// Places nodes and clients in regions, using a preset, a map or a table.
import { useState } from 'react';
import { formatAddress, formatWordList, type Address } from '../../../base/index.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../core/sim/config/config.ts';
import { DEPLOYMENT_PRESETS } from '../../../core/sim/config/deployments.ts';
import {
  CLOUD_LATENCY_SOURCE,
  CLOUD_REGIONS,
  distinctRegionsOf,
  hasRegions,
  isCloudRegion,
  parseRoundTrip,
  regionLabel,
  regionOfAddress,
  ROUND_TRIP_BOUNDS_MS,
  roundTripBetween,
  type CloudRegion,
} from '../../../core/sim/cluster/regions.ts';
import { Segmented, Select } from '../../kit/ChoiceControls.tsx';
import { TextField } from '../../kit/Field.tsx';
import { listNodeAndClientAddresses, moveToRegion, unorderedPairs, setRegionRoundTrip } from './edits.ts';
import { modeOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import './regions.css';

/** Region coordinates in degrees east and south, the coordinate system of the whole map. */
const REGION_COORDINATES: Readonly<Record<CloudRegion, readonly [number, number]>> = {
  'west-us': [-122, -38],
  'east-us': [-78, -37],
  'brazil-south': [-47, 23],
  'west-europe': [5, -52],
  'central-india': [74, -19],
  'southeast-asia': [104, -1],
  'japan-east': [140, -36],
  'australia-east': [151, 34],
};
const VIEW = { x: -150, y: -78, width: 328, height: 140 };
const LAND = [
  'M-150-70-125-70-95-68-94-59-80-52-77-62-65-59-56-52-70-43-81-31-80-25-85-30-97-28-96-19-87-21-83-11-77-8-85-10-105-19-117-32-124-40-124-49-137-59-150-60Z',
  'M-77-8-72-12-60-8-50 0-35 6-41 22-48 26-57 37-66 45-68 55-75 50-70 19-81 5Z',
  'M-6-35 10-37 19-31 32-31 43-11 51-11 39 5 40 15 28 33 19 34 12 17 13 9 9-4-8-4-17-14-16-23Z',
  'M-9-37-9-43-1-44-4-48 8-54 20-55 22-64 14-56 5-60 22-70 45-67 100-76 178-69 178-63 157-52 158-61 137-55 140-48 127-39 118-39 122-29 107-20 109-12 100-13 104-1 98-9 91-22 80-15 77-8 72-21 57-26 59-22 44-13 34-29 36-36 23-38 13-45 3-43-2-37Z',
  'M114 22 131 12 140 17 142 11 153 27 149 38 140 37 131 31 115 34Z',
  'M130-32 140-35 144-44 141-44 137-37ZM-5-50 1-51-3-58-6-57ZM96-5 106 4 115 8 104 6ZM109-1 117-7 116 4 110 3Z',
].join('');
/** A region with more occupants than this shows the first name and a count. */
const MAX_NAMES_SHOWN = 2;

/** Schematic world map with a button for each cloud region, labeled with its nodes and clients. A click moves `selected` there. */
function RegionMap({ config, disabled, onChange, selected }: RegionSettingsProps & { readonly selected: Address }) {
  const placed = listNodeAndClientAddresses(config);
  return (
    <div className="region-map" role="group" aria-label="Map of regions">
      <svg viewBox={Object.values(VIEW).join(' ')} aria-hidden>
        <path className="region-land" d={LAND} />
        {unorderedPairs(distinctRegionsOf(config).filter(isCloudRegion)).map(([a, b]) => (
          <path key={a + b} className="region-link" d={`M${REGION_COORDINATES[a].join(' ')} ${REGION_COORDINATES[b].join(' ')}`} />
        ))}
      </svg>
      {CLOUD_REGIONS.map((region) => {
        const [x, y] = REGION_COORDINATES[region];
        const names = placed.filter((a) => regionOfAddress(config, a) === region).map(formatAddress);
        const label = `Move ${formatAddress(selected)} to ${regionLabel(region)}${names.length === 0 ? '' : `. Already there: ${formatWordList(names)}`}`;
        return (
          <button
            key={region}
            type="button"
            style={{ left: `${((x - VIEW.x) / VIEW.width) * 100}%`, top: `${((y - VIEW.y) / VIEW.height) * 100}%` }}
            aria-label={label}
            title={label}
            data-names={(names.length > MAX_NAMES_SHOWN ? `${names[0]!} +${names.length - 1}` : names.join(' ')) || undefined}
            disabled={disabled}
            onClick={() => onChange(moveToRegion(config, selected, region))}
          />
        );
      })}
    </div>
  );
}

interface RegionSettingsProps {
  readonly config: WorldConfig;
  readonly disabled: boolean;
  readonly onChange: (change: Partial<WorldConfig>) => void;
}

const SITES = [...'abcdefghi'].map((letter) => `site-${letter}`);

function RegionTable(props: RegionSettingsProps) {
  const { config, disabled, onChange } = props;
  const used = distinctRegionsOf(config);
  const offered = new Set([...CLOUD_REGIONS, ...used, ...SITES.filter((site) => !used.includes(site)).slice(0, 1)]);
  const options = [...offered].map((value) => ({ value, label: regionLabel(value) }));
  return (
    <div className="region-table">
      {listNodeAndClientAddresses(config).map((address) => (
        <Select
          key={address}
          label={`Region of ${formatAddress(address)}`}
          value={regionOfAddress(config, address)}
          options={options}
          disabled={disabled}
          onChange={(region) => onChange(moveToRegion(config, address, region))}
        />
      ))}
      {used.length > 1 && (
        <fieldset>
          <legend>Round-trip times (ms)</legend>
          {unorderedPairs(used).map(([a, b]) => (
            <RoundTripField key={`${a} ${b}`} {...props} a={a} b={b} />
          ))}
        </fieldset>
      )}
      <p className="kit-sentence">
        A “Site” is a custom location. Clear a field to restore the measured value. Source: {CLOUD_LATENCY_SOURCE}.
      </p>
    </div>
  );
}

function RoundTripField({ config, disabled, onChange, a, b }: RegionSettingsProps & { readonly a: string; readonly b: string }) {
  const [typed, setTyped] = useState<string | null>(null);
  const [errorMessage, setErrorMessage] = useState('');
  const commit = (): void => {
    if (typed === null) return;
    const text = typed.trim();
    const trip = parseRoundTrip(`${a}:${b}:${text.replace(/,(?=\d\d?$)/, '.')}ms`);
    if (trip === null && text !== '')
      return setErrorMessage(`Enter a number from ${ROUND_TRIP_BOUNDS_MS.min} to ${ROUND_TRIP_BOUNDS_MS.max}.`);
    onChange(setRegionRoundTrip(config, a, b, trip));
    setErrorMessage('');
    setTyped(null);
  };
  return (
    <TextField
      label={`${regionLabel(a)} – ${regionLabel(b)}`}
      inputMode="decimal"
      value={typed ?? String(roundTripBetween(config, a, b) / 1000)}
      error={errorMessage}
      disabled={disabled}
      onChange={(e) => setTyped(e.target.value)}
      onBlur={commit}
      onKeyDown={(e) => e.key === 'Enter' && commit()}
    />
  );
}

const NO_REGIONS = { label: 'No regions: one delay for all', regions: DEFAULT_CONFIG.regions };
const CUSTOM = 'own';

interface RegionEditorProps extends RegionSettingsProps {
  readonly required?: boolean;
  readonly title?: string | undefined;
  readonly onPreset: (regions: string) => void;
}

export function RegionEditor({ required = false, title, onPreset, ...props }: RegionEditorProps) {
  const { config, disabled } = props;
  const presets = [...(required ? [] : [NO_REGIONS]), ...DEPLOYMENT_PRESETS].map(({ label, regions }) => ({ label, value: regions }));
  const isEdited = config.clientRegions !== DEFAULT_CONFIG.clientRegions || config.roundTrips !== DEFAULT_CONFIG.roundTrips;
  const isCustom = hasRegions(config) && (isEdited || !presets.some((p) => p.value === config.regions));
  return (
    <div className="regions" data-setting="regions" title={title}>
      <Select
        label="Deployment"
        value={isCustom ? CUSTOM : config.regions}
        options={isCustom ? [...presets, { value: CUSTOM, label: 'Custom regions', disabled: true }] : presets}
        sentence="Measured distances between cloud regions. Timeouts are increased if they are too short for these distances."
        disabled={disabled}
        onChange={onPreset}
      />
      {hasRegions(config) && <PlacementEditor {...props} />}
    </div>
  );
}

function PlacementEditor(props: RegionSettingsProps) {
  const { config, disabled } = props;
  const addresses = listNodeAndClientAddresses(config);
  const [chosen, choose] = useState(1);
  const selectedAddress = addresses.includes(chosen) ? chosen : 1;
  return (
    <>
      <Segmented
        label={`Select a node${modeOf(config).hasClients ? ' or client' : ''}, then a region on the map`}
        value={String(selectedAddress)}
        options={addresses.map((a) => ({ value: String(a), label: formatAddress(a) }))}
        disabled={disabled}
        onChange={(value) => choose(Number(value))}
      />
      <RegionMap {...props} selected={selectedAddress} />
      <details>
        <summary>Table of regions and round-trip times</summary>
        <RegionTable {...props} />
      </details>
    </>
  );
}
