// Parses lesson text (docs/reference/lessons.md) into a lesson and diagnostics. Where possible, text with errors still yields a lesson, so
// that the author can preview it while writing. Scenarios are not executed here; see check-lesson.ts.
import '../../../../protocols/register/current-engine.ts'; // The page itself checks and runs the scenarios of lessons.
import { toDefaultCondition } from '../../../../core/scenario/condition.ts';
import { pluralize, type Notation } from '../../../../base/index.ts';
import { parseCondition } from '../../../../core/scenario/condition-syntax.ts';
import { parseEngineVersion } from '../../../../core/scenario/engine-line.ts';
import { DiagnosticCollector, MAX_DIAGNOSTICS, truncateForDiagnostic, type LessonDiagnostic } from './diagnostics.ts';
import { readLessonBlocks, type LessonBlock } from './lesson-blocks.ts';
import {
  LESSON_FIELD_LABELS,
  parseBoardField,
  parseHideField,
  parseHighlightField,
  parseLessonSpeed,
  splitFieldList,
  type LessonField,
} from './lesson-fields.ts';
import {
  buildLineAlignedScenario,
  declaredNotation,
  findLessonGoalWarnings,
  findLinesWithoutEffect,
  findScenarioErrors,
  parseLessonStopTransition,
  scenarioLinesByLessonStop,
} from './lesson-scenarios.ts';
import { WORKSHEET_MODES, type Lesson, type LessonStop, type LessonQuestion } from './lesson.ts';
import { OPTION_ORDERS } from './option-order.ts';
import { blocksToPlainText } from '../../../../core/markdown/markup.ts';
import { lastLessonStopPerRun } from './stop-scenario.ts';
import type { QuestionKind, SourceLine } from './lesson-lines.ts';

export interface LessonParseResult {
  readonly text: string;
  /** Null if the text defines no lesson stop. */
  readonly lesson: Lesson | null;
  /** Errors, sorted by line. */
  readonly errors: readonly LessonDiagnostic[];
  /** Errors that prevent sharing and publishing, but not playing, because earlier releases let such a lesson reach students. */
  readonly sharingErrors: readonly LessonDiagnostic[];
  /** Warnings about text that may not render as intended, and scenario lines without effect. They do not prevent the lesson from running. */
  readonly warnings: readonly LessonDiagnostic[];
  readonly stopLines: readonly number[];
  /** For each lesson stop, the scenario that ends there. Its line numbers match the lesson text, so errors point to the author's line. */
  readonly scenarios: readonly string[];
}

/** Longer lesson texts are rejected without parsing. */
export const MAX_LESSON_LENGTH = 200_000;
const MAX_STOPS = 100;
const MAX_OPTIONS = 9;
/** Virtual seconds per real second, if the lesson specifies no speed. */
const DEFAULT_SPEED = 0.01;
const TITLE_ADVICE = 'Start with a title, such as “# The leader dies”.';
const NUMBER_FIELDS = {
  engine: { parse: parseEngineVersion, expected: 'an engine version, such as “Engine: 4”' },
  speed: { parse: parseLessonSpeed, expected: 'a playback speed in simulated time, such as “10 ms a second”' },
};

export function parseLesson(text: string): LessonParseResult {
  if (text.length > MAX_LESSON_LENGTH) {
    const message = `The lesson has ${text.length} characters; expected at most ${MAX_LESSON_LENGTH}.`;
    return { text, lesson: null, errors: [{ line: 1, message }], sharingErrors: [], warnings: [], stopLines: [], scenarios: [] };
  }
  return new LessonParser().read(text);
}

/** Parses a lesson that tests have validated. It checks neither markup nor scenarios, because the page parses the whole course at once. */
export const parseBuiltInLesson = (text: string): Lesson | null => new LessonParser().readLesson(text, false);

interface QuestionDraft {
  readonly line: number;
  readonly kind: QuestionKind;
  readonly ask: string;
  readonly options: { readonly line: number; text: string; readonly right: boolean; feedback: string }[];
}

interface SectionDraft {
  readonly line: number;
  readonly title: string;
  readonly id: string;
  readonly prose: string[];
  /** The blocks of `prose` that are between the question and its options. */
  readonly questionDetails: string[];
  readonly highlights: SourceLine[];
  readonly fields: Map<LessonField, SourceLine>;
  readonly scenario: SourceLine[];
  /** Line of the first code block that contains scenario lines but is displayed rather than executed. */
  exampleLine?: number;
  questionDraft: QuestionDraft | null;
}

