// Minimum supported browser versions, used for the build targets and for the message shown in older browsers.
import type { Plugin } from 'vite';

// Based on MDN's compatibility data for the APIs and styles in use. Only Firefox was tested in old versions: 122 passes the end-to-end
// tests, and 120 shows the message.
const MIN_BROWSER_VERSIONS = { Chrome: 117, Edge: 117, Firefox: 121, Safari: 16.4 } as const;

export const BROWSER_TARGETS: string[] = Object.entries(MIN_BROWSER_VERSIONS).map(([name, version]) => `${name.toLowerCase()}${version}`);

const NAMES = new Intl.ListFormat('en').format(Object.entries(MIN_BROWSER_VERSIONS).map(([name, version]) => `${name} ${version}`));
const UNSUPPORTED_MESSAGE = `This browser is too old for Synod. ${NAMES} can show it, and all that are newer.`;

/**
 * Inline script, in syntax that every browser parses, that tests the newest features Synod needs: `:has` (Firefox), subgrid (Chrome and
 * Edge) and `DecompressionStream` (Safari). On failure it replaces the body, which removes the root element and so keeps the app from
 * starting.
 */
export const BROWSER_CHECK_SCRIPT = `
if (!(window.CSS && CSS.supports && CSS.supports('selector(:has(a))') && CSS.supports('grid-template-columns', 'subgrid') && window.DecompressionStream)) {
  document.body.textContent = ${JSON.stringify(UNSUPPORTED_MESSAGE)};
  document.body.style.cssText = 'margin: 2em; font: 1.2em sans-serif';
}
`;

export const browserCheckPlugin = (): Plugin => ({
  name: 'synod:oldest',
  transformIndexHtml: () => [{ tag: 'script', children: BROWSER_CHECK_SCRIPT, injectTo: 'body' }],
});
