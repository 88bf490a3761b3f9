// The steps about load, and which other steps it hides. They depend only on a moment's `LoadSummary`.
import { USER_CLIENT_ID, type EventNumber } from '../../../base/index.ts';
import { clientOfSession } from '../../../consensus/index.ts';
import { CORE_CLAIMS, type CoreClaim } from '../../claims/claim.ts';
import { LOAD_STATE_LABELS } from '../../claims/load-claims.ts';
import type { Moment } from '../../history/moment.ts';
import { countAppliedInputs, findRunningScript } from '../../history/running-script.ts';
import type { LoadChange } from '../../metrics/load/load-report.ts';
import { isOverload } from '../../metrics/load/steady-state.ts';
import type { InputJournalEntry } from '../../sim/types.ts';
import { slotEntriesOf, type Step } from '../../view/board/step.ts';
import { episodeOf, hasTwoLeaders, reflectLeaders } from '../display/episodes.ts';
import { renderStep, vocabularyOf } from '../display/render-step.ts';
import { commandsOf, type Claims } from '../step-context.ts';
import { NORMAL_OPERATION_EPISODE } from '../../claims/episodes.ts';

/** Under heavy load, the protocol's own steps are shown for this many events after a disturbance. */
const DETAIL_EVENTS = 1024;

/** A reminder mentions the latency if it has risen by this factor since the report. */
const LATENCY_RISE_FACTOR = 1.25;

const isDisturbed = ({ load, event }: Moment, journal: readonly InputJournalEntry[]): boolean =>
  event - load.disturbedAt < DETAIL_EVENTS || findRunningScript(journal, event - 1) !== undefined;

const awaitsUser = ({ load, event }: Moment): boolean => event - load.userWaitedAt < DETAIL_EVENTS;

/** Whether heavy load hides all steps of the protocol at this moment. */
export const areStepsHiddenByLoad = (moment: Moment, journal: readonly InputJournalEntry[]): boolean =>
  moment.load.isHeavy && !isDisturbed(moment, journal) && !awaitsUser(moment);

function isAboutUser(claim: CoreClaim): boolean {
  if ('client' in claim) return claim.client === USER_CLIENT_ID;
  if (claim.kind === 'applied') return claim.replies.some(({ to }) => to === USER_CLIENT_ID);
  if (claim.kind === 'request' || claim.kind === 'retry') return true;
  return commandsOf(slotEntriesOf(claim)).some(({ session }) => clientOfSession(session) === USER_CLIENT_ID);
}

/** Whether a step that the moment's event has produced is shown. */
export function isStepShownUnderLoad([headline]: Claims, moment: Moment, journal: readonly InputJournalEntry[]): boolean {
  const { load, record, event } = moment;
  if (!load.isHeavy || record!.happening.kind === 'input' || headline!.kind === 'violation' || headline!.kind === 'harm') return true;
  if (CORE_CLAIMS[headline!.kind].role !== 'recurring')
    return isDisturbed(moment, journal) || (awaitsUser(moment) && isAboutUser(headline!));
  const last = journal[countAppliedInputs(journal, event) - 1];
  return findRunningScript(journal, event - 1) !== undefined || (last?.input.kind === 'checkpoint' && event - last.event < DETAIL_EVENTS);
}

/**
 * Under heavy load, operation is normal only while the cluster keeps up, and the caption of a crash beside the chart says only what is
 * lost. Any other step is returned as it is.
 */
export function adaptStepToLoad(step: Step, { isHeavy, current }: Pick<Moment['load'], 'isHeavy' | 'current'>): Step {
  if (!isHeavy) return step;
  if (step.kind === 'crash') return { ...step, sentencesBesideChart: step.sentences.slice(0, 1) };
  const state = current?.report.state ?? 'keeping-up';
  const isMisnamed = step.episode === NORMAL_OPERATION_EPISODE && step.kind !== 'load' && state !== 'keeping-up';
  return isMisnamed ? { ...step, episode: LOAD_STATE_LABELS[state] } : step;
}

function claimChange({ report, setup, event }: LoadChange): Claims {
  const events = [event - 1];
  const load: CoreClaim = { kind: 'load', report, setup, events };
  if (report.lagging.length === 0) return [load];
  const lag: CoreClaim = { kind: 'follower-lag', nodes: report.lagging, events };
  return report.state === 'keeping-up' ? [lag, load] : [load, lag];
}