/** Each instance parses a single lesson text. */
class LessonParser {
  private readonly diagnostics = new DiagnosticCollector();
  private head: SectionDraft | null = null;
  private readonly stops: SectionDraft[] = [];
  private readonly reviewDrafts: QuestionDraft[] = [];
  /** The lesson section that subsequent Markdown blocks belong to. */
  private part: SectionDraft | null = null;
  private questionDraft: QuestionDraft | null = null;

  read(text: string): LessonParseResult {
    const lesson = this.readLesson(text, true);
    const scenarios = lesson === null ? [] : this.scenarios(lesson, this.head!);
    return { text, lesson, ...this.diagnostics.result(), stopLines: this.stops.map((s) => s.line), scenarios };
  }

  readLesson(text: string, checksMarkup: boolean): Lesson | null {
    const blocks = readLessonBlocks(text, this.diagnostics, checksMarkup);
    if (blocks[0] !== undefined && blocks[0].kind !== 'title')
      this.reportError(blocks[0].line, `The lesson does not start with its title. ${TITLE_ADVICE}`);
    for (const block of blocks) this.take(block);
    return this.lesson();
  }

  private scenarios(lesson: Lesson, head: SectionDraft): readonly string[] {
    const engineLine = (head.fields.get('engine') ?? head).line;
    const scenarios = scenarioLinesByLessonStop(this.stops.map((s) => s.scenario)).map((run) =>
      buildLineAlignedScenario(run, lesson, head.line, engineLine),
    );
    const found: LessonDiagnostic[] = [];
    for (const last of lastLessonStopPerRun(lesson)) {
      found.push(...findScenarioErrors(scenarios[last]!, MAX_DIAGNOSTICS - found.length));
      for (const { line, message } of findLinesWithoutEffect(scenarios[last]!)) this.diagnostics.warn(line, message);
    }
    for (const [i, { fields }] of this.stops.entries()) {
      const goal = fields.get('goal');
      if (goal !== undefined)
        for (const warning of findLessonGoalWarnings(lesson.stops[i]!.task?.goal ?? goal.text, scenarios[i]!))
          this.diagnostics.warn(goal.line, warning);
    }
    for (const { line, message } of found) this.reportError(line, message);
    return scenarios;
  }

  private reportError(line: number, message: string): void {
    this.diagnostics.error(line, message);
  }

  private take(block: LessonBlock): void {
    const { kind, line, text } = block;
    if (kind === 'title' || kind === 'stop') return this.takeHeading(block, kind, block.id);
    // The missing title has been reported, and one error covers all blocks before it.
    if (this.part === null) return;
    if (kind === 'scenario') return this.takeScenario(block, this.part);
    if (kind === 'question') return this.takeQuestion({ line, kind: block.type, ask: text, options: [] }, this.part);
    if (kind === 'field') return this.takeField(block, block.field, this.part);
    if (kind === 'subheading' && this.questionDraft !== null) {
      this.diagnostics.warn(
        line,
        'This section is part of the step’s text, so students see it before they answer. “## …” starts a new step.',
      );
      this.questionDraft = null;
    }
    // Text between a question and its options goes to the lesson stop's prose, except for review questions, which stand alone.
    if (this.questionDraft !== null && (kind === 'option' || this.questionDraft.options.length > 0 || this.questionDraft.kind === 'recall'))
      return this.takeAnswer(block, this.questionDraft);
    if (kind === 'example') this.part.exampleLine ??= line;
    this.part.prose.push(text);
    if (this.questionDraft !== null) this.part.questionDetails.push(text);
  }

  private takeScenario({ line, text }: SourceLine, part: SectionDraft): void {
    if (part === this.head)
      return this.reportError(line, 'This scenario comes before the first step. Put it under a step heading, such as “## No leader yet”.');
    this.questionDraft = null;
    text.split('\n').forEach((l, i) => part.scenario.push({ line: line + i, text: l }));
  }

  private takeHeading({ line, text }: SourceLine, kind: 'title' | 'stop', id: string): void {
    this.questionDraft = null;
    if (text === '') return this.reportError(line, 'This heading is empty. Add a title.');
    const part: SectionDraft = {
      line,
      title: text,
      id,
      prose: [],
      questionDetails: [],
      highlights: [],
      fields: new Map(),
      scenario: [],
      questionDraft: null,
    };
    this.part = part;
    if (kind === 'title') {
      if (this.head !== null)
        this.reportError(line, 'The lesson already has a title. Use “# ” once for the title, and “## ” for each step.');
      else this.head = part;
      return;
    }
    const duplicate = this.stops.find((s) => s.id === part.id);
    if (duplicate !== undefined) this.reportError(line, `The ID “${part.id}” is already used by the step on line ${duplicate.line}.`);
    if (this.stops.length === MAX_STOPS) this.reportError(line, `A lesson can have at most ${MAX_STOPS} steps.`);
    if (this.stops.length < MAX_STOPS) this.stops.push(part);
  }

