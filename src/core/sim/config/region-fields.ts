// The settings that place nodes and clients in regions.
import { CLOUD_REGIONS, isRegion, parseRoundTrip, ROUND_TRIP_BOUNDS_MS, UNSET_REGIONS } from '../cluster/regions.ts';
import type { FieldDefinition } from './field-spec.ts';

const MAX_REGIONS = 32;
const isRegionList = (text: string): boolean => text.split(',').every((name, i) => i < MAX_REGIONS && isRegion(name));
const REGION_LIST = `up to ${MAX_REGIONS} comma-separated regions: ${CLOUD_REGIONS.join(', ')}, or a custom name such as site-a`;

export const REGION_SETTINGS_HEADING = 'Regions';
const SHARED = { type: 'text', part: REGION_SETTINGS_HEADING } as const;

export const REGION_FIELDS = {
  regions: {
    ...SHARED,
    initial: UNSET_REGIONS.regions,
    fits: isRegionList,
    expected: `none, or ${REGION_LIST}`,
    option: 'regions',
    label: 'Node regions',
    description: 'The regions of n1, n2, … in order. The list repeats if there are more nodes.',
    added: { version: 4 },
  },
  clientRegions: {
    ...SHARED,
    initial: UNSET_REGIONS.clientRegions,
    fits: isRegionList,
    expected: `same, or ${REGION_LIST}`,
    option: 'client-regions',
    label: 'Client regions',
    description: 'The regions of c1, c2, … in order. Your commands come from c1’s region. Same: use the nodes’ list.',
    added: { version: 4 },
  },
  roundTrips: {
    ...SHARED,
    initial: UNSET_REGIONS.roundTrips,
    fits: (text: string): boolean => text.split(',').every((item) => parseRoundTrip(item) !== null),
    expected: `measured, or round trips of ${ROUND_TRIP_BOUNDS_MS.min}ms to ${ROUND_TRIP_BOUNDS_MS.max}ms between two regions, such as site-a:site-b:30ms,site-a:east-us:8ms`,
    option: 'round-trips',
    label: 'Round trips between regions',
    description: 'Custom round-trip times, which override the measured values.',
    added: { version: 4 },
  },
} as const satisfies Readonly<Record<string, FieldDefinition>>;
