// Turns the steps of a run into those of the story: gives captions to the steps that make a script's point, and leaves out its details.
import type { EventNumber } from '../../../base/index.ts';
import { countAppliedInputs, findScriptAt } from '../../history/running-script.ts';
import { vocabularyOf } from '../display/render-step.ts';
import type { ScriptMark } from '../../sim/script-mark.ts';
import type { InputJournalEntry, SimulationInput, WorldConfig } from '../../sim/types.ts';
import type { Step } from '../../view/board/step.ts';
import { isSameCommand } from '../../../consensus/index.ts';
import { protocolStepsOf } from '../step-context.ts';
import type { Caption, CaptionContext } from './caption.ts';
import { chapterTitleOf } from './chapters.ts';
import { measureFailoverCost, type FailoverCost } from './failover-cost.ts';
import { SETUP_CAPTIONS } from './shared-captions.ts';
import type { StepSource } from '../step-index.ts';
import { compareWithSlowDisks, type WriteComparison } from './slow-write.ts';
import { listUnfinishedChapters } from './progress.ts';
import { INTRO_INPUT_KINDS } from '../../sim/story-id.ts';
import { isSettingInput } from '../../sim/input-kinds.ts';
import { roleTraitsOf } from '../../claims/claim-roles.ts';

const isEssential = (step: Step): boolean => roleTraitsOf(step).importance === 'essential';
const isMinor = (step: Step): boolean => roleTraitsOf(step).importance === 'minor';

const changesRules = (input: SimulationInput): boolean =>
  input.kind === 'break-rule' ||
  (input.kind === 'set' &&
    (input.field === 'battery' || (input.field === 'syncPolicy' && input.value !== 'group' && input.value !== 'each')));

/** Whether the inputs leave the cluster under load or without group commit. The captions assume neither. */
function leavesStorySettings(inputs: readonly InputJournalEntry[]): boolean {
  const settings = new Map(inputs.flatMap(({ input }) => (input.kind === 'set' ? [[input.field, input.value] as const] : [])));
  return (settings.get('clients') ?? 0) !== 0 || settings.get('syncPolicy') === 'each';
}

/** A touch at a script's start is the press that has opened it. */
const isInterference = ({ event, script }: InputJournalEntry): boolean =>
  script?.role === 'touch' && (event > script.start || script.name === 'election');

/** Further commands only confirm the conclusion that one election serves many writes. */
const isHarmless = (input: SimulationInput, { kind }: Step, { name }: ScriptMark): boolean =>
  isSettingInput(input) || (input.kind === 'command' && kind === 'summary' && name === 'three-writes');

/** After the user has interfered, “You send” alone would pass a script's command off as another action of the user's. */
function attributeCommand(step: Step, inputs: readonly InputJournalEntry[]): Step {
  const headline = step.claims[0]!;
  const mark = inputs.at(-1)?.script;
  if (headline.kind !== 'request' || headline.commands.length > 1 || mark?.role !== 'main' || !inputs.some(isInterference)) return step;
  const sentence = `The ${mark.isChapter ? 'story' : 'demonstration'} continues, and sends this command for you.`;
  return { ...step, sentences: [sentence, ...step.sentences] };
}

type ScriptContext = Pick<CaptionContext, 'compareWrite' | 'measureFailover' | 'endsStory'>;

/** Every action narrates the story again. Branches that share an input also share the state before it. */
const writeComparisons = new WeakMap<InputJournalEntry, WriteComparison | null>();
/** By the last input before the reply. */
const failoverCosts = new WeakMap<InputJournalEntry, FailoverCost>();

class Narrator {
  private readonly source: StepSource;
  private readonly journal: readonly InputJournalEntry[];
  private readonly config: WorldConfig;
  /** The captions that have been used, by the event at which an attempt at a script finished its setup. */
  private readonly usedCaptions = new Map<number, Set<Caption>>();

  private readonly steps: readonly Step[];
  /** From this event on, the rules that the captions state may not hold. */
  private readonly rulesEnd: EventNumber;

