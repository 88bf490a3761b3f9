/** What Vitest loads before the unit tests, with or without a mutant. */
export const SETUP_FILES = ['tools/tests/property-test-seed.ts', 'src/protocols/register/all.ts', 'src/old-runs/index.ts'];
