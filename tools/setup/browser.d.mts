// Types of browser.mjs, for the end-to-end tests.
export const BROWSER_ENV_VAR: string;
export function findBrowser(): Promise<string | null>;
export function requireBrowser(): Promise<string>;
