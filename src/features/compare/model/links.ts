// Encodes comparisons, sweeps and explorations as URL fragments. A fragment contains only the parameters, so opening it repeats the
// measurement.
import { ok, refuse, type Result } from '../../../base/result.ts';
import { FAULTS, MOST_OF_A_FAULT, NO_FAULTS, type Fault } from '../../../core/search/bounds.ts';
import { printMicros, readMicros } from '../../../core/scenario/words.ts';
import { checkConfig, DEFAULT_CONFIG, type Config, type FieldName } from '../../../core/sim/config.ts';
import type { Sweep } from '../../sweep/model/sweep.ts';
import { checkValues, SPAN_BOUNDS, WARM_UP_BOUNDS } from '../../sweep/model/varied.ts';
import { ENGINE_VERSION } from '../../../core/trace/version.ts';
import { changedFields, printChange, readChange } from '../../what-if/model/change.ts';
import { clusterOf, DEFAULT_SEEDS, MAX_SEEDS, standardComparison, TOPICS, type Comparison } from './comparison.ts';

/** The subset of `URLSearchParams` that the parsers need. */
export interface Params {
  get(name: string): string | null;
}

// Leaves characters that are legal in a fragment unescaped, for readability.
const escaped = (text: string): string =>
  encodeURIComponent(text)
    .replace(/%2C|%3A|%3D/g, decodeURIComponent)
    .replaceAll('%20', '+');

const fragmentOf = (parts: Readonly<Record<string, string | number>>): string =>
  Object.entries({ ...parts, engine: ENGINE_VERSION })
    .flatMap(([name, value]) => (String(value) === '' ? [] : [`${name}=${escaped(String(value))}`]))
    .join('&');

const unfit = <T>(params: Params, name: string, expected: string): Result<T> =>
  refuse(`The link has ${name}=${(params.get(name) ?? '').slice(0, 40)}; expected ${expected}.`);

/** Instructions for an exported file, which cannot know the URL at which Synod is served. */
export const sayHowToRepeat = (fragment: string): string => `To measure it again, add this to the address of Synod: \`#${fragment}\``;

/** Returns a warning if the link was created with a different engine version, otherwise null. */
export function otherEngine(params: Params): string | null {
  const engine = Number(params.get('engine')) || ENGINE_VERSION;
  return engine === ENGINE_VERSION ? null : `The link was made with engine ${engine}, and this is engine ${ENGINE_VERSION}.`;
}

const printSettings = (config: Config): string =>
  printChange(Object.fromEntries(changedFields(DEFAULT_CONFIG, config).map((name) => [name, config[name]])));

function readSettings(params: Params, otherwise: Config): Result<Config> {
  const text = params.get('with');
  if (text === null) return ok(otherwise);
  const change = readChange(text);
  return change.ok ? checkConfig(change.value) : change;
}

export const comparisonFragment = ({ topic, seeds, cluster }: Comparison): string =>
  fragmentOf({ compare: topic, seeds, with: printSettings(cluster) });

export function readComparison(params: Params): Result<Comparison> {
  const topic = TOPICS.find((t) => t === params.get('compare'));
  if (topic === undefined) return unfit(params, 'compare', `one of ${TOPICS.join(', ')}`);
  const seeds = Number(params.get('seeds') ?? DEFAULT_SEEDS);
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_SEEDS) return unfit(params, 'seeds', `1 to ${MAX_SEEDS}`);
  const settings = readSettings(params, standardComparison(topic).cluster);
  if (!settings.ok) return settings;
  const cluster = clusterOf(topic === 'outages' ? {} : settings.value);
  const [unused] = changedFields(DEFAULT_CONFIG, settings.value).filter((name) => cluster[name] === DEFAULT_CONFIG[name]);
  return unused === undefined ? ok({ topic, seeds, cluster }) : refuse(`The link sets ${unused}, which this comparison chooses itself.`);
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

export function readSweep(params: Params): Result<Sweep> {
  const field = (params.get('measure') ?? '').slice(0, 40) as FieldName;
  const values = checkValues(
    field,
    params
      .get('values')
      ?.split(',')
      .map((word) => (/^\d+$/.test(word) ? Number(word) : word)) ?? [],
  );
  if (!values.ok) return values;
  const warmUp = readTime(params, 'warm-up', WARM_UP_BOUNDS);
  if (!warmUp.ok) return warmUp;
  const span = readTime(params, 'span', SPAN_BOUNDS);
  if (!span.ok) return span;
  const base = readSettings(params, DEFAULT_CONFIG);
  return base.ok ? ok({ base: base.value, field, values: values.value, warmUpMicros: warmUp.value, spanMicros: span.value }) : base;
}

function readTime(params: Params, name: string, { min, max }: { readonly min: number; readonly max: number }): Result<number> {
  const micros = readMicros(params.get(name) ?? '');
  return micros !== null && micros >= min && micros <= max ? ok(micros) : unfit(params, name, `${printMicros(min)} to ${printMicros(max)}`);
}

export interface Exploration {
  readonly faults: Readonly<Record<Fault, number>>;
  readonly condition: string;
}

/** In a link, this fragment follows the part that identifies the run and the point in it. */
export const explorationFragment = ({ faults, condition }: Exploration): string =>
  fragmentOf({ explore: FAULTS.flatMap((f) => (faults[f] === 0 ? [] : [`${f}:${faults[f]}`])).join() || 'none', condition });

export function readExploration(params: Params): Result<Exploration> {
  const text = params.get('explore') ?? '';
  const faults = { ...NO_FAULTS };
  for (const word of text === 'none' ? [] : text.split(',')) {
    const [, name, times] = /^(\w+):(\d+)$/.exec(word) ?? [];
    const fault = FAULTS.find((f) => f === name);
    if (fault === undefined || Number(times) > MOST_OF_A_FAULT)
      return unfit(params, 'explore', `none, or counts up to ${MOST_OF_A_FAULT}, as candidacies:1,crashes:2`);
    faults[fault] = Number(times);
  }
  return ok({ faults, condition: params.get('condition') ?? '' });
}
