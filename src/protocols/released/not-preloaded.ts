// Stands in for `index.ts` as `#preloaded-algorithms` in browser builds, which load the released algorithms on demand.
export const RELEASED_ALGORITHMS = null;
