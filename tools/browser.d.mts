// Types of browser.mjs, for the end-to-end tests.
export const VARIABLE: string;
export function findBrowser(): Promise<string | null>;
export function requireBrowser(): Promise<string>;
