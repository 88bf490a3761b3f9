// Finds the rule switches with which an impossible example is possible. A switch is offered only after the engine has played the example.
import { formatRuleSwitchText } from '../../../../core/sim/config/switches.ts';
import { oneValueMode } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { findCompletion } from './completion.ts';
import { MODELED_SWITCHES, RESTART_SWITCHES, type ModeledSwitch } from './example.ts';
import type { SwitchOffer } from './message-answer.ts';
import type { RequestAllowance } from './pending-requests.ts';
import { playExample } from './play-example.ts';
import type { CompletionProblem } from './problem.ts';
import { splitReusedBallot } from './reused-ballot.ts';
import { BudgetExceededError, type Budget } from './sat-solver.ts';

const MAX_WORK = 25_000_000;

const describeSwitch = (ruleSwitch: ModeledSwitch): string => formatRuleSwitchText(oneValueMode().help.switches[ruleSwitch]!);

/** Returns null if the switch can have no effect, because a completion adds no crash. */
function adaptProblem(problem: CompletionProblem, ruleSwitch: ModeledSwitch): CompletionProblem | null {
  if (ruleSwitch === 'reuse-ballot') return splitReusedBallot(problem);
  const needsRestart = RESTART_SWITCHES.some((name) => name === ruleSwitch);
  return needsRestart && !problem.statements.some(({ kind }) => kind === 'restart') ? null : problem;
}

/** Requests are added only if no switch is enough without them. */
export function findSwitchOffers(problem: CompletionProblem, allowance: RequestAllowance): SwitchOffer[] {
  const budget: Budget = { remaining: MAX_WORK };
  const offers: SwitchOffer[] = [];
  const trySwitches = (tried: RequestAllowance): void => {
    for (const ruleSwitch of MODELED_SWITCHES) {
      const adapted = adaptProblem(problem, ruleSwitch);
      const completion = adapted && findCompletion(adapted, { allowance: tried, delaysRequests: false, ruleSwitch }, budget);
      // A switch that works only if a proposer also ignores a promise does not explain the example.
      if (completion === null || (completion.unusedPromises.length > 0 && offers.length > 0)) continue;
      const { scenario } = playExample(completion);
      if (scenario !== null) offers.push({ ruleSwitch, description: describeSwitch(ruleSwitch), scenario });
    }
  };
  try {
    trySwitches('none');
    if (offers.length === 0 && allowance !== 'none') trySwitches(allowance);
  } catch (error) {
    if (!(error instanceof BudgetExceededError)) throw error;
  }
  return offers;
}
