// Minimum supported browser versions, used for the build targets and for the message shown in older browsers.
import type { Plugin } from 'vite';

// Based on MDN's compatibility data for the APIs and styles in use. Only Firefox was tested in old versions: 122 passes the end-to-end
// tests, and 120 shows the message.
const OLDEST = { Chrome: 117, Edge: 117, Firefox: 121, Safari: 16.4 } as const;

export const TARGETS: string[] = Object.entries(OLDEST).map(([name, version]) => `${name.toLowerCase()}${version}`);

const NAMES = new Intl.ListFormat('en').format(Object.entries(OLDEST).map(([name, version]) => `${name} ${version}`));
const SENTENCE = `This browser is too old for Synod. ${NAMES} can show it, and all that are newer.`;

/**
 * Inline script, in syntax that every browser parses, that tests the newest features Synod needs: `:has` (Firefox), subgrid (Chrome and
 * Edge) and `DecompressionStream` (Safari). On failure it replaces the body, which removes the root element and so keeps the app from
 * starting.
 */
export const GUARD = `
if (!(window.CSS && CSS.supports && CSS.supports('selector(:has(a))') && CSS.supports('grid-template-columns', 'subgrid') && window.DecompressionStream)) {
  document.body.textContent = ${JSON.stringify(SENTENCE)};
  document.body.style.cssText = 'margin: 2em; font: 1.2em sans-serif';
}
`;

export const oldest = (): Plugin => ({
  name: 'synod:oldest',
  transformIndexHtml: () => [{ tag: 'script', children: GUARD, injectTo: 'body' }],
});