  constructor(steps: readonly Step[], source: StepSource, config: WorldConfig) {
    this.steps = steps;
    this.rulesEnd = source.journal.find(({ input }) => changesRules(input))?.event ?? Infinity;
    this.source = source;
    this.journal = source.journal;
    this.config = config;
  }

  /** The captions end at the user's first input. */
  narrateIntroStep(step: Step): Step | null {
    const inputs = this.journal.slice(0, countAppliedInputs(this.journal, step.event));
    if (inputs.some(({ input }, i) => input.kind !== INTRO_INPUT_KINDS[i])) return step;
    const captioned = this.addCaption(step, protocolStepsOf(this.config).captions?.intro ?? [], { node: 0, slot: 0, stageEnds: [0] });
    return captioned ?? (isEssential(step) || inputs.at(-1)?.event === step.event - 1 ? step : null);
  }

  narrateStep(step: Step, previous: Step | undefined): Step | null {
    const headline = step.claims[0]!;
    if (headline.kind === 'time-passes') return null;
    if (headline.kind === 'summary' && headline.endsChapter !== true) return previous?.kind === 'summary' ? null : step;
    const mark = findScriptAt(this.journal, step.event);
    if (mark === undefined) return step;
    if (mark.isChapter) {
      const title = this.hasLeftChapter(step, mark) ? undefined : chapterTitleOf(mark.name, this.config);
      return this.narrateScriptStep({ ...step, episode: title ?? step.episode }, mark);
    }
    // Out of order, only the two long scripts need to be shortened.
    return mark.name === 'gap' || mark.name === 'checkpoint' ? this.narrateScriptStep(step, mark) : step;
  }

  /** Whether a new episode has begun since the user interfered. The chapter's title then no longer says what happens. */
  private hasLeftChapter(step: Step, { start }: ScriptMark): boolean {
    const touch = this.journal.find((entry) => entry.event >= start && isInterference(entry) && !isSettingInput(entry.input));
    if (touch === undefined) return false;
    return this.steps.some(
      ({ event, kind, episode }, i) =>
        event > touch.event && event <= step.event && kind !== 'summary' && episode !== this.steps[i - 1]?.episode,
    );
  }

  private narrateScriptStep(step: Step, mark: ScriptMark): Step | null {
    const { journal } = this;
    const inputs = journal.slice(countAppliedInputs(journal, mark.start), countAppliedInputs(journal, step.event));
    const touches = inputs.filter(isInterference);
    if (touches.at(-1)?.event === step.event - 1 && step.kind !== 'summary') return step;
    // The captions rest on what the script has verified, which is not what happens after the user's own action.
    const isDisturbed =
      touches.some(({ input }) => !isHarmless(input, step, mark)) ||
      step.event > this.rulesEnd ||
      leavesStorySettings(journal.slice(0, countAppliedInputs(journal, step.event)));
    // A command that is in the log twice would look as if it had run twice.
    const explainsDuplicate = step.claims.some(({ kind }) => kind === 'proposed-again' || kind === 'duplicate-skipped');
    if (isDisturbed) return explainsDuplicate || !isMinor(step) ? attributeCommand(step, inputs) : null;
    const isSetup = step.event <= mark.stageEnds[0]! && step.kind !== 'start' && step.kind !== 'summary';
    const captions = mark.name === 'partition' ? [] : (protocolStepsOf(this.config).captions?.[mark.name] ?? []);
    const endsStory = step.kind === 'summary' && listUnfinishedChapters(journal, step.event).length === 0;
    const captioned = this.addCaption(step, isSetup ? SETUP_CAPTIONS : captions, mark, {
      ...this.describeCommand(inputs, mark, step.event),
      endsStory,
    });
    return captioned ?? (isEssential(step) || explainsDuplicate || this.followsOpenCommand(step, mark) ? step : null);
  }

