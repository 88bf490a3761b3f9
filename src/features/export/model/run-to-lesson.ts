// Exports a run with bookmarks as lesson text. Each bookmark becomes a lesson stop with the same text and question, and the inputs between
// bookmarks become scenario lines.
import { listStops, OPENING_SUBSTEP } from '../../../core/history/lecture.ts';
import { ok, errorResult, titleToLessonId, type Result, type Micros } from '../../../base/index.ts';
import { type Bookmark, type BookmarkQuestion } from '../../../core/history/run-annotations.ts';
import type { Run } from '../../../core/history/run.ts';
import { printRunHeader } from '../../../core/scenario/print-directive.ts';
import { ScenarioTranscriber } from '../../../core/scenario/scenario-transcriber.ts';
import { tryParse, printMicros } from '../../../core/syntax/token-reader.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../core/trace/exports/replay-events.ts';
import { escapeInlineMarkdown, escapeParagraph } from '../../../core/markdown/escape-markdown.ts';
import { composeSlide, slideTexts, type CaptionSource } from '../../../core/view/board/draw-slide.ts';
import { canAskInLesson } from './lesson-questions.ts';
import { writeWorksheetText } from './worksheet-text.ts';

/** Virtual milliseconds per real second. At this speed a round trip on the default network takes two seconds. */
const DEFAULT_SPEED_MILLIS = 10;
/** Maximum real playback time between two lesson stops. */
const MAX_SEGMENT_SECONDS = 10;
/** Target line width in characters. Words are never split. */
const LINE_WIDTH = 120;

/**
 * Fails if the run has no bookmarks or contains something that the scenario language cannot express. `frameAt` is called for the bookmarks
 * in their order.
 */
export function convertRunToLessonText(
  run: Run,
  frameAt: (bookmark: Bookmark) => CaptionSource = () => ({ sentence: '' }),
): Result<string> {
  const framed = listStops(run, run.current).map((bookmark) => ({ bookmark, frame: frameAt(bookmark) }));
  const bookmarks = framed.map(({ bookmark, frame }) => withCaptionAsText(bookmark, frame));
  if (bookmarks.length === 0)
    return errorResult('The run has no selected steps. Select the lesson’s steps under Teach > Lecture and notes.');
  const written = tryParse('The run', () => segmentsTo(toFlattenedRun(run), bookmarks));
  if (!written.ok) return written;
  const notation = run.notation === undefined ? [] : [`notation ${run.notation}`];
  const skipsSteps = run.lecture === 'bookmarks';
  const headings = writeStopHeadings(bookmarks);
  const firstAsked = bookmarks.findIndex(({ question }) => question !== undefined && canAskInLesson(question));
  const stops = bookmarks.flatMap((bookmark, i) => {
    const { lines, micros } = written.value[i]!;
    const scenario = (i === 0 ? [...notation, ...lines] : lines).join('\n');
    const code = scenario === '' ? '' : `\`\`\`scenario\n${scenario}\n\`\`\``;
    const options = {
      micros: i === 0 || skipsSteps ? 0 : micros,
      isAnsweredAtOnce: skipsSteps || i === bookmarks.length - 1,
      worksheetText: i > 0 && i === firstAsked ? writeWorksheetText(framed.slice(0, i + 1)) : null,
    };
    return [headings[i]!, code, ...writeStop(bookmark, options)];
  });
  const blocks = [
    `# ${inline(run.title) || 'Untitled lesson'}`,
    ...writeParagraphs(run.notes.split('\n')),
    [
      `- Engine: ${run.header.config.engine}`,
      skipsSteps ? '- Other steps: skipped' : writeSpeed(DEFAULT_SPEED_MILLIS),
      ...(firstAsked < 0 ? [] : ['- Option order: as written']),
    ].join('\n'),
    ...stops,
  ];
  return ok(`${blocks.filter((block) => block !== '').join('\n\n')}\n`);
}

/** Gives a bookmark the texts that the board shows for it. As there, whatever could answer its question comes after the answer. */
function withCaptionAsText(bookmark: Bookmark, frame: CaptionSource): Bookmark {
  const slide = composeSlide(frame.board?.step ?? null, bookmark, false);
  const { sentence, reason = '' } = slide;
  const title = slideTexts(slide, frame).headline;
  const { question, text } = bookmark;
  if (question === undefined) return { ...bookmark, title, text: [reason, text].filter(Boolean).join('\n') };
  const why = [question.why, sentence !== title && sentence, reason].filter(Boolean).join(' ');
  return { ...bookmark, title, question: { ...question, why } };
}

interface Segment {
  readonly lines: readonly string[];
  readonly micros: number;
}

