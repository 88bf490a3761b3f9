// Types of test-files.mjs, for the Vite configuration.
export function findTestFiles(folders: readonly string[], pattern: RegExp): string[];
