// Table editor for the region of each node and client, and the round-trip time between each pair of regions.
import { useState } from 'react';
import { nameOf } from '../../../base/units.ts';
import { CLOUD_REGIONS, CLOUD_SOURCE } from '../../../core/sim/cloud-regions.ts';
import type { Config } from '../../../core/sim/config.ts';
import { readRoundTrip, ROUND_TRIP_MILLIS } from '../../../core/sim/region-fields.ts';
import { regionLabel, regionOf, regionsOf, roundTripBetween } from '../../../core/sim/regions.ts';
import { Select } from '../../kit/Choose.tsx';
import { TextField } from '../../kit/Field.tsx';
import { addressesOf, move, pairsOf, setRoundTrip } from './edits.ts';

export interface RegionProps {
  readonly config: Config;
  readonly disabled: boolean;
  readonly onChange: (change: Partial<Config>) => void;
}

const SITES = [...'abcdefghi'].map((letter) => `site-${letter}`);

export function RegionTable(props: RegionProps) {
  const { config, disabled, onChange } = props;
  const used = regionsOf(config);
  const offered = new Set([...CLOUD_REGIONS, ...used, ...SITES.filter((site) => !used.includes(site)).slice(0, 1)]);
  const options = [...offered].map((value) => ({ value, label: regionLabel(value) }));
  return (
    <div className="region-table">
      {addressesOf(config).map((address) => (
        <Select
          key={address}
          label={`Region of ${nameOf(address)}`}
          value={regionOf(config, address)}
          options={options}
          disabled={disabled}
          onChange={(region) => onChange(move(config, address, region))}
        />
      ))}
      {used.length > 1 && (
        <fieldset>
          <legend>Round trips, in ms</legend>
          {pairsOf(used).map(([a, b]) => (
            <RoundTripField key={`${a} ${b}`} {...props} a={a} b={b} />
          ))}
        </fieldset>
      )}
      <p className="kit-sentence">
        A “Site” is a place of your own. Empty a field to get the measured figure back. Source: {CLOUD_SOURCE}.
      </p>
    </div>
  );
}

function RoundTripField({ config, disabled, onChange, a, b }: RegionProps & { readonly a: string; readonly b: string }) {
  const [typed, setTyped] = useState<string | null>(null);
  const [refusal, setRefusal] = useState('');
  const commit = (): void => {
    if (typed === null) return;
    const text = typed.trim();
    const trip = readRoundTrip(`${a}:${b}:${text.replace(/,(?=\d\d?$)/, '.')}ms`);
    if (trip === null && text !== '')
      return setRefusal(`Found “${text}”; expected a number from ${ROUND_TRIP_MILLIS.min} to ${ROUND_TRIP_MILLIS.max}.`);
    onChange(setRoundTrip(config, a, b, trip));
    setRefusal('');
    setTyped(null);
  };
  return (
    <TextField
      label={`${regionLabel(a)} – ${regionLabel(b)}`}
      inputMode="decimal"
      value={typed ?? String(roundTripBetween(config, a, b) / 1000)}
      refusal={refusal}
      disabled={disabled}
      onChange={(e) => setTyped(e.target.value)}
      onBlur={commit}
      onKeyDown={(e) => e.key === 'Enter' && commit()}
    />
  );
}
