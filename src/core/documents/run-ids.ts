// A run's ID consists of its site, the time of its creation and a random token.

const RUN_ID = /^synod ((?:[^ %]|%[0-7][\dA-F])+) ([\dT-]+) ([0-9a-f]{16})$/;

/** Returns the site whose library created a run ID, or null for any other ID. */
export function siteOfRunId(id: string): string | null {
  const [, encoded] = RUN_ID.exec(id) ?? [];
  return encoded === undefined ? null : decodeURIComponent(encoded);
}

/** Returns the ID that a run has on `site`. Any other ID stays as it is. */
export const moveRunId = (id: string, site: string): string =>
  id.replace(RUN_ID, (_id, _site, time: string, token: string) => `synod ${encodeURIComponent(site)} ${time} ${token}`);

/** Returns an ID on `site` that has the time of `id`, and another token of 16 hexadecimal digits. */
export const makeRunIdWithToken = (id: string, site: string, token: string): string =>
  `synod ${encodeURIComponent(site)} ${RUN_ID.exec(id)?.[2] ?? '1970-01-01T000000000'} ${token}`;
