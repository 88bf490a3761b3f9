// States the result of a sweep, and the settings under which it holds. A sentence reports a change only if that is measurable.
import { capitalize, formatDuration, formatWordList, nodeName, pluralize } from '../../../../base/index.ts';
import {
  formatSampleRange,
  isNegligibleDifference,
  isNotableDifference,
  MIN_SEEDS,
  TOO_FEW_SEEDS_TEXT,
} from '../../../../core/metrics/seed-statistics.ts';
import { configFieldLabel } from '../../../../core/narration/describe-input.ts';
import { DEFAULT_CONFIG } from '../../../../core/sim/config/config.ts';
import { CONFIG_FIELD_NAMES, CONFIG_FIELDS, type ConfigFieldName } from '../../../../core/sim/config/fields.ts';
import { describeLimitation, findSettingLimitation } from '../../../../core/sim/config/setting-limitations.ts';
import { protocolUsesSetting, termsOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { formatFieldValue, formatRuleName, nodeSyncLatencies } from '../../../../ui/panels/controls/field-values.ts';
import { sweepQuestionOf } from '../model/sweep-options.ts';
import { configWithSetting, runsOfPoint, type ParameterSweep, type SettingValue, type SweepPoint } from '../model/sweep.ts';
import type { SweepResult } from '../state/sweep-store.ts';
import {
  areDifferent,
  hasMeasurableDifference,
  listMetricSamples,
  risksWrites,
  sweepMetrics,
  type MetricSample,
  type MetricSpec,
} from './sweep-metrics.ts';
import { formatSweepValue } from './values.ts';

/** Answers the question about the swept setting, with one sentence for each of its metrics. Returns '' before the second point. */
export function summarizeSweep({ sweep, points }: SweepResult): string {
  if (points.length < 2) return '';
  const { field, base } = sweep;
  const unanswered = points.filter((point) => runsOfPoint(point).every(({ answered }) => answered === 0));
  if (unanswered.length === points.length) return 'No command was answered with any of these values.';
  const asked = sweepQuestionOf(field).metrics;
  const specs = sweepMetrics(termsOf(base));
  const trends = asked.filter((id) => id !== 'gone').map((id) => specs.find((metric) => metric.id === id)!);
  return [
    ...describeSweepLimitation(sweep),
    ...trends.flatMap((metric) => describeMetric(metric, listMetricSamples(points, metric.of), field)),
    ...(unanswered.length === 0
      ? []
      : [`No command was answered ${formatWordList(unanswered.map(({ value }) => placeOf(field, value)))}.`]),
    ...(asked.includes('gone') || points.some(risksWrites) ? [describeRisk(points, field)] : []),
    ...(runsOfPoint(points[0]!).length < MIN_SEEDS ? [TOO_FEW_SEEDS_TEXT] : []),
  ].join(' ');
}

/** Says why the other settings keep the swept one from taking its full effect, if they do so at every value. */
function describeSweepLimitation({ base, field, values }: ParameterSweep): readonly string[] {
  const limitations = values.flatMap((value) => {
    const config = configWithSetting(base, field, value);
    return findSettingLimitation({ ...config, initialWindow: config.window, nodeCount: config.nodes }, field) ?? [];
  });
  return limitations.length < values.length ? [] : [`This setting ${describeLimitation(limitations[0]!)}.`];
}

/** Names a value of the swept setting: `at 5 ms`, `at 7 nodes`, `with “Group”`. */
function placeOf(field: ConfigFieldName, value: SettingValue): string {
  if (typeof value === 'string') return `with “${formatSweepValue(field, value)}”`;
  if (field === 'nodes' || field === 'clients') return `with ${pluralize(value, field === 'nodes' ? 'node' : 'client')}`;
  if (field === 'window' || field === 'batchSize' || field === 'groupSize') return `at size ${value}`;
  return `at ${formatSweepValue(field, value)}`;
}

function describeMetric({ subject, unit, format }: MetricSpec, all: readonly MetricSample[], field: ConfigFieldName): readonly string[] {
  if (all.length < 2) return [];
  const withUnit = (figure: string): string => (unit === undefined ? figure : `${figure} ${unit}`);
  const describePoint = ({ mean, value }: MetricSample, i: number): string =>
    `${i === 0 ? withUnit(format(mean)) : format(mean)} ${placeOf(field, value)}`;
  const means = all.map(({ mean }) => mean);
  const range = withUnit(formatSampleRange(means, format));
  if (all[0]!.sample.length < MIN_SEEDS) return [`${capitalize(subject)} is ${range}.`];
  if (!hasMeasurableDifference(all))
    return isNotableDifference(means)
      ? [`${capitalize(subject)} is ${range}, but more seeds are needed to tell that from chance.`]
      : [`There is no measurable difference in ${subject} (${range}).`];
  if (CONFIG_FIELDS[field].type !== 'number') return [`${capitalize(subject)} is ${formatWordList(all.map(describePoint))}.`];
  const turns = findTurningPoints(all);
  const legs = turns.slice(1).map((to, i) => {
    const from = i === 0 ? ` from ${describePoint(turns[0]!, 0)}` : '';
    return `${to.mean > turns[i]!.mean ? 'rises' : 'falls'}${from} to ${describePoint(to, 1)}`;
  });
  const levelsOff = all.slice(all.indexOf(turns.at(-1)!) + 1);
  const isLevel = levelsOff.length > 0 && levelsOff.every(({ mean }) => isNegligibleDifference(mean, turns.at(-1)!.mean));
  return [`${capitalize(subject)} ${legs.join(', then ')}${isLevel ? ', and then levels off' : ''}.`];
}

/**
 * Returns the ends of the largest measurable change, and the first and the last sample if the metric measurably goes the other way there.
 * If the metric levels off, the change ends where that begins. The samples must have a measurable difference.
 */
function findTurningPoints(all: readonly MetricSample[]): readonly MetricSample[] {
  const changes = all.flatMap((a, i) => all.slice(i + 1).flatMap((b) => (areDifferent(a, b, all) ? [[a, b] as const] : [])));
  const sizeOf = ([a, b]: readonly [MetricSample, MetricSample]): number => Math.abs(a.mean - b.mean);
  const [from, to] = changes.reduce((largest, change) => (sizeOf(change) > sizeOf(largest) ? change : largest));
  const isReversal = (a: MetricSample, b: MetricSample): boolean => areDifferent(a, b, all) && b.mean > a.mean !== to.mean > from.mean;
  const [first, last] = [all[0]!, all.at(-1)!];
  const before = isReversal(first, from) ? [first] : [];
  if (isReversal(to, last)) return [...before, from, to, last];
  const isLevelFrom = (start: MetricSample, i: number): boolean =>
    i > all.indexOf(from) &&
    areDifferent(from, start, all) &&
    all.slice(i + 1).every((later) => isNegligibleDifference(start.mean, later.mean));
  return [...before, from, all.slice(0, all.indexOf(to)).find(isLevelFrom) ?? to];
}

function describeRisk(points: readonly SweepPoint[], field: ConfigFieldName): string {
  const risks = points.filter(risksWrites).map((point, i) => {
    const worst = Math.max(...runsOfPoint(point).map(({ gone }) => gone));
    return `${i === 0 ? pluralize(worst, 'acknowledged write') : worst} ${placeOf(field, point.value)}`;
  });
  if (risks.length === 0) return 'A power failure would have lost no acknowledged write at any sampled moment.';
  return `A power failure could have lost ${formatWordList(risks)}${risks.length < points.length ? ', and none otherwise' : ''}.`;
}

/** These settings are listed even if they have their default values. */
const MAIN_FIELDS: readonly ConfigFieldName[] = ['nodes', 'delayMicros', 'syncMicros', 'clients', 'thinkMicros', 'window'];

/** Lists the main settings, and every other one that differs from its default. */
export function describeSweepSettings({ base, field: varied }: ParameterSweep): string {
  const isListed = (field: ConfigFieldName): boolean => MAIN_FIELDS.includes(field) || base[field] !== DEFAULT_CONFIG[field];
  const fields = CONFIG_FIELD_NAMES.filter((field) => field !== varied && protocolUsesSetting(base, field) && isListed(field));
  const ownDisks = nodeSyncLatencies(base, base.nodeSyncMicros.length).filter(({ isOverride }) => isOverride);
  return `${[
    ...fields.map((field) => `${configFieldLabel(field, termsOf(base))} ${formatFieldValue(field, base[field])}`),
    ...ownDisks.map(({ node, micros }) => `fsync latency of ${nodeName(node)} ${formatDuration(micros)}`),
    ...base.switches.map((name) => `Bug “${formatRuleName(name)}”`),
  ].join(' · ')}.`;
}
