import { randomBetween, makeRandomStream, pickRandom, type RandomStream } from '../../../../base/prng.ts';
import { drainGenerator } from '../../../../core/history/searching.ts';
import { Moment } from '../../../../core/history/moment.ts';
import { findBuiltInScenario } from '../../../../core/scenario/built-in-scenarios.ts';
import { planScript } from '../../../../core/scripts/plan-script.ts';
import { scriptEndOf, type ScriptName } from '../../../../core/sim/script-mark.ts';
import type { InputJournalEntry } from '../../../../core/sim/types.ts';
import { Timeline } from '../../../../core/history/timeline.ts';
import { loadAndSetUpScenario } from '../../../../core/scenario/open-scenario.ts';
import { DEFAULT_CONFIG, type WorldConfig } from '../../../../core/sim/config/config.ts';
import type { SimulationInput } from '../../../../core/sim/inputs.ts';
import { toFlattenedRun, type FlattenedRun } from '../../../../core/trace/exports/replay-events.ts';
import type { WhatIfActions } from './what-if-actions.ts';
import { wordVerdictClaim } from './verdict-claims.ts';
import { runWhatIf, type WhatIfOptions, type WhatIfResult } from './what-if.ts';
import type { ConfigChange } from '../../../../core/scenario/config-change.ts';
import { deriveWhatIfActions } from './derive-actions.ts';

/** Generates a short run with up to six random actions. Checkpoints are disabled so that the disks keep every vote. */
export function makeRandomWhatIfRun(seed: number): FlattenedRun {
  const stream = makeRandomStream(seed, 'what if');
  const nodes = pickRandom(stream, [3, 3, 5]);
  const config: WorldConfig = {
    ...DEFAULT_CONFIG,
    seed,
    nodes,
    clients: pickRandom(stream, [0, 2, 4]),
    electionTimeoutMicros: 80_000,
    checkpointEvery: 0,
    syncMicros: pickRandom(stream, [500, 1_000, 8_000]),
  };
  const t = new Timeline({ config });
  for (let actionsLeft = randomBetween(stream, 1, 6); actionsLeft > 0; actionsLeft--) {
    for (let events = randomBetween(stream, 20, 400); events > 0; events--) t.forward();
    const at = randomBetween(stream, t.shown.at, t.nextAt() ?? t.shown.at);
    const input = randomInput(stream, t);
    const tried = t.shown.world.clone().apply(input, at);
    if (tried.worldNotes.some((n) => n.kind === 'refused')) continue;
    t.act(input, at);
    t.forward();
  }
  for (let events = 0; events < 300; events++) t.forward();
  return toFlattenedRun(t.run());
}

function randomInput(stream: RandomStream, { shown: { world } }: Timeline): SimulationInput {
  const node = randomBetween(stream, 1, world.nodes.length);
  const down = world.nodes.find((n) => n.status === 'crashed');
  const flight = world.flights()[0]?.id ?? 0;
  const leader = world.nodes.find((n) => n.node.role === 'leader')?.id ?? node;
  return pickRandom<SimulationInput>(stream, [
    { kind: 'command', operation: { op: 'put', key: 'x', value: String(randomBetween(stream, 1, 99)) } },
    { kind: 'command', operation: { op: 'put', key: 'y', value: String(randomBetween(stream, 1, 99)) } },
    down === undefined ? { kind: 'crash', node: leader } : { kind: 'restart', node: down.id },
    down === undefined ? { kind: 'crash', node } : { kind: 'restart', node: down.id },
    { kind: 'drop', flight },
    { kind: 'delay', flight, byMicros: 15_000 },
    { kind: 'campaign', node },
    { kind: 'isolate', node },
    { kind: 'heal' },
  ]);
}

export const deriveWhatIfActionsSync = (run: FlattenedRun): WhatIfActions => drainGenerator(deriveWhatIfActions(run));

/** Returns the run that a user gets by opening the scenario. */
export function runFromScenario(text: string): FlattenedRun {
  const opened = loadAndSetUpScenario(text);
  if (!opened.ok) throw new Error(opened.error);
  const { header, journal, startEvent } = opened.value;
  return { header, journal, events: startEvent };
}

/** Plays the story of a built-in scenario through the chapters that `scripts` start. */
export function runFromStory(id: string, scripts: readonly ScriptName[]): FlattenedRun {
  const { header } = runFromScenario(findBuiltInScenario(id)!.text);
  const journal: InputJournalEntry[] = [];
  const moment = Moment.first(header);
  for (const script of scripts) {
    const plan = planScript(script, { world: moment.world, journal, at: moment.at }, true);
    if (!plan.ok) throw new Error(plan.error);
    journal.push(...plan.value);
    while (moment.event < scriptEndOf(plan.value[0]!.script!)) moment.step(journal);
  }
  return { header, journal, events: moment.event };
}

/** After the story's three writes, sends x=4, drops its Accept to n2, and crashes the leader. */
export function makeInterruptedStory(): FlattenedRun {
  const { header, journal, events } = runFromStory('five-chapters', ['election', 'three-writes']);
  const timeline = new Timeline(header, journal);
  const findAccept = (): number | undefined =>
    timeline.live.world.flights().find(({ message, to }) => message.type === 'Accept' && to === 2)?.id;
  while (timeline.tipEvent < events) timeline.forward();
  timeline.act({ kind: 'command', operation: { op: 'put', key: 'x', value: '4' } }, timeline.live.at);
  while (findAccept() === undefined) timeline.forward();
  timeline.act({ kind: 'drop', flight: findAccept()! }, timeline.live.at);
  timeline.forward();
  timeline.act({ kind: 'crash', node: 1 }, timeline.live.at);
  timeline.forward();
  return toFlattenedRun(timeline.run());
}

/** Throws if What if refuses the change. */
export function runWhatIfSync(run: FlattenedRun, change: ConfigChange, options: Partial<WhatIfOptions> = {}): WhatIfResult {
  const result = drainGenerator(
    runWhatIf({ run, actions: deriveWhatIfActionsSync(run), change, from: 0, triggers: new Map(), ...options }),
  );
  if (!result.ok) throw new Error(result.error);
  return result.value;
}

export const wordVerdict = ({ verdict, vocabulary }: WhatIfResult): string[] => verdict.map((claim) => wordVerdictClaim(claim, vocabulary));
