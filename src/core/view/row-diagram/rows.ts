// The rows that a scene shows in the space-time diagram, and their texts.
import { formatAddress, formatInSlot, groupBy, isClient, nodeName, USER_CLIENT_ID } from '../../../base/index.ts';
import { joinMessageLabel, listWordings } from '../../sim/messages/label.ts';
import { modeOf, termsOf } from '../../sim/protocol/protocol-catalog.ts';
import { isViolationAhead } from '../board/board-frame.ts';
import { toStepMessage, type BoardScene } from '../board/board-scene.ts';
import { hides } from '../board/conclusions.ts';
import type { StepMessage } from '../board/step.ts';
import { sortByArrival } from '../flight-motion.ts';
import type { DiagramRow, MessageRow } from './model.ts';

const MAX_DESCRIBED_ROWS = 20;

type RowScene = Pick<BoardScene, 'frame' | 'step' | 'hidden' | 'hidesAnswers' | 'isPrinted'>;

/** Returns the past, and then the messages in flight. */
export function listDiagramRows(scene: RowScene): DiagramRow[] {
  const { board, event } = scene.frame;
  const past = (board?.history?.rows ?? []).filter((row) => row.event < event);
  return [...past, ...listRowsInFlight(scene)].filter((row) => !revealsAnswer(scene, row));
}

/** A message that waits for the user has no place in the order yet. */
function listRowsInFlight(scene: RowScene): DiagramRow[] {
  const { board, flights, event, config } = scene.frame;
  const { hasLog } = modeOf(config);
  const omitted = new Set(board?.history?.omittedFlights);
  const shown = sortByArrival(
    flights.filter(
      ({ id, waits, sentBy }) => waits === undefined && !omitted.has(id) && (sentBy !== event - 1 || showsNewMessage(scene, id)),
    ),
  );
  // The interleaved messages of several slots would need a label each, and push the past off the board.
  const ordered = hasLog ? [...groupBy(shown, ({ label }) => label).values()].flat() : shown;
  return ordered.map((flight) => {
    const answeredCommand = board?.history?.repliesInFlight.find(({ id }) => id === flight.id)?.answeredCommand;
    const row = { event, kind: 'message', sentBy: flight.sentBy, message: toStepMessage(flight) } as const;
    return answeredCommand === undefined ? row : { ...row, answeredCommand };
  });
}

/** An election and each of the new leader's proposals are separate steps of one event, and no step gives away a later one. */
function showsNewMessage(scene: RowScene, id: number): boolean {
  const { step, frame } = scene;
  if (hides(scene, 'decisions')) return false;
  const isTakeover = modeOf(frame.config).hasLog && (step?.kind === 'elected' || step?.takeover !== undefined);
  return !isTakeover || frame.board?.later[0]?.event !== frame.event || (step.messages ?? []).some((message) => message.id === id);
}

function revealsAnswer(scene: RowScene, row: DiagramRow): boolean {
  if (row.kind === 'chosen') return hides(scene, 'chosen');
  if (row.kind === 'violation') return scene.hidesAnswers === true || (scene.isPrinted !== true && isViolationAhead(scene.frame));
  return row.kind === 'message' && row.message.detail?.kind === 'result' && hides(scene, 'outcomes');
}

/** Returns a label such as `Accept 2.n5, slot 3: x=4`. With one value it is `Accept 3: tea`, and an empty Promise has only its ballot. */
function labelMessage(scene: BoardScene, { name, ballot, detail, from, to }: StepMessage): string {
  const { frame, hidesBallots = false } = scene;
  const ballotText = hidesBallots ? undefined : ballot?.text;
  const details = listWordings(detail, termsOf(frame.config), { ballots: hidesBallots, state: true })[0]!;
  // The clients share a lane, so the label names any but the user.
  const client = [from, to].find((end) => isClient(end) && end !== USER_CLIENT_ID);
  if (client !== undefined) return `${joinMessageLabel(name, ballotText, details)} (${formatAddress(client)})`;
  if (modeOf(frame.config).hasLog) return joinMessageLabel(name, ballotText, details);
  const title = [from === to && 'own', name, ballotText].filter(Boolean).join(' ');
  return [title, ...(detail?.kind === 'votes' ? [] : details)].join(': ');
}

/** Returns the start of the row's label, such as `Accept` or `Reply to x=4:`. */
export const nameMessageRow = ({ message, answeredCommand }: MessageRow): string =>
  answeredCommand === undefined ? message.name : `Reply to ${answeredCommand}:`;

export function labelDiagramRow(scene: BoardScene, row: DiagramRow): string {
  const terms = termsOf(scene.frame.config);
  switch (row.kind) {
    case 'message':
      return labelMessage(scene, { ...row.message, name: nameMessageRow(row) });
    case 'crash':
      return `${nodeName(row.node)} ${row.stopsItself === true ? 'stops' : 'crashes'}`;
    case 'restart':
      return `${nodeName(row.node)} restarts`;
    case 'elected':
      return `${nodeName(row.node)} is leader${row.ballot === null || scene.hidesBallots === true ? '' : ` (${row.ballot.text})`}`;
    case 'chosen':
      return `${row.value} is ${terms.choose.participle}${row.slot === null ? '' : ` ${formatInSlot(row.slot, terms)}`}`;
    case 'checkpoint':
    case 'fault':
    case 'setting':
    case 'violation':
      return row.text;
  }
}

const FATE_WORDS: Readonly<Record<StepMessage['fate'], string>> = {
  arrived: 'arrived',
  lost: 'was lost',
  sent: 'is in flight',
  late: 'is in flight',
};

export function describeDiagramRow(scene: BoardScene, row: DiagramRow): string {
  const label = labelDiagramRow(scene, row);
  if (row.kind !== 'message') return label;
  const { from, to, fate } = row.message;
  return `${label} from ${formatAddress(from)} to ${from === to ? 'itself' : formatAddress(to)} ${FATE_WORDS[fate]}`;
}

export const describeDiagramRows = (scene: BoardScene, rows: readonly DiagramRow[]): string =>
  rows.map((row) => describeDiagramRow(scene, row)).join('; ') || 'none';

export const describeLatestRows = (scene: BoardScene): string =>
  `Latest events: ${describeDiagramRows(scene, listDiagramRows(scene).slice(-MAX_DESCRIBED_ROWS))}.`;
