export function buildIfStale(options?: { readonly force?: boolean }): boolean;
