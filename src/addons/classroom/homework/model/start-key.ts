import { jsonChecksum } from '../../../../base/index.ts';
import type { LoadedScenario } from '../../../../core/scenario/open-scenario.ts';
import { toStoredConfig } from '../../../../core/sim/config/config.ts';
import { toIdentityConfig } from '../../../../core/trace/identity-config.ts';

/** Returns a key that is equal for two starts if a submission for one also counts for the other. Stored marks contain it, so it never changes. */
export const startKeyOf = ({ header, journal, startEvent }: Pick<LoadedScenario, 'header' | 'journal' | 'startEvent'>): string =>
  jsonChecksum([toIdentityConfig(toStoredConfig(header.config)), header.disks ?? null, journal, startEvent]);
