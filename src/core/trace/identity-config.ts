import { sameJson } from '../../base/index.ts';
import { settingsAddedAfter } from '../sim/config/config.ts';
import { IDENTITY_FILE_VERSION } from './version.ts';

/** Returns a stored configuration in the form that checksums cover. A setting added after `IDENTITY_FILE_VERSION` counts only if it is used. */
export function toIdentityConfig(config: object): object {
  const unused: Readonly<Record<string, unknown>> = settingsAddedAfter(IDENTITY_FILE_VERSION);
  return Object.fromEntries(Object.entries(config).filter(([name, value]) => !sameJson(unused[name], value)));
}
