// Builds a `BoardFrame`, and the `Motion` between two steps. Except at an election, which reads the disks, the cost depends neither on the
// length of the run nor on the distance between the steps.
import type { EventNumber, Slot, NodeId } from '../../../base/index.ts';
import { formatShortOperation } from '../../../consensus/index.ts';
import type { Moment } from '../../history/moment.ts';
import { countAppliedInputs, findScriptAt } from '../../history/running-script.ts';
import { isSplitView, type BoardView } from '../../history/run-annotations.ts';
import {
  MAX_BOARD_COLUMNS,
  firstBoardSlot,
  slotsToShow,
  type BoardFrame,
  type BoardZoom,
  type ColumnChoice,
  type StepMarker,
} from '../../view/board/board-frame.ts';
import type { Motion } from '../../view/board/motion.ts';
import {
  compareStepPositions,
  FIRST_STEP,
  isOverviewStep,
  isRoutineStep,
  isSamePosition,
  LAST_STEP_INDEX,
  operationsOf,
  positionOf,
  selectsStep,
  wordBesideChart,
  type PositionInEvent,
  type Step,
} from '../../view/board/step.ts';
import type { Frame } from '../../view/frame.ts';
import { findLastLostSlot } from '../../view/project-disk.ts';
import { buildPictureFrame } from '../../view/project-frame.ts';
import { buildLogFrame, type LogViewport } from '../../view/project-log.ts';
import { buildFoldedLog } from '../../view/project-no-op-range.ts';
import { findEarlierQuorum } from '../../view/project-quorums.ts';
import { frameBuilderOf } from '../../view/protocol-view.ts';
import type { RecordAnchor } from '../../view/records/model.ts';
import { projectRecords } from '../../view/records/project.ts';
import type { StepIndex, StepSource } from '../step-index.ts';
import { wordHeadlineInOtherVocabulary } from './render-step.ts';
import { collectHistory } from '../diagram/collect-history.ts';
import { buildLoadFrame } from '../load/project-load.ts';
import { isCaptionStillTrue } from './caption-lifetime.ts';
import { listLoadChanges } from '../load/load-steps.ts';
import { canZoomOut, findOverviewStep } from '../load/overview.ts';
import { isSettingInput } from '../../sim/input-kinds.ts';

const MAX_NEIGHBORS = 40;
/** Limits the search for neighboring steps, which is most of the cost of a frame. Under load, it ends with the first step found. */
const NEIGHBOR_SEARCH_EVENTS = 256;
/** How far back the board's space-time diagram reaches at most. With a log, most events are heartbeats or background traffic. */
const DIAGRAM_EVENTS = { log: 1024, oneValue: 256 } as const;

export interface BoardRequest {
  readonly view: BoardView;
  /** Which of the event's steps to show. The default is the first. If the event has no such step, the board has none. */
  readonly position?: PositionInEvent | undefined;
  /** Slots to keep in view instead of the step's. */
  readonly slots?: readonly Slot[];
  /** The rows of Records that the user has scrolled. */
  readonly recordAnchors?: readonly RecordAnchor[] | undefined;
  /** Keeps the columns of another position, during a motion. */
  readonly columns?: ColumnChoice | undefined;
  /** The exact part of the log, for an export. */
  readonly log?: LogViewport | undefined;
  /** Whether the board may list fewer later steps, if that saves time. */
  readonly allowsPartial?: boolean;
  /** Lists only the neighbors that belong to the same event, because a picture depends on no others. */
  readonly isPicture?: boolean;
  /** Applies under load. By default, the board zooms in only for a step of the protocol. */
  readonly zoom?: BoardZoom | undefined;
  /** For a board without steps: the steps that decide which background traffic its diagram shows. */
  readonly diagramSteps?: StepIndex;
}

/** True for a step in which only time passes. Consecutive idle steps ahead share one marker. */
const isIdle = ({ kind }: Step): boolean => kind === 'time-passes';