  /**
   * Whether a command from before the script still has no reply. The captions do not cover what happens to it. Only the last step of an
   * event qualifies, because an earlier one would shift stored positions.
   */
  private followsOpenCommand(step: Step, { start }: ScriptMark): boolean {
    const { steps } = this;
    if (isMinor(step) || steps.some(({ event, index }) => event === step.event && index > step.index)) return false;
    const replies = steps.flatMap(({ event, claims }) => (event < step.event ? claims.filter((claim) => claim.kind === 'answered') : []));
    return steps
      .flatMap(({ event, claims: [claim] }) => (event <= start && claim!.kind === 'request' ? claim!.commands : []))
      .some((command) => !replies.some((reply) => isSameCommand(reply, command)));
  }

  private describeCommand(inputs: readonly InputJournalEntry[], { stageEnds }: ScriptMark, end: EventNumber): ScriptContext {
    const entry = inputs.findLast(({ event, script }) => event >= stageEnds[0]! && script?.role === 'main');
    if (entry?.input.kind !== 'command') return {};
    const compareWrite = (): WriteComparison | null => {
      if (writeComparisons.has(entry)) return writeComparisons.get(entry)!;
      // The command can lie beyond the branch's last executed event.
      const start = this.source.momentAt(entry.event);
      while (start.event <= entry.event) start.step(this.journal);
      const comparison = compareWithSlowDisks(start);
      writeComparisons.set(entry, comparison);
      return comparison;
    };
    const lastInput = inputs.at(-1)!;
    const measureFailover = (): FailoverCost | null => {
      const cost = failoverCosts.get(lastInput) ?? measureFailoverCost(this.source, entry.event, end);
      if (cost !== null) failoverCosts.set(lastInput, cost);
      return cost;
    };
    return { compareWrite: entry === lastInput ? compareWrite : undefined, measureFailover };
  }

  private addCaption(
    step: Step,
    captions: readonly Caption[],
    { node, slot, stageEnds }: Pick<ScriptMark, 'node' | 'slot' | 'stageEnds'>,
    scriptContext: ScriptContext = {},
  ): Step | null {
    const used = this.usedCaptions.get(stageEnds[0]!) ?? new Set();
    this.usedCaptions.set(stageEnds[0]!, used);
    const earlier = this.steps
      .slice(
        0,
        this.steps.findIndex(({ claims }) => claims === step.claims),
      )
      .flatMap(({ event, claims }) => (event > stageEnds[0]! ? claims : []));
    const context = { ...scriptContext, earlier, node, slot, claims: step.claims, terms: vocabularyOf(this.config) };
    for (const caption of captions) {
      const written = used.has(caption) ? null : caption(context);
      if (written === null) continue;
      used.add(caption);
      const { headline = step.headline, text, asserts = 'rules', claim, omitsSubsteps, showsAdoption } = written;
      if (text === undefined) return step;
      const claims = claim === undefined ? step.claims : [...step.claims, claim];
      const takeover = showsAdoption && this.steps.find(({ event, kind }) => event === step.event && kind === 'adopt')?.takeover;
      return {
        ...step,
        claims,
        headline,
        sentences: [text],
        asserts,
        ...(takeover && { takeover }),
        ...(omitsSubsteps && { substeps: [] }),
      };
    }
    return null;
  }
}

export function narrateIntro(steps: readonly Step[], source: StepSource, config: WorldConfig): Step[] {
  const narrator = new Narrator(steps, source, config);
  return narrateSteps(steps, (step) => narrator.narrateIntroStep(step));
}

export function narrateScripts(steps: readonly Step[], source: StepSource, config: WorldConfig): Step[] {
  const narrator = new Narrator(steps, source, config);
  return narrateSteps(steps, (step, previous) => narrator.narrateStep(step, previous));
}

/** `narrate` returns null to leave a step out. */
function narrateSteps(steps: readonly Step[], narrate: (step: Step, previous: Step | undefined) => Step | null): Step[] {
  const shown: Step[] = [];
  for (const step of steps) {
    const previous = shown.at(-1);
    const narrated = narrate(step, previous);
    // A seek selects index 0, so the first step that remains of an event gets that index.
    if (narrated !== null) shown.push(previous?.event === step.event ? narrated : { ...narrated, index: 0 });
  }
  return shown;
}
