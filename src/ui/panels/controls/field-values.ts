// Display units, scales and steps of config fields. The fields and their ranges are defined in core/sim/config/config.ts, and values keep that
// table's units.
import { capitalize, formatDuration, formatInteger, groupBy, nodeName, notateProse } from '../../../base/index.ts';
import type { WorldConfig, ConfigFieldName } from '../../../core/sim/types.ts';
import type { ConfigFieldSpec } from '../../../core/sim/config/field-spec.ts';
import { CONFIG_FIELDS } from '../../../core/sim/config/fields.ts';
import { protocolHelpOf, protocolUsesSetting, termsOf } from '../../../core/sim/protocol/protocol-catalog.ts';
import {
  PROTOCOL_NAMES,
  PROTOCOL_TITLES,
  type ProtocolName,
  type AnyRuleSwitch,
  type HasProtocolName,
} from '../../../core/sim/protocol/protocol-registry.ts';

export type FieldValue = number | string | boolean;
export type ConfigFieldGroup = ConfigFieldSpec['group'];

const PPM_PER_PERCENT = 10_000;
/** Minimum max/min ratio at which a slider becomes logarithmic. */
const LOG_FROM_RATIO = 100;

/** Returns a group's fields in `CONFIG_FIELDS` order: those that can change mid-run if `live`, otherwise those that cannot. */
export function configFieldsInGroup(group: ConfigFieldGroup, live: boolean): readonly ConfigFieldName[] {
  return (Object.keys(CONFIG_FIELDS) as ConfigFieldName[]).filter(
    (name) => CONFIG_FIELDS[name].group === group && CONFIG_FIELDS[name].live === live,
  );
}

/** Splits a group's fields into sections by heading. Fields without a heading are under ''. */
export function configSectionsInGroup(
  group: ConfigFieldGroup,
  live: boolean,
): readonly { readonly part: string; readonly fields: readonly ConfigFieldName[] }[] {
  const parts = groupBy(configFieldsInGroup(group, live), (name) => CONFIG_FIELDS[name].part ?? '');
  return [...parts].map(([part, fields]) => ({ part, fields }));
}

/** Returns the group's fields that have no section heading. */
export const unsectionedFields = (group: ConfigFieldGroup, live: boolean): readonly ConfigFieldName[] =>
  configSectionsInGroup(group, live).find(({ part }) => part === '')?.fields ?? [];

/** Formats a numeric field in a readable unit, such as `1.5 ms`, `2.5 %` or `8`. */
export function formatFieldNumber(name: ConfigFieldName, value: number): string {
  const spec = CONFIG_FIELDS[name];
  if (spec.type !== 'number') return String(value);
  if (value === 0 && spec.zero !== undefined) return spec.zero;
  if (name === 'preferredLeader') return nodeName(value);
  if (spec.unit === 'µs') return formatDuration(value);
  if (spec.unit === 'ppm') return `${Number((value / PPM_PER_PERCENT).toPrecision(3))} %`;
  return spec.unit === '%' ? `${value} %` : formatInteger(value);
}

export function formatFieldValue(name: ConfigFieldName, value: FieldValue): string {
  if (typeof value === 'number') return formatFieldNumber(name, value);
  if (name === 'protocol') return termsOf({ protocol: value as ProtocolName }).title;
  if (typeof value === 'boolean') return value ? 'on' : 'off';
  const label = fieldChoiceLabel(name, value).toLowerCase();
  return label.replace(/,(?=\S)/g, ', ');
}

interface ChoiceText {
  readonly label: string;
  readonly description: string | ((protocol: ProtocolName) => string);
}

