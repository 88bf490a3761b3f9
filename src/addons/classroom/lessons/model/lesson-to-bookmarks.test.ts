// Every built-in lesson must convert to bookmarks that fit the bookmark size limits (`ANNOTATION_LIMITS`).
import { describe, expect, it } from 'vitest';
import { eachByTier } from '../../../../base/tier-testing.ts';
import { ANNOTATION_LIMITS } from '../../../../core/history/run-annotations.ts';
import { lessonToBookmarks } from './lesson-to-bookmarks.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { listBuiltInLessons } from './index.ts';
import { inlineToPlainText } from '../../../../core/markdown/markup.ts';

describe('converting a lesson to a lecture', () => {
  eachByTier(
    it,
    { quick: 1, slow: 'all' },
    listBuiltInLessons().map((l) => [l.id, l] as const),
  )('%s', (_, lesson) => {
    for (let stop = 0; stop < lesson.stops.length;) {
      const { bookmarks, first, last } = drainGenerator(lessonToBookmarks(lesson, stop));
      const stops = lesson.stops.slice(stop, last + 1);
      expect(first).toBe(stop);
      expect(drainGenerator(lessonToBookmarks(lesson, last))).toEqual({ bookmarks, first, last });
      const asked = (items: readonly { title: string; question?: unknown }[]): string[] =>
        items.filter(({ question }) => question).map(({ title }) => title);
      expect(asked(bookmarks), 'every question has a bookmark').toEqual(asked(stops).map(inlineToPlainText));
      expect(new Set(bookmarks.map((c) => c.event)).size).toBe(bookmarks.length);
      for (const { title, text, question } of bookmarks) {
        const { question: original } = stops.find((s) => inlineToPlainText(s.title) === title)!;
        expect(title.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.bookmarkTitle);
        expect(text.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.bookmarkText);
        expect(text).toMatch(/[.?!:]$/);
        if (original === null) continue;
        const { ask, answers, why } = question!;
        expect(ask.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.ask);
        const fullText = inlineToPlainText(original.ask);
        expect(fullText.endsWith(ask)).toBe(true);
        expect(fullText.slice(0, -ask.length)).toMatch(/^$|[.?!] $/);
        expect(answers.map((a) => a.text).sort()).toEqual(original.options.map((o) => inlineToPlainText(o.text)).sort());
        for (const a of answers) expect(a.text.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.answer);
        expect(answers.filter((a) => a.right)).toHaveLength(1);
        expect(why.length).toBeLessThanOrEqual(ANNOTATION_LIMITS.why);
        expect(why).toMatch(/[.?!]$/);
      }
      stop = last + 1;
    }
  });
});
