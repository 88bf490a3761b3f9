// Gets the steps of a run and some answers to “Why?”, checks their claims, and counts the results. This is the only file that calls the code that makes claims.
import { readdirSync, readFileSync } from 'node:fs';
import { assert } from '../../../src/base/assert.ts';
import { makeRandomStream, pickRandom, randomBelow, type RandomStream } from '../../../src/base/prng.ts';
import { USER_CLIENT_ID, type EventNumber } from '../../../src/base/units.ts';
import type { Claim } from '../../../src/core/claims/claim.ts';
import { loadAndSetUpScenario } from '../../../src/core/scenario/open-scenario.ts';
import { BUILT_IN_SCENARIOS } from '../../../src/core/scenario/built-in-scenarios.ts';
import { isCaptionStillTrue } from '../../../src/core/steps/display/caption-lifetime.ts';
import { StepIndex } from '../../../src/core/steps/step-index.ts';
import { findBranchStory } from '../../../src/core/steps/story/stories.ts';
import { BLOCK_EVENTS } from '../../../src/core/steps/step-detector.ts';
import { makeSteppedRun, type SteppedRun } from '../../../src/core/steps/testing.ts';
import { answerWhy, type WhyQuestion } from '../../../src/core/steps/why/answer-why.ts';
import { listWithSubsteps, type Step } from '../../../src/core/view/board/step.ts';
import { isAbout, isCause } from './check-causes.ts';
import { checkClaims, findFault, type RejectedClaim } from './check-claims.ts';
import { sortedSet } from './ensure.ts';
import { plantErrors, type PlantedError } from './plant-errors.ts';
import type { RunToCheck } from './random-runs.ts';
import { RunRecord } from './run-record.ts';
import { listCaptionFaults } from './check-shown-captions.ts';
import { Scene } from './scene.ts';

/** The claims of a step, of an answer to “Why?”, or of one cause in an answer. They are about the state after `event` events. */
interface Explanation {
  readonly event: EventNumber;
  readonly claims: readonly Claim[];
  readonly text: string;
}

export interface RunResult {
  readonly record: RunRecord;
  readonly explanations: readonly Explanation[];
  readonly rejected: readonly (RejectedClaim & { readonly explanation: Explanation })[];
}

/** How many events after a scenario's script are checked. */
const EVENTS_AFTER_SCRIPT = 2_000;
const QUESTIONED_EVENTS = 2;
const TEST_SCENARIOS = new URL('../../../src/core/steps/testdata/', import.meta.url);

/** The built-in scenarios and those of the step tests, as pairs of a name and a text. */
export const listScenarios = (): (readonly [string, string])[] => [
  ...BUILT_IN_SCENARIOS.map(({ id, text }) => [id, text] as const),
  ...readdirSync(TEST_SCENARIOS).map((name) => [name, readFileSync(new URL(name, TEST_SCENARIOS), 'utf8')] as const),
];

export function scenarioToRun(text: string): RunToCheck {
  const opened = loadAndSetUpScenario(text);
  assert(opened.ok, 'the scenario runs', opened);
  const { header, journal, startEvent } = opened.value;
  return { header, journal, events: startEvent + EVENTS_AFTER_SCRIPT };
}

const explanationOf = ({ event, claims, headline, sentences }: Step, prefix = ''): Explanation => ({
  event,
  claims,
  text: prefix + [headline, ...sentences].join(' '),
});

/** Asks about a node, a cell, a slot and a client, at a few random steps or shortly after them. */
function askWhy(record: RunRecord, { source, index }: SteppedRun, steps: readonly Step[], stream: RandomStream): Explanation[] {
  const pickEvent = (): number =>
    Math.min(record.events.length, pickRandom(stream, steps).event + randomBelow(stream, pickRandom(stream, [1, 8, 200])));
  const events = sortedSet(Array.from({ length: QUESTIONED_EVENTS }, pickEvent));
  return events.flatMap((event) => {
    const moment = source.momentAt(event);
    const { nodes, sessions, config } = moment.world;
    const pickSlot = (): number => Math.max(1, pickRandom(stream, nodes).node.log.last() + 1 - randomBelow(stream, 4));
    const questions: WhyQuestion[] = [
      { kind: 'node', node: pickRandom(stream, nodes).id },
      { kind: 'slot', slot: pickSlot(), node: pickRandom(stream, nodes).id },
      { kind: 'slot', slot: pickSlot(), node: null },
      { kind: 'client', client: pickRandom(stream, [USER_CLIENT_ID, ...sessions.map((s) => s.client)]) },
    ];
    for (const { client, session, sequence, isAsked } of answerWhy({ moment, source, steps: index }, questions[3]!).commands?.slice(0, 1) ??
      [])
      if (!isAsked) questions.push({ kind: 'client', client, command: { session, sequence } });
    return questions
      .filter(({ kind }) => kind !== 'client' || !config.oneValue)
      .flatMap((question) => {
        const { state, causes } = answerWhy({ moment, source, steps: index }, question);
        const prefix = `(Why ${JSON.stringify(question)}, after ${event} events) `;
        assert(isAbout(state.claims[0]!, question, config.oneValue), `${prefix}The answer is about its question`);
        for (const cause of causes) assert(isCause(record, cause, event), `${prefix}“${cause.text}” is a cause`);
        return [explanationOf(state, prefix), ...causes.map(({ event, claims, text }) => ({ event, claims, text: prefix + text }))];
      });
  });
}

