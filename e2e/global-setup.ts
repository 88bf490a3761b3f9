// Finds Chromium once, and passes its path to the test workers.
import { BROWSER_ENV_VAR, findBrowser } from '../tools/browser.mjs';

export default async function globalSetup(): Promise<void> {
  const path = await findBrowser();
  if (path === null) throw new Error(`No Chromium was found. Run \`npm test\` to install one, or set ${BROWSER_ENV_VAR} to its path.`);
  process.env[BROWSER_ENV_VAR] = path;
}
