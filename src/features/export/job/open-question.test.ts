// What the exports of a random lecture display while a question is open. `src/app/stored-lectures.test.tsx` checks the page.
// @module-tag slow
import { strFromU8, unzipSync } from 'fflate';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { generateMoodleXml } from '../../../addons/classroom/handouts/model/moodle.ts';
import { generateWorksheetHtml } from '../../../addons/classroom/handouts/model/worksheet-html.ts';
import { listWorksheetQuestions } from '../../../addons/classroom/handouts/model/worksheet.ts';
import { parseLesson } from '../../../addons/classroom/lessons/model/parse-lesson.ts';
import { propertySeeds } from '../../../base/seed-testing.ts';
import { eachByTier } from '../../../base/tier-testing.ts';
import { writeTrace } from '../../../core/trace/trace-file.ts';
import { readTraceOrThrow } from '../../../runtime/traces/open-source.ts';
import { makeRunCursor } from '../../../runtime/traces/run-walker.ts';
import { describeLessonLimits, traceToLessonText } from './lesson.ts';
import { expectNoSecret, expectOpenQuestion, makeRandomLecture } from './random-lecture-testing.ts';
import { exportLectureSlides } from './slides-job.ts';
import { exportVideo } from './video-job.ts';

const ignoreProgress = (): void => undefined;

/** Returns the text of markup, including that of its embedded figures and their descriptions. */
function displayedText(markup: string): string {
  const figures = Array.from(markup.matchAll(/(?<=base64,|encoding="base64">)[\w+/=]+/g), ([data]) =>
    Buffer.from(data, 'base64').toString(),
  );
  return [markup.replaceAll(/(?<=encoding="base64">)[\w+/=]+|<!\[CDATA\[/g, ''), ...figures].join(' ').replaceAll(/<[^>]*>/g, ' ');
}

/** Replaces the canvas. The result receives the text of each frame that the encoder reads. */
function recordFrames(): string[] {
  const frames: string[] = [];
  let texts: string[] = [];
  const recorder = {
    fillText: (text: string) => texts.push(text),
    measureText: () => ({ width: 0 }),
    getImageData: (_x: number, _y: number, width: number, height: number) => {
      frames.push(texts.join(' '));
      texts = [];
      return { data: new Uint8ClampedArray(4 * width * height) };
    },
  };
  const context = new Proxy(recorder, { get: (target, name): unknown => Reflect.get(target, name) ?? (() => undefined), set: () => true });
  vi.stubGlobal('Path2D', Object);
  vi.stubGlobal('OffscreenCanvas', function (width: number, height: number) {
    return { width, height, getContext: () => context };
  });
  return frames;
}

afterEach(() => void vi.unstubAllGlobals());

eachByTier(
  describe,
  { slow: 3 },
  propertySeeds(120),
)('an open question with seed %i', (seed) => {
  function openLecture() {
    const lecture = makeRandomLecture(seed);
    const file = { name: 'The lecture', text: lecture.trace };
    return { ...lecture, file, source: { bookmarks: readTraceOrThrow(file).run.bookmarks } };
  }

  it('keeps its answer on slides', async () => {
    const { file, source, questions } = openLecture();
    const job = { kind: 'slides', as: 'svg', theme: 'light', source, audience: 'students' } as const;
    const zip = (await exportLectureSlides(job, '', makeRunCursor(file), ignoreProgress)).file;
    const slides = Object.values(unzipSync(new Uint8Array(await zip.arrayBuffer()))).map((bytes) => displayedText(strFromU8(bytes)));
    for (const question of questions)
      expectOpenQuestion(
        question,
        slides.find((slide) => slide.includes(question.stop.question!.ask))!,
        'The slide',
      );
  });

  it('keeps its answer in every frame of a video', async () => {
    const { file, source, questions } = openLecture();
    const frames = recordFrames();
    const job = { kind: 'video', as: 'gif', theme: 'light', showsLog: true, source, from: 0, to: 0, speed: 1, fps: 3, width: 32 } as const;
    await exportVideo(job, makeRunCursor(file), ignoreProgress);
    for (const question of questions) {
      const { ask, why } = question.stop.question!;
      const open = frames
        .slice(
          0,
          frames.findLastIndex((frame) => frame.includes(ask)),
        )
        .filter((frame) => frame.includes(ask));
      for (const frame of open) expectNoSecret(question, frame, 'A frame');
      expectOpenQuestion(question, open.at(-1)!, 'The last frame before the answer');
      expect(frames.findLast((frame) => frame.includes(ask))).toContain(why);
    }
  });

  it('keeps its answer on a handout and in Moodle, and has the teacher’s captions', () => {
    const { file, stops, questions } = openLecture();
    const lessons = [parseLesson(traceToLessonText(file)).lesson!];
    const sheet = [...generateWorksheetHtml(lessons, { onePerPage: false })].join('');
    const printed = sheet.split('<div class="question">').slice(1).map(displayedText);
    const quiz = [...generateMoodleXml(lessons)]
      .join('')
      .match(/<questiontext[^]*?<\/questiontext>/g)!
      .map(displayedText);
    for (const [i, question] of questions.entries()) {
      expectOpenQuestion(question, printed[i]!, 'The handout');
      expectNoSecret(question, quiz[i]!, 'Moodle');
    }
    const opening = stops.slice(0, stops.indexOf(questions[0]!.stop)).filter(({ generatedTitle }) => !generatedTitle);
    for (const { title } of opening) expect(printed[0]).toContain(title);
  });

  it('keeps its answer on a handout if a lesson cannot ask it', () => {
    const { file, questions } = openLecture();
    const [first, second] = [questions[0]!, questions[1]!];
    const { run } = readTraceOrThrow(file);
    const { ask, answers } = first.stop.question!;
    expect(describeLessonLimits(file)).toBe('');
    for (const options of [[], answers.map(({ text }) => ({ text, right: true }))]) {
      const bookmarks = run.bookmarks.map((stop) =>
        stop.question?.ask === ask ? { ...stop, question: { ...stop.question, answers: options } } : stop,
      );
      const changed = { ...file, text: writeTrace({ ...run, bookmarks }, new Map()) };
      const printed = listWorksheetQuestions(parseLesson(traceToLessonText(changed)).lesson!);
      expect(printed.map((question) => question.ask)).toEqual([second.stop.question!.ask]);
      const secrets = [...first.secrets.filter((secret) => !second.shownTexts.includes(secret)), ...options.map(({ text }) => text)];
      expectNoSecret({ ...first, secrets }, printed[0]!.text.join(' '), 'The handout');
      expect(describeLessonLimits(changed)).toContain('It shows 1 question as text with its answer, and a handout omits it.');
    }
  });
});