export const listSteps = ({ header, journal, events }: RunToCheck): Step[] => [...makeSteppedRun(header, journal).index.between(0, events)];

/** Returns the claims with which “Why?” answers the question at the end of the run. */
export function listAnswerClaims({ header, journal, events }: RunToCheck, question: WhyQuestion): readonly Claim[] {
  const { source, index } = makeSteppedRun(header, journal);
  return answerWhy({ moment: source.momentAt(events), source, steps: index }, question).state.claims;
}

/** Whether the steps of the event can draw on the whole run before it. */
export const isInFirstBlock = (event: EventNumber): boolean => event < BLOCK_EVENTS;

/** Finds the steps backward from the end, as Back does after a jump, so that no block's steps can rely on an earlier search. */
export function checkRun({ header, journal, events }: RunToCheck): RunResult {
  const record = new RunRecord(header, journal, events);
  const run = makeSteppedRun(header, journal);
  const steps = run.index.upTo({ event: record.events.length, index: Infinity }, Infinity, Infinity, 'whole');
  const answers = askWhy(record, run, steps, makeRandomStream(header.config.seed, 'questions'));
  const explanations = [...steps.flatMap(listWithSubsteps).map((step) => explanationOf(step)), ...answers];
  const rejected = explanations.flatMap((explanation) =>
    checkClaims(record, explanation.event, explanation.claims).map((found) => ({ ...found, explanation })),
  );
  return { record, explanations, rejected };
}

/** Returns the steps as the page shows them, with the captions of the run's story. */
export function listShownSteps({ header, journal, events }: RunRecord): Step[] {
  const { source } = makeSteppedRun(header, journal);
  return [...new StepIndex(source, findBranchStory(header, journal)).between(0, events.length, 'all')];
}

/** Returns a line for each false caption. `holds` decides which states have an undimmed caption. */
export function listFalseCaptions(record: RunRecord, holds = isCaptionStillTrue): string[] {
  const { header, journal, events } = record;
  const { source } = makeSteppedRun(header, journal);
  const steps = listShownSteps(record);
  const moment = source.momentAt(0);
  return steps.flatMap((step, i) => {
    while (moment.event < step.event) moment.step(journal);
    const last = (steps[i + 1]?.event ?? events.length + 1) - 1;
    for (; ; moment.step(journal)) {
      const isShown = moment.event === step.event || moment.nextAt(journal) !== moment.at;
      const faults = isShown && holds(step, moment, source) ? listCaptionFaults(step, new Scene(record, moment.event, step.claims)) : [];
      if (faults.length > 0 || moment.event >= last)
        return faults.map(
          (fault) => `${fault}, at event ${moment.event} under step ${step.event}: ${[step.headline, ...step.sentences].join(' ')}`,
        );
    }
  });
}

/** A name for counting: the kind, or the name of an idea. */
export const nameOf = (claim: Claim): string => (claim.kind === 'idea' ? `idea ${claim.name}` : claim.kind);

export interface PlantedResult extends PlantedError {
  readonly explanation: Explanation;
  readonly isRejected: boolean;
}

/** Plants errors in the first true claim of each kind, and tells which of them the checker rejects. */
export function checkPlantedErrors({ record, explanations, rejected }: RunResult): PlantedResult[] {
  const seen = new Set<string>();
  return explanations.flatMap((explanation) =>
    explanation.claims.flatMap((claim) => {
      if (seen.has(claim.kind) || rejected.some((r) => r.claim === claim)) return [];
      seen.add(claim.kind);
      const { event, claims } = explanation;
      return plantErrors(claim).map((error) => ({
        ...error,
        explanation,
        isRejected: findFault(record, event, error.claim, claims) !== null,
      }));
    }),
  );
}
