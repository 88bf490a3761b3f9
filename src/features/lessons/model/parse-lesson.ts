// Parses lesson text (docs/reference/lessons.md) into a lesson and diagnostics. Where possible, text with errors still yields a lesson, so
// that the author can preview it while writing. Scenarios are not executed here; see check-lesson.ts.
import { parseCondition } from '../../../core/scenario/condition-words.ts';
import { parseEngineVersion } from '../../../core/scenario/engine-line.ts';
import { Diagnostics, MAX_DIAGNOSTICS, type Mistake } from './diagnostics.ts';
import { readBlocks, type LessonBlock } from './lesson-blocks.ts';
import { cut, FIELD_NAMES, readLook, readSpeed, type Field } from './lesson-fields.ts';
import type { QuestionKind, SourceLine } from './lesson-lines.ts';
import { inPlace, readWay, runLines, scenarioMistakes } from './lesson-scenarios.ts';
import type { Lesson, LessonStop, Look, Option, Question } from './lesson.ts';
import { plainBlocks } from '../../../core/markdown/markup.ts';
import { lastStops } from './script.ts';

export type { Mistake };

export interface ReadLesson {
  /** Null if there is no stop to show. */
  readonly lesson: Lesson | null;
  /** Errors, sorted by line. */
  readonly mistakes: readonly Mistake[];
  /** Text that may not appear as intended. Warnings do not keep the lesson from running. */
  readonly warnings: readonly Mistake[];
  /** The line number of each stop's heading. */
  readonly stopLines: readonly number[];
  /**
   * For each stop, the scenario that ends there. Its line numbers match the lesson text, so errors point to the line that the author sees.
   */
  readonly scenarios: readonly string[];
}

/** Longer texts are rejected without parsing. */
export const MAX_LESSON = 200_000;
const MOST_STOPS = 100;
const MOST_OPTIONS = 9;
/** Virtual seconds per real second, if the lesson specifies no speed. */
const USUAL_PACE = 0.01;

export function parseLesson(text: string): ReadLesson {
  if (text.length > MAX_LESSON) {
    const says = `The lesson has ${text.length} characters; expected at most ${MAX_LESSON}.`;
    return { lesson: null, mistakes: [{ line: 1, says }], warnings: [], stopLines: [], scenarios: [] };
  }
  return new Reader().read(text);
}

/** A question that is being parsed. Options are added line by line. */
interface Asked {
  readonly line: number;
  readonly kind: QuestionKind;
  readonly ask: string;
  readonly options: { readonly line: number; text: string; readonly right: boolean; reply: string }[];
}

interface Part {
  readonly line: number;
  readonly title: string;
  readonly id: string;
  readonly prose: string[];
  readonly look: Look[];
  readonly fields: Map<Field, SourceLine>;
  readonly scenario: SourceLine[];
  /** The first code block that contains scenario lines but is only shown. */
  exampleLine?: number;
  asked: Asked | null;
}

/** Parses one text. Single use. */
class Reader {
  private readonly diagnostics = new Diagnostics();
  private head: Part | null = null;
  private readonly stops: Part[] = [];
  private readonly recalls: Asked[] = [];
  /** The section that subsequent blocks belong to. */
  private part: Part | null = null;
  private asked: Asked | null = null;

  read(text: string): ReadLesson {
    for (const block of readBlocks(text, this.diagnostics)) this.take(block);
    const lesson = this.lesson();
    const scenarios = lesson === null ? [] : this.scenarios(lesson, this.head!);
    return { lesson, ...this.diagnostics.result(), stopLines: this.stops.map((s) => s.line), scenarios };
  }

  private scenarios(lesson: Lesson, head: Part): readonly string[] {
    const engineLine = (head.fields.get('engine') ?? head).line;
    const scenarios = runLines(this.stops.map((s) => s.scenario)).map((run) => inPlace(run, lesson, head.line, engineLine));
    const found: Mistake[] = [];
    for (const last of lastStops(lesson)) found.push(...scenarioMistakes(scenarios[last]!, MAX_DIAGNOSTICS - found.length));
    for (const { line, says } of found) this.wrong(line, says);
    return scenarios;
  }

  private wrong(line: number, says: string): void {
    this.diagnostics.error(line, says);
  }

