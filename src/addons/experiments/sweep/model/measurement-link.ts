// Shared code for links to parameter sweeps, comparisons and explorations. A link contains only the parameters and the engine version, so
// opening the link recomputes the results.
import {
  encodeReadableUrlValue,
  formatFragment,
  ok,
  errorResult,
  type FragmentParams,
  type UrlFragmentInput,
  type Result,
} from '../../../../base/index.ts';
import { parseWorldConfig, toStoredConfig, DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/config/config.ts';
import { changedConfigFields, printConfigChange, parseConfigChange } from '../../../../core/scenario/config-change.ts';
import { toCurrentEngine } from '../../../../core/sim/config/switches.ts';
import { ENGINE_VERSION, isOldEngine, KNOWN_ENGINES } from '../../../../core/sim/engines.ts';

export const formatMeasurementUrlHash = (values: UrlFragmentInput): string =>
  formatFragment({ ...values, engine: ENGINE_VERSION }, encodeReadableUrlValue);

export const invalidUrlParamError = <T>(params: FragmentParams, name: string, expected: string): Result<T> =>
  errorResult(`The link has ${name}=${(params.get(name) ?? '').slice(0, 40)}; expected ${expected}.`);

/** Tells the reader of an exported file how to repeat the measurement. Gives only the URL fragment, as the app's URL is unknown. */
export const describeHowToRemeasure = (fragment: string): string => `To measure it again, append this to Synod’s URL: \`#${fragment}\``;

/** Returns a warning if another engine made the link, and otherwise null. */
export function engineMismatchWarning(params: FragmentParams): string | null {
  const engine = Number(params.get('engine')) || ENGINE_VERSION;
  const isCurrent = KNOWN_ENGINES.includes(engine) && !isOldEngine(engine);
  return isCurrent ? null : `The link was made with engine ${engine}, but Synod measures only on engine ${ENGINE_VERSION}.`;
}

/** Formats the link's `with` parameter: the settings that differ from the defaults, or null if none differ. */
export function formatLinkSettings(config: WorldConfig): string | null {
  const changed = changedConfigFields(DEFAULT_CONFIG, toStoredConfig(config));
  return printConfigChange(Object.fromEntries(changed.map((name) => [name, config[name]]))) || null;
}

/** Reads the configuration from the link's `with` parameter. A link without one gets `fallback`. */
export function parseLinkSettings(params: FragmentParams, fallback: WorldConfig): Result<WorldConfig> {
  const text = params.get('with');
  if (text === undefined) return ok(fallback);
  const change = parseConfigChange(text);
  return change.ok ? parseWorldConfig(toCurrentEngine({ ...DEFAULT_CONFIG, ...change.value })) : change;
}
