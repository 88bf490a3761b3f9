// Turns an example into a scenario that the engine has executed. An actor gets a separate proposer only if its own node cannot play it.
import { printNotation, truncateText, type Notation } from '../../../../base/index.ts';
import { MAX_TOTAL_NODES } from '../../../../core/sim/config/node-limits.ts';
import type { ActorIndex } from '../sequence.ts';
import { planCluster, type Separation } from './cluster-plan.ts';
import { ExamplePlayer } from './example-player.ts';
import type { Example } from './example.ts';
import { PlaybackError } from './live-scenario.ts';
import { MESSAGE_RUN_TITLE } from '../message-run-title.ts';

/** The limit of a scenario in JSON. */
const MAX_DESCRIPTION_LENGTH = 2_000;

const INTRODUCTION = 'The nodes receive the messages of the text, in order.';

export interface ExampleRun {
  readonly scenario: string | null;
  /** How the run differs from the text, or why there is no run. */
  readonly runNotes: readonly string[];
}

export function toExampleRun(
  lines: readonly string[],
  notation: Notation,
  runNotes: readonly string[],
  introduction = INTRODUCTION,
): ExampleRun {
  const about = truncateText([introduction, ...runNotes].join(' '), MAX_DESCRIPTION_LENGTH);
  const head = [`notation ${printNotation(notation)}`, `title ${MESSAGE_RUN_TITLE}`, `about ${about}`];
  return { scenario: [...head, ...lines, ''].join('\n'), runNotes };
}

const toFailedRun = ({ message }: PlaybackError): ExampleRun => ({
  scenario: null,
  runNotes: [`Synod’s engine cannot play this example. ${message}`],
});

/** `introduction` begins the run's description. */
export const playExample = (example: Example, introduction = INTRODUCTION): ExampleRun => playSeparated(example, introduction, new Map());

function playSeparated(example: Example, introduction: string, separations: ReadonlyMap<ActorIndex, Separation>): ExampleRun {
  const plan = planCluster(example, separations);
  if (plan.nodes.length > MAX_TOTAL_NODES) return { scenario: null, runNotes: [`A run would need more than ${MAX_TOTAL_NODES} nodes.`] };
  let player: ExamplePlayer | undefined;
  try {
    player = new ExamplePlayer(example, plan);
    const lines = player.play();
    return toExampleRun(lines, plan.notation, [...plan.notes, ...player.notes], introduction);
  } catch (error) {
    if (!(error instanceof PlaybackError)) throw error;
    const actor = player?.activeProposer ?? null;
    const proposes = plan.nodes.some((node) => node.actor === actor && node.ballots.length > 0);
    // Only the node that has crashed can reuse its ballot.
    if (example.ruleSwitch === 'reuse-ballot') return toFailedRun(error);
    if (actor === null || !proposes || separations.get(actor) === 'node-per-ballot') return toFailedRun(error);
    return playSeparated(example, introduction, new Map(separations).set(actor, separations.has(actor) ? 'node-per-ballot' : 'one-node'));
  }
}
