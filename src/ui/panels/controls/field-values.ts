// Display units, scales and steps of config fields. The fields and their ranges are defined in core/sim/config.ts, and values keep that
// table's units.
import { formatSpan } from '../../../base/words.ts';
import type { Config, FieldName, ProtocolName } from '../../../core/sim/config.ts';
import type { FieldSpec } from '../../../core/sim/field-spec.ts';
import { FIELDS } from '../../../core/sim/fields.ts';
import { PROTOCOL_TITLES } from '../../../core/sim/terms.ts';
import { formatCount } from '../../kit/format.ts';

export type FieldValue = number | string | boolean;
export type FieldGroup = FieldSpec['group'];

const PPM_PER_PERCENT = 10_000;
/** Minimum max/min ratio at which a slider becomes logarithmic. */
const LOG_FROM_RATIO = 100;

/** Returns a group's fields in table order: those that apply immediately if `live`, otherwise those that need a new world. */
export function fieldsOf(group: FieldGroup, live: boolean): readonly FieldName[] {
  return (Object.keys(FIELDS) as FieldName[]).filter((name) => FIELDS[name].group === group && FIELDS[name].live === live);
}

/** Splits a group's fields into sections by heading. Fields without a heading are under ''. */
export function partsOf(group: FieldGroup, live: boolean): readonly { readonly part: string; readonly fields: readonly FieldName[] }[] {
  const parts = new Map<string, FieldName[]>();
  for (const name of fieldsOf(group, live)) {
    const part = FIELDS[name].part ?? '';
    parts.set(part, [...(parts.get(part) ?? []), name]);
  }
  return [...parts].map(([part, fields]) => ({ part, fields }));
}

/** Returns the group's fields that have no section heading. */
export const plainOf = (group: FieldGroup, live: boolean): readonly FieldName[] =>
  partsOf(group, live).find(({ part }) => part === '')?.fields ?? [];

/** Formats a numeric field in a readable unit, such as `1.5 ms`, `2.5 %` or `8`. */
export function formatNumber(name: FieldName, value: number): string {
  const spec = FIELDS[name];
  if (spec.type !== 'number') return String(value);
  if (value === 0 && spec.zero !== undefined) return spec.zero;
  if (name === 'preferredLeader') return `n${value}`;
  if (spec.unit === 'µs') return formatSpan(value);
  if (spec.unit === 'ppm') return `${Number((value / PPM_PER_PERCENT).toPrecision(3))} %`;
  return spec.unit === '%' ? `${value} %` : formatCount(value);
}

export function formatValue(name: FieldName, value: FieldValue): string {
  if (typeof value === 'number') return formatNumber(name, value);
  if (name === 'protocol') return PROTOCOL_TITLES[value as ProtocolName];
  return typeof value === 'boolean'
    ? value
      ? 'on'
      : 'off'
    : choiceLabel(name, value)
        .toLowerCase()
        .replace(/,(?=\S)/g, ', ');
}

interface Choice {
  readonly label: string;
  readonly says: string;
}

/** Labels and help text for choices whose name is not enough. */
const CHOICES: Partial<Record<FieldName, Readonly<Record<string, Choice>>>> = {
  election: { ble: { label: 'BLE', says: 'Ballot leader election, as in Omni-Paxos.' } },
  protocol: { 'multi-paxos': { label: PROTOCOL_TITLES['multi-paxos'], says: '' } },
  readMode: {
    log: { label: 'Through the log', says: 'Takes a slot and a round of votes, as a write does.' },
    quorum: { label: 'Leader, asking a quorum', says: 'No slot; one round trip in which a quorum confirms that it still leads.' },
    'leader-lease': { label: 'Leader’s lease', says: 'The leader answers alone while its lease lasts; otherwise it asks a quorum.' },
    'follower-lease': { label: 'Follower’s lease', says: 'A follower answers alone while the leader’s grant lasts.' },
    stale: { label: 'At once, perhaps stale', says: 'Any node, from what it has applied: a state of the past, never a wrong one.' },
  },
  syncPolicy: {
    group: { label: 'Group', says: 'One sync for all that is written; answers wait for it.' },
    each: { label: 'Each record', says: 'One sync for every record; answers wait for theirs.' },
    early: { label: 'Early · unsafe', says: 'Answers leave before the sync: a crash takes back what was said. Not Paxos.' },
    background: { label: 'Background · unsafe', says: 'Answers leave at once, syncs come now and then. Not Paxos.' },
  },
};

export const choiceLabel = (name: FieldName, choice: string): string =>
  CHOICES[name]?.[choice]?.label ?? choice[0]!.toUpperCase() + choice.slice(1);
export const choiceSays = (name: FieldName, choice: string): string => CHOICES[name]?.[choice]?.says ?? '';

export interface SliderShape {
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly scale: 'linear' | 'log';
}

/** Returns the slider range for a numeric field. If the range starts at 0, a logarithmic scale starts at the smallest step. */
export function sliderShape(name: FieldName): SliderShape {
  const spec = FIELDS[name];
  if (spec.type !== 'number') return { min: 0, max: 0, step: 1, scale: 'linear' };
  const step = stepOf(spec.unit, spec.min);
  const ratio = spec.max / Math.max(spec.min, step);
  return { min: spec.min, max: spec.max, step, scale: spec.unit !== '%' && ratio >= LOG_FROM_RATIO ? 'log' : 'linear' };
}

function stepOf(unit: string, min: number): number {
  if (unit === 'ppm') return 100;
  if (unit !== 'µs') return 1;
  return min === 0 ? 100 : Math.min(min, 1000);
}

/** Returns each node's sync latency. `own` is true if the node overrides the shared value. */
export function nodeSyncs(
  config: Pick<Config, 'nodes' | 'syncMicros' | 'nodeSyncMicros'>,
  nodes = config.nodes,
): readonly { readonly node: number; readonly micros: number; readonly own: boolean }[] {
  return Array.from({ length: nodes }, (_, i) => {
    const own = config.nodeSyncMicros[i] ?? null;
    return { node: i + 1, micros: own ?? config.syncMicros, own: own !== null };
  });
}

export const isReadBy = (name: FieldName, protocol: ProtocolName): boolean => (FIELDS[name].only ?? protocol) === protocol;
