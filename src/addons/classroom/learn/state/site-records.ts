// What this browser remembers about the course work of each site of the origin.
import * as v from 'valibot';
import { readLocalJson, writeLocalJson } from '../../../../ui/state/persistence/local-storage.ts';
import { currentSite } from '../../../../ui/state/runs/tab-state.ts';

const keyOf = (site: string, name: string): string => `synod ${site} ${name}`;

const OwnerSchema = v.fallback(v.nullable(v.string()), null);

/** Returns the site of the first course with an ID that was opened at a path. The work stored under the path belongs to that course. */
export const findPathOwner = (path: string): string | null => v.parse(OwnerSchema, readLocalJson(keyOf(path, 'course-owner')));

export const claimPath = (path: string): void => void writeLocalJson(keyOf(path, 'course-owner'), currentSite());

const SitesSchema = v.fallback(v.array(v.string()), []);

/** Lists the sites whose work the student has copied to a site, or has declined there. */
export const listHandledSites = (site: string): readonly string[] => v.parse(SitesSchema, readLocalJson(keyOf(site, 'handled-sites')));

export function markSitesHandled(sites: readonly string[]): void {
  writeLocalJson(keyOf(currentSite(), 'handled-sites'), [...new Set([...listHandledSites(currentSite()), ...sites])]);
}