  private take(block: LessonBlock): void {
    const { kind, line, text } = block;
    if (kind === 'scenario') return this.takeScenario(block);
    if (kind === 'title' || kind === 'stop') return this.takeHeading(block, kind, block.id);
    if (kind === 'question') return this.takeAsk({ line, kind: block.type, ask: text, options: [] });
    if (this.part === null) return this.wrong(line, `Found ${quoted(text)}; expected the lesson’s title first, as “# The leader dies”.`);
    if (kind === 'field') return this.takeField(block, block.field, this.part);
    if (kind === 'subheading' && this.asked !== null) {
      this.diagnostics.warn(
        line,
        'This section is part of the stop’s text, so students see it before they answer. “## …” starts a new stop.',
      );
      this.asked = null;
    }
    // Text between a question and its options belongs to the stop. A recall question is asked without its stop.
    if (this.asked !== null && (kind === 'option' || this.asked.options.length > 0 || this.asked.kind === 'recall'))
      return this.takeAnswer(block, this.asked);
    if (kind === 'example') this.part.exampleLine ??= line;
    this.part.prose.push(text);
  }

  private takeScenario({ line, text }: SourceLine): void {
    if (this.part === null || this.part === this.head)
      return this.wrong(line, 'Found a scenario before the first stop; expected it under a heading, as “## Nobody leads”.');
    this.asked = null;
    text.split('\n').forEach((l, i) => this.part!.scenario.push({ line: line + i, text: l }));
  }

  private takeHeading({ line, text }: SourceLine, kind: 'title' | 'stop', id: string): void {
    this.asked = null;
    if (text === '') return this.wrong(line, `Found a heading without words; expected a title.`);
    const part: Part = { line, title: text, id, prose: [], look: [], fields: new Map(), scenario: [], asked: null };
    this.part = part;
    if (kind === 'title') {
      if (this.head !== null) this.wrong(line, 'Found a second title; expected one line that begins with “# ”, and “## ” for each stop.');
      else this.head = part;
      return;
    }
    if (this.head === null) this.wrong(line, 'Found a stop; expected the lesson’s title before it, as “# The leader dies”.');
    const same = this.stops.find((s) => s.id === part.id);
    if (same !== undefined) this.wrong(line, `Found the name “${part.id}” again, of the stop in line ${same.line}; expected another.`);
    if (this.stops.length === MOST_STOPS) this.wrong(line, `Found more than ${MOST_STOPS} stops; expected at most so many.`);
    if (this.stops.length < MOST_STOPS) this.stops.push(part);
  }

  private takeAsk(asked: Asked): void {
    const { line } = asked;
    this.asked = asked;
    if (asked.kind === 'recall') return void this.recalls.push(asked);
    if (this.part === null || this.part === this.head)
      return this.wrong(line, 'Found a question before the first stop; expected it in a stop, after “## …”.');
    if (this.part.asked !== null)
      return this.wrong(line, 'Found a second question in this stop; expected one. Begin another stop with “## …”.');
    this.part.asked = asked;
  }

  // A question is followed by its options, and each option by its feedback.
  private takeAnswer(block: LessonBlock, asked: Asked): void {
    const { kind, line, text } = block;
    const last = asked.options.at(-1);
    if (kind === 'option') {
      asked.options.push({ line, text, right: block.right, reply: '' });
      if (text === '') this.wrong(line, 'Found an option without words.');
    } else if (kind === 'reply' && last !== undefined) last.reply += last.reply === '' || text === '' ? text : `\n\n${text}`;
    else this.wrong(line, `Found ${quoted(text)}; expected an option, as “- [ ] On three nodes”, or its reply, as “> Because …”.`);
  }

  private takeField({ line, text }: SourceLine, field: Field, part: Part): void {
    if (field === 'look at') {
      const look = readLook(text);
      if (typeof look === 'string') this.wrong(line, look);
      else part.look.push(look);
    } else if (part.fields.has(field)) this.wrong(line, `Found a second “${FIELD_NAMES[field]}” here; expected one.`);
    else if (text === '') this.wrong(line, `Found nothing after “${FIELD_NAMES[field]}:”.`);
    else part.fields.set(field, { line, text });
  }

