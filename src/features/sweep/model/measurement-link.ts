// Shared code for links to parameter sweeps, comparisons and explorations. A link contains only the parameters and the engine version, so
// opening the link recomputes the results.
import { encodeReadableUrlValue, formatFragment, type FragmentParams, type UrlFragmentInput } from '../../../base/url-fragment.ts';
import { ok, errorResult, type Result } from '../../../base/result.ts';
import { parseWorldConfig, DEFAULT_CONFIG, type WorldConfig } from '../../../core/sim/config.ts';
import { ENGINE_VERSION } from '../../../core/trace/version.ts';
import { changedConfigFields, printConfigChange, parseConfigChange } from '../../../core/scenario/config-change.ts';

export const formatMeasurementUrlHash = (values: UrlFragmentInput): string =>
  formatFragment({ ...values, engine: ENGINE_VERSION }, encodeReadableUrlValue);

export const invalidUrlParamError = <T>(params: FragmentParams, name: string, expected: string): Result<T> =>
  errorResult(`The link has ${name}=${(params.get(name) ?? '').slice(0, 40)}; expected ${expected}.`);

/** Tells the reader of an exported file how to repeat the measurement. Gives only the URL fragment, as the app's URL is unknown. */
export const describeHowToRemeasure = (fragment: string): string =>
  `To measure it again, add this to the address of Synod: \`#${fragment}\``;

/** Returns a warning if the link was created with a different engine version, otherwise null. */
export function engineMismatchWarning(params: FragmentParams): string | null {
  const engine = Number(params.get('engine')) || ENGINE_VERSION;
  return engine === ENGINE_VERSION ? null : `The link was made with engine ${engine}, and this is engine ${ENGINE_VERSION}.`;
}

/** Formats the link's `with` parameter: the settings that differ from the defaults, or null if none differ. */
export const formatLinkSettings = (config: WorldConfig): string | null =>
  printConfigChange(Object.fromEntries(changedConfigFields(DEFAULT_CONFIG, config).map((name) => [name, config[name]]))) || null;

export function parseLinkSettings(params: FragmentParams, fallback: WorldConfig): Result<WorldConfig> {
  const text = params.get('with');
  if (text === undefined) return ok(fallback);
  const change = parseConfigChange(text);
  return change.ok ? parseWorldConfig(change.value) : change;
}
