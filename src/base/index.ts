// The utilities that every layer uses. Those with a few specialized users, such as the graph serializer, are imported from their files.
export * from './arrays.ts';
export * from './assert.ts';
export * from './digest.ts';
export * from './file-limits.ts';
export * from './format.ts';
export * from './json.ts';
export * from './majority.ts';
export * from './memoize.ts';
export * from './notation/notate.ts';
export * from './notation/phrases.ts';
export * from './notation/notation.ts';
export * from './notation/terms.ts';
export * from './prng.ts';
export * from './result.ts';
export * from './slug.ts';
export * from './units.ts';
export * from './url-fragment.ts';