  private lesson(): Lesson | null {
    const { head } = this;
    if (head === null && this.diagnostics.mistakes.length === 0)
      this.wrong(1, 'Found no lesson; expected its title first, as “# The leader dies”.');
    if (head === null) return null;
    if (this.stops.length === 0)
      this.wrong(head.line, 'The lesson has no stops; expected at least one, which begins as “## Nobody leads”.');
    if (this.stops.length === 0) return null;
    const stops = this.stops.map((s, i) => this.stop(s, i));
    const field = (name: Field): string | undefined => head.fields.get(name)?.text;
    const list = (name: Field): string[] => (field(name) ?? '').split(/[\s,]+/).filter((w) => w !== '');
    const recall = this.recalls.map((r) => this.question(r));
    const { scenario = '', ...first } = stops[0]!;
    return {
      id: head.id,
      title: head.title,
      intro: head.prose,
      about: head.prose.map(plainBlocks).join(' ').replace(/\s+/g, ' ').trim(),
      ...this.engine(head),
      teaches: list('teaches'),
      scenario,
      pace: this.pace(head) ?? USUAL_PACE,
      stops: [first, ...stops.slice(1)],
      ...(head.fields.has('builds on') ? { buildsOn: list('builds on') } : {}),
      ...(recall.length > 0 ? { recall } : {}),
      ...(head.fields.has('language') ? { language: field('language')! } : {}),
    };
  }

  private engine({ fields }: Part): Pick<Lesson, 'engine'> {
    const field = fields.get('engine');
    if (field === undefined) return {};
    const engine = parseEngineVersion(field.text);
    if (engine === null) this.wrong(field.line, `Found ${quoted(field.text)}; expected an engine version, as “Engine: 4”.`);
    return engine === null ? {} : { engine };
  }

  private stop(part: Part, index: number): LessonStop {
    if (part.exampleLine !== undefined && part.scenario.length === 0)
      this.diagnostics.warn(
        part.exampleLine,
        'This code block is only shown, and the stop has no scenario. To run the block, start it with ```scenario.',
      );
    const way = readWay(part.scenario, index === 0);
    const pace = this.pace(part);
    return {
      id: part.id,
      title: part.title,
      ...way,
      ...(pace === null ? {} : { pace }),
      prose: part.prose,
      look: part.look,
      question: part.asked === null ? null : this.question(part.asked),
      task: this.task(part),
    };
  }

  private pace({ fields }: Part): number | null {
    const speed = fields.get('speed');
    if (speed === undefined) return null;
    const pace = readSpeed(speed.text);
    if (pace === null)
      this.wrong(
        speed.line,
        `Found ${quoted(speed.text)}; expected how much of the cluster’s time passes in a second, as “10 ms a second”.`,
      );
    return pace;
  }

  private question({ line, kind, ask, options }: Asked): Question {
    const right = options.filter((o) => o.right);
    if (options.length < 2 || options.length > MOST_OPTIONS)
      this.wrong(
        line,
        `The question has ${options.length === 0 ? 'no' : options.length} options; expected 2 to ${MOST_OPTIONS}, as “- [ ] On three nodes”.`,
      );
    else if (right.length !== 1)
      this.wrong(
        line,
        `${right.length === 0 ? 'No option is' : `${right.length} options are`} marked as right; expected one, as “- [x] On three nodes”.`,
      );
    for (const o of right)
      if (o.reply === '')
        this.wrong(o.line, 'The right option has no reply; expected a line under it that says why, as “> Right. Because …”.');
    return {
      ask,
      answered: kind === 'predict' ? 'as-it-happens' : 'at-once',
      options: options.map(({ text, right, reply }): Option => ({ text, right, reply })),
    };
  }

  private task({ fields, line }: Part): LessonStop['task'] {
    const [ask, goal, done] = (['try', 'goal', 'done'] as const).map((f) => fields.get(f));
    if (ask === undefined && goal === undefined && done === undefined) return null;
    if (ask === undefined || goal === undefined || done === undefined) {
      this.wrong(
        (ask ?? goal ?? done)?.line ?? line,
        'Something to try has three lines: “- Try: …”, “- Goal: …” and “- Done: …”; found not all of them.',
      );
      return null;
    }
    const condition = parseCondition(goal.text);
    if (!condition.ok) this.wrong(goal.line, condition.error);
    else if (condition.value.kind === 'moment')
      this.wrong(goal.line, `Found ${quoted(goal.text)}, which passes; expected what stays, as “leader n3”.`);
    return condition.ok ? { ask: ask.text, goal: goal.text, done: done.text } : null;
  }
}

const quoted = (text: string): string => `“${cut(text)}”`;
