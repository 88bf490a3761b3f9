import { describe, expect, it } from 'vitest';
import { rankMatches, type Searchable } from './rank-matches.ts';
import { SYNONYM_GROUPS } from './synonyms.ts';

const search = (query: string, ...items: readonly (Searchable | string)[]): string[] =>
  rankMatches(
    items.map((item) => (typeof item === 'string' ? { title: item } : item)),
    query,
  ).map(({ title }) => title);

describe('rankMatches', () => {
  it('returns every item for a blank query, and none for punctuation', () => {
    expect(search('  ', 'b', 'a')).toEqual(['b', 'a']);
    expect(search('(*\\', 'b', 'a')).toEqual([]);
  });

  it('requires every word, in any order, at the start of a word', () => {
    expect(search('DISK slo', 'A slow disk', 'A full disk', 'Slow ramdisk')).toEqual(['A slow disk']);
  });

  it('ignores accents, hyphens, plurals and filler words', () => {
    expect(search('what is a résumé', 'Resume')).toEqual(['Resume']);
    expect(search('alpha windows', 'The α-window')).toEqual(['The α-window']);
    for (const query of ['noop', 'no-op', 'no op', 'no-ops']) expect(search(query, 'A no-op', 'No open slots')[0]).toBe('A no-op');
  });

  it('ranks an exact title first, then titles, descriptions and details', () => {
    const items = [{ title: 'c', details: 'lease' }, { title: 'b', description: 'lease' }, 'Leader lease', 'Lease time', 'Lease'];
    expect(search('lease', ...items)).toEqual(['Lease', 'Lease time', 'Leader lease', 'b', 'c']);
  });

  it('ranks the typed word above synonyms, and synonyms above related terms', () => {
    expect(search('livelock', 'Leader churn', 'A duel', 'A livelock')).toEqual(['A livelock', 'A duel', 'Leader churn']);
  });

  it('expands phrases and partly typed words', () => {
    expect(search('split-brain', 'Two leaders', 'Two clients')).toEqual(['Two leaders']);
    expect(search('snaps', 'A checkpoint')).toEqual(['A checkpoint']);
  });

  it('matches an abbreviation that is a synonym only as a whole word', () => {
    expect(search('compare and swap', 'Case studies', 'CAS')).toEqual(['CAS']);
  });
});

it('writes synonyms as the matcher compares them: up to three lowercase words', () => {
  const phrases = SYNONYM_GROUPS.flatMap(({ terms, related = [] }) => [...terms, ...related]);
  expect(phrases.filter((phrase) => !/^[a-z\d]+( [a-z\d]+){0,2}$/.test(phrase))).toEqual([]);
});
