import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SearchIndex, type Searchable } from './search-index.ts';
import { highlightMatches, selectSnippet } from './snippet.ts';
import { SYNONYM_GROUPS } from './synonyms.ts';
import { toStems } from './tokenize.ts';

function search(query: string, ...titlesOrItems: readonly (Searchable | string)[]): string[] {
  const items = titlesOrItems.map((item) => (typeof item === 'string' ? { title: item } : item));
  return new SearchIndex(items).search(query).hits.map(({ itemIndex }) => items[itemIndex]!.title);
}

describe('SearchIndex', () => {
  it('finds nothing for punctuation, or if most words are unknown', () => {
    for (const query of ['(*', 'purple zebra disk']) expect(search(query, 'A disk')).toEqual([]);
  });

  it('ranks an item with every word above a partial match', () => {
    expect(search('DISK full', 'A full log', 'A full disk', 'A torn disk', 'A lease')[0]).toBe('A full disk');
    expect(search('full zebra', 'A full log', 'A lease')).toEqual(['A full log']);
  });

  it.each(['chekpoint', 'checkpiont', 'chekpoimt', 'snapshto', 'waht is a checkpoint'])('corrects “%s”', (query) => {
    expect(search(query, 'A lease', 'A checkpoint')).toEqual(['A checkpoint']);
  });

  it('tells a count from a numbered item', () => {
    expect(['5 nodes', 'slot 5'].map((query) => search(query, 'Nodes in slot 5', 'Five nodes')[0])).toEqual([
      'Five nodes',
      'Nodes in slot 5',
    ]);
  });

  it('lists an item once, with its best passage', () => {
    const index = new SearchIndex([{ title: 'Reads', passages: [{ title: 'A lease' }, { title: 'A lease expires' }] }]);
    expect(index.search('expired leases').hits).toMatchObject([{ itemIndex: 0, passageIndex: 1 }]);
  });

  it('accepts any query, and highlights without changing the text', async () => {
    const index = new SearchIndex([{ title: 'A lease', details: 'constructor __proto__ 2.n3' }]);
    const property = fc.property(fc.string({ unit: 'binary' }), fc.string(), (unicode, ascii) => {
      const query = `${unicode} lease constructor ${ascii}`;
      const segments = highlightMatches(query, index.search(query).hits[0]?.stemScores ?? new Map());
      expect(segments.map(({ text }) => text).join('')).toBe(query);
    });
    await fc.assert(property);
  });

  it('ignores accents, hyphens, plurals and filler words', () => {
    expect(search('what is a résumé', 'Resume')).toEqual(['Resume']);
    expect(search('alpha windows', 'The α-window')).toEqual(['The α-window']);
    for (const query of ['noop', 'no-op', 'no op', 'no-ops']) expect(search(query, 'A no-op', 'No open slots')[0]).toBe('A no-op');
  });

  it('matches the forms of a word, but not an unrelated word with a similar ending', () => {
    expect(search('died', 'The leader dies')).toEqual(['The leader dies']);
    expect(search('election', 'A node is elected')).toEqual(['A node is elected']);
    expect(search('files', 'Save a file', 'The gap is filled')).toEqual(['Save a file']);
    expect(search('cases', 'Two cases', 'A failed CAS')).toEqual(['Two cases']);
  });

  it('ranks an exact title first, then titles, and then other text', () => {
    const items = [{ title: 'c', details: 'lease' }, 'Leader lease', 'Lease'];
    expect(search('lease', ...items)).toEqual(['Lease', 'Leader lease', 'c']);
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

it('selects the description as the snippet, unless the details match better', () => {
  const document = { title: 'Reads', description: 'About clocks.', details: 'Nodes have clocks.\nClocks drift.' };
  const snippetFor = (query: string): string => selectSnippet(document, new SearchIndex([document]).search(query).hits[0]!.stemScores);
  expect(['clock', 'drifting clock'].map(snippetFor)).toEqual(['About clocks.', 'Clocks drift.']);
});

it('has no synonym that consists only of stop words', () => {
  const phrases = SYNONYM_GROUPS.flatMap(({ terms, related = [] }) => [...terms, ...related]);
  expect(phrases.filter((phrase) => toStems(phrase).length === 0)).toEqual([]);
});
