// Runs the search of "Break this line" on the open run, and opens its result.
import { positionOf } from '../../../../core/history/step-position.ts';
import { isOldEngine } from '../../../../core/sim/engines.ts';
import type { Frame } from '../../../../core/view/frame.ts';
import { protocolHelpOf, modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { seekToEvent } from '../../../../ui/state/controls/actions.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { requestSolver } from '../../../../ui/state/controls/solver-access.ts';
import { useUiState } from '../../../../ui/state/ui-state.ts';
import type { BrokenRun } from '../job/break-line.ts';
import { rememberOriginalRun } from './original-run.ts';
import ONE_VALUE_EXAMPLES from './one-value-examples.txt?raw';
import EXAMPLES from './rule-examples.txt?raw';
import { DEFAULT_PROTOCOL, type AnyRuleSwitch, type HasProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';
import { notationOfRun } from '../../../../ui/state/page/notation.ts';
import type { ModeId } from '../../../../core/sim/protocol/mode.ts';
import { getPermissions } from '../../../../ui/state/page/permissions.ts';

/** A continuation of the user's run is shown if it has at most this many steps, or this multiple of the stored example's steps. */
const SHORT_RUN_STEPS = 20;
const MAX_LENGTH_RATIO = 1.5;

export interface BrokenLineOutcome extends BrokenRun {
  /** Why the result is a stored example, or null if it continues the open run. */
  readonly whyExample: string | null;
}

/** Returns null if solvers are turned off. */
export async function searchBrokenLine(
  ruleSwitch: AnyRuleSwitch,
  options: { readonly signal: AbortSignal; readonly onProgress: (attempts: number) => void },
): Promise<BrokenLineOutcome | null> {
  if (!(await requestSolver('break-line'))) return null;
  await engine.request('pause');
  const { frame, run } = useRunState.getState();
  const obstacle = findObstacle(frame!, ruleSwitch);
  const example = await runJob('runRuleExample', ruleExampleOf(frame!.config, ruleSwitch), {
    signal: options.signal,
    notation: notationOfRun(),
  });
  if (obstacle !== null) return { ...example, whyExample: obstacle };
  const { text: trace } = await engine.request('save');
  // The displayed event runs again, now without the line.
  const request = { trace, branch: run!.branches.find((b) => b.current)!.id, event: Math.max(0, frame!.event - 1), ruleSwitch };
  return chooseOutcome(await runJob('breakLine', request, options), example);
}

/** Prefers the user's own run, unless the stored example is much shorter. */
export function chooseOutcome(found: BrokenRun | null, example: BrokenRun): BrokenLineOutcome {
  if (found === null)
    return { ...example, whyExample: 'In a short search, Synod found no way in which this run goes wrong without the line.' };
  if (found.steps <= Math.max(SHORT_RUN_STEPS, MAX_LENGTH_RATIO * example.steps)) return { ...found, whyExample: null };
  return { ...example, whyExample: `This run can go wrong too, but the shortest way that Synod found takes ${found.steps} steps.` };
}

function findObstacle({ config, violation, nodes, initialWindow = config.window }: Frame, ruleSwitch: AnyRuleSwitch): string | null {
  if (config.rules !== undefined) return 'This run has its own rule code, so a built-in rule cannot be turned off in it.';
  if (violation !== null) return 'This run has already violated an invariant.';
  if (isOldEngine(config.engine)) return `Synod cannot search a run of engine ${config.engine}.`;
  const limitation = protocolHelpOf(config).limitations?.switches[ruleSwitch]?.({ ...config, initialWindow, nodeCount: nodes.length });
  return limitation?.effect === 'none' ? `The line does not matter in this run: ${limitation.reason}.` : null;
}

/** Opens the result in the guided view, and remembers the way back to the open run. */
export async function openBrokenRun({ trace, start }: BrokenRun): Promise<void> {
  const { frame, run } = useRunState.getState();
  const { id, title } = run!;
  // Without browser storage, the original lives on only as this copy.
  const copy = getPermissions().mayReopenRun ? null : (await engine.request('save')).text;
  if (!(await openTraceFile({ name: 'The broken run', text: trace })).ok) return;
  const broken = useRunState.getState().run!.id;
  useUiState.setState({ view: 'guided', drawer: null });
  await seekToEvent(start);
  if (copy === null) return rememberOriginalRun(broken, id);
  const reopen = async (): Promise<void> => {
    const step = frame!.board?.step;
    if ((await openTraceFile({ name: title, text: copy })).ok)
      await (step?.event === frame!.event ? engine.request('show-step', { to: positionOf(step) }) : seekToEvent(frame!.event));
  };
  useRunState.setState({ original: { of: broken, open: () => void reopen() } });
}

const EXAMPLES_BY_MODE: Readonly<Record<ModeId, string>> = { log: EXAMPLES, 'one-value': ONE_VALUE_EXAMPLES };

/** Returns the stored example of a rule switch: a short scenario that ends in harm. */
export function ruleExampleOf(source: HasProtocolName, ruleSwitch: AnyRuleSwitch): string {
  const { id, config, terms } = modeOf(source);
  const matches = (text: string): boolean =>
    text.split(/\s/).includes(`break=${ruleSwitch}`) && (/protocol=(\S+)/.exec(text)?.[1] ?? DEFAULT_PROTOCOL) === config.protocol;
  const title = `title ${terms.title} with a line removed`;
  return `${title}\n${EXAMPLES_BY_MODE[id].split('\n\n').find(matches)!}`;
}
