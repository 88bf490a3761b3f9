// Builds the page if needed, and passes the path of Chromium to the test workers.
import { BROWSER_ENV_VAR, findBrowser } from '../tools/setup/browser.mjs';
import { buildIfStale } from '../tools/build/build-if-stale.mjs';

export default async function globalSetup(): Promise<void> {
  // A test that runs `synod site` would otherwise rebuild dist/ while other tests load it.
  if (!buildIfStale()) throw new Error('The page could not be built.');
  const path = await findBrowser();
  if (path === null) throw new Error(`No Chromium was found. Run \`npm test\` to install one, or set ${BROWSER_ENV_VAR} to its path.`);
  process.env[BROWSER_ENV_VAR] = path;
}