/** `steps` is null to leave out the steps, as during fast playback. */
export function buildBoardFrame(
  moment: Moment,
  source: StepSource,
  steps: StepIndex | null,
  {
    view,
    position: wanted = FIRST_STEP,
    slots = [],
    recordAnchors = [],
    log,
    columns: keptColumns,
    allowsPartial,
    isPicture = false,
    zoom,
    diagramSteps,
  }: BoardRequest,
): BoardFrame {
  const { world, checks, event } = moment;
  const position = positionOf({ ...wanted, event });
  const searchEvents = world.config.clients > 0 || moment.load.isHeavy ? 0 : NEIGHBOR_SEARCH_EVENTS;
  const listOwnSteps = (areLater: boolean): Step[] | undefined =>
    steps?.at(event, 'stepped').filter((each) => compareStepPositions(each, position) > 0 === areLater);
  const earlier = (isPicture ? listOwnSteps(false) : steps?.upTo(position, MAX_NEIGHBORS + 1, searchEvents, 'stepped')) ?? [];
  const latest = steps?.upTo(position, 1, searchEvents, 'all')[0] ?? null;
  const selected = latest !== null && selectsStep(position, latest) ? latest : null;
  const isDetail = selected !== null && !isOverviewStep(selected);
  const isZoomedOut = canZoomOut(moment, view) && (zoom === undefined ? !isDetail : zoom === 'out');
  // While the clock runs, the zoomed-out board passes the protocol's steps and the reminders without a caption.
  const keepsStep = !isZoomedOut || (selected !== null && zoom === undefined);
  const recentStep = keepsStep || steps === null ? latest : findOverviewStep(moment, source.journal, steps);
  const step = recentStep === selected ? selected : null;
  if (step !== null && earlier.length > 0 && isSamePosition(earlier.at(-1)!, step)) earlier.pop();
  if (steps !== null && moment.load.isHeavy) earlier.unshift(...listLoadChanges(moment, earlier[0]?.event ?? event, LAST_STEP_INDEX));
  const partial = allowsPartial === true ? steps?.partlyAfter(position, 'stepped')?.slice(0, MAX_NEIGHBORS) : undefined;
  // At the end of the run, only the event's own steps can follow.
  const atEnd = isPicture || event === source.endEvent ? listOwnSteps(true) : undefined;
  const ahead = partial ?? atEnd ?? steps?.after(position, MAX_NEIGHBORS, searchEvents, 'stepped') ?? [];
  const later = ahead.filter((each) => each.event <= (source.endEvent ?? Infinity));
  const { last, commitIndex } = frameBuilderOf(world).extent(world);
  const lastLost = findLastLostSlot(world);
  // The demonstration of a gap shows only its own commands, and one slot before the gap.
  const script = findScriptAt(source.journal, event);
  const gap = script?.name === 'gap' ? script : undefined;
  const columns = keptColumns ?? {
    // Keep lost entries beyond the log's end in view. A restart can reset the commit index, which would scroll the log to its start.
    ...(lastLost > last ? { last: lastLost, commitIndex: last } : { last, commitIndex }),
    slots: slots.length > 0 ? slots : slotsToShow(recentStep),
    ...(gap && { from: gap.slot - 1 }),
    ...(log && { fixed: log }),
  };
  const shownLog = buildLogFrame(world, columns.fixed ?? viewportOf(columns), checks);
  const foldedLog = columns.fixed === undefined && moment.violation === null ? buildFoldedLog(world, columns, checks) : undefined;
  const showsLoad = (isZoomedOut || view === 'chart') && !world.config.oneValue;
  const word = <T extends Step | null>(shown: T): T => (showsLoad && view !== 'records' ? wordBesideChart(shown) : shown);
  const elected = step?.claims.find((claim) => claim.kind === 'elected');
  return {
    view,
    step: word(step),
    ...(steps !== null && step === null && { missingStep: position.index === LAST_STEP_INDEX ? { event, index: 0 } : position }),
    ...(step && { headlineInOtherVocabulary: wordHeadlineInOtherVocabulary(step.claims, world.config) }),
    recentStep: word(recentStep),
    ...(recentStep !== null && !isCaptionStillTrue(recentStep, moment, source) && { isCaptionPast: true }),
    earlier: earlier.map(toMarker),
    later: later.filter((s, i) => i === 0 || !isIdle(s) || !isIdle(later[i - 1]!)).map(toMarker),
    ...(partial && { isPartial: true }),
    ...(isSplitView(view) && moment.load.isHeavy && { zoom: isZoomedOut ? 'out' : 'in' }),
    ...(world.config.oneValue && { firstProposals: listFirstProposals(source.journal) }),
    log: shownLog,
    ...(foldedLog && { foldedLog }),
    columns,
    ...(gap && { commandsSince: source.journal[countAppliedInputs(source.journal, gap.start)]!.at }),
    ...(elected && { earlierQuorum: findEarlierQuorum(world, elected.leader, shownLog, checks) }),
    ...(view === 'records' && {
      records: projectRecords(moment, recordAnchors, step && { step, worldBefore: () => source.momentAt(Math.max(0, event - 1)).world }),
    }),
    ...collectPast(moment, source, diagramSteps ?? steps, view),
    ...(showsLoad && { load: buildLoadFrame(moment, source.journal, commitIndex) }),
  };
}

