// Scores the steps about load in a trial: against the experiment's limit, and against the events.
import { Moment } from '../../../src/core/history/moment.ts';
import type { LoadLimit, LoadReport } from '../../../src/core/metrics/load/load-report.ts';
import { findLoadStep, makeLoadReminderStep } from '../../../src/core/steps/load/load-steps.ts';
import { BLOCK_EVENTS } from '../../../src/core/steps/step-detector.ts';
import type { Step } from '../../../src/core/view/board/step.ts';
import { checkClaims } from '../claims/check-claims.ts';
import { RunRecord } from '../claims/run-record.ts';
import { CLEAR_GAIN, LIMITS, MEASURED_MICROS, measureGain, type Experiment } from './experiment.ts';
import type { Trial } from './random-trial.ts';

/** Even without a clear limit, a named limit is wrong if relieving it gains less than this, although the clients want that much more. */
const MIN_GAIN = 1.05;
/**
 * Resends can fill a resource of twice the capacity too, so a limit is also real if this many doublings give a clear gain. A resource that
 * only adds latency cannot pass that test: if halving its time gains less than `MIN_GAIN`, removing it gains at most about twice that.
 */
const DOUBLINGS = 3;

export interface Score {
  /** The reports after the last change, in order. */
  readonly reports: readonly LoadReport[];
  /** `right` if the last report names the clear limit first. `wrong` if the limits of any report fail the experiment. */
  readonly verdict: 'unclear' | 'right' | 'unnamed' | 'wrong';
  /** The steps about load in the whole run, with a reminder at the end of each block. */
  readonly steps: readonly Step[];
}

/** Whether the experiment contradicts a step that names these limits. */
export function areLimitsWrong(trial: Trial, { run, gains, isSteady, clearLimit }: Experiment, limits: readonly LoadLimit[]): boolean {
  if (limits.length === 0) return false;
  if (clearLimit !== null) return !limits.includes(clearLimit);
  const { load, clients, openPerSecond } = trial.after;
  const wanted = load === 'open' ? (clients * openPerSecond * MEASURED_MICROS) / 1_000_000 : Infinity;
  const canGain = (limit: LoadLimit): boolean => limit === 'clients' || wanted > 1.1 * run.replies;
  const gainsNothing = (limit: LoadLimit): boolean =>
    canGain(limit) && gains[limit] < MIN_GAIN && measureGain(trial, run, limit, DOUBLINGS) < CLEAR_GAIN;
  return isSteady && run.replies > 0 && limits.every(gainsNothing);
}

export function scoreTrial(trial: Trial, experiment: Experiment): Score {
  const { run, clearLimit } = experiment;
  const moment = Moment.first({ config: trial.before });
  const lastInput = run.journal.at(-1)?.event ?? -1;
  const reports: LoadReport[] = [];
  const steps: Step[] = [];
  while (moment.event < run.events) {
    moment.step(run.journal);
    const { latest } = moment.load;
    if (latest?.event === moment.event && latest.event > lastInput + 1) reports.push(latest.report);
    const step = findLoadStep(moment, 0) ?? (moment.event % BLOCK_EVENTS === 0 ? makeLoadReminderStep(moment, moment) : null);
    if (step !== null && step.kind !== 'time-passes') steps.push(step);
  }
  if (reports.some(({ limits }) => areLimitsWrong(trial, experiment, limits))) return { reports, steps, verdict: 'wrong' };
  if (clearLimit === null) return { reports, steps, verdict: 'unclear' };
  return { reports, steps, verdict: reports.at(-1)?.limits[0] === clearLimit ? 'right' : 'unnamed' };
}

/** Returns a line for each claim that the events contradict, and for each stall without a reason. */
export function listFalseSteps({ before }: Trial, { run }: Experiment, { steps }: Score): string[] {
  const record = new RunRecord({ config: before }, run.journal, run.events);
  return steps.flatMap(({ event, claims, headline }) => {
    const reasons = checkClaims(record, event, claims).map(({ reason }) => reason);
    if (claims.some((claim) => claim.kind === 'load' && claim.report.state === 'unavailable' && claim.report.outage === null))
      reasons.push('the stall has no reason');
    return reasons.map((reason) => `“${headline}” after ${event} events: ${reason}`);
  });
}

export function describeScore({ gains }: Experiment, { reports }: Score): string {
  const measured = LIMITS.filter((limit) => gains[limit] !== 1).map((limit) => `${limit} ${gains[limit].toFixed(2)}`);
  const named = reports.map(({ state, limits }) => `${state} (${limits.join('+') || 'no limit'})`);
  return `gains ${measured.join(', ')}; named ${named.join(', ')}`;
}
