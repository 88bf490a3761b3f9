// Table editor for the region of each node and client, and the round-trip time between each pair of regions.
import { useState } from 'react';
import { formatAddress } from '../../../base/units.ts';
import { CLOUD_REGIONS, CLOUD_LATENCY_SOURCE } from '../../../core/sim/cloud-regions.ts';
import type { WorldConfig } from '../../../core/sim/config.ts';
import { parseRoundTrip, ROUND_TRIP_BOUNDS_MS } from '../../../core/sim/region-fields.ts';
import { regionLabel, regionOfAddress, distinctRegionsOf, roundTripBetween } from '../../../core/sim/regions.ts';
import { Select } from '../../kit/ChoiceControls.tsx';
import { TextField } from '../../kit/Field.tsx';
import { listNodeAndClientAddresses, moveToRegion, unorderedPairs, setRegionRoundTrip } from './edits.ts';

export interface RegionSettingsProps {
  readonly config: WorldConfig;
  readonly disabled: boolean;
  readonly onChange: (change: Partial<WorldConfig>) => void;
}

const SITES = [...'abcdefghi'].map((letter) => `site-${letter}`);

export function RegionTable(props: RegionSettingsProps) {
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
          <legend>Round trips, in ms</legend>
          {unorderedPairs(used).map(([a, b]) => (
            <RoundTripField key={`${a} ${b}`} {...props} a={a} b={b} />
          ))}
        </fieldset>
      )}
      <p className="kit-sentence">
        A “Site” is a place of your own. Empty a field to get the measured figure back. Source: {CLOUD_LATENCY_SOURCE}.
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
      return setErrorMessage(`Found “${text}”; expected a number from ${ROUND_TRIP_BOUNDS_MS.min} to ${ROUND_TRIP_BOUNDS_MS.max}.`);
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