/** Labels and help text for the options of config fields, where the option's name is not self-explanatory. */
const CHOICE_TEXTS: Partial<Record<ConfigFieldName, Readonly<Record<string, ChoiceText>>>> = {
  election: { ble: { label: 'BLE', description: 'Ballot leader election, as in Omni-Paxos.' } },
  protocol: Object.fromEntries(PROTOCOL_NAMES.map((protocol) => [protocol, { label: PROTOCOL_TITLES[protocol], description: '' }])),
  readMode: {
    log: { label: 'Through the log', description: (protocol) => protocolHelpOf({ protocol }).logRead },
    quorum: {
      label: 'Leader with quorum check',
      description: (protocol) =>
        `The leader confirms its leadership with a quorum in one round trip. The read uses no log ${termsOf({ protocol }).entry.singular}.`,
    },
    'leader-lease': {
      label: 'Leader lease',
      description: 'The leader serves reads locally while its lease is valid. Otherwise it asks a quorum.',
    },
    'follower-lease': { label: 'Follower lease', description: 'A follower serves reads locally while it holds a lease from the leader.' },
    stale: { label: 'Stale read', description: 'Any node replies immediately from its own copy, which may be out of date.' },
  },
  syncPolicy: {
    group: { label: 'Group', description: 'One fsync covers all pending records. Replies wait for it.' },
    each: { label: 'Each record', description: 'Each record has its own fsync. Replies wait for it.' },
    early: {
      label: 'Early · unsafe',
      description: (protocol) =>
        `Nodes reply before fsync, so a crash can lose acknowledged data. This is not ${termsOf({ protocol }).family}.`,
    },
    background: {
      label: 'Background · unsafe',
      description: (protocol) => `Nodes reply immediately and call fsync periodically. This is not ${termsOf({ protocol }).family}.`,
    },
  },
};

export const fieldChoiceLabel = (name: ConfigFieldName, choice: string): string =>
  CHOICE_TEXTS[name]?.[choice]?.label ?? capitalize(choice);
export function describeFieldChoice(name: ConfigFieldName, choice: string, protocol: ProtocolName): string {
  const description = CHOICE_TEXTS[name]?.[choice]?.description ?? '';
  return typeof description === 'string' ? description : description(protocol);
}

/** Hides the follower-lease read mode if the protocol has no follower leases, unless it is the `current` choice. */
export const isConfigOptionAvailable = (choice: string, current: string, protocol: ProtocolName): boolean =>
  choice === current || choice !== 'follower-lease' || protocolUsesSetting({ protocol }, 'followerLeaseMicros');

export const describeSetting = (name: ConfigFieldName, config: HasProtocolName): string =>
  protocolHelpOf(config).settings[name] ?? notateProse(CONFIG_FIELDS[name].description);

interface FieldSliderRange {
  readonly min: number;
  readonly max: number;
  readonly step: number;
  readonly scale: 'linear' | 'log';
}

/** Returns the slider range for a numeric field. If the range starts at 0, a logarithmic scale starts at the smallest step. */
export function sliderRangeFor(name: ConfigFieldName): FieldSliderRange {
  const spec = CONFIG_FIELDS[name];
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

export interface NodeSyncLatency {
  readonly node: number;
  readonly micros: number;
  /** True if the node overrides the shared value. */
  readonly isOverride: boolean;
}

export function nodeSyncLatencies(
  config: Pick<WorldConfig, 'nodes' | 'syncMicros' | 'nodeSyncMicros'>,
  nodes = config.nodes,
): readonly NodeSyncLatency[] {
  return Array.from({ length: nodes }, (_, i) => {
    const own = config.nodeSyncMicros[i] ?? null;
    return { node: i + 1, micros: own ?? config.syncMicros, isOverride: own !== null };
  });
}

/** Formats the name of a switch that disables a safety rule: `skip-phase-1` becomes `Skip Phase 1`. */
export const formatRuleName = (name: AnyRuleSwitch): string => capitalize(name.replaceAll('-', ' ').replace('phase', 'Phase'));

/** A switch is named after the bug that it introduces, such as “Skip Phase 1”, so a sentence must not call that name a rule. */
export const nameBugs = (switches: readonly AnyRuleSwitch[]): string =>
  `the ${switches.length === 1 ? 'bug' : 'bugs'} “${switches.map(formatRuleName).join('”, “')}”`;
