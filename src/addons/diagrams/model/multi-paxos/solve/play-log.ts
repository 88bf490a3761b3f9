// Finds the run that is closest to a legal Multi-Paxos diagram, or else one that plays its first lines.
import { formatInteger } from '../../../../../base/index.ts';
import { MAX_ENTRIES_PER_NODE } from '../../../../../core/table/holds-line.ts';
import { PlaybackError } from '../../solve/live-scenario.ts';
import type { RunOffer } from '../../solve/message-answer.ts';
import { toExampleRun, type ExampleRun } from '../../solve/play-example.ts';
import { listMessages } from '../log-sequence.ts';
import { listArrivalOrders, type ArrivalOrder } from './arrival-orders.ts';
import type { CompletedLog } from './complete-log.ts';
import { judgeLog } from './judge-log.ts';
import { planLog } from './log-plan.ts';
import { LogPlayer } from './log-player.ts';
import { VotingHistory } from './voting-history.ts';

interface Playback {
  readonly ok: true;
  readonly run: ExampleRun;
  readonly omitsProposals: boolean;
}

interface PlaybackFailure {
  readonly ok: false;
  /** 0 if the run cannot start. */
  readonly line: number;
  readonly reason: string;
}

interface PlaybackOptions {
  readonly introduction?: string;
  /** True if later lines are left out, which may say what happens to the pending replies. */
  readonly isPartial?: boolean;
}

const MAX_PARTIAL_ATTEMPTS = 3;

export function playLog(history: VotingHistory): ExampleRun & { readonly partialRun?: RunOffer } {
  if (planLog(history).chosenPrefix > MAX_ENTRIES_PER_NODE) {
    const limit = `A run starts at slot ${formatInteger(MAX_ENTRIES_PER_NODE + 1)} at the latest. Use lower slot numbers to play the diagram.`;
    return { scenario: null, runNotes: [limit] };
  }
  const result = playClosestOrder(history, {});
  if (result.ok) return result.run;
  const place = result.line === 0 ? 'start from the reported logs' : `play line ${result.line}`;
  const partialRun = playLinesBefore(history.log, result.line, describeEarlyEnd);
  return {
    scenario: null,
    runNotes: [`The diagram is legal, but Synod’s engine cannot ${place}. ${result.reason}`],
    ...(partialRun !== null && { partialRun }),
  };
}

export const describeEarlyEnd = (endLine: number): string => `The run ends before line ${endLine}.`;

/** Ends earlier if the engine cannot play a line. Returns null if no request is left. */
export function playLinesBefore(log: CompletedLog, line: number, describe: (endLine: number) => string): RunOffer | null {
  let endLine = line;
  for (let attempt = 0; attempt < MAX_PARTIAL_ATTEMPTS; attempt++) {
    const events = log.events.filter((event) => event.line < endLine);
    const history = new VotingHistory({ ...log, events });
    if (listMessages(events, 'Prepare', 'Accept').length === 0 || judgeLog(history) !== null) return null;
    const introduction = describe(endLine);
    const result = playClosestOrder(history, { introduction, isPartial: events.length < log.events.length });
    if (result.ok) return { description: [introduction, ...result.run.runNotes].join(' '), scenario: result.run.scenario! };
    endLine = result.line;
  }
  return null;
}

/** Prefers a run with every drawn proposal. If every order fails, returns the failure at the latest line. */
function playClosestOrder(history: VotingHistory, options: PlaybackOptions): Playback | PlaybackFailure {
  const failures: PlaybackFailure[] = [];
  let fallback: Playback | undefined;
  for (const order of listArrivalOrders(history.log.events)) {
    const result = playInOrder(history, order, options);
    if (!result.ok) failures.push(result);
    else if (result.omitsProposals) fallback ??= result;
    else return result;
  }
  return fallback ?? failures.toSorted((a, b) => b.line - a.line)[0]!;
}

function playInOrder(
  history: VotingHistory,
  order: ArrivalOrder,
  { introduction, isPartial = false }: PlaybackOptions,
): Playback | PlaybackFailure {
  const plan = planLog(history);
  let player: LogPlayer | undefined;
  try {
    player = new LogPlayer(history, plan);
    const lines = player.play(order.events, isPartial);
    const run = toExampleRun(lines, plan.notation, [...plan.notes, ...order.notes, ...player.notes], introduction);
    return { ok: true, run, omitsProposals: player.omittedProposals.size > 0 };
  } catch (error) {
    if (!(error instanceof PlaybackError)) throw error;
    return { ok: false, line: player?.line ?? 0, reason: error.message };
  }
}
