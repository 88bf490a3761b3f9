// Turns a finding of Check into a short run with the student's code in the nodes. Templates only suggest scripts. A script is shown only if
// its run has a call that violates the property and then goes wrong, while the reference runs the same script without harm.
import { assert, type EventNumber } from '../../../../base/index.ts';
import { RULE_FUNCTION_NAMES } from '../../../../consensus/rule-code.ts';
import { Moment } from '../../../../core/history/moment.ts';
import type { RuleFinding } from '../../../../core/rule-code/check-rules.ts';
import { RULE_PROPERTIES } from '../../../../core/rule-code/properties.ts';
import { REFERENCE_FUNCTIONS, REFERENCE_SOURCE } from '../../../../core/rule-code/reference.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { withRuleCode } from '../../../../core/scenario/rule-code.ts';
import { sequentialStepSource, StepIndex } from '../../../../core/steps/step-index.ts';
import type { Step } from '../../../../core/view/board/step.ts';
import { listScripts } from './list-scripts.ts';
import { printScript, type Script } from './script-builder.ts';
import { cutScript, Trial } from './trial.ts';

export interface Demonstration {
  /** Includes the code. The script ends with the harm or the stall. */
  readonly scenario: string;
  readonly outcome: 'violation' | 'stall';
  /** Whether the run ends with wrong data, and not only with a violation that could lead to it. */
  readonly showsHarm: boolean;
  /** The number of events up to and including the first wrong call, as in `Step.event`. */
  readonly callEvent: EventNumber;
  readonly endEvent: EventNumber;
}

export const MAX_DEMONSTRATION_STEPS = 30;
const MAX_SCRIPTS = 60;
/** Once this many runs are found, a better one is unlikely. */
const MAX_COMPARED_RUNS = 8;

/** Two entries are chosen, a node applies a wrong entry, replicas differ, a command runs twice or never, or a reply is wrong. */
const HARMFUL_INVARIANTS: ReadonlySet<string> = new Set(['I1', 'I6', 'I7', 'I8', 'I9', 'I10']);

/** Returns the first short run that shows harm or a stall, or else the shortest run found. The sandbox must be loaded. */
export function demonstrateFinding(
  source: string,
  finding: RuleFinding,
  { oneValue }: { readonly oneValue: boolean },
): Demonstration | null {
  const found: { readonly demonstration: Demonstration; readonly steps: number }[] = [];
  for (const demonstration of findDemonstrations(source, finding, oneValue)) {
    const steps = listDemonstrationSteps(demonstration).length;
    if (steps <= MAX_DEMONSTRATION_STEPS && (demonstration.showsHarm || demonstration.outcome === 'stall')) return demonstration;
    found.push({ demonstration, steps });
    if (found.length === MAX_COMPARED_RUNS) break;
  }
  return found.sort((a, b) => a.steps - b.steps)[0]?.demonstration ?? null;
}

export function listDemonstrationSteps({ scenario, endEvent }: Demonstration): readonly Step[] {
  const loaded = loadAndSetUpScenario(scenario);
  assert(loaded.ok, 'the scenario of a demonstration runs', loaded);
  const { header, journal } = loaded.value;
  return [...new StepIndex(sequentialStepSource(Moment.first(header), journal)).between(0, endEvent)];
}

const isAboutSafety = ({ property }: RuleFinding): boolean => RULE_PROPERTIES[property].kind === 'safety';

function* findDemonstrations(source: string, finding: RuleFinding, oneValue: boolean): Generator<Demonstration> {
  for (const script of listScripts(finding, oneValue).slice(0, MAX_SCRIPTS))
    for (const candidate of isAboutSafety(finding) ? cutAtViolations(script, source) : [script]) {
      const demonstration = verifyScript(candidate, source, finding);
      if (demonstration !== null) yield demonstration;
    }
}

/** Returns the script up to the harm that a client sees, and the script up to the first violation. */
function cutAtViolations(script: Script, source: string): readonly Script[] {
  const { violation, harm } = Trial.run(script, source) ?? {};
  if (!violation) return [];
  return (harm ? [harm, violation] : [violation]).map((end) => cutScript(script, violation, end));
}

function verifyScript(script: Script, source: string, finding: RuleFinding): Demonstration | null {
  const trial = Trial.run(script, source);
  const wrongCall = trial?.wrongCalls.get(finding.property);
  if (!trial?.isComplete || wrongCall === undefined) return null;
  const reference = Trial.run(script, REFERENCE_SOURCE);
  if (!reference?.isComplete || reference.violation !== null || reference.harm !== null) return null;

  const goesWrong = ({ violation, progress }: Trial): boolean =>
    isAboutSafety(finding) ? violation !== null : violation === null && progress < reference.progress;
  const end = trial.harm ?? trial.violation;
  if (!goesWrong(trial) || (end !== null && end.event < wrongCall)) return null;
  // If other functions have made mistakes too, the run must also go wrong without them.
  if ([...trial.wrongCalls.keys()].some((property) => RULE_PROPERTIES[property].functionName !== finding.call.name)) {
    const isolated = Trial.run(script, repairOtherFunctions(source, finding));
    if (isolated === null || !goesWrong(isolated)) return null;
  }
  const heading = [`title A mistake in ${finding.call.name}`, `about ${RULE_PROPERTIES[finding.property].description}`];
  return {
    scenario: withRuleCode([...heading, printScript(script)].join('\n'), source, [finding.property]),
    outcome: end === null ? 'stall' : 'violation',
    showsHarm: end !== null && HARMFUL_INVARIANTS.has(end.invariant),
    callEvent: wrongCall + 1,
    endEvent: end === null ? trial.events : end.event + 1,
  };
}

/** A later declaration replaces an earlier one. */
function repairOtherFunctions(source: string, { call, otherCall }: RuleFinding): string {
  const others = RULE_FUNCTION_NAMES.filter((name) => name !== call.name && name !== otherCall?.name);
  return [source, ...others.map((name) => REFERENCE_FUNCTIONS[name])].join('\n');
}
