// What the clients' list says about each command.
import { formatDuration, pluralize, USER_CLIENT_ID, type Micros } from '../../../base/index.ts';
import { isBrokenOnPurpose } from '../../sim/config/unsafe-config.ts';
import type { AnswerViewModel, ClientViewModel } from '../frame.ts';
import type { AnswerHarm } from '../harm-view-model.ts';
import type { BoardScene } from './board-scene.ts';
import { hides } from './conclusions.ts';
import type { BarPart } from './time-bar.ts';

export interface RowLabel {
  readonly text: string;
  /** Set if a symbol stands for the retries, because their words do not fit. */
  readonly hasRetrySymbol?: boolean;
}

export interface CommandRow extends Pick<AnswerViewModel, 'client' | 'operation' | 'since'> {
  readonly parts: readonly BarPart[];
  /** The text after the bar, longest first. The first one that fits is drawn. */
  readonly labels: readonly RowLabel[];
  readonly labelsWithoutBar: readonly RowLabel[];
  readonly tone: 'bad' | 'warn' | 'ink' | 'ink2';
  /** Stands for the bar and its label in a row that has no room for them. */
  readonly sign: string;
  /** Set for an unanswered command of the user. */
  readonly isAwaited?: boolean;
  /** Set if the command's result is wrong. The row is then outlined, and has no bar. */
  readonly isHarmed?: boolean;
}

const ANSWER_TONES = { done: 'ink2', failed: 'bad', read: 'ink' } as const;

/** A question about outcomes must not show which commands are unanswered. */
export const isAwaited = (scene: BoardScene, { id, state }: ClientViewModel): boolean =>
  id === USER_CLIENT_ID && state !== 'idle' && !hides(scene, 'outcomes');

const formatLatency = (micros: Micros): string => formatDuration(micros < 10_000 ? micros : Math.round(micros / 1000) * 1000);

/** `results` has what the bar cannot show, longest first. It matters more than the time. */
function listLabels(results: readonly string[], time: string, retries: number): RowLabel[] {
  const timed = [...results.slice(0, 1), time].join(', ');
  const short = [timed, ...results].map((text) => ({ text, hasRetrySymbol: retries > 0 }));
  return retries === 0 ? short : [{ text: `${timed}, ${pluralize(retries, 'retry', 'retries')}` }, ...short];
}

/** With a rule off, a reply can be false, so a write's row says what the client was told. */
function listResults({ frame }: BoardScene, { kind, outcome, isStale }: AnswerViewModel): string[] {
  switch (kind) {
    case 'done':
      return isBrokenOnPurpose(frame.config) ? [kind] : [];
    case 'failed':
      return [outcome];
    case 'read':
      return isStale ? [`${outcome}, stale`, 'stale'] : [outcome, kind];
  }
}

function wordHarm(harm: AnswerHarm, { outcome, isAbsent }: AnswerViewModel): string[] {
  switch (harm) {
    case 'lost':
      return ['done, but lost', 'lost'];
    case 'missed':
      return isAbsent ? ['absent'] : [`${outcome}, stale`, 'stale'];
    case 'ran-twice':
      return [`${outcome}, but ran twice`, 'ran twice', 'twice'];
    case 'read-repetition':
      return [`${outcome}, from the 2nd run`, `${outcome}, 2nd run`, outcome];
  }
}

function toAnsweredRow(scene: BoardScene, answer: AnswerViewModel): CommandRow {
  const { client, operation, since, micros, kind, retries, segments, isStale, harm } = answer;
  if (harm !== undefined) {
    const labels = wordHarm(harm, answer).map((text) => ({ text }));
    return { client, operation, since, parts: [], labels, labelsWithoutBar: labels, tone: 'bad', sign: '!', isHarmed: true };
  }
  const labels = listLabels(listResults(scene, answer), formatLatency(micros), retries);
  return {
    client,
    operation,
    since,
    parts: segments ?? [{ kind: 'undivided', micros }],
    labels,
    labelsWithoutBar: labels,
    tone: isStale ? 'warn' : ANSWER_TONES[kind],
    sign: isStale || kind === 'failed' ? '!' : 'ok',
  };
}

function toPendingRow(scene: BoardScene, session: ClientViewModel): CommandRow {
  const { id: client, operation, since, attempt } = session;
  const micros = Math.max(0, scene.timeMicros - since);
  const time = micros < 1000 ? '0 ms' : formatDuration(micros - (micros % 1000));
  // A faded row has no color, so only the sign tells a running time from a latency.
  const runningTime = `>${time}`;
  // A running number would draw the eye away from the messages of an ordinary write.
  const isLate = attempt > 1 || micros > 2 * scene.frame.ordinaryWriteMicros;
  return {
    client,
    operation,
    since,
    parts: [{ kind: 'pending', micros }],
    labels: isLate ? listLabels([], runningTime, attempt - 1) : [{ text: 'waiting' }, { text: runningTime }],
    labelsWithoutBar: listLabels([attempt > 1 ? 'no reply' : 'waiting'], time, attempt - 1),
    tone: attempt > 1 ? 'bad' : 'warn',
    sign: attempt > 1 ? '!' : '···',
    isAwaited: isAwaited(scene, session),
  };
}

/** Returns the pending commands and then the answered ones, each from the latest. */
export function listCommands(scene: BoardScene): CommandRow[] {
  const { clients, answers, board } = scene.frame;
  const pending = clients.filter(({ state }) => state !== 'idle').map((session) => toPendingRow(scene, session));
  const answered = answers.filter(({ since }) => since >= (board?.commandsSince ?? 0)).map((answer) => toAnsweredRow(scene, answer));
  return [pending, answered].flatMap((rows) => rows.toReversed().sort((a, b) => b.since - a.since));
}