export function listFirstProposals(journal: StepSource['journal']): NonNullable<BoardFrame['firstProposals']> {
  const values = new Map<NodeId, string>();
  for (const { input } of journal) if (input.kind === 'propose' && !values.has(input.node)) values.set(input.node, input.value);
  return [...values].map(([node, value]) => ({ node, value }));
}

/** Returns the earlier events that the view draws. */
function collectPast(
  { world, event: to }: Moment,
  source: StepSource,
  steps: StepIndex | null,
  view: BoardView,
): Pick<BoardFrame, 'history'> {
  if (view === 'cluster' || view === 'log' || view === 'records') return {};
  if (world.config.oneValue) return { history: collectHistory(source, null, { to, maxEvents: DIAGRAM_EVENTS.oneValue }) };
  return view === 'space-time' ? { history: collectHistory(source, steps, { to, maxEvents: DIAGRAM_EVENTS.log }) } : {};
}

export function toMarker(step: Step): StepMarker {
  const { at, kind, role, label, headline, episode, foldedInto, claims } = step;
  const claim = claims[0]!;
  const [operation, ...others] = operationsOf(claim);
  const marker = { ...positionOf(step), at, kind, role, label, headline, episode, ...(foldedInto !== undefined && { foldedInto }) };
  if (claims.some((c) => c.kind === 'load' && c.setup.isBackground)) return { ...marker, isBackground: true };
  if (claim.kind === 'input' && isSettingInput(claim.input)) return { ...marker, changesSetting: true };
  return operation === undefined || others.length > 0 ? marker : { ...marker, command: formatShortOperation(operation) };
}

/** Returns a part of the log that includes the columns of a board of any width. */
function viewportOf(columns: ColumnChoice): LogViewport {
  return { firstSlot: firstBoardSlot(columns, MAX_BOARD_COLUMNS), slots: MAX_BOARD_COLUMNS };
}

const MAX_FRAMES = 48;
/** A summary of routine work has no single cause to show. */
const MAX_ROUTINE_FRAMES = 12;
/** Limits the messages in all frames together, which decide the cost in a busy run. */
const MAX_FLIGHTS = 1000;

/** `destination` is the board at `to`, whose columns every frame keeps. The diagram and the zoomed-out board have no motion. */
export function buildMotion(source: StepSource, from: EventNumber, to: EventNumber, destination: BoardFrame): Motion | undefined {
  const { view, columns, step, load } = destination;
  if (view === 'space-time' || load !== undefined) return undefined;
  const maxFrames = step !== null && isRoutineStep(step) ? MAX_ROUTINE_FRAMES : MAX_FRAMES;
  const moment = source.momentAt(to < from ? to : Math.max(from, to - maxFrames));
  const affordable = Math.min(maxFrames, Math.ceil(MAX_FLIGHTS / (1 + moment.world.flights().length)));
  // A long jump animates only the events nearest to the destination, so that the picture matches the caption and the columns.
  const end = to < from ? Math.min(from, to + affordable) : to;
  const past = destination.history && collectPast(source.momentAt(end), source, null, view);
  const anchors = destination.records?.flatMap(({ node, anchor }) => (anchor === undefined ? [] : { node, lsn: anchor })) ?? [];
  const frames: Frame[] = [];
  let hasWaitingMessage = false;
  for (; moment.event < end; moment.step(source.journal)) {
    if (end - moment.event > affordable) continue;
    const { world, checks, violation } = moment;
    const nextAt = moment.nextAt(source.journal);
    // A state that lasts no time is never on screen, unless it is part of a delivery by hand.
    hasWaitingMessage ||= world.flights().some(({ waits }) => waits === true);
    if (nextAt === moment.at && !hasWaitingMessage) continue;
    const records = destination.records && { records: projectRecords(moment, anchors, null) };
    const board = { ...buildBoardFrame(moment, source, null, { view: 'cluster', columns }), ...past, ...records, view };
    frames.push({ ...buildPictureFrame(world, board.log, checks, { violation, moment }), board, nextAt });
  }
  return { from, to, frames };
}