/** For each bookmark, returns the scenario lines that lead to it from the previous one. The first segment includes the cluster line. */
function segmentsTo({ header, journal }: FlattenedRun, bookmarks: readonly Bookmark[]): readonly Segment[] {
  const run = new ScenarioTranscriber(header);
  let next = 0;
  return bookmarks.map(({ event }, i) => {
    const { now: from } = run.world;
    for (let entry = journal[next]; entry !== undefined && entry.event < event; entry = journal[++next]) {
      run.advanceTo(entry.event);
      run.transcribeInput(entry);
    }
    run.advanceTo(event);
    const lines = [...(i === 0 ? printRunHeader(header) : []), ...run.takeLines()];
    return { lines, micros: run.world.now - from };
  });
}

/** Bookmarks may share a title, but lesson stops need distinct IDs. An explicit ID must be ASCII. */
function writeStopHeadings(bookmarks: readonly Bookmark[]): readonly string[] {
  const used = new Set<string>();
  return bookmarks.map((bookmark, i) => {
    const title = oneLine(bookmark.title) || 'Untitled step';
    const implicitId = titleToLessonId(title);
    const base = /^[a-z0-9-]+$/.test(implicitId) ? implicitId : 'stop';
    let id = implicitId;
    for (let n = i + 2; used.has(id); n++) id = `${base}-${n}`.slice(-50);
    used.add(id);
    return `## ${inline(title)}${id === implicitId ? '' : ` {#${id}}`}`;
  });
}

interface StopOptions {
  /** How long the stop's scenario runs. */
  readonly micros: Micros;
  /** True if the stop's question shows its answer as soon as it is answered, and not at the next stop. */
  readonly isAnsweredAtOnce: boolean;
  /** The stop's `Worksheet text` field, which a worksheet prints before the question. Null to omit the field. */
  readonly worksheetText: string | null;
}

/** Returns the blocks below a stop's scenario. The playback is faster if the stops are far apart. */
function writeStop(
  { text, question, view = 'both', step = 0, substep }: Bookmark,
  { micros, isAnsweredAtOnce, worksheetText }: StopOptions,
): readonly string[] {
  const speedMillis = 10 * Math.ceil(micros / MAX_SEGMENT_SECONDS / 10_000);
  const fields = [
    ...(speedMillis > DEFAULT_SPEED_MILLIS ? [writeSpeed(speedMillis)] : []),
    `- Board: step ${step + 1} of this event${substep === undefined || substep === OPENING_SUBSTEP ? '' : `, substep ${substep}`}`,
    ...(question?.hide === undefined ? [] : [`- Hide: ${question.hide.join(', ') || 'nothing'}`]),
    ...(view === 'both' ? [] : [`- Look at only ${view}: the ${view === 'space-time' ? 'space-time diagram' : view}`]),
    ...(worksheetText === null ? [] : [wrap(`- Worksheet text: ${escapeParagraph(oneLine(worksheetText))}`, '  ')]),
  ].join('\n');
  const prose = writeParagraphs(text.split('\n'));
  if (question === undefined) return [...prose, fields];
  if (canAskInLesson(question)) return [...prose, fields, writeQuestion(question, isAnsweredAtOnce)];
  // A lesson cannot ask any other question, so the question and its answer become prose.
  const rightAnswers = question.answers.filter((answer) => answer.right).map((answer) => answer.text);
  return [...prose, ...writeParagraphs([question.ask, [rightAnswers.join(', '), question.why].filter(Boolean).join(': ')]), fields];
}

/** The next lesson stop reveals the answer to a prediction. */
function writeQuestion({ ask, answers, why }: BookmarkQuestion, isAnsweredAtOnce: boolean): string {
  const feedback = `  > ${wrap(`Right. ${inline(why)}`.trim(), '  > ')}`;
  const options = answers.map(({ text, right }) => wrap(`- [${right ? 'x' : ' '}] ${inline(text)}`, '  ') + (right ? `\n${feedback}` : ''));
  return [`### ${isAnsweredAtOnce ? 'Question' : 'Predict'}: ${inline(ask)}`, '', ...options].join('\n');
}

const writeSpeed = (millis: number): string => `- Speed: ${printMicros(1000 * millis).replace(/(?<=\d)(?=[a-z])/, ' ')} a second`;

const oneLine = (text: string): string => text.replace(/[\s\u0085]+/g, ' ').trim();

// A run's notes and bookmarks are plain text, so Markdown characters in them are escaped.
const inline = (text: string): string => escapeInlineMarkdown(oneLine(text));
const writeParagraphs = (lines: readonly string[]): readonly string[] => lines.map((line) => wrap(escapeParagraph(oneLine(line))));

/** Wraps a paragraph and starts each further line with `indent`. Lines break only before a letter, which cannot start a Markdown block. */
function wrap(text: string, indent = ''): string {
  const lines: string[] = [];
  for (const word of text.split(' ')) {
    const last = lines.at(-1);
    if (last === undefined) lines.push(word);
    else if (last.length + 1 + word.length <= LINE_WIDTH || !/^\p{L}/u.test(word) || /[\\\]]$/.test(last))
      lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`${indent}${word}`);
  }
  return lines.join('\n');
}