function claimUnchanged({ report, at, event }: LoadChange, moment: Moment): CoreClaim {
  const { state, limits, medianMicros: before } = report;
  const now = moment.load.bins.at(-1)!.medianMicros;
  // Without an overload, the latency of one bin varies too much to show a trend.
  const hasRisen = isOverload(state) && before !== null && now !== null && now >= LATENCY_RISE_FACTOR * before;
  return {
    kind: 'load-unchanged',
    micros: moment.at - at,
    state,
    limits,
    latencyMicros: hasRisen ? [before, now] : null,
    events: [event - 1],
  };
}

/** Behind a few background clients, the steps of a fault say more than the outage that it causes. */
const isWorthStep = ({ report: { state }, setup }: LoadChange): boolean =>
  !setup.isBackground || (state !== 'unavailable' && state !== 'draining');

function makeStep(claims: Claims, { world }: Moment, position: Pick<Step, 'event' | 'index' | 'at'>): Step {
  const vocabulary = vocabularyOf(world.config);
  const load = claims.find(({ kind }) => kind === 'load');
  const loadEpisode = load === undefined ? NORMAL_OPERATION_EPISODE : episodeOf(load, NORMAL_OPERATION_EPISODE, vocabulary);
  const episode = reflectLeaders(loadEpisode, position.event === world.events && hasTwoLeaders(world));
  const sentencesBesideChart = renderStep(claims, { ...vocabulary, isBesideChart: true }).sentences;
  return { ...renderStep(claims, vocabulary), sentencesBesideChart, episode, ...position };
}

/** Returns null if the change gets no step. Next and Back pass over an update. */
export function makeLoadStep(change: LoadChange, moment: Moment, index: number): Step | null {
  if (!isWorthStep(change)) return null;
  const { event, at } = change;
  const step = makeStep(claimChange(change), moment, { event, index, at });
  return change.isUpdate ? { ...step, foldedInto: event } : step;
}

/** Returns the step for a change of the load's state at the moment's event, if there is one. */
export const findLoadStep = (moment: Moment, index: number): Step | null =>
  moment.load.latest?.event === moment.event ? makeLoadStep(moment.load.latest, moment, index) : null;

/** Returns the steps of the recent changes before `event`, without a search. Each selects the last step of its event. */
export const listLoadChanges = (moment: Moment, event: EventNumber, index: number): Step[] =>
  moment.load.changes
    .filter((change) => change.event < event && isWorthStep(change))
    .map((change) => makeStep(claimChange(change), moment, { event: change.event, index, at: change.at }));

/**
 * Returns the step for a block in which clients are busy and nothing else happens. It bounds the search for the adjacent step: Next
 * passes over reminders, and stops at one if no other step is near. `since` is the start of the block.
 */
export function makeLoadReminderStep(moment: Moment, since: Pick<Step, 'event' | 'at'>): Step | null {
  const { event, at, load, world } = moment;
  if (!load.isHeavy && (world.config.clients === 0 || world.config.oneValue)) return null;
  const change = load.current;
  const claims: Claims =
    change === null || !load.isConfirmed || !isWorthStep(change)
      ? [{ kind: 'time-passes', micros: at - since.at, events: [since.event - 1, event - 1] }]
      : [claimUnchanged(change, moment), ...claimChange(change).map((claim): CoreClaim => ({ ...claim, isImplied: true }))];
  return { ...adaptStepToLoad(makeStep(claims, moment, { event, index: 0, at }), load), foldedInto: event };
}

/** Under heavy load, returns an event after which no step but an update or a reminder lies, up to the moment. */
export function findQuietStart({ load, event }: Moment, journal: readonly InputJournalEntry[]): EventNumber {
  const last = journal[countAppliedInputs(journal, event) - 1];
  return Math.max(
    Math.max(load.disturbedAt, load.userWaitedAt) + DETAIL_EVENTS,
    load.changes.at(-1)?.event ?? 0,
    (last?.event ?? 0) + 1,
    last?.script?.stageEnds.at(-1) ?? 0,
  );
}
