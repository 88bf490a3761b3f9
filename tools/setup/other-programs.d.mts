// Types of other-programs.mjs, for the end-to-end tests.
export const EXTERNAL_PROGRAMS: Readonly<Record<string, { readonly specs: string }>>;
export function findExternalProgram(name: string): string | null;
