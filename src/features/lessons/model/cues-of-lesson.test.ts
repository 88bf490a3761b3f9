// Every course lesson must convert to lecture cues within the bookmark limits.
import { describe, expect, it } from 'vitest';
import { ABOUT_LIMITS } from '../../../core/history/about.ts';
import { cuesOfLesson } from './cues-of-lesson.ts';
import { LESSONS } from './index.ts';
import { plainText } from '../../../core/markdown/markup.ts';

describe('converting a lesson to a lecture', () => {
  it.each(LESSONS.map((l) => [l.id, l] as const))('%s', (_, lesson) => {
    for (let stop = 0; stop < lesson.stops.length;) {
      const { cues, last } = cuesOfLesson(lesson, stop);
      const stops = lesson.stops.slice(stop, last + 1);
      expect(new Set(cues.map((c) => c.event)).size).toBe(cues.length);
      for (const { title, text, question } of cues) {
        const { question: asked } = stops.find((s) => plainText(s.title) === title)!;
        expect(title.length).toBeLessThanOrEqual(ABOUT_LIMITS.bookmarkTitle);
        expect(text.length).toBeLessThanOrEqual(ABOUT_LIMITS.bookmarkText);
        expect(text).toMatch(/[.?!:]$/);
        if (asked === null) continue;
        const { ask, answers, why } = question!;
        expect(ask.length).toBeLessThanOrEqual(ABOUT_LIMITS.ask);
        const whole = plainText(asked.ask);
        expect(whole.endsWith(ask)).toBe(true);
        expect(whole.slice(0, -ask.length)).toMatch(/^$|[.?!] $/);
        expect(answers.map((a) => a.text).sort()).toEqual(asked.options.map((o) => plainText(o.text)).sort());
        for (const a of answers) expect(a.text.length).toBeLessThanOrEqual(ABOUT_LIMITS.answer);
        expect(answers.filter((a) => a.right)).toHaveLength(1);
        expect(why.length).toBeLessThanOrEqual(ABOUT_LIMITS.why);
        expect(why).toMatch(/[.?!]$/);
      }
      stop = last + 1;
    }
  });
});