  private takeQuestion(draft: QuestionDraft, part: SectionDraft): void {
    const { line } = draft;
    this.questionDraft = draft;
    if (draft.kind === 'recall') return void this.reviewDrafts.push(draft);
    if (part === this.head) return this.reportError(line, 'This question comes before the first step. Put it under a “## …” heading.');
    if (part.questionDraft !== null) return this.reportError(line, 'A step can have only one question. Start another step with “## …”.');
    part.questionDraft = draft;
  }

  // Adds an answer option, or the feedback that follows an option, to the question being parsed.
  private takeAnswer(block: LessonBlock, draft: QuestionDraft): void {
    const { kind, line, text } = block;
    const last = draft.options.at(-1);
    if (kind === 'option') {
      draft.options.push({ line, text, right: block.right, feedback: '' });
      if (text === '') this.reportError(line, 'This option is empty.');
    } else if (kind === 'reply' && last !== undefined) last.feedback += last.feedback === '' || text === '' ? text : `\n\n${text}`;
    else
      this.reportError(
        line,
        `Found ${quoted(text)}; expected an option, such as “- [ ] On three nodes”, or an explanation, such as “> Because …”.`,
      );
  }

  private takeField({ line, text }: SourceLine, field: LessonField, part: SectionDraft): void {
    if (field === 'look at') part.highlights.push({ line, text });
    else if (part.fields.has(field)) this.reportError(line, `The field “${LESSON_FIELD_LABELS[field]}” appears twice.`);
    else if (text === '') this.reportError(line, `The field “${LESSON_FIELD_LABELS[field]}” has no value.`);
    else if (field === 'option order' && !OPTION_ORDERS.some((order) => order === text.toLowerCase()))
      this.reportError(line, `Found ${quoted(text)}; expected ${OPTION_ORDERS.map(quoted).join(' or ')}.`);
    else part.fields.set(field, { line, text });
  }

  private lesson(): Lesson | null {
    const { head } = this;
    if (head === null && this.diagnostics.errors.length === 0) this.reportError(1, `The lesson is empty. ${TITLE_ADVICE}`);
    if (head === null) return null;
    if (this.stops.length === 0) this.reportError(head.line, 'The lesson has no steps. Add a step heading, such as “## No leader yet”.');
    if (this.stops.length === 0) return null;
    const runs = scenarioLinesByLessonStop(this.stops.map((s) => s.scenario));
    const stops = this.stops.map((s, i) => this.stop(s, i, declaredNotation(runs[i]!.map((l) => l.text))));
    const field = (name: LessonField): string | undefined => head.fields.get(name)?.text;
    const list = (name: LessonField): readonly string[] => splitFieldList(field(name) ?? '');
    const reviewQuestions = this.reviewDrafts.map((r) => this.question(r, head));
    const engine = this.numberField(head, 'engine');
    const { scenario = '', ...first } = stops[0]!;
    return {
      id: head.id,
      title: head.title,
      intro: head.prose,
      about: head.prose.map(blocksToPlainText).join(' ').replace(/\s+/g, ' ').trim(),
      ...(engine !== null && { engine }),
      teaches: list('teaches'),
      scenario,
      speed: this.numberField(head, 'speed') ?? DEFAULT_SPEED,
      stops: [first, ...stops.slice(1)],
      ...(head.fields.has('builds on') ? { buildsOn: list('builds on') } : {}),
      ...(reviewQuestions.length > 0 ? { reviewQuestions } : {}),
      ...(field('ballots')?.trim() === 'hidden' ? { hidesBallots: true } : {}),
      ...(field('other steps')?.trim() === 'skipped' ? { skipsSteps: true } : {}),
      ...(head.fields.has('language') ? { language: field('language')! } : {}),
    };
  }

  /** Returns null if the field is absent or invalid. */
  private numberField({ fields }: SectionDraft, name: keyof typeof NUMBER_FIELDS): number | null {
    const field = fields.get(name);
    if (field === undefined) return null;
    const value = NUMBER_FIELDS[name].parse(field.text);
    if (value === null) this.reportError(field.line, `Found ${quoted(field.text)}; expected ${NUMBER_FIELDS[name].expected}.`);
    return value;
  }

