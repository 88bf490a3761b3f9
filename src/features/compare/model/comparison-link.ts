// Example: `#compare=costs&seeds=20&with=nodes=3+delay=5ms`.
import type { FragmentParams } from '../../../base/url-fragment.ts';
import { ok, errorResult, type Result } from '../../../base/result.ts';
import { DEFAULT_CONFIG } from '../../../core/sim/config.ts';
import { changedConfigFields } from '../../../core/scenario/config-change.ts';
import {
  toComparisonCluster,
  DEFAULT_COMPARISON_SEEDS,
  MAX_COMPARISON_SEEDS,
  defaultProtocolComparison,
  COMPARISON_TOPIC_IDS,
  type ProtocolComparison,
} from './comparison.ts';
import {
  formatMeasurementUrlHash,
  invalidUrlParamError,
  parseLinkSettings,
  formatLinkSettings,
} from '../../sweep/model/measurement-link.ts';

export const comparisonFragment = ({ topic, seeds, cluster }: ProtocolComparison): string =>
  formatMeasurementUrlHash({ compare: topic, seeds, with: formatLinkSettings(cluster) });

export function parseComparisonFragment(params: FragmentParams): Result<ProtocolComparison> {
  const topic = COMPARISON_TOPIC_IDS.find((t) => t === params.get('compare'));
  if (topic === undefined) return invalidUrlParamError(params, 'compare', `one of ${COMPARISON_TOPIC_IDS.join(', ')}`);
  const seeds = Number(params.get('seeds') ?? DEFAULT_COMPARISON_SEEDS);
  if (!Number.isInteger(seeds) || seeds < 1 || seeds > MAX_COMPARISON_SEEDS)
    return invalidUrlParamError(params, 'seeds', `1 to ${MAX_COMPARISON_SEEDS}`);
  const settings = parseLinkSettings(params, defaultProtocolComparison(topic).cluster);
  if (!settings.ok) return settings;
  const cluster = toComparisonCluster(topic === 'outages' ? {} : settings.value);
  const [unused] = changedConfigFields(DEFAULT_CONFIG, settings.value).filter((name) => cluster[name] === DEFAULT_CONFIG[name]);
  return unused === undefined
    ? ok({ topic, seeds, cluster })
    : errorResult(`The link sets ${unused}, which this comparison chooses itself.`);
}
