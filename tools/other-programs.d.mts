// Types of other-programs.mjs, for the end-to-end tests.
export const OTHERS: Readonly<Record<string, { readonly journeys: string }>>;
export function findOther(name: string): string | null;
