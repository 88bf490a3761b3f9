// The rows of the space-time diagram of Paxos for one value, and their texts.
import { listWordings } from '../../sim/messages/label.ts';
import { termsOf } from '../../sim/protocol-catalog.ts';
import { toStepMessage, type BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import type { StepMessage } from '../board/step.ts';
import { sortByArrival } from '../flight-motion.ts';
import type { HistoryRow } from './model.ts';

/** Returns the past, and then the messages that are traveling. A message that waits for the user has no place in the order yet. */
export function listDiagramRows(scene: BoardScene): HistoryRow[] {
  const { board, flights, event } = scene.frame;
  const past = (board?.history?.rows ?? []).filter((row) => row.event < event && !(row.kind === 'chosen' && hides(scene, 'chosen')));
  const traveling = flights.filter(({ waits, sentBy }) => waits === undefined && !(sentBy === event - 1 && hides(scene, 'decisions')));
  return [
    ...past,
    ...sortByArrival(traveling).map((flight): HistoryRow => ({
      event,
      kind: 'message',
      sentBy: flight.sentBy!,
      message: toStepMessage(flight),
    })),
  ];
}

/** Returns a label such as `Accept 3: tea`. A Promise without a vote has only its ballot. */
export function labelMessage({ frame, hidesBallots = false }: BoardScene, { name, ballot, detail, from, to }: StepMessage): string {
  const title = [from === to && 'own', name, !hidesBallots && ballot?.text].filter(Boolean).join(' ');
  const details = detail?.kind === 'votes' ? [] : listWordings(detail, termsOf(frame.config), { ballots: hidesBallots })[0]!;
  return [title, ...details].join(': ');
}

const FATE_WORDS: Readonly<Record<StepMessage['fate'], string>> = {
  arrived: 'arrived',
  lost: 'was lost',
  sent: 'is in flight',
  late: 'is in flight',
};

export function describeDiagramRow(scene: BoardScene, row: HistoryRow): string {
  if (row.kind === 'chosen') return `${row.value} is chosen`;
  if (row.kind !== 'message') return `n${row.node} ${row.kind === 'crash' ? 'crashes' : 'restarts'}`;
  const { from, to, fate } = row.message;
  return `${labelMessage(scene, row.message)} from n${from} to ${from === to ? 'itself' : `n${to}`} ${FATE_WORDS[fate]}`;
}

/**
 * Returns the index of the first row that has changed the sender of row `index` since it sent that message, or -1. Without a mark of its
 * true start, the message would seem to react to that row.
 */
export function findOvertakingRow(rows: readonly HistoryRow[], index: number): number {
  const row = rows[index]!;
  if (row.kind !== 'message') return -1;
  const sender = row.message.from;
  const changesSender = (other: HistoryRow): boolean =>
    other.kind === 'message'
      ? other.message.to === sender && other.message.from !== sender && other.message.fate === 'arrived'
      : other.kind === 'crash' && other.node === sender;
  return rows.slice(0, index).findIndex((other) => other.event > row.sentBy && changesSender(other));
}
