// State of the search for a violation. Each search runs in its own worker and continues when the drawer is closed. Loaded with the drawer.
import { create } from 'zustand';
import type { RuleCode } from '../../../../consensus/rule-code.ts';
import { ruleSwitchesOf } from '../../../../core/sim/config/switches.ts';
import { copyWithNotice } from '../../../../ui/state/sharing/clipboard.ts';
import { downloadText } from '../../../../ui/state/sharing/download.ts';
import { showNotice } from '../../../../ui/state/page/notices.ts';
import { openTraceFile } from '../../../../ui/state/runs/open-file.ts';
import { openScenarioAtTime, replayScenario, type OpenRunResult } from '../../../../ui/state/runs/open-run.ts';
import type { RandomSearchProgress, RandomSearchResult, RandomSearchUpdate, ViolationSearchRequest } from '../job/search.ts';
import type { FailingSeedSummary } from '../job/search-findings.ts';
import { openDrawer, useUiState } from '../../../../ui/state/ui-state.ts';
import { requestSolver } from '../../../../ui/state/controls/solver-access.ts';
import { scopeToRun } from '../../../../ui/state/runs/run-scope.ts';
import { engine } from '../../../../ui/state/engine/engine-client.ts';
import { useRunState, type RunState } from '../../../../ui/state/engine/run-state.ts';
import { LatestJobController } from '../../../../runtime/jobs/job-slot.ts';
import { runJob } from '../../../../runtime/jobs/run-job.ts';
import { DEFAULT_PROTOCOL, PROTOCOL_NAMES, type AnyRuleSwitch } from '../../../../core/sim/protocol/protocol-registry.ts';
import type { WorldConfig } from '../../../../core/sim/types.ts';
import { notationOfRun } from '../../../../ui/state/page/notation.ts';
import { modeOf } from '../../../../core/sim/protocol/protocol-catalog.ts';

export interface RandomSearchState {
  readonly request: ViolationSearchRequest;
  readonly stage: 'idle' | 'seeds' | 'smaller' | 'done' | 'failed';
  /** Request of the current or most recent search. */
  readonly activeRequest: ViolationSearchRequest | null;
  readonly progress: RandomSearchProgress | null;
  readonly found: FailingSeedSummary | null;
  readonly smaller: Extract<RandomSearchUpdate, { readonly type: 'smaller' }> | null;
  readonly result: RandomSearchResult | null;
  /** Error message if the search failed. */
  readonly error: string;
  /** True from a stop request until the worker finishes. */
  readonly stopping: boolean;
}

const IDLE: Omit<RandomSearchState, 'request'> = {
  stage: 'idle',
  activeRequest: null,
  progress: null,
  found: null,
  smaller: null,
  result: null,
  error: '',
  stopping: false,
};

export const DEFAULT_RANDOM_SEARCH: ViolationSearchRequest = {
  protocol: DEFAULT_PROTOCOL,
  switchName: 'promise-before-sync',
  first: 1,
  last: 500,
};
export const MAX_RANDOM_SEARCH_SEED = 4_294_967_295;
export const MAX_SEEDS_PER_SEARCH = 1_000_000;

export const useRandomSearch = create<RandomSearchState>()(() => ({ request: DEFAULT_RANDOM_SEARCH, ...IDLE }));

export const isRandomSearchRunning = (s: Pick<RandomSearchState, 'stage'>): boolean => s.stage === 'seeds' || s.stage === 'smaller';

/**
 * Updates the request and keeps it consistent: selecting a rule switches to its protocol, and selecting a protocol switches to its first
 * rule if needed.
 */
export function updateRandomSearchRequest(change: Partial<ViolationSearchRequest>): void {
  const request = { ...useRandomSearch.getState().request, ...change };
  if (change.protocol !== undefined && change.oneValue !== true) delete request.oneValue;
  const { switchName } = request;
  if (switchName !== null && !ruleSwitchesOf(request).includes(switchName)) {
    if (change.switchName === undefined) request.switchName = ruleSwitchesOf(request)[0]!;
    else {
      request.protocol = PROTOCOL_NAMES.find((protocol) => ruleSwitchesOf(protocol).includes(switchName))!;
      delete request.oneValue;
    }
  }
  useRandomSearch.setState({ request });
}

/** The form follows the open run: its protocol and mode, its code, and the rule that was last turned off in it. */
function followRun({ frame, run }: RunState, before?: RunState): void {
  if (frame === null) return;
  const [config, oldConfig] = [frame.config, before?.frame?.config];
  const isNewRun = run?.id !== before?.run?.id;
  if (config === oldConfig && !isNewRun) return;
  const mode = modeOf(config);
  if (oldConfig === undefined || mode !== modeOf(oldConfig)) updateRandomSearchRequest(mode.config);
  const isNewlyOff = (name: AnyRuleSwitch): boolean => isNewRun || oldConfig?.switches.includes(name) !== true;
  const switchName = config.switches.findLast((name) => isNewlyOff(name) && ruleSwitchesOf(config).includes(name));
  const hasNewCode = config.rules !== undefined && config.rules.source !== oldConfig?.rules?.source;
  if (hasNewCode) updateRandomSearchRequest({ ...mode.config, switchName: null });
  else if (switchName !== undefined) updateRandomSearchRequest({ ...mode.config, switchName });
}
followRun(useRunState.getState());
useRunState.subscribe(followRun);

