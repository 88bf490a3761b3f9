import { expect, it, type TestAPI } from 'vitest';
import { eachByTier } from './tier-testing.ts';

function listTags(tiers: Parameters<typeof eachByTier<number>>[1]): string[] {
  const found: string[] = [];
  const each = () => (_title: string, options: { tags: string[] }) => void found.push(options.tags.join());
  eachByTier({ each } as unknown as TestAPI, tiers, [3, 5, 9])('a sweep', () => undefined);
  return found;
}

it('puts each case in the first tier that selects it', () => {
  expect(listTags({ quick: 1, slow: 2 })).toEqual(['', 'slow', 'soak']);
  expect(listTags({ quick: (nodes) => nodes === 9, slow: 'all' })).toEqual(['slow', 'slow', '']);
  expect(listTags({ slow: 1 })).toEqual(['slow', 'soak', 'soak']);
});

it('rejects a predicate that matches no case', () => {
  expect(() => listTags({ slow: (nodes) => nodes === 7 })).toThrow('selects no case');
  expect(() => listTags({ quick: (nodes) => nodes === 7, slow: 'all' })).toThrow('selects no case');
});
