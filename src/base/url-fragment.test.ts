import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { titleToFileName, titleToLessonId, titleToUrlSlug } from './slug.ts';
import {
  encodeReadableUrlValue,
  findTraceUrlParams,
  formatFragment,
  parseEventNumber,
  parseFragment,
  withFragment,
  type UrlFragmentInput,
} from './url-fragment.ts';

const SETTINGS = { numRuns: 150 };

/** The parameters that `parseFragment` must return for formatted values. */
const asParams = (values: UrlFragmentInput): Map<string, string> =>
  new Map(Object.entries(values).map(([name, value]) => [name, value === true ? '' : String(value)]));

describe('released fragments', () => {
  it.each<[string, UrlFragmentInput, typeof encodeReadableUrlValue?]>([
    ['', {}],
    ['embed', { embed: true }],
    ['projector', { projector: true }],
    ['world=the-leader-dies&event=1204', { world: 'the-leader-dies', event: 1204 }],
    ['world=a&event=0&now&embed', { world: 'a', event: 0, now: true, embed: true }],
    ['trace=abc-_&event=7', { trace: 'abc-_', event: 7 }],
    ['trace=abc&event=7&what-if=protocol%3Draft%3B%20from%203', { trace: 'abc', event: 7, 'what-if': 'protocol=raft; from 3' }],
    ['lesson=leader-dies', { lesson: 'leader-dies' }],
    ['lesson-text=abc-_', { 'lesson-text': 'abc-_' }],
    ['practise=leader&seed=7', { practise: 'leader', seed: 7 }],
    ['compare=costs&seeds=20&with=nodes=3+delay=5ms', { compare: 'costs', seeds: 20, with: 'nodes=3 delay=5ms' }, encodeReadableUrlValue],
    ['measure=window&values=1,4&warm-up=1s', { measure: 'window', values: '1,4', 'warm-up': '1s' }, encodeReadableUrlValue],
    ['explore=crashes:1,timers:2&condition=leader+n3', { explore: 'crashes:1,timers:2', condition: 'leader n3' }, encodeReadableUrlValue],
  ])('formats and parses #%s', (fragment, values, escape = encodeURIComponent) => {
    expect(formatFragment(values, escape)).toBe(fragment);
    expect(parseFragment(`https://example.org/?a=b#${fragment}`)).toEqual(asParams(values));
  });
});

it('omits false and null, and keeps 0', () => {
  expect(formatFragment({ world: null, event: 0, now: false })).toBe('event=0');
});

it('round-trips any values with both escape functions', async () => {
  const value = fc.oneof(fc.string({ unit: 'grapheme' }), fc.string(), fc.nat(), fc.constant(true));
  await fc.assert(
    fc.property(fc.dictionary(fc.stringMatching(/^[a-z][a-z-]*$/), value), (values) => {
      for (const escape of [encodeURIComponent, encodeReadableUrlValue])
        expect(parseFragment(new URL(withFragment('https://example.org/#old', formatFragment(values, escape))).hash)).toEqual(
          asParams(values),
        );
    }),
    SETTINGS,
  );
});

it('parses malformed fragments like URLSearchParams', async () => {
  const piece = fc.constantFrom('a', 'z', '=', '&', '+', '%', '%z', '%3D', '%26', '%2B', '%C3%A9', '%23', '__proto__');
  await fc.assert(
    fc.property(fc.string({ unit: piece, maxLength: 20 }), (text) => {
      // `%aa` is not UTF-8; the next test covers that case.
      fc.pre(!text.includes('%aa'));
      const reference = new URLSearchParams(text);
      const names = [...reference.keys()].filter((name) => name !== '');
      expect(parseFragment(`#${text}`)).toEqual(new Map(names.map((name) => [name, reference.get(name)])));
    }),
    SETTINGS,
  );
});

it('replaces bytes that are not UTF-8', () => {
  expect(parseFragment('#world=a%FFb').get('world')).toBe('a\ufffdb');
});

it('accepts only plain event numbers', () => {
  expect(['0', '1204'].map(parseEventNumber)).toEqual([0, 1204]);
  for (const text of [undefined, '', '-3', '1e9', '12345678901234567890']) expect(parseEventNumber(text)).toBeNull();
});

it('finds packed traces in HTML and in wrapped links', () => {
  expect(findTraceUrlParams('<a href="x#trace=a-1&amp;event=2">x#trace=a-1</a> https://scan/?url=x%23trace%3Db_2%26event')).toEqual([
    'a-1',
    'b_2',
  ]);
});

it.each([
  ['The leader dies with 3 slots open', ...Array<string>(3).fill('the-leader-dies-with-3-slots-open')],
  ['  Élan — “quoted”  ', 'elan-quoted', 'elan-quoted', 'élan-quoted'],
  ['<script>', 'script', 'script', 'script'],
  ['合意', '', '合意', '合意'],
  ['Отказ лидера', '', 'отказ-лидера', 'отказ-лидера'],
  ['U\u0308bung/2', 'ubung-2', 'ubung-2', 'übung-2'],
  ['❤️ ?', '', '', 'run'],
  ['a'.repeat(70), 'a'.repeat(60), 'a'.repeat(50), 'a'.repeat(60)],
])('derives the URL slug, lesson ID and file name of %s', (title, ...expected) => {
  expect([titleToUrlSlug(title), titleToLessonId(title), titleToFileName(title)]).toEqual(expected);
});