  private stop(part: SectionDraft, index: number, notation: Notation): LessonStop {
    if (part.exampleLine !== undefined && part.scenario.length === 0)
      this.diagnostics.warn(
        part.exampleLine,
        'This code block is only shown, and the step has no scenario. To run the block, start it with ```scenario.',
      );
    const transition = parseLessonStopTransition(part.scenario, index === 0, notation);
    const speed = this.numberField(part, 'speed');
    const boardStep = parseBoardField(part.fields.get('board')?.text ?? '');
    const hide = parseHideField((part.fields.get('hide') ?? this.head!.fields.get('hide'))?.text ?? '');
    const ending = part.fields.get('later steps');
    const task = this.task(part, notation);
    if (ending !== undefined && part.questionDraft?.kind === 'predict')
      this.reportError(
        ending.line,
        'The lesson cannot end at a prediction, because the next step reveals its answer. Use “### Question: …”.',
      );
    if (task?.done === null && (ending !== undefined || index === this.stops.length - 1))
      this.reportError(part.fields.get('try')!.line, 'The lesson ends at this step, so its task needs “- Done: …”.');
    return {
      id: part.id,
      title: part.title,
      ...transition,
      ...(speed === null ? {} : { speed }),
      prose: part.prose,
      highlights: part.highlights.flatMap(({ line, text }) => {
        const lookAt = parseHighlightField(text, notation);
        if (typeof lookAt === 'string') this.reportError(line, lookAt);
        return typeof lookAt === 'string' ? [] : [lookAt];
      }),
      question: part.questionDraft === null ? null : this.question(part.questionDraft, part),
      ...(hide !== null && { hide }),
      ...(boardStep !== null && { boardStep }),
      task,
      ...(ending !== undefined && { endsRequiredPart: true }),
      ...this.worksheet(part),
    };
  }

  private worksheet({ fields, questionDetails, questionDraft }: SectionDraft): Pick<LessonStop, 'worksheet'> {
    const [textField, modeField] = [fields.get('worksheet text'), fields.get('worksheet')];
    const field = textField ?? modeField;
    if (field !== undefined && questionDraft === null)
      this.diagnostics.warn(field.line, 'This field has no effect, because the step has no question.');
    if (field === undefined && questionDetails.length === 0) return {};
    const mode = WORKSHEET_MODES.find((name) => name === modeField?.text.trim());
    return { worksheet: { details: questionDetails, ...(textField && { text: textField.text }), ...(mode && { mode }) } };
  }

  private question({ line, kind, ask, options }: QuestionDraft, { fields }: SectionDraft): LessonQuestion {
    const order = fields.get('option order') ?? this.head!.fields.get('option order');
    const right = options.filter((o) => o.right);
    if (options.length < 2 || options.length > MAX_OPTIONS)
      this.reportError(
        line,
        `The question has ${pluralize(options.length, 'option')}; expected 2 to ${MAX_OPTIONS}, such as “- [ ] On three nodes”.`,
      );
    else if (right.length !== 1)
      this.reportError(
        line,
        `${right.length === 0 ? 'No option is' : `${right.length} options are`} marked as correct. Mark exactly one, such as “- [x] On three nodes”.`,
      );
    for (const o of right)
      if (o.feedback === '')
        this.reportError(o.line, 'The correct option has no explanation. Add a line below it, such as “> Right. Because …”.');
    return {
      ask,
      answered: kind === 'predict' ? 'as-it-happens' : 'at-once',
      options: options.map(({ text, right, feedback }) => ({ text, right, feedback })),
      ...(order?.text.toLowerCase() === 'as written' && { keepsOrder: true }),
    };
  }

  private task({ fields }: SectionDraft, notation: Notation): LessonStop['task'] {
    const [instruction, goal, done] = (['try', 'goal', 'done'] as const).map((f) => fields.get(f));
    if (instruction === undefined && goal === undefined && done === undefined) return null;
    if (instruction === undefined || goal === undefined) {
      const { line } = (instruction ?? goal ?? done)!;
      this.reportError(line, 'A task needs the fields “- Try: …” and “- Goal: …”.');
      return null;
    }
    const stored = toDefaultCondition(goal.text, notation);
    const condition = stored.ok ? parseCondition(stored.value) : stored;
    if (!condition.ok) this.reportError(goal.line, condition.error);
    else if (condition.value.kind === 'moment' && done !== undefined)
      this.reportError(goal.line, `The goal ${quoted(goal.text)} is an event. Use a state, such as “leader n3”.`);
    return stored.ok ? { ask: instruction.text, goal: stored.value, done: done?.text ?? null } : null;
  }
}

const quoted = (text: string): string => `“${truncateForDiagnostic(text)}”`;
