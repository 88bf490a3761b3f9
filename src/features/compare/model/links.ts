// Encodes comparisons, sweeps and explorations as URL fragments. A fragment contains only the parameters, so opening it repeats the
// measurement.
import { escapeReadably, formatFragment, type FragmentParams, type FragmentValues } from '../../../base/url-fragment.ts';
import { ok, errorResult, type Result } from '../../../base/result.ts';
import { EXPLORER_FAULTS, MAX_FAULT_COUNT, NO_FAULTS, type ExplorerFault } from '../../../core/search/bounds.ts';
import { printMicros, readMicros } from '../../../core/scenario/token-reader.ts';
import { parseWorldConfig, DEFAULT_CONFIG, type WorldConfig, type ConfigFieldName } from '../../../core/sim/config.ts';
import type { Sweep } from '../../sweep/model/sweep.ts';
import { checkSweepValues, SWEEP_DURATION_BOUNDS, WARM_UP_BOUNDS } from '../../sweep/model/sweep-options.ts';
import { ENGINE_VERSION } from '../../../core/trace/version.ts';
import { changedFields, printConfigChange, parseConfigChange } from '../../what-if/model/config-change.ts';
import {
  toComparisonCluster,
  DEFAULT_COMPARISON_SEEDS,
  MAX_COMPARISON_SEEDS,
  defaultComparison,
  COMPARISON_TOPICS,
  type ProtocolComparison,
} from './comparison.ts';

const fragmentOf = (values: FragmentValues): string => formatFragment({ ...values, engine: ENGINE_VERSION }, escapeReadably);

const invalidParam = <T>(params: FragmentParams, name: string, expected: string): Result<T> =>
  errorResult(`The link has ${name}=${(params.get(name) ?? '').slice(0, 40)}; expected ${expected}.`);

/** Instructions for an exported file, which cannot know the URL at which Synod is served. */
export const describeHowToRepeat = (fragment: string): string => `To measure it again, add this to the address of Synod: \`#${fragment}\``;

/** Returns a warning if the link was created with a different engine version, otherwise null. */
export function engineMismatchWarning(params: FragmentParams): string | null {
  const engine = Number(params.get('engine')) || ENGINE_VERSION;
  return engine === ENGINE_VERSION ? null : `The link was made with engine ${engine}, and this is engine ${ENGINE_VERSION}.`;
}

const printSettings = (config: WorldConfig): string | null =>
  printConfigChange(Object.fromEntries(changedFields(DEFAULT_CONFIG, config).map((name) => [name, config[name]]))) || null;

function readSettings(params: FragmentParams, fallback: WorldConfig): Result<WorldConfig> {
  const text = params.get('with');
  if (text === undefined) return ok(fallback);
  const change = parseConfigChange(text);
  return change.ok ? parseWorldConfig(change.value) : change;
}

export const comparisonFragment = ({ topic, seeds, cluster }: ProtocolComparison): string =>
  fragmentOf({ compare: topic, seeds, with: printSettings(cluster) });

export function parseComparisonFragment(params: FragmentParams): Result<ProtocolComparison> {
  const topic = COMPARISON_TOPICS.find((t) => t === params.get('compare'));
  if (topic === undefined) return invalidParam(params, 'compare', `one of ${COMPARISON_TOPICS.join(', ')}`);
  const seeds = Number(params.get('seeds') ?? DEFAULT_COMPARISON_SEEDS);
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_COMPARISON_SEEDS)
    return invalidParam(params, 'seeds', `1 to ${MAX_COMPARISON_SEEDS}`);
  const settings = readSettings(params, defaultComparison(topic).cluster);
  if (!settings.ok) return settings;
  const cluster = toComparisonCluster(topic === 'outages' ? {} : settings.value);
  const [unused] = changedFields(DEFAULT_CONFIG, settings.value).filter((name) => cluster[name] === DEFAULT_CONFIG[name]);
  return unused === undefined
    ? ok({ topic, seeds, cluster })
    : errorResult(`The link sets ${unused}, which this comparison chooses itself.`);
}

export const sweepFragment = ({ field, values, warmUpMicros, spanMicros, base }: Sweep): string =>
  fragmentOf({
    measure: field,
    values: values.join(),
    'warm-up': printMicros(warmUpMicros),
    span: printMicros(spanMicros),
    // A sweep starts new clusters, which do not include nodes that the run added later.
    with: printSettings({ ...base, nodeSyncMicros: base.nodeSyncMicros.slice(0, 9) }),
  });

export function parseSweepFragment(params: FragmentParams): Result<Sweep> {
  const field = (params.get('measure') ?? '').slice(0, 40) as ConfigFieldName;
  const values = checkSweepValues(
    field,
    params
      .get('values')
      ?.split(',')
      .map((word) => (/^\d+$/.test(word) ? Number(word) : word)) ?? [],
  );
  if (!values.ok) return values;
  const warmUp = readTime(params, 'warm-up', WARM_UP_BOUNDS);
  if (!warmUp.ok) return warmUp;
  const span = readTime(params, 'span', SWEEP_DURATION_BOUNDS);
  if (!span.ok) return span;
  const base = readSettings(params, DEFAULT_CONFIG);
  return base.ok ? ok({ base: base.value, field, values: values.value, warmUpMicros: warmUp.value, spanMicros: span.value }) : base;
}

function readTime(params: FragmentParams, name: string, { min, max }: { readonly min: number; readonly max: number }): Result<number> {
  const micros = readMicros(params.get(name) ?? '');
  return micros !== null && micros >= min && micros <= max
    ? ok(micros)
    : invalidParam(params, name, `${printMicros(min)} to ${printMicros(max)}`);
}

export interface ExplorationLinkParams {
  readonly faults: Readonly<Record<ExplorerFault, number>>;
  readonly condition: string;
}

/** `trace` is the packed run, and `event` is the point at which the exploration starts. */
export const explorationFragment = (trace: string, event: number, { faults, condition }: ExplorationLinkParams): string =>
  fragmentOf({
    trace,
    event,
    explore: EXPLORER_FAULTS.flatMap((f) => (faults[f] === 0 ? [] : [`${f}:${faults[f]}`])).join() || 'none',
    condition: condition || null,
  });

export function parseExplorationFragment(params: FragmentParams): Result<ExplorationLinkParams> {
  const text = params.get('explore') ?? '';
  const faults = { ...NO_FAULTS };
  for (const word of text === 'none' ? [] : text.split(',')) {
    const [, name, times] = /^(\w+):(\d+)$/.exec(word) ?? [];
    const fault = EXPLORER_FAULTS.find((f) => f === name);
    if (fault === undefined || Number(times) > MAX_FAULT_COUNT)
      return invalidParam(params, 'explore', `none, or counts up to ${MAX_FAULT_COUNT}, as candidacies:1,crashes:2`);
    faults[fault] = Number(times);
  }
  return ok({ faults, condition: params.get('condition') ?? '' });
}
