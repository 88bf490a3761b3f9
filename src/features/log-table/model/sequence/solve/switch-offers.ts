// Finds the rule switches with which an impossible example is possible. A switch is offered only after the engine has played the example.
import { protocolHelpOf } from '../../../../../core/sim/protocol-catalog.ts';
import { findCompletion } from './completion.ts';
import { MODELED_SWITCHES, type ModeledSwitch } from './example.ts';
import type { SwitchOffer } from './message-answer.ts';
import { playExample } from './play-example.ts';
import type { Problem } from './problem.ts';
import { BudgetExceededError, type Budget } from './sat-solver.ts';

const MAX_WORK = 15_000_000;

const describeSwitch = (ruleSwitch: ModeledSwitch): string => protocolHelpOf({ oneValue: true }).switches[ruleSwitch]!;

/** Requests are added only if `mayAddRequests` is set, and no switch is enough without them. */
export function findSwitchOffers(problem: Problem, mayAddRequests: boolean): SwitchOffer[] {
  const budget: Budget = { remaining: MAX_WORK };
  const offers: SwitchOffer[] = [];
  const trySwitches = (addsRequests: boolean): void => {
    for (const ruleSwitch of MODELED_SWITCHES) {
      const completion = findCompletion(problem, { addsRequests, delaysRequests: false, ruleSwitch }, budget);
      // A switch that works only if a proposer also ignores a promise does not explain the example.
      if (completion === null || (completion.unusedPromises.length > 0 && offers.length > 0)) continue;
      const { scenario } = playExample(completion);
      if (scenario !== null) offers.push({ ruleSwitch, description: describeSwitch(ruleSwitch), scenario });
    }
  };
  try {
    trySwitches(false);
    if (offers.length === 0 && mayAddRequests) trySwitches(true);
  } catch (error) {
    if (!(error instanceof BudgetExceededError)) throw error;
  }
  return offers;
}