const slot = new LatestJobController();

const runScope = scopeToRun(() => {
  slot.cancel();
  useRandomSearch.setState(IDLE);
});

/** Returns the open run's code, unless the request is for Raft or turns a built-in rule off. A level's focus does not apply. */
export const codeUnderTest = ({ protocol, switchName }: ViolationSearchRequest, config: WorldConfig | undefined): RuleCode | undefined =>
  config?.rules !== undefined && protocol === config.protocol && switchName === null
    ? { api: config.rules.api, source: config.rules.source }
    : undefined;

/** Starts a search with the current request and cancels any search in progress. */
export function startRandomSearch(): void {
  const form = useRandomSearch.getState().request;
  const request = { ...form, rules: codeUnderTest(form, useRunState.getState().frame?.config) };
  useRandomSearch.setState({ ...IDLE, activeRequest: request, stage: 'seeds' });
  void slot.run(
    async (signals) => {
      if (!(await requestSolver('random-testing'))) return useRandomSearch.setState(IDLE);
      const result = await runJob('search', request, { ...signals, onProgress: applyUpdate, notation: notationOfRun() });
      useRandomSearch.setState({ stage: 'done', result, progress: result.progress, stopping: false });
      notifyIfDrawerClosed(result);
    },
    (error) => useRandomSearch.setState({ stage: 'failed', error, stopping: false }),
  );
}

/** Stops the search early. The result has the counts so far, or the smallest counterexample so far. */
export function stopRandomSearch(): void {
  if (!isRandomSearchRunning(useRandomSearch.getState())) return;
  useRandomSearch.setState({ stopping: true });
  slot.stop();
}

function applyUpdate(update: RandomSearchUpdate): void {
  if (update.type === 'progress') useRandomSearch.setState({ progress: update.progress });
  else if (update.type === 'found') useRandomSearch.setState({ stage: 'smaller', progress: update.progress, found: update.found });
  else useRandomSearch.setState({ smaller: update });
}

function notifyIfDrawerClosed({ found, small }: RandomSearchResult): void {
  if (useUiState.getState().drawer === 'search') return;
  const shown = small ?? found;
  showNotice({
    id: 'search',
    title: found === null ? 'Random testing found no failure' : 'Random testing found a failure',
    text: shown === null ? 'No invariant was violated in the tested seeds.' : shown.message,
    action: { label: 'Show the results', run: () => openDrawer('search') },
  });
}

/** Counterexample playback starts this long before the violation: in wall-clock seconds at a fixed speed, and otherwise in steps. */
const LEAD_IN_SECONDS = 3;
const LEAD_IN_STEPS = 2;
const MICROS_PER_SECOND = 1_000_000;

/** Opens the counterexample and plays it from shortly before the violation, or from the start. The search result stays visible. */
export const playCounterexample = (from: 'before' | 'start'): Promise<OpenRunResult> => runScope.keepDuring(() => openCounterexample(from));

async function openCounterexample(from: 'before' | 'start'): Promise<OpenRunResult> {
  const play = useRandomSearch.getState().result?.play ?? null;
  if (play === null) return { ok: false, error: 'No failure was found.' };
  if (play.scenario === null) return openTraceFile({ name: play.title, text: play.trace ?? '' });
  if (from === 'start') return openScenarioAtTime(play.title, play.scenario, 0);
  const { speed, tempo } = useRunState.getState();
  if (tempo !== null) return replayScenario(play.title, play.scenario, rewindLeadInSteps);
  const lead = LEAD_IN_SECONDS * MICROS_PER_SECOND * speed;
  return openScenarioAtTime(play.title, play.scenario, Math.max(0, Math.floor((play.at ?? 0) - lead)));
}

async function rewindLeadInSteps(): Promise<void> {
  for (let i = 0; i < LEAD_IN_STEPS; i++) await engine.request('show-step', { to: 'previous' });
}

/** Downloads the counterexample as a scenario, or as a trace if it has no scenario. */
export function downloadCounterexample(): void {
  const { play, found } = useRandomSearch.getState().result!;
  if (play === null) return;
  const name = `seed-${found.seed}${found.invariant === '' ? '' : `-${found.invariant}`}`;
  if (play.scenario !== null) downloadText(`${name}.scenario.txt`, play.scenario, 'text/plain');
  else downloadText(`${name}.synod.json`, play.trace ?? '');
}

export async function copyCounterexample(): Promise<void> {
  const scenario = useRandomSearch.getState().result?.play?.scenario ?? '';
  const hint = 'Paste it into a file, and run it with “synod run FILE”.';
  if (await copyWithNotice(scenario, 'copied', 'The scenario is copied', hint)) return;
  const text = 'The browser blocked access to the clipboard. Save the scenario as a file instead.';
  showNotice({ id: 'copied', tone: 'error', title: 'The scenario was not copied', text });
}
